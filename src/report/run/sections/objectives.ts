// The verdict in full: every reason, and every objective with its source.

import type { RunRecord } from "../../../core/records/record.ts";
import { type Language, say } from "../../../text/say.ts";
import { list, plainTable, type Section, verdictBadge, withNote } from "../../document/model.ts";
import { furtherReasons } from "../../format.ts";
import { shownVerdict } from "../no-result.ts";

export function detailsPart(record: RunRecord, language: Language): Section {
  const { aborted, reasons, recoveredLater, leftBroken, outcome } = record;
  const isReported =
    aborted === null ||
    outcome === "refused" ||
    reasons.some((reason) => reason.includes(aborted.reason));
  const all = [
    record.headline,
    ...furtherReasons(record, language),
    ...(isReported ? [] : [say`Stopped by ${aborted.by}: ${aborted.reason}`]),
    ...(recoveredLater && !leftBroken
      ? [say`Don't compare these times with those of an undisturbed run.`]
      : []),
  ];
  return { id: "details", title: say`The result in full`, summary: "", body: [list(all)] };
}

/** The table of objectives. Null if none was set or the run was refused. */
export function objectivesPart(record: RunRecord): Section | null {
  const { objectives, outcome } = record;
  if (objectives.length === 0 || outcome === "refused") return null;
  const title = say`Objectives`;
  const rows = objectives.map(({ spec, promise, measured, fault = "", verdict, because }) => [
    withNote(promise, spec.id),
    withNote(measured, fault),
    verdictBadge(shownVerdict(verdict, record)),
    because,
    spec.source ?? say`no source given`,
  ]);
  const columns = [say`Objective`, say`Measured`, say`Verdict`, say`Why`, say`Source{@limit}`];
  return {
    id: "objectives",
    title,
    summary: say`Where these limits come from`,
    body: [plainTable(title, columns, rows)],
  };
}
