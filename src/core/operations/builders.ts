// Builds and inspects operations. Apart from their definitions, because the type `Op` is derived
// from those.

import { type CorruptedMember, markerKey } from "../etcd/corrupted-member.ts";
import { runLabel, runNamespace } from "../kube/client.ts";
import type { FailClosed } from "../kube/webhooks.ts";
import type { Op, PartialOp } from "./index.ts";

/** Removes the keys that a run wrote for its measurements. */
export function deleteRunKeys(runId: string): Op {
  return { op: "etcd.deletePrefix", prefix: `/firedrill/${runId}/` };
}

/** Makes a stopped member a cluster of one, and leaves it running with its usual settings. */
export function forceNewCluster(member: string): readonly Op[] {
  const serves: Op = { op: "wait.answers", members: [member], withLeader: true };
  return [
    { op: "member.start", member, extraArgs: ["--force-new-cluster"] },
    serves,
    // Restart without the flag, or the next start would remove the other members again.
    { op: "member.stop", member, how: "kill" },
    { op: "member.start", member },
    serves,
  ];
}

/** Reverses each `data.keep` among these operations. */
export function releaseOldData(ops: readonly Op[], keepsRestored: boolean): readonly Op[] {
  return ops.flatMap((op): readonly Op[] =>
    op.op === "data.keep" ? [{ ...op, op: "data.release", keepsRestored }] : [],
  );
}

export function waitForApiServers(components: string[]): Op {
  return { op: "wait.apiReady", components };
}

/**
 * Deletes a run's canaries from the namespace that its playbook names, or else deletes the run's
 * own namespace.
 */
export function deleteRunCanaries(runId: string, named: string | null): Op {
  if (named === null) return { op: "kube.deleteNamespace", name: runNamespace(runId) };
  return { op: "kube.deleteCanaries", namespace: named, run: runLabel(runId) };
}

/** The part of `deleteRunCanaries` that is known before the run has an id. */
export function canaryCleanup(named: string | null): PartialOp {
  return named === null
    ? { op: "kube.deleteNamespace" }
    : { op: "kube.deleteCanaries", namespace: named };
}

/**
 * Removes the corrupted key from every member's history. Restoring an older data folder would break
 * raft, because the member would forget entries that it has acknowledged since (it panics with
 * "tocommit is out of range").
 */
export function repairCorrupted(
  corrupted: CorruptedMember,
  others: readonly string[],
): readonly Op[] {
  const { prefix, member } = corrupted;
  return [
    { op: "etcd.disarm", alarm: "CORRUPT" },
    { op: "etcd.deletePrefix", prefix },
    { op: "etcd.compact", physical: true },
    // Restart it explicitly, because a member that fails to start is retried with growing backoff.
    { op: "member.stop", member, how: "kill" },
    { op: "member.start", member },
    { op: "wait.answers", members: [member, ...others], withLeader: true },
    { op: "etcd.disarm", alarm: "CORRUPT" },
    // HashKV at exactly the compacted revision still returns the old hash, so move past it.
    { op: "etcd.put", key: markerKey(corrupted), value: "mended" },
    { op: "etcd.deletePrefix", prefix },
  ];
}

/**
 * Breaks the deadlock in which a policy engine with no pods rejects its own new pods: opens its
 * webhooks, brings the pods back, then closes the webhooks again.
 */
export function withWebhooksOpen(
  closed: readonly FailClosed[],
  back: Op,
  tag: string,
): readonly Op[] {
  return [
    ...closed.map(
      ({ resource, name, webhooks }): Op => ({
        op: "kube.openWebhooks",
        resource,
        name,
        webhooks: [...webhooks],
        tag,
      }),
    ),
    back,
    ...closed.map(({ resource, name }): Op => ({ op: "kube.closeWebhooks", resource, name })),
  ];
}

/**
 * Lets people start the members that a fault on real machines stops. The undo then starts only
 * those that still have data.
 */
export function handOverMembers({
  breaks,
  undo,
}: Record<"breaks" | "undo", readonly Op[]>): Record<"breaks" | "undo", readonly Op[]> {
  const stopped = undo.flatMap((op) => (op.op === "member.start" ? [op.member] : []));
  return {
    breaks: [...breaks, ...stopped.map((member): Op => ({ op: "member.unhold", member }))],
    undo: undo.map((op) =>
      op.op === "member.start" ? { op: "member.startWithData", member: op.member } : op,
    ),
  };
}
