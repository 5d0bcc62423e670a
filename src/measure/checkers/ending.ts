// Whether the run reached its end, with an intact journal and a redundant cluster.

import {
  describeChange,
  isLeftBroken,
  listChanges,
  listTeamChanges,
} from "../../core/records/changes.ts";
import type { EventData } from "../../core/records/event.ts";
import { undoneByTimerAt } from "../../core/records/fired-timer.ts";
import { recordedText } from "../../core/records/recorded.ts";
import { listUnknownSteps } from "../../core/records/unknown-steps.ts";
import { sentence } from "../../text/layout.ts";
import { say, type Text } from "../../text/say.ts";
import type { Collected } from "../fold/collect.ts";
import { isOpen } from "../fold/left-broken.ts";
import { joinSentences } from "../fold/words.ts";
import { type Checked, type CheckResult, results } from "./checker.ts";

export function checkJournal({ collected, finished, problem }: Checked): readonly CheckResult[] {
  const reasons: Text[] = [];
  reasons.push(...journalDamageReasons({ problem }));
  for (const { type, data } of collected.entries)
    if (type === "journal.salvaged") reasons.push(describeSalvage(data));
  if (collected.diedBeforeFinish) reasons.push(sentence(describeDeath(collected)));
  else if (!finished) reasons.push(say`The run did not finish: its journal ends abruptly.`);
  return results("inconclusive", reasons);
}

export function journalDamageReasons({ problem }: Pick<Checked, "problem">): readonly Text[] {
  return problem === null ? [] : [sentence(say`the journal is damaged or incomplete: ${problem}`)];
}

function describeSalvage({ problem, message, keptAs }: EventData<"journal.salvaged">): Text {
  const what = say`the journal was damaged (${recordedText(problem, message)}), and a later process rebuilt it from the lines that were certain`;
  return sentence(keptAs === null ? what : say`${what}; the original is kept as ${keptAs}`);
}

function describeDeath(collected: Collected): Text {
  const fenced = collected.steps.findLast(({ intent }) => intent?.siteEffect?.fence !== undefined)
    ?.intent?.site;
  if (fenced !== undefined)
    return say`the firedrill process died during the failover from site "${fenced}"; that site stays isolated (fenced) until you lift the fence`;
  if (
    collected.steps.some((step) => isOpen(step, collected)) ||
    listUnknownSteps(collected.entries).length > 0
  )
    return say`the firedrill process died during the drill`;
  const [change] = listChanges(collected.entries);
  if (change !== undefined)
    return say`the firedrill process died during the drill, and ${describeChange(change)}`;
  const { steps, notes } = collected;
  if (collected.finishedLater)
    return say`the firedrill process died during a restore, and a later process finished that restore`;
  const byTimer = steps
    .flatMap(({ intent }) => (intent === null ? [] : (undoneByTimerAt(notes, intent.name) ?? [])))
    .toSorted();
  const firedAt = byTimer.at(-1)?.slice(11, 19);
  if (collected.undoneLater && firedAt !== undefined)
    return say`the firedrill process died during the drill; the auto-undo timer fired at ${firedAt} UTC, and a later process verified the undo`;
  return collected.undoneLater
    ? say`the firedrill process died during the drill, and a later process undid the faults`
    : say`the firedrill process died with no fault in place, and a later process closed the run`;
}

export function checkRedundancy({ collected, finished }: Checked): readonly CheckResult[] {
  const reasons: Text[] = [];
  const isUndone =
    collected.steps.every((step) => !isOpen(step, collected)) &&
    !listChanges(collected.entries).some(isLeftBroken);
  if (collected.recoverStarted !== null && !collected.diedBeforeFinish && isUndone)
    reasons.push(
      say`The cluster was still broken when the run ended. Another process repaired it later.`,
    );
  const left = finished ? missingRedundancy(collected) : null;
  // Reduced redundancy is expected while a fault is still in place.
  if (left !== null && isUndone) reasons.push(describeLostRedundancy(left, collected));
  return reasons.map((text) => ({ verdict: "missed", text, finding: { kind: "check" } }));
}

function describeLostRedundancy(left: Text, { entries }: Collected): Text {
  const what = sentence(say`full redundancy was not back when the run ended: ${left}`);
  const advice = say`If the change removes members or nodes on purpose, name them in its "removes".`;
  return listTeamChanges(entries).length === 0 ? what : joinSentences(what, advice);
}

/**
 * Redundancy still missing at the last check after all undos; null if none was, or if the run did
 * not wait for it.
 */
function missingRedundancy({ observed, aborted, recoverStarted }: Collected): Text | null {
  if (aborted !== null || recoverStarted !== null) return null;
  const last = observed.findLast(
    ({ what }) => what === "redundancyLost" || what === "redundancyRestored",
  );
  return last === undefined || last.ok ? null : recordedText(last.detail, last.message);
}
