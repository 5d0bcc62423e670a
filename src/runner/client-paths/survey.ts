// Chooses the nodes and API servers on which a run checks its client paths: pods' tokens, the API,
// Service routes and DNS. It only reads.

import { createError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { isNodeReady, isSimulated } from "../../core/kube/node-status.ts";
import type { EndpointSlice, Node } from "../../core/kube/objects.ts";
import { patientKube } from "../../core/patient-kube.ts";
import { recordField } from "../../core/records/recorded.ts";
import { repellingTaints } from "../../core/target/obstacles.ts";
import type { Address } from "../../probes/client-paths/protocol.ts";
import { probeImage, serviceParams } from "../../probes/kinds/service.ts";
import { joinNames } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import type { GuardFinding } from "../guards/finding.ts";
import { refusePods } from "../measuring/refuse-pods.ts";
import { noPods, runsRealPods, type ServiceContext } from "../measuring/service-probes.ts";

const MAX_NODES = 10;

/** Control planes route Services too, and often run the cluster's DNS. */
export const CONTROL_PLANE_TOLERATIONS = ["control-plane", "master"].map((role) => ({
  key: `node-role.kubernetes.io/${role}`,
  operator: "Exists" as const,
  effect: "NoSchedule" as const,
}));

export interface ApiServer extends Address {
  /** Its node, or else its address. */
  readonly name: string;
}

export interface Survey {
  readonly nodes: readonly string[];
  /** Real nodes that get no pod, other than those that the drill takes down. */
  readonly otherNodes: readonly string[];
  readonly servers: readonly ApiServer[];
}

/**
 * Returns the client of the cluster to check. Null if the playbook doesn't ask for the check, or
 * the target has no pods that could be clients.
 */
export function findCheckedCluster({
  playbook,
  target,
}: Pick<ServiceContext, "playbook" | "target">): KubeClient | null {
  return playbook.clientPaths !== undefined && runsRealPods(target) ? target.kube : null;
}

/** Picks the nodes and API servers. Null if every node is simulated. Throws if none takes a pod. */
export async function surveyCluster(
  { playbook, plan }: ServiceContext,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Survey | null> {
  const { items } = await patientKube(kube).list<Node>("nodes", { cached: true }, signal);
  if (items.every(isSimulated)) return null;
  const down = new Set(plan.steps.flatMap(({ nodesDown = [] }) => nodesDown));
  const real = items.filter((node) => !isSimulated(node) && !down.has(node.metadata.name));
  const tolerations = [...CONTROL_PLANE_TOLERATIONS, ...(playbook.canaries.tolerations ?? [])];
  // The seed decides, so that the runs on a large cluster try different nodes.
  const nodes = real
    .filter((node) => takesPods(node) && repellingTaints(node, tolerations).length === 0)
    .map(({ metadata: { name } }) => ({ name, rank: sha256(`${plan.seed} ${name}`) }))
    .toSorted((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, MAX_NODES)
    .map(({ name }) => name)
    .toSorted();
  if (nodes.length === 0)
    throw createError(
      "NOTHING_PICKED",
      say`no node outside the drill's blast radius can run the probing pod`,
      say`add a node, or add tolerations for an existing node's taints in spec.canaries`,
    );
  return {
    nodes,
    otherNodes: real.map(({ metadata }) => metadata.name).filter((name) => !nodes.includes(name)),
    servers: await listApiServers(kube, items, signal),
  };
}

function takesPods(node: Node): boolean {
  return (
    isNodeReady(node) &&
    node.spec?.unschedulable !== true &&
    (node.metadata.labels?.["kubernetes.io/os"] ?? "linux") === "linux"
  );
}

/** The endpoints of the Service "kubernetes". */
async function listApiServers(
  kube: KubeClient,
  nodes: readonly Node[],
  signal: AbortSignal,
): Promise<readonly ApiServer[]> {
  const slice = await patientKube(kube).get<EndpointSlice>(
    "endpointslices",
    "kubernetes",
    { namespace: "default" },
    signal,
  );
  const port = slice?.ports?.[0]?.port;
  if (port === undefined) return [];
  return (slice?.endpoints ?? [])
    .flatMap(({ addresses }) => addresses)
    .map((host) => {
      const node = nodes.find(({ status }) =>
        status?.addresses?.some(({ address }) => address === host),
      );
      return { name: node?.metadata.name ?? host, host, port };
    });
}

/** For the plan: what the check will create, or why it can't work. */
export async function previewClientPaths(
  context: ServiceContext,
  signal: AbortSignal,
): Promise<readonly GuardFinding[]> {
  const kube = findCheckedCluster(context);
  if (kube === null) return [];
  const image = probeImage(serviceParams.parse({ image: context.playbook.clientPaths?.image }));
  try {
    const survey = await surveyCluster(context, kube, signal);
    const detail =
      survey === null
        ? say`pods' tokens, Service routes and DNS won't be checked: ${noPods().said}`
        : say`to check pods' tokens, Service routes and DNS, the run creates a Service, and a pod (${image}) on ${joinNames(survey.nodes)}`;
    return [{ guard: "requests", ok: true, ...recordField("detail", detail) }];
  } catch (error) {
    return [refusePaths(context, error, signal)];
  }
}

export function refusePaths(
  { playbook }: ServiceContext,
  error: unknown,
  signal: AbortSignal,
): GuardFinding {
  return refusePods(
    playbook,
    say`the check of pods' tokens, Service routes and DNS`,
    error,
    signal,
  );
}
