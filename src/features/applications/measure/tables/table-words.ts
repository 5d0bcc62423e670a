// Words what an upgrade or rollback did to the application's own tables.

import { joinSentences } from "../../../../measure/fold/words.ts";
import { abbreviateList, joinTexts } from "../../../../text/lists.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import { MAX_COUNTED_ROWS } from "../../../databases/core/store-tables.ts";
import { describeObstacle } from "../../core/table-obstacles.ts";
import type {
  DatabaseLoss,
  TableChange,
  TablesCompared,
  UncheckedTables,
} from "../../core/table-records.ts";

export function nameChange({ to }: Pick<TablesCompared, "to">): Text {
  return to === "new" ? say`the upgrade{@tables}` : say`the rollback{@tables}`;
}

function describeRows(count: number): Text {
  return count >= MAX_COUNTED_ROWS
    ? say`at least ${counted(count, "row")}{@tables}`
    : say`${counted(count, "row")}{@tables}`;
}

/** A clause, such as "column shop.users.email was dropped". */
export function describeChange(change: TableChange): Text {
  const { kind, table, column, newName = "", rowsBefore = 0, rowsAfter = 0 } = change;
  const name =
    column === undefined ? say`table ${table}{@tables}` : say`column ${`${table}.${column}`}`;
  const sized = rowsBefore === 0 ? name : say`${name} (${describeRows(rowsBefore)})`;
  return {
    dropped: say`${sized} was dropped`,
    renamed: say`${name} was renamed to ${newName}`,
    missing: say`${sized} was dropped or renamed`,
    emptied: say`${sized} was emptied`,
    shrunk: say`${name} shrank from ${describeRows(rowsBefore)} to ${describeRows(rowsAfter)}`,
    interrupted: say`${name} was gone for a while`,
  }[kind];
}

/** The first few of `count` items. */
export function abbreviateCounted(items: readonly Text[], count: number, shown = 3): Text {
  const first = items.slice(0, shown);
  const list = joinTexts(first);
  return count > first.length ? say`${list} and ${count - first.length} more` : list;
}

/** Undefined if no old pod met a change. */
export function describeVanished(compared: TablesCompared): Text | undefined {
  const changes = compared.changes.filter(({ oldPods }) => oldPods !== undefined);
  if (changes.length === 0) return undefined;
  const list = abbreviateList(changes.map(describeChange));
  const pods = abbreviateList([...new Set(changes.flatMap(({ oldPods = [] }) => oldPods))]);
  return compared.to === "new"
    ? say`While old pods of ${pods} still served, the upgrade changed ${compared.workload}: ${list}.`
    : say`While newer pods of ${pods} still served, the rollback changed ${compared.workload}: ${list}.`;
}

export function describeLoss(loss: DatabaseLoss, compared: TablesCompared): Text {
  const { kind, rowsBefore, rowsAfter } = loss;
  const [{ workload }, change] = [compared, nameChange(compared)];
  const tables = abbreviateCounted(loss.tables, loss.tableCount);
  const counts = say`The count fell from ${describeRows(rowsBefore)} to ${describeRows(rowsAfter)}.`;
  const lead = {
    lost: say`The store ${workload} lost the rows of ${tables} during ${change}.`,
    unknown: say`The rows of ${tables} in ${workload} vanished during ${change}, and the tables that may hold a copy could not be counted.`,
    moved: say`The rows of ${tables} in ${workload} may have been copied to other tables during ${change}.`,
  }[kind];
  return loss.mayBeOurs === true
    ? say`The store ${workload} may have lost the rows of ${tables} during ${change}, because the suite's own requests may have written those that it has now.`
    : joinSentences(lead, counts);
}

export function describeUnchecked({ kind, names, count }: UncheckedTables, workload: string): Text {
  const { why } = describeObstacle(kind);
  return names.length === 0
    ? say`The tables of ${workload} were not compared: ${why}.`
    : say`The rows of ${abbreviateCounted(names, count, names.length)} in ${workload} were not compared: ${why}.`;
}

/** For a cell: "12 compared, 1 change, 2 not checked (no permission)". */
export function summarizeTables({
  compared,
  withRows,
  changeCount,
  unchecked,
}: TablesCompared): Text {
  const figure = say`${counted(compared, "table")} compared`;
  const missed = unchecked.map(({ kind, count }) =>
    count === 0
      ? say`not checked (${describeObstacle(kind).why}){@tables}`
      : say`${count} not checked (${describeObstacle(kind).why})`,
  );
  return joinTexts([
    ...(compared > 0 ? [figure] : []),
    ...(compared > 0 && withRows === 0 ? [say`none had rows`] : []),
    ...(changeCount > 0 ? [say`${counted(changeCount, "change")}{@tables}`] : []),
    ...missed,
  ]);
}

/** A store without tables of the application has nothing to report. */
export function hasTables({ compared, changeCount, unchecked }: TablesCompared): boolean {
  return compared > 0 || changeCount > 0 || unchecked.length > 0;
}
