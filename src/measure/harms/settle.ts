// Gives each harm that a run saw, such as an outage or lost data, its status: an objective judges
// it, the playbook accepts it, it is the fault itself, it fails the run, or it is not judged.

import { type Acceptance, ETCD_STORE, type Harm, type SettledHarm } from "../../core/harm.ts";
import { countsRequests, isServiceRto, type ObjectiveSpec } from "../../core/objective.ts";
import { isReplicasProbe } from "../../core/probe-traits.ts";
import { declaredProbe } from "../../core/records/customers.ts";
import type { Text } from "../../text/say.ts";
import type { Collected } from "../fold/collect.ts";
import { boundDataLedgers, dataLedgersByProbe, limitsEtcdLoss } from "../ledgers.ts";
import { boundWindows } from "../objectives.ts";
import { type Evidence, type FaultWindow, findRecovery, pickTimelines } from "../recovery.ts";
import { countedTimelines } from "../requests.ts";
import type { Timeline } from "../timeline.ts";

export function settleHarm(
  harm: Harm<Text>,
  collected: Collected,
  evidence: Evidence,
): SettledHarm<Text> {
  if (harm.kind === "changed-data") return { ...harm, status: "failed" };
  const window = evidence.windows.find(({ stepId }) => stepId === harm.step);
  // Harm to data belongs to a store, not to a step, so it has no fault window.
  const isDataHarm = window === undefined;
  const objective = collected.objectives.find((spec) =>
    isDataHarm
      ? judgesStore(spec, harm.subject, collected)
      : judgesProbe(spec, harm, window, evidence),
  );
  // A share of good requests says nothing about a service that never returns.
  if (objective !== undefined && harm.lasts !== true)
    return { ...harm, status: "judged", by: objective.id };
  const acceptance = collected.run.accept?.find((each) => accepts(each, harm, window));
  if (acceptance !== undefined) return { ...harm, status: "accepted", by: acceptance.reason };
  if (harm.lasts === true || harm.kind === "lost-heartbeat" || harm.kind === "broken-path")
    return { ...harm, status: "failed" };
  if (
    evidence.placed.some(({ probe, isOnlooker }) => probe === harm.subject && isOnlooker === true)
  )
    return { ...harm, status: "judged" };
  const isVictim =
    window?.takesPods === true &&
    isReplicasProbe(evidence.timelines.get(harm.subject)?.series.type ?? "");
  return { ...harm, status: isVictim ? "fault" : "not-judged" };
}

function judgesStore(spec: ObjectiveSpec, store: string, collected: Collected): boolean {
  if (!spec.promise.kind.startsWith("rpo")) return false;
  const dataLedgers = dataLedgersByProbe(collected);
  return (
    boundDataLedgers(spec, dataLedgers).has(store) ||
    (store === ETCD_STORE && limitsEtcdLoss(spec, dataLedgers))
  );
}

function judgesProbe(
  spec: ObjectiveSpec,
  { subject, durationMs, untilUndo, count }: Harm<Text>,
  window: FaultWindow,
  evidence: Evidence,
): boolean {
  const { promise } = spec;
  const isSubject = ({ series }: Timeline): boolean => series.probe === subject;
  if (!boundWindows(spec, evidence).includes(window)) return false;
  // The undo cuts a count short, which matters only while that is within its limit.
  // The harm may include one request from just before the fault.
  const isExceeded = promise.kind === "failed-requests" && count - 1 > promise.limit;
  if (countsRequests(promise))
    return (
      (untilUndo !== true || isExceeded) &&
      countedTimelines({ spec, promise, window, evidence }).some(isSubject)
    );
  if (!isServiceRto(spec) || !pickTimelines(evidence, spec.probes).timelines.some(isSubject))
    return false;
  // An RTO limits the longest interruption. It doesn't allow short ones that add up to more.
  const { limitMs } = spec.promise;
  const { bounds } = findRecovery("serviceRestored", window, spec.probes, evidence);
  const withinLimit = durationMs <= limitMs;
  // An RTO that was missed, or may have been, already reports this harm in its own verdict.
  const rtoAlreadyMissed = bounds === null || bounds.highMs > limitMs;
  return withinLimit || rtoAlreadyMissed;
}

function accepts(
  { probe, lostWrites, step, upToMs }: Acceptance,
  harm: Harm<Text>,
  window: FaultWindow | undefined,
): boolean {
  if (upToMs !== undefined && (harm.durationMs > upToMs || (harm.lasts ?? harm.untilUndo) === true))
    return false;
  const isDataHarm = window === undefined;
  if (isDataHarm) return harm.kind === "lost-data" && lostWrites === harm.subject;
  return probe === declaredProbe(harm.subject) && (step ?? window.stepName) === window.stepName;
}
