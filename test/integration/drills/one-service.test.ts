// Drills on a distribution that runs an entire server as one service, as k3s does.

import { expect, test } from "vitest";
import type { Drill } from "../../../src/core/drill.ts";
import { type Op, opSubject } from "../../../src/core/operations/index.ts";
import type { Playbook } from "../../../src/core/playbook.ts";
import type { Target } from "../../../src/core/target/target.ts";
import type { ClusterView } from "../../../src/core/target/view.ts";
import { certificateRenewal } from "../../../src/drills/certificate-renewal/index.ts";
import { etcdMemberCrash } from "../../../src/drills/etcd-member-crash/index.ts";
import { etcdMemberPause } from "../../../src/drills/etcd-member-pause/index.ts";
import { etcdSnapshotRestore } from "../../../src/drills/etcd-snapshot-restore/index.ts";
import { serverLost } from "../../../src/drills/server-lost/index.ts";
import { stepDeadline } from "../../../src/runner/plan/step-deadline.ts";
import { contextFor, memoryTarget } from "../../support/memory-target.ts";

type Together = NonNullable<ClusterView["stopsTogether"]>;
const K3S: Together = ["etcd", "apiserver", "controller-manager", "scheduler", "kubelet"];
const RKE2: Together = ["kubelet"];
const signal = new AbortController().signal;

async function planDrill(stopsTogether: Together, drill: Drill, params: Record<string, unknown>) {
  const memory = memoryTarget({ kubernetes: "kubeadm", restoreRaises: false });
  await memory.perform({ op: "snapshot.save", member: "cp-1", file: "/given.db" }, signal);
  const target: Target = {
    ...memory,
    restoresByReset: true,
    readState: async (within) => ({ ...(await memory.readState(within)), stopsTogether }),
  };
  const bound = drill.bind(params);
  const state = await bound.prepare(contextFor(target));
  return {
    ...bound.plan(state),
    prove: (before: never, after: never) => bound.prove(before, after, state, []),
  };
}
const listed = (ops: readonly Op[]): readonly string[] =>
  ops.map((op) => `${op.op} ${opSubject(op)}`.trim());

test.each([
  ["k3s", K3S, etcdMemberCrash, ["apiserver", "controller-manager", "scheduler", "kubelet"]],
  ["k3s", K3S, etcdMemberPause, ["apiserver", "controller-manager", "scheduler", "kubelet"]],
  ["RKE2", RKE2, etcdMemberCrash, ["apiserver", "kubelet"]],
  ["RKE2", RKE2, etcdMemberPause, ["apiserver"]],
])(
  "on %s a member's fault announces what goes down with it (%#)",
  async (_name, together, drill, roles) => {
    expect((await planDrill(together, drill, { member: "cp-2" })).componentsDown).toEqual(
      roles.map((role) => `${role}-cp-2`),
    );
  },
);

test("a server is lost by one operation on k3s, and by one for each process on RKE2", async () => {
  expect(listed((await planDrill(K3S, serverLost, { node: "cp-2" })).breaks)).toEqual([
    "member.stop cp-2",
  ]);
  expect(listed((await planDrill(RKE2, serverLost, { node: "cp-2" })).breaks)).toEqual([
    "component.stop controller-manager-cp-2",
    "component.stop scheduler-cp-2",
    "component.stop apiserver-cp-2",
    "member.stop cp-2",
  ]);
});

test("a renewal restarts k3s once", async () => {
  const { breaks } = await planDrill(K3S, certificateRenewal, { node: "cp-2" });
  expect(listed(breaks).filter((line) => /stop|start/.test(line))).toEqual([
    "member.stop cp-2",
    "member.start cp-2",
  ]);
});

test("a restore resets one server, and the undo puts credentials back before any server starts", async () => {
  const { recovers, undo } = await planDrill(K3S, etcdSnapshotRestore, { from: "/given.db" });
  expect(listed(recovers).filter((line) => !line.startsWith("wait"))).toEqual([
    "snapshot.raise",
    "data.reset cp-1",
    "data.keep cp-1",
    "data.keep cp-2",
    "data.keep cp-3",
    "member.start cp-1",
    "data.rejoin cp-2",
    "data.rejoin cp-3",
  ]);
  expect([...new Set(undo.map(({ op }) => op))].slice(0, 4)).toEqual([
    "member.stop",
    "data.bringBack",
    "pki.bringBack",
    "member.start",
  ]);
});

test("a restore on machines gets as much time as its undo, even as a playbook's last step", async () => {
  const plan = await planDrill(K3S, etcdSnapshotRestore, { from: "/given.db" });
  const playbook = {
    method: [{ kind: "drill", holdMs: 5000, deadlineMs: null }],
  } as unknown as Playbook;
  expect(stepDeadline(playbook, 0, etcdSnapshotRestore, plan)).toBe(365_000);
});

test("a reset that repeats the cluster id is proved by the raft log", async () => {
  const { prove } = await planDrill(K3S, etcdSnapshotRestore, { from: "/given.db" });
  const seen = (raftIndex: number) =>
    ({ clusterId: "c1", leader: "cp-1", watcherTold: null, raftIndex }) as never;
  expect([prove(seen(5000), seen(300)).proved, prove(seen(5000), seen(5300)).proved]).toEqual([
    true,
    false,
  ]);
});
