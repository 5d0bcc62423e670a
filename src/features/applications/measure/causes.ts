// The settings of a workload that can explain its failure in one kind of fault.

import type { Disruption } from "../../../core/application/disruption.ts";
import type { WorkloadTraits } from "../../../core/application/workload-traits.ts";
import { say, type Text } from "../../../text/say.ts";
import type { CauseId, LikelyCause } from "../core/records.ts";
import {
  autoscalerPatch,
  budgetPatch,
  drainTimePatch,
  MIN_GRACE_S,
  newBudget,
  PRE_STOP_S,
  readinessPatch,
  replicasPatch,
  rolloutPatch,
  spreadPatch,
} from "./patches.ts";

export interface Failure {
  readonly traits: WorkloadTraits;
  readonly type: Disruption["type"];
  /** The path that the probe asked; null for a bare connection. */
  readonly path: string | null;
  readonly hasFailedRequests: boolean;
  /** Its pods could not be evicted or replaced. */
  readonly isStuck: boolean;
}

type Found = Pick<LikelyCause<Text>, "text" | "patch"> | null;

interface Rule {
  readonly id: CauseId;
  readonly appliesTo: readonly Disruption["type"][];
  readonly find: (failure: Failure) => Found;
}

/** Those that take all pods away come first. */
const RULES: readonly Rule[] = [
  { id: "blocking-budget", appliesTo: ["eviction"], find: findBlockingBudget },
  { id: "one-replica", appliesTo: ["restart", "crash", "eviction", "node"], find: findOneReplica },
  { id: "rollout-stops-all", appliesTo: ["restart"], find: findStoppingRollout },
  { id: "one-node", appliesTo: ["node", "eviction"], find: findOneNode },
  { id: "no-budget", appliesTo: ["eviction"], find: findNoBudget },
  { id: "no-readiness-probe", appliesTo: ["restart", "crash", "eviction"], find: findNoReadiness },
  { id: "no-time-to-drain", appliesTo: ["restart", "eviction"], find: findNoTimeToDrain },
];

export function listLikelyCauses(failure: Failure): readonly LikelyCause<Text>[] {
  return RULES.filter(({ appliesTo }) => appliesTo.includes(failure.type)).flatMap(
    ({ id, find }) => {
      const found = find(failure);
      return found === null ? [] : [{ id, ...found }];
    },
  );
}

function findBlockingBudget({ traits, isStuck }: Failure): Found {
  const budget = traits.budgets.find(({ blocks }) => blocks);
  if (!isStuck || budget === undefined) return null;
  return {
    text: say`Likely cause: the budget "${budget.name}" of ${traits.name} allows no eviction (${budget.setting}). Set maxUnavailable: 1 instead.`,
    patch: budgetPatch(traits, budget.name),
  };
}

function findOneReplica({ traits, type, hasFailedRequests }: Failure): Found {
  // More replicas don't free a stuck rollout.
  if (type === "restart" && !hasFailedRequests) return null;
  // A Deployment starts the new pod before it stops the old one.
  const isSurged = type === "restart" && traits.kind === "Deployment";
  if (traits.replicas !== 1 || traits.kind === "DaemonSet" || isSurged) return null;
  // A second replica would get another volume, and serve other data.
  if (traits.hasVolumeClaim === true)
    return {
      text: say`Likely cause: ${traits.name} has one replica, with data on a volume. Replicate the data before you add another, or leave the workload out with --set workloads=all,-${traits.name}.`,
      patch: "",
    };
  const isPinned = traits.placement === "nodeName" || traits.placement === "nodeSelector";
  // A second replica would share the node.
  if (isPinned && (type === "node" || type === "eviction"))
    return {
      text: say`Likely cause: ${traits.name} has one replica, which ${traits.placement} keeps on one node. Remove that setting, and run at least two.`,
      patch: traits.autoscaler === undefined ? replicasPatch(traits) : "",
    };
  if (traits.autoscaler !== undefined)
    return {
      text: say`Likely cause: the autoscaler "${traits.autoscaler}" runs one replica of ${traits.name}. Raise minReplicas to 2.`,
      patch: autoscalerPatch(traits, traits.autoscaler),
    };
  return {
    text: say`Likely cause: ${traits.name} has one replica. Run at least two replicas; if it is a database for tests, leave it out with --set workloads=all,-${traits.name}.`,
    patch: replicasPatch(traits),
  };
}

function findStoppingRollout({ traits, hasFailedRequests }: Failure): Found {
  if (!traits.rolloutStopsAll || !hasFailedRequests) return null;
  // A new pod may wait for ever for the volume that the old one holds.
  if (traits.hasVolumeClaim === true)
    return {
      text: say`Likely cause: a rollout of ${traits.name} stops all old pods before a new one is ready. Make sure that two pods can share its volume before you use RollingUpdate.`,
      patch: "",
    };
  return {
    text: say`Likely cause: a rollout of ${traits.name} stops all old pods before a new one is ready. Use RollingUpdate with maxUnavailable: 0.`,
    patch: rolloutPatch(traits),
  };
}

function findOneNode({ traits, type }: Failure): Found {
  const node = findSharedNode(traits);
  const { name, placement } = traits;
  const isHeld = placement !== "any" && placement !== "spread";
  // A drain moves pods that are only together by chance.
  if (node === null || (type === "eviction" && !isHeld)) return null;
  const text = isHeld
    ? say`Likely cause: ${placement} keeps all replicas of ${name} on one node, ${node}. Remove it, and spread them over the nodes.`
    : say`Likely cause: all replicas of ${name} ran on one node, ${node}. Spread each version over the nodes.`;
  return { text, patch: spreadPatch(traits) };
}

function findNoBudget({ traits, hasFailedRequests }: Failure): Found {
  if (findSharedNode(traits) === null || traits.budgets.length > 0 || !hasFailedRequests)
    return null;
  return {
    text: say`Likely cause: all replicas of ${traits.name} ran on one node, and no budget kept the drain from evicting them together. Add a PodDisruptionBudget.`,
    patch: newBudget(traits),
  };
}

function findSharedNode({ pods }: WorkloadTraits): string | null {
  const [first] = pods;
  return pods.length > 1 && pods.every(({ node }) => node === first?.node)
    ? (first?.node ?? null)
    : null;
}

function findNoReadiness({ traits, path, hasFailedRequests }: Failure): Found {
  if (traits.hasReadinessProbe || !hasFailedRequests) return null;
  return {
    text: say`Likely cause: ${traits.name} has no readiness probe, so new pods get requests before they can answer. Add one to container "${traits.container}".`,
    patch: readinessPatch(traits, path),
  };
}

function findNoTimeToDrain({ traits, hasFailedRequests }: Failure): Found {
  const { name, container, hasPreStop, gracePeriodS } = traits;
  if (!hasFailedRequests || (hasPreStop && gracePeriodS >= PRE_STOP_S)) return null;
  const text = hasPreStop
    ? say`Likely cause: ${name} has no time to drain, because its pods are killed after ${gracePeriodS} s. Raise terminationGracePeriodSeconds to ${MIN_GRACE_S}.`
    : say`Likely cause: ${name} has no time to drain, so it stops while nodes still send it requests. Let container "${container}" wait ${PRE_STOP_S} s in a preStop hook.`;
  return { text, patch: drainTimePatch(traits) };
}
