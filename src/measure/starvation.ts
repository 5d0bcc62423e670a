// Makes a missed objective inconclusive if the cluster shares the runner's machine and was starved
// of CPU. Busy machines are common and must not hide a weakness, so the requests themselves have to
// show the starvation.

import { countsRequests, type ObjectiveSpec } from "../core/objective.ts";
import { opFacts } from "../core/operations/index.ts";
import { SAMPLE } from "../core/probe.ts";
import { isApiProbe } from "../core/probe-traits.ts";
import { HIGH_PRESSURE } from "../core/records/pressure.ts";
import type { Gap, ObjectiveResult } from "../core/records/record.ts";
import { say, type Text } from "../text/say.ts";
import { likelyCauses } from "./fold/causes.ts";
import type { Collected } from "./fold/collect.ts";
import { joinSentences, shareText } from "./fold/words.ts";
import { explainDoubt } from "./judged.ts";
import { judgeObjective } from "./objectives.ts";
import { meanPressure } from "./pressure.ts";
import { type Evidence, pickTimelines } from "./recovery.ts";
import { NO_SENTINEL } from "./rpo.ts";
import { type Series, SPARED, samplesBetween } from "./series.ts";
import { mergeSpans, overlapMs, type Span } from "./spans.ts";
import { outageThresholdMs } from "./threshold.ts";
import { makeTimeline, type Timeline } from "./timeline.ts";

/** Answers this close to a timeout show how the server was doing. */
const NEARBY_MS = 2000;
/** On a machine that is merely busy, many answers take 100 ms. */
const MIN_SLOW_MS = 250;
/** An application that is always slow is not starved, so answers are compared with its fastest. */
const MIN_SLOWDOWN = 5;
const MIN_SLOW_SHARE = 0.25;
const MIN_SLOW_ANSWERS = 5;
/** From here on, a server may stall without slowing down first. */
const FULL_PRESSURE = 0.9;
/** A starved server still answers now and then. */
const MAX_SILENCE_MS = 10_000;
/** A shorter silence may meet the undo, or the run's end, by chance. */
const CHANCE_SILENCE_MS = 3000;
/** etcd's default election timeout. An idle machine misses a shorter RTO too. */
const MIN_RTO_MS = 1000;

const NO_FAILURE_BUT_TIMEOUT: ReadonlySet<number> = new Set([
  SAMPLE.ok,
  SAMPLE.deadline,
  SAMPLE.notSampled,
  SPARED,
]);

/** Makes a missed objective inconclusive if only starved requests missed it. */
export function voidIfStarved(
  result: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
): ObjectiveResult<Text> {
  if (collected.pressure.length === 0 || !canStarve(result) || slowsOnPurpose(collected))
    return result;
  if (likelyCauses(collected, [result], evidence.windows).length > 0) return result;
  const { spec } = result;
  const { timelines } = pickTimelines(evidence, spec.probes);
  if (timelines.some(({ outages }) => outages.some((gap) => isRealOutage(gap, spec, evidence))))
    return result;

  const relieved = new Map(evidence.timelines);
  const timeouts = timelines.flatMap((timeline) => {
    const { series } = timeline;
    const starved = findStarvedSpans(timeline, collected);
    relieved.set(series.probe, makeTimeline(answerPromptly(series, starved), timeline.unsampled));
    return starved.flatMap((span) => findTimeouts(series, span));
  });
  if (timeouts.length === 0 || !isMissed(spec, evidence)) return result;
  if (isMissed(spec, { ...evidence, timelines: relieved })) return result;

  const pressure = shareText(meanPressure(collected.pressure, mergeSpans(timeouts)));
  const why = say`This machine was short of CPU, which may explain the missed objective: requests slowed down and timed out while CPU pressure was ${pressure}.`;
  const advice = say`Close other programs, or use fewer nodes or more cores, and run the drill again.`;
  return { ...result, ...explainDoubt({ what: joinSentences(result.because, why), advice }) };
}

function canStarve({
  verdict,
  spec: { promise },
  measuredValue,
  recoveredBy,
}: ObjectiveResult<Text>): boolean {
  if (verdict !== "missed" || recoveredBy === "undo") return false;
  if (promise.kind !== "rto") return countsRequests(promise);
  return (
    promise.of === "serviceRestored" && promise.limitMs >= MIN_RTO_MS && measuredValue !== null
  );
}

/** A slow disk, a delay or a flood looks just like starvation. */
function slowsOnPurpose({ steps }: Collected): boolean {
  return steps.some(
    ({ intent }) => intent?.breaks.some((op) => opFacts(op).slows?.(op) === true) === true,
  );
}

/** Whether the service stayed down, was down until a repair, or was silent for too long. */
function isRealOutage(
  { fromMs, toMs, durationMs }: Gap,
  { promise }: ObjectiveSpec,
  { windows }: Evidence,
): boolean {
  if (toMs === null) return durationMs >= CHANCE_SILENCE_MS;
  const allowedMs = promise.kind === "rto" ? promise.limitMs : 0;
  if (durationMs > allowedMs + MAX_SILENCE_MS) return true;
  return windows.some(({ faultAtMs, repairsAtMs }) =>
    repairsAtMs.some(
      (atMs) =>
        toMs >= atMs && atMs - fromMs >= Math.min(CHANCE_SILENCE_MS, (atMs - faultAtMs) / 2),
    ),
  );
}

/** Stretches of timeouts under high pressure, with slow answers and no other failure. */
function findStarvedSpans(timeline: Timeline, collected: Collected): readonly Span[] {
  const { pressure } = collected;
  const { series, untilMs } = timeline;
  // Such a sample keeps only the worst of its requests.
  if (series.requests !== undefined) return [];
  const whole = { fromMs: series.t0Ms, toMs: untilMs };
  const answers = listFreshAnswers(timeline, whole);
  const fastestMs = answers.reduce((min, { tookMs }) => Math.min(min, tookMs), series.deadlineMs);
  const slowMs = Math.max(MIN_SLOW_MS, series.deadlineMs / 4, MIN_SLOWDOWN * fastestMs);
  const around = findTimeouts(series, whole).map(({ fromMs, toMs }) => ({
    fromMs: fromMs - NEARBY_MS,
    toMs: toMs + NEARBY_MS,
  }));
  const wasSlow = (fromMs: number, toMs: number): boolean => {
    const nearby = answers.filter(({ dueMs }) => dueMs >= fromMs && dueMs < toMs);
    const slow = nearby.filter(({ tookMs }) => tookMs >= slowMs);
    return slow.length >= Math.max(MIN_SLOW_ANSWERS, MIN_SLOW_SHARE * nearby.length);
  };
  return mergeSpans(around).filter((span) => {
    const share = meanPressure(pressure, findTimeouts(series, span));
    const hasNoOtherCause =
      isApiProbe(series.type) && sparesControlPlane(collected) && share >= FULL_PRESSURE;
    // Starvation may begin or end abruptly, so one side of it may be fast.
    return (
      (hasNoOtherCause ||
        wasSlow(span.fromMs + NEARBY_MS, span.toMs) ||
        wasSlow(span.fromMs, span.toMs - NEARBY_MS)) &&
      listRequests(series, span).every(({ code }) => NO_FAILURE_BUT_TIMEOUT.has(code)) &&
      share >= HIGH_PRESSURE
    );
  });
}

/** Whether every fault hit only workers, which can't make the API time out. */
function sparesControlPlane({ steps, plan }: Collected): boolean {
  const servers = (plan?.target.components ?? []).filter((name) => name.startsWith("apiserver"));
  const isOfPlane = (victim: string): boolean =>
    servers.some((name) => name.endsWith(victim)) ||
    plan?.target.members.some(({ name }) => name === victim) === true;
  return steps.every(
    ({ intent }) =>
      intent === null ||
      (intent.reach !== undefined && intent.victims.length > 0 && !intent.victims.some(isOfPlane)),
  );
}

interface Request {
  readonly n: number;
  readonly dueMs: number;
  readonly code: number;
  readonly tookMs: number;
}

function listRequests(series: Series, { fromMs, toMs }: Span): readonly Request[] {
  const { codes, t0Ms, everyMs, answeredInMs = series.latenciesMs } = series;
  const [first, end] = samplesBetween(series, fromMs, toMs);
  return Array.from(codes.subarray(first, end), (code, index) => {
    const n = first + index;
    return { n, code, dueMs: t0Ms + n * everyMs, tookMs: answeredInMs[n] ?? 0 };
  });
}

/** The times during which requests waited in vain. */
function findTimeouts(series: Series, span: Span): readonly Span[] {
  const timeouts = listRequests(series, span).filter(({ code }) => code === SAMPLE.deadline);
  return mergeSpans(
    timeouts.map(({ dueMs }) => ({ fromMs: dueMs, toMs: dueMs + series.deadlineMs })),
  );
}

/** Leaves out requests sent into a silence: an election answers those late on any machine. */
function listFreshAnswers({ series, outages }: Timeline, span: Span): readonly Request[] {
  const silences = outages
    .filter(({ durationMs }) => durationMs > outageThresholdMs(series.everyMs))
    .map(({ fromMs, durationMs }) => ({ fromMs, toMs: fromMs + durationMs }));
  return listRequests(series, span).filter(
    ({ code, dueMs }) => code === SAMPLE.ok && overlapMs(silences, dueMs, dueMs + 1) === 0,
  );
}

/** The series as it could have been at best, with enough CPU in those spans. */
function answerPromptly(series: Series, spans: readonly Span[]): Series {
  const codes = series.codes.slice();
  const latenciesMs = series.latenciesMs.slice();
  const answeredInMs = (series.answeredInMs ?? latenciesMs).slice();
  for (const { n, code } of spans.flatMap((span) => listRequests(series, span))) {
    if (code === SAMPLE.deadline) codes[n] = SAMPLE.ok;
    latenciesMs[n] = 0;
    answeredInMs[n] = 0;
  }
  return { ...series, codes, latenciesMs, answeredInMs };
}

function isMissed(spec: ObjectiveSpec, evidence: Evidence): boolean {
  return judgeObjective(spec, evidence, NO_SENTINEL).verdict === "missed";
}
