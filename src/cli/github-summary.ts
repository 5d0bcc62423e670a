// In a GitHub Actions job: what happened, where people look first. Nothing here may change how a command ends.
import { appendFileSync, statSync } from "node:fs";
import type { Io } from "../app/io.ts";
import { errorLine } from "../core/errors.ts";
import type { RunRecord } from "../core/records/record.ts";
import { annotations, renderStepSummary, SUMMARY_BYTES, stepOutputs } from "../report/run/github.ts";
import { ENGLISH, type Language } from "../text/say.ts";

/** Over 1 MiB GitHub drops the summary of a step whole, with what others wrote there. Bytes. */
const GITHUB_LIMIT_BYTES = 1024 * 1024;

/** What the job's summary is made of: the records in the language of `text`. */
interface Summary {
  readonly records: readonly RunRecord[];
  readonly language: Language;
}

/** Appends the runs to $GITHUB_STEP_SUMMARY and prints annotations, when that variable is set; to standard error when standard output is JSON. */
export function tellGithub(
  io: Pick<Io, "env" | "stdout" | "stderr">,
  records: readonly RunRecord[],
  json: boolean,
  summary: Summary = { records, language: ENGLISH },
): void {
  const file = io.env["GITHUB_STEP_SUMMARY"];
  if (file === undefined || file === "" || records.length === 0) return;
  for (const line of annotations(records)) (json ? io.stderr : io.stdout).write(`${line}\n`);
  try {
    const outputs = io.env["GITHUB_OUTPUT"];
    if (outputs !== undefined) appendFileSync(outputs, stepOutputs(records));
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    if (size + SUMMARY_BYTES > GITHUB_LIMIT_BYTES) {
      io.stderr.write("the job's summary has no room left for these runs; their reports are in their folders\n");
      return;
    }
    appendFileSync(file, `${renderStepSummary(summary.records, summary.language)}\n`);
  } catch (error) {
    io.stderr.write(`the job's summary could not be written: ${errorLine(error)}\n`);
  }
}
