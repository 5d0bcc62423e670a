// Compares two readings of a store's tables: what was dropped, renamed or emptied, and what could
// not be read.

import type { StoreTables, UnreadReason } from "../../../databases/core/store-tables.ts";
import type { TableChange, TablesComparison, UncheckedTables } from "../../core/table-records.ts";
import { findLosses } from "./find-losses.ts";
import {
  countedRows,
  hasShrunk,
  labelName,
  labelTable,
  type Pairing,
  type PlacedTable,
  pairTables,
  placeTables,
  type Readings,
  rowsAfter,
  seesLess,
  type TablePair,
} from "./pair-tables.ts";
import { isAccepted, isAtStake } from "./table-roles.ts";
import { listLostColumns, nameKey, type Sighting, type VanishedName } from "./vanished-names.ts";

/** These keep a journal small, whatever the number of tables. */
const MAX_CHANGES = 200;
const MAX_UNCHECKED = 20;

type Found = VanishedName & Omit<TableChange, "table" | "column">;

/** `sightings` are by `nameKey`. */
export function compareTables(
  readings: Readings,
  sightings: ReadonlyMap<string, Sighting> = new Map(),
): TablesComparison {
  const { before, after } = readings;
  const pairing = pairTables(before, after);
  const lasting = listChanges(pairing, readings);
  const explained = new Set(
    lasting.filter(({ kind }) => kind !== "emptied" && kind !== "shrunk").map(nameKey),
  );
  const hidden = new Set(pairing.pairs.flatMap((pair) => (pair.hidden ? pair.before.key : [])));
  const passing = [...sightings.values()]
    .filter((each) => each.isRepeated && each.oldPods.length > 0)
    .filter((each) => ![nameKey(each), each.table.key].some((key) => explained.has(key)))
    .map(({ table, column }): Found => {
      const kind = hidden.has(table.key) ? "missing" : "interrupted";
      return { kind, table, ...(column !== undefined && { column }) };
    });
  const changes = [...lasting, ...passing]
    .map((found) => recordChange(found, sightings))
    .toSorted((a, b) => rankChange(b) - rankChange(a));
  const compared = pairing.pairs.filter(
    (pair) => countedRows(pair.before) !== undefined && rowsAfter(pair) !== undefined,
  );
  return {
    compared: compared.length,
    withRows: compared.filter((pair) => pair.before.rows !== 0).length,
    changes: changes.slice(0, MAX_CHANGES),
    changeCount: changes.length,
    losses: findLosses(pairing, readings),
    unchecked: listUnchecked(pairing, readings),
  };
}

/** The comparison of a store that didn't answer before the change, or after it. */
export function describeUnreached(
  before: StoreTables | null,
  accept: readonly string[],
): TablesComparison {
  const isExempt =
    before === null
      ? isAccepted("*", accept)
      : !placeTables(before).some((table) => isAtStake(table, accept));
  return {
    compared: 0,
    withRows: 0,
    changes: [],
    changeCount: 0,
    losses: [],
    unchecked: [{ kind: "unreachable", names: [], count: 0, ...(isExempt && { isExempt }) }],
  };
}

function listChanges({ pairs, added }: Pairing, { before, after }: Readings): readonly Found[] {
  const instances = new Set(after.databases.map(({ instance }) => instance));
  const hasNewTable = added.some(({ isView }) => !isView);
  const mayHideColumns = seesLess(before, after);
  return pairs.flatMap((pair): readonly Found[] => {
    const { before: table, after: later, hidden } = pair;
    const rowsBefore = countedRows(table);
    const held = rowsBefore === undefined ? {} : { rowsBefore };
    if (hidden !== undefined) return [];
    if (later === undefined) {
      const keepsIds = table.instance !== undefined && instances.has(table.instance);
      return [{ kind: keepsIds || !hasNewTable ? "dropped" : "missing", table, ...held }];
    }
    const left = rowsAfter(pair) ?? 0;
    return [
      ...(later.key === table.key
        ? []
        : [{ kind: "renamed", table, newName: labelTable(later) } as const]),
      ...(hasShrunk(pair)
        ? [{ kind: left === 0 ? "emptied" : "shrunk", table, ...held, rowsAfter: left } as const]
        : []),
      ...(mayHideColumns ? [] : listColumnChanges(table, later)),
    ];
  });
}

function listColumnChanges(table: PlacedTable, later: PlacedTable): readonly Found[] {
  const lost = listLostColumns(table, later);
  if (lost.length === 0) return [];
  const keepsIds = table.instance !== undefined && table.id === later.id;
  const hasNewColumn = later.columns.some((column) => !table.columns.includes(column));
  return lost.map((column): Found => {
    if (!keepsIds) return { kind: hasNewColumn ? "missing" : "dropped", table, column };
    const id = table.columnIds?.[table.columns.indexOf(column)] ?? -1;
    const name = later.columns[later.columnIds?.indexOf(id) ?? -1];
    return name === undefined
      ? { kind: "dropped", table, column }
      : { kind: "renamed", table, column, newName: labelName(name) };
  });
}

function recordChange(found: Found, sightings: ReadonlyMap<string, Sighting>): TableChange {
  const { table, column, ...change } = found;
  const isAboutRows = change.kind === "emptied" || change.kind === "shrunk";
  const { oldPods = [] } = (isAboutRows ? undefined : sightings.get(nameKey(found))) ?? {};
  return {
    ...change,
    table: labelTable(table),
    ...(column !== undefined && { column: labelName(column) }),
    ...(oldPods.length > 0 && { oldPods }),
  };
}

/** Changes that old pods lived through come first, and then those with the most rows. */
function rankChange({ oldPods, rowsBefore = 0 }: TableChange): number {
  return (oldPods === undefined ? 0 : Number.MAX_SAFE_INTEGER / 2) + rowsBefore;
}

function listUnchecked(
  { pairs }: Pairing,
  { before, after, accept }: Readings,
): readonly UncheckedTables[] {
  const databases = new Map<string, UncheckedTables["kind"]>();
  for (const { name, unread } of [...after.databases, ...before.databases])
    if (unread !== undefined) databases.set(name, unread);
  const tables = pairs
    .filter((pair) => !(pair.before.isView || databases.has(pair.before.database)))
    .flatMap((pair) => {
      const kind = findObstacle(pair);
      const isExempt = !isAtStake(pair.before, accept);
      return kind === undefined ? [] : [{ kind, name: labelTable(pair.before), isExempt }];
    });
  // PostgreSQL's own database is often closed to an application's user.
  if (before.databases.some(({ name, unread }) => name === "postgres" && unread === "unreachable"))
    databases.delete("postgres");
  const atStake = new Set([
    ...pairs.flatMap((pair) => (isAtStake(pair.before, accept) ? pair.before.database : [])),
    ...before.databases.flatMap(({ name, unread }) =>
      unread === undefined || isAccepted(`${labelName(name)}.*`, accept) ? [] : name,
    ),
  ]);
  const all = [
    ...[...databases].map(([name, kind]) => ({
      kind,
      name: `${labelName(name)}.*`,
      isExempt: !atStake.has(name),
    })),
    ...tables,
  ];
  return [...Map.groupBy(all, ({ kind }) => kind)].flatMap(([kind, own]) =>
    [...Map.groupBy(own, ({ isExempt }) => isExempt)].map(([isExempt, same]) => ({
      kind,
      names: same.slice(0, MAX_UNCHECKED).map(({ name }) => name),
      count: same.length,
      ...(isExempt && { isExempt }),
    })),
  );
}

/** A reading has no counts at all if a Job was running. */
function findObstacle({ before, after, hidden }: TablePair): UnreadReason | "job" | undefined {
  const reasons = (after === undefined ? [before] : [after, before]).flatMap(
    ({ rows = "job" as const }) => (typeof rows === "number" ? [] : [rows]),
  );
  return hidden ?? reasons[0];
}
