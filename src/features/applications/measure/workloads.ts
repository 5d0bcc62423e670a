// Gives each workload of an application its own verdict, which is a `Row` of the report's table. A
// pass needs both its requests and its replicas. A spared workload is one that the drill does not
// select: an "onlooker" gets requests without a limit, and a "left-out" one gets none.

import { describeFragility } from "../../../core/application/fragile.ts";
import { isSpared } from "../../../core/application/roles.ts";
import { mayHoldData } from "../../../core/application/state-sign.ts";
import type { Harm } from "../../../core/harm.ts";
import { declaredProbe } from "../../../core/records/customers.ts";
import type { ObjectiveResult } from "../../../core/records/record.ts";
import { recordedText } from "../../../core/records/recorded.ts";
import { type CheckResult, results, worstVerdict } from "../../../measure/checkers/checker.ts";
import { limitText } from "../../../measure/findings/names.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import { faultText } from "../../../measure/fold/fault-text.ts";
import { limitStrain } from "../../../measure/fold/limit-usage.ts";
import { joinSentences } from "../../../measure/fold/words.ts";
import { listHarms } from "../../../measure/harms/list.ts";
import type { ObjectiveJudge } from "../../../measure/judges/run-judge.ts";
import type { Evidence } from "../../../measure/recovery.ts";
import { sentence } from "../../../text/layout.ts";
import { joinNames } from "../../../text/lists.ts";
import { counted, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { type Cause, type Explanation, joinExplanation } from "./causes/cause.ts";
import { explainFailure } from "./explain-failure.ts";
import { findGap, findReleaseGap } from "./find-gap.ts";
import type { JudgedWorkload } from "./judged-workload.ts";
import { findExcuse } from "./limits/downtime.ts";
import { judgePodDowntime, type PodDowntime } from "./limits/judge-pod-downtime.ts";
import { listWorkloadFacts, type WorkloadFacts } from "./workload-facts.ts";

type Row = Omit<JudgedWorkload, "name" | "kind" | "requests" | "causes">;

interface Measurements extends WorkloadFacts {
  readonly name: string;
  /** The worst result of its requests against the playbook's limits. */
  readonly worst: ObjectiveResult<Text> | undefined;
  /** Undefined if the run had several. */
  readonly fault: Text | undefined;
  readonly harms: readonly Harm<Text>[];
  /** Its probes, without those that a release retired. */
  readonly asking: readonly string[];
  /** Each of its probes ended with an answer, after the fault. */
  readonly isAnswering: boolean;
  /** The workloads that it needs and that were down, if that excused some of its failures. */
  readonly excusedBy: readonly string[];
  readonly podDowntime: PodDowntime | undefined;
}

/**
 * Gives each watched workload its verdict, and a failed one its causes. Empty unless a fault was
 * injected.
 */
export function judgeWorkloads(
  collected: Collected,
  evidence: Evidence,
  judge: ObjectiveJudge,
): readonly JudgedWorkload[] {
  const all = listWorkloadFacts(collected);
  const harms = all.length === 0 ? [] : listHarms(collected, evidence);
  const faults = evidence.windows.filter(({ isFault }) => isFault);
  return all.flatMap((facts) => {
    const { watched, disruption, isStuck, placed } = facts;
    const { name, kind } = watched.traits;
    const asking = watched.probes.filter(
      (probe) => facts.release?.retired.includes(probe) !== true,
    );
    const ownHarms = harms.filter(({ subject }) => watched.probes.includes(subject));
    const measurements: Measurements = {
      ...facts,
      name,
      fault: faults.length === 1 ? faults.map((each) => faultText(each))[0] : undefined,
      asking,
      worst: findWorstResult(facts, asking, collected, judge),
      harms: ownHarms,
      excusedBy: ownHarms.length === 0 ? [] : findExcuse(facts, all, collected, evidence).by,
      podDowntime: judgePodDowntime(facts, collected, evidence),
      isAnswering: asking.every((probe) => endsWithAnswer(probe, evidence)),
    };
    const row =
      findMiss(measurements) ??
      findUnreleased(measurements) ??
      findUntouched(measurements) ??
      findUntested(measurements) ??
      judgeTested(measurements);
    if (row === null) return [];
    const hasFailedRequests = measurements.worst?.verdict === "missed" || staysDown(measurements);
    const untested = (watched.untested ?? []).map(
      ({ subject, why, message }) => say`${subject} was not tested: ${recordedText(why, message)}.`,
    );
    const explained =
      row.verdict === "missed"
        ? explainFailure({ watched, disruption, isStuck, hasFailedRequests }, collected, evidence)
        : { causes: [] };
    return {
      name,
      kind,
      requests: placed.map(({ request }) => request),
      worstProbe: measurements.worst?.spec.probes[0],
      ...row,
      ...(untested.length > 0 && { untested }),
      ...explained,
      ...(row.accepted === undefined && describeOutlasting(row, explained.causes, measurements)),
    };
  });
}

/** Leads with the surprise, if a workload stayed down after its dependency was back. */
function describeOutlasting(
  { measured, because }: Row,
  causes: readonly Cause[],
  measurements: Measurements,
): Partial<Row> {
  const { blames = [], outlastedMs } = causes.find((each) => each.outlastedMs !== undefined) ?? {};
  if (outlastedMs === undefined) return {};
  const [{ name }, late, others] = [measurements, formatDuration(outlastedMs), joinNames(blames)];
  return staysDown(measurements)
    ? {
        measured: say`still down ${late} after ${others} came back`,
        because: say`${name} was still failing ${late} after ${others} came back, when the drill ended.`,
      }
    : {
        measured: say`${measured}, until ${late} after ${others} came back`,
        because: joinSentences(
          say`${name} kept failing for ${late} after ${others} came back.`,
          because,
        ),
      };
}

function findWorstResult(
  { watched: { probes, role, traits }, placed }: WorkloadFacts,
  asking: readonly string[],
  { objectives }: Collected,
  judge: ObjectiveJudge,
): ObjectiveResult<Text> | undefined {
  const applying = objectives.filter(({ workload }) =>
    workload === undefined ? !isSpared(role) : workload === traits.name,
  );
  // The team knows its Services and routes, and not the probes that Firedrill made for them.
  const names = new Map(
    role === undefined ? [] : placed.map(({ probe, subject }) => [probe, subject]),
  );
  const binds = (named: readonly string[], probe: string): boolean =>
    named.length === 0 || named.includes(probe) || named.includes(declaredProbe(probe));
  const judged = applying.flatMap((spec) =>
    probes
      .filter((probe) => binds(spec.probes, probe))
      .flatMap((probe) => {
        const result = judge({ ...spec, probes: [probe] }, names);
        return result !== undefined && (asking.includes(probe) || result.verdict === "missed")
          ? [result]
          : [];
      }),
  );
  return judged
    .filter(({ verdict }) => verdict === worstVerdict(judged))
    .toSorted(
      (a, b) =>
        Number(b.accepted === undefined) - Number(a.accepted === undefined) ||
        limitStrain(b) - limitStrain(a),
    )[0];
}

function endsWithAnswer(probe: string, { timelines, windows }: Evidence): boolean {
  const timeline = timelines.get(probe);
  const troubleMs = Math.max(windows.at(-1)?.faultAtMs ?? 0, timeline?.failedDueMs.at(-1) ?? 0);
  return (timeline?.acksMs.at(-1) ?? 0) > troubleMs;
}

function staysDown({ harms, watched }: Measurements): boolean {
  return watched.role !== undefined && harms.some(({ lasts }) => lasts === true);
}

/** Finds the measured harm that fails a workload in any role, lasting harm first. */
function findMiss(measurements: Measurements): Row | null {
  const { name, settled, worst, isStuck, disruption, release } = measurements;
  const miss = (measured: Text, because: Text): Row => ({ verdict: "missed", measured, because });
  if (settled?.status === "crash-looping")
    return miss(say`keeps crashing`, say`A pod of ${name} keeps crashing since the fault.`);
  // After a failed release, the run doesn't wait for rollouts that are still under way.
  if (settled?.status === "missing" && !isStuck && release?.failed === undefined)
    return miss(
      say`replicas back: ${settled.ready} of ${settled.desired}`,
      say`Not all replicas of ${name} came back: ${settled.ready} of ${settled.desired}.`,
    );
  if (staysDown(measurements))
    return miss(
      say`did not recover{@workload}`,
      say`Requests to ${name} were still failing when the drill ended.`,
    );
  const dead = measurements.watched.untested?.find(({ hasDied }) => hasDied);
  if (dead !== undefined)
    return miss(
      say`route is dead`,
      say`${dead.subject} answered before the upgrade, and no longer does: ${recordedText(dead.why, dead.message)}.`,
    );
  if (isNewMiss(worst)) return describeResult(worst, measurements);
  if (isNewMiss(measurements.podDowntime)) return measurements.podDowntime;
  if (!isStuck) return null;
  if (disruption?.type === "eviction" && disruption.nodes === undefined)
    return miss(say`eviction blocked`, say`The cluster refused to evict a pod of ${name}.`);
  return disruption?.type === "eviction"
    ? miss(say`drain blocked`, say`The drain could not evict a pod of ${name}.`)
    : miss(say`rollout stuck`, say`The rollout of ${name} did not finish.`);
}

function isNewMiss<T extends Pick<Row, "verdict" | "accepted">>(
  result: T | undefined,
): result is T {
  return result?.verdict === "missed" && result.accepted === undefined;
}

function advisoryRow(measured: Text, because: Text): Row {
  return { verdict: "inconclusive", isAdvisory: true, measured, because };
}

/**
 * Returns a row without a verdict if the release failed, which its step reports, or took the
 * workload away.
 */
function findUnreleased({ name, release, asking, watched }: Measurements): Row | null {
  if (release === undefined || watched.role === "left-out") return null;
  if (release.failed !== undefined)
    return advisoryRow(
      say`not tested`,
      say`The release did not go through, so ${name} was not tested.`,
    );
  if (release.absence === undefined || (asking.length > 0 && !isSpared(watched.role))) return null;
  return release.absence === "removed"
    ? advisoryRow(say`removed{@workload}`, say`The release removed ${name}.`)
    : advisoryRow(say`scaled to 0`, say`The release left ${name} without replicas.`);
}

/** Returns a row without a verdict if the workload was fragile, or the team's change passed it by. */
function findUntouched({ name, watched, isUnchanged }: Measurements): Row | null {
  if (watched.sparedFor !== undefined) {
    const why = describeFragility(watched.sparedFor);
    return advisoryRow(
      say`spared: ${why}`,
      say`Firedrill spared ${name}, because ${why}. To drill it too, add its name to the parameter "workloads".`,
    );
  }
  return isUnchanged && !isSpared(watched.role)
    ? advisoryRow(say`not changed{@workload}`, say`The change gave ${name} no new pod template.`)
    : null;
}

/**
 * Returns the row of a workload that was not tested. Only a selected one behind a Service keeps the
 * run from passing.
 */
function findUntested({ name, watched, isConcerned, isOnDrainedNode }: Measurements): Row | null {
  const { role, unasked, message, isWorker, isBystander } = watched;
  if (role === "left-out") return advisoryRow(say`left out{@workload}`, say`You left ${name} out.`);
  if (unasked === undefined && (isConcerned || role === "onlooker")) return null;
  const why =
    unasked === undefined
      ? say`The fault did not reach a pod of ${name}, so that workload was not tested.`
      : sentence(say`could not test ${name}: ${recordedText(unasked, message)}`);
  const isOptional = isBystander === true || isWorker === true || role === "onlooker";
  if (isOptional || (isOnDrainedNode && unasked === undefined))
    return advisoryRow(say`not tested`, why);
  const leaveOut = mayHoldData(watched.traits)
    ? say`To leave it out, which leaves its data unchecked too, add "-${name}" to the parameter "workloads".`
    : say`To leave it out, add "-${name}" to the parameter "workloads".`;
  return {
    verdict: "inconclusive",
    measured: say`not tested`,
    because: joinSentences(why, leaveOut),
    obstacle: why,
  };
}

function judgeTested(measurements: Measurements): Row | null {
  const { name, watched, worst, settled, harms, isStranded, isAnswering } = measurements;
  if (worst !== undefined) return describeResult(worst, measurements);
  if (watched.role === undefined) return null;
  const { podDowntime } = measurements;
  if (podDowntime?.accepted !== undefined) return podDowntime;
  if (isStranded || harms.some(({ untilUndo }) => untilUndo === true))
    return advisoryRow(
      say`down until the undo`,
      say`No recovery of ${name} was seen before Firedrill undid the fault, and no limit applies to it.`,
    );
  if (settled?.status !== "steady" || !isAnswering)
    return advisoryRow(say`not tested`, say`Firedrill could not check whether ${name} recovered.`);
  const partial = { verdict: "met", isPartial: true } as const;
  const remark = findReleaseGap(measurements)?.remark;
  if (podDowntime !== undefined && remark === undefined) return { ...podDowntime, ...partial };
  if (measurements.asking.length === 0)
    return {
      ...partial,
      measured:
        remark === undefined
          ? say`${settled.ready} of ${settled.desired} ready (replicas only)`
          : say`${settled.ready} of ${settled.desired} ready (${remark})`,
      because: say`No request went to ${name}, but all of its replicas were ready and steady at the end.`,
    };
  const failed = Math.max(0, ...harms.map(({ count }) => count));
  const figure = say`${say`${counted(failed, "request")}`} failed{@workload}`;
  return {
    ...partial,
    measured: appendGap(
      failed === 0 ? say`${figure} (not selected)` : say`${figure}, then it recovered`,
      measurements,
    ),
    because: say`No limit applies to ${name}, and it answered again after the fault.`,
  };
}

function describeResult(result: ObjectiveResult<Text>, measurements: Measurements): Row {
  const { verdict, spec, measured, measuredValue, because, fact = because } = result;
  const isCount = spec.promise.kind === "failed-requests" && measuredValue !== null;
  const gap = verdict === "met" ? findGap(measurements, false) : null;
  const figure = appendGap(isCount ? say`${measured} failed{@workload}` : measured, measurements);
  const row: Row = {
    verdict,
    ...(result.accepted !== undefined && { accepted: result.accepted }),
    measured: figure,
    limit: limitText(spec.promise),
    strain: limitStrain(result),
    because: (isCount && describeCount(result, measurements)) || fact,
    ...(gap !== null && { isPartial: true }),
    ...(gap?.advice !== undefined && { advice: gap.advice }),
  };
  if (measurements.excusedBy.length === 0) return row;
  const needed = joinNames(measurements.excusedBy);
  return {
    ...row,
    ...(verdict === "met" && { isPartial: true }),
    measured: say`${figure} (except while ${needed} was down)`,
    because: joinSentences(row.because, say`Requests were not counted while ${needed} was down.`),
  };
}

/**
 * Describes a count of failed requests by their Service or route, which the team knows better than
 * the probe.
 */
function describeCount(
  { verdict, spec, measured }: ObjectiveResult<Text>,
  { placed, watched, fault }: Measurements,
): Text | undefined {
  const subject = placed.find(({ probe }) => spec.probes.includes(probe))?.subject;
  if (
    verdict === "inconclusive" ||
    watched.role === undefined ||
    subject === undefined ||
    fault === undefined
  )
    return undefined;
  return say`${measured} to ${subject} failed after ${fault} (${say`limit ${limitText(spec.promise)}`}).`;
}

function appendGap(figure: Text, measurements: Measurements): Text {
  const gap = findGap(measurements, measurements.worst?.verdict === "missed");
  return gap === null ? figure : say`${figure} (${gap.remark})`;
}

/**
 * Lists the workloads' reasons against a pass, and their causes. The objectives report missed
 * limits.
 */
export function checkWorkloads(workloads: readonly JudgedWorkload[]): readonly CheckResult[] {
  return workloads.flatMap(({ name, verdict, because, causes, strain, isAdvisory, accepted }) => {
    if (verdict === "met" || isAdvisory === true || accepted !== undefined) return [];
    if (verdict === "inconclusive") return results(verdict, [because]);
    const explained = (causes.length > 0 ? causes : [describeNoCause(name)]).map(joinExplanation);
    // Only an objective gives a strain, and it reports its own miss.
    return results(verdict, [...(strain === undefined ? [because] : []), ...explained]);
  });
}

/** Explains a failure for which no cause was found. */
export function describeNoCause(name: Text): Explanation {
  return {
    what: say`Cause not found for ${name}.`,
    advice: say`Check its errors, events and logs in the report.`,
  };
}
