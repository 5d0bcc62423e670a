// Reads a cluster once and evaluates the readiness rules against it.

import { createError } from "../../core/errors.ts";
import { EXIT } from "../../core/outcome.ts";
import { isAtLeast, type ReadinessReport, type Severity } from "../../core/records/readiness.ts";
import type { Target } from "../../core/target/target.ts";
import { type CollectOptions, collect } from "../../readiness/collect.ts";
import { type JudgeInput, judge } from "../../readiness/judge.ts";
import { rules } from "../../readiness/rules/index.ts";
import { readCluster } from "../../runner/recheck.ts";
import { ENGLISH, type Language, say } from "../../text/say.ts";
import { wallNow } from "../../util/clock.ts";
import type { Io } from "../io.ts";
import { openTarget } from "../target/open-target.ts";
import { namedTarget, resolveTarget, type TargetChoice } from "../target/use-target.ts";
import { currentContext, findBackups, findRestores, readBaseline, resolveBackupsPath } from "./inputs.ts";

/** Without a target or a context, the cluster that kubectl would use is checked. */
export interface CheckOptions extends TargetChoice {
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
  const { baseline, backups: backupsPath, sampleMs, failOn, language } = options;
  const accepted = baseline === undefined ? [] : await readBaseline(io, baseline);
  const backups = backupsPath === undefined ? [] : await findBackups(io, backupsPath);
  await using target = await openCheckTarget(io, options);
  const history = await findRestores(
    { dir: options.reportsDir, summariesOnly: io.bucket !== undefined },
    target,
    backupsPath === undefined ? null : resolveBackupsPath(io, backupsPath),
    io.interrupted,
  );
  const input = { ...(await collectInput({ target, outside: { backups, ...history }, sampleMs }, io.interrupted)), accepted };
  const report = judge(input, ENGLISH);
  const exitCode = report.findings.some(({ severity }) => isAtLeast(severity, failOn)) ? EXIT.failed : EXIT.passed;
  return { report, shown: language.lang === "en" ? report : judge(input, language), exitCode };
}

async function openCheckTarget(io: Io, choice: TargetChoice): Promise<Target> {
  const context = choice.context ?? (choice.target === undefined ? await currentContext(io) : undefined);
  const request = resolveTarget({ ...choice, context }, "cluster");
  const named = namedTarget(request);
  if (named === null)
    throw createError("USAGE", say`--target "${choice.target ?? ""}" names no cluster`, say`run \`firedrill ${"check"} --help\``);
  return openTarget(io, { ...request, ...named }, io.interrupted);
}

/** Throws TARGET_UNREACHABLE if neither the API nor etcd responds, so that an empty check can't pass. */
async function collectInput(asked: Omit<CollectOptions, "view">, signal: AbortSignal): Promise<Omit<JudgeInput, "accepted">> {
  const { target } = asked;
  const view = await readCluster(target, signal);
  const seen = await collect({ ...asked, view }, signal);
  const { type, name, environment, fingerprint } = target;
  const kubernetes = "value" in seen.version ? seen.version.value : null;
  if (kubernetes === null && !view.members.some(({ answers }) => answers)) {
    const why = "missing" in seen.version && seen.version.missing.kind === "failed" ? `: ${seen.version.missing.detail}` : "";
    throw createError(
      "TARGET_UNREACHABLE",
      say`neither the API nor etcd of ${type}:${name} answers${why}`,
      say`see what is down: firedrill status ${type}:${name}`,
    );
  }
  return { cluster: seen, rules, target: { type, name, environment, fingerprint, kubernetes }, at: wallNow() };
}
