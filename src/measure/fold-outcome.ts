// How a run ended, and why. What was not shown is never passed.
import { rehearsalEvidence } from "../core/operations/backups.ts";
import type { Outcome } from "../core/outcome.ts";
import type { ObjectiveResult } from "../core/record.ts";
import { damageIn } from "../core/target.ts";
import type { Messages } from "../text/messages.ts";
import { messageText } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { faultInWords } from "./fault-text.ts";
import type { Collected, StepFacts } from "./fold-collect.ts";
import { injectedAt, nameOf, undoOf } from "./fold-steps.ts";
import { podsReached } from "./pods-reached.ts";
import type { FaultWindow } from "./recovery.ts";
import { quotedList, wentBackwards } from "./words.ts";

export interface Ending {
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  /** Ended by a guard's stop condition. */
  readonly byGuard: boolean;
  /** First thing that does not hold in the journal itself; null when there is nothing to say. */
  readonly problem: string | null;
  /** What a drill measured by itself and was run for, of a run that passed; null when there is no such thing. */
  readonly found: string | null;
  /** Why, most important first, each a sentence. */
  readonly reasons: readonly string[];
}

/** From this share of the time not sampled, a machine is so busy that what took too long may have taken long for that reason. */
const BUSY_SHARE = 0.2;

/** Whether the journal can be trusted to be whole; `null` while the run is still being written. */
export interface Closing {
  readonly finished: boolean;
  /** First thing that does not hold in a journal that should be whole; null when there is nothing to say. */
  readonly problem: string | null;
  /** Time after the first fault that was not sampled, ms, and its share. */
  readonly lost: { readonly ms: number; readonly share: number };
  /** What each step broke. */
  readonly faults: readonly FaultWindow[];
  /** A sentence for each thing that people need for a repair and could not reach. */
  readonly lifelines: readonly string[];
  /** The language of the reasons. */
  readonly text: Messages;
}

/** Applies the outcome rules: what events say first, then failed, then inconclusive, then passed. */
export function decide(collected: Collected, objectives: readonly ObjectiveResult[], closing: Closing): Ending {
  const { text } = closing;
  const broken = brokenReasons(collected, closing);
  const failures = failureReasons(collected, objectives, closing);
  const doubts = doubtReasons(collected, objectives, closing);
  const met = objectives.filter(({ verdict }) => verdict === "met").map(({ because }) => because);
  const ended = endedByEvent(collected, text);
  const judged: Outcome = failures.length > 0 ? "failed" : doubts.length > 0 ? "inconclusive" : "passed";
  // Putting it back is part of the drill.
  const outcome = ended?.outcome ?? (judged === "passed" && broken.length > 0 ? "failed" : judged);
  const told = objectives.some(({ lostMs = 0 }) => lostMs > 0);
  const busy =
    outcome === "passed" || told || closing.lost.share < BUSY_SHARE ? [] : [text.fold.reason.busy(formatDuration(closing.lost.ms))];
  const reasons =
    outcome === "refused" ? [] : [...failures, ...doubts, ...(outcome === "passed" ? [] : closing.lifelines), ...busy, ...met];
  const reached = podsReached(collected, closing.faults, text);
  const restored = [...restoredBackups(collected, text), ...reached];
  if (outcome === "passed") reasons.unshift(...restored);
  if (outcome === "passed" && objectives.length === 0 && restored.length === 0) reasons.push(text.fold.reason.noObjective);
  // Beside the headline, and never in its place.
  if (outcome === "passed") reasons.push(...closing.lifelines);
  reasons.push(...(collected.residue ?? []).flatMap(({ harmless, what }) => (harmless === true ? [text.fold.sentence(what)] : [])));
  return {
    outcome,
    leftBroken: broken.length > 0,
    byGuard: ended?.byGuard ?? false,
    problem: closing.problem,
    found: outcome === "passed" ? (reached[0] ?? null) : null,
    // What a journal says is worth as much as the journal: whether it is whole comes before everything that is read from it.
    reasons: [...new Set([...notWhole(closing), ...broken, ...(ended?.reasons ?? []), ...reasons])],
  };
}

/** What a rehearsal of a backup is run for. */
function restoredBackups({ steps }: Collected, { backup: say }: Messages): readonly string[] {
  return steps.flatMap(({ acts }) =>
    acts.flatMap(({ op, evidence }) => {
      const found = rehearsalEvidence(op, evidence);
      if (found === null || found.problem !== null) return [];
      const { kubernetes } = found;
      if (kubernetes?.servedInMs == null) return [say.restores(found.keys ?? 0, formatDuration(found.servedInMs ?? 0))];
      const objects = Object.values(kubernetes.objects).reduce((sum, count) => sum + count, 0);
      return [say.restoresKubernetes(objects, formatDuration(kubernetes.servedInMs))];
    }),
  );
}

function endedByEvent(
  collected: Collected,
  { fold: { reason, sentence } }: Messages,
): { readonly outcome: Outcome; readonly byGuard: boolean; readonly reasons: readonly string[] } | null {
  const { aborted } = collected;
  if (aborted !== null && (aborted.by === "signal" || aborted.by === "stop")) {
    return { outcome: "aborted", byGuard: false, reasons: [sentence(reason.stopped(aborted.reason))] };
  }
  const touched = collected.steps.some((step) => step.intent !== null || step.acts.length > 0);
  if (!touched) {
    const guards = collected.guards.filter(({ ok }) => !ok).map(({ detail }) => sentence(reason.guardRefused(detail)));
    const before = collected.assertions
      .filter(({ phase, ok }) => phase === "before" && !ok)
      .map(({ title, observed }) => sentence(reason.notHealthyBefore(title, observed)));
    if (guards.length + before.length > 0) return { outcome: "refused", byGuard: true, reasons: [...guards, ...before] };
  }
  if (aborted?.by === "guard" && !touched) return { outcome: "refused", byGuard: true, reasons: [sentence(aborted.reason)] };
  if (aborted?.by === "guard") return { outcome: "aborted", byGuard: true, reasons: [sentence(reason.guardStopped(aborted.reason))] };
  if (aborted?.by === "error") return { outcome: "error", byGuard: false, reasons: [sentence(reason.couldNotGoOn(aborted.reason))] };
  return null;
}

function isSettled({ settledAtMs, reopenedAtMs }: StepFacts): boolean {
  return settledAtMs !== null && reopenedAtMs === null;
}

/** Recorded, and not known to be undone or settled. An intent whose inverse is empty leaves nothing behind. */
export function isOpen(step: StepFacts, collected: Collected): boolean {
  if (step.intent === null || step.intent.undo.length === 0 || isSettled(step)) return false;
  return undoOf(step, collected)?.undone?.verified !== true;
}

/** The gravest first: what is known to be still in, then faults, the last one first, then what was only begun. */
function brokenReasons(collected: Collected, closing: Closing): readonly string[] {
  const { reason, semicolon, sentence } = closing.text.fold;
  const failed: string[] = [];
  const faults: string[] = [];
  const begun: string[] = [];
  for (const step of collected.steps.toReversed()) {
    const undone = undoOf(step, collected)?.undone;
    const window = closing.faults.find(({ stepId, isFault }) => stepId === step.id && isFault);
    const inWords = window === undefined ? null : faultInWords(window);
    const fault = inWords === null ? null : messageText(inWords, closing.text);
    if (undone?.verified === false && !isSettled(step) && step.intent !== null) {
      // The rest of it, such as a program's last words, stands with the step.
      const [why = ""] = undone.because.split("; ").flatMap((part) => part.split(semicolon));
      failed.push(sentence(fault === null ? reason.leftBroken(nameOf(step, collected), why) : reason.faultLeftIn(fault, why)));
    } else if (isOpen(step, collected)) {
      if (fault === null) begun.push(sentence(reason.leftOpen(nameOf(step, collected))));
      else faults.push(sentence(reason.faultLeftOpen(fault)));
    }
  }
  // What an undo that failed left behind is what that undo says already.
  return [...failed, ...faults, ...begun, ...(failed.length > 0 ? [] : leftBehind(collected, closing))];
}

function leftBehind(collected: Collected, { text }: Closing): readonly string[] {
  const { reason, sentence, semicolon } = text.fold;
  const residue = damageIn(collected.residue ?? []);
  if (residue.length === 0) return [];
  const shown = residue.slice(0, 3).map(({ what }) => what);
  const more = residue.length - shown.length;
  const what = shown.join(semicolon);
  return [sentence(more > 0 ? reason.leftBehindMore(what, more) : reason.leftBehind(what))];
}

function failureReasons(collected: Collected, objectives: readonly ObjectiveResult[], { finished, text }: Closing): readonly string[] {
  const { reason, sentence, comma, words } = text.fold;
  const { data } = collected;
  const reasons = objectives.filter(({ verdict }) => verdict === "missed").map(({ because }) => because);
  if (data?.wentBackwards === true) {
    reasons.push(sentence(messageText(wentBackwards(data), text)));
  }
  if (data !== null && data.mismatched > 0) {
    reasons.push(sentence(words.mismatched(data.mismatched)));
  }
  // A hash that could not be read is not a different one.
  if (data !== null && !data.hashesAgree && new Set(Object.values(data.hashes)).size > 1) {
    const hashes = Object.entries(data.hashes).map(([member, hash]) => `${member} ${hash}`);
    reasons.push(reason.hashesDiffer(hashes.join(comma)));
  }
  const isUndone = collected.steps.every((step) => !isOpen(step, collected));
  if (collected.recoverStarted !== null && !collected.diedBeforeFinish && isUndone) reasons.push(reason.putBackLater);
  const left = finished ? redundancyAtTheEnd(collected) : null;
  // What is not undone is missing at the end, of course.
  if (left !== null && isUndone) reasons.push(sentence(reason.notRedundant(left)));
  for (const step of collected.steps) {
    if (step.effect?.failed === true) reasons.push(sentence(reason.notAccomplished(nameOf(step, collected), step.effect.because)));
  }
  for (const { phase, title, observed, ok, unclear } of collected.assertions) {
    if (phase !== "before" && !ok && unclear !== true)
      reasons.push(sentence(phase === "after" ? reason.checkFailedAfter(title, observed) : reason.checkFailedDuring(title, observed)));
  }
  return reasons;
}

/** What was missing when the run looked last, after everything had been undone; null: nothing was, or nobody waited for it. */
function redundancyAtTheEnd({ observed, aborted, recoverStarted }: Collected): string | null {
  if (aborted !== null || recoverStarted !== null) return null;
  const last = observed.findLast(({ what }) => what === "redundancyLost" || what === "redundancyRestored");
  return last === undefined || last.ok ? null : last.detail;
}

function notWhole({ problem, text: { fold } }: Closing): readonly string[] {
  return problem === null ? [] : [fold.sentence(fold.reason.journalNotWhole(problem))];
}

function doubtReasons(collected: Collected, objectives: readonly ObjectiveResult[], closing: Closing): readonly string[] {
  const { reason, sentence, noReason } = closing.text.fold;
  const reasons = [...notWhole(closing)];
  if (collected.diedBeforeFinish) {
    reasons.push(sentence(reason.runnerDied));
  } else if (!closing.finished) reasons.push(reason.notFinished);
  const faults = collected.steps.filter((step) => injectedAt(step) !== null);
  for (const step of faults) {
    if (step.effect?.proved === true || step.effect?.failed === true) continue;
    const name = nameOf(step, collected);
    reasons.push(sentence(step.effect === null ? reason.effectUnchecked(name) : reason.effectUnproved(name, step.effect.because)));
  }
  for (const { phase, title, observed, unclear } of collected.assertions) {
    if (phase !== "before" && unclear === true) reasons.push(sentence(reason.checkUnclear(title, observed)));
  }
  const planned = collected.plan?.steps ?? [];
  for (const step of collected.steps) {
    // One that did not get to its end says so already.
    if (step.finished?.ok === false && step.effect?.failed !== true)
      reasons.push(sentence(reason.stepFailed(nameOf(step, collected), step.finished.problem ?? noReason)));
  }
  const begun = new Set(collected.steps.filter(({ started }) => started !== null).map(({ id }) => id));
  const never = planned.filter(({ id }) => !begun.has(id)).map(({ name }) => name);
  if (never.length > 0) reasons.push(reason.neverBegan(quotedList(never, closing.text)));
  else if (faults.length === 0 && (collected.plan === null || planned.some(({ kind }) => kind === "drill")))
    reasons.push(reason.nothingBroken);
  const open = objectives.filter(({ verdict }) => verdict === "inconclusive");
  const lostMs = Math.max(0, ...open.map((objective) => objective.lostMs ?? 0));
  // Whoever has to repair a cluster first does not run the drill again.
  if (lostMs > 0 && closing.finished) reasons.push(reason.tooBusy(formatDuration(lostMs)));
  reasons.push(...open.map(({ because }) => because));
  const { data } = collected;
  if (data !== null && data.lost > 0 && !objectives.some(({ spec }) => spec.promise.kind.startsWith("rpo"))) {
    reasons.push(sentence(reason.lostWithoutObjective(data.lost)));
  }
  return reasons;
}
