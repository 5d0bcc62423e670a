// Finds the tables that lost the application's rows in an upgrade or rollback.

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
import { holdsData, isAtStake, isDrained } from "./table-roles.ts";

const MAX_NAMES = 10;
/** Nearly every table has these, so they don't show where its rows came from. */
const COMMON_COLUMN = /^(?:id|(?:created|inserted|updated|deleted)_?at)$/i;

/** The rows that a table gained, and that no lost table has been matched with yet. */
interface Gain {
  readonly table: PlacedTable;
  /** The table had no rows before. */
  readonly isFresh: boolean;
  rows: number;
}

/** `ours`: the team's own requests may have written the rows that look like a copy. */
type Ending = DatabaseLoss["kind"] | "ours";

export function findLosses(pairing: Pairing, readings: Readings): readonly DatabaseLoss[] {
  const { before, after, accept, ownWrites = 0 } = readings;
  const known = new Set(before.databases.map(({ name }) => name));
  const hasUnreadNew = after.databases.some(({ name, unread }) => unread && !known.has(name));
  const isSeed = findSeeds(readings);
  const gains = listGains(pairing);
  const isExact = (pair: TablePair): boolean => gains.some(({ rows }) => rows === held(pair));
  const endings = pairing.pairs
    .filter((pair) => isAtStake(pair.before, accept) && hasLostRows(pair, ownWrites))
    .filter((pair) => !(isDrained(pair) || isSeed(pair.before)))
    // An exact copy is matched first, so that no other table takes its rows.
    .map((pair) => ({ pair, rank: Number(isExact(pair)) }))
    .toSorted((a, b) => b.rank - a.rank || held(b.pair) - held(a.pair))
    .map(({ pair }) => {
      const { database } = pair.before;
      const isNear = (table: PlacedTable): boolean =>
        table.database === database || !known.has(table.database);
      const near = gains.filter(({ table }) => isNear(table));
      const ending = followRows(pair, near, ownWrites);
      const mayBeHidden =
        hasUnreadNew ||
        pairing.added.some(
          (table) => holdsData(table) && isNear(table) && countedRows(table) === undefined,
        );
      return { pair, database, ending: ending === "lost" && mayBeHidden ? "unknown" : ending };
    });
  return [...Map.groupBy(endings, ({ database }) => database)].flatMap(([database, own]) =>
    (["lost", "unknown", "ours", "moved"] as const).flatMap((wanted) => {
      const pairs = own.flatMap(({ pair, ending }) => (ending === wanted ? pair : []));
      return pairs.length === 0 ? [] : recordLoss(database, wanted, pairs);
    }),
  );
}

function held({ before }: TablePair): number {
  return countedRows(before) ?? 0;
}

/**
 * Whether a table's rows are gone. Those that it has now may be new: the administrator that an
 * application adds to a truncated table, or the writes of the team's own requests.
 */
function hasLostRows(pair: TablePair, ownWrites: number): boolean {
  const { before, after } = pair;
  const [had, left] = [held(pair), rowsAfter(pair)];
  if (had === 0 || left === undefined) return false;
  if (after === undefined || (hasShrunk(pair) && left <= ownWrites)) return true;
  const isRecreated = before.instance !== undefined && before.id !== after.id;
  const isRebuilt =
    before.file !== undefined && after.file !== undefined && before.file !== after.file;
  const wasDeleted = (after.deleted ?? 0) - (before.deleted ?? Infinity) >= had;
  return (wasDeleted || (left < had && (isRecreated || isRebuilt))) && 2 * (left - ownWrites) < had;
}

/** A rollback may drop the tables that the upgrade added, if it brings the earlier data back. */
function findSeeds({ original, after, accept }: Readings): (table: PlacedTable) => boolean {
  if (original === undefined) return () => false;
  const tables = placeTables(original);
  const keys = new Set(tables.map(({ key }) => key));
  const filled = new Set(placeTables(after).flatMap(({ key, rows }) => (rows === 0 ? [] : key)));
  const mayLackData = new Set([
    ...tables
      .filter((table) => isAtStake(table, accept) && !filled.has(table.key))
      .map(({ database }) => database),
    ...original.databases.flatMap(({ name, unread }) => (unread === undefined ? [] : name)),
  ]);
  return ({ key, database }) => !(keys.has(key) || mayLackData.has(database));
}

function listGains({ pairs, added }: Pairing): readonly Gain[] {
  return [
    ...added.map((table) => ({ table, isFresh: true, rows: countedRows(table) ?? 0 })),
    ...pairs.flatMap(({ before, after: table }) => {
      const had = countedRows(before);
      if (table === undefined || had === undefined) return [];
      return { table, isFresh: had === 0, rows: (countedRows(table) ?? 0) - had };
    }),
  ].filter(({ table, rows }) => holdsData(table) && rows > 0);
}

/**
 * Looks for a copy of a table's rows, and takes it out of `gains`. A table that had rows already
 * may grow in normal use, so it counts only if it gained exactly as many.
 */
function followRows(pair: TablePair, gains: readonly Gain[], ownWrites: number): Ending {
  const had = held(pair);
  const exact = gains.find(({ rows }) => rows === had);
  const columns = pair.before.columns.filter((column) => !COMMON_COLUMN.test(column));
  const copies = exact
    ? [exact]
    : gains.filter(
        ({ table, isFresh }) => isFresh && columns.some((each) => table.columns.includes(each)),
      );
  const found = copies.reduce((sum, { rows }) => sum + rows, rowsAfter(pair) ?? 0);
  if (2 * found < had) return "lost";
  let missing = had;
  for (const copy of copies) {
    const taken = Math.min(copy.rows, missing);
    copy.rows -= taken;
    missing -= taken;
  }
  return exact !== undefined || 2 * (found - ownWrites) >= had ? "moved" : "ours";
}

function recordLoss(database: string, ending: Ending, pairs: readonly TablePair[]): DatabaseLoss {
  return {
    ...(ending === "ours" ? { kind: "unknown", mayBeOurs: true } : { kind: ending }),
    database: labelName(database),
    tables: pairs
      .toSorted((a, b) => held(b) - held(a))
      .slice(0, MAX_NAMES)
      .map(({ before }) => labelTable(before)),
    tableCount: pairs.length,
    rowsBefore: pairs.reduce((sum, pair) => sum + held(pair), 0),
    rowsAfter: pairs.reduce((sum, pair) => sum + (rowsAfter(pair) ?? 0), 0),
  };
}
