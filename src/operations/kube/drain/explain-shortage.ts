// Reads why a budget that holds up a drain lacks healthy pods, such as a replacement without a node.
import type { KubeClient } from "../../../core/kube/client.ts";
import { podOwnerName } from "../../../core/kube/pod-owner.ts";
import { readClues } from "../../../core/kube/read-clues.ts";
import { findCause } from "../../../core/kube/shortage-cause.ts";
import { messageText } from "../../../text/say.ts";
import { memoize } from "../../../util/memoize.ts";
import type { Budgets } from "./budgets.ts";
import type { PodEviction } from "./pods.ts";

/** The reasons by the uid of the held-up pod. They only add detail, so a failed read gives none. */
export async function explainShortBudgets(
  kube: KubeClient,
  heldUp: readonly PodEviction[],
  budgets: Budgets,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, string>> {
  const readOnce = memoize((namespace: string) => readClues(kube, { namespace }, signal));
  const reasons = new Map<string, string>();
  for (const { uid, pod } of heldUp) {
    const [budget] = budgets.guarding(pod);
    const { currentHealthy = 0, expectedPods = 0 } = budget?.status ?? {};
    const selector = budget?.spec?.selector;
    if (selector === undefined || currentHealthy >= expectedPods) continue;
    const [namespace = "", name = ""] = podOwnerName(pod).split("/");
    const clues = (await readOnce(namespace))({
      metadata: { namespace, name },
      spec: { selector },
    });
    const cause = findCause({ ...clues, wanted: expectedPods });
    if (cause !== null) reasons.set(uid, messageText(cause.text));
  }
  return reasons;
}
