// The states of a workload's pods over a run, as the API reported them. That view lags behind the
// processes, and the pods of a lost node stay ready until Kubernetes gives the node up.

import type { Collected } from "../../../measure/fold/collect.ts";
import type { Span } from "../../../measure/spans.ts";
import type { PodChange } from "../core/records.ts";

/** A pod's state, from `atMs` until its next change. */
export interface PodPhase extends PodChange {
  /** Infinity for its last state. */
  readonly untilMs: number;
}

/** Reads the phases of a workload's pods, in time order. Empty if the run did not record them. */
export function readPodHistory(
  { entries }: Pick<Collected, "entries">,
  workload: string,
): readonly PodPhase[] {
  const changes = entries
    .flatMap((event) => (event.type === "pods.changed" ? event.data.changes : []))
    .filter((change) => change.workload === workload)
    .toSorted((a, b) => a.atMs - b.atMs);
  return [...Map.groupBy(changes, ({ pod }) => pod).values()]
    .flatMap((own) =>
      own.map((change, index) => ({
        ...change,
        untilMs: own[index + 1]?.atMs ?? Number.POSITIVE_INFINITY,
      })),
    )
    .toSorted((a, b) => a.atMs - b.atMs);
}

/**
 * Lists the times in which no pod was ready. The last ends at Infinity if none became ready again.
 */
export function listSpansWithoutReadyPod(history: readonly PodPhase[]): readonly Span[] {
  const spans: Span[] = [];
  let fromMs = history[0]?.atMs ?? Number.POSITIVE_INFINITY;
  for (const { atMs, untilMs } of history.filter(({ state }) => state === "ready")) {
    if (atMs > fromMs) spans.push({ fromMs, toMs: atMs });
    fromMs = Math.max(fromMs, untilMs);
  }
  return Number.isFinite(fromMs) ? [...spans, { fromMs, toMs: Number.POSITIVE_INFINITY }] : spans;
}
