// Finds the moments at which a workload's pods came, went or died, in the states that a run
// recorded for them. The search for a failure's cause compares them with its failed requests.

import type { Disruption } from "../../../../core/application/disruption.ts";
import type { Span } from "../../../../measure/spans.ts";
import type { PodPhase } from "../pod-history.ts";

/** The API learns of a process late, and the nodes learn of the API's view later still. */
export const LAG_MS = 2000;

/** Splits a workload's history into one for each pod. */
export function splitByPod(history: readonly PodPhase[]): readonly (readonly PodPhase[])[] {
  return [...Map.groupBy(history, ({ pod }) => pod).values()];
}

/** Lists the times from each serving pod's deletion until it was gone. */
export function listTerminations(history: readonly PodPhase[]): readonly Span[] {
  return splitByPod(history).flatMap((own) =>
    own.flatMap(({ state, atMs }, index) => {
      if (own[index - 1]?.state !== "ready" || (state !== "terminating" && state !== "gone"))
        return [];
      const end = own.slice(index).find((later) => later.state !== "terminating");
      return [{ fromMs: atMs, toMs: end?.atMs ?? Number.POSITIVE_INFINITY }];
    }),
  );
}

/** Lists the times after the fault at which a new or restarted pod became ready. */
export function listArrivals(history: readonly PodPhase[], faultAtMs: number): readonly number[] {
  return splitByPod(history).flatMap((own) =>
    own
      .filter(({ state, atMs, restarts }, index) => {
        const before = own[index - 1];
        const isSameProcess =
          before?.restarts === restarts && ["ready", "unready"].includes(before.state);
        return state === "ready" && atMs > faultAtMs && !isSameProcess;
      })
      .map(({ atMs }) => atMs),
  );
}

/** Lists the times at which a ready pod crashed or turned unready, unless it had been `killed`. */
export function listDropouts(
  history: readonly PodPhase[],
  killed: readonly PodPhase[],
): readonly number[] {
  return splitByPod(history).flatMap((own) =>
    own
      .filter(({ state }, index) => {
        const next = own[index + 1]?.state;
        if (state !== "ready" || (next !== "unready" && next !== "starting")) return false;
        // A status may report the restart before it takes back the old container's readiness.
        const readySince = own.slice(0, index).findLastIndex((each) => each.state !== "ready") + 1;
        return !own.slice(readySince, index + 1).some((each) => killed.includes(each));
      })
      .map(({ untilMs }) => untilMs),
  );
}

/** Whether the fault killed the pod during this phase, in which the API went on calling it ready. */
export function wasKilledByFault(
  { workload, pod, node, state, atMs, untilMs }: PodPhase,
  disruption: Disruption | undefined,
  faultAtMs: number,
): boolean {
  if (state !== "ready" || atMs > faultAtMs || untilMs <= faultAtMs) return false;
  if (disruption?.type === "node") return disruption.nodes?.includes(node) === true;
  return (
    disruption?.type === "crash" &&
    disruption.pods?.includes(`${workload.split("/")[0]}/${pod}`) === true
  );
}

/** Whether two spans overlap, or are at most `slackMs` apart. */
export function isNear(one: Span, other: Span, slackMs = LAG_MS): boolean {
  return one.toMs >= other.fromMs - slackMs && one.fromMs <= other.toMs + slackMs;
}
