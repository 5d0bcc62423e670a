import { basename } from "node:path";
import { currentExercise } from "../../app/exercise/find.ts";
import type { Io } from "../../app/io.ts";
import { createError, FiredrillError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { ANSWERS } from "../../core/records/exercise.ts";
import { recordAnswer } from "../../runner/exercise/question.ts";
import { isRunnerAlive, listActive, requestStop } from "../../runner/state.ts";
import { say } from "../../text/say.ts";
import { type CommandHelp, parseOptions, usage } from "../command.ts";
import { PARTICIPANT_OPTIONS } from "../run-flags.ts";

const MAX_REASON_LENGTH = 2000;

export const help: CommandHelp = {
  name: "answer",
  usage: "[options] DRILL go|skip|stop [REASON]",
  details:
    "Answers `firedrill run --step` from another terminal on the runner's machine. DRILL is the number in the question, so a late answer never starts\n" +
    'the next drill. The first answer counts, but "stop" always does. A later drill can be skipped ahead of its turn, also without --step.\n' +
    "The report's timeline shows the reason.",
  options: PARTICIPANT_OPTIONS,
  examples: [{ line: 'firedrill answer 3 skip "the storage team is away"', what: "leave out the third drill" }],
  exitCodes: [
    [0, "the answer counts"],
    [2, "no exercise is running"],
    [5, "another answer came first, or the exercise is not asking about that drill"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const [number = "", word, ...more] = options.positionals;
  const answer = ANSWERS.find((each) => each === word);
  if (!/^[1-9]\d*$/.test(number) || answer === undefined) throw usage(help, say`give the drill's number, then go, skip or stop`);
  const reason = more.join(" ").trim();
  if (reason.length > MAX_REASON_LENGTH) throw usage(help, say`a reason has at most ${MAX_REASON_LENGTH} characters`);
  const dir = currentExercise(io, options.text("exercise"), null);
  const exercise = basename(dir);
  if (!listActive(io.home).some((active) => active.run === exercise && isRunnerAlive(io.home, active)))
    throw createError("RUN_UNKNOWN", say`the runner of exercise ${exercise} died`, say`continue it with: firedrill run --plan FILE`);
  const given = { drill: Number(number), answer, by: options.text("by") ?? io.user, ...(reason !== "" && { reason }) };
  try {
    recordAnswer(dir, given);
  } catch (error) {
    if (answer !== "stop" || !(error instanceof FiredrillError)) throw error;
    requestStop(io.home, exercise, `asked by ${given.by}`);
  }
  io.stdout.write(options.on("json") ? `${JSON.stringify({ exercise, ...given })}\n` : `drill ${number} of ${exercise}: ${answer}\n`);
  return EXIT.passed;
}
