// Counts the rows of one database's tables. A table that can't be counted gets a reason, never 0.
import { monoMs } from "../../../../util/clock.ts";
import { driverErrorCode } from "../../clients/session.ts";
import {
  MAX_COUNTED_ROWS,
  type StoreDatabase,
  type StoreTable,
  type UnreadReason,
} from "../../core/store-tables.ts";
import type { Catalogue } from "./catalogue.ts";

/** One statement counts this many tables, and holds their read locks meanwhile. */
const TABLES_AT_ONCE = 25;

/** PostgreSQL's SQLSTATEs, and MySQL's error names. */
const REASONS = new Map<unknown, UnreadReason>([
  ["42501", "permission"],
  ["ER_TABLEACCESS_DENIED_ERROR", "permission"],
  ["ER_COLUMNACCESS_DENIED_ERROR", "permission"],
  ["ER_DBACCESS_DENIED_ERROR", "permission"],
  ["55P03", "timeout"],
  ["57014", "timeout"],
  ["ER_LOCK_WAIT_TIMEOUT", "timeout"],
  ["ER_QUERY_TIMEOUT", "timeout"],
]);
/** The driver has no name for MariaDB's ER_STATEMENT_TIMEOUT. */
const MARIADB_TIMEOUT = 1969;

/** Classifies a failed read. The error's own words are dropped, because they may quote a row. */
export function findUnreadReason(error: unknown): UnreadReason {
  if (error instanceof Error && "errno" in error && error.errno === MARIADB_TIMEOUT)
    return "timeout";
  return REASONS.get(driverErrorCode(error)) ?? "unreachable";
}

/** Starts no statement after `untilMs`, on the monotonic clock. */
export async function countRows(
  { count, quote }: Pick<Catalogue, "count" | "quote">,
  database: StoreDatabase,
  untilMs: number,
): Promise<StoreDatabase> {
  const counts = new Map<StoreTable, number | UnreadReason>();
  /** Returns the tables that must be tried alone, to find the one at fault. */
  const countSome = async (tables: readonly StoreTable[]): Promise<readonly StoreTable[]> => {
    if (monoMs() > untilMs) return [];
    const selects = tables.map(
      (table) =>
        `(SELECT count(*) FROM (SELECT 1 AS one FROM ${quote(database.name, table)} LIMIT ${MAX_COUNTED_ROWS}) AS head)`,
    );
    try {
      const [row = []] = await count(`SELECT ${selects.join(", ")}`);
      for (const [index, table] of tables.entries()) counts.set(table, Number(row[index]));
    } catch (error) {
      if (tables.length > 1) return tables;
      for (const table of tables) counts.set(table, findUnreadReason(error));
    }
    return [];
  };
  const wanted = new Set(
    database.tables.filter(({ isView, rows }) => !isView && rows === undefined),
  );
  const queue = [...wanted];
  const alone: StoreTable[] = [];
  while (queue.length > 0) alone.push(...(await countSome(queue.splice(0, TABLES_AT_ONCE))));
  for (const table of alone) await countSome([table]);
  return {
    ...database,
    tables: database.tables.map((table) =>
      wanted.has(table) ? { ...table, rows: counts.get(table) ?? "timeout" } : table,
    ),
  };
}
