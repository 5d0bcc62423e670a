import { basename } from "node:path";
import type { Io } from "../../../../app/io.ts";
import {
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  usage,
} from "../../../../cli/command.ts";
import { PARTICIPANT_OPTIONS } from "../../../../cli/run-flags.ts";
import { createError, FiredrillError } from "../../../../core/errors.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { oneLine } from "../../../../report/html/escape.ts";
import { isRunnerAlive, listActive, requestStop } from "../../../../runner/state.ts";
import { messageText, say } from "../../../../text/say.ts";
import { parseReply } from "../../../runbooks/app/parse-reply.ts";
import { sendReply } from "../../../runbooks/app/participate.ts";
import {
  describeAssessment,
  describeCorrection,
  describeStageAnswer,
} from "../../../runbooks/report/progress.ts";
import { isAssessment } from "../../../runbooks/runner/amend.ts";
import { currentExercise, shownExercise } from "../../app/current-exercise.ts";
import { ANSWERS } from "../../core/records/exercise.ts";
import { recordAnswer } from "../../runner/question.ts";

const MAX_REASON_LENGTH = 2000;

export const help: CommandHelp = {
  name: "answer",
  usage:
    "[options] DRILL go|skip|stop [REASON] | noticed | decided | step N WORD [NOTE] | enough|more|unsure [NOTE]",
  intro:
    "Answers a waiting exercise, or a step of a runbook that people follow. Run it in " +
    "another terminal on the runner's machine.",
  details:
    "For `firedrill run --step`, DRILL is the number in the question, so a late answer never " +
    'starts the next drill. The first answer wins, but "stop" always applies. You can skip a ' +
    "later drill in advance, even without --step. The reason appears in the report's " +
    "timeline.\n\n" +
    'The other forms answer a runbook. A step is "done", "skip", or "other" with a note on what ' +
    'you did instead. Until the run ends, answer a step again to correct it, or say "more" if ' +
    "you had to do more than the runbook says, which fails the run.\n\n" +
    'Firedrill may ask whether the runbook was "enough", or whether a step that you replaced ' +
    '"works" or "fails" as written. "unsure", or no answer, makes the run inconclusive. See ' +
    "docs/guides/runbooks.md.",
  options: [
    ...PARTICIPANT_OPTIONS,
    {
      flag: "runbook",
      value: "FILE",
      description: "which runbook, if the run has several",
      default: "the one in question, or the latest",
    },
  ],
  examples: [
    {
      line: 'firedrill answer 3 skip "the storage team is away"',
      what: "leave out the third drill",
    },
    { line: "firedrill answer step 4 done", what: "finish a step of a runbook" },
    {
      line: 'firedrill answer more "we also had to compact"',
      what: "report that the runbook was not enough",
    },
  ],
  exitCodes: [
    [0, "the answer was recorded"],
    [2, "nothing is running, or the runner died"],
    [5, "another answer came first, or the question is about another drill or step"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const [number = "", word, ...more] = options.positionals;
  if (!/^\d+$/.test(number)) return await answerRunbook(io, options);
  const answer = ANSWERS.find((each) => each === word);
  if (!/^[1-9]\d*$/.test(number) || answer === undefined)
    throw usage(help, say`give the drill's number, followed by "go", "skip" or "stop"`);
  const reason = more.join(" ").trim();
  if (reason.length > MAX_REASON_LENGTH)
    throw usage(help, say`the reason must be at most ${MAX_REASON_LENGTH} characters`);
  const dir = currentExercise(io, options.text("exercise") ?? options.text("run"), null);
  const [id, exercise] = [basename(dir), shownExercise(io, dir)];
  if (!listActive(io.home).some((active) => active.run === id && isRunnerAlive(io.home, active)))
    throw createError(
      "RUN_UNKNOWN",
      say`the Firedrill process that was running exercise ${exercise} has died`,
      say`resume the exercise with: firedrill run --plan FILE`,
    );
  const given = {
    drill: Number(number),
    answer,
    by: options.text("by") ?? io.user,
    ...(reason !== "" && { reason }),
  };
  try {
    recordAnswer(dir, given);
  } catch (error) {
    if (answer !== "stop" || !(error instanceof FiredrillError)) throw error;
    requestStop(io.home, id, `asked by ${given.by}`);
  }
  io.stdout.write(
    options.on("json")
      ? `${JSON.stringify({ exercise, ...given })}\n`
      : `drill ${number} of ${exercise}: ${answer}\n`,
  );
  return EXIT.passed;
}

async function answerRunbook(io: Io, options: ParsedOptions): Promise<number> {
  const reply = parseReply(options.positionals, options.text("by") ?? io.user);
  if (reply === null)
    throw usage(
      help,
      say`answer with one of: ${"noticed, decided, step N done|skip|other|works|fails|unsure, enough, more, unsure, DRILL go|skip|stop"}`,
    );
  const wanted = {
    run: options.text("run") ?? options.text("exercise"),
    runbook: options.text("runbook"),
  };
  const { run: id, amendment } = await sendReply(io, wanted, reply);
  const describe = amendment === null ? describeStageAnswer : describeCorrection;
  const text = isAssessment(reply) ? describeAssessment(reply) : describe(reply);
  io.stdout.write(
    `${options.on("json") ? JSON.stringify({ run: id, ...reply }) : oneLine(messageText(text))}\n`,
  );
  return EXIT.passed;
}
