import { join, relative } from "node:path";
import type { Display } from "../../../app/display.ts";
import type { Io } from "../../../app/io.ts";
import { reportToGithub } from "../../../cli/github-summary.ts";
import { printDocument } from "../../../cli/print/document.ts";
import { rankFindings } from "../../../core/records/finding.ts";
import { reportPage } from "../../../evidence/reports.ts";
import { oneLine } from "../../../report/html/escape.ts";
import { renderStepSummary, SUMMARY_BYTES } from "../../../report/run/github.ts";
import { printLines } from "../../../text/layout.ts";
import { messageJson, say } from "../../../text/say.ts";
import { shellWords } from "../../../util/shell-words.ts";
import type { ExerciseResult } from "../app/run.ts";
import { exerciseDocument, exerciseMarkdown } from "../report/document.ts";

/** Prints an exercise's result. `again` holds the `run` arguments that continue the exercise. */
export function printExercise(
  io: Io,
  result: ExerciseResult,
  display: Display,
  again: readonly string[],
): void {
  const { json = false, blind = false, language } = display;
  const { record, runs, dir } = result;
  const { id, state, outcome, exitCode, verdict, leftBroken } = record;
  const records = record.drills.flatMap(({ run }) => runs.get(run ?? "") ?? []);
  // The report names the drills still to come.
  const isHidden = blind && state !== "finished" && !leftBroken;
  if (json) {
    const findings = rankFindings(
      records.flatMap(({ run, findings: own }) => own.map((each) => ({ run: run.run, ...each }))),
    );
    io.stdout.write(
      `${messageJson({ type: "exercise", id, state, outcome, exitCode, dir, verdict, findings })}\n`,
    );
  } else {
    if (isHidden) io.stdout.write(printLines(["", oneLine(verdict)], language));
    else printDocument(io, exerciseDocument(result), display);
    const last = [
      "",
      say`Report: ${join(relative(io.cwd, dir), reportPage(language))}`,
      ...(state === "finished" ? [] : [say`To continue: firedrill run ${shellWords(again)}`]),
    ];
    io.stdout.write(printLines(last, language));
  }
  reportToGithub(io, records, json, () =>
    isHidden ? renderStepSummary(records, language) : exerciseMarkdown(result, SUMMARY_BYTES),
  );
}
