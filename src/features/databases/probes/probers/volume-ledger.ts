// Checks that a pod can write to its volume. A StatefulSet writes continuously, and each sample
// waits for its next line.

import { openKube } from "../../../../clients/kube/client.ts";
import { VOLUME_LEDGER } from "../../../../core/data/data-ledger.ts";
import { createError } from "../../../../core/errors.ts";
import {
  canaryMeta,
  canaryNamespace,
  restrictedPod,
} from "../../../../core/kube/canary/canaries.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { KubeEvent, KubeObject, Toleration } from "../../../../core/kube/objects.ts";
import { namespaceForPods, policyRejection } from "../../../../core/kube/run-namespace.ts";
import { SAMPLE } from "../../../../core/probe.ts";
import { requireKubeConnection, sampleWithin } from "../../../../probes/probers/kube-sample.ts";
import type { Prober, SampleContext } from "../../../../probes/probers/prober.ts";
import { readScript } from "../../../../system/read-script.ts";
import { say, type Text } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { deadline } from "../../../../util/clock.ts";
import {
  DATA_LEDGER_FILE,
  DATA_LEDGER_MOUNT,
  DATA_LEDGER_SYNCED,
  followDataLedger,
} from "../../core/volume-ledger.ts";

/** Provisioning a volume or pulling an image can take a minute or two. */
const STARTS_WITHIN_MS = 180_000;
const NOBODY = 65_535;
const RESOURCES = {
  requests: { cpu: "20m", memory: "16Mi" },
  limits: { cpu: "500m", memory: "64Mi" },
};
/**
 * Evict the pod from an unreachable node within seconds, so that we measure what delays it after
 * eviction.
 */
const GONE_AFTER_S = 5;

/**
 * Resumes after the last complete line, whichever pod wrote it. A number is retried until its line
 * is synced, so there are no gaps. dd syncs only this file, whereas `sync` would flush the entire
 * node.
 */
const WRITE = readScript(import.meta.url, "volume-writer.sh", {
  DATA_LEDGER_FILE,
  DATA_LEDGER_SYNCED,
}).trim();

/** Each sample waits for the next line. */
export function volumeLedgerProber(context: SampleContext): Prober {
  const kube = openKube(requireKubeConnection(context));
  const waiting = new Set<() => void>();
  const lines = followDataLedger(kube, canaryNamespace(kube, context.runId), () => {
    for (const notify of waiting) notify();
    waiting.clear();
  });
  return {
    sample: async () =>
      sampleWithin("a line in the volume", context, async () => {
        const next = Promise.withResolvers<void>();
        waiting.add(() => next.resolve());
        await next.promise;
        return SAMPLE.ok;
      }),
    [Symbol.dispose]: () => {
      lines[Symbol.dispose]();
      kube[Symbol.dispose]();
    },
  };
}

/** Creates the data ledger and waits for its first line. */
export async function startDataLedger(
  kube: KubeClient,
  { runId, params }: Pick<SampleContext, "runId" | "params">,
  signal: AbortSignal,
): Promise<void> {
  using limit = deadline(say`starting the volume ledger`, STARTS_WITHIN_MS, signal);
  const namespace = await namespaceForPods(kube, runId, limit.signal);
  const create = async <T extends KubeObject>(
    resource: "configmaps" | "statefulsets",
    object: T,
  ): Promise<T> =>
    kube.create(resource, object, { namespace }, limit.signal).catch((error: unknown) => {
      throw policyRejection("volume ledger", error) ?? error;
    });
  // In a persistent namespace, canaries are removed by label. Claims have none, so they are deleted
  // with the StatefulSet, which this ConfigMap owns.
  const { metadata } = await create("configmaps", {
    metadata: canaryMeta(kube, VOLUME_LEDGER, runId),
  });
  const owner = {
    apiVersion: "v1",
    kind: "ConfigMap",
    name: VOLUME_LEDGER,
    uid: metadata.uid ?? "",
  };
  const set = dataLedgerSet(params, kube.canaries?.tolerations ?? []);
  await create("statefulsets", {
    metadata: { ...canaryMeta(kube, VOLUME_LEDGER, runId), ownerReferences: [owner] },
    spec: set,
  } as KubeObject);
  const first = Promise.withResolvers<void>();
  using _lines = followDataLedger(kube, namespace, () => first.resolve());
  const late = new Promise<never>((_, reject) => {
    limit.signal.addEventListener("abort", () => reject(limit.signal.reason as Error), {
      once: true,
    });
  });
  try {
    await Promise.race([first.promise, late]);
  } catch (error) {
    if (!limit.expired()) throw error;
    const why = await lastWarning(kube, namespace, signal);
    throw createError(
      "TIMED_OUT",
      say`no pod wrote to a volume within ${STARTS_WITHIN_MS / 1000} s: ${why}`,
      say`check the probe's storageClass, size and image`,
    );
  }
}

function dataLedgerSet(
  { storageClass, size, image }: SampleContext["params"],
  tolerated: readonly Toleration[],
): Readonly<Record<string, unknown>> {
  const labels = { "app.kubernetes.io/name": VOLUME_LEDGER };
  const { containers, securityContext, ...rest } = restrictedPod(
    "writer",
    String(image),
    RESOURCES,
  );
  const from = (name: string, fieldPath: string): object => ({
    name,
    valueFrom: { fieldRef: { fieldPath } },
  });
  const tolerations = ["not-ready", "unreachable"].map((why) => ({
    key: `node.kubernetes.io/${why}`,
    operator: "Exists",
    effect: "NoExecute",
    tolerationSeconds: GONE_AFTER_S,
  }));
  return {
    replicas: 1,
    serviceName: VOLUME_LEDGER,
    selector: { matchLabels: labels },
    persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete", whenScaled: "Retain" },
    template: {
      metadata: { labels },
      spec: {
        ...rest,
        securityContext: { ...securityContext, runAsGroup: NOBODY, fsGroup: NOBODY },
        terminationGracePeriodSeconds: 1,
        tolerations: [...tolerations, ...tolerated],
        containers: [
          {
            ...containers[0],
            command: ["sh", "-c", WRITE],
            env: [from("WRITER", "metadata.uid"), from("NODE", "spec.nodeName")],
            volumeMounts: [{ name: "ledger", mountPath: DATA_LEDGER_MOUNT }],
          },
        ],
      },
    },
    volumeClaimTemplates: [
      {
        metadata: { name: "ledger" },
        spec: {
          accessModes: ["ReadWriteOnce"],
          ...(storageClass === undefined ? {} : { storageClassName: storageClass }),
          resources: { requests: { storage: size } },
        },
      },
    ],
  };
}

/**
 * The latest Warning event, which explains why a pod can't start (unknown class, no fitting node,
 * missing image).
 */
async function lastWarning(
  kube: KubeClient,
  namespace: string,
  signal: AbortSignal,
): Promise<Text> {
  const events = await orUnknown(kube.list<KubeEvent>("events", { namespace }, signal));
  if (events === null) return say`could not read the pod's events`;
  return events.items.findLast(({ type }) => type === "Warning")?.message ?? say`no reason given`;
}
