// Journals each change of the etcd leader and the control plane's lease holders, for the report's
// chart and to show a lost quorum.
import type { ClusterView } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { appendIfPossible } from "../acts.ts";

/** A poll this late (five fast polls' time) leaves the preceding period unobserved. */
const BLIND_MS = 800;
const ETCD = "etcd";

export interface LeaderSightings {
  /** Records a poll that began at `atMs`, normally `everyMs` after the previous one. */
  readonly see: (
    view: Pick<ClusterView, "members" | "leader" | "kube">,
    atMs: number,
    everyMs: number,
  ) => void;
  /** Journals the time at which the current holders were last seen. */
  readonly end: () => void;
}

interface Leadership {
  readonly holder: string | null;
  readonly term: number | null;
  readonly leaderless?: readonly string[];
}

/**
 * Journals `leader.seen` at the first poll, at each change, at gaps between polls and at the end.
 */
export function leaderSightings(journal: Journal): LeaderSightings {
  const known = new Map<string, Leadership>();
  let lastMs: number | null = null;
  const write = (of: string, sight: Leadership, atMs: number): void =>
    appendIfPossible(journal, { type: "leader.seen", data: { of, ...sight, atMs } });
  /** Ends all known spans at `atMs`, claiming nothing about the time after. */
  const closeSpans = (atMs: number): void => {
    for (const [of, sight] of known)
      if (isKnown(sight)) write(of, { holder: null, term: null }, atMs);
    known.clear();
  };
  return {
    see: (view, atMs, everyMs) => {
      if (lastMs !== null && atMs - lastMs > everyMs + BLIND_MS) closeSpans(lastMs);
      lastMs = atMs;
      for (const [of, sight] of readLeaders(view)) {
        const before = known.get(of);
        if (before !== undefined && isSame(before, sight)) continue;
        known.set(of, sight);
        if (before !== undefined || isKnown(sight)) write(of, sight, atMs);
      }
    },
    end: () => {
      if (lastMs !== null) closeSpans(lastMs);
    },
  };
}

function isKnown({ holder, leaderless }: Leadership): boolean {
  return holder !== null || leaderless !== undefined;
}

function isSame(a: Leadership, b: Leadership): boolean {
  return (
    a.holder === b.holder && a.term === b.term && a.leaderless?.join() === b.leaderless?.join()
  );
}

function readLeaders({
  members,
  leader,
  kube,
}: Pick<ClusterView, "members" | "leader" | "kube">): ReadonlyMap<string, Leadership> {
  const term = members.find(({ name }) => name === leader)?.term ?? null;
  const leaderless = members
    .filter(
      ({ answers, learner, believesLeader }) => answers && !learner && believesLeader === null,
    )
    .map(({ name }) => name);
  const ofEtcd: Leadership =
    leader === null
      ? { holder: null, term: null, ...(leaderless.length > 0 && { leaderless }) }
      : { holder: leader, term };
  const sights = new Map([[ETCD, ofEtcd]]);
  // Lease holders are unknown while no API server responds.
  for (const role of kube?.leases.length === 0
    ? (["controller-manager", "scheduler"] as const)
    : [])
    sights.set(role, { holder: null, term: null });
  for (const { role, holder, transitions } of kube?.leases ?? [])
    sights.set(role, { holder, term: holder === null ? null : transitions });
  return sights;
}
