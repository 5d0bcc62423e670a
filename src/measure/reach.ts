// Reports the workloads that a run's faults hit, and the objectives that they never tested.

import { opFacts } from "../core/operations/index.ts";
import { REPLICAS_PROBE, SERVICE_PROBE } from "../core/records/customers.ts";
import {
  describeLeftData,
  describeUncheckedData,
  NODE_DATA_ADVICE,
} from "../core/records/nodes/node-data.ts";
import { describeLost, type LostWorkload, type Reach } from "../core/records/reach.ts";
import type { ObjectiveResult, RunRecord } from "../core/records/record.ts";
import { storedEnglish } from "../text/layout.ts";
import { listNames } from "../text/lists.ts";
import { say, type Text } from "../text/say.ts";
import type { Collected } from "./fold/collect.ts";
import { explainDoubt, unmeasured } from "./judged.ts";
import { objectiveWindow } from "./objectives.ts";
import { type Evidence, type FaultWindow, pickTimelines } from "./recovery.ts";

const MAX_NAMES = 15;

export function findReach({ steps }: Collected, { stepId }: FaultWindow): Reach | undefined {
  return steps.find(({ id }) => id === stepId)?.intent?.reach;
}

function missesAllWatched(collected: Collected, window: FaultWindow): boolean {
  const watching = collected.rows.filter(({ type }) => type === REPLICAS_PROBE);
  return (
    watching.length > 0 &&
    watching.every(
      ({ probe }) => findReach(collected, window)?.missedProbes?.includes(probe) === true,
    )
  );
}

/**
 * Voids a met objective if the fault hit no watched pod, and the objective either rests on pod
 * status alone or saw no interruption of their Services or redundancy.
 */
export function requireWatchedPods(
  result: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
): ObjectiveResult<Text> {
  const { spec, promise, fault, verdict } = result;
  const isShare = spec.promise.kind === "availability";
  const recovery = spec.promise.kind === "rto" ? spec.promise.of : null;
  const isCalmRedundancy = recovery === "redundancyRestored" && result.unseen === true;
  const isSampled = isShare || recovery === "serviceRestored" || isCalmRedundancy;
  const window = objectiveWindow(spec, evidence.windows);
  if (verdict !== "met" || !isSampled || window === undefined) return result;
  const probes = pickTimelines(evidence, spec.probes).timelines.map(({ series }) => series);
  const isCalm =
    isCalmRedundancy ||
    (result.unseen === true && probes.every(({ type }) => type === SERVICE_PROBE));
  const isMiss = (each: FaultWindow): boolean => {
    const reach = findReach(collected, each);
    if (reach?.hitsControlPlane === true) return false;
    return isCalm
      ? missesAllWatched(collected, each)
      : probes.every(({ probe }) => reach?.missedProbes?.includes(probe) === true);
  };
  // An availability objective without a step also covers later faults.
  const later =
    isShare && spec.step === null
      ? evidence.windows.filter((each) => each.isFault && each.faultAtMs > window.faultAtMs)
      : [];
  if (probes.length === 0 || ![window, ...later].every(isMiss)) return result;
  const nodes = findReach(collected, window)?.watchedNodes ?? [];
  const why = say`Step "${storedEnglish(window.stepName)}" did not affect any pod of the watched workloads, so objective "${spec.id}" was not tested.`;
  const advice =
    nodes.length === 0
      ? say`Watch a workload that runs on the nodes hit by the fault.`
      : say`Pick a node or zone where the watched pods run (${listNames(nodes)}), or watch another workload.`;
  return {
    spec,
    promise,
    ...unmeasured(why),
    ...explainDoubt(
      { what: why, advice },
      nodes[0] === undefined
        ? { change: "nothing" }
        : { change: "parameter", name: "node", value: nodes[0] },
    ),
    ...(fault !== undefined && { fault }),
  };
}

/**
 * Headline caveats: lost DNS, data left on a node, and faults that missed all watched workloads or
 * the team's pods.
 */
export function reachCaveats(
  collected: Collected,
  evidence: Evidence,
  objectives: readonly ObjectiveResult<Text>[],
): readonly Text[] {
  const isJudged = objectives.some(({ verdict }) => verdict === "inconclusive");
  return evidence.windows.flatMap((window) => {
    const { teamElsewhere, nodeData } = findReach(collected, window) ?? {};
    const isMiss = !isJudged && missesAllWatched(collected, window);

    return [
      ...describeDnsLoss(collected, window),
      ...(nodeData === undefined
        ? []
        : [describeLeftData(nodeData), describeUncheckedData(nodeData)].flatMap(
            (text) => text ?? [],
          )),
      ...(teamElsewhere === undefined || missesAllWatched(collected, window)
        ? []
        : [describeIdleDrain(window.stepName, teamElsewhere)]),
      ...(isMiss
        ? [
            say`Step "${storedEnglish(window.stepName)}" did not affect any pod of the watched workloads.`,
          ]
        : []),
    ];
  });
}

export function describeDnsLoss(collected: Collected, window: FaultWindow): readonly Text[] {
  const dns = findReach(collected, window)?.lost.filter(({ isDns }) => isDns === true) ?? [];
  return dns.length === 0 ? [] : [describeLoss(window.stepName, dns)];
}

function describeIdleDrain(step: string, teamNodes: readonly string[]): Text {
  return teamNodes.length === 0
    ? say`Step "${storedEnglish(step)}" evicted no application pod, because none runs outside the system namespaces.`
    : say`Step "${storedEnglish(step)}" evicted no application pod. To test your applications, drain a node that runs them (${listNames(teamNodes)}).`;
}

/** Remarks on the other workloads that lost all their pods. */
export function reachRemarks(collected: Collected, { windows }: Evidence): readonly Text[] {
  return windows.flatMap((window) => {
    const { lost = [], moreLost, isUnread } = findReach(collected, window) ?? {};
    if (isUnread === true)
      return [
        say`Firedrill could not list pods before "${storedEnglish(window.stepName)}", so the affected workloads are unknown.`,
      ];
    const others = lost.filter(({ isDns }) => isDns !== true);
    return others.length === 0 ? [] : [describeLoss(window.stepName, others, moreLost)];
  });
}

/**
 * Findings for an exercise. Pods that a step deleted by name were its target, so they don't count.
 */
export function proposeSpreading({
  steps,
}: RunRecord): readonly (readonly [severity: "high" | "medium", what: Text, advice: Text])[] {
  return steps.flatMap(({ name, reach, victims, faultAtMs }) => {
    if (
      reach === undefined ||
      reach.isEverywhere === true ||
      victims.length === 0 ||
      faultAtMs === null
    )
      return [];
    return (["high", "medium"] as const).flatMap((severity) => {
      const lost = reach.lost.filter(({ isDns = false }) => isDns === (severity === "high"));
      if (lost.length === 0) return [];
      const loss = describeLoss(name, lost, severity === "high" ? 0 : reach.moreLost);
      return [
        [
          severity,
          loss,
          say`If a workload is stateless or replicates its data, run replicas on other nodes and in other zones.`,
        ] as const,
      ];
    });
  });
}

/** Findings for an exercise, one for each drain that left data behind. */
export function proposeMovingData({
  steps,
}: RunRecord): readonly (readonly [severity: "medium", what: Text, advice: Text])[] {
  return steps.flatMap(({ reach, faultAtMs }) => {
    const left = reach?.nodeData && describeLeftData(reach.nodeData);
    if (left == null || faultAtMs === null) return [];
    return [["medium", left, NODE_DATA_ADVICE] as const];
  });
}

function describeLoss(step: string, lost: readonly LostWorkload[], unlisted = 0): Text {
  const shown = listNames(lost.slice(0, MAX_NAMES).map(describeLost));
  const more = Math.max(0, lost.length - MAX_NAMES) + unlisted;
  return say`"${storedEnglish(step)}" took down all ready pods of ${more > 0 ? say`${shown} and ${more} more{@names}` : shown}.`;
}

/** Whether the fault evicted pods, as a drain does. */
export function isEviction({ stepId }: FaultWindow, { steps }: Collected): boolean {
  const breaks = steps.find(({ id }) => id === stepId)?.intent?.breaks ?? [];
  return breaks.some((op) => opFacts(op).disrupts?.(op, null)?.type === "eviction");
}
