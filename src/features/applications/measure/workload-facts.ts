// Gathers what a run's journal says about each workload, as the input for its verdict: whether the
// fault reached it, its probes and its replicas. `traits` are its settings and pods before the
// fault.

import type { Disruption } from "../../../core/application/disruption.ts";
import type { WorkloadTraits } from "../../../core/application/workload-traits.ts";
import { opFacts } from "../../../core/operations/index.ts";
import type { ProbePlaced } from "../../../core/records/customers.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import { breaksQuorum } from "../core/breaks-quorum.ts";
import type { WorkloadSettled, WorkloadWatched } from "../core/records.ts";
import { isReleaseChange } from "../core/release-acts.ts";
import { listTerminations, splitByPod } from "./causes/pod-events.ts";
import { readPodHistory } from "./pod-history.ts";
import { type ReleaseFacts, readReleaseFacts } from "./release/release-steps.ts";

export interface WorkloadFacts {
  readonly watched: WorkloadWatched;
  /** What the fault did to its pods, such as an eviction. Undefined if no fault reached them. */
  readonly disruption: Disruption | undefined;
  /**
   * The fault tests this workload. A release tests all of them, as does a crash of whole stores, or
   * a fault that takes no pods, such as a lost etcd member.
   */
  readonly isConcerned: boolean;
  /** The team's own change left its pod template as it was. */
  readonly isUnchanged: boolean;
  /** Its pods could not be evicted or replaced. */
  readonly isStuck: boolean;
  /** All its pods were on a lost node. */
  readonly isStranded: boolean;
  /** It is a StatefulSet, and a lost node left it some pods, but no majority. */
  readonly hasLostMajority: boolean;
  /** The drained node ran one of its pods, which the drain may have left in place. */
  readonly isOnDrainedNode: boolean;
  /** A pod outlasted its grace period, so only chance spared the requests on its kept connections. */
  readonly wasKilledAtGrace: boolean;
  /** The probes that sent it requests. */
  readonly placed: readonly ProbePlaced[];
  /** Its replicas when the run stopped waiting for them. */
  readonly settled: WorkloadSettled | undefined;
  /** Undefined unless the run changed the release. */
  readonly release: ReleaseFacts | undefined;
}

/** Gathers the facts about each watched workload. Empty unless a fault was injected. */
export function listWorkloadFacts(collected: Collected): readonly WorkloadFacts[] {
  const faults = collected.steps.flatMap(({ acts }) =>
    acts.filter(({ phase, ok, op }) => ok && (phase === "break" || isReleaseChange(op))),
  );
  if (faults.length === 0) return [];
  const disruptions = faults.flatMap(
    ({ op, evidence }) => opFacts(op).disrupts?.(op, evidence) ?? [],
  );
  const settled = collected.entries.flatMap((event) =>
    event.type === "workload.settled" ? [event.data] : [],
  );
  return listWatched(collected).map((watched) => {
    const { traits, probes } = watched;
    const release = readReleaseFacts(watched, collected);
    const disruption =
      (release &&
        disruptions.find(
          (each) => isStuckIn(traits, each) || each.unplaced?.includes(traits.name),
        )) ??
      disruptions.find((candidate) => isReachedBy(watched, candidate, collected));
    const lostPods = traits.pods.filter(
      ({ node }) => disruption?.type === "node" && disruption.nodes?.includes(node),
    );
    return {
      watched,
      disruption,
      release,
      isConcerned:
        disruption !== undefined ||
        release !== undefined ||
        disruptions.length === 0 ||
        disruptions.some(({ isWholeStore }) => isWholeStore),
      isUnchanged:
        disruption === undefined &&
        disruptions.length > 0 &&
        disruptions.every(({ isTeamChange }) => isTeamChange),
      isStuck: disruption !== undefined && isStuckIn(traits, disruption),
      isStranded: disruption?.type === "node" && lostPods.length === traits.pods.length,
      hasLostMajority:
        traits.kind === "StatefulSet" && breaksQuorum(lostPods.length, traits.pods.length),
      isOnDrainedNode: disruptions.some(
        ({ type, nodes = [] }) =>
          type === "eviction" && traits.pods.some(({ node }) => nodes.includes(node)),
      ),
      wasKilledAtGrace: disruption?.isWholeStore !== true && outlastedGrace(traits, collected),
      placed: collected.placed.filter(({ probe }) => probes.includes(probe)),
      settled: settled.findLast(({ workload }) => workload === traits.name),
    };
  });
}

/** Lists the workloads that the run's probes were to watch. */
export function listWatched({ entries }: Collected): readonly WorkloadWatched[] {
  return entries.filter((event) => event.type === "workload.watched").map(({ data }) => data);
}

/** Whether the fault reached the workload: by name, through a pod, or through a pod's node. */
function isReachedBy(
  { traits, role }: WorkloadWatched,
  candidate: Disruption,
  collected: Collected,
): boolean {
  const { type, workloads = [], pods = [], nodes = [] } = candidate;
  if (listOwnNames(traits).some((name) => workloads.includes(name) || pods.includes(name)))
    return true;
  if (!traits.pods.some(({ node }) => nodes.includes(node))) return false;
  if (type !== "eviction" || role === undefined || isStuckIn(traits, candidate)) return true;
  // A drain leaves some pods in place, such as a DaemonSet's.
  const history = readPodHistory(collected, traits.name);
  return (
    history.length === 0 || history.some(({ state }) => state === "terminating" || state === "gone")
  );
}

const SIGKILL_EXIT_CODE = 137;

function outlastedGrace({ name, gracePeriodS }: WorkloadTraits, collected: Collected): boolean {
  return splitByPod(readPodHistory(collected, name)).some(
    (own) =>
      own.some(({ state, exitCode }) => state === "gone" && exitCode === SIGKILL_EXIT_CODE) &&
      listTerminations(own).some(({ fromMs, toMs }) => toMs - fromMs >= gracePeriodS * 1000),
  );
}

/** Whether the fault could not evict or replace the workload's pods. */
function isStuckIn(traits: WorkloadTraits, { stuck = [] }: Disruption): boolean {
  return listOwnNames(traits).some((name) => stuck.includes(name));
}

/** The workload's name and those of its pods. */
function listOwnNames({ name, pods }: WorkloadTraits): readonly string[] {
  const [namespace] = name.split("/");
  return [name, ...pods.map((pod) => `${namespace}/${pod.name}`)];
}
