// Prints the results of finished runs, at the terminal and for GitHub Actions.
import { dirname, relative } from "node:path";
import type { Display } from "../../app/display.ts";
import type { Io } from "../../app/io.ts";
import { listNotRun } from "../../app/run/list-not-run.ts";
import type { RunDone, RunManyOptions } from "../../app/run/run-many.ts";
import { EXIT } from "../../core/outcome.ts";
import type { Playbook } from "../../core/playbook.ts";
import { displayName } from "../../core/playbook-names.ts";
import { STATUS_TEXT } from "../../core/records/drill-status.ts";
import { featureRunViews } from "../../features/joined/run-views.ts";
import type { Suite } from "../../report/run/suite.ts";
import { reasonText } from "../../text/advised.ts";
import { printLines } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { counted, type Language, say, type Text } from "../../text/say.ts";

interface Printing extends Display {
  readonly repeat?: number;
  readonly hasJudge?: boolean;
  /** All that were to run, so that a suite can name those that did not. */
  readonly playbooks?: readonly Playbook[];
  /** The ids of the runs whose short result is on the screen already. */
  readonly printed?: ReadonlySet<string>;
}

/** Prints each drill's short result as it ends. A blind drill's would give the next one away. */
export function followRuns(
  io: Io,
  { json, verbose, blind, language }: Display,
): Pick<RunManyOptions, "onRunDone"> & { readonly printed: ReadonlySet<string> } {
  const printed = new Set<string>();
  const onRunDone = async (done: RunDone): Promise<void> => {
    printed.add(done.runId);
    await printShortResult(io, done, language);
  };
  return { printed, onRunDone: json || verbose || blind ? undefined : onRunDone };
}

/** Prints the first screen of a run or a suite, and where the reports are. */
export async function printRuns(
  io: Io,
  done: readonly RunDone[],
  options: Printing,
): Promise<void> {
  const { language, repeat = 1, verbose = false } = options;
  if (options.json) return printResultLines(io, done);
  const suite = listSuite(done, options);
  const isSuite = suite.runs.length > 1;
  for (const each of done) {
    // A playbook that ran once for each node would be compared with its other part.
    const isOnly =
      done.filter(({ playbook }) => playbook.title === each.playbook.title).length === 1;
    if (verbose || !isSuite) {
      await printRun(io, each, options, verbose && isOnly && options.hasJudge !== true);
      await printReportPath(io, each, language);
    } else if (options.printed?.has(each.runId) !== true)
      await printShortResult(io, each, language);
  }
  if (isSuite) await printSuite(io, suite, done, options);
  // Scripts read this last line.
  if (isSuite && repeat === 1 && !io.isTTY)
    io.stdout.write(printLines(["", await countOutcomes(suite)], language));
  if (repeat > 1) {
    const { renderRepeats, summarizeRepeats } = await import("../../report/run/repeat.ts");
    for (const [playbook, records] of Map.groupBy(
      done.flatMap(({ record, isOnce }) => (isOnce === true ? [] : (record ?? []))),
      ({ run }) => displayName(run.playbook),
    ))
      io.stdout.write(`\n${renderRepeats({ ...summarizeRepeats(records), playbook }, language)}`);
  }
}

async function printSuite(
  io: Io,
  suite: Suite,
  done: readonly RunDone[],
  options: Display,
): Promise<void> {
  const { suiteDocument } = await import("../../report/run/suite.ts");
  const { printDocument } = await import("./document.ts");
  const { language, verbose = false } = options;
  const { opening, sections } = suiteDocument(suite, language);
  if (verbose && sections.length > 0) printDocument(io, { opening: [], sections }, options);
  const [dir] = done.flatMap((each) => (each.shown === null ? [] : (each.dir ?? [])));
  const folder = dir === undefined ? null : `${relative(io.cwd, dirname(dir)) || "."}/`;
  const text = sections.some(({ isOpen }) => isOpen)
    ? say`Each drill's report, with the changes to make, is in ${folder ?? ""}`
    : say`Each drill's report is in ${folder ?? ""}`;
  printDocument(
    io,
    { opening: [...opening, folder !== null && { type: "action", text, lines: [] }], sections: [] },
    options,
  );
}

/** Prints a run's outcome and headline, and where its report is. */
async function printShortResult(io: Io, done: RunDone, language: Language): Promise<void> {
  const { openRun, openUnrecorded } = await import("../../report/opening/one-run.ts");
  const { printDocument } = await import("./document.ts");
  const { playbook, shown, outcome, error, refusal, reasons } = done;
  const [banner, ...rest] =
    shown === null
      ? openUnrecorded(outcome, error ?? refusal ?? reasons.join("; "), language)
      : openRun(shown, language);
  if (banner === undefined || banner === false || banner.type !== "banner") return;
  const { about: _about, ...short } = banner;
  const sentence = say`${displayName(playbook)}: ${short.sentence}`;
  // Without a report, the advice would be nowhere else.
  const opening = [{ ...short, sentence }, ...(shown === null ? rest : [])];
  printDocument(io, { opening, sections: [] }, { language });
  await printReportPath(io, done, language);
}

async function printReportPath(io: Io, { shown, dir }: RunDone, language: Language): Promise<void> {
  if (shown === null || dir === null) return;
  const { reportPage } = await import("../../evidence/reports.ts");
  const path = `${relative(io.cwd, dir) || "."}/${reportPage(language)}`;
  io.stdout.write(printLines([say`Report: ${path}`], language));
}

async function printRun(
  io: Io,
  { shown, dir, error, refusal, outcome }: RunDone,
  { language, verbose = false }: Display,
  compares: boolean,
): Promise<void> {
  const why = error ?? refusal;
  if (why !== undefined) {
    const { openUnrecorded } = await import("../../report/opening/one-run.ts");
    const opening = openUnrecorded(outcome, why, language);
    (await import("./document.ts")).printDocument(io, { opening, sections: [] }, { language });
  }
  if (shown === null || dir === null) return;
  const { renderSummary } = await import("../../report/run/document.ts");
  const width = io.stdout.columns;
  io.stdout.write(`\n${renderSummary(shown, { color: io.color, width, language, verbose })}\n`);
  if (!compares) return;
  for (const { compare } of featureRunViews) {
    const text = await compare?.(dir, width, language);
    if (text != null) io.stdout.write(`${text}\n`);
  }
}

/** A run that was retried doesn't count. */
function listSuite(done: readonly RunDone[], { playbooks = [] }: Printing): Suite {
  const counting = done.filter(({ isRetried }) => isRetried !== true);
  const waiting = playbooks.filter(
    ({ file, sha256 }) =>
      !done.some(
        ({ playbook, isOnce }) =>
          playbook.file === file || (isOnce === true && playbook.sha256 === sha256),
      ),
  );
  const why = done.findLast(({ obstacle }) => obstacle !== undefined)?.obstacle?.why;
  return {
    runs: [
      ...counting.map(({ playbook, outcome, shown, error, reasons, partOf }) => ({
        partOf,
        name: displayName(playbook),
        status: outcome,
        record: shown,
        why: shown === null ? ((error && reasonText(error)) ?? reasons[0]) : undefined,
      })),
      ...waiting.map((playbook) => ({
        name: displayName(playbook),
        status: "not run" as const,
        record: null,
        why,
      })),
    ],
    leftBroken: done.some(({ exitCode }) => exitCode === EXIT.leftBroken),
  };
}

async function countOutcomes({ runs }: Suite): Promise<Text> {
  const { pickWorstRuns } = await import("../../report/opening/many-runs.ts");
  const drills = pickWorstRuns(runs);
  const counts = [...Map.groupBy(drills, ({ status }) => status)].map(
    ([status, same]) => say`${same.length} ${STATUS_TEXT[status]}{@runs}`,
  );
  return say`${counted(drills.length, "playbook")}: ${listNames(counts)}`;
}

function printResultLines(io: Io, done: readonly RunDone[]): void {
  for (const { playbook, exitCode, dir, record, seed, error, obstacle } of done) {
    const outcome = record?.outcome ?? (error === undefined ? "refused" : "error");
    const verdict = record?.verdict ?? null;
    const added =
      record === null
        ? []
        : featureRunViews.flatMap(({ resultFields }) =>
            Object.entries(resultFields?.(record) ?? {}),
          );
    const result = {
      playbook: playbook.name,
      outcome,
      exitCode,
      dir,
      seed,
      verdict,
      ...Object.fromEntries(added),
      findings: record?.findings ?? [],
      ...(obstacle && { notRun: listNotRun(obstacle) }),
    };
    io.stdout.write(`${JSON.stringify({ type: "result", ...result })}\n`);
  }
}

/** In a GitHub Actions job, adds the runs to the step summary, except those replaced by a retry. */
export async function printGithubSummary(
  io: Io,
  done: readonly RunDone[],
  options: Printing,
): Promise<void> {
  const { renderStepSummary } = await import("../../report/run/github.ts");
  const { reportToGithub } = await import("../github-summary.ts");
  const counting = done.filter(({ isRetried }) => isRetried !== true);
  const records = counting.flatMap(({ record }) => record ?? []);
  const shown = counting.flatMap((each) => each.shown ?? []);
  reportToGithub(io, records, options.json === true, () =>
    renderStepSummary(shown, options.language, listSuite(done, options)),
  );
}
