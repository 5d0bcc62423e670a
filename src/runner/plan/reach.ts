// Finds the workloads that lose all ready pods to a step, and whether it hits any that the playbook
// watches.
import type { StepPlan } from "../../core/drill.ts";
import { FiredrillError } from "../../core/errors.ts";
import { isDaemonSetPod } from "../../core/kube/node-bound-pods.ts";
import { objectName, type Pod } from "../../core/kube/objects.ts";
import { ownerKind, podOwnerName } from "../../core/kube/pod-owner.ts";
import { isPodHealthy } from "../../core/kube/pod-status.ts";
import { patientKube } from "../../core/patient-kube.ts";
import type { ProbeSpec } from "../../core/probe.ts";
import { describeWriter, type NodeData } from "../../core/records/nodes/node-data.ts";
import {
  describeLost,
  isDnsPod,
  isTeamPod,
  isWatchedBy,
  isWorkloadPod,
  type LostWorkload,
  type Reach,
  watchingProbes,
} from "../../core/records/reach.ts";
import type { Target } from "../../core/target/target.ts";
import { abbreviateList } from "../../text/lists.ts";
import { messageText } from "../../text/say.ts";

const MAX_LOST = 200;
const MAX_PLAN_NAMES = 15;
const MAX_WATCHED_NODES = 3;
/** Short, because an earlier fault of the run may be in place meanwhile. */
const LIST_WITHIN_MS = 15_000;

type Fault = Pick<
  StepPlan,
  | "membersDown"
  | "componentsDown"
  | "nodesDown"
  | "nodesState"
  | "podsDown"
  | "nodeData"
  | "localServices"
>;

/** Reads which workloads a fault reaches. Undefined where the step takes no pods. */
export async function readReach(
  { kube }: Pick<Target, "kube">,
  probes: readonly ProbeSpec[],
  fault: Fault,
  signal: AbortSignal,
): Promise<Reach | undefined> {
  const takesNodes = fault.nodesState !== undefined && (fault.nodesDown ?? []).length > 0;
  if (kube === null || (!takesNodes && fault.podsDown === undefined)) return undefined;
  const { namespace } = fault.podsDown ?? {};
  const { nodeData, localServices } = fault;
  const left = { ...(nodeData && { nodeData }), ...(localServices && { localServices }) };
  try {
    const query = {
      cached: true,
      deadlineMs: LIST_WITHIN_MS,
      ...(namespace !== undefined && { namespace }),
    };
    const { items } = await patientKube(kube).list<Pod>("pods", query, signal);
    return { ...findReach(items, probes, fault), ...left };
  } catch (error) {
    signal.throwIfAborted();
    // An earlier fault may keep the API down, and not every drill's role may list all pods.
    if (error instanceof FiredrillError) return { lost: [], isUnread: true, ...left };
    throw error;
  }
}

function findReach(all: readonly Pod[], probes: readonly ProbeSpec[], fault: Fault): Reach {
  const nodes = new Set(fault.nodesDown);
  const named = fault.podsDown === undefined ? null : new Set(fault.podsDown.pods);
  const isOnNodes = (pod: Pod): boolean => nodes.has(pod.spec?.nodeName ?? "");
  const isTaken = (pod: Pod): boolean => named?.has(objectName(pod)) ?? isOnNodes(pod);
  const pods = all.filter(isWorkloadPod);
  const lost = findLost(pods, isTaken);
  // A drain leaves the pods of DaemonSets running.
  const exposed = named === null ? pods : pods.filter((pod) => !isDaemonSetPod(pod));
  const watching = nodes.size === 0 ? [] : watchingProbes(probes);
  const missed = watching.filter(
    (probe) => !exposed.some((pod) => isOnNodes(pod) && isWatchedBy(probe, pod)),
  );
  const elsewhere = exposed
    .filter((pod) => missed.some((probe) => isWatchedBy(probe, pod)))
    .flatMap(({ spec }) => spec?.nodeName ?? []);
  const hitsControlPlane =
    fault.membersDown.length > 0 ||
    (fault.componentsDown ?? []).some((name) => name.startsWith("apiserver"));
  const isOverlooked = (pod: Pod): boolean =>
    ownerKind(pod) === "StatefulSet" &&
    !watching.some((probe) => isWatchedBy(probe, pod)) &&
    watching.some((probe) =>
      isWatchedBy({ ...probe, params: { ...probe.params, kind: "all" } }, pod),
    );
  const stranded =
    named === null ? findLost(pods.filter(isOverlooked), isTaken).map(({ name }) => name) : [];
  const teamNodes = new Set(pods.filter(isTeamPod).flatMap(({ spec }) => spec?.nodeName ?? []));
  const missesTeam =
    named !== null && nodes.size > 0 && ![...nodes].some((node) => teamNodes.has(node));
  const paced = new Set(fault.podsDown?.paced);
  const moved = pods.filter((pod) => isTaken(pod) || paced.has(objectName(pod)));
  const hit = [...new Set(moved.filter(isTeamPod).map(podOwnerName))].toSorted();
  return {
    ...(hit.length > 0 && hit.length <= MAX_LOST && { hit }),
    ...(missesTeam && { teamElsewhere: [...teamNodes].toSorted().slice(0, MAX_WATCHED_NODES) }),
    ...(stranded.length > 0 && { stranded: stranded.slice(0, MAX_PLAN_NAMES) }),
    lost: lost.slice(0, MAX_LOST),
    ...(lost.length > MAX_LOST && { moreLost: lost.length - MAX_LOST }),
    ...(named === null && all.filter(isPodHealthy).every(isOnNodes) && { isEverywhere: true }),
    ...(missed.length > 0 && {
      missedProbes: missed.map(({ id }) => id),
      watchedNodes: [...new Set(elsewhere)].toSorted().slice(0, MAX_WATCHED_NODES),
      ...(hitsControlPlane && { hitsControlPlane }),
    }),
  };
}

function findLost(pods: readonly Pod[], isTaken: (pod: Pod) => boolean): readonly LostWorkload[] {
  const isDnsGone = pods.filter(isDnsPod).every(isTaken);
  // A DaemonSet serves the nodes that it runs on, and a Job serves no requests.
  const serving = pods.filter(
    (pod) => isDnsPod(pod) || !["DaemonSet", "Job"].includes(ownerKind(pod) ?? ""),
  );
  return [...Map.groupBy(serving, podOwnerName)]
    .filter(([, own]) => own.every(isTaken))
    .map(
      ([name, own]): LostWorkload => ({
        name,
        pods: own.length,
        ...(isDnsGone && own.some(isDnsPod) && { isDns: true }),
      }),
    )
    .toSorted(
      (a, b) => Number(b.isDns ?? false) - Number(a.isDns ?? false) || (a.name < b.name ? -1 : 1),
    );
}

/** Describes the reach as notes for a plan. */
export function describeReach(reach: Reach | undefined): readonly string[] {
  if (reach === undefined) return [];
  const left = [
    ...(reach.nodeData === undefined ? [] : describeNodeData(reach.nodeData)),
    ...(reach.localServices ?? [])
      .slice(0, MAX_PLAN_NAMES)
      .map(
        (name) =>
          `CLOSES the node's port of Service ${name}, which has externalTrafficPolicy Local`,
      ),
  ];
  if (reach.isUnread === true)
    return ["could not list pods, so the workloads that this hits are unknown", ...left];
  const { lost, moreLost = 0, missedProbes = [], watchedNodes = [], teamElsewhere } = reach;
  const names = lost.slice(0, MAX_PLAN_NAMES).map((each) => messageText(describeLost(each)));
  const more = lost.length + moreLost - names.length;
  const elsewhere = (nodes: readonly string[]): string =>
    nodes.length === 0 ? "" : `; some run on ${nodes.join(", ")}`;
  return [
    ...(names.length === 0
      ? []
      : [`takes ALL READY PODS of ${names.join(", ")}${more > 0 ? ` and ${more} more` : ""}`]),
    ...missedProbes.map(
      (probe) => `hits NO POD that probe "${probe}" watches${elsewhere(watchedNodes)}`,
    ),
    ...(teamElsewhere === undefined || missedProbes.length > 0
      ? []
      : [`evicts NO POD of your applications${elsewhere(teamElsewhere)}`]),
    ...left,
  ];
}

/** One line for each pod, because a plan cuts long lines off. */
function describeNodeData({ writers, unchecked = [] }: NodeData): readonly string[] {
  const more = writers.length - MAX_PLAN_NAMES;
  return [
    ...writers
      .slice(0, MAX_PLAN_NAMES)
      .map((each) => `LEAVES DATA on the node's disk: ${messageText(describeWriter(each))}`),
    ...(more > 0 ? [`and ${more} more like these`] : []),
    ...(unchecked.length === 0
      ? []
      : [`could not list volumes, so may leave data of ${messageText(abbreviateList(unchecked))}`]),
  ];
}
