// Builds the patches that a report proposes for a failed workload, from its settings (`traits`).
// They are YAML that `kubectl patch` and Kustomize take as it is.

import type { ContainerSettings } from "../../../../core/application/container-settings.ts";
import { withoutKind } from "../../../../core/application/selection.ts";
import { HOSTNAME } from "../../../../core/application/spread-rule.ts";
import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";

/** Enough for every node to learn that a pod is leaving. */
export const PRE_STOP_S = 5;
const MIN_GRACE_S = 30;

/** Runs two replicas, spread over the nodes. */
export function replicasPatch(traits: WorkloadTraits): string {
  const spread = traits.placement === "spread" ? [] : inPod(spreadLines(traits));
  return patchWorkload(traits, ["replicas: 2", ...spread]);
}

/** Raises an autoscaler's minimum to two replicas. */
export function autoscalerPatch({ name }: WorkloadTraits, autoscaler: string): string {
  const [namespace] = name.split("/");
  return toDocument("autoscaling/v2", "HorizontalPodAutoscaler", `${namespace}/${autoscaler}`, [
    "minReplicas: 2",
  ]);
}

/** Makes a rollout start each new pod before it stops an old one. */
export function rolloutPatch(traits: WorkloadTraits): string {
  const { isRecreate = true, maxSurge = 0 } = traits.strategy ?? {};
  const canSurge = !isRecreate && maxSurge !== 0 && maxSurge !== "0%";
  return patchWorkload(traits, [
    "strategy:",
    ...(isRecreate ? ["  type: RollingUpdate"] : []),
    `  rollingUpdate: { maxUnavailable: 0${canSurge ? "" : ", maxSurge: 1"} }`,
  ]);
}

/** Spreads the replicas over the nodes, and removes what pins them to one. */
export function spreadPatch(traits: WorkloadTraits): string {
  return patchWorkload(traits, inPod(spreadLines(traits)));
}

const REMOVE_PIN: Readonly<Record<WorkloadTraits["placement"], readonly string[]>> = {
  nodeName: ["nodeName: null"],
  nodeSelector: ["nodeSelector: { kubernetes.io/hostname: null }"],
  podAffinity: ["affinity: { podAffinity: null }"],
  spread: [],
  any: [],
};

/** Whether a workload has a rule that puts each new pod on another node, if one can take it. */
export function keepsApart({ kind, spread }: WorkloadTraits): boolean {
  if (spread?.topologyKey !== HOSTNAME || !spread.isRequired || !spread.selectsOwnPods)
    return false;
  return (
    spread.setting === "podAntiAffinity" ||
    (spread.maxSkew === 1 && (spread.isByVersion === true || kind !== "Deployment"))
  );
}

function spreadLines(traits: WorkloadTraits): readonly string[] {
  const { kind, labels, placement, spread } = traits;
  // A patch would merge its labels with the wrong ones of such a constraint.
  const isMisaimed = spread?.topologyKey === HOSTNAME && !spread.selectsOwnPods;
  if (keepsApart(traits) || isMisaimed) return REMOVE_PIN[placement];
  return [
    ...REMOVE_PIN[placement],
    "topologySpreadConstraints:",
    `  - topologyKey: ${HOSTNAME}`,
    "    maxSkew: 1",
    "    whenUnsatisfiable: DoNotSchedule",
    // Otherwise a lost, drained or control plane node counts as empty, and blocks new pods.
    "    nodeTaintsPolicy: Honor",
    ...(kind === "Deployment" ? ["    matchLabelKeys: [pod-template-hash]"] : []),
    "    labelSelector:",
    ...indent(matchLabels(labels), 3),
  ];
}

/** Adds a readiness probe for `path`, or for the port if that is null. */
export function readinessPatch(traits: WorkloadTraits, path: string | null): string {
  const check =
    path === null
      ? `tcpSocket: { port: ${traits.port} }`
      : `httpGet: { path: ${JSON.stringify(path)}, port: ${traits.port} }`;
  const probe = ["readinessProbe:", `  ${check}`, "  periodSeconds: 2"];
  return patchWorkload(traits, inPod(inContainer(traits, probe)));
}

/** Makes a readiness probe that only opens a port ask for `path` instead. */
export function pagePatch(traits: WorkloadTraits, path: string): string {
  const check = `httpGet: { path: ${JSON.stringify(path)}, port: ${traits.port} }`;
  const probe = ["readinessProbe:", "  tcpSocket: null", `  ${check}`];
  return patchWorkload(traits, inPod(inContainer(traits, probe)));
}

/** Changes any of a workload's containers. Empty without lines. */
export function containerPatch(
  traits: WorkloadTraits,
  { name, isInit }: ContainerSettings,
  lines: readonly string[],
): string {
  const list = isInit === true ? "initContainers" : "containers";
  return patchWorkload(traits, inPod(inContainer({ container: name }, lines, list)));
}

/** The settings of the container that answers a workload's Service, if the journal has them. */
export function findServing({ containers, container }: WorkloadTraits) {
  return containers?.find(({ name }) => name === container);
}

/** Lengthens a preStop sleep, and the grace period if that would be too short for it. */
export function sleepPatch(traits: WorkloadTraits, sleepS: number): string {
  const graceS = graceForSleepS(traits, sleepS);
  const grace = graceS === null ? [] : [`terminationGracePeriodSeconds: ${graceS}`];
  return patchWorkload(traits, inPod([...grace, ...inContainer(traits, sleepLines(sleepS))]));
}

/** The grace period that a sleep needs. Null if the present one leaves time to stop after it. */
export function graceForSleepS({ gracePeriodS }: WorkloadTraits, sleepS: number): number | null {
  return gracePeriodS >= sleepS + PRE_STOP_S ? null : sleepS + MIN_GRACE_S;
}

function sleepLines(seconds: number): readonly string[] {
  return ["lifecycle:", `  preStop: { sleep: { seconds: ${seconds} } }`];
}

/** Adds a preStop hook and a grace period for it, whichever is missing. */
export function drainTimePatch(traits: WorkloadTraits): string {
  const grace =
    traits.gracePeriodS >= 2 * PRE_STOP_S
      ? []
      : [`terminationGracePeriodSeconds: ${longerGraceS(traits)}`];
  // A command that sleeps 0 s is a hook too, and a hook can't have two actions.
  const hasHook = traits.hasPreStop || (findServing(traits)?.hook ?? "sleep") !== "sleep";
  const hook = hasHook ? [] : sleepLines(PRE_STOP_S);
  return patchWorkload(traits, inPod([...grace, ...inContainer(traits, hook)]));
}

/** Lengthens the grace period. */
export function gracePatch(traits: WorkloadTraits): string {
  return patchWorkload(traits, inPod([`terminationGracePeriodSeconds: ${longerGraceS(traits)}`]));
}

/** The grace period to propose: twice the present one or the hook, and at least Kubernetes' default. */
export function longerGraceS({ gracePeriodS, preStopS = 0 }: WorkloadTraits): number {
  return Math.max(MIN_GRACE_S, 2 * gracePeriodS, 2 * preStopS);
}

/** Lets a disruption budget allow one eviction. */
export function budgetPatch({ name }: WorkloadTraits, budget: string): string {
  const [namespace] = name.split("/");
  return toDocument("policy/v1", "PodDisruptionBudget", `${namespace}/${budget}`, [
    "minAvailable: null",
    "maxUnavailable: 1",
  ]);
}

/** Writes a disruption budget that allows one eviction. Empty for pods without labels. */
export function newBudget({ name, labels }: WorkloadTraits): string {
  // An empty selector would cover every pod of the namespace.
  if (Object.keys(labels).length === 0) return "";
  return toDocument("policy/v1", "PodDisruptionBudget", name, [
    "maxUnavailable: 1",
    "selector:",
    ...indent(matchLabels(labels)),
  ]);
}

function matchLabels(labels: WorkloadTraits["labels"]): readonly string[] {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
  return ["matchLabels:", ...indent(pairs)];
}

function inContainer(
  { container }: Pick<WorkloadTraits, "container">,
  lines: readonly string[],
  list = "containers",
): readonly string[] {
  if (lines.length === 0) return [];
  return [`${list}:`, `  - name: ${quoteName(container)}`, ...indent(lines, 2)];
}

function inPod(lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ["template:", "  spec:", ...indent(lines, 2)];
}

/**
 * Wraps lines of a workload's `spec` in a patch. Empty for an operator's pods, whose settings have
 * other names, and if there is nothing to change.
 */
function patchWorkload(
  { kind, name, hasOperator }: WorkloadTraits,
  spec: readonly string[],
): string {
  const isOwn = hasOperator !== true && ["Deployment", "StatefulSet", "DaemonSet"].includes(kind);
  return isOwn && spec.length > 0 ? toDocument("apps/v1", kind, withoutKind(name), spec) : "";
}

function toDocument(
  apiVersion: string,
  kind: string,
  fullName: string,
  spec: readonly string[],
): string {
  const [namespace, name] = fullName.split("/").map(quoteName);
  return [
    `apiVersion: ${apiVersion}`,
    `kind: ${kind}`,
    `metadata: { name: ${name}, namespace: ${namespace} }`,
    "spec:",
    ...indent(spec),
  ].join("\n");
}

/** Quotes a name that YAML would read as a number or a boolean. */
function quoteName(name: string): string {
  return /^(?:\d.*|y|n|yes|no|on|off|true|false|null)$/.test(name) ? `"${name}"` : name;
}

function indent(lines: readonly string[], levels = 1): readonly string[] {
  return lines.map((line) => "  ".repeat(levels) + line);
}
