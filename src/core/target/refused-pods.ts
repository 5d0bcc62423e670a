// Explains why pods are not created after a full shutdown, and detects circular dependencies.
import type { KubeClient } from "../kube/client.ts";
import { eventTimeMs, type KubeEvent } from "../kube/objects.ts";
import { stripTemplateHash } from "../kube/pod-owner.ts";
import { findUnreachableWebhook } from "../kube/webhook-errors.ts";

/** Maps each workload ("demo/web") to the webhook that refuses its pods, based on recent events. */
export async function refusedPods(
  kube: KubeClient,
  workloads: readonly string[],
  sinceMs: number,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, string>> {
  const { items } = await kube.list<KubeEvent>(
    "events",
    { fieldSelector: "reason=FailedCreate" },
    signal,
  );
  const found = new Map<string, string>();
  for (const event of items) {
    const { message = "", involvedObject } = event;
    const webhook = findUnreachableWebhook(message);
    if (webhook === undefined || eventTimeMs(event) < sinceMs) continue;
    const name = `${involvedObject?.namespace ?? ""}/${involvedObject?.name ?? ""}`;
    const workload = workloads.find((each) => name === each || stripTemplateHash(name) === each);
    if (workload !== undefined) found.set(workload, webhook);
  }
  return found;
}

/**
 * Finds workloads whose pods are refused by a webhook that depends on them, as in "policy/engine →
 * webhook → policy/engine". Null if there is no cycle. Pure.
 */
export function findCycle(
  refused: ReadonlyMap<string, string>,
  webhooks: readonly { readonly name: string; readonly answeredBy: string }[],
): readonly string[] | null {
  for (const start of refused.keys()) {
    const path: string[] = [start];
    for (let at = start; ;) {
      const webhook = refused.get(at);
      const next = webhooks.find(({ name }) => name === webhook)?.answeredBy;
      if (webhook === undefined || next === undefined) break;
      const seen = path.indexOf(next);
      path.push(webhook, next);
      if (seen >= 0) return path.slice(seen);
      at = next;
    }
  }
  return null;
}
