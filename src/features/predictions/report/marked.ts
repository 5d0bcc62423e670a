// The "Predicted and measured" section of a run's report. It marks each workload's prediction as
// confirmed, wrong, not tested or left open.

import type { RunRecord } from "../../../core/records/record.ts";
import {
  type Inline,
  paragraph,
  rich,
  type Section,
  table,
} from "../../../report/document/model.ts";
import { markup } from "../../../report/html/markup.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import {
  classifyCourse,
  type Mark,
  type MarkedPrediction,
  type MarkedWorkload,
} from "../core/records.ts";
import { ANSWER_TEXT, describeAnswer, describeDue } from "./words.ts";

const MARKED_TITLE: Text = say`Predicted and measured`;

const MARK_TEXT: Readonly<Record<Mark, Text>> = {
  wrong: say`wrong{@mark}`,
  untested: say`not tested{@mark}`,
  open: say`left open{@mark}`,
  confirmed: say`confirmed{@mark}`,
};

function describePredicted({ predicted }: MarkedWorkload): Text {
  if (predicted === null) return ANSWER_TEXT.unaffected;
  const isBack = predicted.answer === "rescheduled" || predicted.answer === "degraded";
  return isBack
    ? say`${describeAnswer(predicted)}, replaced ${describeDue(predicted.dueMs)}`
    : describeAnswer(predicted);
}

function describeMeasured({ measured, backMs }: MarkedWorkload): Text {
  if (measured === null) return say`not measured`;
  const { before, lowest, after } = measured;
  if (classifyCourse(measured) === "unaffected") return say`kept ${counted(before, "ready pod")}`;
  return backMs === null
    ? say`${after} of ${before} ready when the fault ended`
    : say`fell to ${lowest} of ${before}, all ready after ${formatDuration(backMs)}`;
}

function summarize(all: readonly MarkedPrediction[]): Text {
  const marks = all.flatMap(({ workloads, unaffected }) => [
    ...workloads.map(({ mark }) => mark),
    ...Array.from({ length: unaffected }, (): Mark => "confirmed"),
  ]);
  const counts = [...Map.groupBy(marks, (mark) => mark)].map(
    ([mark, own]) => say`${MARK_TEXT[mark]}: ${own.length}`,
  );
  return counts.length === 0 ? MARK_TEXT.untested : joinTexts(counts);
}

function listNotes(all: readonly MarkedPrediction[]): readonly Text[] {
  const isCutShort = ({ mark, measured }: MarkedWorkload): boolean =>
    mark === "untested" && measured !== null;
  return all
    .filter(({ workloads }) => workloads.some(isCutShort))
    .map(
      ({ heldMs }) =>
        say`The fault ended after ${formatDuration(heldMs)}, before all replacements were due. Hold it longer to test the rest.`,
    );
}

export function markedPart({ predictions }: RunRecord): Section | null {
  if (predictions === undefined) return null;
  const columns = [say`Workload`, say`Predicted`, say`Measured`, say`The prediction was`].map(
    (title) => ({ title }),
  );
  return {
    id: "prediction",
    title: MARKED_TITLE,
    summary: summarize(predictions),
    isOpen: true,
    body: [
      paragraph(
        say`A prediction is not evidence, and has no part in the verdict. Pods count as ready when Kubernetes reports them so.`,
      ),
      ...predictions.flatMap(({ stepName, workloads, unaffected }) => [
        workloads.length > 0 &&
          table({
            caption: stepName,
            columns,
            rows: workloads.map((each) => [
              breakAtSlashes(each.workload),
              describePredicted(each),
              describeMeasured(each),
              MARK_TEXT[each.mark],
            ]),
          }),
        unaffected > 0 &&
          paragraph(say`Unaffected, as predicted: ${counted(unaffected, "other workload")}.`),
      ]),
      ...listNotes(predictions).map(paragraph),
    ],
  };
}

function breakAtSlashes(name: string): Inline {
  return rich(markup`${name.split(/(?<=\/)/).map((part) => markup`${part}<wbr>`)}`, name);
}
