// Finds each table of one reading of a store in a later one: under its name, or by its id.

import type {
  StoreTable,
  StoreTables,
  UnreadReason,
} from "../../../databases/core/store-tables.ts";

export interface Readings {
  readonly before: StoreTables;
  readonly after: StoreTables;
  /** The store before the upgrade, if this change rolls that upgrade back. */
  readonly original?: StoreTables | undefined;
  /** The most writes that the team's own requests sent between the two. Each may have added a row. */
  readonly ownWrites?: number;
  /** The store's `accept` settings, such as "table shop.drafts". */
  readonly accept?: readonly string[];
}

export interface PlacedTable extends StoreTable {
  readonly database: string;
  readonly instance: string | undefined;
  /** Its full name, for comparing. */
  readonly key: string;
}

export interface TablePair {
  readonly before: PlacedTable;
  /** Undefined if it is gone, or hidden. */
  readonly after: PlacedTable | undefined;
  /** Why it may still exist, although the later reading lacks it. */
  readonly hidden: UnreadReason | undefined;
}

export interface Pairing {
  readonly pairs: readonly TablePair[];
  readonly added: readonly PlacedTable[];
}

export function placeTables({ databases }: StoreTables): readonly PlacedTable[] {
  return databases.flatMap(({ name: database, instance, tables }) =>
    tables.map((table) => ({
      ...table,
      database,
      instance,
      key: JSON.stringify([database, table.schema, table.name]),
    })),
  );
}

/** Whether the later reading's login may see less than the earlier one's. */
export function seesLess(before: StoreTables, { grants }: StoreTables): boolean {
  return grants !== undefined && before.grants?.every((each) => grants.includes(each)) !== true;
}

export function pairTables(before: StoreTables, after: StoreTables): Pairing {
  const [earlier, later] = [placeTables(before), placeTables(after)];
  const known = new Set(earlier.map(({ key }) => key));
  const byKey = new Map(later.map((table) => [table.key, table]));
  const newById = new Map(
    later
      .filter(({ key, id }) => id !== undefined && !known.has(key))
      .map((each) => [each.id, each]),
  );
  const unread = new Map(after.databases.map((database) => [database.name, database.unread]));
  const hiddenByGrants = seesLess(before, after) ? "permission" : undefined;
  const findLater = (table: PlacedTable): PlacedTable | undefined => {
    const namesake = byKey.get(table.key);
    // A migration may leave a view under the old name.
    if (namesake !== undefined && (table.isView || !namesake.isView)) return namesake;
    const renamed = newById.get(table.id);
    return renamed !== undefined && isSameTable(table, renamed) ? renamed : undefined;
  };
  const pairs = earlier.map((table): TablePair => {
    const found = findLater(table);
    const hidden = found === undefined ? (unread.get(table.database) ?? hiddenByGrants) : undefined;
    return { before: table, after: found, hidden };
  });
  const paired = new Set(pairs.map((pair) => pair.after));
  const unknownBefore = new Set(before.databases.flatMap((each) => (each.unread ? each.name : [])));
  return {
    pairs,
    added: later.filter((table) => !(paired.has(table) || unknownBefore.has(table.database))),
  };
}

/** A reinitialized server gives the same ids to other tables, and MySQL doesn't show that. */
function isSameTable(before: PlacedTable, after: PlacedTable): boolean {
  if (before.instance !== undefined) return true;
  const shared = before.columns.filter((column) => after.columns.includes(column));
  return 2 * shared.length > before.columns.length;
}

/** The rows that a table has afterwards: 0 if it is gone, and undefined if they are unknown. */
export function rowsAfter({ after, hidden }: TablePair): number | undefined {
  if (after === undefined) return hidden === undefined ? 0 : undefined;
  return countedRows(after);
}

export function countedRows({ rows }: StoreTable): number | undefined {
  return typeof rows === "number" ? rows : undefined;
}

export function hasShrunk(pair: TablePair): boolean {
  return 2 * (rowsAfter(pair) ?? Infinity) < (countedRows(pair.before) ?? 0);
}

export function labelTable({ database, schema, name }: PlacedTable): string {
  const parts = schema === "" || schema === "public" ? [database, name] : [database, schema, name];
  return parts.map(labelName).join(".");
}

/** Quotes an unusual name, and spells out the characters that a terminal would act on. */
export function labelName(name: string): string {
  if (/^[\p{L}\p{N}_$-]+$/u.test(name)) return name;
  return JSON.stringify(name).replace(
    /\p{C}/gu,
    (sign) => `\\u{${sign.codePointAt(0)?.toString(16)}}`,
  );
}
