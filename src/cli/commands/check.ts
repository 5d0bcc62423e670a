import { type Io, paint } from "../../app/io.ts";
import { reportsDirOf } from "../../app/run/run-many.ts";
import { openTarget } from "../../app/target/open-target.ts";
import { CONFIG_OPTION } from "../../app/target/target-spec.ts";
import { namedTarget, targetRequest } from "../../app/target/use-target.ts";
import { errorOf } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { filedUnder } from "../../core/records/bucket-records.ts";
import { isAtLeast, type ReadinessReport, SEVERITIES, type Severity } from "../../core/records/readiness.ts";
import type { Target } from "../../core/target/target.ts";
import type { CollectOptions } from "../../readiness/collect.ts";
import type { JudgeInput } from "../../readiness/judge.ts";
import { printLines } from "../../text/layout.ts";
import { ENGLISH, type Language, say } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import { parseDuration } from "../../util/duration.ts";
import { reportsOption } from "../bucket/options.ts";
import { type BucketUser, type CommandHelp, type ParsedOptions, parseOptions, usage } from "../command.ts";
import { LANG_OPTION, languageFor } from "../lang.ts";
import { expectPositionals } from "../parse-flags.ts";
import { writeText } from "../write-text.ts";

export const help: CommandHelp = {
  name: "check",
  usage: "[options]",
  details:
    "Looks once at etcd, the control plane, nodes, workloads and backups, and judges what it saw by a list of rules. Each finding says what, why it\n" +
    "matters and what to do. A kubeconfig alone is enough; with SSH in the cluster's profile it sees more. What could not be checked is listed with\n" +
    "the reason. Reads only.",
  options: [
    {
      flag: "target",
      short: "t",
      value: "TARGET",
      description: "local:NAME, kind:NAME or cluster:NAME",
      default: "the current context of your kubeconfig",
    },
    { flag: "context", value: "CONTEXT", description: "another context of your kubeconfig" },
    CONFIG_OPTION,
    { flag: "baseline", value: "FILE", description: "findings that are accepted until a day; they are listed and do not count" },
    { flag: "write-baseline", value: "FILE", description: "write a baseline that accepts today's findings for 90 days, to edit" },
    {
      flag: "backups",
      value: "PATH",
      description: "where backups of etcd are kept, also s3://BUCKET/PREFIX/, for their age and for rehearsals of them",
    },
    reportsOption("where reports of drills are, for the last restore"),
    { flag: "sample", value: "DURATION", description: "how long metrics are looked at; 0s leaves them out", default: "10s" },
    { flag: "fail-on", value: "SEVERITY", description: "least severity that counts: high, medium or low", default: "medium" },
    { flag: "all", description: "print every finding, not only some of each rule" },
    { flag: "json", description: "print the report as JSON" },
    { flag: "html", value: "FILE", description: "also write a page" },
    { flag: "sarif", value: "FILE", description: "also write SARIF 2.1.0" },
    { flag: "sarif-skip-accepted", description: "leave accepted findings out of the SARIF file: GitHub shows them as open" },
    { flag: "junit", value: "FILE", description: "also write JUnit XML" },
    LANG_OPTION,
  ],
  examples: [
    { line: "firedrill check", what: "the cluster that kubectl uses" },
    { line: "firedrill check --target cluster:prod --baseline accepted.yaml --html check.html", what: "every week, with a page to share" },
  ],
  exitCodes: [
    [0, "nothing found of weight"],
    [1, "findings"],
    [2, "a bad command line or baseline, or no such target"],
    [3, "the cluster could not be looked at"],
  ],
};

const LONGEST_SAMPLE_MS = 600_000;

/** Rehearsals of its backups ran on a local target. */
export const bucket: BucketUser = (options) => ({
  reads: { clusters: [filedUnder(options.text("target") ?? "cluster"), filedUnder("local")], summariesOnly: true },
});

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 0, 0);
  const failOn = severityOf(options.text("fail-on") ?? "medium");
  const sampleMs = sampleOf(options.text("sample") ?? "10s");
  const language = await languageFor(io, help, options);
  const inputs = await import("../../app/check/inputs.ts");
  const [baseline, backupsPath] = [options.text("baseline"), options.text("backups")];
  const accepted = baseline === undefined ? [] : await inputs.readBaseline(io, baseline);
  const backups = backupsPath === undefined ? [] : await inputs.backupsAt(io, backupsPath);
  await using target = await openChecked(io, options);
  const restores = await inputs.restoresOf(
    { dir: reportsDirOf(io, options.text("reports")), summariesOnly: io.bucket !== undefined },
    target,
    backupsPath === undefined ? null : inputs.backupsPlace(io, backupsPath),
    io.interrupted,
  );
  const input = await look({ target, outside: { backups, restores }, sampleMs }, io.interrupted);
  const { judge } = await import("../../readiness/judge.ts");
  // What machines read is English, whoever runs it.
  const report = judge({ ...input, accepted }, ENGLISH);
  const spoken = language.lang === "en" ? report : judge({ ...input, accepted }, language);
  if (options.on("json")) io.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  else {
    const { renderCheckText } = await import("../../report/check/text.ts");
    const style = (colour: Parameters<typeof paint>[1], shown: string): string => paint(io, colour, shown);
    io.stdout.write(renderCheckText(spoken, language, { width: io.stdout.columns, all: options.on("all"), paint: style }));
  }
  await writeFiles(io, options, { report, spoken, language, failOn });
  return report.findings.some(({ severity }) => isAtLeast(severity, failOn)) ? EXIT.failed : EXIT.passed;
}

/** Throws TARGET_UNREACHABLE when nothing answers: a check of nothing must not pass. */
async function look(asked: Omit<CollectOptions, "view">, signal: AbortSignal): Promise<Omit<JudgeInput, "accepted">> {
  const { target } = asked;
  const [{ collect }, { rules }, { lookAtCluster }] = await Promise.all([
    import("../../readiness/collect.ts"),
    import("../../readiness/rules/index.ts"),
    import("../../runner/recheck.ts"),
  ]);
  const view = await lookAtCluster(target, signal);
  const seen = await collect({ ...asked, view }, signal);
  const { type, name, environment, fingerprint } = target;
  const kubernetes = "value" in seen.version ? seen.version.value : null;
  if (kubernetes === null && !view.members.some(({ answers }) => answers)) {
    const why = "missing" in seen.version && seen.version.missing.kind === "failed" ? `: ${seen.version.missing.detail}` : "";
    throw errorOf(
      "TARGET_UNREACHABLE",
      say`neither the API nor etcd of ${type}:${name} answers${why}`,
      say`see what is down: firedrill status ${type}:${name}`,
    );
  }
  return { cluster: seen, rules, target: { type, name, environment, fingerprint, kubernetes }, at: wallNow() };
}

interface Written {
  /** In English. */
  readonly report: ReadinessReport;
  readonly spoken: ReadinessReport;
  readonly language: Language;
  readonly failOn: Severity;
}

async function writeFiles(io: Io, options: ParsedOptions, { report, spoken, language, failOn }: Written): Promise<void> {
  const formats: Readonly<Record<string, () => Promise<string>>> = {
    html: async () => (await import("../../report/check/html.ts")).renderCheckHtml(spoken, language),
    sarif: async () =>
      (await import("../../report/check/sarif.ts")).renderCheckSarif(
        options.on("sarif-skip-accepted") ? { ...report, accepted: [] } : report,
      ),
    junit: async () => (await import("../../report/check/junit.ts")).renderCheckJunit(report, failOn),
    "write-baseline": async () => (await import("../../readiness/baseline.ts")).baselineOf(report, io.user),
  };
  for (const [flag, render] of Object.entries(formats)) {
    const file = options.text(flag);
    if (file === undefined) continue;
    // A baseline is edited by hand: it is not written over.
    await writeText(io, file, await render(), flag === "write-baseline" ? "keep" : "replace");
    io.stderr.write(printLines([say`written to ${file}`], language));
  }
}

function sampleOf(text: string): number {
  const ms = parseDuration(text);
  if (ms !== undefined && ms <= LONGEST_SAMPLE_MS) return ms;
  throw usage(help, say`--sample "${text}" is not a duration of at most 10 minutes, such as 10s or 1m`);
}

function severityOf(text: string): Severity {
  const severity = SEVERITIES.find((each) => each === text);
  if (severity === undefined) throw usage(help, say`--fail-on "${text}" is not a severity: use high, medium or low`);
  return severity;
}

/** The cluster that was named, else the one that kubectl would use. */
async function openChecked(io: Io, options: ParsedOptions): Promise<Target> {
  const isNamed = options.text("target") !== undefined;
  const context = options.text("context") ?? (isNamed ? undefined : await (await import("../../app/check/inputs.ts")).currentContext(io));
  const request = targetRequest({
    ...options,
    text: (flag) => (flag === "context" ? context : flag === "target" && !isNamed ? "cluster" : options.text(flag)),
  });
  const named = namedTarget(request);
  if (named === null) throw usage(help, say`--target "${options.text("target") ?? ""}" names no cluster`);
  const { configFile } = request;
  const where = {
    ...(configFile === undefined ? {} : { configFile }),
    ...(request.context === undefined ? {} : { context: request.context }),
  };
  return openTarget(io, { ...named, ...where }, io.interrupted);
}
