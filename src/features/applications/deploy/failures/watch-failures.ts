// Adds what their status doesn't show to the objects that are not ready: the log of a container that
// failed, and the API server's refusal to create a pod.

import type { KubeClient } from "../../../../core/kube/client.ts";
import type { KubeEvent, Pod } from "../../../../core/kube/objects.ts";
import { hasPodFailed } from "../../../../core/kube/pod-status.ts";
import { isWebhookUnreachable } from "../../../../core/kube/webhook-errors.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import type { Waiting } from "../readiness.ts";
import { saveFailedLogs } from "./failed-logs.ts";

/** Only a Deployment or ReplicaSet has a condition for this. Other controllers send an event. */
const REFUSALS = { fieldSelector: "reason=FailedCreate" };

export interface FailureWatch {
  readonly inspect: (
    waiting: readonly Waiting[],
    pods: readonly Pod[],
    signal: AbortSignal,
  ) => Promise<readonly Waiting[]>;
  /** The hook that helm's error names, as it was last seen failing. helm may have deleted it since. */
  readonly findFailedHook: (stderr: string) => Waiting | undefined;
}

/** Starts to follow failures. A refusal from before this call counts only if it is repeated. */
export async function watchFailures(kube: KubeClient, start: AbortSignal): Promise<FailureWatch> {
  const listRefusals = async (signal: AbortSignal) =>
    (await orUnknown(kube.list<KubeEvent>("events", REFUSALS, signal)))?.items;
  const earlier = (await listRefusals(start))?.map(identify);
  const addLog = saveFailedLogs(kube);
  const hooks = new Map<string, Waiting>();
  return {
    inspect: async (waiting, pods, signal) => {
      const events = earlier && waiting.some(lacksPod) ? await listRefusals(signal) : [];
      const refusals = (events ?? [])
        .filter((event) => !earlier?.includes(identify(event)))
        // The webhook may be starting, and a controller may wait minutes before it tries again.
        .filter(({ message = "" }) => !isWebhookUnreachable(message));
      const inspected = await Promise.all(
        waiting.map((each) => addLog(addTrouble(each, refusals), pods, signal)),
      );
      for (const each of inspected)
        if (each.failedLog && each.object.metadata.annotations?.["helm.sh/hook"] !== undefined)
          hooks.set(each.object.metadata.name, each);
      return inspected;
    },
    findFailedHook: (stderr) => {
      const isAboutHook = /\bhooks? failed|\bfailed (?:pre|post)-|\b(?:job|pod) \S+ failed/i.test(
        stderr,
      );
      const name = stderr.split(/[^\w.-]+/).find((word) => hooks.has(word));
      const hook = isAboutHook ? hooks.get(name ?? "") : undefined;
      const [, message = "Failed"] =
        /\b(BackoffLimitExceeded|DeadlineExceeded)\b/.exec(stderr) ?? [];
      return hook && { ...hook, trouble: { type: "failed", message, isFinal: true } };
    },
  };
}

function identify({ metadata }: KubeEvent): string {
  return `${metadata.uid} ${metadata.resourceVersion}`;
}

function lacksPod({ pod, trouble }: Waiting): boolean {
  return pod === undefined && trouble === null;
}

function addTrouble(each: Waiting, refusals: readonly KubeEvent[]): Waiting {
  const { object, pod } = each;
  // Nothing replaces a pod that has no owner.
  if (pod === object && hasPodFailed(pod) && !pod.metadata.ownerReferences?.length)
    return { ...each, trouble: { type: "failed", message: "", isFinal: true } };
  const refusal = refusals.findLast((event) => event.involvedObject?.uid === object.metadata.uid);
  return refusal === undefined || !lacksPod(each)
    ? each
    : { ...each, trouble: { type: "creation", message: refusal.message ?? "", isFinal: false } };
}
