// Plays the kubelets of nodes that come and go: heartbeats, starting pods, and ending deleted ones.
import type { KubeClient } from "../../src/core/kube/client.ts";
import { findCondition, type Pod } from "../../src/core/kube/objects.ts";
import { bestEffort } from "../../src/util/attempt.ts";
import { every, monoMs, wallNow } from "../../src/util/clock.ts";

export interface Kubelets extends Disposable {
  /** The nodes that answer. A node that is removed from it falls silent. */
  readonly alive: Set<string>;
  readonly pods: ReadonlyMap<string, Pod>;
  readonly quietForMs: () => number;
  onChange: () => void;
}

const FIRST_START_MS = Date.UTC(2026, 0);
const SLOW = { deadlineMs: 30_000 };

export function playKubelets(kube: KubeClient, signal: AbortSignal): Kubelets {
  const alive = new Set<string>();
  const pods = new Map<string, Pod>();
  let started = 0;
  let changedAtMs = monoMs();
  const tend = ({ metadata, spec, status }: Pod): void => {
    if (!alive.has(spec?.nodeName ?? "")) return;
    const place = { ...SLOW, namespace: metadata.namespace ?? "" };
    if (metadata.deletionTimestamp !== undefined) {
      void bestEffort(
        kube.remove(
          "pods",
          metadata.name,
          { ...place, uid: metadata.uid ?? "", gracePeriodSeconds: 0 },
          signal,
        ),
      );
    } else if (findCondition({ status: status ?? {} }, "Ready")?.status !== "True") {
      // As in a cluster that has grown over time, no two pods are of the same age.
      const startTime = new Date(FIRST_START_MS + 1000 * started++).toISOString();
      const running = {
        phase: "Running",
        startTime,
        conditions: [{ type: "Ready", status: "True" }],
      };
      void bestEffort(
        kube.patch(
          "pods",
          metadata.name,
          { status: running },
          { ...place, subresource: "status" },
          signal,
        ),
      );
    }
  };
  const describe = (pod: Pod | undefined): string =>
    JSON.stringify([
      pod?.spec?.nodeName,
      pod?.metadata.deletionTimestamp,
      findCondition(pod ?? {}, "Ready")?.status,
    ]);
  const watch = kube.watch<Pod>(
    "pods",
    { namespace: "shop" },
    {
      onEvent: (type, pod) => {
        const uid = pod.metadata.uid ?? "";
        if (type !== "MODIFIED" || describe(pods.get(uid)) !== describe(pod))
          changedAtMs = monoMs();
        if (type === "DELETED") pods.delete(uid);
        else tend(pods.set(uid, pod).get(uid) ?? pod);
        kubelets.onChange();
      },
    },
  );
  const heartbeats = every(1000, () => {
    const conditions = [
      { type: "Ready", status: "True", lastHeartbeatTime: wallNow().toISOString() },
    ];
    for (const name of alive)
      void bestEffort(
        kube.patch(
          "nodes",
          name,
          { status: { conditions } },
          { ...SLOW, subresource: "status" },
          signal,
        ),
      );
  });
  const kubelets: Kubelets = {
    alive,
    pods,
    quietForMs: () => monoMs() - changedAtMs,
    onChange: () => undefined,
    [Symbol.dispose]: () => {
      for (const each of [watch, heartbeats]) each[Symbol.dispose]();
    },
  };
  return kubelets;
}
