// The opening of one run, from its findings.

import type { Outcome } from "../../core/outcome.ts";
import { type Finding, findLead, isUrgent, type NextStep } from "../../core/records/finding.ts";
import { adviseOnUncheckedWork, summarizeNotChecked } from "../../core/records/not-checked.ts";
import type { RunRecord } from "../../core/records/record.ts";
import { joinSentences } from "../../measure/fold/words.ts";
import { type Reason, reasonParts } from "../../text/advised.ts";
import { reword, sentence } from "../../text/layout.ts";
import { type Language, say, type Text } from "../../text/say.ts";
import { splitLead } from "../../text/sentences.ts";
import { shorten } from "../columns.ts";
import { type Blocks, badge, type Inline, verdictBadge } from "../document/model.ts";
import { NO_VALUE } from "../format.ts";
import { type RunEnding, shownVerdict } from "../run/no-result.ts";
import { OUTCOME_TEXT } from "../terms.ts";
import { describeOutcome, layOutOpening, type Opening } from "./opening.ts";

export const PARTIAL_SIGN = "○";
export const ACCEPTED_SIGN = "!";

/** With `run`, nothing is shown as met unless that run has a result. */
export function findingBadge(
  finding: Pick<Finding, "verdict" | "isPartial" | "isAccepted">,
  run?: RunEnding,
): Inline {
  const verdict = run === undefined ? finding.verdict : shownVerdict(finding.verdict, run);
  if (finding.isAccepted === true) return badge("none", say`accepted{@harm}`, ACCEPTED_SIGN);
  if (finding.isPartial === true) return badge("none", say`partly tested`, PARTIAL_SIGN);
  return verdict === null || verdict === "inconclusive"
    ? badge(verdict ?? "none", say`not judged{@harm}`)
    : verdictBadge(verdict);
}

/**
 * Builds the first screen: the outcome, notes and next step. `fallback` is the sentence of a run
 * whose findings explain nothing.
 */
export function openWithFindings(
  ending: RunEnding & Pick<RunRecord, "leftBroken" | "notChecked">,
  findings: readonly Finding[],
  fallback: Text,
): Opening {
  const lead = findLead(findings);
  const outcome = OUTCOME_TEXT[ending.outcome];
  const others = findings.filter((each) => each !== lead && isWorthNoting(each, ending.outcome));
  return {
    ...describeOutcome(ending),
    line: ending.leftBroken
      ? say`STILL BROKEN (${outcome})`
      : reword(outcome, (word) => word.toUpperCase()),
    sentence: lead?.what ?? fallback,
    columns: [say`What{@finding}`, say`Measured`, say`Limit`, say`Result`],
    rows: findings.flatMap((each) =>
      each.figure === null
        ? []
        : [[each.subject, each.figure, each.limit ?? NO_VALUE, findingBadge(each, ending)]],
    ),
    cause: lead?.cause,
    notes: [
      ...others.filter(isUrgent).map(describeInNote),
      ...findings.flatMap(({ kind, what }) => (kind === "fault" ? [what] : [])),
      ...others.filter((each) => !isUrgent(each)).map(describeInNote),
      ...adviseOnOtherMisses(findings, lead),
    ],
    fixedNotes: findings.flatMap(({ isAlwaysShown, what }) => (isAlwaysShown ? [what] : [])),
    next: chooseNext(findings, ending.outcome, ending.notChecked),
  };
}

/** The next step is about the leading finding, and another limit may have another cause. */
function adviseOnOtherMisses(findings: readonly Finding[], lead?: Finding): readonly Text[] {
  const other = findings.find(
    ({ kind, verdict, next }) =>
      kind === "limit" && verdict === "missed" && next?.text !== lead?.next?.text,
  );
  if (other?.next == null) return [];
  const { subject, next } = other;
  return lead?.verdict === "missed"
    ? [say`Also missed: "${subject}". ${next.text}`]
    : [say`Already missed: "${subject}". ${next.text}`];
}

/** A run without a verdict gives one reason: its other doubts mostly follow from that one. */
function isWorthNoting(finding: Finding, outcome: Outcome): boolean {
  const { kind, verdict, cause, isAlwaysShown } = finding;
  if (isAlwaysShown) return false;
  if (isUrgent(finding) || cause !== null || isUnjudgedLoss(finding)) return true;
  // After a failure, a caveat with a next step of its own would compete with the fix.
  if (kind === "caveat")
    return (
      outcome === "passed" || (outcome === "failed" && (finding.next?.commands ?? []).length === 0)
    );
  // The row of a limit says it all.
  return verdict === "missed" && !["limit", "workload", "loss"].includes(kind);
}

function isUnjudgedLoss({ kind, next }: Finding): boolean {
  return kind === "loss" && next?.line !== undefined;
}

function describeInNote(finding: Finding): Text {
  const { what, cause, next } = finding;
  return isUnjudgedLoss(finding)
    ? joinSentences(what, splitLead(next?.text ?? "")[0])
    : (cause ?? what);
}

export function chooseNext(
  ranked: readonly Finding[],
  outcome: Outcome,
  notChecked: RunRecord["notChecked"] = [],
): NextStep<Text> {
  const known = ranked.find(({ next }) => next !== null)?.next;
  const onWork = outcome === "passed" ? adviseOnUncheckedWork(notChecked) : null;
  if (known != null)
    return onWork === null ? known : { ...known, text: joinSentences(onWork, known.text) };
  if (outcome !== "passed")
    return { text: say`Find the cause in the report, and fix it.`, commands: [] };
  if (notChecked.length > 0) {
    const text = say`This pass doesn't cover what is named as not checked. Check that by other means.`;
    return { text: onWork === null ? text : joinSentences(text, onWork), commands: [] };
  }
  const text = ranked.some(({ kind }) => kind === "caveat")
    ? say`No action is needed for this verdict. Keep the report, with its notes, as evidence.`
    : say`Nothing to fix. Keep the report as evidence.`;
  return { text, commands: [] };
}

export function openRun(
  record: RunRecord,
  language: Language,
  { isPage = false }: Pick<Opening, "isPage"> = {},
): Blocks {
  const { playbook, target } = record.run;
  const opening = openWithFindings(record, record.findings, record.headline);
  const title = shorten(playbook.title, 160);
  const problem = record.journal.problem ?? say`the runner died, or is still running`;
  return layOutOpening(
    {
      ...opening,
      isPage,
      about: say`${say`Drill`}: ${target.throwAway ? title : say`${title} (${`${target.type}:${target.name}`})`}`,
      fixedNotes: [...(opening.fixedNotes ?? []), ...summarizeNotChecked(record.notChecked)],
      ...(!record.complete && {
        word: say`${opening.word}, incomplete record`,
        notes: [sentence(say`Incomplete: ${problem}`), ...opening.notes],
      }),
    },
    language,
  );
}

/** The first screen of an attempt that ended before it had a journal, as on a locked cluster. */
export function openUnrecorded(outcome: Outcome, error: Reason, language: Language): Blocks {
  const { what, advice = say`Remove that cause. "firedrill status" shows the cluster's health.` } =
    reasonParts(error);
  const reason =
    outcome === "refused"
      ? sentence(say`the drill did not start: ${what}`)
      : say`The drill ended with an error: ${what}`;
  const opening = openWithFindings({ outcome, leftBroken: false }, [], reason);
  return layOutOpening({ ...opening, next: { text: sentence(advice), commands: [] } }, language);
}
