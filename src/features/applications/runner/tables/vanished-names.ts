// Lists the names of tables and columns that a store no longer has. Old pods still use those names,
// whether they were dropped or renamed.

import type { StoreTables } from "../../../databases/core/store-tables.ts";
import { type PlacedTable, placeTables, seesLess } from "./pair-tables.ts";

export interface VanishedName {
  readonly table: PlacedTable;
  readonly column?: string;
}

/** A name that was missing from the catalogue during a change. */
export interface Sighting extends VanishedName {
  /** The workloads whose earlier pods were still ready afterwards. */
  readonly oldPods: readonly string[];
  /** More than one reading lacked it. */
  readonly isRepeated: boolean;
}

export function nameKey({ table, column }: VanishedName): string {
  return column === undefined ? table.key : `${table.key}${column}`;
}

export function listVanished(before: StoreTables, now: StoreTables): readonly VanishedName[] {
  if (seesLess(before, now)) return [];
  const byKey = new Map(placeTables(now).map((table) => [table.key, table]));
  const unread = new Set(now.databases.flatMap((each) => (each.unread ? each.name : [])));
  return placeTables(before)
    .filter(({ database }) => !unread.has(database))
    .flatMap((table): readonly VanishedName[] => {
      const later = byKey.get(table.key);
      if (later === undefined) return [{ table }];
      return listLostColumns(table, later).map((column) => ({ table, column }));
    });
}

/** MariaDB lists no column of a table that it can't open. */
export function listLostColumns(before: PlacedTable, after: PlacedTable): readonly string[] {
  if (after.columns.length === 0) return [];
  const kept = new Set(after.columns);
  return before.columns.filter((column) => !kept.has(column));
}
