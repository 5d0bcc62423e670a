// The book: the in-memory record of the numbered rows that a failover drill writes to two sites. It
// tracks which site acknowledged each row, and where each has been seen. No I/O.
import { WRITE } from "../../../core/probe.ts";
import { type DataLedgerWrite, formatRanges } from "../../databases/probes/ledger/compare.ts";
import type { LostRows } from "../core/records.ts";

/**
 * One write to one site. `n` is negative for a try at a site that customers can't reach. On the day
 * nothing would write there, so those are never counted as lost.
 */
export interface SiteWrite extends DataLedgerWrite {
  readonly site: string;
  /** Rises whenever another site is written to. */
  readonly term: number;
  isReadBack: boolean;
}

export interface Book {
  readonly writes: readonly SiteWrite[];
  readonly add: (site: string, isCounted: boolean, sentMs: number) => SiteWrite;
  readonly see: (site: string, numbers: readonly number[]) => void;
  readonly newestAt: (site: string) => SiteWrite | undefined;
  /** When the newest row that has reached the other site was sent; 0 if none has. */
  readonly lastCrossedMs: () => number;
  /**
   * When the first row that this site lacks was acknowledged; Infinity if it lacks none. Null if
   * its newest row is not the other site's.
   */
  readonly behindSinceMs: (site: string) => number | null;
  readonly listLost: (found: readonly number[]) => readonly LostRows[];
}

export function openBook(): Book {
  const writes: SiteWrite[] = [];
  const newest = new Map<string, number>();
  const newestAt = (site: string): SiteWrite | undefined => writes[(newest.get(site) ?? 0) - 1];
  let crossedMs = 0;
  return {
    writes,
    lastCrossedMs: () => crossedMs,
    newestAt,
    add: (site, isCounted, sentMs) => {
      const last = writes.at(-1);
      const term = (last?.term ?? 0) + Number(last?.site !== site);
      const n = (writes.length + 1) * (isCounted ? 1 : -1);
      const write = {
        n,
        site,
        term,
        sentMs,
        doneMs: 0,
        code: WRITE.indeterminate,
        wasUnseen: false,
        isReadBack: false,
      };
      writes.push(write);
      return write;
    },
    see: (site, numbers) => {
      for (const position of numbers.map(Math.abs)) {
        const write = writes[position - 1];
        if (write?.site === site) write.isReadBack = true;
        else crossedMs = Math.max(crossedMs, write?.sentMs ?? 0);
        newest.set(site, Math.max(position, newest.get(site) ?? 0));
      }
    },
    behindSinceMs: (site) => {
      if ((newestAt(site)?.site ?? site) === site) return null;
      for (let index = newest.get(site) ?? 0; index < writes.length; index++) {
        const write = writes[index];
        if (write?.code === WRITE.acked) return write.doneMs;
      }
      return Number.POSITIVE_INFINITY;
    },
    listLost: (found) => {
      const kept = new Set(found);
      const missing = writes.filter(({ n, code }) => code === WRITE.acked && !kept.has(n));
      return [...Map.groupBy(missing, ({ term }) => term).values()].map((all) => {
        const rows = all.filter(({ n }) => n > 0);
        const stranded = rows.filter(({ isReadBack }) => isReadBack);
        const numbers = { lost: formatRanges(rows), stranded: formatRanges(stranded) };
        return {
          site: all[0]?.site ?? "",
          fromMs: all[0]?.sentMs ?? 0,
          lost: rows.length,
          stranded: stranded.length,
          numbers,
          ...(all.length > rows.length && { afterCut: all.length - rows.length }),
        };
      });
    },
  };
}
