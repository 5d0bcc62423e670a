// Compares two quarters. With so few runs it uses each quarter's range instead of an average, and
// reports a change only if the ranges don't overlap.

import { type Message, say } from "../../../../text/say.ts";
import {
  groupRuns,
  type IndexAttempt,
  type IndexEntry,
  type IndexGroup,
  type IndexRow,
} from "./attempts.ts";
import { type Change, changeWord, compareRanges, toRange } from "./compare-values.ts";
import { quarterName } from "./due.ts";
import type { SubjectKey } from "./subjects.ts";
import { environmentClass, type ObjectiveSummary, type RunSummary } from "./summary.ts";

export interface QuarterSide {
  /** Runs with a value. */
  readonly runs: number;
  /** Their values, oldest first, in the unit of the objective's kind. */
  readonly values: readonly number[];
  /** Range of all values including their error bounds; null if any has no bounds. */
  readonly low: number | null;
  readonly high: number | null;
  readonly missed: number;
}

export interface QuarterObjective {
  readonly id: string;
  readonly kind: ObjectiveSummary["kind"];
  readonly environment: Message;
  readonly change: Change | "only-a" | "only-b";
  readonly word: Message;
  readonly a: QuarterSide;
  readonly b: QuarterSide;
}

export interface QuarterPlaybook extends SubjectKey {
  /** Attempts by outcome; "unclosed" for those that never ended. */
  readonly a: Readonly<Record<string, number>>;
  readonly b: Readonly<Record<string, number>>;
  readonly objectives: readonly QuarterObjective[];
  /** Versions, constants and playbook texts that were seen in one quarter and not in the other. */
  readonly differences: readonly {
    readonly what: string;
    readonly name: string;
    readonly a: readonly string[];
    readonly b: readonly string[];
  }[];
}

export interface QuarterDiff {
  readonly schema: "firedrill.dev/diff-quarters/v1";
  readonly a: string;
  readonly b: string;
  readonly playbooks: readonly QuarterPlaybook[];
}

interface Input {
  readonly runs: readonly IndexEntry[];
  readonly attempts: readonly IndexAttempt[];
}

/** Compares quarter `b` with quarter `a`, each as "2026Q4" (UTC, by the start of a run). */
export function diffQuarters(input: Input, a: string, b: string): QuarterDiff {
  const groups = groupRuns(input.runs, input.attempts);
  return {
    schema: "firedrill.dev/diff-quarters/v1",
    a,
    b,
    playbooks: groups.flatMap((group) => playbookDiff(group, a, b)),
  };
}

function playbookDiff(
  { playbook, target, subject, rows }: IndexGroup,
  a: string,
  b: string,
): readonly QuarterPlaybook[] {
  const [before, after] = [a, b].map((quarter) =>
    rows.filter(({ startedAt }) => quarterName(startedAt) === quarter),
  );
  if (before === undefined || after === undefined || before.length + after.length === 0) return [];
  const [left, right] = [rowRecords(before), rowRecords(after)];
  return [
    {
      playbook,
      target,
      subject,
      a: outcomes(before),
      b: outcomes(after),
      objectives: diffObjectives(left, right),
      differences: differences(left, right),
    },
  ];
}

function rowRecords(rows: readonly IndexRow[]): readonly RunSummary[] {
  return rows.flatMap(({ entry }) => (entry === null ? [] : [entry.record]));
}

function outcomes(rows: readonly IndexRow[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { outcome } of rows)
    counts[outcome ?? "unclosed"] = (counts[outcome ?? "unclosed"] ?? 0) + 1;
  return counts;
}

interface Measured {
  readonly objective: ObjectiveSummary;
  readonly environment: Message;
}

/** Compares values only if objective, definition and class of environment all match. */
function diffObjectives(
  a: readonly RunSummary[],
  b: readonly RunSummary[],
): readonly QuarterObjective[] {
  const groupKey = ({ objective, environment }: Measured): string =>
    JSON.stringify([objective.id, objective.definition, environment]);
  const [before, after] = [a, b].map((runs) =>
    Map.groupBy(
      runs.flatMap((run) =>
        run.objectives.map(
          (objective): Measured => ({ objective, environment: environmentClass(run.target) }),
        ),
      ),
      groupKey,
    ),
  );
  return [...new Set([...(before?.keys() ?? []), ...(after?.keys() ?? [])])].flatMap((key) => {
    const [left, right] = [before?.get(key) ?? [], after?.get(key) ?? []];
    const first = left[0] ?? right[0];
    return first === undefined ? [] : [objectiveDiff(first, left, right)];
  });
}

function objectiveDiff(
  { objective, environment }: Measured,
  left: readonly Measured[],
  right: readonly Measured[],
): QuarterObjective {
  const { id, kind } = objective;
  const [a, b] = [summarizeSide(left), summarizeSide(right)];
  const base = { id, kind, environment, a, b };
  if (a.runs === 0 && b.runs > 0)
    return { ...base, change: "only-b", word: say`no value in the first period` };
  if (b.runs === 0 && a.runs > 0)
    return { ...base, change: "only-a", word: say`no value in the second period` };
  const change = compareRanges(kind, toRange(a), toRange(b));
  return { ...base, change, word: changeWord(kind, change) };
}

function summarizeSide(measured: readonly Measured[]): QuarterSide {
  const known = measured.flatMap(({ objective }) => (objective.value === null ? [] : [objective]));
  const lows = known.flatMap(({ low }) => (low === null ? [] : [low]));
  const highs = known.flatMap(({ high }) => (high === null ? [] : [high]));
  const hasBounds =
    known.length > 0 && lows.length === known.length && highs.length === known.length;
  return {
    runs: known.length,
    values: known.flatMap(({ value }) => (value === null ? [] : [value])),
    low: hasBounds ? Math.min(...lows) : null,
    high: hasBounds ? Math.max(...highs) : null,
    missed: measured.filter(({ objective }) => objective.verdict === "missed").length,
  };
}

function differences(
  a: readonly RunSummary[],
  b: readonly RunSummary[],
): QuarterPlaybook["differences"] {
  if (a.length === 0 || b.length === 0) return [];
  const [before, after] = [collectSettings(a), collectSettings(b)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const [left, right] = [[...(before.get(key) ?? [])].sort(), [...(after.get(key) ?? [])].sort()];
    if (left.join("\n") === right.join("\n")) return [];
    const [what, name] = JSON.parse(key) as [string, string];
    return [{ what, name, a: left, b: right }];
  });
}

function collectSettings(runs: readonly RunSummary[]): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  const add = (what: string, name: string, value: string): void => {
    const key = JSON.stringify([what, name]);
    found.set(key, (found.get(key) ?? new Set()).add(value));
  };
  for (const { playbook, versions, constants, tool } of runs) {
    add("playbook", "text", playbook.sha256.slice(0, 12));
    for (const [name, value] of Object.entries(versions)) add("version", name, value);
    for (const [name, value] of Object.entries(constants)) add("constant", name, value);
    add("tool", "firedrill", tool);
  }
  return found;
}
