// Runs the rules of `firedrill check` for an exercise's report.

import type { Io } from "../../../app/io.ts";
import { errorText } from "../../../core/errors.ts";
import type { ExerciseBrief } from "../../../core/exercise-brief.ts";
import type { Target } from "../../../core/target/target.ts";
import { LANGUAGES } from "../../../text/languages.ts";
import { joinWith, sentence } from "../../../text/layout.ts";
import { ENGLISH, type Language, messageText, say, type Text } from "../../../text/say.ts";
import { deadline, wallNow } from "../../../util/clock.ts";
import { memoize } from "../../../util/memoize.ts";
import { collectInput } from "../../readiness/app/check.ts";
import {
  findBackups,
  findRestores,
  readBaseline,
  resolveBackupsPath,
} from "../../readiness/app/inputs.ts";
import type { OutsideCluster } from "../../readiness/collect.ts";
import type { ReadinessReport } from "../../readiness/core/records.ts";
import { type JudgeInput, judge } from "../../readiness/judge.ts";
import type { ExerciseCheck } from "../core/records/exercise.ts";
import { expandHome } from "./signer.ts";

const SAMPLE_MS = 10_000;
const WITHIN_MS = 180_000;
/** A large cluster has thousands of findings under one rule. */
const MAX_PER_RULE = 5;

/**
 * Reads the cluster now, before the drills disturb its counters. The function that it returns judges
 * that reading, with the restores drilled by then. A failed check is reported, and stops nothing.
 */
export async function readReadiness(
  io: Io,
  target: Target,
  brief: ExerciseBrief | null,
  reportsDir: string,
): Promise<() => Promise<ExerciseCheck>> {
  const { baseline, backups } = brief ?? {};
  const accepted = baseline === undefined ? [] : await readBaseline(io, expandHome(io, baseline));
  const path = backups === undefined ? null : resolveBackupsPath(io, expandHome(io, backups));
  const reading = readCluster(io, target, path);
  await Promise.allSettled([reading]);
  return async () => {
    try {
      const input = await reading;
      const reports = { dir: reportsDir, summariesOnly: io.bucket !== undefined };
      const { restores, kitChecks = [] } = await findRestores(reports, target, path, io);
      const history = { restores: { value: restores }, kitChecks: { value: kitChecks } };
      const cluster = { ...input.cluster, ...(target.environment !== "disposable" && history) };
      return summarize({ ...input, cluster, accepted });
    } catch (error) {
      io.interrupted.throwIfAborted();
      const problem = inAllLanguages(() => errorText(error));
      const checkedAt = wallNow().toISOString();
      return { checkedAt, problem, findings: [], accepted: 0, passed: 0, notChecked: [] };
    }
  };
}

async function readCluster(
  io: Io,
  target: Target,
  path: string | null,
): Promise<Omit<JudgeInput, "accepted">> {
  using budget = deadline(say`Readiness check`, WITHIN_MS, io.interrupted);
  const backups =
    path === null ? [] : await readBackups({ ...io, interrupted: budget.signal }, path);
  const sampleMs = target.environment === "disposable" ? 0 : SAMPLE_MS;
  return await collectInput(
    { target, outside: { backups, restores: [] }, sampleMs },
    budget.signal,
  );
}

/** Backups that are out of reach are a finding, and don't hide the others. */
function readBackups(io: Io, path: string): Promise<OutsideCluster["backups"]> {
  return findBackups(io, path).catch((error: unknown) => [
    { where: path, newestAt: null, offCluster: null, problem: sentence(errorText(error)) },
  ]);
}

function summarize(input: JudgeInput): ExerciseCheck {
  const reportIn = memoize((language: Language) => judge(input, language));
  const words = (pick: (report: ReadinessReport) => Text | undefined) =>
    inAllLanguages((language) => pick(reportIn(language)) ?? "");
  const group = ({ findings }: ReadinessReport) =>
    Map.groupBy(findings, ({ rule, severity }) => `${severity} ${rule}`);
  const { checkedAt, accepted, passed, notChecked } = reportIn(ENGLISH);
  const findings = [...group(reportIn(ENGLISH))].flatMap(([key, same]) =>
    same.slice(0, 1).map(({ rule, severity }) => ({
      rule,
      severity,
      count: same.length,
      what: words((report) => listFindings(group(report).get(key) ?? [])),
      fix: words(
        (report) =>
          (same.length === 1 ? group(report).get(key)?.[0]?.fix : undefined) ??
          report.rules.find(({ id }) => id === rule)?.fix,
      ),
    })),
  );
  return {
    checkedAt,
    problem: null,
    findings,
    accepted: accepted.length,
    passed: passed.length,
    notChecked: notChecked.map(({ rule }, index) => ({
      rule,
      why: words((report) => report.notChecked[index]?.why),
    })),
  };
}

function listFindings(findings: ReadinessReport["findings"]): Text {
  const more = findings.length - MAX_PER_RULE;
  const shown = findings.slice(0, MAX_PER_RULE).map(({ what }) => what);
  return joinWith(
    [...shown, ...(more > 0 ? [say`"firedrill check" lists ${more} more.`] : [])],
    " ",
  );
}

/** The rules print their findings, so the journal can't keep them as sentences. */
function inAllLanguages(text: (language: Language) => Text): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.values(LANGUAGES).map((each) => [each.lang, messageText(text(each), each)]),
  );
}
