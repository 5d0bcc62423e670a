// Keeps the outage of a "spared" workload, one that the team did not select for the drill, from
// failing the others. A lost node or a release may still take it down, as with a test database.
// Failures of workloads that still had pods then say nothing about them.

import { isSpared } from "../../../core/application/roles.ts";
import { mayHoldData } from "../../../core/application/state-sign.ts";
import { isSystemNamespace } from "../../../core/kube/workload-status.ts";
import { countsRequests, isServiceRto } from "../../../core/objective.ts";
import type { ObjectiveResult } from "../../../core/records/record.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import { explainDoubt } from "../../../measure/judged.ts";
import { judgeObjective } from "../../../measure/objectives.ts";
import { type Evidence, pickTimelines } from "../../../measure/recovery.ts";
import { NO_SENTINEL } from "../../../measure/rpo.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say, type Text } from "../../../text/say.ts";
import { LAG_MS, listTerminations } from "./causes/pod-events.ts";
import { listSpansWithoutReadyPod, readPodHistory } from "./pod-history.ts";
import { listWorkloadFacts, type WorkloadFacts } from "./workload-facts.ts";

/** Makes a missed objective inconclusive if a spared workload's outage may explain the miss. */
export function voidIfSparedWasLost(
  result: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
): ObjectiveResult<Text> {
  const { spec, verdict } = result;
  if (verdict !== "missed" || !(isServiceRto(spec) || countsRequests(spec.promise))) return result;
  const all = listWorkloadFacts(collected);
  const lost = all
    .filter((each) => isLostDependency(each, collected))
    .map(({ watched }) => watched.traits.name);
  if (lost.length === 0) return result;
  const isRelease = all.some(({ release }) => release !== undefined);
  const excused = new Set(
    all
      .flatMap(({ watched, isStranded }) => (isStranded ? [] : watched.probes))
      .filter((probe) => !isRelease || beganWithRestart(probe, lost, collected, evidence)),
  );
  const probes = pickTimelines(evidence, spec.probes)
    .timelines.map(({ series }) => series.probe)
    .filter((probe) => !excused.has(probe));
  const isMissedAnyway =
    probes.length > 0 &&
    judgeObjective({ ...spec, probes }, evidence, NO_SENTINEL).verdict === "missed";
  if (isMissedAnyway) return result;
  const names = abbreviateList(lost);
  const doubt = isRelease
    ? {
        what: say`The release also restarted ${names}, which you left out, and that may explain the failed requests.`,
        advice: say`Keep the pods of ${names} the same in both releases, or include it.`,
      }
    : {
        what: say`The lost node also ran ${names}, which you left out, and that may explain the failed requests.`,
        advice: say`Pin ${names} to a node of its own, such as the control plane.`,
      };
  return { ...result, ...explainDoubt(doubt) };
}

/**
 * Whether a probe began to fail only with a restart. Earlier failures, as during a migration, have
 * another cause.
 */
function beganWithRestart(
  probe: string,
  restarted: readonly string[],
  collected: Collected,
  { timelines, windows }: Evidence,
): boolean {
  const firstMs = timelines
    .get(probe)
    ?.failedDueMs.find((ms) => ms >= (windows[0]?.faultAtMs ?? 0));
  return restarted
    .flatMap((name) => listTerminations(readPodHistory(collected, name)))
    .some(({ fromMs }) => (firstMs ?? Infinity) >= fromMs - LAG_MS / 2);
}

/**
 * Whether the fault took down a spared workload that others may need. One without a port gets no
 * requests, and a store's one lost pod may be its primary.
 */
function isLostDependency(
  { watched: { role, traits }, disruption, isStranded, release }: WorkloadFacts,
  collected: Collected,
): boolean {
  const { name, kind, port, hasVolumeClaim } = traits;
  // The team didn't choose to leave an operator out, so its loss must not excuse a failure.
  const isOperator =
    role === "onlooker" &&
    isSystemNamespace(name.split("/")[0]) &&
    !collected.placed.some(({ route }) => route?.controller === name);
  const isStore = kind === "StatefulSet" || hasVolumeClaim === true;
  if (!isSpared(role) || isOperator || port === 0) return false;
  if (release === undefined) return disruption?.type === "node" && (isStranded || isStore);
  const history = readPodHistory(collected, name);
  return (
    release.absence === undefined &&
    listTerminations(history).length > 0 &&
    (isStore || mayHoldData(traits) || listSpansWithoutReadyPod(history).length > 0)
  );
}
