import { relative, resolve } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { expectFolder } from "../../../../app/run/run-folder.ts";
import { CLUSTER_OPTION, reportsOption, selectedClusters } from "../../../../cli/bucket/options.ts";
import { type BucketUser, type CommandHelp, parseOptions } from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { createError } from "../../../../core/errors.ts";
import { EXIT } from "../../../../core/outcome.ts";
import { storedName } from "../../../../core/playbook-names.ts";
import { printLines } from "../../../../text/layout.ts";
import { counted, messageJson, say } from "../../../../text/say.ts";
import { HISTORY_OPTIONS, historyInput } from "../history-input.ts";

export const help: CommandHelp = {
  name: "report trend",
  usage: "[options] [PLAYBOOK]",
  intro:
    "Prints the measured value of each objective, run by run. It covers all playbooks unless " +
    "you name one.",
  details:
    "It computes no averages or trend lines. --json prints an object for each run and " +
    "objective; see docs/guides/history.md.\n\n" +
    "--openmetrics writes the latest state as gauges for node-exporter's textfile collector, " +
    "which needs a name ending in .prom. The file is replaced atomically.",
  groups: { Output: ["openmetrics"] },
  options: [
    reportsOption("where to read reports"),
    CLUSTER_OPTION,
    ...HISTORY_OPTIONS,
    {
      flag: "openmetrics",
      value: "FILE",
      description: "write metrics to a file instead of printing",
    },
    LANG_OPTION,
  ],
  examples: [
    {
      line: "firedrill report trend etcd/leader-crash",
      what: "one playbook's objectives, run by run",
    },
    {
      line: "firedrill report trend --openmetrics /var/lib/node_exporter/firedrill.prom",
      what: "metrics to alert on, such as firedrill_overdue",
    },
  ],
  exitCodes: [
    [0, "printed or written"],
    [2, "no such folder or playbook"],
    [3, "the metrics could not be written; the file is unchanged"],
  ],
};

/** The collector runs as another user. */
const METRICS_MODE = 0o644;

export const bucket: BucketUser = (options) => ({
  reads: { clusters: selectedClusters(options), summariesOnly: true },
});

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 1);
  const [playbook] = options.positionals.map(storedName);
  const reportsDir = resolveReportsDir(io, options.text("reports"));
  const metricsFile = options.text("openmetrics");
  if (metricsFile !== undefined && (playbook !== undefined || options.on("json"))) {
    throw createError(
      "USAGE",
      say`--openmetrics always covers all playbooks, and writes to a file`,
      say`leave out PLAYBOOK and --json`,
    );
  }
  expectFolder(io, reportsDir);
  const language = await languageFor(io, help, options);
  const input = await historyInput(io, reportsDir, options, language);
  if (input === null) return EXIT.usage;
  const { indexModel } = await import("../../report/history/model.ts");
  const model = indexModel(input);
  const playbooks = [...new Set(model.histories.map((history) => history.playbook))];
  if (metricsFile !== undefined) {
    const [{ renderMetrics }, { writeFileAtomic }] = await Promise.all([
      import("../../report/history/openmetrics.ts"),
      import("../../../../util/files/atomic-file.ts"),
    ]);
    const file = resolve(io.cwd, metricsFile);
    writeFileAtomic(file, renderMetrics(model), METRICS_MODE);
    io.stdout.write(
      printLines(
        [say`${relative(io.cwd, file)}: ${counted(playbooks.length, "playbook")}`],
        language,
      ),
    );
    return EXIT.passed;
  }
  if (playbook !== undefined && !playbooks.includes(playbook)) {
    throw createError(
      "RUN_UNKNOWN",
      say`playbook "${options.positionals[0] ?? ""}" has never been run`,
      say`playbooks that have runs: ${playbooks.join(", ") || "none"}`,
    );
  }
  const { buildTrend } = await import("../../report/history/trend.ts");
  const trend = buildTrend(model.histories, {
    asOf: model.asOf,
    problems: model.problems,
    playbook,
  });
  const { renderTrend } = await import("../../report/history/trend-text.ts");
  io.stdout.write(options.on("json") ? `${messageJson(trend)}\n` : renderTrend(trend, language));
  return EXIT.passed;
}
