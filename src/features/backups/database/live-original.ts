// The live server that a backup is compared with. Only its catalogs are read, in a read-only
// transaction with a time limit.
import { join } from "node:path";
import { z } from "zod";
import { errorSummary } from "../../../core/errors.ts";
import { runTool } from "../../../system/exec.ts";
import { abbreviateList, joinNames } from "../../../text/lists.ts";
import { counted, say } from "../../../text/say.ts";
import { parseJson } from "../../../util/json.ts";
import { type DatabaseFacts, databasePart } from "../core/data/database-check.ts";
import { IS_USER_TABLE, ROOT_NAME } from "../core/data/database-tables.ts";
import { type Amount, type BackupFinding, finding, unreadFinding } from "../core/inspection.ts";
import { postgresFolder } from "./scratch-postgres.ts";

const STATEMENT_MS = 20_000;
const CONNECT_S = 10;
const BEGIN = `BEGIN READ ONLY; SET LOCAL statement_timeout = ${STATEMENT_MS}; SET LOCAL lock_timeout = 2000; SET LOCAL search_path = pg_catalog`;
/** pg_stat_file gives whole seconds. */
const FILE_TIME_MS = 1000;
/** Managed services keep these for themselves, and let no customer read them. */
const PROVIDER_DATABASE =
  /^(?:rdsadmin|cloudsqladmin|alloydb(?:admin|metadata)|azure_(?:maintenance|sys)|_dodb|_aiven)$/;

/**
 * A database's PG_VERSION is written once, when it is created. Managed services and ordinary users
 * may not call these functions.
 */
const READ_SERVER = `SELECT json_build_object(
  'current', current_database(),
  'readsSystemId', has_function_privilege('pg_control_system()', 'execute'),
  'readsFiles', has_function_privilege('pg_stat_file(text, boolean)', 'execute'),
  'readsQueue', has_function_privilege('pg_ls_dir(text)', 'execute') AND has_function_privilege('pg_stat_file(text, boolean)', 'execute'),
  'timeline', CASE WHEN NOT pg_is_in_recovery() THEN ('x' || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))::bit(32)::int END,
  'failsToArchive', (SELECT current_setting('archive_mode') <> 'off' AND last_failed_time > coalesce(last_archived_time, '-infinity')
    AND last_failed_time > pg_postmaster_start_time() FROM pg_stat_archiver) IS TRUE,
  'lastArchived', (SELECT left(last_archived_wal, 24) FROM pg_stat_archiver WHERE last_archived_wal ~ '^[0-9A-F]{24}($|\\.[0-9A-F]{8}\\.backup)'),
  'databases', (SELECT json_object_agg(datname, oid::bigint) FROM pg_database WHERE datallowconn AND NOT datistemplate))`;
const READ_SYSTEM_ID = "SELECT to_json(system_identifier::text) FROM pg_control_system()";
const READ_CREATED = `SELECT json_object_agg(datname, (pg_stat_file('base/' || oid || '/PG_VERSION', true)).modification) FROM pg_database`;
/**
 * The oldest waiting segment, and the seconds since it or the archiver last changed. A missing
 * archive_command program is not counted as a failure.
 */
const READ_QUEUE = `SELECT coalesce((SELECT json_build_object('segment', left(name, 24), 'stuckS', coalesce(extract(epoch FROM now() -
    greatest((pg_stat_file('pg_wal/archive_status/' || name, true)).modification, last_archived_time)), 0))
  FROM pg_ls_dir('pg_wal/archive_status') name, pg_stat_archiver
  WHERE name ~ '^[0-9A-F]{24}[.]ready$' AND current_setting('archive_mode') <> 'off' ORDER BY name LIMIT 1), 'null')`;
const TIMES = "t.last_vacuum, t.last_autovacuum, t.last_analyze, t.last_autoanalyze";
/** A standby has no statistics, and a table that was never analyzed has no reltuples. */
const READ_ESTIMATES = `SELECT coalesce(json_agg(tables), '[]') FROM (
  SELECT ${ROOT_NAME} AS name, sum(coalesce(nullif(t.n_live_tup, 0), greatest(c.reltuples, 0)::bigint)) AS rows,
    min(c.oid::bigint) AS oid, min(least(${TIMES})) AS "seenAt",
    min(greatest(${TIMES})) FILTER (WHERE c.reltuples > least(t.n_tup_del, t.n_mod_since_analyze)) AS "filledAt",
    bool_or(c.relkind = 'm') AS "isView", bool_or(c.relpersistence = 'u') AS "isUnlogged", bool_or(c.relhasindex) AS "hasIndex"
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace LEFT JOIN pg_stat_all_tables t ON t.relid = c.oid
  WHERE ${IS_USER_TABLE} AND c.relpersistence <> 't' AND c.relispopulated GROUP BY 1) tables`;

const serverShape = z.object({
  current: z.string(),
  readsSystemId: z.boolean(),
  readsFiles: z.boolean(),
  readsQueue: z.boolean(),
  /** Null for a standby. */
  timeline: z.number().nullable(),
  failsToArchive: z.boolean(),
  lastArchived: z.string().nullable(),
  /** OIDs by name. */
  databases: z.record(z.string(), z.number()),
});
const queueShape = z.object({ segment: z.string(), stuckS: z.number() }).nullable();
const estimatesShape = z.array(
  z.object({
    name: z.string(),
    rows: z.number(),
    oid: z.number(),
    /** A time at which the table existed. */
    seenAt: z.string().nullable(),
    /** A time at which it had more rows than were deleted since. */
    filledAt: z.string().nullable(),
    isView: z.boolean(),
    isUnlogged: z.boolean(),
    hasIndex: z.boolean(),
  }),
);
type Estimates = z.output<typeof estimatesShape>;

export interface LiveServer extends z.output<typeof serverShape> {
  readonly systemId: string | null;
  readonly queue: z.output<typeof queueShape>;
  readonly createdAt: Readonly<Record<string, string | null>>;
  readonly readEstimates: (database: string) => Promise<Estimates>;
}

/**
 * Reads the catalogs of the server that `--against` names. Null if the server doesn't respond,
 * which is recorded as a finding.
 */
export async function readLiveServer(
  against: string,
  record: (found: BackupFinding) => void,
  signal: AbortSignal,
): Promise<LiveServer | null> {
  try {
    const psql = join(await postgresFolder(null, signal), "psql");
    const ask = async (sql: string, database?: string): Promise<unknown> => {
      const args = [
        "-XAtwq",
        "--set=ON_ERROR_STOP=1",
        "-d",
        database === undefined ? against : withDatabase(against, database),
      ];
      const env = {
        PGCONNECT_TIMEOUT: `${CONNECT_S}`,
        PGAPPNAME: "firedrill",
        PGCLIENTENCODING: "UTF8",
        LC_ALL: "C",
      };
      const options = { env, timeoutMs: 2 * STATEMENT_MS, allowFailure: true };
      const { exitCode, stdout, stderrTail } = await runTool(
        psql,
        [...args, "-c", BEGIN, "-c", sql, "-c", "ROLLBACK"],
        options,
        signal,
      );
      if (exitCode !== 0) throw new Error(stderrTail.trim().split("\n")[0]);
      return parseJson(stdout);
    };
    const server = serverShape.parse(await ask(READ_SERVER));
    return {
      ...server,
      systemId: server.readsSystemId ? z.string().parse(await ask(READ_SYSTEM_ID)) : null,
      queue: server.readsQueue ? queueShape.parse(await ask(READ_QUEUE)) : null,
      createdAt: server.readsFiles
        ? z.record(z.string(), z.string().nullable()).parse(await ask(READ_CREATED))
        : {},
      readEstimates: async (database) => estimatesShape.parse(await ask(READ_ESTIMATES, database)),
    };
  } catch (error) {
    signal.throwIfAborted();
    const advice = say`check --against, and put the database password in PGPASSWORD or ~/.pgpass`;
    record(
      finding(
        "enough",
        "unknown",
        say`the live database could not be read: ${errorSummary(error)}`,
        advice,
      ),
    );
    return null;
  }
}

/** In both of libpq's forms, the last `dbname` counts. */
function withDatabase(against: string, database: string): string {
  if (/^postgres(ql)?:\/\//.test(against))
    return `${against}${against.includes("?") ? "&" : "?"}dbname=${encodeURIComponent(database)}`;
  return `${against.includes("=") ? against : ""} dbname='${database.replace(/['\\]/g, "\\$&")}'`;
}

export interface Comparison {
  readonly live: LiveServer;
  readonly holds: "files" | "cluster" | "databases";
  readonly dataAt: string | null;
}

/**
 * Adds the live estimates. A copy of the data folder holds all that existed at its time, so only a
 * dump can lack something.
 */
export async function compareWithLive(
  facts: DatabaseFacts,
  comparison: Comparison,
): Promise<DatabaseFacts & { readonly indexed?: readonly string[] }> {
  if (facts.amounts === null || facts.amounts.length === 0) return facts;
  const indexed: string[] = [];
  const { live, holds } = comparison;
  const amounts = [...facts.amounts];
  const findings: BackupFinding[] = [];
  const filled = facts.databases.filter((name) =>
    amounts.some(({ part }) => part === databasePart(name)),
  );
  let compared = 0;
  for (const database of holds === "cluster" ? facts.databases : filled) {
    // A plain dump doesn't name its database.
    const isRenamed =
      holds === "databases" &&
      filled.length === 1 &&
      (live.current !== "postgres" || !Object.hasOwn(live.databases, database));
    const original = isRenamed ? live.current : database;
    if (!Object.hasOwn(live.databases, original)) continue;
    const part = databasePart(database);
    const tables = await readLiveTables(live, original, part, findings);
    const matched = matchTables(amounts, part, tables, comparison);
    compared += matched.compared;
    if (matched.hasIndex) indexed.push(database);
    const unlogged = tables
      .filter(({ isUnlogged, rows }) => isUnlogged && rows > 0)
      .map(({ name }) => name);
    if (holds === "files" && unlogged.length > 0)
      findings.push(
        finding(
          "enough",
          "warning",
          say`unlogged tables are empty after a restore: ${abbreviateList(unlogged)}`,
        ),
      );
    const { unsure } = matched;
    if (unsure.length > 0)
      findings.push(
        finding(
          "enough",
          "warning",
          say`the live database "${original}" also has ${joinNames(unsure)}, which may have been created after the backup`,
        ),
      );
  }
  const absent =
    holds === "cluster"
      ? await findAbsentDatabases(facts.databases, comparison)
      : { amounts: [], findings: [] };
  const summary =
    compared > 0
      ? finding(
          "enough",
          "yes",
          say`compared the row counts of ${counted(compared, "table")} with the live database's estimates`,
        )
      : finding(
          "enough",
          "unknown",
          say`none of the backup's tables exist in the live database`,
          say`point --against at the database that was backed up`,
        );
  return {
    ...facts,
    indexed,
    amounts: [...amounts, ...absent.amounts],
    findings: [...facts.findings, ...absent.findings, ...findings, summary],
  };
}

/**
 * Returns a test of whether a live table missing from a dump predates it. OIDs grow, but a table in
 * the dump may have been recreated since.
 */
function olderTableTest(
  live: Estimates,
  held: ReadonlyMap<string, unknown>,
  dataAt: string | null,
): (table: Estimates[number]) => boolean {
  const shared = live.filter(({ name }) => held.has(name));
  // The dump may hold it under an earlier name.
  const mayBeRenamed =
    shared.length < held.size - Number(held.has("pg_catalog.pg_largeobject_metadata"));
  const tables = shared.filter(({ isView }) => !isView).toSorted((a, b) => a.oid - b.oid);
  const witness = tables.findLast(({ seenAt }) => isBefore(seenAt, dataAt, 0)) ?? tables[0];
  return ({ oid, seenAt, isView }) =>
    !isView && !mayBeRenamed && (isBefore(seenAt, dataAt, 0) || oid < (witness?.oid ?? 0));
}

/**
 * A missing database that predates the backup is listed as empty, which fails the backup unless it
 * is ignored.
 */
async function findAbsentDatabases(
  held: readonly string[],
  { live, dataAt }: Comparison,
): Promise<{ readonly amounts: readonly Amount[]; readonly findings: readonly BackupFinding[] }> {
  const [amounts, findings]: [Amount[], BackupFinding[]] = [[], []];
  const youngestHeld = Math.max(...held.map((name) => live.databases[name] ?? 0));
  for (const [name, oid] of Object.entries(live.databases)) {
    const createdAt = live.createdAt[name] ?? null;
    if (held.includes(name) || PROVIDER_DATABASE.test(name) || isBefore(dataAt, createdAt, 0))
      continue;
    const estimates = await readLiveTables(live, name, databasePart(name), findings);
    const isOlder =
      isBefore(createdAt, dataAt, FILE_TIME_MS) ||
      oid < youngestHeld ||
      estimates.some(({ seenAt }) => isBefore(seenAt, dataAt, 0));
    const rows = estimates.reduce((sum, table) => sum + table.rows, 0);
    if (isOlder && rows > 0)
      amounts.push({ part: databasePart(name), name: "", unit: "rows", count: 0, live: rows });
    const note = isOlder
      ? say`the live database "${name}" is not in the backup`
      : say`the live database "${name}" is not in the backup; it may have been created later`;
    findings.push(finding("enough", "warning", note));
  }
  return { amounts, findings };
}

function isBefore(one: string | null, other: string | null, marginMs: number): boolean {
  return Date.parse(one ?? "") + marginMs < Date.parse(other ?? "");
}

/** Adds to `findings` if the database can't be read. `part` is its name for `ignore`. */
function readLiveTables(
  live: LiveServer,
  database: string,
  part: string,
  findings: BackupFinding[],
): Promise<Estimates> {
  return live.readEstimates(database).catch((error: unknown) => {
    const note = say`the live database "${database}" could not be read: ${errorSummary(error)}`;
    findings.push(
      unreadFinding("enough", part, note, say`let the user of --against connect to it`),
    );
    return [];
  });
}

/** Writes one database's live rows into `amounts`. `unsure` are missing tables that may be new. */
function matchTables(
  amounts: Amount[],
  part: string,
  all: Estimates,
  { holds, dataAt }: Comparison,
): { readonly compared: number; readonly hasIndex: boolean; readonly unsure: readonly string[] } {
  const places = new Map(
    amounts.flatMap((amount, index) => (amount.part === part ? [[amount.name, index]] : [])),
  );
  const estimates = all.filter(({ isUnlogged }) => !isUnlogged);
  const hasIndex = estimates.some((table) => table.hasIndex && places.has(table.name));
  let compared = 0;
  const existed = olderTableTest(all, places, dataAt);
  const unsure: string[] = [];
  for (const table of estimates) {
    const { name, rows } = table;
    const index = places.get(name);
    const amount = amounts[index ?? -1];
    const canLack = holds !== "files" && rows > 0;
    if (index !== undefined && amount !== undefined) {
      const isLost =
        canLack && amount.count === 0 && !table.isView && isBefore(table.filledAt, dataAt, 0);
      amounts[index] = { ...amount, live: rows, ...(isLost && { lost: "rows" }) };
      compared++;
    } else if (canLack && existed(table))
      amounts.push({ part, name, unit: "rows", count: 0, live: rows, lost: "table" });
    else if (canLack) unsure.push(name);
  }
  return { compared, hasIndex, unsure };
}
