// Who leads etcd and who holds the control plane's leases, written down at each change: the report draws it from there.
import type { ClusterView } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { appendIfPossible } from "../acts.ts";

/** A look that is later than it should be by this much, ms, saw nothing of what was before it: five close looks. */
const BLIND_MS = 800;
const ETCD = "etcd";

export interface LeaderSightings {
  /** Takes in a look that began at `atMs`, `everyMs` after the one before it if all went well. */
  readonly see: (view: Pick<ClusterView, "members" | "leader" | "kube">, atMs: number, everyMs: number) => void;
  /** Writes down until when the last ones were seen. */
  readonly end: () => void;
}

interface Sight {
  readonly holder: string | null;
  readonly term: number | null;
}

/** Journals `leader.seen` at the first look, at each change, where looks were missing, and at the end. */
export function leaderSightings(journal: Journal): LeaderSightings {
  const known = new Map<string, Sight>();
  let lastMs: number | null = null;
  const write = (of: string, { holder, term }: Sight, atMs: number): void =>
    appendIfPossible(journal, { type: "leader.seen", data: { of, holder, term, atMs } });
  /** Until `atMs` it was so; of what comes after nothing is claimed. */
  const letGo = (atMs: number): void => {
    for (const [of, { holder }] of known) if (holder !== null) write(of, { holder: null, term: null }, atMs);
    known.clear();
  };
  return {
    see: (view, atMs, everyMs) => {
      if (lastMs !== null && atMs - lastMs > everyMs + BLIND_MS) letGo(lastMs);
      lastMs = atMs;
      for (const [of, sight] of sightsIn(view)) {
        const before = known.get(of);
        if (before?.holder === sight.holder && before.term === sight.term) continue;
        known.set(of, sight);
        if (before !== undefined || sight.holder !== null) write(of, sight, atMs);
      }
    },
    end: () => {
      if (lastMs !== null) letGo(lastMs);
    },
  };
}

function sightsIn({ members, leader, kube }: Pick<ClusterView, "members" | "leader" | "kube">): ReadonlyMap<string, Sight> {
  const term = members.find(({ name }) => name === leader)?.term ?? null;
  const sights = new Map<string, Sight>([[ETCD, { holder: leader, term: leader === null ? null : term }]]);
  // No API server answers: who holds a lease cannot be told.
  for (const role of kube?.leases.length === 0 ? (["controller-manager", "scheduler"] as const) : [])
    sights.set(role, { holder: null, term: null });
  for (const { role, holder, transitions } of kube?.leases ?? []) sights.set(role, { holder, term: holder === null ? null : transitions });
  return sights;
}
