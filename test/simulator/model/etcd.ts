// etcd as its clients see it: elections take time, and a write needs a quorum.
import type { PeerReading } from "../../../src/core/etcd/links.ts";
import { areApart, type Pair } from "../../../src/core/etcd/partition.ts";
import { SAMPLE, type SampleCode } from "../../../src/core/probe.ts";
import type { ClusterView } from "../../../src/core/target/view.ts";
import { sleep } from "../../../src/util/clock.ts";
import { seededRandom } from "../../../src/util/random.ts";
import { followers, leaderData, member } from "../../support/fake-cluster.ts";
import { clusterView } from "../../support/memory-target.ts";
import type { Cluster } from "./cluster.ts";

export const USUAL_SYNC_MS = 2;
const HANDOVER_MS = 100;

/** The fake picks a leader at once. Clients see it only when the election has ended. */
export function noteElection(
  { etcd: { term }, state, clock, seed, traits }: Cluster,
  isHandover = false,
): void {
  if (term === state.election.term) return;
  const tookMs =
    isHandover && traits.handsOver
      ? HANDOVER_MS
      : traits.electionTimeoutMs * (1 + seededRandom(seed + term)());
  state.election = { term, endsAtMs: clock.monoMs() + Math.round(tookMs) };
}

export function isElecting({ state, clock }: Cluster): boolean {
  return clock.monoMs() < state.election.endsAtMs;
}

export async function awaitElection(cluster: Cluster, signal: AbortSignal): Promise<void> {
  while (isElecting(cluster))
    await sleep(cluster.state.election.endsAtMs - cluster.clock.monoMs(), signal);
}

export function viewEtcd(cluster: Cluster): ClusterView {
  const view = clusterView(cluster.etcd);
  const members = view.members.map((each, index) => ({
    ...each,
    peerUrl: `https://${cluster.network}.${index + 1}:2380`,
  }));
  if (!isElecting(cluster)) return { ...view, members };
  return {
    ...view,
    leader: null,
    members: members.map((each) => ({ ...each, believesLeader: null })),
  };
}

/** etcd's own count of peers misses every cut, as it does for the first minutes. */
export function readPeers({ etcd }: Cluster, names: readonly string[]): readonly PeerReading[] {
  const cuts = etcd.links.filter(({ cut }) => cut).map(({ from, to }): Pair => [from, to]);
  return names.flatMap((from) =>
    names
      .filter((to) => to !== from)
      .map((to) => ({
        from,
        to,
        connects: !etcd.separated(from, to) && !areApart(cuts, from, to),
        isActive: true,
      })),
  );
}

export function hasAlarm({ etcd }: Cluster): boolean {
  return [...etcd.alarms.values()].some(({ size }) => size > 0);
}

/** The answer that a request to this member would get now. */
export function askMember(
  cluster: Cluster,
  name: string,
  request: "status" | "read" | "write",
): SampleCode {
  const asked = member(cluster.etcd, name);
  if (!asked.running) return SAMPLE.refused;
  if (asked.paused) return SAMPLE.deadline;
  if (request === "status") return SAMPLE.ok;
  if (isElecting(cluster) || !followers(cluster.etcd).includes(asked)) return SAMPLE.deadline;
  if (asked.data?.list.get(name)?.learner === true) return SAMPLE.other;
  return request === "write" && hasAlarm(cluster) ? SAMPLE.other : SAMPLE.ok;
}

/** A write waits for the slowest member of the fastest quorum. */
export function commitMs({ etcd, state }: Cluster): number {
  const times = [...etcd.members.keys()].map((name) => {
    const link = etcd.links.find(({ from, to }) => from === etcd.leader && to === name);
    return (state.disks.get(name)?.syncMs ?? USUAL_SYNC_MS) + 2 * (link?.delayMs ?? 0);
  });
  return times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;
}

/** The member's disk forgets the newest writes that it had acknowledged. */
export function dropUnsynced({ etcd, traits }: Cluster, name: string): void {
  const data = etcd.members.get(name)?.data;
  if (data == null) return;
  data.revision -= traits.unsyncedWrites;
  for (const [key, revision] of data.modRevisions)
    if (revision > data.revision) data.kv.delete(key);
}

/** Stores a key on every member that follows the leader, and returns its revision. */
export function commit({ etcd }: Cluster, key: string, value: string): number {
  const revision = leaderData(etcd).revision + 1;
  for (const { data } of followers(etcd)) {
    if (data === null) continue;
    data.kv.set(key, value);
    data.modRevisions.set(key, revision);
    data.revision = revision;
  }
  return revision;
}
