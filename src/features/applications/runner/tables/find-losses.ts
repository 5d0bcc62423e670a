// Finds the databases that lost all of the application's rows in an upgrade or rollback.

import type { StoreTables } from "../../../databases/core/store-tables.ts";
import type { DatabaseLoss } from "../../core/table-records.ts";
import {
  countedRows,
  hasShrunk,
  labelName,
  labelTable,
  type Pairing,
  type PlacedTable,
  placeTables,
  type Readings,
  rowsAfter,
  type TablePair,
} from "./pair-tables.ts";
import { holdsData, isDrained } from "./table-roles.ts";

const MAX_NAMES = 10;

export function findLosses(
  { pairs, added }: Pairing,
  { before, after, original, ownWrites = 0 }: Readings,
): readonly DatabaseLoss[] {
  const known = new Set(before.databases.map(({ name }) => name));
  const unreadNew = after.databases.filter(({ name, unread }) => unread && !known.has(name));
  const isSeed = original === undefined ? () => false : findSeeds(original);
  const data = pairs.filter(
    (pair) => holdsData(pair.before) && !isDrained(pair) && !isSeed(pair.before),
  );
  return [...Map.groupBy(data, (pair) => pair.before.database)].flatMap(([database, own]) => {
    const newTables = added.filter(
      (table) => holdsData(table) && (table.database === database || !known.has(table.database)),
    );
    const newCounts = [...newTables.map(countedRows), ...unreadNew.map(() => undefined)];
    return findLoss(database, own, newCounts, ownWrites) ?? [];
  });
}

/** A rollback may drop the tables that the upgrade added to a database without data. */
function findSeeds(original: StoreTables): (table: PlacedTable) => boolean {
  const tables = placeTables(original);
  const keys = new Set(tables.map(({ key }) => key));
  const mayHaveData = new Set([
    ...tables.filter((table) => holdsData(table) && table.rows !== 0).map((each) => each.database),
    ...original.databases.flatMap(({ name, unread }) => (unread === undefined ? [] : name)),
  ]);
  return ({ key, database }) => !(keys.has(key) || mayHaveData.has(database));
}

function findLoss(
  database: string,
  pairs: readonly TablePair[],
  newCounts: readonly (number | undefined)[],
  ownWrites: number,
): DatabaseLoss | undefined {
  const held = (pair: TablePair): number => countedRows(pair.before) ?? 0;
  const losing = pairs.filter(hasShrunk).toSorted((a, b) => held(b) - held(a));
  if (losing.length === 0 || pairs.some((pair) => hasKeptRows(pair, ownWrites))) return undefined;
  const counts = [...pairs.map(rowsAfter), ...newCounts];
  const rows = {
    rowsBefore: pairs.reduce((sum, pair) => sum + held(pair), 0),
    rowsAfter: counts.reduce<number>((sum, count) => sum + (count ?? 0), 0),
  };
  const isMostLeft = (left: number): boolean => 2 * left >= rows.rowsBefore;
  const isMoved = isMostLeft(rows.rowsAfter - ownWrites);
  const mayBeOurs = !isMoved && isMostLeft(rows.rowsAfter);
  const ifNotMoved = mayBeOurs || counts.includes(undefined) ? "unknown" : "lost";
  return {
    kind: isMoved ? "moved" : ifNotMoved,
    ...(mayBeOurs && { mayBeOurs }),
    database: labelName(database),
    tables: losing.slice(0, MAX_NAMES).map((pair) => labelTable(pair.before)),
    tableCount: losing.length,
    ...rows,
  };
}

/**
 * Whether a table still has rows from before. Those of a table that was truncated or created again
 * may be new, such as the administrator that an application adds to an empty database. So may those
 * of a table that lost rows while Firedrill's requests were adding others.
 */
function hasKeptRows(pair: TablePair, ownWrites: number): boolean {
  const { before, after } = pair;
  if (before.rows === 0 || after === undefined || (countedRows(after) ?? 0) === 0) return false;
  const isRecreated = before.instance !== undefined && before.id !== after.id;
  const isRebuilt =
    before.file !== undefined && after.file !== undefined && before.file !== after.file;
  const [held = 0, left = 0] = [countedRows(before), countedRows(after)];
  const isRefilled = left < held && left <= ownWrites;
  const wasDeleted = held > 0 && (after.deleted ?? 0) - (before.deleted ?? Infinity) >= held;
  return !(isRecreated || isRefilled || wasDeleted || (isRebuilt && hasShrunk(pair)));
}
