// Results of the checks before, during and after the run, and of the guards.
import type { AssertionChecked } from "../../../core/records/event.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { formatCount } from "../../../text/count.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import {
  type Block,
  type Inline,
  passFailBadge,
  type Section,
  table,
  verdictBadge,
  withNote,
} from "../../document/model.ts";
import { formatJson, guardName, NO_VALUE } from "../../format.ts";
import { WHEN_TEXT } from "../../terms.ts";

const PHASE_ORDER: readonly AssertionChecked["phase"][] = ["before", "during", "after"];

export function checksPart(record: RunRecord): Section | null {
  const { assertions, guards } = record;
  if (assertions.length + guards.length === 0) return null;
  const failed = assertions.filter(({ ok }) => !ok).length;
  return {
    id: "checks",
    title: say`Checks and guards`,
    summary:
      assertions.length === 0
        ? passFailBadge(
            guards.every(({ ok }) => ok),
            say`allowed`,
            say`refused{@guard}`,
          )
        : passFailBadge(
            failed === 0,
            say`${counted(assertions.length, "check")} passed`,
            say`${formatCount(failed)} of ${counted(assertions.length, "check")} failed`,
          ),
    isOpen: failed > 0,
    body: [assertions.length > 0 && checkTable(record), guards.length > 0 && guardTable(record)],
  };
}

function checkTable(record: RunRecord): Block {
  const names = new Map(record.steps.map(({ id, name }) => [id, name]));
  const rows = PHASE_ORDER.flatMap((phase) =>
    record.assertions
      .filter((assertion) => assertion.phase === phase)
      .map((check) =>
        checkRow(check, check.step === null ? null : (names.get(check.step) ?? check.step)),
      ),
  );
  return table({
    caption: say`Checks before, during and after the run`,
    columns: [
      { title: say`Check` },
      { title: say`When` },
      { title: say`Result` },
      { title: say`Observed` },
      { title: say`Took`, numeric: true },
    ],
    rows,
  });
}

function checkRow(assertion: AssertionChecked, step: string | null): readonly Inline[] {
  const when = WHEN_TEXT[assertion.phase];
  const params = formatJson(assertion.params);
  return [
    withNote(
      assertion.title,
      params === "{}" || params === "null"
        ? assertion.assertion
        : `${assertion.assertion} ${params}`,
    ),
    step === null ? when : say`${when} (${step})`,
    assertion.unclear === true
      ? verdictBadge("inconclusive")
      : passFailBadge(assertion.ok, say`passed`, say`failed`),
    assertion.observed,
    durationCell(assertion),
  ];
}

function durationCell({ ok, tookMs, withinMs }: AssertionChecked): Text {
  if (tookMs !== null) return formatDuration(tookMs);
  return ok ? NO_VALUE : say`not within ${formatDuration(withinMs)}`;
}

function guardTable(record: RunRecord): Block {
  return table({
    caption: say`Guards that could refuse or stop the run`,
    columns: [{ title: say`Guard` }, { title: say`Result` }, { title: say`Reason` }],
    rows: record.guards.map((guard) => [
      guardName(guard.guard),
      passFailBadge(guard.ok, say`allowed`, say`refused{@guard}`),
      guard.detail,
    ]),
  });
}
