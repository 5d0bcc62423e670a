import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { selectedBucket } from "../../../../cli/bucket/options.ts";
import {
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  usage,
} from "../../../../cli/command.ts";
import { KEY_OPTION, PARTICIPANT_OPTIONS } from "../../../../cli/run-flags.ts";
import { createError, FiredrillError } from "../../../../core/errors.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { MAX_REMARK_LENGTH } from "../../../../core/records/remark.ts";
import { listActive } from "../../../../runner/state.ts";
import { ENGLISH, say } from "../../../../text/say.ts";
import { addRemark } from "../../../runbooks/app/participate.ts";
import { currentExercise, shownExercise } from "../../app/current-exercise.ts";
import { exerciseSigner } from "../../app/signer.ts";
import { lastStep } from "../../core/records/exercise.ts";
import { appendExercise, readExercise } from "../../journal/exercise-journal.ts";

export const help: CommandHelp = {
  name: "note",
  usage: "[options] TEXT",
  intro:
    "Adds a note or a decision to a running drill or an open exercise. It appears in the " +
    "live view and in the report's timeline.",
  details:
    "Run it in another terminal on the runner's machine. A note can't be changed afterwards.",
  options: [
    { flag: "decision", description: "record it as a decision" },
    ...PARTICIPANT_OPTIONS,
    {
      flag: "reports",
      value: "DIR",
      description: "the folder that holds a paused exercise",
      default: "reports, or FIREDRILL_REPORTS",
    },
    { ...KEY_OPTION, description: "sign a paused exercise again with this private key" },
  ],
  examples: [
    { line: "firedrill note 'The page reached on-call after 2 min'", what: "an observation" },
    {
      line: "firedrill note --decision --by 'incident lead' 'No restore today'",
      what: "a decision",
    },
  ],
  exitCodes: [
    [0, "recorded"],
    [2, "no text, or nothing is running or paused"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const text = options.positionals.join(" ").trim();
  if (text === "" || text.length > MAX_REMARK_LENGTH)
    throw usage(help, say`a note must have 1 to ${MAX_REMARK_LENGTH} characters`);
  const data = {
    kind: options.on("decision") ? "decision" : "note",
    text,
    by: options.text("by") ?? io.user,
  } as const;
  const dir = options.on("run") ? null : findExercise(io, options);
  if (dir === null) {
    const id = await addRemark(io, options.text("run"), data);
    io.stdout.write(
      options.on("json")
        ? `${JSON.stringify({ run: id, kind: data.kind })}\n`
        : `${data.kind} added to ${id}\n`,
    );
    return EXIT.passed;
  }
  if (lastStep(readExercise(dir).events).type === "exercise.paused") {
    const { unsealExercise, writeExercise } = await import("../../evidence/files.ts");
    const { brief } = readExercise(dir).events[0].data.plan;
    const signer = exerciseSigner(io, options.text("key"), brief);
    unsealExercise(dir, signer);
    appendExercise(dir, { type: "note", data });
    writeExercise(dir, signer, ENGLISH, (warning) => io.stderr.write(`${warning}\n`));
  } else {
    appendExercise(dir, { type: "note", data }, (events) => {
      if (["exercise.paused", "exercise.finished"].includes(lastStep(events).type))
        throw createError(
          "RUN_UNKNOWN",
          say`the exercise has just ended, and the note was not recorded`,
        );
    });
  }
  const exercise = shownExercise(io, dir);
  io.stdout.write(
    options.on("json")
      ? `${JSON.stringify({ exercise, kind: data.kind })}\n`
      : `${data.kind} added to ${exercise}\n`,
  );
  return EXIT.passed;
}

/** Null if no exercise takes notes, but a plain run is open. */
function findExercise(io: Io, options: ParsedOptions): string | null {
  // With a bucket, only an exercise that runs on this machine takes notes.
  const reportsDir =
    selectedBucket(help, options, io) === null
      ? resolveReportsDir(io, options.text("reports"))
      : null;
  try {
    return currentExercise(io, options.text("exercise"), reportsDir);
  } catch (error) {
    const isMissing = error instanceof FiredrillError && error.code === "RUN_UNKNOWN";
    if (isMissing && !options.on("exercise") && listActive(io.home).length > 0) return null;
    throw error;
  }
}
