// Reads a cluster once and evaluates the readiness rules against it.

import type { Io } from "../../../app/io.ts";
import { currentContext } from "../../../app/target/current-context.ts";
import { openTarget } from "../../../app/target/open-target.ts";
import { namedTarget, resolveTarget, type TargetChoice } from "../../../app/target/use-target.ts";
import { createError } from "../../../core/errors.ts";
import { getString } from "../../../core/kube/api-signs.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { EXIT } from "../../../core/outcome.ts";
import type { Target } from "../../../core/target/target.ts";
import { readCluster } from "../../../runner/recheck.ts";
import { ENGLISH, type Language, say } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import { shellWords } from "../../../util/shell-words.ts";
import { countAnswers } from "../../predictions/core/records.ts";
import { readOne } from "../../predictions/read/read-list.ts";
import type { Question } from "../../predictions/scenarios.ts";
import { type CollectOptions, collect } from "../collect.ts";
import { isAtLeast, isUnmeasured, type ReadinessReport, type Severity } from "../core/records.ts";
import { type JudgeInput, judge } from "../judge.ts";
import { rules } from "../rules/index.ts";
import { collectBoth } from "../standby/collect.ts";
import { standbyRules } from "../standby/rules.ts";
import { findBackups, findRestores, readBaseline, resolveBackupsPath } from "./inputs.ts";

/**
 * The options of `firedrill check`. Without a target or a context, the cluster that kubectl would
 * use is checked.
 */
export interface CheckOptions extends TargetChoice {
  /** The target of a standby. Only the rules that compare the two are run. */
  readonly against?: string | undefined;
  /** Losses and drains to predict. With any, only the rules about them are run. */
  readonly questions?: readonly Question[] | undefined;
  /** kubectl's output, to predict for instead of a target. */
  readonly from?: readonly string[] | undefined;
  /** A file of accepted findings. */
  readonly baseline?: string | undefined;
  /** The folder or bucket that holds etcd's backups. */
  readonly backups?: string | undefined;
  readonly reportsDir: string;
  /** Duration of metrics sampling. */
  readonly sampleMs: number;
  /** The lowest severity that fails the check. */
  readonly failOn: Severity;
  readonly language: Language;
}

export interface CheckResult {
  /** Always in English, for machine-readable output. */
  readonly report: ReadinessReport;
  /** The same report in the reader's language. */
  readonly shown: ReadinessReport;
  readonly exitCode: number;
}

export async function checkReadiness(io: Io, options: CheckOptions): Promise<CheckResult> {
  const { baseline, questions = [], failOn, language } = options;
  const accepted = baseline === undefined ? [] : await readBaseline(io, baseline);
  const read =
    questions.length === 0
      ? await readFacts(io, options)
      : await predictLosses(io, options, questions);
  const input = { ...read, accepted };
  const report = judge(input, ENGLISH);
  const shown = language.lang === "en" ? report : judge(input, language);
  return { report, shown, exitCode: chooseExitCode(report, failOn) };
}

function chooseExitCode(report: ReadinessReport, failOn: Severity): number {
  const { findings, notChecked, prediction } = report;
  if (findings.some(({ severity }) => isAtLeast(severity, failOn))) return EXIT.failed;
  if (notChecked.some(isUnmeasured)) return EXIT.inconclusive;
  const { answered, unknown } = countAnswers(prediction ?? { losses: [] });
  return unknown > 0 && answered === 0 ? EXIT.inconclusive : EXIT.passed;
}

async function readFacts(io: Io, options: CheckOptions): Promise<Omit<JudgeInput, "accepted">> {
  const { against, backups: backupsPath, sampleMs } = options;
  const backups = backupsPath === undefined ? [] : await findBackups(io, backupsPath);
  const choice = await chooseTarget(io, options);
  await using target = await openCheckTarget(io, choice);
  const history = await findRestores(
    { dir: options.reportsDir, summariesOnly: io.bucket !== undefined },
    target,
    backupsPath === undefined ? null : resolveBackupsPath(io, backupsPath),
    io,
  );
  await using standby =
    against === undefined
      ? null
      : await openCheckTarget(io, { ...options, target: against, context: undefined });
  const reading =
    standby === null
      ? collectInput({ target, outside: { backups, ...history }, sampleMs }, io.interrupted)
      : collectPair(target, standby, io.interrupted);
  return { ...(await reading), targetFlags: formatTargetFlags(choice) };
}

async function predictLosses(
  io: Io,
  options: CheckOptions,
  questions: readonly Question[],
): Promise<Omit<JudgeInput, "accepted">> {
  const { predictForFiles, predictForTarget } = await import("./predict-losses.ts");
  const { from = [] } = options;
  if (from.length > 0) return predictForFiles(io, from, questions);
  await using target = await openCheckTarget(io, await chooseTarget(io, options));
  return await predictForTarget(io, target, questions);
}

async function chooseTarget(io: Io, choice: TargetChoice): Promise<TargetChoice> {
  const context =
    choice.context ?? (choice.target === undefined ? await currentContext(io) : undefined);
  return { ...choice, context };
}

function formatTargetFlags({ target = "cluster", context, configFile }: TargetChoice): string {
  return shellWords([
    "--target",
    target,
    ...(context === undefined ? [] : ["--context", context]),
    ...(configFile === undefined ? [] : ["--config-file", configFile]),
  ]);
}

async function openCheckTarget(io: Io, choice: TargetChoice): Promise<Target> {
  const request = resolveTarget(choice, "cluster");
  const named = namedTarget(request);
  if (named === null)
    throw createError(
      "USAGE",
      say`--target "${choice.target ?? ""}" is missing a cluster name`,
      say`run \`firedrill ${"check"} --help\``,
    );
  return openTarget(io, { ...request, ...named }, io.interrupted);
}

/**
 * Reads what the rules need from a target. Throws TARGET_UNREACHABLE if neither the API nor etcd
 * responds, so that an empty check can't pass.
 */
export async function collectInput(
  asked: Omit<CollectOptions, "view">,
  signal: AbortSignal,
): Promise<Omit<JudgeInput, "accepted">> {
  const { target } = asked;
  const view = await readCluster(target, signal);
  const seen = await collect({ ...asked, view }, signal);
  const { type, name, environment, fingerprint } = target;
  const kubernetes = "value" in seen.version ? seen.version.value : null;
  if (kubernetes === null && !view.members.some(({ answers }) => answers)) {
    const why =
      "missing" in seen.version && seen.version.missing.kind === "failed"
        ? `: ${seen.version.missing.detail}`
        : "";
    throw createError(
      "TARGET_UNREACHABLE",
      say`cannot reach the API or etcd of ${type}:${name}${why}`,
      say`see what is down: firedrill status ${type}:${name}`,
    );
  }
  return {
    cluster: seen,
    rules,
    target: { type, name, environment, fingerprint, kubernetes },
    at: wallNow(),
  };
}

async function collectPair(
  target: Target,
  standby: Target,
  signal: AbortSignal,
): Promise<Omit<JudgeInput, "accepted">> {
  const { type, name, environment, fingerprint } = target;
  const against = `${standby.type}:${standby.name}`;
  if (standby.fingerprint === fingerprint)
    throw createError(
      "USAGE",
      say`both sites are the same cluster: ${against}`,
      say`choose two different clusters; Firedrill treats clusters that share a certificate authority as the same cluster`,
    );
  const [own, other] = await Promise.all([requireApi(target, signal), requireApi(standby, signal)]);
  const cluster = await collectBoth(own.kube, other.kube, signal);
  if (Object.values(cluster).every((read) => "missing" in read))
    throw createError(
      "TARGET_UNREACHABLE",
      say`cannot compare the sites: no Kubernetes resource could be read on both clusters`,
      say`see docs/guides/second-site.md`,
    );
  return {
    cluster,
    rules: standbyRules,
    target: { type, name, environment, fingerprint, kubernetes: own.version, against },
    at: wallNow(),
  };
}

async function requireApi(
  { type, name, kube }: Target,
  signal: AbortSignal,
): Promise<{ readonly kube: KubeClient; readonly version: string }> {
  const read = await readOne(kube, "/version", signal);
  if (kube !== null && "value" in read && read.value !== null)
    return { kube, version: getString(read.value, "gitVersion") };
  throw createError(
    "TARGET_UNREACHABLE",
    say`cannot reach the Kubernetes API of ${type}:${name}`,
    say`see what is down: firedrill status ${type}:${name}`,
  );
}
