// Lists an application's tables in PostgreSQL 10 or newer. Its catalogue shows every table to every
// user, and reading it locks none of them.
import { onCode } from "../../../../util/attempt.ts";
import type { Query } from "../../clients/session.ts";
import type { StoreTable } from "../../core/store-tables.ts";
import { TABLE_PREFIX } from "../ledger/dialect.ts";
import {
  CATALOGUE_WITHIN_MS,
  COUNT_WITHIN_MS,
  type OpenCatalogue,
  OWN_PLACE,
} from "./catalogue.ts";

/** Far below deadlock_timeout, so that a migration is never the one that gives way. */
const LOCK_WITHIN_MS = 100;
const NO_PRIVILEGE = "42501";

/** A partition is counted with its parent, and an extension's rows are not the application's. */
const TABLES = `FROM pg_class c JOIN pg_namespace s ON s.oid = relnamespace
  WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND NOT relispartition
    AND nspname !~ '^pg_|^information_schema$|${OWN_PLACE}' AND relname !~ '^${TABLE_PREFIX}'
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')`;

const FIELDS = `nspname, relname, relkind, c.oid, relfilenode, pg_stat_get_tuples_deleted(c.oid),
  (SELECT json_agg(json_build_array(attnum, attname) ORDER BY attnum) FROM pg_attribute
     WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped),
  CASE WHEN NOT (has_schema_privilege(s.oid, 'USAGE') AND has_any_column_privilege(c.oid, 'SELECT')) THEN 'permission'
       WHEN row_security_active(c.oid) THEN 'row-security' END`;

export const openPostgresCatalogue: OpenCatalogue = async (query) => {
  const ask = withLimits(query, CATALOGUE_WITHIN_MS);
  const databases = await ask(
    "SELECT datname, oid, datname = current_database() FROM pg_database WHERE NOT datistemplate ORDER BY 1",
  );
  const [current, databaseId] = databases.find(([, , isCurrent]) => isCurrent === true) ?? [];
  const partitioned = new Set<StoreTable>();
  return {
    databases: databases.map(([name]) => String(name)),
    reaches: (database) => database === current,
    describe: async (name, room, countsRows) => {
      const [[tables, columns] = []] = await ask(`SELECT count(*), sum(relnatts) ${TABLES}`);
      if (Number(tables) > room.tables || Number(columns) > room.columns)
        return { name, tables: [], unread: "too-many" };
      // Another server, or a database that was created again, uses the same numbers.
      const [[server] = []] = await ask("SELECT system_identifier FROM pg_control_system()").catch(
        onCode([NO_PRIVILEGE], []),
      );
      const instance = `${String(server)}/${String(databaseId)}`;
      const rows = await ask(`SELECT ${FIELDS} ${TABLES} ORDER BY 1, 2`);
      return {
        name,
        ...(server !== undefined && { instance }),
        tables: rows.map((row) => {
          const table = readTable(row, instance, countsRows);
          if (row[2] === "p") partitioned.add(table);
          return table;
        }),
      };
    },
    // A table that inherits from another has a count of its own.
    quote: (_database, table) =>
      `${partitioned.has(table) ? "" : "ONLY "}${quoteName(table.schema)}.${quoteName(table.name)}`,
    count: withLimits(query, COUNT_WITHIN_MS),
  };
};

/**
 * Each message is one transaction. Without row_security, a policy causes an error instead of hiding
 * rows. The search path keeps the application's functions from running under our login.
 */
function withLimits(query: Query, withinMs: number): Query {
  return (sql) =>
    query(
      `SET TRANSACTION ISOLATION LEVEL READ COMMITTED, READ ONLY; SET LOCAL statement_timeout = ${withinMs};
       SET LOCAL lock_timeout = ${LOCK_WITHIN_MS}; SET LOCAL row_security = off; SET LOCAL search_path = pg_catalog; ${sql}`,
    );
}

function readTable(row: readonly unknown[], instance: string, countsRows: boolean): StoreTable {
  const [schema, name, kind, oid, file, deleted, attributes, obstacle] = row;
  const columns = (attributes ?? []) as readonly (readonly [id: number, name: string])[];
  const isView = kind !== "r" && kind !== "p";
  const isBarred = obstacle === "permission" || obstacle === "row-security";
  return {
    schema: String(schema),
    name: String(name),
    columns: columns.map(([, column]) => column),
    columnIds: columns.map(([id]) => id),
    id: `${instance}/${String(oid)}`,
    isView,
    ...(countsRows &&
      !isView && {
        file: `${instance}/${String(file)}`,
        deleted: Number(deleted),
        ...(isBarred && { rows: obstacle }),
      }),
  };
}

function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
