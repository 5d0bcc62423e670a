// Status of each cluster: what was drilled, what is overdue, and what needs attention.

import { EXIT } from "../../../../core/outcome.ts";
import type { Environment } from "../../../../core/target/environment.ts";
import { say, type Text } from "../../../../text/say.ts";
import { DAY_MS } from "../../../../util/duration.ts";
import { nextDue } from "../../../audit/report/history/due.ts";
import {
  groupBySubject,
  type Retirement,
  type SubjectGroup,
  type SubjectKey,
} from "../../../audit/report/history/subjects.ts";
import type { BackupFigures } from "../../../backups/core/figures.ts";
import type { Attempt, FleetRecord } from "../../core/records/bucket-records.ts";

export interface Limits {
  /** Null uses the fleet's setting, else each playbook's cadence. */
  readonly withinMs: number | null;
  readonly backupWithinMs: number | null;
}

export interface PlaybookStatus extends SubjectKey {
  /** Oldest first. */
  readonly recent: readonly Attempt[];
  readonly lastResult: Attempt | null;
  /** The newest attempt, if it is over and has no result. */
  readonly notDrilled: Attempt | null;
  readonly isSecondTry: boolean;
  /** Figures from the latest attempt that judged a backup. */
  readonly backup: BackupFigures | null;
  /** Unix time in ms; null where nothing is expected. */
  readonly dueMs: number | null;
  /**
   * The longest time between two results, where a fleet or a flag sets it in place of the
   * playbook's cadence.
   */
  readonly withinMs: number | null;
}

interface BackupStatus {
  /** Null if the cluster must have a backup and none was rehearsed yet. */
  readonly of: SubjectKey | null;
  readonly restored: Attempt | null;
  readonly last: Attempt | null;
  readonly dueMs: number;
}

export interface ClusterStatus {
  readonly name: string;
  readonly environment: Environment | null;
  readonly attempts: number;
  readonly playbooks: readonly PlaybookStatus[];
  readonly backups: readonly BackupStatus[];
  readonly findings: readonly Finding[];
}

/**
 * What may need attention in a cluster, worst first. A failed drill still counts as run, so it is
 * not overdue for that reason.
 */
export const FINDING_KINDS = [
  "left-broken",
  "unfinished",
  "unreadable",
  "overdue",
  "backup",
  "not-drilled",
  "failed",
] as const;

export interface Finding {
  readonly kind: (typeof FINDING_KINDS)[number];
  readonly cluster: string;
  /** Null for a cluster-wide finding. */
  readonly of: SubjectKey | null;
  /** The subject's latest attempt, by which it can be retired. */
  readonly lastRun?: string | undefined;
  readonly attempt: Attempt | null;
  readonly text: Text;
}

export interface FleetStatus {
  readonly url: string;
  readonly nowMs: number;
  readonly clusters: readonly ClusterStatus[];
}

export interface Expected extends Pick<FleetRecord, "backupWithinMs" | "roundMs"> {
  readonly environment: Environment;
  readonly since: string;
  readonly hasBackup: boolean;
  readonly isMissing: boolean;
  /** By playbook. */
  readonly withinMs: Readonly<Record<string, number>>;
}

const RECENT = 12;
/**
 * Outside a fleet, an attempt may stay open this long, which exceeds any run or an evening's
 * exercise.
 */
const OPEN_FOR_MS = DAY_MS / 2;

export function clusterStatus(
  name: string,
  all: readonly Attempt[],
  expected: Expected | null,
  limits: Limits,
  nowMs: number,
  retirements: readonly Retirement[] = [],
): ClusterStatus {
  const attempts = all.filter(({ exercise }) => exercise === undefined);
  const groups = groupSubjects(name, attempts, retirements).filter(
    ({ retired }) => retired === null,
  );
  const planned = Object.keys(expected?.withinMs ?? {});
  const untried = planned
    .filter((playbook) => !groups.some((group) => group.playbook === playbook))
    .map((playbook) => ({
      playbook,
      target: "",
      subject: "",
      attempts: [],
      retired: null,
      isUnknown: false,
    }));
  const order = [...new Set([...planned, ...groups.map(({ playbook }) => playbook)])];
  const playbooks = [...groups, ...untried]
    .toSorted((a, b) => order.indexOf(a.playbook) - order.indexOf(b.playbook))
    .map((group) => playbookStatus(group, expected, limits));
  const backups = backupStatuses(groups, expected, limits);
  const playbookFindings = playbooks.flatMap((each) =>
    [
      scheduleFinding(each, expected?.isMissing === true, nowMs) ?? [],
      failureFinding(each) ?? [],
    ].flat(),
  );
  // If one cadence sets both due dates, report a missed rehearsal only once.
  const isReported = ({ last }: BackupStatus): boolean =>
    expected === null &&
    limits.backupWithinMs === null &&
    playbookFindings.some(({ kind, lastRun }) => kind === "overdue" && lastRun === last?.run);
  const findings = [
    ...[...Map.groupBy(attempts, (attempt) => otherTarget(name, attempt)).values()].flatMap((own) =>
      openFindings(name, own, expected?.roundMs ?? OPEN_FOR_MS, nowMs),
    ),
    ...playbookFindings,
    ...backups.filter((backup) => backup.dueMs < nowMs && !isReported(backup)).map(backupFinding),
  ].map((finding) => ({ ...finding, cluster: name }));
  return {
    name,
    environment: expected?.environment ?? null,
    attempts: attempts.length,
    playbooks,
    backups,
    findings,
  };
}

export function unreadableCluster(name: string, why: Text): ClusterStatus {
  const findings = [
    { kind: "unreadable", cluster: name, of: null, attempt: null, text: why } as const,
  ];
  return { name, environment: null, attempts: 0, playbooks: [], backups: [], findings };
}

type Group = SubjectGroup<Attempt>;

/** A fleet runs each playbook on one subject, so its attempts need not name it. */
function groupSubjects(
  cluster: string,
  attempts: readonly Attempt[],
  retirements: readonly Retirement[],
): readonly Group[] {
  return groupBySubject(
    attempts,
    (attempt) => {
      const { run, playbook, subject = null, at, hasResult, round } = attempt;
      return {
        run,
        playbook,
        target: otherTarget(cluster, attempt),
        subject,
        startedAt: at,
        canJoin: !hasResult || round !== undefined,
      };
    },
    retirements,
  );
}

/**
 * Empty if the record's name implies the target. Labs share one record, so they need their own
 * names.
 */
function otherTarget(cluster: string, { target = "" }: Attempt): string {
  return target === `cluster:${cluster}` || target === `standalone:${cluster}` ? "" : target;
}

function pickSubjectKey({ playbook, target, subject }: SubjectKey): SubjectKey {
  return { playbook, target, subject };
}

/** A drill that never ran is due at the end of the first round. */
function firstDue(expected: Expected | null): number | null {
  return expected === null ? null : Date.parse(expected.since) + expected.roundMs;
}

function playbookStatus(group: Group, expected: Expected | null, limits: Limits): PlaybookStatus {
  const { playbook, attempts, isUnknown } = group;
  const [last, lastResult = null] = [
    attempts.at(-1),
    attempts.findLast(({ hasResult }) => hasResult),
  ];
  const plannedMs =
    expected !== null && Object.hasOwn(expected.withinMs, playbook)
      ? (expected.withinMs[playbook] ?? null)
      : null;
  const isExpected = !isUnknown && (expected === null || plannedMs !== null);
  const withinMs = limits.withinMs ?? plannedMs;
  return {
    ...pickSubjectKey(group),
    recent: attempts.slice(-RECENT),
    lastResult,
    notDrilled:
      isExpected && last !== undefined && last.outcome !== null && !last.hasResult ? last : null,
    isSecondTry: last?.round !== undefined && attempts.at(-2)?.round === last.round,
    backup: attempts.findLast(({ backup }) => backup !== undefined)?.backup ?? null,
    dueMs: isExpected ? dueTime(attempts, lastResult, withinMs, firstDue(expected)) : null,
    withinMs,
  };
}

/** Each backup has its own date: by the flag, else by its fleet, else by its playbook's cadence. */
function backupStatuses(
  groups: readonly Group[],
  expected: Expected | null,
  limits: Limits,
): readonly BackupStatus[] {
  const withinMs = limits.backupWithinMs ?? expected?.backupWithinMs ?? null;
  const isPlanned = ({ playbook }: Group): boolean =>
    Object.hasOwn(expected?.withinMs ?? {}, playbook);
  const isInRound = ({ attempts }: Group): boolean => attempts.at(-1)?.round !== undefined;
  const isRehearsed = ({ attempts }: Group): boolean =>
    attempts.some(({ isRehearsal }) => isRehearsal === true);
  const lastRestore = (attempts: readonly Attempt[]): Attempt | null =>
    attempts.findLast(({ restoredBackup }) => restoredBackup === true) ?? null;
  const rehearsed = groups.filter(
    (group) =>
      isRehearsed(group) &&
      (expected === null || expected.hasBackup || isPlanned(group) || !isInRound(group)),
  );
  const named = rehearsed.flatMap((group): readonly BackupStatus[] => {
    const restored = lastRestore(group.attempts);
    const dueMs = dueTime(group.attempts, restored, withinMs, null);
    return dueMs === null
      ? []
      : [{ of: pickSubjectKey(group), restored, last: group.attempts.at(-1) ?? null, dueMs }];
  });
  // A fleet's `backup` rehearsal runs in its rounds but is not one of the planned playbooks.
  const isMissing =
    expected?.hasBackup === true
      ? !rehearsed.some((group) => isInRound(group) && !isPlanned(group))
      : rehearsed.length === 0;
  const clusterWithinMs = expected?.hasBackup === true ? withinMs : limits.backupWithinMs;
  if (!isMissing || clusterWithinMs === null) return named;
  const others = groups.filter(
    (group) => !isRehearsed(group) && !(expected?.hasBackup === true && isPlanned(group)),
  );
  const restored = lastRestore(
    others
      .flatMap(({ attempts }) => attempts)
      .toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at)),
  );
  const firstDueMs = expected?.hasBackup === true ? firstDue(expected) : null;
  const dueMs = restored === null ? firstDueMs : Date.parse(restored.at) + clusterWithinMs;
  return dueMs === null ? named : [...named, { of: null, restored, last: null, dueMs }];
}

function dueTime(
  attempts: readonly Attempt[],
  lastResult: Attempt | null,
  withinMs: number | null,
  firstDueMs: number | null,
): number | null {
  const [first] = attempts;
  const cadence = attempts.findLast((each) => each.cadence !== null)?.cadence ?? null;
  if (withinMs === null && cadence === null) return null;
  if (lastResult === null)
    return firstDueMs ?? (first === undefined ? null : Date.parse(first.at) + OPEN_FOR_MS);
  if (withinMs !== null) return Date.parse(lastResult.at) + withinMs;
  const day = nextDue(lastResult.at, cadence);
  return day === null ? null : Date.parse(day) + DAY_MS;
}

type OwnFinding = Omit<Finding, "cluster">;

/**
 * A run starts only on a cluster without leftovers, so a later result clears earlier findings.
 * Rehearsals don't check the cluster and clear nothing.
 */
function openFindings(
  cluster: string,
  attempts: readonly Attempt[],
  openForMs: number,
  nowMs: number,
): readonly OwnFinding[] {
  const drilled = attempts.findLastIndex(
    ({ hasResult, restoredBackup, isRehearsal }) =>
      hasResult && restoredBackup !== true && isRehearsal !== true,
  );
  return attempts.slice(Math.max(drilled, 0)).flatMap((attempt): readonly OwnFinding[] => {
    const { playbook, subject = "", run, text, at } = attempt;
    const of = { playbook, target: otherTarget(cluster, attempt), subject };
    if (attempt.exitCode === EXIT.leftBroken && attempt.openOn !== undefined)
      return [{ kind: "left-broken", of, attempt, text }];
    if (attempt.outcome !== null || Date.parse(at) + openForMs > nowMs) return [];
    return [
      {
        kind: "unfinished",
        of,
        attempt,
        text: say`run ${run} never ended, so its fault may still be in place`,
      },
    ];
  });
}

function scheduleFinding(
  status: PlaybookStatus,
  isMissing: boolean,
  nowMs: number,
): OwnFinding | null {
  const { lastResult, notDrilled, dueMs, recent } = status;
  const about = { of: pickSubjectKey(status), lastRun: recent.at(-1)?.run };
  const why = isMissing
    ? say`the Secret for this cluster is gone; if that is intended, list the cluster under "retired"`
    : (notDrilled?.text ?? null);
  if (dueMs !== null && dueMs < nowMs) {
    const since =
      lastResult === null ? say`never drilled` : say`last drilled on ${lastResult.at.slice(0, 10)}`;
    return {
      ...about,
      kind: "overdue",
      attempt: notDrilled,
      text: why === null ? since : say`${since}: ${why}`,
    };
  }
  return why !== null && notDrilled?.openOn === undefined
    ? { ...about, kind: "not-drilled", attempt: notDrilled, text: why }
    : null;
}

/** Only a pass clears a failure; a later attempt without a result doesn't. */
function failureFinding(status: PlaybookStatus): OwnFinding | null {
  const { lastResult } = status;
  if (lastResult?.outcome !== "failed") return null;
  return {
    kind: "failed",
    of: pickSubjectKey(status),
    lastRun: lastResult.run,
    attempt: lastResult,
    text: lastResult.text,
  };
}

function backupFinding({ of, restored, last }: BackupStatus): OwnFinding {
  const text =
    restored === null
      ? say`no backup was ever restored`
      : say`no backup has been restored since ${restored.at.slice(0, 10)}`;
  return { kind: "backup", of, lastRun: last?.run, attempt: null, text };
}

/** The findings of all clusters, worst first. */
export function allFindings({ clusters }: FleetStatus): readonly Finding[] {
  return clusters
    .flatMap(({ findings }) => findings)
    .toSorted((a, b) => FINDING_KINDS.indexOf(a.kind) - FINDING_KINDS.indexOf(b.kind));
}

export function fleetExitCode(status: FleetStatus): number {
  const kinds = new Set(allFindings(status).map(({ kind }) => kind));
  if (kinds.has("left-broken") || kinds.has("unfinished")) return EXIT.leftBroken;
  if (
    status.clusters.length === 0 ||
    kinds.has("overdue") ||
    kinds.has("backup") ||
    kinds.has("not-drilled")
  )
    return EXIT.failed;
  return kinds.has("unreadable") ? EXIT.inconclusive : EXIT.passed;
}
