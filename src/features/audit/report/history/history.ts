// History of one playbook on one subject: the last pass, the next due date, and each objective's
// values over time.
import type { Outcome } from "../../../../core/outcome.ts";
import {
  groupRuns,
  type IndexAttempt,
  type IndexEntry,
  type IndexGroup,
  type IndexRow,
} from "./attempts.ts";
import { daysBetween, nextDue } from "./due.ts";
import { compareSubjects, type Retirement, type SubjectKey } from "./subjects.ts";
import { BASES, type Basis, comparisonBasis, type ObjectiveSummary } from "./summary.ts";

/** A playbook that should be run, whether or not it ever was. */
export interface PlannedPlaybook {
  readonly name: string;
  readonly title: string;
  readonly cadence: string | null;
  readonly sha256?: string;
}

/** A subject's next due date, as on the fleet page. */
interface FleetSchedule {
  readonly playbook: string;
  /** Its latest attempts; none for a playbook that was never tried. */
  readonly runs: readonly string[];
  readonly cadence: string | null;
  readonly dueMs: number | null;
}

export interface ClusterSchedule {
  readonly name: string;
  readonly nowMs: number;
  readonly schedules: readonly FleetSchedule[];
}

export interface HistoryInput {
  readonly runs: readonly IndexEntry[];
  readonly attempts: readonly IndexAttempt[];
  readonly planned?: readonly PlannedPlaybook[];
  readonly retirements?: readonly Retirement[];
  /**
   * Set for one cluster in a bucket. Its page uses the fleet's due dates instead of the playbooks'
   * cadence.
   */
  readonly cluster?: ClusterSchedule | undefined;
  /** The day that "overdue" and ages refer to: YYYY-MM-DD, UTC. */
  readonly asOf: string;
}

export interface ObjectivePoint {
  readonly row: IndexRow;
  /** undefined: this attempt has no such objective, or no folder. */
  readonly objective: ObjectiveSummary | undefined;
  /**
   * Changes since the previous point that prevent comparison: playbook, parameters, objective,
   * environment.
   */
  readonly changed: readonly Basis[];
}

export interface ObjectiveHistory {
  readonly id: string;
  /** One for each attempt, oldest first. */
  readonly points: readonly ObjectivePoint[];
}

export interface PlaybookHistory extends SubjectKey {
  readonly retired: Retirement | null;
  readonly title: string;
  readonly cadence: string | null;
  /** Oldest first. */
  readonly rows: readonly IndexRow[];
  /** The latest attempt, with or without a result. */
  readonly last: IndexRow | null;
  readonly lastResult: IndexRow | null;
  readonly lastPass: IndexRow | null;
  /** Counts all attempts if it never passed. */
  readonly attemptsSincePass: number;
  /** YYYY-MM-DD; null without a cadence, or without a pass to count from. */
  readonly nextDue: string | null;
  readonly overdue: boolean;
  /** Days since it was due; null when not overdue, or never passed. */
  readonly overdueDays: number | null;
  readonly outcomes: Readonly<Partial<Record<Outcome | "unclosed", number>>>;
  readonly objectives: readonly ObjectiveHistory[];
}

/**
 * One history for each subject of each playbook, in alphabetical order; planned ones that were
 * never tried have no rows.
 */
export function buildHistories(input: HistoryInput): readonly PlaybookHistory[] {
  const planned = new Map((input.planned ?? []).map((each) => [each.name, each]));
  const groups = groupRuns(input.runs, input.attempts, input.retirements);
  const tried = new Set(groups.map(({ playbook }) => playbook));
  const expected = new Set([
    ...planned.keys(),
    ...(input.cluster?.schedules.map(({ playbook }) => playbook) ?? []),
  ]);
  const never = [...expected]
    .filter((playbook) => !tried.has(playbook))
    .map((playbook) => ({
      playbook,
      target: "",
      subject: "",
      rows: [],
      retired: null,
      isUnknown: false,
    }));
  return [...groups, ...never]
    .map((group) =>
      withFleetSchedule(
        buildHistory(group, planned.get(group.playbook), input.asOf),
        input.cluster,
      ),
    )
    .sort(compareSubjects);
}

function withFleetSchedule(
  history: PlaybookHistory,
  cluster: HistoryInput["cluster"],
): PlaybookHistory {
  const { playbook, last } = history;
  const schedule = cluster?.schedules.find((each) =>
    last === null ? each.playbook === playbook : each.runs.includes(last.run),
  );
  if (cluster === undefined || schedule === undefined) return history;
  const [dueDay, today] = [schedule.dueMs, cluster.nowMs].map((ms) =>
    ms === null ? null : new Date(ms).toISOString().slice(0, 10),
  );
  const overdue = schedule.dueMs !== null && schedule.dueMs < cluster.nowMs;
  const overdueDays = overdue ? Math.max(daysBetween(dueDay ?? "", today ?? ""), 1) : null;
  return { ...history, cadence: schedule.cadence, nextDue: dueDay ?? null, overdue, overdueDays };
}

function buildHistory(
  group: IndexGroup,
  planned: PlannedPlaybook | undefined,
  asOf: string,
): PlaybookHistory {
  const { playbook, target, subject, rows, retired, isUnknown } = group;
  const newest = rows.findLast(({ entry }) => entry !== null)?.entry?.record.playbook;
  const lastPassAt = rows.findLastIndex(
    (row) => row.hasResult && row.outcome === "passed" && row.entry?.record.leftBroken !== true,
  );
  const lastPass = rows[lastPassAt] ?? null;
  const declared = (planned ?? newest)?.cadence ?? null;
  const cadence = retired !== null || isUnknown ? null : declared;
  const due = lastPass === null ? null : nextDue(lastPass.startedAt, cadence);
  const late = due === null ? 0 : daysBetween(due, asOf);

  return {
    playbook,
    target,
    subject,
    retired,
    title: newest?.title ?? planned?.title ?? playbook,
    cadence,
    rows,
    last: rows.at(-1) ?? null,
    lastResult: rows.findLast(({ hasResult }) => hasResult) ?? null,
    lastPass,
    attemptsSincePass: rows.length - 1 - lastPassAt,
    nextDue: due,
    overdue: cadence !== null && (lastPass === null || late > 0),
    overdueDays: late > 0 ? late : null,
    outcomes: countOutcomes(rows),
    objectives: objectiveHistories(rows),
  };
}

function countOutcomes(rows: readonly IndexRow[]): PlaybookHistory["outcomes"] {
  const outcomes: Partial<Record<Outcome | "unclosed", number>> = {};
  for (const { outcome } of rows)
    outcomes[outcome ?? "unclosed"] = (outcomes[outcome ?? "unclosed"] ?? 0) + 1;
  return outcomes;
}

/** The runs that have a result, oldest first. */
export function resultRows({ rows }: PlaybookHistory): readonly IndexRow[] {
  return rows.filter(({ hasResult }) => hasResult);
}

export function objectiveHistories(rows: readonly IndexRow[]): readonly ObjectiveHistory[] {
  const ids = new Set(
    rows.flatMap(({ entry }) => entry?.record.objectives.map(({ id }) => id) ?? []),
  );
  return [...ids].map((id) => ({ id, points: objectivePoints(rows, id) }));
}

function objectivePoints(rows: readonly IndexRow[], id: string): readonly ObjectivePoint[] {
  let basis: Readonly<Record<Basis, string>> | null = null;
  return rows.map((row): ObjectivePoint => {
    const record = row.entry?.record;
    const objective = record?.objectives.find((each) => each.id === id);
    // An attempt without a folder or without the objective has no known basis, so it doesn't break
    // the line.
    if (record === undefined || objective === undefined) return { row, objective, changed: [] };
    const now = comparisonBasis(record, objective);
    const before = basis ?? now;
    basis = now;
    return { row, objective, changed: BASES.filter((name) => before[name] !== now[name]) };
  });
}
