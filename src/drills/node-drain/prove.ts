import type { Proof } from "../../core/drill.ts";
import { recorded } from "../../core/records/recorded.ts";
import { some } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { isObject, type Json } from "../../util/json.ts";
import { unproved } from "../shared/unproved.ts";

export type DrainSeen = {
  readonly exists: boolean;
  readonly unschedulable: boolean;
  /** Pods that should have been evicted but are still on the node. */
  readonly left: readonly string[];
};

/** Proves that the node is empty. An incomplete drain is a finding about the cluster and names the blocking pods. */
export function proveDrained(node: string, was: DrainSeen, is: DrainSeen, drained: Json | undefined, timeoutMs: number): Proof {
  if (isObject(drained) && drained["complete"] === false) {
    const blocked = blockedBy(drained["blocked"]);
    const pods: Text = blocked.length === 0 ? say`it does not say why` : some(blocked, 5);
    return { ...unproved(say`the drain of ${node} was not done within ${formatDuration(timeoutMs)}: ${pods}`), failed: true };
  }
  if (is.left.length > 0) return unproved(say`still on ${node}: ${some(is.left, 5)}`);
  if (!is.exists && was.exists)
    return {
      proved: true,
      ...recorded("because", say`${node} itself went away during the drain, and ${counted(was.left.length, "pod")} with it`),
    };
  if (!is.unschedulable) return unproved(say`${node} still takes pods`);
  if (was.unschedulable && was.left.length === 0) {
    return unproved(say`${node} was cordoned and empty before as well, so nothing changed`);
  }
  return {
    proved: true,
    ...recorded(
      "because",
      was.left.length === 0 ? say`${node} takes no pods; it had none` : say`${node} takes no pods; gone from it: ${some(was.left, 5)}`,
    ),
  };
}

/** "pod: reason" for each remaining pod, from the drain's evidence. */
function blockedBy(blocked: unknown): readonly string[] {
  return (Array.isArray(blocked) ? blocked : []).flatMap((one: unknown) =>
    isObject(one) ? [`${String(one["pod"])}: ${String(one["why"])}`] : [],
  );
}
