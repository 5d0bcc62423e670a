// Holds a workload that gets no requests, such as a worker or MySQL, to its `downFor`. The evidence
// is the time in which it had no ready pod.

import type { Collected } from "../../../../measure/fold/collect.ts";
import type { Evidence } from "../../../../measure/recovery.ts";
import { say } from "../../../../text/say.ts";
import { formatDuration } from "../../../../util/duration.ts";
import type { JudgedWorkload } from "../judged-workload.ts";
import type { WorkloadFacts } from "../workload-facts.ts";
import { hasUndo, listDownSpans } from "./downtime.ts";

export type PodDowntime = Pick<
  JudgedWorkload,
  "verdict" | "measured" | "limit" | "because" | "accepted"
>;

/** Undefined unless the workload has such a limit, and was down at all. */
export function judgePodDowntime(
  facts: WorkloadFacts,
  collected: Collected,
  evidence: Evidence,
): PodDowntime | undefined {
  const { traits, probes, role, limits: { downForMs, accept = [] } = {} } = facts.watched;
  const isGone = facts.release?.absence !== undefined;
  if (downForMs === undefined || probes.length > 0 || role === "left-out" || isGone)
    return undefined;
  const spans = listDownSpans(facts, collected, evidence);
  if (spans.length === 0) return undefined;
  const downMs = spans.reduce(
    (sum, { fromMs, toMs }) => sum + Math.min(toMs, evidence.endMs) - fromMs,
    0,
  );
  const [time, limit] = [formatDuration(downMs), formatDuration(downForMs)];
  const row = {
    limit,
    measured: say`${time} without a ready pod (replicas only)`,
    because: say`${traits.name} had no ready pod for ${time} (${say`limit ${limit}`}).`,
  };
  if (downMs <= downForMs) return { ...row, verdict: "met" };
  const isBack = spans.every(({ toMs }) => Number.isFinite(toMs));
  const known = accept.find((each) =>
    each.downUntilUndo === true ? hasUndo(evidence) : downMs <= (each.downForMs ?? 0),
  );
  return { ...row, verdict: "missed", ...(isBack && known && { accepted: known.reason }) };
}
