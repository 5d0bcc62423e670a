import { createError } from "../../../src/core/errors.ts";
import { forceNewCluster } from "../../../src/core/operations/builders.ts";
import type { etcdOperations } from "../../../src/core/operations/etcd.ts";
import type { Op, OpOf } from "../../../src/core/operations/index.ts";
import { say } from "../../../src/text/say.ts";
import type { Json } from "../../../src/util/json.ts";
import { type FakeCluster, type FakeData, followers, leaderData, member } from "../fake-cluster.ts";
import type { Fakes, FakeWorld } from "./world.ts";

export const etcdFakes: Fakes<typeof etcdOperations> = {
  "wait.answers": (op, { cluster }) => {
    const silent = op.members.filter(
      (name) => !member(cluster, name).running || member(cluster, name).paused,
    );
    if (silent.length > 0) throw createError("TIMED_OUT", say`${silent.join(", ")} do not answer`);
    const astray = op.members.filter(
      (name) => !followers(cluster).some((follower) => follower.name === name),
    );
    if (op.withLeader && astray.length > 0)
      throw createError("TIMED_OUT", say`${astray.join(", ")} have no leader`);
    return { members: op.members };
  },
  "etcd.moveLeader": (op, { cluster }) => {
    requireLeader(cluster);
    if (op.to !== cluster.leader) Object.assign(cluster, { leader: op.to, term: cluster.term + 1 });
    return { to: op.to };
  },
  "etcd.put": (op, { cluster }) => {
    const data = leaderData(cluster);
    if (hasAlarm(cluster)) throw new Error("mvcc: database space exceeded");
    data.kv.set(op.key, op.value);
    data.revision += 1;
    return { revision: data.revision };
  },
  "etcd.deletePrefix": (op, { cluster }) => {
    const data = leaderData(cluster);
    const gone = [...data.kv.keys()].filter((key) => key.startsWith(op.prefix));
    for (const key of gone) {
      data.kv.delete(key);
      data.flipped.delete(key);
    }
    if (gone.length > 0) data.revision += 1;
    return { deleted: gone.length };
  },
  "etcd.fill": (op, { cluster }) => {
    const data = leaderData(cluster);
    data.kv.set(`${op.prefix}1`, "x");
    data.revision += 1;
    for (const one of followers(cluster)) memberAlarms(cluster, one.name).add("NOSPACE");
    return { keys: 1 };
  },
  "etcd.compact": (_op, { cluster }) => {
    const data = leaderData(cluster);
    data.compactRevision = data.revision;
    return { revision: data.revision };
  },
  "etcd.defrag": (op, { cluster }) => {
    requireLeader(cluster);
    if (!member(cluster, op.member).running) throw new Error(`${op.member} is not running`);
    return { member: op.member, beforeBytes: 2, afterBytes: 1 };
  },
  "etcd.disarm": (op, { cluster }) => {
    requireLeader(cluster);
    for (const names of cluster.alarms.values()) names.delete(op.alarm);
    return {};
  },
  "etcd.memberRemove": (op, { cluster }) => {
    const data = leaderData(cluster);
    return { removed: data.list.delete(op.member) };
  },
  "etcd.memberAdd": (op, { cluster }) => {
    const data = leaderData(cluster);
    if (!data.list.has(op.member))
      data.list.set(op.member, { id: `${op.member}-${cluster.nextId++}`, learner: op.learner });
    return { id: data.list.get(op.member)?.id ?? null };
  },
  "etcd.memberPromote": (op, { cluster }) => promote(cluster, leaderData(cluster), op.member),
  "etcd.revive": ({ member: name, others }, { cluster, perform }) => {
    if (cluster.leader !== null) return { already: true };
    if (others.some((other) => member(cluster, other).running))
      throw createError("TIMED_OUT", say`${name} have no leader`);
    perform({ op: "member.stop", member: name, how: "term" });
    for (const op of forceNewCluster(name)) perform(op);
    return { forced: name };
  },
  "etcd.reinstate": (op, { cluster, perform }) =>
    reinstate(cluster, leaderData(cluster), op, perform),
};

function requireLeader(cluster: FakeCluster): void {
  leaderData(cluster);
}

function promote(cluster: FakeCluster, data: FakeData, name: string): Json {
  const entry = data.list.get(name);
  if (entry === undefined) throw new Error(`${name} is not in the member list`);
  if (!followers(cluster).some((one) => one.name === name))
    throw new Error("can only promote a learner member which is in sync with leader");
  entry.learner = false;
  return { promoted: name };
}

function reinstate(
  cluster: FakeCluster,
  data: FakeData,
  op: OpOf<"etcd.reinstate">,
  perform: FakeWorld["perform"],
): Json {
  const steps: readonly Op[] =
    data.list.get(op.member)?.id === op.oldId
      ? [
          ...(member(cluster, op.member).asides.has(op.tag)
            ? [{ op: "member.stop" as const, member: op.member, how: "kill" as const }]
            : []),
          ...(member(cluster, op.member).running
            ? []
            : [{ op: "data.bringBack" as const, member: op.member, tag: op.tag }]),
          { op: "member.start", member: op.member },
        ]
      : [
          { op: "etcd.memberAdd", member: op.member, learner: true },
          { op: "member.start", member: op.member, joining: true },
          { op: "etcd.memberPromote", member: op.member },
          { op: "data.discardAside", member: op.member, tag: op.tag },
        ];
  for (const step of steps) perform(step);
  return { member: op.member };
}

function memberAlarms(cluster: FakeCluster, name: string): Set<string> {
  const found = cluster.alarms.get(name) ?? new Set<string>();
  cluster.alarms.set(name, found);
  return found;
}

function hasAlarm(cluster: FakeCluster): boolean {
  return [...cluster.alarms.values()].some((names) => names.size > 0);
}
