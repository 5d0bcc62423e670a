// Proves that the drill `node-drain` emptied its node, or names the pods that blocked the drain.
import type { Proof } from "../../core/drill.ts";
import { STAYING_TEXT, type StayingPod } from "../../core/kube/eviction/drain-filter.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import { abbreviateList } from "../../text/lists.ts";
import { counted, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { isObject, type Json } from "../../util/json.ts";
import { unproved } from "../shared/unproved.ts";

const TIMER_SLACK_MS = 1000;

export type DrainFingerprint = {
  readonly exists: boolean;
  readonly unschedulable: boolean;
  /** Pods that should have been evicted but are still on the node. */
  readonly left: readonly string[];
};

/**
 * Proves that the node is empty. An incomplete drain is a finding about the cluster and names the
 * blocking pods.
 */
export function proveDrained(
  node: string,
  was: DrainFingerprint,
  is: DrainFingerprint,
  drained: Json | undefined,
  timeoutMs: number,
): Proof {
  if (isObject(drained) && drained["complete"] === false) {
    const left = (Array.isArray(drained["blocked"]) ? drained["blocked"] : []).filter(isObject);
    const blocked = describeBlockedPods(left);
    const pods: Text = blocked.length === 0 ? say`no reason given` : abbreviateList(blocked, 5);
    const { tookMs } = drained;
    const hasGivenUp = typeof tookMs === "number" && tookMs < timeoutMs - TIMER_SLACK_MS;
    return {
      ...unproved(
        hasGivenUp
          ? say`the drain of ${node} can't finish: ${pods}`
          : say`the drain of ${node} did not finish within ${formatDuration(timeoutMs)}: ${pods}`,
      ),
      failed: true,
      ...findBlocker(left),
    };
  }
  if (is.left.length > 0) return unproved(say`still on ${node}: ${abbreviateList(is.left, 5)}`);
  if (!is.exists && was.exists)
    return {
      proved: true,
      ...recordField(
        "because",
        say`node ${node} disappeared during the drain, along with ${counted(was.left.length, "pod")}`,
      ),
    };
  if (!is.unschedulable) return unproved(say`${node} is still schedulable`);
  if (was.unschedulable && was.left.length === 0) {
    return unproved(say`${node} was already cordoned and empty, so nothing changed`);
  }
  return {
    proved: true,
    ...recordField(
      "because",
      was.left.length === 0
        ? say`${node} is cordoned; it had no pods to evict`
        : say`${node} is cordoned; pods removed: ${abbreviateList(was.left, 5)}`,
    ),
  };
}

/** A report must not suggest that the node was empty. */
export function withStayingPods(proof: Proof, staying: readonly StayingPod[]): Proof {
  if (!proof.proved || staying.length === 0) return proof;
  const pods = abbreviateList(
    staying.map(({ pod, why }) => say`${pod} ${STAYING_TEXT[why]}`),
    5,
  );
  const because = joinClauses(say`${proof.message ?? proof.because}`, say`left in place: ${pods}`);
  return { ...proof, ...recordField("because", because) };
}

type BlockedPods = readonly Readonly<Record<string, unknown>>[];

/** A budget comes first: it keeps a drain from finishing however long that waits. */
function findBlocker(pods: BlockedPods): Pick<Proof, "code"> {
  if (pods.some((pod) => pod["by"] === "budget")) return { code: "BUDGET_BLOCKS" };
  return pods.some((pod) => pod["by"] === "deletion") ? { code: "POD_NOT_STOPPED" } : {};
}

/** "pods: reason" for each reason in the drain's evidence. */
function describeBlockedPods(pods: BlockedPods): readonly Text[] {
  return [...Map.groupBy(pods, (pod) => String(pod["why"]))].map(
    ([why, same]) =>
      say`${abbreviateList(
        same.map((each) => String(each["pod"])),
        3,
      )}: ${why}`,
  );
}
