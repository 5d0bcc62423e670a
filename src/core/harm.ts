// Types for harm: damage that a run saw, such as an outage, failed requests or lost data. Each harm
// is later settled, for example as judged by an objective or accepted by the playbook.
import type { Advised } from "../text/advised.ts";
import type { ClientPath } from "./records/client-paths.ts";

/**
 * The store of the sentinel's writes. Every other store goes by the id of its data ledger probe.
 */
export const ETCD_STORE = "etcd";

/** An entry of `spec.accept`. It has either `probe` or `lostWrites`. */
export interface Acceptance {
  readonly probe?: string | undefined;
  /** A store. */
  readonly lostWrites?: string | undefined;
  /** Name of a drill step; absent for every fault. */
  readonly step?: string | undefined;
  /** Absent for any duration, even an outage that never ends. */
  readonly upToMs?: number;
  readonly reason: string;
}

export interface Harm<Words = string> {
  readonly kind:
    | "outage"
    | "failed-requests"
    | "lost-heartbeat"
    | "broken-path"
    | "lost-data"
    | "changed-data"
    | "unfinished-check";
  /** A probe, a store, the nodes' leases, or the clients' paths. */
  readonly subject: string;
  /** Set for "broken-path". */
  readonly path?: ClientPath;
  /** The components that had no leader, such as "kube-scheduler". */
  readonly leaderless?: readonly string[];
  /** Id of the fault's step. Data is checked over the whole run, and has none. */
  readonly step?: string;
  /** All interruptions together, or the stretch of lost writes. */
  readonly durationMs: number;
  /** Failed requests, silent nodes, or lost writes. */
  readonly count: number;
  /** The probe was still failing when `recoverWithin` ran out. */
  readonly lasts?: true;
  /** Only the undo of a fault to survive ended it, so its real extent is unknown. */
  readonly untilUndo?: true;
  readonly summary: Words;
  /** The halves of a `summary` that ends with advice. Only findings read it, so it is not stored. */
  readonly parts?: Advised;
}

export interface SettledHarm<Words = string> extends Harm<Words> {
  /** "fault": the victim's own absence. "failed": no limit can allow it. */
  readonly status: "judged" | "accepted" | "fault" | "failed" | "not-judged";
  /** The objective that judged it, or the reason for accepting it. */
  readonly by?: string;
}
