// Reads the settings of a workload that decide whether its requests survive a fault.

import { budgetNeed } from "../kube/eviction/budgets.ts";
import { selectorMatches } from "../kube/label-selector.ts";
import type {
  Container,
  KubeObject,
  LabelSelector,
  Pod,
  PodDisruptionBudget,
  Workload,
} from "../kube/objects.ts";
import { findWorkloadOwner, ownerKind } from "../kube/pod-owner.ts";
import { type FoundWorkload, readWorkloadStatus } from "../kube/workload-status.ts";
import { readContainerSettings } from "./container-settings.ts";
import { HOSTNAME, readSpreadRule } from "./spread-rule.ts";
import { findStateSign, hasOperator, runsKnownStore } from "./state-sign.ts";
import type { WorkloadTraits } from "./workload-traits.ts";
import { type AppWorkload, findServingContainer } from "./workloads.ts";

const KINDS = { deployments: "Deployment", statefulsets: "StatefulSet", daemonsets: "DaemonSet" };
const DEFAULT_GRACE_S = 30;
const MAX_PODS = 50;

export interface Autoscaler extends KubeObject {
  readonly spec?: {
    readonly minReplicas?: number;
    readonly scaleTargetRef?: { readonly kind?: string; readonly name?: string };
  };
}

export function readTraits(
  workload: AppWorkload,
  budgets: readonly PodDisruptionBudget[],
  autoscalers: readonly Autoscaler[] = [],
): WorkloadTraits {
  const { name, controller, pods } = workload;
  const [pod] = pods;
  const replicas =
    controller === undefined
      ? pods.length
      : readWorkloadStatus(controller.kind, controller.object).desired;
  const own = budgets.filter(
    ({ metadata, spec }) =>
      metadata.namespace === pod?.metadata.namespace &&
      selectorMatches(spec?.selector, pod?.metadata.labels),
  );
  const kind = controller === undefined ? findOwnerKind(pod) : KINDS[controller.kind];
  const autoscaler = autoscalers.find(
    ({ metadata, spec: { scaleTargetRef: target } = {} }) =>
      target?.kind === kind && `${metadata.namespace}/${target.name}` === name,
  );
  return {
    name,
    kind,
    replicas,
    ...(autoscaler && {
      autoscaler: autoscaler.metadata.name,
      minReplicas: autoscaler.spec?.minReplicas ?? 1,
    }),
    stateSign: findStateSign(workload),
    ...(runsKnownStore(workload) && { isStore: true }),
    hasOperator: (controller === undefined ? pods : [controller.object]).some(hasOperator),
    services: workload.services.map(({ metadata }) => metadata.name),
    servicesWithUnready: workload.services
      .filter(({ spec }) => spec?.publishNotReadyAddresses === true)
      .map(({ metadata }) => metadata.name),
    labels: selectorLabels(controller?.object.spec?.selector, pod?.metadata.labels),
    pods: pods
      .slice(0, MAX_PODS)
      .map(({ metadata, spec }) => ({ name: metadata.name, node: spec?.nodeName ?? "" })),
    ...readPodSettings(workload),
    rolloutStopsAll: controller !== undefined && rolloutStopsAll(controller, replicas),
    ...(controller && surgesExplicitly(controller) && { surges: true }),
    ...(controller && readRules(controller)),
    placement: readPlacement(controller?.object),
    budgets: own.map((budget) => ({
      name: budget.metadata.name,
      setting: describeBudget(budget),
      blocks: budgetNeed(budget, replicas).needed >= replicas,
      ...(budgetNeed(budget, replicas).needed === 0 && { allowsAll: true }),
    })),
  };
}

/**
 * Reads the settings of a workload's pods. The template comes first, because the ready pods of a
 * stuck rollout are those of the release before.
 */
function readPodSettings(workload: AppWorkload) {
  const { container: running, port } = findServingContainer(workload);
  const declared: Pod["spec"] = workload.controller?.object.spec?.template?.spec;
  const actual = workload.pods[0]?.spec;
  const template = declared?.containers?.find(({ name }) => name === running.name);
  // A webhook may have added a probe or a hook to the pod.
  const container = { ...running, ...template };
  return {
    container: container.name ?? "",
    port,
    containers: readContainerSettings(declared?.containers === undefined ? actual : declared),
    hasReadinessProbe: container.readinessProbe !== undefined,
    ...readPreStop(container),
    gracePeriodS:
      declared?.terminationGracePeriodSeconds ??
      actual?.terminationGracePeriodSeconds ??
      DEFAULT_GRACE_S,
  };
}

function readRules({ kind, object }: FoundWorkload): Pick<WorkloadTraits, "strategy" | "spread"> {
  const { type, rollingUpdate } = object.spec?.strategy ?? {};
  const { maxUnavailable = "25%", maxSurge = "25%" } = rollingUpdate ?? {};
  const spread = readSpreadRule(object.spec?.template);
  return {
    ...(kind === "deployments" && {
      strategy: { isRecreate: type === "Recreate", maxUnavailable, maxSurge },
    }),
    ...(spread && { spread }),
  };
}

function findOwnerKind(pod: Pod | undefined): string {
  if (pod === undefined) return "Pod";
  return findWorkloadOwner(pod).kind === "Rollout" ? "Rollout" : (ownerKind(pod) ?? "Pod");
}

function readPreStop({ lifecycle }: Container): Pick<WorkloadTraits, "hasPreStop" | "preStopS"> {
  if (lifecycle?.preStop === undefined) return { hasPreStop: false };
  const { sleep, exec } = lifecycle.preStop;
  const inCommand = /^(?:\S*sh(?: -\w+)+\s+)?(?:exec )?\S*sleep (\d+)s?\b/.exec(
    exec?.command?.join(" ") ?? "",
  )?.[1];
  const preStopS = sleep?.seconds ?? Number(inCommand);
  return { hasPreStop: preStopS !== 0, ...(preStopS > 0 && { preStopS }) };
}

function selectorLabels(
  selector: LabelSelector | undefined,
  labels: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const keys = new Set(selector?.matchExpressions?.map(({ key }) => key));
  const byExpression = Object.entries(labels).filter(([key]) => keys.has(key));
  return { ...selector?.matchLabels, ...Object.fromEntries(byExpression) };
}

/** Whether a Deployment's rollout may stop its last pod before a new one is ready. */
function rolloutStopsAll({ kind, object }: FoundWorkload, replicas: number): boolean {
  if (kind !== "deployments") return false;
  const { type, rollingUpdate } = object.spec?.strategy ?? {};
  const { maxUnavailable = "25%" } = rollingUpdate ?? {};
  const unavailable =
    typeof maxUnavailable === "number"
      ? maxUnavailable
      : Math.floor((Number.parseInt(maxUnavailable, 10) * replicas) / 100);
  const cannotSurge = [0, "0%"].includes(rollingUpdate?.maxSurge ?? "25%");
  return type === "Recreate" || Math.max(unavailable, cannotSurge ? 1 : 0) >= replicas;
}

/** Whether a Deployment's strategy says in so many words that an extra pod may run. */
function surgesExplicitly({ object }: FoundWorkload): boolean {
  return ![undefined, 0, "0%"].includes(object.spec?.strategy?.rollingUpdate?.maxSurge);
}

function readPlacement(workload: Workload | undefined): WorkloadTraits["placement"] {
  const {
    nodeName,
    nodeSelector = {},
    affinity = {},
    topologySpreadConstraints = [],
  } = workload?.spec?.template?.spec ?? {};
  if (nodeName !== undefined) return "nodeName";
  if (HOSTNAME in nodeSelector) return "nodeSelector";
  if (affinity.podAffinity !== undefined) return "podAffinity";
  return topologySpreadConstraints.length > 0 || affinity.podAntiAffinity !== undefined
    ? "spread"
    : "any";
}

function describeBudget({ spec }: PodDisruptionBudget): string {
  return spec?.maxUnavailable === undefined
    ? `minAvailable: ${spec?.minAvailable ?? 0}`
    : `maxUnavailable: ${spec.maxUnavailable}`;
}
