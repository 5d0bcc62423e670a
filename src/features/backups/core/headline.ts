// A backup's verdict in one or two sentences, always with its age.

import { formatAge } from "../../../core/backup/format-age.ts";
import { recordedText } from "../../../core/records/recorded.ts";
import { sentence } from "../../../text/layout.ts";
import { joinTexts } from "../../../text/lists.ts";
import { type Message, say, type Text } from "../../../text/say.ts";
import { describeContents } from "./contents.ts";
import { findingText, type Question } from "./inspection.ts";
import { findRebuildProblem, rebuildSentences } from "./rebuild.ts";
import { type BackupAnswer, type BackupVerdict, blockingAnswers } from "./verdict.ts";

const MAX_WARNINGS = 2;

const REFUTED: Readonly<Record<Question, Message>> = {
  right: say`this is not the right backup`,
  recent: say`the backup is not recent`,
  whole: say`the backup is not intact`,
  enough: say`the backup lacks data`,
  opens: say`the keys in the recovery kit can't decrypt the backup`,
};

const UNCHECKED: Readonly<Record<Question, Message>> = {
  right: say`could not check that this is the right backup`,
  recent: say`could not check that the backup is recent`,
  whole: say`could not check that the backup is intact`,
  enough: say`could not check that the backup has the expected data`,
  opens: say`could not check that the keys in the recovery kit can decrypt the backup`,
};

export function backupHeadline(verdict: BackupVerdict): Text {
  const blocking = blockingAnswers(verdict);
  // A backup that could not be read leaves every other question open; that cause comes first.
  const first =
    blocking.find(({ question, answer }) => question === "whole" && answer === "unknown") ??
    blocking[0];
  const age =
    first?.question === "recent" && first.findings[0]?.cure != null && isTooOld(verdict)
      ? []
      : ageSentence(verdict);
  const restored =
    verdict.rebuild === undefined
      ? [
          say`The backup restores, with ${describeContents(verdict.contents)}.`,
          ...age,
          ...warnings(verdict),
        ]
      : [
          ...rebuildSentences(verdict.rebuild),
          ...(verdict.ageMs === null ? [] : [say`The backup is ${formatAge(verdict.ageMs)} old.`]),
        ];
  const hasRebuildFailed =
    first?.answer !== "no" &&
    verdict.rebuild !== undefined &&
    findRebuildProblem(verdict.rebuild)?.isFailure === true;
  const sentences =
    first === undefined || hasRebuildFailed ? restored : [problemSentence(first), ...age];
  return sentences.reduce((text, next) => say`${text} ${next}{@sentences}`);
}

function isTooOld({ ageMs, limitMs }: BackupVerdict): boolean {
  return ageMs !== null && limitMs !== null && ageMs > limitMs;
}

function problemSentence({ question, answer, findings: [gravest] }: BackupAnswer): Text {
  if (gravest?.isLate)
    return sentence(say`the backup was not restored in time: ${findingText(gravest)}`);
  if (gravest?.isReadOnly)
    return sentence(say`the restored copy rejects writes: ${findingText(gravest)}`);
  const lead = (answer === "no" ? REFUTED : UNCHECKED)[question];
  return sentence(gravest === undefined ? lead : say`${lead}: ${findingText(gravest)}`);
}

function ageSentence({ ageMs, limitMs }: BackupVerdict): readonly Text[] {
  if (ageMs === null) return [say`Its age is unknown.`];
  return [
    limitMs === null
      ? say`It is ${formatAge(ageMs)} old.`
      : say`It is ${formatAge(ageMs)} old (limit ${formatAge(limitMs)}).`,
  ];
}

function warnings({ answers }: BackupVerdict): readonly Text[] {
  const all = answers
    .flatMap(({ findings }) => findings)
    .filter(({ answer }) => answer === "warning");
  if (all.length === 0) return [];
  const shown = joinTexts(
    all.slice(0, MAX_WARNINGS).map(({ note, message }) => recordedText(note, message)),
    ";",
  );
  const more = all.length - MAX_WARNINGS;
  return [sentence(say`warning: ${more > 0 ? say`${shown}; and ${more} more` : shown}`)];
}
