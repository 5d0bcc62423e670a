// Connects directly to PostgreSQL at each of the two sites of a failover drill.

import { errorText } from "../../../core/errors.ts";
import type { Target } from "../../../core/target/target.ts";
import type { Text } from "../../../text/say.ts";
import { deadline } from "../../../util/clock.ts";
import { openPool, type Pool, type PoolContext } from "../../databases/clients/pool.ts";
import type { SiteLedgerParams } from "./kinds/site-ledger.ts";

/** Any session can override `default_transaction_read_only`, so that doesn't count. */
export const IS_READ_ONLY = "pg_is_in_recovery()";
/** CloudNativePG is known by a setting of its own. */
export const IS_CNPG = "current_setting('cnpg.config_sha256', true) IS NOT NULL";
/** The sequence of an unlogged table goes with that table. */
const UNLOGGED = `SELECT oid::regclass::text, relkind = 'S' FROM pg_class c
  WHERE relpersistence = 'u' AND (relkind = 'r' OR relkind = 'S' AND NOT EXISTS (
    SELECT FROM pg_depend JOIN pg_class t ON t.oid = refobjid
      WHERE classid = 'pg_class'::regclass AND objid = c.oid AND t.relpersistence = 'u'))
  ORDER BY 1`;
/** CloudNativePG manages its own slots, and restarts PostgreSQL inside the container. */
const SERVER = `SELECT extract(epoch FROM now() - pg_postmaster_start_time()) * 1000,
  nullif(current_setting('primary_slot_name', true), '') WHERE NOT (${IS_CNPG})`;
/** CloudNativePG only. A server that doesn't archive keeps its old failures. */
const UNARCHIVED = `SELECT last_failed_wal FROM pg_stat_archiver
  WHERE last_failed_time > coalesce(last_archived_time, '-infinity')
    AND ${IS_CNPG}
    AND CASE current_setting('archive_mode') WHEN 'always' THEN true WHEN 'on' THEN NOT pg_is_in_recovery() END`;
/** Nothing can connect to template0, so it has no tables of the team's. */
const OTHER_DATABASES = `SELECT datname FROM pg_database
  WHERE datname NOT IN (current_database(), 'template0') ORDER BY 1`;
const READ_MS = 10_000;

export interface SiteDatabases extends Omit<PoolContext, "kube"> {
  readonly params: SiteLedgerParams;
  readonly open?: OpenSitePool | undefined;
}

export type OpenSitePool = typeof openPool;

export function openSitePool(
  { params, open = openPool, ...around }: SiteDatabases,
  site: string,
  target: Target,
  signal: AbortSignal,
): Promise<Pool> {
  const own = params.at[site];
  const database = { ...params, ...(own?.host !== undefined && { service: undefined }), ...own };
  return open("postgres", database, { ...around, kube: target.connection().kube }, signal);
}

export interface DatabaseFacts {
  /** The WAL file that CloudNativePG keeps failing to archive. */
  readonly unarchivedWal?: string;
  /** Time since the server started. */
  readonly upMs?: number;
  /** The replication slot that it reads while it is a standby. */
  readonly slot?: string;
}

export type DatabaseState =
  | (DatabaseFacts & { readonly state: "writable" | "readOnly" })
  | { readonly state: "unknown"; readonly why: Text };

/** Reads the state of a site's database, without writing to it. */
export async function readDatabase(
  databases: SiteDatabases,
  site: string,
  target: Target,
  signal: AbortSignal,
): Promise<DatabaseState> {
  using limit = deadline(site, READ_MS, signal);
  try {
    await using pool = await openSitePool(databases, site, target, limit.signal);
    const [[isReadOnly] = []] = await pool.query(`SELECT ${IS_READ_ONLY}`, limit.signal);
    const [[upMs, slot] = []] = await pool.query(SERVER, limit.signal);
    const [[wal] = []] = await pool.query(UNARCHIVED, limit.signal);
    return {
      state: isReadOnly === true ? "readOnly" : "writable",
      ...(upMs !== undefined && { upMs: Number(upMs) }),
      ...(typeof slot === "string" && { slot }),
      ...(typeof wal === "string" && { unarchivedWal: wal }),
    };
  } catch (error) {
    signal.throwIfAborted();
    return { state: "unknown", why: errorText(error) };
  }
}

export interface Unlogged {
  /** Outside the probe's database, a name begins with its database: "billing/carts". */
  readonly relations: readonly { readonly name: string; readonly isSequence: boolean }[];
  readonly unread: readonly { readonly database: string; readonly why: Text }[];
}

/** Lists the unlogged tables and sequences in every database of a site's server. */
export async function readUnlogged(
  databases: SiteDatabases,
  site: string,
  target: Target,
  signal: AbortSignal,
): Promise<Unlogged> {
  const { params } = databases;
  const relations: Unlogged["relations"][number][] = [];
  const unread: Unlogged["unread"][number][] = [];
  const ask = async (database: string, sql: string): ReturnType<Pool["query"]> => {
    using limit = deadline(site, READ_MS, signal);
    try {
      const there = { ...databases, params: { ...params, database } };
      await using pool = await openSitePool(there, site, target, limit.signal);
      return await pool.query(sql, limit.signal);
    } catch (error) {
      signal.throwIfAborted();
      unread.push({ database, why: errorText(error) });
      return [];
    }
  };
  const others = (await ask(params.database, OTHER_DATABASES)).map(([name]) => String(name));
  for (const database of [params.database, ...others]) {
    const prefix = database === params.database ? "" : `${database}/`;
    for (const [name, isSequence] of await ask(database, UNLOGGED))
      relations.push({ name: prefix + String(name), isSequence: isSequence === true });
  }
  return { relations, unread };
}
