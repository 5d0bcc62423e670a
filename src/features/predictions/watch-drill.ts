// Counts every workload's ready pods during a drill that was planned with `--predict`, so that its
// report can compare the prediction with what happened.
import type { KubeClient } from "../../core/kube/client.ts";
import type { Pod } from "../../core/kube/objects.ts";
import { isPodHealthy } from "../../core/kube/pod-status.ts";
import type { Plan } from "../../core/plan.ts";
import type { StepWatcher, WatchedRun } from "../../core/step-watcher.ts";
import { every } from "../../util/clock.ts";
import { unlessAborted } from "../../util/unless-aborted.ts";
import type { PredictionEvent } from "./core/records.ts";
import { podWorkload } from "./read/keep-pod.ts";

type Counted = Extract<PredictionEvent, { type: "replicas.counted" }>["data"];

interface Counter extends Disposable {
  /** Resolves once the pods were listed, or could not be. */
  readonly started: Promise<void>;
  /** Null while the watch is broken. */
  readonly ready: () => Readonly<Record<string, number>> | null;
}

const RECORD_EVERY_MS = 1000;
const LIST_MS = 30_000;

export function watchPredictions(predicted: Plan, run: WatchedRun): StepWatcher {
  let counter: Counter | null = null;
  return {
    beforeStep: async (stepName, signal) => {
      const loss = predicted.steps.find(({ name }) => name === stepName)?.prediction;
      if (loss === undefined || run.kube === null) return;
      counter ??= countReplicas(run.kube, run);
      await unlessAborted(counter.started, signal);
      run.record({ type: "prediction.made", data: { stepName, loss, ready: counter.ready() } });
    },
    [Symbol.dispose]: () => counter?.[Symbol.dispose](),
  };
}

function countReplicas(kube: KubeClient, { record, nowMs }: WatchedRun): Counter {
  /** The workload of each ready pod. */
  const pods = new Map<string, string>();
  const counts = new Map<string, number>();
  const started = Promise.withResolvers<void>();
  let changes: Counted["changes"][number][] = [];
  let links: Counted["links"][number][] = [];
  let [isConnected, wasListed] = [false, false];

  const setReady = (uid: string, workload: string, isReady: boolean): void => {
    if (pods.has(uid) === isReady) return;
    if (isReady) pods.set(uid, workload);
    else pods.delete(uid);
    const count = (counts.get(workload) ?? 0) + (isReady ? 1 : -1);
    counts.set(workload, count);
    if (wasListed) changes.push([Math.round(nowMs()), workload, count]);
  };
  const update = (pod: Pod, exists: boolean): void => {
    const { uid = "", ownerReferences = [] } = pod.metadata;
    // These end with their node or their work, and aren't predicted.
    if (ownerReferences.some(({ kind }) => ["Node", "Job", "DaemonSet"].includes(kind))) return;
    setReady(uid, podWorkload(pod), exists && isPodHealthy(pod));
  };
  const flush = (): void => {
    if (changes.length + links.length > 0)
      record({ type: "replicas.counted", data: { changes, links } });
    [changes, links] = [[], []];
  };
  const watch = kube.watch<Pod>(
    "pods",
    { deadlineMs: LIST_MS },
    {
      onSync: ({ items }) => {
        const listed = new Set(items.map(({ metadata }) => metadata.uid));
        for (const [uid, workload] of pods) if (!listed.has(uid)) setReady(uid, workload, false);
        for (const pod of items) update(pod, true);
        wasListed = true;
      },
      onEvent: (type, pod) => update(pod, type !== "DELETED"),
      onState: (state) => {
        isConnected = state === "connected";
        links.push([Math.round(nowMs()), isConnected]);
        started.resolve();
      },
    },
  );
  const timer = every(RECORD_EVERY_MS, flush);
  return {
    started: started.promise,
    ready: () => (isConnected ? Object.fromEntries(counts) : null),
    [Symbol.dispose]: () => {
      for (const each of [watch, timer]) each[Symbol.dispose]();
      flush();
    },
  };
}
