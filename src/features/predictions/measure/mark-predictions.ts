// Sets what was predicted beside what the drill measured. No verdict reads the result.

import type { StepResult } from "../../../core/records/record.ts";
import {
  classifyCourse,
  type Mark,
  type MarkedPrediction,
  type MarkedWorkload,
  type PredictionEvent,
  type ReadyCounts,
  type WorkloadPrediction,
} from "../core/records.ts";

type Made = Extract<PredictionEvent, { type: "prediction.made" }>["data"];
type Counted = Extract<PredictionEvent, { type: "replicas.counted" }>["data"];
type Step = Pick<
  StepResult,
  "name" | "victims" | "faultAtMs" | "repairStartedAtMs" | "endedEarlyAtMs"
>;

export type TimedPredictionEvent = PredictionEvent & { readonly atMs: number };

/** A replacement that is due gets this long to start, before it counts as not coming. */
const START_UP_MS = 15_000;
const WORST_FIRST: readonly Mark[] = ["wrong", "untested", "open", "confirmed"];

export function markPredictions(
  events: readonly TimedPredictionEvent[],
  steps: readonly Step[],
): readonly MarkedPrediction[] {
  const counted = events.flatMap((event) =>
    event.type === "replicas.counted" ? [event.data] : [],
  );
  return events.flatMap((event) => {
    if (event.type !== "prediction.made") return [];
    const step = steps.find(({ name }) => name === event.data.stepName);
    return step === undefined ? [] : markStep(event.data, event.atMs, step, counted);
  });
}

function markStep(
  { stepName, loss, ready }: Made,
  madeAtMs: number,
  { victims, faultAtMs, repairStartedAtMs, endedEarlyAtMs }: Step,
  counted: readonly Counted[],
): readonly MarkedPrediction[] {
  if (faultAtMs === null) return [];
  const endMs = Math.min(
    repairStartedAtMs ?? faultAtMs,
    endedEarlyAtMs ?? Number.POSITIVE_INFINITY,
  );
  const heldMs = endMs - faultAtMs;
  const isWatched =
    counted.flatMap(({ links }) => links).findLast(([atMs]) => atMs <= endMs)?.[1] === true;
  // An exercise and a disposable cluster pick their nodes again.
  const isSameFault = loss.nodes.every((node) => victims.includes(node));
  const changes = Map.groupBy(
    counted.flatMap((each) => each.changes).filter(([atMs]) => atMs >= madeAtMs && atMs <= endMs),
    ([, workload]) => workload,
  );
  const before = new Map(Object.entries(isWatched && isSameFault ? (ready ?? {}) : {}));
  const predictions = new Map(loss.workloads.map((each) => [each.workload, each]));
  const lastDueMs = loss.workloads.reduce((max, { dueMs }) => Math.max(max, dueMs[1]), 0);
  const all = [...new Set([...predictions.keys(), ...before.keys()])].map(
    (workload): MarkedWorkload => {
      const predicted = predictions.get(workload) ?? null;
      const own = changes.get(workload) ?? [];
      const first = before.get(workload);
      if (first === undefined)
        return { workload, predicted, measured: null, backMs: null, mark: "untested" };
      const lowest = own.reduce((min, [, , count]) => Math.min(min, count), first);
      const measured = { before: first, lowest, after: own.at(-1)?.[2] ?? first };
      const backAtMs = own[own.findLastIndex(([, , count]) => count < first) + 1]?.[0];
      const backMs = lowest < first && backAtMs !== undefined ? backAtMs - faultAtMs : null;
      const isOver = heldMs >= (predicted?.dueMs[1] ?? lastDueMs) + START_UP_MS;
      return {
        workload,
        predicted,
        measured,
        backMs,
        mark: markWorkload(predicted, measured, isOver),
      };
    },
  );
  const workloads = all
    .filter(({ predicted, mark }) => predicted !== null || mark === "wrong")
    .toSorted((a, b) => WORST_FIRST.indexOf(a.mark) - WORST_FIRST.indexOf(b.mark));
  const unaffected = all.filter(
    ({ predicted, mark }) => predicted === null && mark === "confirmed",
  ).length;
  return [{ stepName, heldMs, workloads, unaffected }];
}

/**
 * Says whether one workload's prediction held. `isOver`: the fault lasted until its replacements
 * were due, and had time to start.
 */
export function markWorkload(
  predicted: Pick<WorkloadPrediction, "answer" | "isCertain" | "ready"> | null,
  measured: ReadyCounts,
  isOver: boolean,
): Mark {
  const course = classifyCourse(measured);
  const isBack = course === "degraded" || course === "rescheduled";
  if (predicted === null) {
    if (course !== "unaffected") return "wrong";
    return isOver ? "confirmed" : "untested";
  }
  if (predicted.answer === "unknown" || predicted.answer === "needs-nodes") return "open";
  if (!isBack && !isOver) return "untested";
  if (course === classifyCourse(predicted.ready)) return "confirmed";
  // The workload was scaled, or had unready pods, so the prediction is about other pods.
  if (measured.before !== predicted.ready.before) return "untested";
  const isNoWorse = measured.after >= predicted.ready.after;
  return !predicted.isCertain && isNoWorse ? "open" : "wrong";
}
