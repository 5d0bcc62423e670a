// An in-memory etcd cluster: processes, data folders, member list, keys and links. It has just
// enough raft to find the leader and the state after a restart, restore or replacement, with no
// timing or concurrency.

import { createHash } from "node:crypto";
import type { KeyEvent } from "../../src/core/etcd/key-history.ts";

export interface FakeData {
  clusterId: string;
  memberId: string;
  /** Member list as this member knows it. */
  list: Map<string, { id: string; learner: boolean }>;
  kv: Map<string, string>;
  /** Only of the keys whose writer compares them. */
  readonly modRevisions: Map<string, number>;
  revision: number;
  compactRevision: number;
  /** Changes by the application. All other revisions count as Firedrill's own writes. */
  history?: readonly KeyEvent[];
  /** Values changed behind etcd's back, by key. */
  flipped: Map<string, string>;
}

export interface FakeMember {
  readonly name: string;
  running: boolean;
  paused: boolean;
  pid: number;
  data: FakeData | null;
  readonly asides: Map<string, FakeData>;
}

export interface FakeLink {
  readonly from: string;
  readonly to: string;
  cut: boolean;
  delayMs: number;
  jitterMs: number;
  rateBytes: number;
  blocked: number;
  carriedBytes: number;
}

export interface FakeCluster {
  readonly members: Map<string, FakeMember>;
  readonly links: FakeLink[];
  /** By node. */
  readonly diskFaults: Set<string>;
  readonly alarms: Map<string, Set<string>>;
  readonly files: Map<string, FakeData>;
  /** Whether packet filter rules between two members' machines hold back peer traffic. */
  separated: (a: string, b: string) => boolean;
  /** Flags that `command.run` toggles: ["set", x], ["unset", x], ["has", x]. */
  readonly switches: Set<string>;
  leader: string | null;
  term: number;
  nextId: number;
}

/** A healthy cluster of `count` members, the first leading, with a few keys. */
export function fakeCluster(count: number, prefix = "m"): FakeCluster {
  const names = Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);
  const list = new Map(names.map((name) => [name, { id: `${name}-old`, learner: false }]));
  const kv = new Map([
    ["/app/a", "1"],
    ["/app/b", "2"],
  ]);
  const members = names.map((name, index): [string, FakeMember] => [
    name,
    {
      name,
      running: true,
      paused: false,
      pid: 100 + index,
      data: cloneData({
        clusterId: "c-old",
        memberId: `${name}-old`,
        list,
        kv,
        modRevisions: new Map(),
        revision: 7,
        compactRevision: 0,
        flipped: new Map(),
      }),
      asides: new Map(),
    },
  ]);
  const links = names.flatMap((from) =>
    names
      .filter((to) => to !== from)
      .map(
        (to): FakeLink => ({
          from,
          to,
          cut: false,
          delayMs: 0,
          jitterMs: 0,
          rateBytes: 0,
          blocked: 0,
          carriedBytes: 1000,
        }),
      ),
  );
  return {
    members: new Map(members),
    links,
    diskFaults: new Set(),
    alarms: new Map(),
    files: new Map(),
    separated: () => false,
    switches: new Set(),
    leader: names[0] ?? null,
    term: 2,
    nextId: 1000,
  };
}

export function cloneData(data: FakeData): FakeData {
  return {
    ...data,
    list: new Map([...data.list].map(([name, entry]) => [name, { ...entry }])),
    kv: new Map(data.kv),
    modRevisions: new Map(data.modRevisions),
    flipped: new Map(data.flipped),
  };
}

export function member(cluster: FakeCluster, name: string): FakeMember {
  const found = cluster.members.get(name);
  if (found === undefined) throw new Error(`the fake has no member "${name}"`);
  return found;
}

/**
 * Elects a member that reaches a quorum of its own list, preferring the old leader, and lets its
 * followers catch up.
 */
export function settle(cluster: FakeCluster): void {
  const able = [...cluster.members.values()].filter(
    (candidate) => reaches(cluster, candidate) >= quorum(candidate),
  );
  const best =
    able.find(({ name }) => name === cluster.leader) ??
    able.toSorted((a, b) => (b.data?.revision ?? 0) - (a.data?.revision ?? 0))[0];
  if (best !== undefined && best.name !== cluster.leader) cluster.term += 1;
  cluster.leader = best?.name ?? null;
  if (best?.data == null) return;
  for (const follower of followers(cluster)) {
    if (follower === best || follower.data === null) continue;
    const { flipped, memberId } = follower.data;
    follower.data = {
      ...cloneData(best.data),
      memberId,
      flipped: new Map([...flipped].filter(([key]) => best.data?.kv.has(key) === true)),
    };
  }
}

/** Members, the leader included, that the leader reaches and that belong to its cluster. */
export function followers(cluster: FakeCluster): readonly FakeMember[] {
  const leader = cluster.leader === null ? undefined : cluster.members.get(cluster.leader);
  if (leader === undefined) return [];
  return [...cluster.members.values()].filter((other) => isConnected(cluster, leader, other));
}

function quorum(candidate: FakeMember): number {
  const voters = [...(candidate.data?.list.values() ?? [])].filter(
    (entry) => !entry.learner,
  ).length;
  return Math.floor(voters / 2) + 1;
}

function reaches(cluster: FakeCluster, candidate: FakeMember): number {
  if (candidate.data?.list.get(candidate.name)?.learner !== false) return 0;
  const list = candidate.data.list;
  return [...cluster.members.values()].filter(
    (other) => list.get(other.name)?.learner === false && isConnected(cluster, candidate, other),
  ).length;
}

function isConnected(cluster: FakeCluster, a: FakeMember, b: FakeMember): boolean {
  if (!a.running || a.paused || !b.running || b.paused || a.data === null || b.data === null)
    return false;
  if (a.data.clusterId !== b.data.clusterId || a.data.list.get(b.name)?.id !== b.data.memberId)
    return false;
  if (a === b) return true;
  if (cluster.separated(a.name, b.name)) return false;
  return !cluster.links.some(
    (link) =>
      link.cut &&
      ((link.from === a.name && link.to === b.name) ||
        (link.from === b.name && link.to === a.name)),
  );
}

/** The data of the leader; throws as etcd would without one. */
export function leaderData(cluster: FakeCluster): FakeData {
  const data = cluster.leader === null ? null : (cluster.members.get(cluster.leader)?.data ?? null);
  if (data === null) throw new Error("etcdserver: no leader");
  return data;
}

/** Sorts pairs by their first element. */
export function byKey(
  a: readonly [string, ...unknown[]],
  b: readonly [string, ...unknown[]],
): number {
  return a[0] < b[0] ? -1 : 1;
}

/** Equal for equal key spaces. */
export function hashKeySpace(data: FakeData): string {
  const pairs = [...data.kv]
    .map(([key, value]) => [key, data.flipped.get(key) ?? value] as const)
    .toSorted(byKey);
  return createHash("sha256").update(JSON.stringify(pairs)).digest("hex").slice(0, 8);
}

/**
 * The state that an undo must restore exactly. Omits values that only move forward or are
 * arbitrary: revision, compaction, term, leader, pid. `ids` includes member IDs, which change when
 * a member is replaced.
 */
export function restorableState(cluster: FakeCluster, options: { readonly ids: boolean }): unknown {
  const id = (value: string): string => (options.ids ? value : "id");
  const data = (one: FakeData | null): unknown =>
    one === null
      ? null
      : {
          clusterId: one.clusterId,
          memberId: id(one.memberId),
          list: [...one.list]
            .map(([name, entry]) => [name, id(entry.id), entry.learner] as const)
            .toSorted(byKey),
          kv: [...one.kv].toSorted(byKey),
          flipped: [...one.flipped].toSorted(byKey),
        };
  return {
    members: [...cluster.members.values()].map((one) => ({
      name: one.name,
      running: one.running,
      paused: one.paused,
      data: data(one.data),
      asides: [...one.asides.keys()].toSorted(),
    })),
    links: cluster.links.map(({ from, to, cut, delayMs, jitterMs, rateBytes }) => ({
      from,
      to,
      cut,
      delayMs,
      jitterMs,
      rateBytes,
    })),
    alarms: [...cluster.alarms]
      .map(([name, raised]) => [name, [...raised].toSorted()])
      .filter(([, raised]) => raised?.length !== 0),
    diskFaults: [...cluster.diskFaults],
    files: [...cluster.files.keys()].toSorted(),
    switches: [...cluster.switches].toSorted(),
  };
}

/** Whether members that are not part of the leader's cluster have a quorum of their own. */
export function hasSecondCluster(cluster: FakeCluster): boolean {
  if (cluster.leader === null) return false;
  const { clusterId, list } = leaderData(cluster);
  return [...cluster.members.values()].some(
    (one) =>
      reaches(cluster, one) >= quorum(one) &&
      (one.data?.clusterId !== clusterId || list.get(one.name)?.id !== one.data.memberId),
  );
}
