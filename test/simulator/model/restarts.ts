// Receipts of undos, and the start times of processes.
import { type Op, type OpOf, opSubject } from "../../../src/core/operations/index.ts";
import type { PutBack, RestartReader } from "../../../src/core/target/restarts.ts";
import type { Json } from "../../../src/util/json.ts";
import { member } from "../../support/fake-cluster.ts";
import { machineUp } from "../../support/fake-machines.ts";
import type { Cluster } from "./cluster.ts";

type PutBackOp = OpOf<"data.bringBack" | "pki.bringBack">;

function listProcesses({ etcd, plane }: Cluster) {
  return [...etcd.members.values(), ...plane.components.values()];
}

export function noteStarts(cluster: Cluster): void {
  const { starts } = cluster.state;
  for (const { name, pid } of listProcesses(cluster))
    if (starts.get(name)?.pid !== pid) starts.set(name, { pid, atMs: cluster.clock.monoMs() });
}

function receiptName(op: PutBackOp): string {
  return `${op.op} ${opSubject(op)} ${op.tag}`;
}

/** Throws if the machine is off. */
function isPending(cluster: Cluster, op: PutBackOp): boolean {
  const { pki, pkiAsides } = machineUp(cluster, opSubject(op));
  return op.op === "data.bringBack"
    ? member(cluster.etcd, op.member).asides.has(op.tag)
    : (pkiAsides.get(op.tag) ?? pki) !== pki;
}

export function withReceipt(cluster: Cluster, op: PutBackOp, putBack: () => Json): Json {
  const { receipts } = cluster.state;
  const changes = isPending(cluster, op);
  const evidence = putBack();
  if (changes) receipts.set(receiptName(op), cluster.clock.monoMs());
  else if (!receipts.has(receiptName(op))) receipts.set(receiptName(op), -Infinity);
  return evidence;
}

export function restartReader(cluster: Cluster): RestartReader {
  const { receipts, starts } = cluster.state;
  const readPutBack = (op: PutBackOp): PutBack => {
    const sinceMs = receipts.get(receiptName(op));
    if (isPending(cluster, op)) return { status: "pending" };
    if (sinceMs === undefined) return { status: "unknown" };
    return { status: "back", sinceMs, ...("node" in op && { node: op.node }) };
  };
  const readProcess = (op: Op) => {
    const name = opSubject(op);
    const node = name.replace(/^(apiserver|controller-manager|scheduler)-/, "");
    const runs = listProcesses(cluster).some((each) => each.name === name && each.running);
    return runs ? [{ node, startedAtMs: starts.get(name)?.atMs ?? -Infinity }] : [];
  };
  return {
    read: async (putBacks, stops) => ({
      putBacks: putBacks.map((op) => readPutBack(op as PutBackOp)),
      processes: stops.flatMap(readProcess),
    }),
    removeReceipts: async (tag) => {
      for (const name of receipts.keys())
        if (tag === null || name.endsWith(` ${tag}`)) receipts.delete(name);
    },
  };
}
