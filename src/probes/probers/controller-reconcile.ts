// Samples whether the controller manager reacts to a change.
import { openKube } from "../../clients/kube/client.ts";
import { canaryMeta, canaryNamespace, canaryPodSpec } from "../../core/kube/canary/canaries.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { KubeObject, Workload } from "../../core/kube/objects.ts";
import { SAMPLE } from "../../core/probe.ts";
import { type Canary, type CanaryOwner, ROW_LABEL } from "./canary.ts";
import { requireKubeConnection, sampleWithin } from "./kube-sample.ts";
import { openLanes } from "./lanes.ts";
import type { OpenKube, Prober, SampleContext } from "./prober.ts";

/** The generation that a sample waits for, and the highest one observed since it began. */
interface Waiter {
  name?: string;
  generation: number;
  observed: number;
  readonly done: () => void;
}

/**
 * Range of revisionHistoryLimit, which each sample changes to get a new generation without a pod.
 */
const HISTORY_LIMIT_RANGE = 1000;

/**
 * Changes its own Deployment and waits for the controller to observe the change. Only updates after
 * the sample began count, so a watch stuck at an older, higher generation cannot satisfy it.
 */
export function controllerReconcileProber(
  context: SampleContext,
  open: OpenKube = openKube,
): Prober {
  const kube = open(requireKubeConnection(context));
  const write = openLanes(kube, context);
  const namespace = canaryNamespace(kube, context.runId);
  const waiting = new Set<Waiter>();
  const settle = (waiter: Waiter): void => {
    if (waiter.observed >= waiter.generation) waiter.done();
  };
  const observe = (deployment: Workload): void => {
    for (const waiter of waiting) {
      if (waiter.name !== deployment.metadata.name) continue;
      waiter.observed = Math.max(waiter.observed, deployment.status?.observedGeneration ?? 0);
      settle(waiter);
    }
  };
  const watch = kube.watch<Workload>(
    "deployments",
    { namespace, labelSelector: `${ROW_LABEL}=${context.name}` },
    {
      onSync: ({ items }) => items.forEach(observe),
      onEvent: (type, deployment) => {
        if (type !== "DELETED") observe(deployment);
      },
    },
  );
  return {
    sample: async (n) => {
      const seen = Promise.withResolvers<void>();
      const waiter: Waiter = {
        generation: Number.POSITIVE_INFINITY,
        observed: 0,
        done: () => seen.resolve(),
      };
      waiting.add(waiter);
      try {
        return await sampleWithin("reconciling a Deployment", context, async (time) => {
          const build = (owner: CanaryOwner) => {
            waiter.name = owner.name;
            return canaryDeployment(kube, owner, n);
          };
          const changed = await write(build, {}, time);
          waiter.generation = changed.metadata.generation ?? Number.POSITIVE_INFINITY;
          settle(waiter);
          await seen.promise;
          return SAMPLE.ok;
        });
      } finally {
        waiting.delete(waiter);
      }
    },
    [Symbol.dispose]: () => {
      watch[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}

/**
 * Builds the Deployment that the probe changes. The pod template must satisfy admission policies
 * too, since many of them check workloads as well as pods.
 */
export function canaryDeployment(
  kube: KubeClient,
  { runId, name, row = name }: CanaryOwner,
  n: number,
): Canary<KubeObject & Readonly<Record<string, unknown>>> {
  const labels = { app: name };
  const meta = canaryMeta(kube, name, runId, { [ROW_LABEL]: row });
  const revisionHistoryLimit = 1 + ((n + HISTORY_LIMIT_RANGE) % HISTORY_LIMIT_RANGE);
  return {
    resource: "deployments",
    namespace: canaryNamespace(kube, runId),
    whole: {
      metadata: meta,
      spec: {
        replicas: 0,
        revisionHistoryLimit,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels: { ...meta.labels, ...labels }, annotations: meta.annotations },
          spec: canaryPodSpec(kube),
        },
      },
    },
    patch: { metadata: { labels: { [ROW_LABEL]: row } }, spec: { revisionHistoryLimit } },
  };
}
