// Samples whether the scheduler places a new pod.
import { openKube } from "../../clients/kube/client.ts";
import { canaryMeta, canaryNamespace, canaryPodSpec } from "../../core/kube/canary/canaries.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { isBeingDeleted } from "../../core/kube/deletion.ts";
import { findCondition, type KubeObject, type Pod } from "../../core/kube/objects.ts";
import { SAMPLE } from "../../core/probe.ts";
import { bestEffort } from "../../util/attempt.ts";
import { requireKubeConnection, sampleWithin } from "./kube-sample.ts";
import type { OpenKube, Prober, SampleContext } from "./prober.ts";

/** Labels a pod with its row, so that each row watches only its own. */
const PROBE_LABEL = "firedrill.dev/probe";
/** Timeout for deleting a finished sample's pod. Only the end of the run waits for it. */
const REMOVE_MS = 5000;

/** Each sample creates a pod, and several may be in flight. */
export function podSchedulableProber(context: SampleContext, open: OpenKube = openKube): Prober {
  const kube = open(requireKubeConnection(context));
  const namespace = canaryNamespace(kube, context.runId);
  const ending = new AbortController();
  const waiting = new Map<string, () => void>();
  const removals = new Set<Promise<unknown>>();
  const remove = (name: string): void => {
    const options = { namespace, gracePeriodSeconds: 0, deadlineMs: REMOVE_MS };
    const removal = bestEffort(kube.remove("pods", name, options, ending.signal)).finally(() =>
      removals.delete(removal),
    );
    removals.add(removal);
  };
  const observe = (pod: Pod): void => {
    if (pod.spec?.nodeName !== undefined && pod.spec.nodeName !== "")
      waiting.get(pod.metadata.name)?.();
    const why = findCondition(pod, "PodScheduled")?.message;
    if (why !== undefined) context.onFailure?.(why);
  };
  // Removes a pod whose creation was acknowledged too late, or whose deletion failed.
  const removeStray = (pod: Pod): void => {
    if (!waiting.has(pod.metadata.name) && !isBeingDeleted(pod)) remove(pod.metadata.name);
  };
  const watch = kube.watch<Pod>(
    "pods",
    { namespace, labelSelector: `${PROBE_LABEL}=${context.name}` },
    {
      onSync: ({ items }) => {
        items.forEach(observe);
        items.forEach(removeStray);
      },
      onEvent: (type, pod) => {
        if (type !== "DELETED") observe(pod);
        if (type === "ADDED") removeStray(pod);
      },
    },
  );
  return {
    sample: async (n) => {
      const name = `${context.name}-${n < 0 ? "first" : n}`;
      const placed = Promise.withResolvers<void>();
      waiting.set(name, () => placed.resolve());
      try {
        return await sampleWithin("scheduling a pod", context, async ({ signal, leftMs }) => {
          await kube.create(
            "pods",
            canaryPod(kube, name, context),
            { namespace, deadlineMs: leftMs() },
            signal,
          );
          await placed.promise;
          return SAMPLE.ok;
        });
      } finally {
        waiting.delete(name);
        remove(name);
      }
    },
    end: async () => {
      await Promise.all(removals);
      return null;
    },
    [Symbol.dispose]: () => {
      ending.abort();
      watch[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}

/** The pod for one sample. */
export function canaryPod(
  kube: KubeClient,
  name: string,
  context: Pick<SampleContext, "name" | "runId">,
): KubeObject & Readonly<Record<string, unknown>> {
  return {
    metadata: canaryMeta(kube, name, context.runId, { [PROBE_LABEL]: context.name }),
    spec: canaryPodSpec(kube),
  };
}
