import { resolve } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { expectFolder } from "../../../../app/run/run-folder.ts";
import { CLUSTER_OPTION, reportsOption, selectedClusters } from "../../../../cli/bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { runMode } from "../../../../cli/run-mode.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { HISTORY_OPTIONS, historyInput } from "../history-input.ts";
import { printIndex } from "../print/index-page.ts";

export const help: CommandHelp = {
  name: "report index",
  usage: "[options] [DIR]",
  firstArgument: "reports",
  intro:
    "Writes index.html and index.json, an overview of all runs and attempts. It shows " +
    "overdue drills, objectives over time, open findings and what was never drilled.",
  details:
    "It also lists refused, aborted and inconclusive attempts, and lines missing from the " +
    "ledger. On a given day, the same folder produces identical files. For a language other " +
    "than English, it also writes index.LANG.html.\n\n" +
    "For a bucket it writes one page for all clusters, or one cluster's page with --cluster.",
  options: [
    reportsOption("where to read reports"),
    CLUSTER_OPTION,
    ...HISTORY_OPTIONS,
    LANG_OPTION,
  ],
  examples: [
    { line: "firedrill report index", what: "write reports/index.html and reports/index.json" },
    {
      line: "firedrill report index s3://drills/fleet",
      what: "one page for all clusters in a bucket",
    },
    {
      line: "firedrill report index --playbooks playbooks",
      what: "list playbooks that were never run as well",
    },
  ],
  exitCodes: [
    [0, "written"],
    [2, "no such folder, or its runs are in subfolders"],
    [3, "not written: the folder cannot be written to"],
  ],
};

export const bucket: BucketUser = (options) =>
  options.on("cluster")
    ? { reads: { clusters: selectedClusters(options), summariesOnly: true } }
    : null;

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const exitCode = await runMode(help, options, io);
  if (exitCode !== null) return exitCode;
  const [dir] = options.positionals;
  const reportsDir =
    dir === undefined ? resolveReportsDir(io, options.text("reports")) : resolve(io.cwd, dir);
  expectFolder(io, reportsDir);
  const language = await languageFor(io, help, options);
  const history = await historyInput(io, reportsDir, options, language);
  if (history === null) return EXIT.usage;
  const input = { ...history, cluster: await io.bucket?.readSchedule?.() };
  const { indexFiles, writeIndex } = await import("../../evidence/reports-index.ts");
  if (options.on("json")) {
    io.stdout.write(indexFiles(input)["index.json"]);
    return EXIT.passed;
  }
  printIndex(io, writeIndex(reportsDir, input, language), input, language);
  return EXIT.passed;
}
