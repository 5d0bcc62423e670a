// What Kubernetes' controllers do with each pod of a lost or drained node, before the scheduler has
// a say.
import { OUT_OF_SERVICE } from "../../core/kube/objects.ts";
import { tolerates } from "../../core/target/obstacles.ts";
import { say, type Text } from "../../text/say.ts";
import type { SourceNode, SourcePod } from "./cluster.ts";
import { findControlPlaneLoss, listHosts } from "./control-plane-loss.ts";
import type { ClusterEffect } from "./core/records.ts";
import { type Range, type Timers, timeTaints, toleratedMs } from "./eviction.ts";
import type { Cluster } from "./index-cluster.ts";
import type { Scenario } from "./scenarios.ts";

export interface Departure {
  /** `running` and `terminating` pods stay on their node. */
  readonly state: "running" | "terminating" | "gone";
  /** Its controller creates a replacement. */
  readonly isReplaced: boolean;
  /** Why it doesn't come back, wherever its replacement is placed. */
  readonly stuck?: Text;
  /** It keeps serving, because it can't be evicted. */
  readonly blocked?: Text;
  /** Chance decides whether it is stuck. */
  readonly mayEscape?: true;
  /** The taint for a node that is off would let it move. */
  readonly awaitsFence?: true;
  readonly dueMs: Range;
}

export interface Departures {
  readonly pods: ReadonlyMap<SourcePod, Departure>;
  readonly controlPlane: readonly ClusterEffect<Text>[];
}

const NEVER: Range = [0, 0];
const NO_CONTROLLER = say`no controller replaces a pod that was created by hand`;

export function listDepartures(cluster: Cluster, scenario: Scenario, timers: Timers): Departures {
  const all = scenario.nodes.flatMap(({ name }) => cluster.podsByNode.get(name) ?? []);
  const controlPlane = findControlPlaneLoss(cluster, scenario);
  if (scenario.how === "drain") {
    const evicted = all.filter(({ controller }) => controller !== "node");
    return { pods: new Map(evicted.map((pod) => [pod, drainPod(cluster, pod)])), controlPlane };
  }
  const names = new Set(scenario.nodes.map(({ name }) => name));
  const losesLeader = listHosts(cluster, "kube-controller-manager").some(({ node }) =>
    names.has(node),
  );
  const taints = timeTaints(scenario.nodes, cluster.objects.nodes, timers, losesLeader);
  const down = cluster.webhooks.filter(({ backends }) =>
    backends.every(({ node }) => names.has(node)),
  );
  const isNoNodeLeft = listSurvivors(cluster, scenario).length === 0;
  const depart = (pod: SourcePod): Departure => {
    if (controlPlane.length > 0) return stay(say`the control plane is down`, NEVER);
    if (isNoNodeLeft) return stay(say`no node is left`, NEVER);
    const departure = losePod(cluster, pod, taints.get(pod.node) ?? null);
    const webhook = down.find(({ mustAdmit }) => mustAdmit("evict", pod));
    if (webhook === undefined || departure.state === "running") return departure;
    // The taint controller gives up after five quick tries.
    const stuck = say`the webhook "${webhook.name}" has no pod left, and rejects the eviction`;
    return { ...stay(stuck, departure.dueMs), mayEscape: true };
  };
  return { pods: new Map(all.map((pod) => [pod, depart(pod)])), controlPlane };
}

export function listSurvivors({ objects }: Cluster, scenario: Scenario): readonly SourceNode[] {
  const lost = new Set(scenario.nodes);
  return objects.nodes.filter((node) => node.isReady && !lost.has(node));
}

function stay(stuck: Text, dueMs: Range): Departure {
  return { state: "running", isReplaced: false, stuck, dueMs };
}

function losePod(cluster: Cluster, pod: SourcePod, taintedMs: Range | null): Departure {
  if (pod.controller === "node")
    return stay(say`a DaemonSet's pods don't move`, taintedMs ?? NEVER);
  const fence = { key: OUT_OF_SERVICE, value: "nodeshutdown", effect: "NoExecute" };
  const isFenceable =
    pod.controller !== "none" &&
    !cluster.isPinned(pod) &&
    findHindrance(cluster, pod) === null &&
    !pod.rules.tolerations?.some((each) => tolerates(each, fence));
  const fenceable = isFenceable && { awaitsFence: true as const };
  const waitMs = toleratedMs(pod);
  if (waitMs === Number.POSITIVE_INFINITY)
    return {
      ...stay(say`its pods tolerate an unreachable node forever`, taintedMs ?? NEVER),
      ...fenceable,
    };
  // The first nodes may be tainted before the controller sees how many are down.
  if (taintedMs === null)
    return {
      ...stay(say`Kubernetes stops evicting when this much of a zone is down`, NEVER),
      mayEscape: true,
      ...fenceable,
    };
  const dueMs: Range = [taintedMs[0] + waitMs, taintedMs[1] + waitMs];
  const evicted = { state: "terminating", isReplaced: false, dueMs } as const;
  if (pod.controller === "none") return { ...evicted, stuck: NO_CONTROLLER };
  if (cluster.isPinned(pod)) return { ...evicted, stuck: say`its template names the node` };
  if (pod.controller === "statefulset")
    return {
      ...evicted,
      stuck: say`a StatefulSet's pod is not replaced until its node is back, deleted or fenced`,
      ...fenceable,
    };
  const attached = cluster.volumes.isAttached(pod) && {
    stuck: say`its volume stays attached to the lost node`,
  };
  return {
    ...evicted,
    isReplaced: true,
    ...(attached || findHindrance(cluster, pod)),
    ...fenceable,
  };
}

function drainPod(cluster: Cluster, pod: SourcePod): Departure {
  const dueMs: Range = [0, pod.terminationMs];
  const [budget, second] = pod.isStarting ? [] : cluster.budgets(pod);
  const block = (blocked: Text): Departure => ({
    state: "running",
    isReplaced: false,
    blocked,
    dueMs,
  });
  if (budget !== undefined && second !== undefined)
    return block(
      say`a pod with two budgets can't be evicted: ${budget.metadata.name} and ${second.metadata.name}`,
    );
  if (budget?.allowed === 0 && (pod.isReady || !budget.letsUnreadyGo))
    return block(say`the budget "${budget.metadata.name}" allows no disruption`);
  const gone = { state: "gone", isReplaced: false, dueMs } as const;
  if (pod.controller === "none") return { ...gone, stuck: NO_CONTROLLER };
  if (cluster.isPinned(pod))
    return { ...gone, stuck: say`its template names the node`, mayEscape: true };
  return { ...gone, isReplaced: true, ...findHindrance(cluster, pod) };
}

/** What keeps a replacement from running although the copy has a node for it. */
function findHindrance(
  { volumes, findPredecessor }: Cluster,
  pod: SourcePod,
): Pick<Departure, "stuck" | "mayEscape"> | null {
  const deleted = pod.claims.find((name) => volumes.find(pod, name)?.claim.isBeingDeleted);
  if (deleted !== undefined) return { stuck: say`its claim "${deleted}" is being deleted` };
  const earlier = findPredecessor(pod);
  if (earlier !== undefined)
    return {
      stuck: say`the StatefulSet waits for ${earlier.name}, which is not ready`,
      mayEscape: true,
    };
  if (!volumes.sharesAttached(pod)) return null;
  return {
    stuck: say`pods that share its volume can be placed on different nodes`,
    mayEscape: true,
  };
}

/** The departures once the lost nodes have the taint `out-of-service`, which deletes their pods. */
export function fenceDepartures({ pods, controlPlane }: Departures): Departures {
  const fenced = [...pods].map(([pod, departure]): readonly [SourcePod, Departure] => [
    pod,
    departure.awaitsFence === true
      ? { state: "gone", isReplaced: true, dueMs: departure.dueMs }
      : departure,
  ]);
  return { pods: new Map(fenced), controlPlane };
}
