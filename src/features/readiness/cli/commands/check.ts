import type { Io } from "../../../../app/io.ts";
import { resolveReportsDir } from "../../../../app/run/resolve-reports-dir.ts";
import { reportsOption } from "../../../../cli/bucket/options.ts";
import {
  type BucketUser,
  type CommandHelp,
  type ParsedOptions,
  parseOptions,
  usage,
} from "../../../../cli/command.ts";
import { LANG_OPTION, languageFor } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { CONFIG_OPTION, targetChoice } from "../../../../cli/target-flags.ts";
import { writeText } from "../../../../cli/write-text.ts";
import { historyName } from "../../../../core/records/subject.ts";
import { printLines } from "../../../../text/layout.ts";
import { type Language, messageJson, say } from "../../../../text/say.ts";
import { parseDuration } from "../../../../util/duration.ts";
import type { Question } from "../../../predictions/scenarios.ts";
import type { CheckResult } from "../../app/check.ts";
import { SEVERITIES, type Severity } from "../../core/records.ts";

export const help: CommandHelp = {
  name: "check",
  usage: "[options]",
  intro:
    "Checks etcd, the control plane, nodes, workloads and backups for weaknesses, without " +
    "changing anything. Each finding explains the risk and the fix.",
  details:
    "A kubeconfig is enough. With SSH in the cluster's profile, more rules apply. Rules that " +
    "could not be checked are listed with the reason.\n\n" +
    "--lose and --drain predict instead what happens to each workload without some nodes. " +
    "Firedrill copies the cluster into a local API server, and lets the real scheduler place " +
    "the pods. WHAT is node, zone, pool or a node label, for each of them in turn. Add =NAME " +
    "for only one.",
  groups: {
    Predict: ["lose", "drain", "from"],
    Inputs: ["against", "backups", "reports", "sample"],
    Findings: ["baseline", "write-baseline", "fail-on"],
    Output: ["all", "html", "sarif", "sarif-skip-accepted", "junit"],
  },
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description: "local:NAME, kind:NAME or cluster:NAME",
      default: "the current context of your kubeconfig",
    },
    { flag: "context", value: "CONTEXT", description: "another context of your kubeconfig" },
    {
      flag: "against",
      value: "TARGET",
      description: "compare with this standby instead: list what it lacks, and how far it lags",
    },
    CONFIG_OPTION,
    {
      flag: "lose",
      value: "WHAT",
      multiple: true,
      description: "predict the sudden loss of each node, zone, pool or label value",
    },
    {
      flag: "drain",
      value: "WHAT",
      multiple: true,
      description: "predict a drain of each of them",
    },
    {
      flag: "from",
      value: "PATH",
      takesPattern: true,
      multiple: true,
      description:
        "predict for kubectl's JSON or YAML: a file, folder, pattern, or - for standard input",
    },
    {
      flag: "baseline",
      value: "FILE",
      description: "accepted findings with expiry dates; they are listed, but don't fail the check",
    },
    {
      flag: "write-baseline",
      value: "FILE",
      description: "write a baseline that accepts today's findings for 90 days",
    },
    {
      flag: "backups",
      value: "PATH",
      description: "check the age and rehearsals of the etcd backups in this folder or bucket",
    },
    reportsOption("where to find past restore drills"),
    {
      flag: "sample",
      value: "DURATION",
      description: "how long to sample metrics; 0s skips them",
      default: "10s",
    },
    {
      flag: "fail-on",
      value: "SEVERITY",
      description: "the lowest severity that fails the check: high, medium or low",
      default: "medium",
    },
    { flag: "all", description: "print every finding, instead of the first few for each rule" },
    { flag: "json", description: "print the report as JSON" },
    { flag: "html", value: "FILE", description: "also write an HTML page" },
    { flag: "sarif", value: "FILE", description: "also write SARIF 2.1.0" },
    {
      flag: "sarif-skip-accepted",
      description: "leave accepted findings out of the SARIF file: GitHub shows them as open",
    },
    { flag: "junit", value: "FILE", description: "also write JUnit XML" },
    LANG_OPTION,
  ],
  examples: [
    { line: "firedrill check", what: "the cluster that kubectl uses" },
    {
      line: "firedrill check --target cluster:prod --baseline accepted.yaml --html check.html",
      what: "every week, with a page to share",
    },
    {
      line: "firedrill check --lose zone --lose node --html losses.html",
      what: "which zone or node you can't afford to lose",
    },
  ],
  exitCodes: [
    [0, "no finding at or above --fail-on"],
    [1, "at least one finding at or above --fail-on"],
    [2, "a bad command line or baseline, or no such target"],
    [
      3,
      "a read that a rule needs was denied or failed, or a prediction has no answer for any workload",
    ],
  ],
};

const MAX_SAMPLE_MS = 600_000;

/** Includes local targets, where the cluster's backups are rehearsed. */
export const bucket: BucketUser = (options) => ({
  reads: {
    clusters: [historyName(options.text("target") ?? "cluster"), historyName("local")],
    summariesOnly: true,
  },
});

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 0);
  const failOn = parseSeverity(options.text("fail-on") ?? "medium");
  const sampleMs = parseSampleMs(options.text("sample") ?? "10s");
  const questions = parseQuestions(options);
  const language = await languageFor(io, help, options);
  const { checkReadiness } = await import("../../app/check.ts");
  const result = await checkReadiness(io, {
    ...targetChoice(options),
    questions,
    from: options.list("from"),
    against: options.text("against"),
    baseline: options.text("baseline"),
    backups: options.text("backups"),
    reportsDir: resolveReportsDir(io, options.text("reports")),
    sampleMs,
    failOn,
    language,
  });
  if (options.on("json")) io.stdout.write(`${messageJson(result.report, 2)}\n`);
  else {
    const { renderCheckText } = await import("../../report/document.ts");
    io.stdout.write(
      renderCheckText(result.shown, language, {
        width: io.stdout.columns,
        all: options.on("all"),
        color: io.color,
      }),
    );
  }
  await writeFiles(io, options, result, language, failOn);
  return result.exitCode;
}

async function writeFiles(
  io: Io,
  options: ParsedOptions,
  { report, shown }: CheckResult,
  language: Language,
  failOn: Severity,
): Promise<void> {
  const formats: Readonly<Record<string, () => Promise<string>>> = {
    html: async () => (await import("../../report/document.ts")).renderCheckHtml(shown, language),
    sarif: async () =>
      (await import("../../report/sarif.ts")).renderCheckSarif(
        options.on("sarif-skip-accepted") ? { ...report, accepted: [] } : report,
      ),
    junit: async () => (await import("../../report/junit.ts")).renderCheckJunit(report, failOn),
    "write-baseline": async () =>
      (await import("../../baseline.ts")).renderBaseline(report, io.user),
  };
  for (const [flag, render] of Object.entries(formats)) {
    const file = options.text(flag);
    if (file === undefined) continue;
    // Baselines are edited by hand, so never overwrite one.
    await writeText(io, file, await render(), flag === "write-baseline" ? "keep" : "replace");
    io.stderr.write(printLines([say`written to ${file}`], language));
  }
}

function parseQuestions(options: ParsedOptions): readonly Question[] {
  const questions = (["lose", "drain"] as const).flatMap((how) =>
    options.list(how).flatMap((all) => all.split(",").map((what) => ({ how, what: what.trim() }))),
  );
  const hasFile = options.list("from").length > 0;
  if (hasFile && questions.length === 0) throw usage(help, say`--from needs --lose or --drain`);
  const [flag, excluded] = hasFile
    ? ["from", ["against", "backups", "target", "context"]]
    : [questions[0]?.how, ["against", "backups"]];
  const other = excluded.find((each) => options.text(each) !== undefined);
  if (flag !== undefined && other !== undefined)
    throw usage(help, say`"--${flag}" and "--${other}" can't be used together`);
  return questions;
}

function parseSampleMs(text: string): number {
  const ms = parseDuration(text);
  if (ms !== undefined && ms <= MAX_SAMPLE_MS) return ms;
  throw usage(
    help,
    say`--sample "${text}" must be a duration of at most 10 minutes, such as 10s or 1m`,
  );
}

function parseSeverity(text: string): Severity {
  const severity = SEVERITIES.find((each) => each === text);
  if (severity === undefined)
    throw usage(help, say`--fail-on "${text}" is not a severity: use high, medium or low`);
  return severity;
}
