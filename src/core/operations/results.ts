// Reads results from operations that have run.

import { counted, say, type Text } from "../../text/say.ts";
import { isObject, ownField } from "../../util/json.ts";
import type { Act } from "../records/event.ts";
import type { Op } from "./index.ts";

export interface PodOutage {
  readonly node: string;
  readonly lastedMs: number;
  readonly limitMs: number;
}

/**
 * Duration for which a node's pods were unreachable in a step, if they recovered without an undo.
 */
export function podOutages(acts: readonly Act[]): readonly PodOutage[] {
  const broke = acts.find(({ op }) => op.op === "routes.drop" || op.op === "network.restart");
  if (broke === undefined) return [];
  return acts.flatMap(({ op, phase, ok, startedAtMs, evidence }) => {
    if (op.op !== "wait.podsReached" || phase !== "recover" || !ok || !isObject(evidence))
      return [];
    const afterMs = evidence["reachedAfterMs"];
    if (typeof afterMs !== "number") return [];
    return [
      { node: op.node, lastedMs: startedAtMs + afterMs - broke.startedAtMs, limitMs: op.timeoutMs },
    ];
  });
}

/** Holds `writtenRunbook` in a run's folder. */
export const RUNBOOK_FILE = "rebuild.md";

/** The runbook that a rebuild wrote; null if there was none, or if a command of it failed. */
export function writtenRunbook(acts: readonly Pick<Act, "op" | "evidence">[]): string | null {
  const written = ownField(
    acts.findLast(({ op }) => op.op === "rebuild.build")?.evidence,
    "procedure",
  );
  return typeof written === "string" ? written : null;
}

/** Whether an operation found nothing to do, which it reports as `did: "nothing: REASON"`. */
export function wasNotNeeded(evidence: unknown): boolean {
  const did = ownField(evidence, "did");
  return typeof did === "string" && did.startsWith("nothing:");
}

/** A newer change by others that an undo left in place; null if it did what its command says. */
export function describeKept({ op, evidence }: Pick<Act, "op" | "evidence">): Text | null {
  if (!isObject(evidence)) return null;
  const { replicas, before, unschedulable } = evidence;
  if (op.op === "kube.scale" && typeof replicas === "number" && replicas !== op.replicas)
    return say`${`${op.namespace}/${op.name}`} stays at ${counted(replicas, "replica")} instead of ${op.replicas}, because it was scaled during the drill`;
  if (
    op.op === "kube.labelNode" &&
    op.value !== null &&
    typeof before === "string" &&
    before !== op.value
  )
    return say`node ${op.node} keeps the label ${`${op.key}=${before}`}, which was set during the drill`;
  if (op.op === "kube.cordon" && !op.unschedulable && unschedulable === true)
    return say`node ${op.node} stays cordoned, because this step did not cordon it`;
  return null;
}

/** Whether an operation's evidence describes a snapshot that it restored into a temporary etcd. */
export function rehearsesSnapshot({ op }: Op): boolean {
  return op === "backup.rehearse" || op === "rebuild.prepare";
}
