// Decides a run's outcome and the reasons for it. A run never passes without evidence.

import { backupHeadline } from "../../core/backup/headline.ts";
import { restoredEvidence, restoredText } from "../../core/backup/restored.ts";
import { blockingAnswers } from "../../core/backup/verdict.ts";
import { opFacts } from "../../core/operations/index.ts";
import { rehearsalEvidence } from "../../core/operations/results.ts";
import type { Outcome } from "../../core/outcome.ts";
import type { AssertionChecked } from "../../core/records/event.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import { checkTitle, recordedProblem, recordedText } from "../../core/records/recorded.ts";
import type { RunbookResult } from "../../core/records/runbook-result.ts";
import { harmfulResidue } from "../../core/target/target.ts";
import { reword, sentence, storedEnglish } from "../../text/layout.ts";
import { distinctTexts, joinTexts, listNames } from "../../text/lists.ts";
import { counted, oneOrMany, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { healingReasons } from "../healing.ts";
import { ledgerDoubts, ledgerFailures } from "../ledgers.ts";
import { podsReached } from "../pods-reached.ts";
import type { FaultWindow } from "../recovery.ts";
import { describeRunbook } from "../runbook/words.ts";
import type { SiteFindings } from "../sites/words.ts";
import { likelyCauses } from "./causes.ts";
import type { Collected, StepFacts } from "./collect.ts";
import { faultInWords } from "./fault-text.ts";
import { listFindings } from "./findings.ts";
import { undoneByTimerAt } from "./fired-timer.ts";
import { lapseReasons } from "./lapsed-timer.ts";
import { findUndoStep, injectionTime, resolveStepName } from "./steps.ts";
import { describeRevisionRegression, quotedList } from "./words.ts";

export interface Ending {
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  /** Ended by a guard's stop condition. */
  readonly byGuard: boolean;
  /** First integrity error in the journal, or null. */
  readonly problem: Text | null;
  /** Main result that the drill itself measured, for a passed run; null if there is none. */
  readonly found: Text | null;
  /** Results of the runbooks that belong in the headline. */
  readonly runbooks: readonly Text[];
  /** Caveats of a passed run. */
  readonly caveats: readonly Text[];
  /** One sentence per reason, most important first. */
  readonly reasons: readonly Text[];
}

/** From this share of unsampled time, load on the machine may explain a slow result. */
const BUSY_SHARE = 0.2;

/** Journal integrity and the findings needed to decide a run's outcome. */
export interface Closing {
  readonly finished: boolean;
  /** First integrity error in a journal that should be complete, or null. */
  readonly problem: Text | null;
  /** Unsampled time after the first fault, in ms and as a share. */
  readonly lost: { readonly ms: number; readonly share: number };
  /** The fault of each step. */
  readonly faults: readonly FaultWindow[];
  readonly runbooks: readonly RunbookResult<Text>[];
  readonly sites: SiteFindings;
  /** Results of the application probes, worst first. */
  readonly customers: readonly Text[];
  /** Shown next to the headline, such as lifelines that were unreachable. */
  readonly remarks: readonly Text[];
  /** Shown in the headline of a passed run. */
  readonly caveats: readonly Text[];
}

/** Applies the outcome rules in order: events that ended the run, then failed, inconclusive, passed. */
export function decide(collected: Collected, objectives: readonly ObjectiveResult<Text>[], closing: Closing): Ending {
  const { sites } = closing;
  const broken = [...sites.broken, ...brokenReasons(collected, closing)];
  const failures = failureReasons(collected, objectives, closing);
  const doubts = doubtReasons(collected, objectives, closing);
  const met = objectives.filter(({ verdict }) => verdict === "met").map(({ because }) => because);
  const ended = endedByEvent(collected);
  const lapses = lapseReasons(collected);
  const failedRunbooks = [...sites.failures, ...runbookReasons(closing, "failed")];
  const repaired = sites.switches.length > 0 ? sites.switches : runbookReasons(closing, "repaired");
  const judged: Outcome =
    failedRunbooks.length > 0
      ? "failed"
      : lapses.length > 0
        ? "inconclusive"
        : failures.length > 0
          ? "failed"
          : doubts.length > 0
            ? "inconclusive"
            : "passed";
  // Undoing the fault is part of the drill.
  const outcome = ended?.outcome ?? (judged === "passed" && broken.length > 0 ? "failed" : judged);
  const isLossReported = objectives.some(({ lostMs = 0 }) => lostMs > 0);
  const busy =
    outcome === "passed" || isLossReported || collected.diedBeforeFinish || closing.lost.share < BUSY_SHARE
      ? []
      : [
          say`This machine was busy: ${formatDuration(closing.lost.ms)} were not sampled, which may be why something took too long. Close other programs and run it again.`,
        ];
  const causes = likelyCauses(collected, objectives, closing.faults);
  const remarks = [...sites.remarks, ...closing.customers, ...closing.caveats, ...closing.remarks];
  const reasons =
    outcome === "refused"
      ? []
      : [...failedRunbooks, ...lapses, ...failures, ...causes, ...doubts, ...(outcome === "passed" ? [] : remarks), ...busy, ...met];
  const reached = [
    ...healingReasons(collected, "met"),
    ...podsReached(collected, closing.faults),
    ...verifiedSnapshot(collected, closing.faults),
  ];
  const restored = [...repaired, ...restoredBackups(collected), ...reached];
  if (outcome === "passed") reasons.unshift(...restored);
  if (outcome === "passed" && objectives.length === 0 && restored.length === 0)
    reasons.push(say`No objective was set. Every check held, and every fault was shown to work.`);
  // Remarks accompany the headline and must never replace it.
  if (outcome === "passed") reasons.push(...remarks);
  reasons.push(
    ...(collected.residue ?? []).flatMap(({ harmless, what, message }) =>
      harmless === true ? [sentence(recordedText(what, message))] : [],
    ),
  );
  return {
    outcome,
    leftBroken: broken.length > 0,
    byGuard: ended?.byGuard ?? false,
    problem: closing.problem,
    found: outcome === "passed" ? (reached[0] ?? null) : null,
    runbooks: outcome === "passed" ? repaired : [...sites.failures, ...runbookReasons(closing, "failed", "untested", "unfinished")],
    caveats: outcome === "passed" ? closing.caveats : [],
    // Journal damage comes first, because every other reason is read from the journal.
    reasons: distinctTexts([...journalDamageReasons(closing), ...broken, ...(ended?.reasons ?? []), ...reasons]),
  };
}

function runbookReasons({ runbooks }: Closing, ...results: readonly RunbookResult["result"][]): readonly Text[] {
  return runbooks.filter(({ result }) => results.includes(result)).map(describeRunbook);
}

function firstClause(text: Text): Text {
  return reword(text, (words) => words.split(/; |；/)[0] ?? "");
}

/** Headline of a run without faults: its snapshot and the last check of its method. */
function verifiedSnapshot(collected: Collected, faults: readonly FaultWindow[]): readonly Text[] {
  const step = collected.steps.find(({ acts }) => acts.some(({ op, ok }) => ok && opFacts(op).snapshot === "verified"));
  if (step === undefined || faults.some(({ isFault }) => isFault)) return [];
  const isDeleted = step.acts.some(({ phase, ok }) => phase === "undo" && ok);
  const snapshot = isDeleted ? say`A test snapshot was verified, then deleted.` : say`A snapshot was verified.`;
  const check = listChecks(collected).findLast(({ phase }) => phase === "during");
  return [check === undefined ? snapshot : say`${snapshot} ${sentence(say`checked: ${firstClause(check.observed)}`)}{@sentences}`];
}

/** The results of backup rehearsals. */
function restoredBackups({ steps }: Collected): readonly Text[] {
  return steps.flatMap(({ acts, effect }) =>
    effect?.backup !== undefined
      ? [backupHeadline(effect.backup)]
      : acts.flatMap(({ op, evidence }) => {
          const copy = restoredEvidence(evidence);
          if (copy !== null) return [sentence(restoredText(copy))];
          const found = rehearsalEvidence(op, evidence);
          if (found === null || found.problem !== null) return [];
          const { kubernetes } = found;
          if (kubernetes?.servedInMs == null)
            return [
              say`The backup restores: etcd served ${counted(found.keys ?? 0, "key")} after ${formatDuration(found.servedInMs ?? 0)}.`,
            ];
          const objects = Object.values(kubernetes.objects).reduce((sum, count) => sum + count, 0);
          return [
            say`The backup restores: an API server served ${counted(objects, "object")} after ${formatDuration(kubernetes.servedInMs)}.`,
          ];
        }),
  );
}

function endedByEvent(
  collected: Collected,
): { readonly outcome: Outcome; readonly byGuard: boolean; readonly reasons: readonly Text[] } | null {
  const { aborted } = collected;
  const why = aborted === null ? "" : recordedText(aborted.reason, aborted.message);
  if (aborted !== null && (aborted.by === "signal" || aborted.by === "stop")) {
    return { outcome: "aborted", byGuard: false, reasons: [sentence(say`the drill was stopped (${why})`)] };
  }
  const touched = collected.steps.some((step) => step.intent !== null || step.acts.length > 0);
  if (!touched) {
    const guards = collected.guards
      .filter(({ ok }) => !ok)
      .map(({ detail, message }) => sentence(say`the drill did not start: ${recordedText(detail, message)}`));
    const before = listChecks(collected)
      .filter(({ phase, ok }) => phase === "before" && !ok)
      .map(({ title, observed }) => sentence(say`the cluster was unhealthy before the drill: check "${title}" failed: ${observed}`));
    if (guards.length + before.length > 0) return { outcome: "refused", byGuard: true, reasons: [...guards, ...before] };
  }
  if (aborted?.by === "guard" && !touched) return { outcome: "refused", byGuard: true, reasons: [sentence(why)] };
  if (aborted?.by === "guard") return { outcome: "aborted", byGuard: true, reasons: [sentence(say`a guard stopped the drill: ${why}`)] };
  if (aborted?.by === "error")
    return { outcome: "error", byGuard: false, reasons: [sentence(say`the drill stopped because of an error: ${why}`)] };
  return null;
}

function isSettled({ settledAtMs, reopenedAtMs }: StepFacts): boolean {
  return settledAtMs !== null && reopenedAtMs === null;
}

/** Whether a step's intent is recorded but not known to be undone or settled. An intent with an empty undo is never open. */
export function isOpen(step: StepFacts, collected: Collected): boolean {
  if (step.intent === null || step.intent.undo.length === 0 || isSettled(step)) return false;
  return findUndoStep(step, collected)?.undone?.verified !== true;
}

/** Most severe first: failed undos, then open faults (latest first), then steps that only started. */
function brokenReasons(collected: Collected, closing: Closing): readonly Text[] {
  const failed: Text[] = [];
  const faults: Text[] = [];
  const begun: Text[] = [];
  for (const step of collected.steps.toReversed()) {
    const undone = findUndoStep(step, collected)?.undone;
    const window = closing.faults.find(({ stepId, isFault }) => stepId === step.id && isFault);
    const fault = window === undefined ? null : faultInWords(window);
    if (undone?.verified === false && !isSettled(step) && step.intent !== null) {
      // The rest, such as a program's last output, is shown with the step.
      const why = firstClause(recordedText(undone.because, undone.message));
      failed.push(
        sentence(
          fault === null
            ? say`"${storedEnglish(resolveStepName(step, collected))}" was not undone: ${why}`
            : say`${fault}, and the undo failed: ${why}`,
        ),
      );
    } else if (isOpen(step, collected)) {
      if (fault === null)
        begun.push(sentence(say`"${storedEnglish(resolveStepName(step, collected))}" was started, and no undo was recorded`));
      else faults.push(sentence(say`${fault}, and no undo was recorded`));
    }
  }
  // A failed undo already reports its own residue.
  return [...failed, ...faults, ...begun, ...(failed.length > 0 ? [] : residueReasons(collected))];
}

function residueReasons(collected: Collected): readonly Text[] {
  const residue = harmfulResidue(collected.residue ?? []);
  if (residue.length === 0) return [];
  const shown = residue.slice(0, 3).map(({ what, message }) => recordedText(what, message));
  const more = residue.length - shown.length;
  const what = joinTexts(shown, ";");
  return [
    sentence(more > 0 ? say`the drill left something behind: ${what} and ${more} more` : say`the drill left something behind: ${what}`),
  ];
}

function failureReasons(collected: Collected, objectives: readonly ObjectiveResult<Text>[], { finished }: Closing): readonly Text[] {
  const { data } = collected;
  const reasons = objectives.filter(({ verdict }) => verdict === "missed").map(({ because }) => because);
  reasons.push(...healingReasons(collected, "missed"), ...ledgerFailures(collected), ...listFindings(collected, "missed"));
  if (data?.wentBackwards === true) {
    reasons.push(sentence(describeRevisionRegression(data)));
  }
  if (data !== null && data.mismatched > 0) {
    reasons.push(sentence(say`${counted(data.mismatched, "acknowledged write")} came back with another value or a lower revision`));
  }
  // An unreadable hash is not a mismatch.
  if (data !== null && !data.hashesAgree && new Set(Object.values(data.hashes)).size > 1) {
    const hashes = Object.entries(data.hashes).map(([member, hash]) => `${member} ${hash}`);
    reasons.push(say`Members hold different data at the same revision: ${listNames(hashes)}.`);
  }
  const isUndone = collected.steps.every((step) => !isOpen(step, collected));
  if (collected.recoverStarted !== null && !collected.diedBeforeFinish && isUndone)
    reasons.push(say`The cluster was still broken when the run ended. Another process repaired it later.`);
  const left = finished ? missingRedundancy(collected) : null;
  // Reduced redundancy is expected while a fault is still in place.
  if (left !== null && isUndone) reasons.push(sentence(say`full redundancy was not back when the run ended: ${left}`));
  for (const step of collected.steps) {
    if (step.effect?.failed !== true) continue;
    const { backup, because, message } = step.effect;
    reasons.push(
      backup !== undefined && (backup.rebuild !== undefined || blockingAnswers(backup).some(({ answer }) => answer === "no"))
        ? backupHeadline(backup)
        : sentence(say`"${storedEnglish(resolveStepName(step, collected))}" could not be completed: ${recordedText(because, message)}`),
    );
  }
  for (const { phase, title, observed, ok, unclear } of listChecks(collected)) {
    if (phase !== "before" && !ok && unclear !== true)
      reasons.push(
        sentence(
          phase === "after"
            ? say`check "${title}" failed after the drill: ${observed}`
            : say`check "${title}" failed during the drill: ${observed}`,
        ),
      );
  }
  return reasons;
}

/** Redundancy still missing at the last check after all undos; null if none was, or if the run did not wait for it. */
function missingRedundancy({ observed, aborted, recoverStarted }: Collected): Text | null {
  if (aborted !== null || recoverStarted !== null) return null;
  const last = observed.findLast(({ what }) => what === "redundancyLost" || what === "redundancyRestored");
  return last === undefined || last.ok ? null : recordedText(last.detail, last.message);
}

function journalDamageReasons({ problem }: Closing): readonly Text[] {
  return problem === null ? [] : [sentence(say`the journal is damaged or incomplete: ${problem}`)];
}

function describeDeath(collected: Collected): Text {
  const fenced = collected.steps.findLast(({ intent }) => intent?.siteEffect?.fence !== undefined)?.intent?.site;
  if (fenced !== undefined) return say`the firedrill process died during the switch away from "${fenced}", whose fence has no undo`;
  if (collected.steps.some((step) => isOpen(step, collected))) return say`the firedrill process died during the drill`;
  const { steps, notes } = collected;
  const byTimer = steps.flatMap(({ intent }) => (intent === null ? [] : (undoneByTimerAt(notes, intent.name) ?? []))).toSorted();
  const firedAt = byTimer.at(-1)?.slice(11, 19);
  if (collected.undoneLater && firedAt !== undefined)
    return say`the firedrill process died during the drill; the auto-undo timer fired at ${firedAt} UTC, and a later process verified the undo`;
  return collected.undoneLater
    ? say`the firedrill process died during the drill, and a later one undid the faults`
    : say`the firedrill process died with no fault still in, and a later one closed the run`;
}

function doubtReasons(collected: Collected, objectives: readonly ObjectiveResult<Text>[], closing: Closing): readonly Text[] {
  const reasons = [...journalDamageReasons(closing), ...healingReasons(collected, "inconclusive")];
  if (collected.diedBeforeFinish) reasons.push(sentence(describeDeath(collected)));
  else if (!closing.finished) reasons.push(say`The run did not finish: its journal stops in the middle.`);
  reasons.push(...runbookReasons(closing, "untested", "unfinished"));
  for (const { id, started } of collected.steps) {
    if (started?.kind === "runbook" && !closing.runbooks.some(({ step }) => step === id))
      reasons.push(say`Never ran: ${quotedList([storedEnglish(started.name)])}.`);
  }
  const faults = collected.steps.filter((step) => injectionTime(step) !== null);
  for (const step of faults) {
    if (step.endedEarly !== undefined && step.endedEarly.expected !== true) {
      const { atMs, because, message } = step.endedEarly;
      const lasted = formatDuration(atMs - (injectionTime(step) ?? 0));
      reasons.push(
        say`The fault of "${storedEnglish(resolveStepName(step, collected))}" ended early, after ${lasted}: ${recordedText(because, message)}. Pause whatever did that (an autoscaler, GitOps, a person) and run the drill again, or set healsWithin in the step to test that repair.`,
      );
    }
    if (step.effect?.proved === true || step.effect?.failed === true) continue;
    if (step.effect?.backup !== undefined) {
      reasons.push(backupHeadline(step.effect.backup));
      continue;
    }
    const name = storedEnglish(resolveStepName(step, collected));
    reasons.push(
      sentence(
        step.effect === null
          ? say`the effect of "${name}" was not checked`
          : say`"${name}" had no confirmed effect: ${recordedText(step.effect.because, step.effect.message)}`,
      ),
    );
  }
  for (const { phase, title, observed, unclear } of listChecks(collected)) {
    if (phase !== "before" && unclear === true) reasons.push(sentence(say`check "${title}" could not be judged: ${observed}`));
  }
  const planned = collected.plan?.steps ?? [];
  for (const step of collected.steps) {
    // An incomplete step is already reported as a failure.
    if (step.finished?.ok === false && step.effect?.failed !== true)
      reasons.push(
        sentence(
          say`step "${storedEnglish(resolveStepName(step, collected))}" failed: ${recordedProblem(step.finished) ?? say`no reason given`}`,
        ),
      );
  }
  const begun = new Set(collected.steps.filter(({ started }) => started !== null).map(({ id }) => id));
  const never = planned.filter(({ id }) => !begun.has(id)).map(({ name }) => storedEnglish(name));
  if (never.length > 0) reasons.push(say`Never ran: ${quotedList(never)}.`);
  else if (faults.length === 0 && (collected.plan === null || planned.some(({ kind }) => kind === "drill")))
    reasons.push(say`Nothing was broken, so this run shows nothing.`);
  const open = objectives.filter(({ verdict }) => verdict === "inconclusive");
  const lostMs = Math.max(0, ...open.map((objective) => objective.lostMs ?? 0));
  // Advise a rerun only for a finished run: otherwise the cluster needs repair first, and a killed process loses its last samples on any machine.
  if (lostMs > 0 && closing.finished && !collected.diedBeforeFinish)
    reasons.push(say`This machine was too busy to measure: ${formatDuration(lostMs)} were lost. Close other programs and run it again.`);
  reasons.push(...open.map(({ because }) => because), ...ledgerDoubts(collected), ...listFindings(collected, "inconclusive"));
  const { data } = collected;
  if (data !== null && data.lost > 0 && !objectives.some(({ spec }) => spec.promise.kind.startsWith("rpo"))) {
    reasons.push(
      sentence(say`${counted(data.lost, "acknowledged write")} ${oneOrMany(data.lost, "was", "were")} lost, and no objective sets a limit`),
    );
  }
  return reasons;
}

function listChecks({
  assertions,
}: Collected): readonly (Omit<AssertionChecked, "title" | "observed"> & Record<"title" | "observed", Text>)[] {
  return assertions.map((check) => ({ ...check, title: checkTitle(check), observed: recordedText(check.observed, check.message) }));
}
