import { relative } from "node:path";
import type { Io } from "../../app/io.ts";
import type { Display } from "../../app/progress.ts";
import type { RunDone } from "../../app/run/run-many.ts";
import { OUTCOME_TEXT } from "../../report/terms.ts";
import { printLines, sentence } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { counted, say } from "../../text/say.ts";
import { groupBy } from "../../util/group-by.ts";

/** Prints each run's summary, then repetition statistics and totals. */
export async function printRuns(
  io: Io,
  done: readonly RunDone[],
  options: Display & { readonly repeat?: number; readonly hasGate?: boolean },
): Promise<void> {
  const { language, repeat = 1 } = options;
  if (options.json) return printResultLines(io, done);
  const { renderSummary } = await import("../../report/run/terminal-summary.ts");
  const { reportPage } = await import("../../evidence/reports.ts");
  const { withPreviousRun } = await import("../../evidence/previous-run.ts");
  const { renderSinceLastRun } = await import("../../report/history/since-last-run.ts");
  for (const { shown, dir, error, outcome } of done) {
    if (error !== undefined) {
      const text =
        outcome === "refused"
          ? sentence(say`the drill did not start: ${error}`)
          : say`The drill ended with an error: ${error}`;
      io.stdout.write(printLines(["", text], language));
    }
    if (shown === null || dir === null) continue;
    io.stdout.write(
      `\n${renderSummary(shown, { color: io.color, width: io.stdout.columns, language })}`,
    );
    // A playbook that ran once for each node would be compared with its other part.
    const isOnly =
      done.filter((each) => each.shown?.run.playbook.title === shown.run.playbook.title).length ===
      1;
    const runs = isOnly && repeat === 1 && options.hasGate !== true ? withPreviousRun(dir) : null;
    if (runs !== null)
      io.stdout.write(`\n${renderSinceLastRun(runs, io.stdout.columns, language)}`);
    io.stdout.write(
      printLines(
        ["", say`Report: ${`${relative(io.cwd, dir) || "."}/${reportPage(language)}`}`],
        language,
      ),
    );
  }
  if (repeat > 1) {
    const { renderRepeats, summarizeRepeats } = await import("../../report/run/repeat.ts");
    for (const records of groupBy(
      done.flatMap(({ record }) => (record === null ? [] : [record])),
      (record) => record.run.playbook.name,
    ).values()) {
      io.stdout.write(`\n${renderRepeats(summarizeRepeats(records), language)}`);
    }
  }
  const counting = done.filter(({ isRetried }) => isRetried !== true);
  const judged = counting.flatMap(({ shown }) => (shown?.workloads === undefined ? [] : [shown]));
  if (judged.length > 0) {
    const { renderWorkloadSummary } = await import("../../report/run/workload-table.ts");
    io.stdout.write(renderWorkloadSummary(judged, io.stdout.columns, language));
  }
  if (counting.length > 1 && repeat === 1) {
    const counts = groupBy(counting, ({ record }) => record?.outcome ?? "refused");
    const outcomes = [...counts].map(
      ([outcome, runs]) => say`${runs.length} ${OUTCOME_TEXT[outcome]}{@runs}`,
    );
    io.stdout.write(
      printLines(
        ["", say`${counted(counting.length, "playbook")}: ${listNames(outcomes)}`],
        language,
      ),
    );
  }
}

function printResultLines(io: Io, done: readonly RunDone[]): void {
  for (const { playbook, exitCode, dir, record, seed, error } of done) {
    const outcome = record?.outcome ?? (error === undefined ? "refused" : "error");
    const verdict = record?.verdict ?? null;
    const workloads = record?.workloads;
    const result = { playbook: playbook.name, outcome, exitCode, dir, seed, verdict, workloads };
    io.stdout.write(`${JSON.stringify({ type: "result", ...result })}\n`);
  }
}

/** In a GitHub Actions job, adds the runs to the step summary, except those replaced by a retry. */
export async function printGithubSummary(
  io: Io,
  done: readonly RunDone[],
  { json = false, language }: Display,
): Promise<void> {
  const { reportToGithub } = await import("../github-summary.ts");
  const counting = done.filter(({ isRetried }) => isRetried !== true);
  const records = counting.flatMap(({ record }) => record ?? []);
  reportToGithub(io, records, json, {
    records: counting.flatMap(({ shown }) => shown ?? []),
    language,
  });
}
