// Terminal output of a review: the decision, the reviewer, and the age of open findings.

import { formatInstant } from "../../../report/format.ts";
import { oneLine } from "../../../report/html/escape.ts";
import { SEVERITY_TEXT } from "../../../report/terms.ts";
import { concat, printLines } from "../../../text/layout.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, ENGLISH, type Language, say, type Text } from "../../../text/say.ts";
import {
  ageDays,
  openFindings,
  overdueDays,
  type Review,
  type ReviewFinding,
} from "../core/records/review.ts";

const CLOSED_TEXT = {
  fixed: (days: number) => say`fixed after ${counted(days, "day")}`,
  accepted: (days: number) => say`accepted after ${counted(days, "day")}`,
};

const DECISION_TEXT = {
  accepted: say`accepted`,
  "accepted-with-findings": say`accepted-with-findings`,
  rejected: say`rejected`,
};

/** Maximum characters of a title or name. */
const MAX_TEXT_LENGTH = 160;

/** Three lines about the review, then one per finding. `operator` ran the drill. */
export function reviewText(
  review: Review,
  operator: string,
  now: Date,
  language: Language = ENGLISH,
): string {
  const { reviewer, reportedTo, keyId, sameKey, retestOf } = review;
  const by =
    reviewer === operator ? say`${plain(reviewer)}, who also ran the drill` : plain(reviewer);
  const title = say`${plain(review.run)}: ${DECISION_TEXT[review.decision]} by ${by}, ${formatInstant(review.reviewedAt)}`;
  const key = describeSignature(keyId, sameKey);
  const overdue = openFindings(review).filter(
    (finding) => (overdueDays(finding, now) ?? 0) > 0,
  ).length;
  const lines = [
    reportedTo === null ? title : say`${title}, reported to ${plain(reportedTo)}`,
    concat`  ${say`revision ${review.revision}, ${key} (signatures are checked by: firedrill report verify)`}`,
    ...(retestOf === null ? [] : [concat`  ${say`retest of ${plain(retestOf)}`}`]),
    concat`  ${say`${counted(review.findings.length, "finding")}, ${openFindings(review).length} open, ${overdue} overdue`}`,
    ...review.findings.map((finding) => concat`  ${findingText(finding, now)}`),
  ];
  return printLines(lines, language);
}

function describeSignature(keyId: string | null, sameKey: boolean): Text {
  if (keyId === null) return say`not signed`;
  return sameKey
    ? say`signed by key ${keyId}, which also signed the run`
    : say`signed by key ${keyId}`;
}

function findingText(finding: ReviewFinding, now: Date): Text {
  const { id, severity, status, title, owner, due, ticket, note, closedBy, retestedBy } = finding;
  const overdue = overdueDays(finding, now);
  const age = ageDays(finding, now);
  const closed = (how: "fixed" | "accepted"): Text =>
    closedBy === null ? CLOSED_TEXT[how](age) : say`${CLOSED_TEXT[how](age)} by ${plain(closedBy)}`;
  const parts = [
    status === "open" ? say`open for ${counted(age, "day")}` : closed(status),
    ...(due === null || status !== "open"
      ? []
      : [
          overdue === null || overdue === 0
            ? say`due ${due}`
            : say`OVERDUE by ${counted(overdue, "day")}`,
        ]),
    ...(owner === null ? [] : [say`owner ${plain(owner)}`]),
    ...(ticket === null ? [] : [plain(ticket)]),
    ...(retestedBy === null ? [] : [say`retested by ${plain(retestedBy)}`]),
    ...(note === null ? [] : [plain(note)]),
  ];
  return say`${id}  ${SEVERITY_TEXT[severity]}  ${plain(title)}: ${joinTexts(parts, ";")}`;
}

function plain(text: string): string {
  return oneLine(text, MAX_TEXT_LENGTH);
}
