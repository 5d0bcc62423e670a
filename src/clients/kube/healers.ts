// Finds, through the API alone, the controllers that would intervene during an outage. A healer
// that replaces an unresponsive machine also destroys the undo on it.

import {
  type AnyObject,
  type ApiFacts,
  getObjects,
  getPath,
  getString,
  listAny,
  listInPages,
  type RawKube,
  readDiscovery,
} from "../../core/kube/api-signs.ts";
import type { Permission } from "../../core/kube/permission.ts";
import type { Healer } from "../../core/target/precautions.ts";
import { type Message, say } from "../../text/say.ts";
import { parseDuration } from "../../util/duration.ts";
import { flagValue } from "../../util/os/flags.ts";
import { HEALER_RESOURCES } from "./healer-resources.ts";

const MINUTE_MS = 60_000;

/** Permissions that `findHealers` needs. Those for add-ons that are not installed go unused. */
export const HEALER_PERMISSIONS: readonly Permission[] = [
  ...["/version", "/apis"].map(
    (on): Permission => ({
      verbs: ["get"],
      on: on as "/version",
      purpose: say`detect the cluster's Kubernetes distribution`,
    }),
  ),
  { verbs: ["list"], on: "nodes", purpose: say`detect node auto-repair` },
  { verbs: ["list"], on: "daemonsets", purpose: say`find kured, which reboots nodes` },
  { verbs: ["list"], on: "deployments", purpose: say`find a cluster autoscaler` },
  ...HEALER_RESOURCES.map(
    ({ group, resource }): Permission => ({
      verbs: ["list"],
      on: `${resource}.${group}`,
      purpose: say`find controllers that could interfere with a drill`,
      forNodeFaults: true,
    }),
  ),
];

/**
 * Lists all unpaused healers visible in the API. A resource that may not be read is reported as a
 * healer with unknown timing. Throws if the API does not answer.
 */
export async function findHealers(kube: RawKube, signal: AbortSignal): Promise<readonly Healer[]> {
  const [discovery, nodes] = await Promise.all([
    readDiscovery(kube, signal),
    // Each pool can have its own repair, so no sample will do.
    listInPages(kube, "/api/v1/nodes", signal),
  ]);
  const signs = { ...discovery, nodes: nodes ?? [] };
  const [declared, rebooters, scalers] = await Promise.all([
    Promise.all(
      HEALER_RESOURCES.filter(({ group }) => signs.groups.has(group)).map(
        async ({ group, resource, healerOf, atWorst }) => {
          const path = `/apis/${group}/${signs.groups.get(group)}/${resource}`;
          const objects = await listAny(kube, path, signal);
          const active = objects?.flatMap((object) => healerOf(object) ?? []);
          return {
            healers: active ?? [{ ...unknownHealer(`${resource}.${group}`), ...atWorst }],
            // A paused one counts too, or pausing it would only raise the suspicion of another.
            checksMachines: resource === "machinehealthchecks" && (objects?.length ?? 0) > 0,
          };
        },
      ),
    ),
    kured(kube, signal),
    autoscalers(kube, signs, signal),
  ]);
  const hasMachineCheck = declared.some(({ checksMachines }) => checksMachines);
  return [
    ...declared.flatMap(({ healers }) => healers),
    ...(nodes === null ? [unknownHealer("nodes")] : []),
    ...rebooters,
    ...scalers,
    ...scalingGroups(signs),
    ...externalHealers(signs, hasMachineCheck),
  ].toSorted((a, b) => (a.actsAfterMs ?? 0) - (b.actsAfterMs ?? 0));
}

async function autoscalers(
  kube: RawKube,
  { nodes }: ApiFacts,
  signal: AbortSignal,
): Promise<readonly Healer[]> {
  const deployments = await listInPages(kube, "/apis/apps/v1/deployments", signal);
  // Every cluster has Deployments, so a refused list is no sign of something that deletes nodes.
  if (deployments === null) return [{ ...unknownHealer("deployments"), deletes: false }];
  return [...clusterAutoscaler(deployments), ...karpenterRepair(deployments, nodes.some(isOnAws))];
}

function unknownHealer(resource: string): Healer {
  return {
    name: say`any controller that manages ${resource}`,
    actsOn: "anything",
    actsAfterMs: null,
    deletes: true,
    pause: say`allow the verb "list" on "${resource}", so that Firedrill can check those resources`,
  };
}

/**
 * Healers with no object in this cluster: cloud auto-repair, and health checks in a management
 * cluster.
 */
function externalHealers(
  { gitVersion, groups, nodes }: ApiFacts,
  hasMachineCheck: boolean,
): readonly Healer[] {
  const hasLabel = (label: string, value?: string): boolean =>
    nodes.some((node) => {
      const found = getPath(node, "metadata", "labels", label);
      return value === undefined ? found !== undefined : found === value;
    });
  const repair = (cloud: string, minutes: number, pause: Message): Healer => ({
    name: say`${cloud} node auto-repair`,
    actsOn: "silent-node",
    actsAfterMs: minutes * MINUTE_MS,
    deletes: true,
    pause,
  });
  const optionalRepair: typeof repair = (...given) => ({ ...repair(...given), isAssumed: true });
  const isAutoMode = hasLabel("eks.amazonaws.com/compute-type", "auto");
  const managed = nodes.some(
    (node) => getString(node, "metadata", "annotations", "cluster.x-k8s.io/machine") !== "",
  );
  return [
    ...(gitVersion.includes("-gke.")
      ? [
          optionalRepair(
            "GKE",
            10,
            say`run \`${"gcloud container node-pools update POOL --cluster CLUSTER --no-enable-autorepair"}\` for each node pool`,
          ),
        ]
      : []),
    ...(isAutoMode
      ? [
          repair(
            "EKS Auto Mode",
            30,
            say`shorten the drill's outage, because node auto-repair cannot be turned off in EKS Auto Mode`,
          ),
        ]
      : []),
    ...(!isAutoMode && gitVersion.includes("-eks-")
      ? [optionalRepair("EKS", 30, say`disable \`nodeRepairConfig\` in each managed node group`)]
      : []),
    ...(hasLabel("kubernetes.azure.com/cluster") || hasLabel("kubernetes.azure.com/role")
      ? [
          repair(
            "AKS",
            // Microsoft's page also names 10, but its repair steps and events say 5.
            5,
            say`shorten the drill's outage, because node auto-repair cannot be turned off`,
          ),
        ]
      : []),
    ...(groups.has("self-node-remediation.medik8s.io")
      ? [
          {
            name: say`self-node-remediation, which reboots a node that is cut off`,
            actsOn: "silent-node" as const,
            actsAfterMs: MINUTE_MS,
            deletes: false,
            pause: say`block only the node's traffic to the control plane, so that the node can still reach other workers`,
          },
        ]
      : []),
    ...(managed && !hasMachineCheck
      ? [
          {
            name: say`a MachineHealthCheck in the management cluster`,
            actsOn: "silent-node" as const,
            actsAfterMs: null,
            deletes: true,
            pause: say`ask the management cluster's owner to annotate the machines with cluster.x-k8s.io/skip-remediation`,
          },
        ]
      : []),
  ];
}

/** A group replaces a stopped instance, and can be set to replace one that a balancer finds down. */
function scalingGroups({ nodes }: ApiFacts): readonly Healer[] {
  const mayBeInGroup = (node: AnyObject): boolean =>
    isOnAws(node) &&
    getString(node, "metadata", "labels", "karpenter.sh/nodepool") === "" &&
    getString(node, "metadata", "labels", "eks.amazonaws.com/compute-type") !== "fargate";
  if (!nodes.some(mayBeInGroup)) return [];
  const command =
    "aws autoscaling suspend-processes --auto-scaling-group-name GROUP --scaling-processes HealthCheck ReplaceUnhealthy";
  return [
    {
      name: say`the health checks of an EC2 Auto Scaling group`,
      actsOn: "failed-machine",
      actsAfterMs: null,
      deletes: true,
      pause: say`run \`${command}\``,
    },
  ];
}

function isOnAws(node: AnyObject): boolean {
  return getString(node, "spec", "providerID").startsWith("aws://");
}

async function kured(kube: RawKube, signal: AbortSignal): Promise<readonly Healer[]> {
  const sets = await listAny(
    kube,
    "/apis/apps/v1/daemonsets?fieldSelector=metadata.name%3Dkured",
    signal,
  );
  if (sets === null) return [{ ...unknownHealer("daemonsets"), deletes: false }];
  return sets.flatMap((set) => {
    const lock = "weave.works/kured-node-lock";
    if (getString(set, "metadata", "annotations", lock).includes('"manual"')) return [];
    const place = getString(set, "metadata", "namespace");
    const pause: Message = say`run \`${`kubectl -n ${place} annotate ds kured ${lock}='{"nodeID":"manual"}'`}\``;
    return [
      {
        name: say`kured, which reboots nodes`,
        actsOn: "anything" as const,
        actsAfterMs: null,
        deletes: false,
        pause,
      },
    ];
  });
}

/** Matches by image, since charts name the deployment freely. */
function clusterAutoscaler(deployments: readonly AnyObject[]): readonly Healer[] {
  return deployments.flatMap((deployment) => {
    const containers = getObjects(deployment, "spec", "template", "spec", "containers");
    const container = containers.find((each) =>
      /\/cluster-autoscaler[^/]*$/.test(getString(each, "image")),
    );
    if (container === undefined || getPath(deployment, "spec", "replicas") === 0) return [];
    const [namespace, name] = [
      getString(deployment, "metadata", "namespace"),
      getString(deployment, "metadata", "name"),
    ];
    const words = ["command", "args"].flatMap((key) => getPath(container, key) ?? []).map(String);
    return [
      {
        name: say`cluster autoscaler "${`${namespace}/${name}`}"`,
        actsOn: "silent-node" as const,
        // The autoscaler's default, per cluster-autoscaler/FAQ.md.
        actsAfterMs: parseDuration(flagValue(words, "scale-down-unready-time") ?? "20m") ?? null,
        drainedAfterMs:
          parseDuration(flagValue(words, "scale-down-unneeded-time") ?? "10m") ?? null,
        deletes: true,
        pause: say`run \`${`kubectl -n ${namespace} scale deployment ${name} --replicas=0`}\``,
      },
    ];
  });
}

/** Off unless its feature gate is set. The delays are those of AWS's provider and Azure's. */
function karpenterRepair(deployments: readonly AnyObject[], isAws: boolean): readonly Healer[] {
  const isOn = deployments
    .filter((deployment) => getPath(deployment, "spec", "replicas") !== 0)
    .flatMap((deployment) => getObjects(deployment, "spec", "template", "spec", "containers"))
    .flatMap((container) => getObjects(container, "env"))
    .some(
      (variable) =>
        variable["name"] === "FEATURE_GATES" &&
        /\bNodeRepair=true\b/.test(getString(variable, "value")),
    );
  if (!isOn) return [];
  const pause = say`set NodeRepair=false in Karpenter's FEATURE_GATES`;
  return [
    {
      name: say`${"Karpenter"} node auto-repair`,
      actsOn: "silent-node",
      actsAfterMs: (isAws ? 30 : 10) * MINUTE_MS,
      deletes: true,
      pause,
    },
  ];
}
