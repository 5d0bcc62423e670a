// What an auditor asks of an exercise: its limits, open findings, controls and signature.

import { STATUS_TEXT } from "../../../core/records/drill-status.ts";
import { SEVERITY_TEXT } from "../../../report/terms.ts";
import { sentence } from "../../../text/layout.ts";
import { joinTexts, listNames } from "../../../text/lists.ts";
import { messageText, say, type Text } from "../../../text/say.ts";
import { SEVERITIES } from "../../readiness/core/records.ts";
import type { ExerciseCheck } from "../core/records/exercise.ts";
import type { FoldedExercise, LimitRecord } from "../core/records/exercise-record.ts";
import type { Runs } from "../measure/fold.ts";

type Rows = readonly (readonly Text[])[];

export const LIMIT_COLUMNS = [say`Objective`, say`Limit`, say`Measured`, say`Result`, say`Origin`];
export const CHECK_COLUMNS = [say`Rule`, say`Severity`, say`Finding`, say`Fix`];
export const CONTROL_COLUMNS = [say`Control`, say`Drills`];

export function limitOrigin({ origin, source }: LimitRecord<Text>): Text {
  if (origin === "unknown") return say`not recorded`;
  if (origin === "default")
    return source === null
      ? say`Firedrill's default`
      : say`Firedrill's default; the team cites: ${source}`;
  return source === null ? say`set by the team, without a source` : say`set by the team: ${source}`;
}

/** What a limit is about, for a reader who knows neither its id nor "RTO". */
export function limitSubject({ promise }: LimitRecord<Text>): Text {
  switch (promise.kind) {
    case "rto":
      return promise.of === "redundancyRestored"
        ? say`time until all spares are back`
        : say`time to recover`;
    case "rpo-time":
    case "rpo-writes":
      return say`data lost`;
    case "detection":
      return say`time until the alarm`;
    case "latency":
      return say`response time`;
    case "availability":
    case "failed-requests":
    case "failed-share":
      return say`requests served`;
  }
}

export function checkSentence(check: ExerciseCheck<Text>): Text {
  const { problem, findings, accepted, passed, notChecked } = check;
  if (problem !== null) return sentence(say`the readiness check could not run: ${problem}`);
  const open = SEVERITIES.flatMap((wanted) => {
    const total = findings.reduce(
      (sum, { severity, count }) => sum + (severity === wanted ? count : 0),
      0,
    );
    return total === 0 ? [] : [say`${total} ${SEVERITY_TEXT[wanted]}{@findings}`];
  });
  const unchecked = new Set(notChecked.map(({ rule }) => rule)).size;
  return say`Open findings of "firedrill check": ${open.length === 0 ? "0" : listNames(open)}. Accepted: ${accepted}. Rules: ${passed} passed, ${unchecked} not checked.`;
}

export function checkRows({ findings }: ExerciseCheck<Text>): Rows {
  return findings.map(({ rule, severity, what, fix }) => [
    rule,
    SEVERITY_TEXT[severity],
    what,
    fix,
  ]);
}

/** One line for each reason. */
export function uncheckedRules({ notChecked }: ExerciseCheck<Text>): readonly Text[] {
  return [...Map.groupBy(notChecked, ({ why }) => messageText(why)).values()].map(
    (same) => say`${listNames(same.map(({ rule }) => rule))}: ${same[0]?.why ?? ""}`,
  );
}

/** The controls that the playbooks name, with the results of their drills. */
export function controlRows({ drills }: FoldedExercise, runs: Runs): Rows {
  const named = drills.flatMap((drill) =>
    (runs.get(drill.run ?? "")?.run.playbook.controls ?? []).map((control) => ({
      ...drill,
      control,
    })),
  );
  return [...Map.groupBy(named, ({ control }) => control)]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([control, own]) => {
      const results = own.map(({ drill, status }) => say`Drill ${drill}: ${STATUS_TEXT[status]}`);
      return [control, joinTexts(results, ";")];
    });
}

export function unsignedNotice({ signedBy }: FoldedExercise): Text | null {
  return signedBy?.includes(null) === true ? signingSentence(signedBy) : null;
}

/**
 * Says whether the exercise is signed, and with which key. A page can't prove its own signature.
 */
export function signingSentence(signedBy: FoldedExercise["signedBy"]): Text {
  if (signedBy === undefined)
    return say`The journal doesn't record a signing key. "firedrill report verify" shows whether it is signed.`;
  const keys = signedBy.filter((key) => key !== null);
  if (keys.length === 0)
    return say`Unsigned: this exercise ran without a signing key, so anyone with access to its files could have rewritten them.`;
  return keys.length < signedBy.length
    ? say`Partly unsigned: part of this exercise ran without a signing key.`
    : say`Signed with key ${listNames(keys)}. To check that, give its public key to "firedrill report verify --key".`;
}
