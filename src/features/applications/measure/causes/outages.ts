// Finds why a workload had no ready pod in a drill, or why its pods could not be replaced. The
// causes lie in its settings (`traits`), such as one replica, and most come with a patch.

import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import { overlapMs } from "../../../../measure/spans.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { breaksQuorum } from "../../core/breaks-quorum.ts";
import { offerLimit } from "../limits/offer-limit.ts";
import type { Cause } from "./cause.ts";
import { isUnanswered } from "./failed-requests.ts";
import type { Failure } from "./failure.ts";
import {
  autoscalerPatch,
  budgetPatch,
  newBudget,
  replicasPatch,
  rolloutPatch,
  spreadPatch,
} from "./patches.ts";
import { LAG_MS } from "./pod-events.ts";
import { describeState, mayBeBoundToNode } from "./state.ts";

/**
 * Finds the settings that left a workload without a ready pod, or kept its pods from being
 * replaced.
 */
export function explainOutage(failure: Failure): readonly Cause[] {
  const blocking = findBlockingBudget(failure);
  const finders = wasDown(failure)
    ? [findOneReplica, findStoppingRollout, findOneNode, findNoBudget]
    : [];
  if (finders.length === 0 && failure.isStuck && blocking === null) finders.push(findOneNode);
  const causes = [blocking, ...finders.map((find) => find(failure))];
  // The rule that holds its pods on one node is also why no other takes them.
  if (!causes.some((cause) => cause?.id === "one-node")) causes.push(findUnschedulable(failure));
  return causes.filter((cause) => cause !== null);
}

function wasDown({ type, requests }: Failure): boolean {
  return (
    type !== undefined &&
    requests.some((each) => each.pods === "none" || (each.pods === "unknown" && isUnanswered(each)))
  );
}

function findBlockingBudget({ traits, type, isStuck }: Failure): Cause | null {
  const id = "blocking-budget";
  const budget = traits.budgets.find(({ blocks }) => blocks);
  if (type !== "eviction" || !isStuck) return null;
  if (budget === undefined) return findOverlappingBudgets(traits);
  // Such a budget may be all that keeps a drain from deleting the data.
  if (traits.hasOperator === true || (traits.replicas === 1 && describeState(traits) !== null))
    return {
      id,
      what: say`Likely cause: the budget "${budget.name}" of ${traits.name} allows no eviction (${budget.setting}).`,
      advice: say`It may protect data, so plan how to move that before you relax it.`,
      patch: "",
    };
  return {
    id,
    what: say`Likely cause: the budget "${budget.name}" of ${traits.name} allows no eviction (${budget.setting}).`,
    advice: say`Set maxUnavailable: 1 instead.`,
    patch: budgetPatch(traits, budget.name),
  };
}

function findOverlappingBudgets({ name, budgets }: WorkloadTraits): Cause | null {
  if (budgets.length < 2) return null;
  const names = abbreviateList(budgets.map((budget) => budget.name));
  return {
    id: "blocking-budget",
    what: say`Likely cause: the budgets ${names} all select the pods of ${name}, and Kubernetes evicts no pod that has several.`,
    advice: say`Narrow their selectors.`,
    patch: "",
  };
}

function findOneReplica(failure: Failure): Cause | null {
  const { traits, type } = failure;
  const id = "one-replica";
  const { name, kind, placement, autoscaler } = traits;
  // A Deployment starts the new pod before it stops the old one.
  const isSurged = type === "restart" && kind === "Deployment";
  if (traits.replicas !== 1 || kind === "DaemonSet" || isSurged) return null;
  const singleton =
    traits.rolloutStopsAll && traits.surges !== true
      ? say`Its rollout strategy suggests that two pods must not run at once.`
      : null;
  const objection = describeState(traits) ?? singleton;
  if (objection !== null)
    return {
      id,
      what: say`Likely cause: ${name} has one replica. ${objection}`,
      advice: joinSentences(
        say`Copies may not share their data, so use the application's own failover, or plan for the downtime.`,
        offerLimit(failure),
      ),
      patch: "",
    };
  const isPinned = placement === "nodeName" || placement === "nodeSelector";
  // A second replica would share the node.
  if (isPinned && (type === "node" || type === "eviction"))
    return {
      id,
      what: say`Likely cause: ${name} has one replica, which ${placement} keeps on one node.`,
      advice: say`Remove that setting, and run at least two.`,
      patch: autoscaler === undefined ? replicasPatch(traits) : "",
    };
  if (autoscaler !== undefined)
    return {
      id,
      what: say`Likely cause: the autoscaler "${autoscaler}" runs one replica of ${name}.`,
      advice: say`Raise minReplicas to 2.`,
      patch: autoscalerPatch(traits, autoscaler),
    };
  return {
    id,
    what: say`Likely cause: ${name} has one replica.`,
    advice: say`Run at least two replicas, unless it keeps state in memory or must run alone.`,
    patch: replicasPatch(traits),
  };
}

function findStoppingRollout(failure: Failure): Cause | null {
  const { traits, type } = failure;
  const id = "rollout-stops-all";
  if (type !== "restart" || !traits.rolloutStopsAll) return null;
  const state = describeState(traits);
  // A new pod may wait for ever for the old one's volume, or write to it at the same time.
  if (state !== null)
    return {
      id,
      what: say`Likely cause: a rollout of ${traits.name} stops all old pods before a new one is ready. ${state}`,
      advice: joinSentences(
        say`Keep that strategy, and plan for the downtime.`,
        offerLimit(failure),
      ),
      patch: "",
    };
  return {
    id,
    what: say`Likely cause: a rollout of ${traits.name} stops all old pods before a new one is ready.`,
    advice: say`If two versions may run at once, use RollingUpdate with maxUnavailable: 0.`,
    patch: rolloutPatch(traits),
  };
}

function findOneNode({ traits, type }: Failure): Cause | null {
  const id = "one-node";
  const node = findSharedNode(traits);
  const { name, placement } = traits;
  const isHeld = placement !== "any" && placement !== "spread";
  // A drain moves pods that are only together by chance.
  if (node === null || !(type === "node" || (type === "eviction" && isHeld))) return null;
  if (mayBeBoundToNode(traits))
    return {
      id,
      what: say`Likely cause: all replicas of ${name} ran on one node, ${node}.`,
      advice: say`Check that their data can follow them before you spread them.`,
      patch: "",
    };
  const explanation = isHeld
    ? {
        what: say`Likely cause: ${placement} keeps all replicas of ${name} on one node, ${node}.`,
        advice: say`Remove ${placement}, and spread the replicas over the nodes.`,
      }
    : {
        what: say`Likely cause: all replicas of ${name} ran on one node, ${node}.`,
        advice: say`Spread each version over the nodes.`,
      };
  return { id, ...explanation, patch: spreadPatch(traits) };
}

/**
 * Blames the lost node if it ran most of a StatefulSet's pods. The others may stay ready, and still
 * refuse to serve.
 */
export function explainLostQuorum({ traits, requests, lostNodes }: Failure): readonly Cause[] {
  const { name, kind, pods } = traits;
  const lost = pods.filter(({ node }) => lostNodes.includes(node)).length;
  if (kind !== "StatefulSet" || requests.length === 0 || !breaksQuorum(lost, pods.length))
    return [];
  return [
    {
      id: "majority-lost",
      what: say`Likely cause: the lost node ran ${lost} of the ${pods.length} pods of ${name}, so no majority was left.`,
      advice: say`If it needs a quorum, its members must span three nodes; --config can add a worker.`,
      patch: "",
    },
  ];
}

function findNoBudget({ traits, type }: Failure): Cause | null {
  if (type !== "eviction" || findSharedNode(traits) === null || traits.budgets.length > 0)
    return null;
  return {
    id: "no-budget",
    what: say`Likely cause: all replicas of ${traits.name} ran on one node, and no budget kept the drain from evicting them together.`,
    advice: say`Add a PodDisruptionBudget.`,
    patch: newBudget(traits),
  };
}

function findSharedNode({ pods }: WorkloadTraits): string | null {
  const [first] = pods;
  return pods.length > 1 && pods.every(({ node }) => node === first?.node)
    ? (first?.node ?? null)
    : null;
}

/** Blames the scheduler's refusal of a new pod, unless other pods served while it waited. */
function findUnschedulable({ traits, history, outages, isStuck }: Failure): Cause | null {
  const didHarm = history.some(
    ({ reason, state, atMs, untilMs }) =>
      reason === "Unschedulable" &&
      state === "starting" &&
      (isStuck || !Number.isFinite(untilMs) || overlapMs(outages, atMs, untilMs) > LAG_MS),
  );
  if (!didHarm) return null;
  return {
    id: "unschedulable",
    what: say`Likely cause: no node could take a new pod of ${traits.name}.`,
    advice: say`Check its resource requests, placement rules and volumes.`,
    patch: "",
  };
}
