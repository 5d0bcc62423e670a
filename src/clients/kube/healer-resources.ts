// Healers configured through custom resources, and how to read their timing from those objects.

import { type AnyObject, objectsAt, textAt, valueAt } from "../../core/kube/api-signs.ts";
import type { Healer } from "../../core/target/precautions.ts";
import { type Message, say } from "../../text/say.ts";
import { parseDuration } from "../../util/duration.ts";

/** A resource type, and a function that maps an object to its healer (null if it is paused or does not heal). */
export interface HealerResource {
  readonly group: string;
  readonly resource: string;
  readonly healerOf: (object: AnyObject) => Healer | null;
}

const PAUSED = "cluster.x-k8s.io/paused";

export const HEALER_RESOURCES: readonly HealerResource[] = [
  // Cluster API's, and OpenShift's derivative of it.
  ...["cluster.x-k8s.io", "machine.openshift.io"].map((group) => ({
    group,
    resource: "machinehealthchecks",
    healerOf: machineHealthCheck,
  })),
  { group: "remediation.medik8s.io", resource: "nodehealthchecks", healerOf: nodeHealthCheck },
  { group: "karpenter.sh", resource: "nodepools", healerOf: nodePool },
  { group: "upgrade.cattle.io", resource: "plans", healerOf: upgradePlan },
  { group: "argoproj.io", resource: "applications", healerOf: argoApplication },
  { group: "kustomize.toolkit.fluxcd.io", resource: "kustomizations", healerOf: fluxKustomization },
];

function machineHealthCheck(object: AnyObject): Healer | null {
  if (valueAt(object, "metadata", "annotations", PAUSED) !== undefined) return null;
  const group = textAt(object, "apiVersion").split("/")[0];
  const resource = group === undefined || group === "" ? "machinehealthchecks" : `machinehealthchecks.${group}`;
  return {
    name: `MachineHealthCheck ${nameOf(object)}`,
    actsOn: "silent-node",
    actsAfterMs: shortest([
      ...objectsAt(object, "spec", "unhealthyConditions").map((each) => parseDuration(textAt(each, "timeout"))),
      // Since v1beta2.
      ...objectsAt(object, "spec", "checks", "unhealthyNodeConditions").map((each) => secondsOf(valueAt(each, "timeoutSeconds"))),
    ]),
    deletes: true,
    pause: say`run \`${`kubectl ${placeOf(object)}annotate ${resource} ${textAt(object, "metadata", "name")} ${PAUSED}=""`}\``,
  };
}

function nodeHealthCheck(object: AnyObject): Healer | null {
  const requests = valueAt(object, "spec", "pauseRequests");
  if (Array.isArray(requests) && requests.length > 0) return null;
  const templates = [valueAt(object, "spec", "remediationTemplate"), ...objectsAt(object, "spec", "escalatingRemediations")];
  return {
    name: `NodeHealthCheck ${nameOf(object)}`,
    actsOn: "silent-node",
    actsAfterMs: shortest(objectsAt(object, "spec", "unhealthyConditions").map((each) => parseDuration(textAt(each, "duration")))),
    // Other remediations only restart the node.
    deletes: JSON.stringify(templates).includes("MachineDeletion"),
    pause: patch(object, "nodehealthchecks.remediation.medik8s.io", { pauseRequests: ["disaster drill"] }),
  };
}

function nodePool(object: AnyObject): Healer | null {
  const budgets = objectsAt(object, "spec", "disruption", "budgets");
  const after = textAt(object, "spec", "disruption", "consolidateAfter");
  const closed = budgets.some(
    (each) => /^0%?$/.test(textAt(each, "nodes")) && each["schedule"] === undefined && each["reasons"] === undefined,
  );
  if (closed || after === "Never") return null;
  return {
    name: say`Karpenter, which removes nodes of pool "${textAt(object, "metadata", "name")}" once they are drained`,
    actsOn: "drained-node",
    actsAfterMs: parseDuration(after === "" ? "0s" : after) ?? null,
    deletes: true,
    pause: patch(object, "nodepools.karpenter.sh", { disruption: { budgets: [{ nodes: "0" }] } }),
  };
}

function upgradePlan(object: AnyObject): Healer {
  return {
    name: say`system-upgrade-controller, plan "${textAt(object, "metadata", "name")}"`,
    actsOn: "anything",
    actsAfterMs: null,
    deletes: false,
    pause: say`scale the deployment ${"system-upgrade-controller"} to 0 replicas`,
  };
}

function argoApplication(object: AnyObject): Healer | null {
  if (valueAt(object, "spec", "syncPolicy", "automated", "selfHeal") !== true) return null;
  if (valueAt(object, "spec", "syncPolicy", "automated", "enabled") === false) return null;
  return {
    name: say`Argo CD application "${textAt(object, "metadata", "name")}", which heals itself`,
    actsOn: "changed-workload",
    // argocd-application-controller, --self-heal-timeout-seconds.
    actsAfterMs: 5000,
    deletes: false,
    pause: patch(object, "applications.argoproj.io", { syncPolicy: { automated: { selfHeal: false } } }),
  };
}

function fluxKustomization(object: AnyObject): Healer | null {
  if (valueAt(object, "spec", "suspend") === true) return null;
  return {
    name: `Flux kustomization ${nameOf(object)}`,
    actsOn: "changed-workload",
    actsAfterMs: parseDuration(textAt(object, "spec", "interval")) ?? null,
    deletes: false,
    pause: patch(object, "kustomizations.kustomize.toolkit.fluxcd.io", { suspend: true }),
  };
}

function patch(object: AnyObject, resource: string, spec: object): Message {
  const name = textAt(object, "metadata", "name");
  return say`run \`${`kubectl ${placeOf(object)}patch ${resource} ${name} --type=merge -p '${JSON.stringify({ spec })}'`}\``;
}

function placeOf(object: AnyObject): string {
  const namespace = textAt(object, "metadata", "namespace");
  return namespace === "" ? "" : `-n ${namespace} `;
}

function nameOf(object: AnyObject): string {
  return `"${textAt(object, "metadata", "name")}"`;
}

function secondsOf(value: unknown): number | undefined {
  return typeof value === "number" ? value * 1000 : undefined;
}

/** Null when none can be read. */
function shortest(times: readonly (number | undefined)[]): number | null {
  const known = times.filter((each) => each !== undefined);
  return known.length === 0 ? null : Math.min(...known);
}
