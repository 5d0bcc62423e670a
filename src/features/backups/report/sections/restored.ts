// Items that were and weren't restored from a backup of the user's data, or from git.

import type { RunRecord } from "../../../../core/records/record.ts";
import { recordedText } from "../../../../core/records/recorded.ts";
import {
  type Block,
  type Blocks,
  facts,
  passFailBadge,
  type Section,
  table,
  unfold,
} from "../../../../report/document/model.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import { itemsWithState, type RestoredItem, type RestoreSummary } from "../../core/restored.ts";
import { backupVerdicts } from "../answers.ts";
import { itemCounts, restoredCopies, restoredFacts } from "../facts.ts";

export function restoredPart(record: RunRecord): Section | null {
  const all = restoredCopies(record);
  if (all.length === 0) return null;
  // The five answers are the verdict; a tick here would contradict a "no" there.
  const isJudged = backupVerdicts(record).length > 0;
  const missing = all.flatMap((each) => itemsWithState("missing", each)).length;
  return {
    id: "restored",
    title: say`What came back`,
    summary: isJudged
      ? joinTexts(all.map(itemCounts), ";")
      : passFailBadge(
          missing === 0,
          say`Nothing is missing.`,
          say`${counted(missing, "item")} missing.`,
        ),
    isOpen: !isJudged || missing > 0,
    body: all.flatMap(restoredBody),
  };
}

function restoredBody(found: RestoreSummary): Blocks {
  const stateTable = (state: RestoredItem["state"], caption: Text): Block | false => {
    const rows = itemsWithState(state, found).map(({ what, note, message }) => [
      what,
      recordedText(note, message),
    ]);
    const made = table({
      caption,
      captionHidden: state !== "missing",
      columns: [{ title: say`What` }, { title: say`Result` }],
      rows,
    });
    return rows.length > 0 && (state === "missing" ? made : unfold(caption, made));
  };
  return [
    facts(restoredFacts(found)),
    stateTable("missing", say`Missing`),
    stateTable("leftOut", say`Left out`),
    stateTable("back", say`Back`),
  ];
}
