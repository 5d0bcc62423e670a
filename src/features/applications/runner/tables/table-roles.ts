// Tells the application's data from tables whose rows say nothing about it: a migration tool's
// records, and queues, sessions or caches, which empty in normal use.

import { countedRows, labelTable, type PlacedTable, type TablePair } from "./pair-tables.ts";

const BOOKKEEPING = new RegExp(
  [
    "migrat",
    "^(?:flyway|alembic|goose|atlas|databasechangelog|sequelize|yoyo|phinx|play_evolutions)",
    "^(?:(?:db|database|schema)_?)?(?:version|revision)s?(?:_?info)?$",
    "^schema_?(?:history|info)$",
    // Frameworks fill these again by themselves.
    "^(?:ar_internal_metadata|typeorm_metadata|django_content_type|django_site|auth_permission)$",
  ].join("|"),
  "i",
);
const BOOKKEEPING_SCHEMA = /^(?:sqitch|hdb_catalog|drizzle|graphile_migrate)$/;
const TRANSIENT_WORD =
  /^(?:queue|job|outbox|session|cache|lock|lease|nonce|heartbeat|qrtz|celery|kombu|oban)s?$/i;
const TRANSIENT_SCHEMA = /^(?:pgboss|pgmq|graphile_worker|hangfire)$/i;

export function isBookkeeping({ schema, name }: PlacedTable): boolean {
  return BOOKKEEPING.test(name) || BOOKKEEPING_SCHEMA.test(schema);
}

export function isNamedTransient({ schema, name }: PlacedTable): boolean {
  const words = name.split(/[^a-z]+/i).flatMap((part) => part.split(/(?<=[a-z])(?=[A-Z])/));
  return words.some((word) => TRANSIENT_WORD.test(word)) || TRANSIENT_SCHEMA.test(schema);
}

/**
 * Whether the application had already deleted as many rows as the table held, and went on deleting.
 * Neither TRUNCATE nor DROP counts as that.
 */
export function isDrained({ before, after }: TablePair): boolean {
  const { deleted = 0, file } = before;
  return (
    deleted >= (countedRows(before) ?? Infinity) &&
    after?.file === file &&
    (after?.deleted ?? 0) > deleted
  );
}

export function holdsData(table: PlacedTable): boolean {
  return !(table.isView || isBookkeeping(table) || isNamedTransient(table));
}

/** Whether the team lets this table lose its rows. A `*` at the end of a setting matches the rest. */
export function isAccepted(name: string, accept: readonly string[] = []): boolean {
  const wanted = `table ${name}`;
  return accept.some((each) =>
    each.endsWith("*") ? wanted.startsWith(each.slice(0, -1)) : wanted === each,
  );
}

/** Whether a table may hold rows that a release has to keep. */
export function isAtStake(table: PlacedTable, accept?: readonly string[]): boolean {
  return holdsData(table) && table.rows !== 0 && !isAccepted(labelTable(table), accept);
}
