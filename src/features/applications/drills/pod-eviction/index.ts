// The drill `pod-eviction`, which replaces an application's pods without changing its manifests.

import { z } from "zod";
import { spareFragile } from "../../../../core/application/fragile.ts";
import { SELECTION_HELP, selectionField } from "../../../../core/application/selection.ts";
import { hasOperator } from "../../../../core/application/state-sign.ts";
import { type AppWorkload, readApplication } from "../../../../core/application/workloads.ts";
import { defineDrill, type Proof } from "../../../../core/drill.ts";
import { createError } from "../../../../core/errors.ts";
import { duration } from "../../../../core/fields.ts";
import { objectName, type Pod } from "../../../../core/kube/objects.ts";
import { hasPodFinished } from "../../../../core/kube/pod-status.ts";
import { opPermissions } from "../../../../core/operations/index.ts";
import { type EvictionTurn, listTurns } from "../../../../core/operations/workloads.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { asFingerprint } from "../../../../drills/shared/as-fingerprint.ts";
import { LIST_WITHIN_MS, requireKube } from "../../../../drills/shared/kube/kube.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { counted, messageText, say } from "../../../../text/say.ts";
import { formatDuration } from "../../../../util/duration.ts";

type Fingerprint = { readonly oldPods: readonly string[] };

/** Evicts every pod of some workloads in turn, as the drains of a cluster's upgrade do. */
export const podEviction = defineDrill({
  id: "pod-eviction",
  scenario: "change",
  title: "Evict pods one at a time",
  summary:
    "Evicts each pod of your workloads, and waits for its replacement before the next. It respects disruption budgets, and spares stores, pods that may hold data and single replicas unless you name them.",
  needs: ["kube"],
  blastRadius: "none",
  watchers: ["customers"],
  staysInNamespaces: () => true,
  params: z.strictObject({
    workloads: selectionField().default("all").describe(`Which workloads: ${SELECTION_HELP}`),
    podTimeout: duration()
      .prefault("3m")
      .describe("Time limit for one pod to stop and be replaced."),
    timeout: duration().prefault("20m").describe("Time limit for all evictions together."),
  }),
  effect: "Every eviction was accepted, and none of the old pods runs any more.",
  undoes: "Nothing: controllers replace the evicted pods, from unchanged templates.",
  permissions: () => opPermissions({ op: "kube.evictInTurn" }),
  proveAfter: "break",
  proves: "event",
  prepare: async (context, { workloads }) => {
    const found = await readApplication(requireKube(context), workloads, context.signal, {
      includeWorkers: true,
    });
    const { sturdy, spared } = spareFragile(found, workloads);
    refuseUnmanaged(sturdy);
    return {
      workloads: sturdy.map(({ name, pods }) => ({
        namespace: pods[0]?.metadata.namespace ?? "",
        workload: name,
        pods: pods.map(({ metadata }) => ({ name: metadata.name, uid: metadata.uid ?? "" })),
      })),
      notes: spared.map((each) => `spares ${messageText(each)}`),
    };
  },
  plan: ({ workloads, notes }, { podTimeout, timeout }) => ({
    breaks: [{ op: "kube.evictInTurn", workloads, podTimeoutMs: podTimeout, timeoutMs: timeout }],
    recovers: [],
    undo: [],
    cleanup: [],
    membersDown: [],
    notes,
  }),
  fingerprint: async (context, { workloads }): Promise<Fingerprint> => {
    const uids = new Set(workloads.flatMap(({ pods }) => pods.map(({ uid }) => uid)));
    const query = { deadlineMs: LIST_WITHIN_MS };
    const { items } = await requireKube(context).list<Pod>("pods", query, context.signal);
    const old = items.filter((pod) => uids.has(pod.metadata.uid ?? "") && !hasPodFinished(pod));
    return { oldPods: old.map(objectName) };
  },
  prove: (_before, after, _state, [evidence = null], { podTimeout }) => {
    const turns = listTurns(evidence);
    const unfinished = turns.find(({ status }) => status !== "done");
    if (unfinished !== undefined) return explainUnfinished(unfinished, podTimeout);
    const { oldPods } = asFingerprint<Fingerprint>(after);
    if (oldPods.length > 0) return unproved(say`still there: ${abbreviateList(oldPods, 5)}`);
    const evicted = turns.flatMap((turn) => turn.evicted);
    if (evicted.length === 0) return unproved(say`no pod was evicted`);
    const because = say`replaced ${counted(evicted.length, "pod")}: ${abbreviateList(evicted, 5)}`;
    return { proved: true, ...recordField("because", because) };
  },
});

function refuseUnmanaged(workloads: readonly AppWorkload[]): void {
  const isReplaced = (pod: Pod): boolean =>
    hasOperator(pod) && (pod.spec?.restartPolicy ?? "Always") === "Always";
  const unmanaged = workloads.filter(({ pods }) => !pods.every(isReplaced)).map(({ name }) => name);
  if (unmanaged.length === 0) return;
  throw createError(
    "GUARD_REFUSED",
    say`no controller would recreate ${abbreviateList(unmanaged, 5)}`,
    say`remove its name from "workloads"`,
  );
}

function explainUnfinished(
  { workload, status, message, evicted }: EvictionTurn,
  podTimeoutMs: number,
): Proof {
  if (status === "refused")
    return {
      ...unproved(say`the cluster refused to evict a pod of ${workload}: ${message}`),
      failed: true,
    };
  if (status === "shrunk")
    return unproved(say`${workload} has only one replica now, so the evictions stopped`);
  if (status === "slow")
    return unproved(
      say`the evictions of ${workload} did not finish in time; raise the step's timeout or podTimeout`,
    );
  if (evicted.length === 0)
    return unproved(say`${workload} lacked a replica before its turn, so the evictions stopped`);
  return {
    ...unproved(
      say`a pod of ${workload} was not replaced within ${formatDuration(podTimeoutMs)}, so the evictions stopped`,
    ),
    failed: true,
  };
}
