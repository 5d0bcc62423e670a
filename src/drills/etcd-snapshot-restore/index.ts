// The drill `etcd-snapshot-restore`, which removes all of etcd's data, and restores it from a
// snapshot.
import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { keptTag } from "../../core/etcd/kept-data.ts";
import { refuseStrays } from "../../core/etcd/voters.ts";
import type { Op } from "../../core/operations/index.ts";
import { joinClauses, recordField } from "../../core/records/recorded.ts";
import { type ClusterView, databaseBytes, memberMachine } from "../../core/target/view.ts";
import { type Message, say } from "../../text/say.ts";
import { monoMs, wallNow } from "../../util/clock.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { serversLosingEtcd } from "../shared/component-view.ts";
import { startControlPlane, stopControlPlane } from "../shared/control-plane.ts";
import { listVoters } from "../shared/pick.ts";
import {
  capturePrior,
  NO_RETURN_NOTE,
  rebuildTimeouts,
  restorePrior,
  withNoReturn,
} from "../shared/prior.ts";
import { pluckNames } from "../shared/processes.ts";
import { describeAge, snapshotFile, snapshotSource } from "../shared/snapshot-file.ts";
import { unproved } from "../shared/unproved.ts";

type Fingerprint = {
  readonly clusterId: string | null;
  readonly leader: string | null;
  /** The highest raft index of any member. Only set where a restore may reuse the cluster ID. */
  readonly raftIndex?: number;
  /**
   * Whether an old watcher learns that its history is gone; null if that isn't expected or nothing
   * was restored yet.
   */
  readonly watcherTold: boolean | null;
};

/** Loses every member's data, and rebuilds the cluster from a snapshot. */
export const etcdSnapshotRestore = defineDrill({
  id: "etcd-snapshot-restore",
  scenario: "data",
  title: "Lose everything, restore from a snapshot",
  summary:
    "Kills every member, removes all data, and starts a new cluster from the snapshot, with a revision bump that invalidates clients' caches. Shows how long the restore takes, and how many writes made after the snapshot are lost. By default, the Kubernetes control plane is stopped first and started last. On k3s and RKE2, it runs --cluster-reset on one server, which the others then join.",
  needs: ["etcd", "etcdProcess", "etcdRestore"],
  blastRadius: "cluster",
  restoresBackup: true,
  addsObjects: true,
  params: z.strictObject({
    from: snapshotSource,
    bumpRevision: z
      .int()
      .min(0)
      .default(1_000_000_000)
      .describe(
        "Amount to add to the revision, so that no client sees it go backwards; 0 disables the bump. It must exceed the number of writes since the snapshot. With etcd before 3.4.27 and 3.5.10, Firedrill works out the bump from the old cluster, and uses this value only if no member responds before the fault.",
      ),
    markCompacted: z
      .boolean()
      .default(true)
      .describe(
        "Mark all history up to the bumped revision as compacted, which forces watchers to resync. etcd requires this with bumpRevision.",
      ),
    controlPlane: z
      .enum(["stop", "leave"])
      .default("stop")
      .describe(
        "How to handle the Kubernetes control plane, if there is one. stop: controller managers, schedulers and then API servers stop before the restore, and start in reverse order afterwards. leave: they keep running, as if the operator had forgotten them.",
      ),
  }),
  effect:
    "The members have a leader and a new cluster ID; on k3s and RKE2, a restarted raft log also counts. A client that watched the old cluster is told to resync, unless bumpRevision is 0.",
  undoes:
    "Before a restored member can start: stops every member and the control plane, restores the original data, and starts what was running. After that, it finishes the restore instead, and keeps the original data.",
  proveAfter: "recover",
  proves: "event",
  prepare: async (context, { from, bumpRevision, markCompacted }) => {
    const source = await snapshotFile(context, from, { bumpRevision, markCompacted });
    const view = await context.target.readState(context.signal);
    refuseStrays(view);
    const voters = pluckNames(listVoters(view));
    const revision = Math.max(0, ...view.members.map((member) => member.revision ?? 0));
    const raises = bumpRevision > 0 && !(await context.target.restoreRaises(context.signal));
    const nodes = listVoters(view).flatMap((member) => memberMachine(member) ?? []);
    const age = describeAge(source, wallNow().getTime());
    // Under Kubernetes a completed restore is never undone.
    const unless = context.target.kube === null ? ", unless a later step undoes this one" : "";
    return {
      losses: age === null ? [] : [age, `everything written since is lost for good${unless}`],
      ...(context.target.restoresByReset === true && {
        resetNodes: nodes,
        raftIndex: highestRaftIndex(view),
      }),
      prior: capturePrior(view, voters),
      servers: serversLosingEtcd(view, voters),
      source,
      unpacked:
        source.packing === null ? null : `${context.target.snapshotDir}/${context.tag}-unpacked.db`,
      tag: context.tag,
      clusterId: view.clusterId,
      databaseBytes: Math.max(source.sizeBytes, databaseBytes(view)),
      lastSeen: revision === 0 ? null : { revision, atMonoMs: monoMs() },
      raised: raises ? `${context.target.snapshotDir}/${context.tag}-raised.db` : null,
    };
  },
  plan: (
    { prior, servers, source, unpacked, tag, databaseBytes, lastSeen, raised, resetNodes, losses },
    { bumpRevision, markCompacted, controlPlane },
  ) => {
    const plane = prior.controlPlane;
    const stops = controlPlane === "stop";
    const each = (op: (member: string) => Op): readonly Op[] =>
      prior.members.map((member) => op(member));
    const members = [...prior.members];
    const snapshot = unpacked ?? source.file;
    const remove = [unpacked, raised].flatMap((file): readonly Op[] =>
      file === null ? [] : [{ op: "snapshot.remove", file }],
    );
    // A reset rewrites each server's certificates and credentials from the snapshot.
    const pki = (
      op: "pki.copyAside" | "pki.bringBack" | "pki.discardAside",
      under = tag,
    ): readonly Op[] => (resetNodes ?? []).map((node) => ({ op, node, tag: under }));
    const [first = "", ...others] = members;
    const restores: readonly Op[] =
      resetNodes === undefined
        ? each((member) => ({
            op: "data.restore",
            member,
            members,
            snapshot: raised ?? snapshot,
            token: tag,
            bumpRevision: raised === null ? bumpRevision : 0,
            markCompacted: raised === null && markCompacted && bumpRevision > 0,
          }))
        : [{ op: "data.reset", member: first, snapshot: raised ?? snapshot }];
    const starts: readonly Op[] = [
      ...(resetNodes === undefined
        ? each((member) => ({ op: "member.start", member }))
        : startAndJoin(first, others)),
      { op: "wait.answers", members, withLeader: true },
      // Wait for all servers, not just those that were ready: whatever blocked them went away with
      // the old data.
      ...(stops ? startControlPlane(plane, [...plane.servers]) : []),
    ];
    const prepares: readonly Op[] = [
      ...(unpacked === null || source.packing === null
        ? []
        : [
            {
              op: "snapshot.unpack",
              backup: source.file,
              packing: source.packing,
              sizeBytes: source.sizeBytes,
              file: unpacked,
            } as const,
          ]),
      ...(raised === null
        ? []
        : [{ op: "snapshot.raise", snapshot, file: raised, lastSeen, bumpRevision } as const]),
      ...restores,
    ];
    return {
      breaks: [
        ...pki("pki.copyAside"),
        ...(stops ? stopControlPlane(plane) : []),
        ...each((member) => ({ op: "member.stop", member, how: "kill" })),
        ...each((member) => ({ op: "data.setAside", member, tag })),
      ],
      ...withNoReturn(prior, tag, { prepares, starts, finish: [...starts, ...remove] }),
      // Read, unpacked and raised once; restored and opened on each member.
      dataBytes: (3 + 2 * members.length) * databaseBytes,
      undo: [...restorePrior(prior, tag, pki("pki.bringBack")), ...remove],
      ...rebuildTimeouts(prior),
      notes: [...losses, NO_RETURN_NOTE],
      cleanup: [
        ...each((member) => ({ op: "data.discardAside", member, tag: keptTag(tag) })),
        ...pki("pki.discardAside", keptTag(tag)),
        ...remove,
      ],
      membersDown: members,
      componentsDown: [
        ...new Set([
          ...(stops ? [...plane.servers, ...plane.controllers] : servers),
          ...(plane.along ?? []),
        ]),
      ],
    };
  },
  fingerprint: async (
    context,
    { clusterId, lastSeen, raftIndex },
    { bumpRevision },
  ): Promise<Fingerprint> => {
    const view = await context.target.readState(context.signal);
    const log = raftIndex === undefined ? {} : { raftIndex: highestRaftIndex(view) };
    const restored =
      view.leader !== null &&
      view.clusterId !== null &&
      isNewCluster({ clusterId, raftIndex }, { clusterId: view.clusterId, ...log });
    const watcherTold =
      restored && lastSeen !== null && bumpRevision > 0
        ? await context.target.etcd.historyGone(lastSeen.revision + 1, context.signal)
        : null;
    return { clusterId: view.clusterId, leader: view.leader, watcherTold, ...log };
  },
  prove: (before, after, { lastSeen }) => {
    const was = asFingerprint<Fingerprint>(before);
    const is = asFingerprint<Fingerprint>(after);
    if (is.clusterId === null || is.leader === null)
      return unproved(say`the restored cluster has no id or no leader yet`);
    if (!isNewCluster(was, is))
      return unproved(say`the cluster id is still ${is.clusterId}: nothing was restored`);
    if (is.watcherTold === false)
      return unproved(
        say`the restored cluster does not force a resync when a client resumes a watch from the old cluster's revision ${lastSeen?.revision ?? 0}`,
      );
    const seen: Message =
      is.clusterId === was.clusterId
        ? say`the raft log restarted: its index is ${is.raftIndex ?? 0} (previously ${was.raftIndex ?? 0}); ${is.leader} is the leader`
        : say`the cluster id changed from ${was.clusterId ?? say`unknown`} to ${is.clusterId}; ${is.leader} is the leader`;
    if (is.watcherTold === null) return { proved: true, ...recordField("because", seen) };
    return {
      proved: true,
      ...recordField(
        "because",
        joinClauses(
          seen,
          say`the restored cluster forces a resync when a client resumes a watch from the old cluster's revision ${lastSeen?.revision ?? 0}`,
        ),
      ),
    };
  },
});

/** Members join one at a time, because etcd allows only one learner. */
function startAndJoin(first: string, others: readonly string[]): readonly Op[] {
  return [
    { op: "member.start", member: first },
    { op: "wait.answers", members: [first], withLeader: true },
    ...others.map((member): Op => ({ op: "data.rejoin", member, first })),
  ];
}

function highestRaftIndex({ members }: ClusterView): number {
  return Math.max(0, ...members.map(({ raftIndex }) => raftIndex ?? 0));
}

type Identity = { readonly clusterId: string | null; readonly raftIndex?: number | undefined };

/**
 * A reset derives the cluster ID from the server's address, so it may not change. The raft index of
 * a running cluster never decreases.
 */
function isNewCluster(was: Identity, is: Identity): boolean {
  return is.clusterId !== was.clusterId || (is.raftIndex ?? 0) < (was.raftIndex ?? 0);
}
