import { createError } from "../../../src/core/errors.ts";
import { keptTag, restoredTag } from "../../../src/core/etcd/kept-data.ts";
import type { dataOperations, resetOperations } from "../../../src/core/operations/data.ts";
import type { OpOf } from "../../../src/core/operations/index.ts";
import { say } from "../../../src/text/say.ts";
import type { Json } from "../../../src/util/json.ts";
import { cloneData, type FakeCluster, type FakeMember, member } from "../fake-cluster.ts";
import { type Fakes, type FakeWorld, memberData } from "./world.ts";

export const dataFakes: Fakes<typeof dataOperations> = {
  "data.setAside": keepAside,
  "data.copyAside": keepAside,
  "data.bringBack": (op, { cluster }) => {
    const one = stoppedMember(cluster, op);
    const aside = one.asides.get(op.tag);
    if (aside === undefined) return { nothing: true };
    one.asides.delete(op.tag);
    one.data = aside;
    return { back: op.tag };
  },
  "data.discardAside": (op, { cluster }) => ({
    discarded: member(cluster, op.member).asides.delete(op.tag),
  }),
  "data.keep": ({ member: name, tag }, world) => retag(world, name, tag, keptTag(tag)),
  "data.release": (op, world) => {
    if (!member(world.cluster, op.member).asides.has(keptTag(op.tag))) return { nothing: true };
    stoppedMember(world.cluster, op);
    if (op.keepsRestored)
      keepAside({ op: "data.setAside", member: op.member, tag: restoredTag(op.tag) }, world);
    return retag(world, op.member, keptTag(op.tag), op.tag);
  },
  "data.flip": (op, { cluster }) => {
    stoppedMember(cluster, op);
    const data = memberData(cluster, op.member);
    const hits = [...data.kv].filter(([, value]) => value.includes(op.marker));
    if (hits.length === 0) throw new Error("the marker is not in the file");
    for (const [key] of hits) data.flipped.set(key, "flipped");
    return { flipped: hits.length };
  },
  "data.restore": (op, { cluster }) => {
    const one = stoppedMember(cluster, op);
    const saved = cluster.files.get(op.snapshot);
    if (saved === undefined) throw createError("SNAPSHOT_INVALID", say`no file "${op.snapshot}"`);
    if (one.data !== null) throw new Error("the data folder is not empty");
    const id = (name: string): string => `${name}-${op.token}`;
    one.data = {
      ...cloneData(saved),
      clusterId: `c-${op.token}`,
      memberId: id(op.member),
      list: new Map(op.members.map((name) => [name, { id: id(name), learner: false }])),
      revision: saved.revision + op.bumpRevision,
      compactRevision: op.markCompacted ? saved.revision + op.bumpRevision : saved.compactRevision,
    };
    return { restored: op.member };
  },
};

export const resetFakes: Fakes<typeof resetOperations> = {
  "data.reset": ({ member: name, snapshot }, { perform }) =>
    perform({
      op: "data.restore",
      member: name,
      members: [name],
      snapshot,
      token: "reset",
      bumpRevision: 0,
      markCompacted: false,
    }),
  "data.rejoin": (op, { cluster, perform }) => {
    if (member(cluster, op.member).running) return { already: true };
    if (member(cluster, op.member).data !== null) throw new Error("the data folder is not empty");
    perform({ op: "etcd.memberAdd", member: op.member, learner: true });
    perform({ op: "member.start", member: op.member, joining: true });
    return perform({ op: "etcd.memberPromote", member: op.member });
  },
};

function retag({ cluster, machines }: FakeWorld, name: string, from: string, to: string): Json {
  const move = <T>(copies: Map<string, T> | undefined): boolean => {
    const copy = copies?.get(from);
    if (copy !== undefined) copies?.set(to, copy);
    return copies?.delete(from) === true;
  };
  move(machines?.all.get(name)?.pkiAsides);
  return { renamed: move(member(cluster, name).asides) };
}

function keepAside(op: OpOf<"data.setAside" | "data.copyAside">, { cluster }: FakeWorld): Json {
  const one = stoppedMember(cluster, op);
  if (one.data === null) return { already: one.asides.has(op.tag) };
  if (one.asides.has(op.tag)) throw new Error(`${op.member} already has an aside ${op.tag}`);
  one.asides.set(op.tag, cloneData(one.data));
  if (op.op === "data.setAside") one.data = null;
  return { aside: op.tag };
}

function stoppedMember(
  cluster: FakeCluster,
  op: { readonly op: string; readonly member: string },
): FakeMember {
  const one = member(cluster, op.member);
  if (one.running) throw new Error(`${op.op}: ${op.member} is running`);
  return one;
}
