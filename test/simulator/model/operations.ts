// Operations on a cluster. Those that only need the Kubernetes API are the product's own code.

import { createError } from "../../../src/core/errors.ts";
import { isNodeReady } from "../../../src/core/kube/node-status.ts";
import type { Node } from "../../../src/core/kube/objects.ts";
import { type Op, type OpOf, opFacts } from "../../../src/core/operations/index.ts";
import type { KubeOp } from "../../../src/operations/kube/calls.ts";
import { performKubeOp } from "../../../src/operations/kube/ops.ts";
import { requireDrained } from "../../../src/targets/cluster/operations/upgrade/gate.ts";
import { say } from "../../../src/text/say.ts";
import { sleep } from "../../../src/util/clock.ts";
import type { Json } from "../../../src/util/json.ts";
import { flagValue } from "../../../src/util/os/flags.ts";
import { followers } from "../../support/fake-cluster.ts";
import { isAlive } from "../../support/fake-components.ts";
import { machineUp } from "../../support/fake-machines.ts";
import { performFake } from "../../support/fake-operations/index.ts";
import { openApi } from "./api.ts";
import type { Cluster } from "./cluster.ts";
import { isKubeletHeard } from "./controllers.ts";
import { damageData, markData, salvageData } from "./damage.ts";
import { awaitElection, dropUnsynced, isElecting, noteElection, USUAL_SYNC_MS } from "./etcd.ts";
import { installRelease } from "./release.ts";
import { withReceipt } from "./restarts.ts";

const OPERATION_MS = 50;
const PERSON_MS = 10_000;
const KUBEADM_MS = 150_000;
const WAIT = { everyMs: 200, limitMs: 120_000 };

const REAL_OPERATIONS: ReadonlySet<string> = new Set<KubeOp["op"]>([
  "kube.addWebhook",
  "kube.awaitRollouts",
  "kube.closeOpened",
  "kube.closeWebhooks",
  "kube.cordon",
  "kube.deleteCanaries",
  "kube.deleteNamespace",
  "kube.deletePods",
  "kube.drain",
  "kube.evictInTurn",
  "kube.labelNode",
  "kube.openUnanswered",
  "kube.openWebhooks",
  "kube.removeWebhook",
  "kube.restart",
  "kube.scale",
  "wait.apiReady",
]);

export type Perform = (op: Op, signal: AbortSignal) => Promise<Json>;

export interface Performing {
  readonly cluster: Cluster;
  readonly signal: AbortSignal;
  /** Performs a part of this operation, after which the runner may crash too. */
  readonly perform: (op: Op) => Promise<Json>;
}

/** Where the instant fakes won't do. */
const TIMED: {
  readonly [Name in Op["op"]]?: (op: OpOf<Name>, performing: Performing) => Json | Promise<Json>;
} = {
  "wait.answers": (op, { cluster, signal }) => {
    const follows = (name: string) =>
      !isElecting(cluster) && followers(cluster.etcd).some((each) => each.name === name);
    return waitFor(
      op.members,
      (name) => (op.withLeader ? follows(name) : isAlive(cluster.etcd.members.get(name))),
      signal,
    );
  },
  "wait.nodesReady": waitForNodes,
  "wait.returned": waitForNodes,
  "wait.restarted": async ({ member }, { perform }) => {
    await perform({ op: "member.start", member });
    return { afterMs: OPERATION_MS };
  },
  "disk.slow": (op, { cluster }) => setDisk(cluster, op, op.latencyMs),
  "disk.stall": (op, { cluster }) => setDisk(cluster, op, Infinity),
  "disk.fill": (op, { cluster }) => setDisk(cluster, op, USUAL_SYNC_MS),
  "disk.release": (op, { cluster }) => {
    cluster.state.disks.delete(op.node);
    return applyFake(cluster, op);
  },
  "snapshot.save": (op, { cluster }) => {
    applyFake(cluster, op);
    return { file: op.file, takenAtMonoMs: cluster.clock.monoMs() };
  },
  "upgrade.node": async (op, { cluster, signal }) => {
    await requireDrained(op.node, { kube: openApi(cluster) }, signal);
    // kubeadm takes minutes, and the shipped limit for availability counts on that.
    if (cluster.etcd.members.has(op.node)) await sleep(KUBEADM_MS, signal);
    return applyFake(cluster, op);
  },
  "member.start": (op, { cluster }) => {
    const hadQuorum = cluster.etcd.leader !== null;
    if (cluster.etcd.members.get(op.member)?.running === false) {
      const quota = flagValue(op.extraArgs ?? [], "quota-backend-bytes");
      if (quota === undefined) cluster.state.quotas.delete(op.member);
      else cluster.state.quotas.set(op.member, Number(quota));
    }
    const evidence = applyFake(cluster, op);
    if (!hadQuorum) cluster.state.election.endsAtMs += cluster.traits.replayMs;
    return evidence;
  },
  "node.power": (op, { cluster }) => {
    const evidence = applyFake(cluster, op);
    if (cluster.machines.all.get(op.node)?.power === "stopped") dropUnsynced(cluster, op.node);
    return evidence;
  },
  "data.restore": async (op, { cluster, signal }) => {
    await sleep(cluster.traits.restoreMs, signal);
    return applyFake(cluster, op);
  },
  "data.bringBack": putBack,
  "pki.bringBack": putBack,
  "release.change": installRelease,
  "data.mark": markData,
  "data.damage": damageData,
  "data.salvage": salvageData,
  "data.discardCopy": ({ member }, { cluster }) => cluster.state.marks.delete(member),
  "node.run": (op, { cluster }) => {
    const evidence = applyFake(cluster, op);
    // The exit codes of `systemctl is-active`, which the shipped playbook checks.
    machineUp(cluster, op.node).commands.set(op.tag, { before: 0, now: 3, wasSeen: false });
    return evidence;
  },
  "kube.rebuildFromGit": (op, { cluster }) => {
    for (const { resource, object } of [...cluster.plane.kept.values()].flat())
      if (resource !== "pods") cluster.kube.put(resource, object);
    return applyFake(cluster, op);
  },
};

export async function performOn(op: Op, performing: Performing): Promise<Json> {
  const { cluster, signal } = performing;
  await sleep(opFacts(op).role === "prompt" ? PERSON_MS : OPERATION_MS, signal);
  if (op.op.startsWith("etcd.")) await awaitElection(cluster, signal);
  if (REAL_OPERATIONS.has(op.op))
    return await performKubeOp(op as KubeOp, { kube: openApi(cluster) }, signal);
  const timed = TIMED[op.op] as ((op: Op, performing: Performing) => Promise<Json>) | undefined;
  return timed === undefined ? applyFake(cluster, op) : await timed(op, performing);
}

export function applyFake(cluster: Cluster, op: Op): Json {
  const { etcd, plane, machines } = cluster;
  const evidence = performFake(op, etcd, plane, { machines, plane, cluster: etcd });
  noteElection(
    cluster,
    op.op === "etcd.moveLeader" || (op.op === "member.stop" && op.how === "term"),
  );
  cluster.react();
  return evidence;
}

function putBack(op: OpOf<"data.bringBack" | "pki.bringBack">, { cluster }: Performing): Json {
  return withReceipt(cluster, op, () => applyFake(cluster, op));
}

function setDisk(
  cluster: Cluster,
  op: OpOf<"disk.slow" | "disk.stall" | "disk.fill">,
  syncMs: number,
): Json {
  cluster.state.disks.set(op.node, { tag: op.tag, syncMs });
  return applyFake(cluster, op);
}

async function waitForNodes(
  { nodes }: OpOf<"wait.nodesReady" | "wait.returned">,
  { cluster, signal }: Performing,
): Promise<Json> {
  const isReady = (name: string) =>
    cluster.kube
      .all<Node>("nodes")
      .some((node) => node.metadata.name === name && isNodeReady(node));
  const { tookMs } = await waitFor(
    nodes,
    (name) => isKubeletHeard(cluster, name) && isReady(name),
    signal,
  );
  return { ready: nodes, order: nodes.map((name) => ({ what: "node", name, afterMs: tookMs })) };
}

async function waitFor(
  names: readonly string[],
  isReady: (name: string) => boolean,
  signal: AbortSignal,
) {
  for (let tookMs = 0; tookMs < WAIT.limitMs; tookMs += WAIT.everyMs) {
    if (names.every(isReady)) return { tookMs };
    await sleep(WAIT.everyMs, signal);
  }
  throw createError("TIMED_OUT", say`${names.join(", ")} are not ready`);
}
