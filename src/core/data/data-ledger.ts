// Numbered rows that a probe writes to the user's own data, and what became of them.
import type { FromMessage } from "../records/recorded.ts";

const TYPES: ReadonlySet<string> = new Set(["postgres-ledger", "mysql-ledger", "command-ledger"]);

export function isLedgerProbe(type: string): boolean {
  return TYPES.has(type);
}

export type Replication = "synchronous" | "semi-synchronous" | "asynchronous";

export interface LedgerCheck extends FromMessage {
  readonly probe: string;
  readonly everyMs: number;
  /** As the database was set before the first fault; null where it doesn't tell. */
  readonly replication: Replication | null;
  /** False: the rows could not be read, so nothing counts as lost. */
  readonly complete: boolean;
  readonly problem: string | null;
  readonly acked: number;
  /** Never sent, or refused as read-only. */
  readonly failed: number;
  /** No acknowledgement: written or not. */
  readonly indeterminate: number;
  /** Present without an acknowledgement. */
  readonly landed: number;
  /** Acknowledged and absent. */
  readonly lost: number;
  /** From the first lost acknowledgement to the last, plus one interval. */
  readonly lostMs: number;
  readonly doubled: number;
  /** Stored before a row that was acknowledged before they were sent. */
  readonly reordered: number;
  /** Not seen by a read right after their acknowledgement, though they are there. */
  readonly stale: number;
  /** The rows' numbers, as "1-40, 52". */
  readonly numbers: Readonly<Record<"acked" | "lost" | "doubled" | "reordered", string>>;
}

/** Over etcd's sentinel and all ledgers; null when none was read back. */
export function lostWrites({
  data,
  ledgers = [],
}: {
  readonly data: Pick<LedgerCheck, "complete" | "lost"> | null;
  readonly ledgers?: readonly LedgerCheck[];
}): number | null {
  const checks = [data, ...ledgers].flatMap((check) => (check?.complete === true ? [check.lost] : []));
  return checks.length === 0 ? null : checks.reduce((sum, lost) => sum + lost);
}
