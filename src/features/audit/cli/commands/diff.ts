import { existsSync } from "node:fs";
import { relative } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { runFolder } from "../../../../app/run/run-folder.ts";
import { reportsOption } from "../../../../cli/bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { modeOptions, runMode } from "../../../../cli/run-mode.ts";
import { createError } from "../../../../core/errors.ts";
import { missingFeature } from "../../../../core/missing-feature.ts";
import { EXIT } from "../../../../core/outcome.ts";
import type { RunRecord } from "../../../../core/records/record.ts";
import { type Language, say } from "../../../../text/say.ts";
import { wallNow } from "../../../../util/clock.ts";
import { checkNestedReports } from "../nested-reports.ts";

const MODE_OPTIONS = modeOptions("report diff");

export const help: CommandHelp = {
  name: "report diff",
  usage: "[options] A B",
  intro:
    "Compares run B with run A. It shows which objectives got slower or faster, and changes " +
    "in outcome, versions, constants, probes and steps.",
  details:
    "A and B are folders, run ids or the ends of ids. B counts as slower only if the " +
    "difference exceeds the resolution of both measurements. Runs are not compared if their " +
    "playbooks, environment classes or objective definitions differ.\n\n" +
    "With --quarter, A and B are quarters such as 2026Q3. Their ranges are compared, because " +
    "a quarter has too few runs for averages.\n\n" +
    "With --fail-on regression, A is the folder or bucket with the runs of the main branch, " +
    "and B the one with the new runs, or one of those runs. All repetitions are compared by a " +
    "rank test. See docs/guides/slower-recovery.md.",
  groups: { "Regression gate": MODE_OPTIONS.map(({ flag }) => flag) },
  options: [
    reportsOption("where to read reports"),
    { flag: "quarter", description: "A and B are quarters (UTC) instead of runs" },
    {
      flag: "fail-on",
      value: "RULE",
      description:
        "slower: exit 1 if any objective is measurably worse in B, which two identical runs often are. regression: exit 1 only if repeated runs show it; use this in CI",
    },
    ...MODE_OPTIONS,
    { flag: "json", description: "print JSON instead" },
    LANG_OPTION,
  ],
  examples: [
    {
      line: "firedrill report diff 7f3a9c 2b00fa",
      what: "compare two runs by the ends of their ids",
    },
    {
      line: "firedrill report diff --quarter 2026Q3 2026Q4 --fail-on slower",
      what: "quarter on quarter, for a scheduled job",
    },
    {
      line: "firedrill report diff --fail-on regression s3://drills/shop reports",
      what: "the runs in a folder against those of the main branch",
    },
  ],
  exitCodes: [
    [0, "compared; with --fail-on regression, also without a baseline or with too few runs"],
    [1, "with --fail-on: an objective got measurably worse"],
    [2, "no such run, or no such quarter"],
    [3, "with --fail-on regression: the baseline, or a new run, could not be read"],
  ],
};

export const bucket: BucketUser = (options) =>
  options.text("fail-on") === "regression"
    ? null
    : { reads: options.on("quarter") ? { summariesOnly: true } : { runs: options.positionals } };

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  const exitCode = await runMode(help, options, io);
  if (exitCode !== null) return exitCode;
  const failOn = options.text("fail-on");
  if (failOn === "regression") throw missingFeature("--fail-on regression");
  const [a, b, ...more] = options.positionals;
  if (a === undefined || b === undefined || more.length > 0) {
    throw createError(
      "USAGE",
      say`name two runs, or two quarters with --quarter`,
      say`for example: firedrill report diff --quarter 2026Q3 2026Q4`,
    );
  }
  if (failOn !== undefined && failOn !== "slower") {
    throw createError(
      "USAGE",
      say`--fail-on "${failOn}" is not supported`,
      say`use --fail-on regression, or --fail-on slower`,
    );
  }
  const reportsDir = resolveReportsDir(io, options.text("reports"));
  const language = options.on("json") ? null : await languageFor(io, help, options);
  const { text, worse } = options.on("quarter")
    ? await quarters(io, reportsDir, a, b, language)
    : await runs(io, reportsDir, a, b, language);
  io.stdout.write(text);
  return failOn !== undefined && worse ? EXIT.failed : EXIT.passed;
}

interface Comparison {
  readonly text: string;
  readonly worse: boolean;
}

/** Compares two runs. A null `language` selects JSON. */
async function runs(
  io: Io,
  reportsDir: string,
  a: string,
  b: string,
  language: Language | null,
): Promise<Comparison> {
  const [
    { readRecord },
    { diffRuns },
    { renderRunDiff },
    { oneLine },
    { messageJson, messageText },
  ] = await Promise.all([
    import("../../evidence/run-summary.ts"),
    import("../../report/history/diff.ts"),
    import("../../report/history/diff-text.ts"),
    import("../../../../report/html/escape.ts"),
    import("../../../../text/say.ts"),
  ]);
  const read = (run: string): RunRecord => {
    const { record, problem } = readRecord(runFolder(io, run, reportsDir));
    if (problem !== null)
      io.stderr.write(
        `✗ ${oneLine(messageText(say`${problem}; the comparison uses the run's journal instead`, language ?? undefined))}\n`,
      );
    return record;
  };
  const diff = diffRuns(read(a), read(b));
  const worse = diff.objectives.some(({ change }) => change === "worse");
  return {
    text: language === null ? `${messageJson(diff)}\n` : renderRunDiff(diff, language),
    worse,
  };
}

async function quarters(
  io: Io,
  reportsDir: string,
  a: string,
  b: string,
  language: Language | null,
): Promise<Comparison> {
  for (const quarter of [a, b]) {
    if (!/^\d{4}Q[1-4]$/.test(quarter)) {
      throw createError("USAGE", say`"${quarter}" is not a quarter`, say`write it as 2026Q4`);
    }
  }
  if (!existsSync(reportsDir)) {
    throw createError(
      "RUN_UNKNOWN",
      say`there is no folder "${relative(io.cwd, reportsDir)}"`,
      say`check the path, or run a drill to create the folder`,
    );
  }
  const [
    { buildIndex },
    { diffQuarters },
    { renderQuarterDiff },
    { oneLine },
    { messageJson, messageText },
  ] = await Promise.all([
    import("../../evidence/reports-index.ts"),
    import("../../report/history/diff-quarters.ts"),
    import("../../report/history/diff-text.ts"),
    import("../../../../report/html/escape.ts"),
    import("../../../../text/say.ts"),
  ]);
  checkNestedReports(io, reportsDir, language ?? undefined);
  const input = buildIndex(reportsDir, { asOf: wallNow().toISOString().slice(0, 10) });
  for (const problem of input.problems ?? [])
    io.stderr.write(`✗ ${oneLine(messageText(problem, language ?? undefined))}\n`);
  const diff = diffQuarters(input, a, b);
  const worse = diff.playbooks.some(({ objectives }) =>
    objectives.some(({ change }) => change === "worse"),
  );
  return {
    text: language === null ? `${messageJson(diff)}\n` : renderQuarterDiff(diff, language),
    worse,
  };
}
