// Fits the advice on a workload's replicas, rollout and placement to the settings that it has, so
// that it names the value to change instead of asking for something that is already there.

import { HOSTNAME, type SpreadRule } from "../../../../core/application/spread-rule.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { CauseId } from "../../core/records.ts";
import type { Cause } from "./cause.ts";
import type { Failure } from "./failure.ts";
import { budgetPatch, keepsApart, rolloutPatch } from "./patches.ts";
import { describeState, mayBeBoundToNode } from "./state.ts";

type Fit = (failure: Failure) => Partial<Cause> | null;

const FITS: Partial<Record<CauseId, Fit>> = {
  "one-replica": fitAutoscaler,
  "rollout-stops-all": fitStrategy,
  "one-node": fitSpread,
  unschedulable: fitRequests,
};

export function fitToSettings(cause: Cause, failure: Failure): Cause {
  return { ...cause, ...FITS[cause.id]?.(failure) };
}

function fitAutoscaler({ traits }: Failure): Partial<Cause> | null {
  const { name, autoscaler, minReplicas = 1 } = traits;
  if (autoscaler === undefined || minReplicas < 2 || describeState(traits) !== null) return null;
  return {
    what: say`Likely cause: ${name} had one replica, although the autoscaler "${autoscaler}" has minReplicas: ${minReplicas}.`,
    advice: say`Remove replicas from its manifest, because each deployment of that overrides the autoscaler.`,
    patch: "",
  };
}

function fitStrategy({ traits, manifest }: Failure): Partial<Cause> | null {
  const { strategy, replicas } = manifest;
  if (strategy === undefined || describeState(traits) !== null) return null;
  const patch = rolloutPatch(manifest);
  if (strategy.isRecreate)
    return {
      patch,
      advice: say`If two versions may run at once, change strategy.type from Recreate to RollingUpdate, with maxUnavailable: 0.`,
    };
  const [unavailable, surge] = [String(strategy.maxUnavailable), String(strategy.maxSurge)];
  return {
    patch,
    advice: isZero(strategy.maxSurge)
      ? say`If two versions may run at once, change maxSurge from ${surge} to 1, and maxUnavailable from ${unavailable} to 0.`
      : say`If two versions may run at once, change maxUnavailable from ${unavailable} to 0, because it covers all of its replicas (${replicas}).`,
  };
}

function isZero(amount: number | string): boolean {
  return amount === 0 || amount === "0%";
}

/** Advises on a rollout that is stuck because no node took its new pod. */
export function adviseOnUnplaced({ strategy }: WorkloadTraits): Text {
  // Only a Deployment that starts the new pod first needs room for an extra one.
  const needsNoRoom = strategy !== undefined && (strategy.isRecreate || isZero(strategy.maxSurge));
  return needsNoRoom
    ? say`It stops an old pod first, so check its resource requests and placement rules, or add a worker with --config.`
    : say`If production has no spare node either, its rollouts hang too: set maxUnavailable: 1 and maxSurge: 0. Otherwise add a worker with --config. If the pod requests more than a node has, lower its requests.`;
}

function fitSpread({ traits }: Failure): Partial<Cause> | null {
  const { spread, placement } = traits;
  if (spread === undefined || mayBeBoundToNode(traits)) return null;
  const change = keepsApart(traits) ? null : describeSpreadChange(spread);
  if (placement === "spread" || placement === "any")
    return {
      advice:
        change ??
        say`Its ${spread.setting} only places new pods, so restart it while all nodes can take pods.`,
    };
  const unpin = say`Remove ${placement}, which overrides its ${spread.setting}.`;
  return { advice: change === null ? unpin : joinSentences(unpin, change) };
}

function describeSpreadChange(rule: SpreadRule): Text {
  const { setting, topologyKey, isRequired, selectsOwnPods, maxSkew = 1 } = rule;
  if (topologyKey !== HOSTNAME)
    return say`Its ${setting} has topologyKey: ${topologyKey}, so add a constraint for ${HOSTNAME}.`;
  if (setting === "podAntiAffinity")
    return say`Its podAntiAffinity is only preferred, so add a topology spread constraint with DoNotSchedule.`;
  if (!selectsOwnPods)
    return say`Make the labelSelector of its topologySpreadConstraints match its own pods.`;
  if (!isRequired)
    return say`In its topologySpreadConstraints, change whenUnsatisfiable from ScheduleAnyway to DoNotSchedule.`;
  return maxSkew > 1
    ? say`In its topologySpreadConstraints, lower maxSkew from ${maxSkew} to 1.`
    : say`Add matchLabelKeys: [pod-template-hash] to its topologySpreadConstraints, so that old pods don't count in a rollout.`;
}

function fitRequests({ diagnoses }: Failure): Partial<Cause> | null {
  const { lacks, containers = [] } = diagnoses.find((each) => each.lacks !== undefined) ?? {};
  if (lacks === undefined) return null;
  const { name, requests } = containers.find((each) => each.requests?.[lacks] !== undefined) ?? {};
  const amount = requests?.[lacks];
  if (name === undefined || amount === undefined) return null;
  return {
    advice: say`Lower resources.requests.${lacks} of container "${name}" (now ${amount}), or add a node with room for it.`,
  };
}

/** Blames a budget that let a drain evict all replicas together. */
export function explainLooseBudget({ traits, type, requests }: Failure): readonly Cause[] {
  const { name, budgets, pods, hasOperator } = traits;
  const [budget, ...others] = budgets;
  const isTogether = pods.length > 1 && pods.every(({ node }) => node === pods[0]?.node);
  const wasDown = type === "eviction" && requests.some((request) => request.pods === "none");
  if (!wasDown || !isTogether || budget?.allowsAll !== true || others.length > 0) return [];
  return [
    {
      id: "no-budget",
      what: say`Likely cause: the budget "${budget.name}" of ${name} lets a drain evict all replicas together (${budget.setting}).`,
      advice: say`Set maxUnavailable: 1 instead.`,
      patch: hasOperator === true ? "" : budgetPatch(traits, budget.name),
    },
  ];
}
