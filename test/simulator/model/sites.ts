// PostgreSQL at two sites, and the name that sends customers to one of them.
import type { Pool } from "../../../src/features/databases/clients/pool.ts";
import { sleep } from "../../../src/util/clock.ts";
import type { World } from "./world.ts";

export const SITES = ["primary", "standby"] as const;
export type SiteName = (typeof SITES)[number];

const QUERY_MS = 2;

interface Database {
  isWriter: boolean;
  /** The fence's check passes. */
  isFenced: boolean;
  /** It replays the other site's rows, while it can reach them. */
  follows: boolean;
  isReachable: boolean;
  /** The data ledger's table; null while there is none. */
  rows: readonly number[] | null;
}

export type Sites = Record<SiteName, Database> & {
  customersAt: SiteName;
  /** Where kept connections stay; without it, they follow the name. */
  keptAt?: SiteName;
  /** What gets past a cut. */
  leak?: "customers" | "replication";
};

export function initialSites(): Sites {
  const common = { isFenced: false, isReachable: true, rows: null };
  return {
    primary: { ...common, isWriter: true, follows: false },
    standby: { ...common, isWriter: false, follows: true },
    customersAt: "primary",
  };
}

export function listWriters({ sites }: World): SiteName[] {
  return SITES.filter((site) => sites[site].isWriter);
}

export function isCutOff(world: World, site: SiteName): boolean {
  return [...world.cluster(site).machines.all.values()].every(({ cuts }) => cuts.size > 0);
}

export function replicate(world: World): void {
  if (world.sites.leak !== "replication" && SITES.some((site) => isCutOff(world, site))) return;
  const { primary, standby } = world.sites;
  if (standby.follows && !primary.follows) standby.rows = primary.rows;
  if (primary.follows && standby.isWriter) primary.rows = standby.rows;
}

export function openDatabase(world: World, site: SiteName): Pool {
  return {
    query: async (sql, signal) => {
      await sleep(QUERY_MS, signal);
      if (!world.sites[site].isReachable) throw new Error("connection refused");
      replicate(world);
      const rows = answerQuery(world.sites[site], sql.split("; ").at(-1) ?? "");
      replicate(world);
      return rows;
    },
    meaning: () => {
      throw new Error("the model has no SQL error codes");
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

/** Knows only the data ledger's statements. The catalogs hold no slot, publication or trigger. */
function answerQuery(database: Database, sql: string): unknown[][] {
  const { isWriter, rows } = database;
  if (sql.includes("pg_stat_activity")) return [[!isWriter, rows !== null, 0]];
  if (sql.startsWith("SELECT pg_is_in_recovery()")) return [[!isWriter]];
  if (sql.includes("current_schema()")) return [["public", "170000"]];
  if (/^SELECT n FROM \S+$/.test(sql)) return (rows ?? []).map((n) => [n]);
  const [, above, below = -Infinity] =
    /^SELECT n FROM .* n > (\d+)(?: OR n < (-?\d+))?/.exec(sql) ?? [];
  if (above !== undefined)
    return (rows ?? []).filter((n) => n > Number(above) || n < Number(below)).map((n) => [n]);
  if (sql.startsWith("SELECT")) return [];

  if (!isWriter) throw new Error("cannot write in a read-only transaction");
  if (sql.startsWith("CREATE TABLE")) database.rows ??= [];
  else if (sql.startsWith("DROP TABLE")) database.rows = null;
  else if (sql.startsWith("INSERT"))
    database.rows = [...(rows ?? []), Number(/(-?\d+)\)$/.exec(sql)?.[1])];
  else throw new Error(`the model doesn't know: ${sql}`);
  return [];
}
