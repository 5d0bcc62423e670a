// Computes a run's record (run.json) from the events in its journal, which the code calls folding.
// Every report is made from that record, and so is the verdict that the runner journals.

import type { ObjectiveSpec } from "../../core/objective.ts";
import { opFacts } from "../../core/operations/index.ts";
import { exitCode, type Outcome, type Verdict } from "../../core/outcome.ts";
import type { RunEvent } from "../../core/records/event.ts";
import type { Finding } from "../../core/records/finding.ts";
import { listNotChecked } from "../../core/records/not-checked.ts";
import type { ObjectiveResult, RunRecord } from "../../core/records/record.ts";
import { sentence } from "../../text/layout.ts";
import { messageText, say, type Text } from "../../text/say.ts";
import { worstVerdict } from "../checkers/checker.ts";
import { listUnmeasured } from "../checkers/promises.ts";
import { appendCredit, nameRecoverer } from "../credit/recoverer.ts";
import { summarizeCustomers, viewCustomers } from "../customers.ts";
import { type JudgedRun, listRunFindings } from "../findings/list.ts";
import { summarizeProbe } from "../gaps.ts";
import { listBrokenPaths, pathCaveats } from "../harms/client-paths.ts";
import { harmCaveats } from "../harms/judge.ts";
import { listHarms } from "../harms/list.ts";
import { heartbeatCaveats, listLostHeartbeats, listLostLeaders } from "../harms/node-leases.ts";
import { settleHarm } from "../harms/settle.ts";
import { listImpacts } from "../impact/interruptions.ts";
import { markIfKnown, withoutExcepted } from "../judges/allowances.ts";
import { JUDGES } from "../judges/index.ts";
import { mergeFields } from "../judges/merge-fields.ts";
import type { ObjectiveJudge, Opinion } from "../judges/run-judge.ts";
import { apiDetours } from "../layers.ts";
import { downedMembers, leaderLines } from "../leaders.ts";
import { dataLedgersByProbe, lostRows } from "../ledgers.ts";
import { lifelineReasons } from "../lifelines.ts";
import { judgeMargin, requireMetInHold } from "../margin.ts";
import { boundWindows, judgeObjective } from "../objectives.ts";
import { summarizePressure } from "../pressure.ts";
import { listProbeErrors } from "../probe-errors.ts";
import { reachCaveats, reachRemarks, requireWatchedPods } from "../reach.ts";
import { type Evidence, pickTimelines } from "../recovery.ts";
import { restoredAge } from "../restored-age.ts";
import { runnerTimelines } from "../samples/trusted-series.ts";
import { describeUnreadPods } from "../samples/unread-pods.ts";
import { voidIfStarved } from "../starvation.ts";
import { lostTime } from "../timeline.ts";
import { describeStateBefore, listCaveats, unconfirmedRecoveries } from "./caveats.ts";
import { type Collected, collect } from "./collect.ts";
import { listFindings } from "./findings.ts";
import { voidIfLapsed } from "./lapsed-timer.ts";
import { listLimitations } from "./limitations.ts";
import { timeLongestOutage } from "./longest-outage.ts";
import { gatherNotChecked } from "./not-checked.ts";
import { type Closing, decide } from "./outcome.ts";
import { voidIfRelayFailed } from "./relay.ts";
import { digestResult } from "./result-digest.ts";
import { noteShortenedTimer } from "./shortened-timer.ts";
import { foldSteps, type MeasuredRun, measureRun } from "./steps.ts";
import { wordVerdict } from "./verdict.ts";

/** Integrity of the journal file. */
export interface JournalState {
  /** Digest of the last complete line. */
  readonly head: string;
  /** First integrity error; null if the chain is intact. */
  readonly problem: Text | null;
}

export interface Judgement {
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  /** An abort by a guard's stop condition, as opposed to a signal or `firedrill stop`. */
  readonly byGuard: boolean;
  readonly reasons: readonly string[];
  /** By objective id. */
  readonly verdicts: Readonly<Record<string, Verdict>>;
  readonly resultDigest: string;
}

/**
 * Folds a journal into a run record. Also accepts the journal of a killed run: missing parts are
 * reported and never count as success. Throws JOURNAL_DAMAGED only if the first line is missing.
 */
export function foldRun(events: Iterable<RunEvent>, journal: JournalState): RunRecord<Text> {
  const { collected, measured } = readRun(events);
  const objectives = judgeAll(collected, measured);
  const finished = collected.finished !== null;
  const findings = gatherFindings(collected, measured, objectives);
  const ending = decide(collected, objectives, {
    finished,
    problem: journal.problem ?? (finished && !collected.sealed ? say`its seal is missing` : null),
    ...findings,
  });
  const shown = withLateSamples(collected, measured);
  const customers = viewCustomers(shown.evidence);
  const news = summarizeCustomers(customers, shown.evidence);
  const probes = shown.rows.map((row) => ({
    ...summarizeProbe(row),
    ...timeLongestOutage(row, shown.evidence),
  }));
  const probeErrors = listProbeErrors(collected);
  const steps = foldSteps(collected, measured.evidence);
  const { evidence } = measured;
  const impacts = listImpacts(collected, shown.evidence);
  const judged = { ...findings, collected, evidence, objectives, ending };
  const listed = listRunFindings({ ...judged, steps, impacts });
  const ledgers = [collected, ...findings.opinions].flatMap((each) => each.ledgers ?? []);
  const notChecked = gatherNotChecked(collected, findings.opinions);
  const addedAfter = (key: Opinion["fieldsAfter"]): Partial<RunRecord<Text>> =>
    mergeFields(
      findings.opinions
        .filter(({ fieldsAfter = "customers" }) => fieldsAfter === key)
        .map((opinion) => opinion.recordFields?.(steps)),
    );
  return {
    schema: "firedrill.dev/run/v1",
    run: collected.run,
    startedAt: collected.startedAt,
    ...runEnd(collected),
    complete: collected.sealed && journal.problem === null,
    journal: describeJournal(collected, journal),
    plan: collected.plan,
    planDigest: collected.planDigest,
    facts: collected.facts,
    outcome: ending.outcome,
    leftBroken: ending.leftBroken,
    exitCode: exitCode(ending),
    reasons: ending.reasons,
    ...wordVerdict(
      ending,
      objectives,
      (collected.data?.lost ?? 0) + lostRows(collected.ledgers),
      evidence.windows,
      news,
      listed.headline,
    ),
    findings: listed.findings,
    guards: collected.guards,
    ...(collected.approval === null ? {} : { approval: collected.approval }),
    // A check that took no time on the clock has no known duration.
    assertions: collected.assertions.map((check) =>
      check.tookMs === 0 ? { ...check, tookMs: null } : check,
    ),
    objectives,
    steps,
    ...(impacts.length > 0 && { faults: impacts }),
    ...addedAfter("steps"),
    ...(findings.harms.length > 0 && { harms: findings.harms }),
    ...addedAfter("harms"),
    ...(collected.remarks.length > 0 && { remarks: collected.remarks }),
    ...addedAfter("remarks"),
    probes,
    ...(probeErrors.length > 0 && { probeErrors }),
    ...(customers.length === 0 ? {} : { customers }),
    ...addedAfter("customers"),
    leaders: leaderLines(
      collected.sightings,
      downedMembers(collected.steps.flatMap(({ acts }) => acts)),
    ),
    ...(collected.alarms.length === 0
      ? {}
      : { alarms: collected.alarms.toSorted((a, b) => a.atMs - b.atMs) }),
    sentinelPrefix: collected.sentinel?.prefix ?? null,
    data: collected.data,
    ...(ledgers.length === 0 ? {} : { ledgers }),
    stalls: collected.stalls,
    ...(collected.pressure.length > 0 && { cpuPressure: summarizePressure(collected.pressure) }),
    residue: collected.residue,
    aborted: collected.aborted,
    recoveredLater: collected.recoverStarted !== null,
    notes: collected.notes.map(({ undoneByTimer: _undoneByTimer, ...note }) => note),
    ...(notChecked.length > 0 && { notChecked }),
    notShown: [
      ...listNotChecked(notChecked),
      ...listLimitations(collected, shown.rows, probes, objectives, findings.opinions),
    ],
  };
}

function readRun(events: Iterable<RunEvent>): { collected: Collected; measured: MeasuredRun } {
  const collected = collect(events);
  const measured = measureRun(collected);
  let { objectives } = collected;
  for (const { refineObjectives } of JUDGES)
    objectives = refineObjectives?.({ ...collected, objectives }, measured.evidence) ?? objectives;
  return { collected: { ...collected, objectives }, measured };
}

function withLateSamples(collected: Collected, measured: MeasuredRun): MeasuredRun {
  const series = collected.seriesWithLate;
  return series === undefined ? measured : measureRun({ ...collected, series });
}

function runEnd({ finished, endMs }: Collected): Pick<RunRecord, "finishedAt" | "durationMs"> {
  return { finishedAt: finished?.ts ?? null, durationMs: finished?.atMs ?? endMs };
}

/**
 * The verdict that the runner writes as `run.finished` after the last step, by the same rules as
 * `foldRun`.
 */
export function judge(events: Iterable<RunEvent>): Judgement {
  const { ending, objectives } = conclude(events);
  const { outcome, leftBroken, byGuard, reasons } = ending;
  return {
    outcome,
    leftBroken,
    byGuard,
    reasons: reasons.map((reason) => messageText(reason)),
    verdicts: Object.fromEntries(objectives.map(({ spec, verdict }) => [spec.id, verdict])),
    resultDigest: digestResult({ outcome, leftBroken, objectives }),
  };
}

/** The findings behind `judge`, for the notice that is sent before the journal is sealed. */
export function judgeFindings(events: Iterable<RunEvent>): readonly Finding<Text>[] {
  const run = conclude(events);
  const steps = foldSteps(run.collected, run.evidence);
  return listRunFindings({ ...run, steps, impacts: listImpacts(run.collected, run.evidence) })
    .findings;
}

function conclude(events: Iterable<RunEvent>): Omit<JudgedRun, "steps" | "impacts"> {
  const { collected, measured } = readRun(events);
  const objectives = judgeAll(collected, measured);
  const found = gatherFindings(collected, measured, objectives);
  const ending = decide(collected, objectives, { finished: true, problem: null, ...found });
  return { ...found, collected, evidence: measured.evidence, objectives, ending };
}

function judgeAll(collected: Collected, measured: MeasuredRun): readonly ObjectiveResult<Text>[] {
  const judgeSpec = createJudge(collected, measured.evidence);
  return collected.objectives.flatMap((spec) => judgeSpec(spec) ?? []);
}

/** Judges an objective with all that the team allows. */
function createJudge(
  collected: Collected,
  evidence: Evidence,
): (spec: ObjectiveSpec) => ReturnType<ObjectiveJudge> {
  return (spec) => {
    const counted = withoutExcepted(spec, evidence, collected.stalls);
    const judgeSpec = createStrictJudge(collected, counted);
    const result = judgeSpec(spec);
    return result && markIfKnown(result, counted, judgeSpec);
  };
}

/** Judges an objective by the worst of its faults. */
function createStrictJudge(
  collected: Collected,
  evidence: Evidence,
): (spec: ObjectiveSpec) => ReturnType<ObjectiveJudge> {
  const proofs = collected.steps.flatMap(({ acts }) =>
    acts.flatMap(({ op, startedAtMs, tookMs }) =>
      opFacts(op).snapshot === "verified"
        ? [{ fromMs: startedAtMs, toMs: startedAtMs + tookMs }]
        : [],
    ),
  );
  const sentinel = {
    check: collected.data,
    everyMs: collected.sentinel?.everyMs ?? null,
    proofs,
    restored: restoredAge(collected),
  };
  const dataLedgers = dataLedgersByProbe(collected);
  const review = (
    stage: "reviewBeforeCredit" | "reviewAfterCredit",
    result: ObjectiveResult<Text>,
  ): ObjectiveResult<Text> =>
    JUDGES.reduce((last, each) => each[stage]?.(last, collected, evidence) ?? last, result);
  const judgeEach = (specs: readonly ObjectiveSpec[]): readonly ObjectiveResult<Text>[] =>
    specs
      .map(
        (spec) =>
          judgeMargin(spec, collected, evidence) ??
          requireMetInHold(
            judgeObjective(spec, evidence, sentinel, dataLedgers),
            collected,
            evidence,
          ),
      )
      .map((result) => voidIfLapsed(requireWatchedPods(result, collected, evidence), collected))
      .map((result) => voidIfRelayFailed(result, collected))
      .map((result) => review("reviewBeforeCredit", result))
      .map((result) => nameRecoverer(result, collected, evidence))
      .map((result) => review("reviewAfterCredit", result))
      .map((result) => voidIfStarved(result, collected, evidence))
      .map((result) => noteShortenedTimer(result, collected))
      .map(appendCredit);
  return (spec) => {
    const byFault = judgeEach(splitByFault(spec, evidence));
    const [worst] = byFault
      .filter(({ verdict }) => verdict === worstVerdict(byFault))
      .toSorted((a, b) => (b.measuredValue ?? Infinity) - (a.measuredValue ?? Infinity));
    return worst && { ...worst, spec };
  };
}

/** An RTO that binds several faults is judged for each. */
function splitByFault(spec: ObjectiveSpec, evidence: Evidence): readonly ObjectiveSpec[] {
  const windows = boundWindows(spec, evidence);
  return spec.promise.kind === "rto" && windows.length > 1
    ? windows.map(({ stepName }) => ({ ...spec, step: stepName }))
    : [spec];
}

function gatherFindings(
  collected: Collected,
  measured: MeasuredRun,
  objectives: readonly ObjectiveResult<Text>[],
): Omit<Closing, "finished" | "problem"> {
  const { evidence } = measured;
  const shown = withLateSamples(collected, measured).evidence;
  const harms = [
    ...listHarms(collected, evidence),
    ...listLostHeartbeats(collected.leases, evidence),
    ...listLostLeaders(collected.leases, evidence),
    ...listBrokenPaths(collected.paths, evidence),
  ].map((harm) => settleHarm(harm, collected, evidence));
  const weakened = [...reachCaveats(collected, evidence, objectives), ...listCaveats(shown)];
  const unwatched = [
    ...(collected.run.unwatched ?? []).map((why) => sentence(say`not watched: ${why}`)),
    ...heartbeatCaveats(collected.leases),
    ...pathCaveats(collected),
  ];
  const alreadyDown = describeStateBefore(collected);
  const judgeSpec: ObjectiveJudge = (spec, probeNames) =>
    createJudge(collected, { ...evidence, probeNames })(spec);
  const opinions = JUDGES.map((each) => each.assess(collected, evidence, judgeSpec));
  return {
    harms,
    unmeasured: listUnmeasured(collected, evidence),
    lost: lostSinceFault(measured),
    faults: evidence.windows,
    opinions,
    explainEffect: (effect) =>
      opinions.flatMap((each) => each.explainEffect?.(effect) ?? [])[0] ?? null,
    customers: summarizeCustomers(viewCustomers(shown), shown).sentences,
    remarks: [
      ...listFindings(collected, "met"),
      ...apiDetours(evidence),
      ...describeUnreadPods(evidence),
      ...reachRemarks(collected, evidence),
      ...unconfirmedRecoveries(evidence),
      ...lifelineReasons(evidence),
      ...alreadyDown,
    ],
    caveats: [
      ...opinions.flatMap((each) => each.caveats ?? []),
      ...weakened,
      ...harmCaveats(harms),
      ...unwatched,
    ],
    warnings: [
      ...weakened,
      ...unwatched,
      ...describeUnreadPods(evidence),
      ...lifelineReasons(evidence),
      ...unconfirmedRecoveries(evidence),
      ...alreadyDown,
    ],
  };
}

function lostSinceFault({ evidence }: MeasuredRun): Closing["lost"] {
  const { timelines } = pickTimelines(evidence, []);
  const fromMs = evidence.windows[0]?.faultAtMs ?? 0;
  const untilMs = Math.max(fromMs, ...timelines.map((timeline) => timeline.untilMs));
  const ms = lostTime(runnerTimelines(timelines), fromMs, untilMs);
  return { ms, share: ms / Math.max(1, untilMs - fromMs) };
}

function describeJournal(
  { events, salt }: Collected,
  { head, problem }: JournalState,
): RunRecord<Text>["journal"] {
  return { events, head, problem, ...(salt !== undefined && { salt }) };
}
