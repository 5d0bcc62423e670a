// One verdict for each objective. An objective is met only when the pessimistic bound is within it, and missed only when the
// optimistic one is not; what lies between, and what was not measured, is inconclusive. Time that was not sampled counts as down in the one
// and as up in the other: it widens the bounds, and decides nothing by itself.
import type { SentinelCheck } from "../core/event.ts";
import { isExampleSource } from "../core/example-source.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { Verdict } from "../core/outcome.ts";
import type { ObjectiveResult } from "../core/record.ts";
import type { Messages } from "../text/messages.ts";
import { messageText } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { judgeAvailability } from "./availability.ts";
import { judgeDetection } from "./detection.ts";
import { faultText } from "./fault-text.ts";
import { lossSpan, lostWhileProving } from "./loss.ts";
import { type Evidence, type FaultWindow, findRecovery, noSamplesOf, pickTimelines } from "./recovery.ts";
import type { Span } from "./spans.ts";
import { isWidened, measuredText, promiseText, shareText, subjectOf, wentBackwards } from "./words.ts";

export interface Judged {
  readonly verdict: Verdict;
  readonly measured: string;
  readonly measuredValue: number | null;
  readonly unseen?: true;
  readonly resolution?: number;
  /** Time that was not sampled, when the verdict is inconclusive for want of it. */
  readonly lostMs?: number;
  readonly because: string;
}

/** What the sentinel's writer gave. */
export interface SentinelEvidence {
  /** null when nothing was checked. */
  readonly check: SentinelCheck | null;
  /** The writer's interval; null when nothing was written. */
  readonly everyMs: number | null;
  /** When Firedrill was proving a snapshot: a backup job would have gone on without that. */
  readonly proofs: readonly Span[];
}

/** Judges one objective. */
export function judgeObjective(spec: ObjectiveSpec, evidence: Evidence, sentinel: SentinelEvidence): ObjectiveResult {
  const { text } = evidence;
  const told = isExampleSource(spec.source) ? { ...spec, source: text.fold.objective.exampleValue } : spec;
  return { spec: told, promise: promiseText(spec.promise, text), ...judgePromise(spec, evidence, sentinel) };
}

/** The fault an objective binds to: the named step's, else the first of the run that took members down, else the first at all. */
export function windowOf(spec: ObjectiveSpec, windows: readonly FaultWindow[]): FaultWindow | undefined {
  if (spec.step !== null) return windows.find(({ stepName, stepId }) => stepName === spec.step || stepId === spec.step);
  return windows.find(({ isFault, victims }) => isFault && victims.length > 0) ?? windows.find(({ isFault }) => isFault) ?? windows[0];
}

function judgePromise(spec: ObjectiveSpec, evidence: Evidence, sentinel: SentinelEvidence): Judged {
  const { text } = evidence;
  const window = windowOf(spec, evidence.windows);
  if (window === undefined) {
    const { nothingBroken, stepBrokeNothing } = text.fold.objective;
    return unmeasured(spec.step === null ? nothingBroken : stepBrokeNothing(spec.step), text);
  }
  switch (spec.promise.kind) {
    case "rto":
      return onlyIfProved(judgeRto(spec, spec.promise, window, evidence), window, text, "missed");
    case "rpo-writes":
    case "rpo-time":
      return onlyIfProved(judgeRpo(spec.promise, sentinel, text), window, text);
    case "availability":
      return onlyIfProved(judgeShare(spec, spec.promise.atLeast, window, evidence), window, text);
    case "detection":
      return onlyIfProved(judgeDetection(spec.promise, window, evidence), window, text, "missed");
  }
}

function judgeRto(
  spec: ObjectiveSpec,
  promise: Extract<ObjectiveSpec["promise"], { kind: "rto" }>,
  window: FaultWindow,
  evidence: Evidence,
): Judged {
  const { limitMs, of } = promise;
  const { text } = evidence;
  const { objective: say, sentence } = text.fold;
  const { recovery, bounds, longest, unseen, status, atLeastMs, lostMs } = findRecovery(of, window, spec.probes, evidence);
  const { timelines } = pickTimelines(evidence, spec.probes);
  const subject = subjectOf(
    of,
    timelines.map(({ series }) => series.type),
  );
  const { recovered, notRecovered, kept, away } = text.fold.words;
  const fault = messageText(faultText(window), text);
  const limit = say.limit(formatDuration(limitMs));
  const lost = lostMs === 0 ? {} : { lostMs };
  if (status === "notMeasured") return { ...unmeasured(sentence(say.notMeasuredBecause(recovery.why)), text), ...lost };
  if (bounds === null) {
    if (atLeastMs > limitMs) {
      const fact = say.stillNot(notRecovered[subject], formatDuration(atLeastMs), fault, limit);
      // Of service the probes say no more than this sentence.
      const because = sentence(of === "serviceRestored" ? fact : say.stillNotFor(fact, recovery.why));
      return { verdict: "missed", measured: say.moreThan(formatDuration(atLeastMs)), measuredValue: null, because };
    }
    return {
      ...lost,
      verdict: "inconclusive",
      measured: say.atLeast(formatDuration(atLeastMs)),
      measuredValue: null,
      because: sentence(say.whyWithLimit(recovery.why, limit)),
    };
  }
  const verdict: Verdict = bounds.highMs <= limitMs ? "met" : bounds.lowMs > limitMs ? "missed" : "inconclusive";
  const time =
    verdict === "inconclusive" || (verdict === "met" && isWidened({ ...bounds, lowMs: bounds.valueMs }))
      ? measuredText(bounds, text)
      : formatDuration(bounds.valueMs);
  const most = formatDuration(bounds.highMs);
  const calm = recovery.measured === null ? say.unsure(fault, most, limit) : say.unseen(kept[subject], fault, most, limit);
  const isLate = longest !== null && longest.afterFaultMs > 0;
  const back = isLate
    ? say.lostLater(away[subject], time, formatDuration(longest.afterFaultMs), fault, limit)
    : say.restored(recovered[subject], time, fault, limit);
  const fact = unseen ? calm : longest?.isOnly === false ? say.othersShorter(back) : back;
  const judged = {
    measured: unseen ? say.noInterruption(most) : time,
    measuredValue: unseen ? bounds.highMs : bounds.valueMs,
    ...(unseen ? { unseen } : {}),
  };
  if (verdict !== "inconclusive") return { ...judged, verdict, because: sentence(fact) };
  return { ...judged, ...lost, verdict, because: sentence(say.onBothSides(fact, formatDuration(bounds.lowMs), most)) };
}

function judgeRpo(
  promise: Extract<ObjectiveSpec["promise"], { kind: "rpo-writes" | "rpo-time" }>,
  { check: data, everyMs, proofs }: SentinelEvidence,
  text: Messages,
): Judged {
  const { objective: say, sentence, words, noReason } = text.fold;
  if (data === null) return unmeasured(say.dataNotChecked, text);
  const inTime = promise.kind === "rpo-time";
  const span = lossSpan(data.lostMs, data.lost, everyMs);
  const isClear = span.highMs <= limitOf(promise) || span.lowMs > limitOf(promise);
  const lostTime = formatDuration(data.lostMs);
  const time = isClear || span.resolutionMs === 0 ? lostTime : `${lostTime} ± ${formatDuration(span.resolutionMs)}`;
  const judged = inTime
    ? { measured: time, measuredValue: data.lostMs, resolution: span.resolutionMs }
    : { measured: words.writes(data.lost), measuredValue: data.lost };
  if (data.wentBackwards) {
    return { ...judged, verdict: "missed", because: sentence(messageText(wentBackwards(data), text)) };
  }
  if (data.mismatched > 0) {
    return {
      ...judged,
      verdict: "missed",
      because: sentence(words.mismatched(data.mismatched)),
    };
  }
  if (!data.complete) return unmeasured(sentence(say.checkUnfinished(data.problem ?? noReason)), text);
  if (data.acked === 0) return unmeasured(say.nothingAcknowledged, text);
  const limit = say.limit(promiseText(promise, text).slice("RPO ≤ ".length));
  const because =
    data.lost === 0 || !inTime ? say.missing(data.lost, data.acked, limit) : say.missingOver(data.lost, data.acked, time, limit);
  const most = limitOf(promise);
  const [low, high] = inTime ? [span.lowMs, span.highMs] : [data.lost, data.lost];
  if (high <= most) {
    const allowed = inTime ? formatDuration(most) : words.writes(most);
    const within = inTime ? say.lostTimeWithin(time, allowed) : say.lostWithin(data.lost, data.acked, allowed);
    return { ...judged, verdict: "met", because: sentence(data.lost === 0 ? because : within) };
  }
  const provingMs = inTime ? lostWhileProving(data, proofs) : 0;
  if (high - provingMs <= most)
    return { ...judged, verdict: "met", because: sentence(say.provingLeftOut(because, formatDuration(provingMs))) };
  if (low > most) return { ...judged, verdict: "missed", because: sentence(because) };
  return { ...judged, verdict: "inconclusive", because: sentence(say.onBothSides(because, formatDuration(low), formatDuration(high))) };
}

function limitOf(promise: Extract<ObjectiveSpec["promise"], { kind: "rpo-writes" | "rpo-time" }>): number {
  return promise.kind === "rpo-time" ? promise.limitMs : promise.limit;
}

function judgeShare(spec: ObjectiveSpec, atLeast: number, window: FaultWindow, evidence: Evidence): Judged {
  const { text } = evidence;
  const { objective: say, sentence } = text.fold;
  const { timelines, absent } = pickTimelines(evidence, spec.probes);
  if (absent.length > 0) return unmeasured(sentence(noSamplesOf(absent, text)), text);
  // Without a step of its own, availability is that of the whole run from the first fault on.
  const untilMs = spec.step === null ? Number.POSITIVE_INFINITY : window.untilMs;
  const findings = judgeAvailability(timelines, window.faultAtMs, untilMs);
  const found = findings.find(({ highShare }) => highShare < atLeast) ?? findings[0];
  if (found === undefined || found.share === null) return unmeasured(say.noRequest, text);
  const limit = say.atLeastWanted(shareText(atLeast));
  const fact = say.answered(shareText(found.share), found.sampled, found.probe, messageText(faultText(window), text), limit);
  const judged = { measured: shareText(found.share), measuredValue: found.share };
  if (found.lowShare >= atLeast) return { ...judged, verdict: "met", because: sentence(fact) };
  if (found.highShare < atLeast) return { ...judged, verdict: "missed", because: sentence(fact) };
  return { ...judged, lostMs: found.lostMs, verdict: "inconclusive", because: sentence(say.undecided(fact, found.notSampled)) };
}

/** Without a proved effect nothing was shown to survive it; how long service was away then says nothing about this fault either. */
function onlyIfProved(judged: Judged, window: FaultWindow, text: Messages, ...alsoVoid: readonly Verdict[]): Judged {
  if (window.effectProved || (judged.verdict !== "met" && !alsoVoid.includes(judged.verdict))) return judged;
  return {
    ...judged,
    verdict: "inconclusive",
    because: window.isIncomplete === true ? text.fold.objective.incomplete : text.fold.objective.unproved,
  };
}

function unmeasured(because: string, text: Messages): Judged {
  return { verdict: "inconclusive", measured: text.fold.objective.notMeasured, measuredValue: null, because };
}
