// The report's section on what an upgrade or rollback did to the application's own tables.
import type { RunRecord } from "../../../core/records/record.ts";
import { joinSentences } from "../../../measure/fold/words.ts";
import { type Blocks, list, paragraph, type Section } from "../../../report/document/model.ts";
import { sentence } from "../../../text/layout.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { describeObstacle } from "../core/table-obstacles.ts";
import type { TableChange, TablesCompared } from "../core/table-records.ts";
import {
  describeChange,
  describeLoss,
  describeUnchecked,
  hasTables,
  nameChange,
  summarizeTables,
} from "../measure/tables/table-words.ts";

export function tablesPart(records: readonly RunRecord[]): Section | null {
  const all = records.flatMap(({ tables = [] }) => tables).filter(hasTables);
  if (all.length === 0) return null;
  const changes = all.reduce((sum, { changeCount }) => sum + changeCount, 0);
  return {
    id: "tables",
    title: say`The application's tables`,
    summary: say`${counted(changes, "change")}{@tables}`,
    isOpen: changes > 0 || all.some(({ unchecked }) => unchecked.length > 0),
    body: all.flatMap(describeStore),
  };
}

function describeStore(compared: TablesCompared): Blocks {
  const { workload, losses, changes, changeCount, unchecked } = compared;
  const more = changeCount - changes.length;
  return [
    paragraph(say`${workload} during ${nameChange(compared)}: ${summarizeTables(compared)}.`),
    list([
      ...losses.map((loss) => describeLoss(loss, compared)),
      ...changes.map(describeWithPods),
      ...(more > 0 ? [say`${counted(more, "more change")} not shown.`] : []),
      ...unchecked.map((each) =>
        joinSentences(
          describeUnchecked(each, workload),
          sentence(describeObstacle(each.kind).advice),
        ),
      ),
    ]),
  ];
}

function describeWithPods(change: TableChange): Text {
  const { oldPods } = change;
  return oldPods === undefined
    ? describeChange(change)
    : say`${describeChange(change)} while earlier pods of ${abbreviateList(oldPods)} still served`;
}
