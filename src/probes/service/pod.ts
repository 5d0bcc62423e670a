// Placement, manifest and start-up diagnosis of the probing pod.

import { readFileSync } from "node:fs";
import { createError, errorSummary, FiredrillError } from "../../core/errors.ts";
import { canaryMeta, canarySettings, restrictedPod } from "../../core/kube/canary/canaries.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { isStartFailure } from "../../core/kube/containers/container-failure.ts";
import { isImageFailure } from "../../core/kube/containers/image-failure.ts";
import { isNodeReady, isSimulated } from "../../core/kube/node-status.ts";
import {
  eventTimeMs,
  findCondition,
  type KubeEvent,
  type KubeObject,
  type Node,
  objectName,
  type Pod,
  type Service,
} from "../../core/kube/objects.ts";
import { PROBES_NAMESPACE } from "../../core/kube/permission.ts";
import { hasPodFailed } from "../../core/kube/pod-status.ts";
import { namespaceForPods, policyRejection } from "../../core/kube/run-namespace.ts";
import { selectsLabels } from "../../core/kube/service-selector.ts";
import { kubeErrorStatus } from "../../core/kube/status.ts";
import { pollReads, waitedInVain } from "../../core/patient-read.ts";
import { repellingTaints } from "../../core/target/obstacles.ts";
import { say, type Text } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { deadline } from "../../util/clock.ts";
import { sha256 } from "../../util/digest.ts";
import { formatDuration } from "../../util/duration.ts";
import { packageFile } from "../../util/files/package-files.ts";
import { randomHex } from "../../util/random.ts";
import { probeImage, type ServiceParams } from "../kinds/service.ts";
import type { AgentPod } from "./protocol.ts";

const ZONE_LABEL = "topology.kubernetes.io/zone";
/** Maximum number of candidate nodes offered to the scheduler. */
const MAX_NODES = 50;
export const STARTS_WITHIN_MS = 120_000;
const UNSCHEDULABLE_AFTER_MS = 10_000;
const RESOURCES = {
  requests: { cpu: "20m", memory: "64Mi" },
  limits: { cpu: "500m", memory: "192Mi" },
};
/** Asking many Services while their pods start takes a larger share of a small machine. */
const APPLICATION_RESOURCES = {
  requests: { cpu: "500m", memory: "64Mi" },
  limits: { cpu: "2", memory: "192Mi" },
};

export interface Place {
  /** Null means any zone. */
  readonly zone: string | null;
  readonly nodes: readonly string[];
  /** Only simulated nodes are left, so a pod there sends nothing. */
  readonly isSimulated?: true;
}

/** The pod's nodes are full. That is no fault of theirs, and a pod elsewhere can stand in. */
export class NoRoomError extends FiredrillError {}

/**
 * Returns the pods that started. Throws if one can't start for another reason than a full node, or
 * if none did. Takes settled results, so that no pod can be created after the run's clean-up.
 */
export function requireStarted<T>(results: readonly PromiseSettledResult<T>[]): readonly T[] {
  const started = results.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
  for (const each of results)
    if (
      each.status === "rejected" &&
      (started.length === 0 || !(each.reason instanceof NoRoomError))
    )
      throw each.reason;
  return started;
}

/** A client whose probing pods go to `namespace`, if one is given. */
export function withPodNamespace(kube: KubeClient, namespace: string | undefined): KubeClient {
  return namespace === undefined
    ? kube
    : { ...kube, canaries: { ...canarySettings(kube), namespace } };
}

export async function findPlaces(
  kube: KubeClient,
  { zones, preferNodes }: ServiceParams,
  hit: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<readonly Place[]> {
  const { tolerations = [] } = canarySettings(kube);
  const { items } = await kube.list<Node>("nodes", { cached: true }, signal);
  const spared = items.filter(
    (node) =>
      !hit.has(node.metadata.name) &&
      isNodeReady(node) &&
      node.spec?.unschedulable !== true &&
      (node.metadata.labels?.["kubernetes.io/os"] ?? "linux") === "linux" &&
      repellingTaints(node, tolerations).length === 0,
  );
  if (spared.length === 0)
    throw createError(
      "NOTHING_PICKED",
      say`no node outside the drill's blast radius can run the probing pod`,
      say`add a node, or add tolerations for an existing node's taints in spec.canaries`,
    );
  const real = spared.filter((node) => !isSimulated(node));
  const byZone = Map.groupBy(real.length > 0 ? real : spared, ({ metadata }) =>
    zones === "each" ? (metadata.labels?.[ZONE_LABEL] ?? null) : null,
  );
  return [...byZone].map(([zone, nodes]) => {
    const preferred = nodes.filter((node) => hasLabel(node, preferNodes));
    const chosen = preferred.length > 0 ? preferred : nodes;
    const names = chosen.slice(0, MAX_NODES).map(({ metadata }) => metadata.name);
    return { zone, nodes: names, ...(real.length === 0 && { isSimulated: true }) };
  });
}

/** `label` is NAME or NAME=VALUE. */
function hasLabel({ metadata: { labels = {} } }: Node, label = ""): boolean {
  const [name = "", value] = label.split("=");
  return Object.hasOwn(labels, name) && (value ?? labels[name]) === labels[name];
}

/**
 * Refuses labels that would attract traffic to the probing pod. The pod is never ready, but a
 * Service with publishNotReadyAddresses would still send it real requests.
 */
export async function refuseTraffic(
  kube: KubeClient,
  { labels }: ServiceParams,
  signal: AbortSignal,
): Promise<void> {
  const namespace = kube.canaries?.namespace;
  if (labels === undefined || namespace == null) return;
  const all = { ...canarySettings(kube).labels, ...labels };
  const { items } = await kube.list<Service>("services", { namespace }, signal);
  const service = items.find(
    ({ spec }) => spec?.publishNotReadyAddresses === true && selectsLabels(spec.selector, all),
  );
  if (service !== undefined)
    throw createError(
      "GUARD_REFUSED",
      say`the probe's labels match Service "${objectName(service)}", which would send real requests to the probing pod`,
      say`change the probe's labels so that they no longer match the Service's selector`,
    );
}

export interface PodRequest {
  readonly runId: string;
  readonly params: ServiceParams;
  readonly place: Place;
  /** The pod stops sending when it has not heard from the runner for this long. */
  readonly silenceMs: number;
  /** Only asks whether the cluster would admit the pod. */
  readonly dryRun?: true;
  /** Runs in place of the probing agent, with the same arguments. */
  readonly program?: { readonly file: string; readonly resources: typeof RESOURCES };
  /** Overrides for a pod whose image has no Node. */
  readonly custom?: { readonly container: object; readonly volumes: readonly object[] };
}

export async function createPod(
  kube: KubeClient,
  request: PodRequest,
  signal: AbortSignal,
): Promise<AgentPod> {
  using limit = deadline(say`starting the probing pod`, STARTS_WITHIN_MS, signal);
  const isPrepared =
    kube.canaries?.namespace == null &&
    (await kube.get(
      "serviceaccounts",
      "default",
      { namespace: PROBES_NAMESPACE },
      limit.signal,
    )) !== null;
  // If the roles were never applied, use the run's own namespace, which leaves nothing behind.
  const namespace = isPrepared
    ? PROBES_NAMESPACE
    : await namespaceForPods(kube, request.runId, limit.signal);
  const pod = { namespace, name: `firedrill-client-${randomHex(3)}`, token: randomHex(16) };
  const program = readFileSync(
    packageFile(request.program?.file ?? "dist/probes/service/agent.js"),
    "utf8",
  );
  const create = (hasUser: boolean): Promise<unknown> =>
    kube.create(
      "pods",
      podManifest(kube, request, pod, program, hasUser),
      { namespace, ...(request.dryRun && { dryRun: true }) },
      limit.signal,
    );
  await create(true)
    // OpenShift refuses a user outside the namespace's range, and picks one itself.
    .catch((error: unknown) => {
      if (kubeErrorStatus(error)?.message.includes("runAsUser") !== true) throw error;
      return create(false);
    })
    .catch((error: unknown) => {
      throw policyRejection("probing pod", error) ?? error;
    });
  return pod;
}

function podManifest(
  kube: Pick<KubeClient, "canaries">,
  request: PodRequest,
  { name, token }: AgentPod,
  program: string,
  hasUser: boolean,
): KubeObject {
  const { runId, params, place, silenceMs } = request;
  const resources =
    request.program?.resources ??
    (params.workloads === undefined ? RESOURCES : APPLICATION_RESOURCES);
  const { containers, ...restricted } = restrictedPod("client", probeImage(params), resources);
  // Kubernetes expands $(NAME) in a command, and reads $$ as $.
  const command = [
    "node",
    "--input-type=module",
    "-e",
    program.replaceAll("$", "$$$$"),
    sha256(token),
    String(silenceMs),
  ];
  const nodeSelectorTerms = place.nodes.map((node) => ({
    matchFields: [{ key: "metadata.name", operator: "In", values: [node] }],
  }));
  const staysOn = ["not-ready", "unreachable"].map((why) => ({
    key: `node.kubernetes.io/${why}`,
    operator: "Exists",
    effect: "NoExecute",
  }));
  const spec = {
    ...restricted,
    securityContext: { ...restricted.securityContext, ...(!hasUser && { runAsUser: undefined }) },
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 0,
    // Never ready, because a client's labels may match a Service's selector and real requests must
    // not come here.
    readinessGates: [{ conditionType: "firedrill.dev/serves-nothing" }],
    affinity: {
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
    },
    tolerations: [...staysOn, ...(canarySettings(kube).tolerations ?? [])],
    ...(params.pullSecret !== undefined && { imagePullSecrets: [{ name: params.pullSecret }] }),
    containers: [
      {
        ...containers[0],
        command,
        terminationMessagePolicy: "FallbackToLogsOnError",
        ...request.custom?.container,
      },
    ],
    ...(request.custom && { volumes: request.custom.volumes }),
  };
  const metadata = canaryMeta(kube, name, runId, params.labels);
  // Losing a node makes Karpenter consolidate the others, which would evict the pod mid-drill.
  return {
    metadata: {
      ...metadata,
      annotations: { "karpenter.sh/do-not-disrupt": "true", ...metadata.annotations },
    },
    spec,
  } as KubeObject;
}

/** Returns the pod once `answers` succeeds. `diagnose` may throw a more exact error first. */
export async function awaitPod(
  kube: Pick<KubeClient, "get" | "list">,
  { namespace, name }: AgentPod,
  image: string,
  answers: (signal: AbortSignal) => Promise<unknown>,
  signal: AbortSignal,
  { diagnose, everyMs = 500 }: { diagnose?: (pod: Pod) => void; everyMs?: number } = {},
): Promise<Pod> {
  using limit = deadline(say`starting the probing pod`, STARTS_WITHIN_MS, signal);

  let last: Text = say`no reason given`;
  let unschedulable = 0;
  let node: string | undefined;
  const checkPod = async (): Promise<Pod | undefined> => {
    const pod = await kube.get<Pod>("pods", name, { namespace }, limit.signal);
    if (pod === null)
      throw createError(
        "CANARY_REFUSED",
        say`the probing pod was deleted as it started`,
        say`see the events of namespace "${namespace}"`,
      );
    diagnose?.(pod);
    node = pod.spec?.nodeName;
    const { waitingReason, isRunning } = checkContainer(pod, image);
    const scheduled = findCondition(pod, "PodScheduled");
    last = pod.status?.message ?? scheduled?.message ?? waitingReason ?? last;
    if (
      hasPodFailed(pod) ||
      (scheduled?.status === "False" && ++unschedulable * everyMs > UNSCHEDULABLE_AFTER_MS)
    )
      throw new NoRoomError(
        "CANARY_REFUSED",
        say`no unaffected node has room for the probing pod: ${last}`,
        say`free up 20m CPU and 64 MiB of memory on a node that the drill does not affect`,
      );
    if (!isRunning) return undefined;
    try {
      await answers(limit.signal);
      return pod;
    } catch (error) {
      last = errorSummary(error);
      return undefined;
    }
  };
  return await pollReads(checkPod, { everyMs, signal: limit.signal }).catch(
    async (error: unknown) => {
      if (!waitedInVain(limit, error)) throw error;
      const warning = await orUnknown(readWarning(kube, { namespace, name }, signal));
      const why = node === undefined ? last : say`${warning ?? last} (on ${node})`;
      throw createError(
        "TIMED_OUT",
        say`the probing pod did not answer within ${formatDuration(STARTS_WITHIN_MS)}: ${why}`,
      );
    },
  );
}

/** The kubelet's reason for a pod that it can't set up is only in an event. */
async function readWarning(
  kube: Pick<KubeClient, "list">,
  { namespace, name }: Pick<AgentPod, "namespace" | "name">,
  signal: AbortSignal,
): Promise<string | undefined> {
  const fieldSelector = `type=Warning,involvedObject.name=${name}`;
  const { items } = await kube.list<KubeEvent>("events", { namespace, fieldSelector }, signal);
  return items.toSorted((a, b) => eventTimeMs(b) - eventTimeMs(a))[0]?.message;
}

/** The state of the pod's container. Throws if it will never start. */
function checkContainer(
  pod: Pod,
  image: string,
): { waitingReason: string | undefined; isRunning: boolean } {
  const { waiting, terminated, running } =
    pod.status?.containerStatuses?.find((each) => each.name === "client")?.state ?? {};
  const reason = waiting?.reason ?? "";
  const stuck = isImageFailure(reason) || isStartFailure(reason) ? waiting : terminated;
  if (stuck !== undefined)
    throw createError(
      "CANARY_REFUSED",
      say`the probing pod can't run "${image}" (${stuck.reason ?? ""})`,
      say`set the probe's image to a Node.js image that your nodes can pull`,
    );
  return { waitingReason: waiting?.reason, isRunning: running !== undefined };
}
