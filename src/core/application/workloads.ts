// A team's application: its workloads, and the Services that lead to them.
import { abbreviateList } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { compareText } from "../../util/compare.ts";
import { createError } from "../errors.ts";
import type { KubeClient } from "../kube/client.ts";
import { selectorMatches } from "../kube/label-selector.ts";
import { isMirrorPod } from "../kube/node-bound-pods.ts";
import { type Container, objectName, type Pod, type Service } from "../kube/objects.ts";
import type { Permission } from "../kube/permission.ts";
import { ownerKind, podOwnerName, podWorkloadName } from "../kube/pod-owner.ts";
import { isLive, isPodHealthy } from "../kube/pod-status.ts";
import { hasSelector, selects } from "../kube/service-selector.ts";
import {
  type FoundWorkload,
  isSystemNamespace,
  listWorkloads,
  WORKLOAD_KINDS,
} from "../kube/workload-status.ts";
import { isOwnPod } from "../records/reach.ts";
import { isForClients, isForStandbys } from "./client-services.ts";
import { choosePort, clientPorts, findContainer } from "./ports.ts";
import { type NamesakeKind, parseSelection } from "./selection.ts";

export interface AppWorkload {
  /** "shop/web", or "shop/web.statefulset" if a workload of another kind has that name. */
  readonly name: string;
  /** Undefined if an operator owns the pods directly, or nothing does. */
  readonly controller: FoundWorkload | undefined;
  /** Its ready pods, by name. */
  readonly pods: readonly Pod[];
  readonly services: readonly Service[];
}

export const READ_APPLICATION: readonly Permission[] = (
  ["services", "pods", ...WORKLOAD_KINDS] as const
).map((on) => ({ verbs: ["list"], on, purpose: say`find the workloads behind Services` }));

/** Optional, because lists can stand in for a watch. */
export const WATCH_APPLICATION: readonly Permission[] = (["pods", ...WORKLOAD_KINDS] as const).map(
  (on) => ({ verbs: ["watch"], on, purpose: say`see whether pods are ready`, optional: true }),
);

/**
 * Reads the selected workloads, sorted by name. Throws NOTHING_PICKED if there is none, if a name
 * matches none, or if a selected Service leads to no pod. `includeWorkers` adds those with ready
 * pods and no Service.
 */
export async function readApplication(
  kube: Pick<KubeClient, "list">,
  selected: string,
  signal: AbortSignal,
  { includeWorkers = false }: { readonly includeWorkers?: boolean | undefined } = {},
): Promise<readonly AppWorkload[]> {
  const objects = await readObjects(kube, signal);
  const selection = parseSelection(selected);
  refuseEmptyServices(
    objects.services.filter((service) => selection.includes(objectName(service))),
    objects.pods,
  );
  const all = groupWorkloads(objects).filter((workload) =>
    includeWorkers ? workload.pods.length > 0 : isServed(workload),
  );
  const names = all.map(({ name }) => name);
  const [unmatched] = selection.listUnmatched(names);
  const chosen = all.filter(({ name }) => selection.includes(name));
  if (unmatched === undefined && chosen.length > 0) return chosen;
  const own = names.filter((name) => !isSystemNamespace(name.split("/")[0]));
  if (unmatched === undefined && own.length === 0) throw noService(objects.services);
  throw createError(
    "NOTHING_PICKED",
    say`"${unmatched ?? selected}" matches no workload with ready pods behind a Service`,
    say`choose from: ${abbreviateList(own.length > 0 ? own : names, 20)}`,
  );
}

/** Lists the workloads behind a Service, the system's own included. */
export async function listServedWorkloads(
  kube: Pick<KubeClient, "list">,
  signal: AbortSignal,
): Promise<readonly AppWorkload[]> {
  return groupWorkloads(await readObjects(kube, signal)).filter(isServed);
}

const CLUSTER_PART = /^(?:kube-system|local-path-storage)\//;

/** Lists all workloads but the cluster's own parts, even those without a Service or a ready pod. */
export async function listDeployedWorkloads(
  kube: Pick<KubeClient, "list">,
  signal: AbortSignal,
): Promise<readonly AppWorkload[]> {
  const all = groupWorkloads(await readObjects(kube, signal));
  return all.filter(({ name }) => !CLUSTER_PART.test(name));
}

function isServed({ services }: AppWorkload): boolean {
  return services.length > 0;
}

interface ClusterObjects {
  readonly services: readonly Service[];
  readonly pods: readonly Pod[];
  readonly controllers: readonly FoundWorkload[];
}

export async function readObjects(
  kube: Pick<KubeClient, "list">,
  signal: AbortSignal,
): Promise<ClusterObjects> {
  const [{ items: services }, { items: pods }, controllers] = await Promise.all([
    kube.list<Service>("services", {}, signal),
    kube.list<Pod>("pods", {}, signal),
    listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal),
  ]);
  return { services, pods, controllers };
}

export function groupWorkloads({
  services,
  pods,
  controllers,
}: ClusterObjects): readonly AppWorkload[] {
  const byNamespace = Map.groupBy(services, ({ metadata }) => metadata.namespace);
  const describe = (name: string, own: readonly Pod[]): AppWorkload => ({
    name,
    controller: controllers.find((each) => own.some((pod) => controls(each, pod))),
    pods: own
      .filter(isPodHealthy)
      .toSorted((a, b) => compareText(a.metadata.name, b.metadata.name)),
    services: (byNamespace.get(own[0]?.metadata.namespace) ?? []).filter((service) =>
      own.some((pod) => routesTo(service, pod)),
    ),
  });
  return [...Map.groupBy(pods.filter(isLasting), podWorkloadName)]
    .flatMap(([name, namesakes]) =>
      [...Map.groupBy(namesakes, findPodKind)]
        .map(([kind, own]) => ({ kind, own, workload: describe(name, own) }))
        .filter(({ own, workload }) => isServed(workload) || !own.every(isHookPod))
        .toSorted(
          (a, b) =>
            Number(isServed(b.workload)) - Number(isServed(a.workload)) ||
            compareText(a.kind, b.kind),
        )
        .map(({ kind, workload }, index) =>
          index === 0 ? workload : { ...workload, name: `${name}.${kind}` },
        ),
    )
    .toSorted((a, b) => compareText(a.name, b.name));
}

/** The workload that the pod belongs to, whatever its state. */
export function findWorkloadName(pod: Pod, names: ReadonlySet<string>): string | undefined {
  if (ownerKind(pod) === "Job") return undefined;
  const name = podWorkloadName(pod);
  return [`${name}.${findPodKind(pod)}`, name].find((each) => names.has(each));
}

const POD_KINDS: Readonly<Record<string, NamesakeKind>> = {
  ReplicaSet: "deployment",
  StatefulSet: "statefulset",
  DaemonSet: "daemonset",
  Pod: "pod",
};

function findPodKind(pod: Pod): NamesakeKind {
  return POD_KINDS[ownerKind(pod) ?? "Pod"] ?? "custom";
}

export function controls({ kind, object }: FoundWorkload, pod: Pod): boolean {
  return (
    kind === `${findPodKind(pod)}s` &&
    objectName(object) === podOwnerName(pod) &&
    selectorMatches(object.spec?.selector, pod.metadata.labels)
  );
}

function isLasting(pod: Pod): boolean {
  return isLive(pod) && ownerKind(pod) !== "Job" && !isMirrorPod(pod) && !isOwnPod(pod);
}

function isHookPod({ metadata }: Pod): boolean {
  return metadata.annotations?.["helm.sh/hook"] !== undefined;
}

export function routesTo(service: Service, pod: Pod): boolean {
  return isPodHealthy(pod) && selects(service, pod);
}

/** A mistake in a selector would otherwise take its workload out of the drill, which then passes. */
function refuseEmptyServices(services: readonly Service[], pods: readonly Pod[]): void {
  const byNamespace = Map.groupBy(pods, ({ metadata }) => metadata.namespace);
  const empty = services
    .filter((service) => hasSelector(service) && !isHeadless(service))
    .filter((service) => clientPorts(service).length > 0)
    .filter((service) => isForClients(service, services) && !isForStandbys(service))
    .filter(
      (service) =>
        !byNamespace.get(service.metadata.namespace)?.some((pod) => selects(service, pod)),
    )
    .map(objectName);
  if (empty.length === 0) return;
  throw createError(
    "NOTHING_PICKED",
    say`no pod matches the selector of ${abbreviateList(empty, 20)}, so requests can't succeed there`,
    say`compare the Service's selector with the labels of its pods, or leave it out with --set workloads=all,-${empty[0] ?? ""}`,
  );
}

function noService(services: readonly Service[]): Error {
  const empty = services
    .filter(({ metadata, spec }) => !isSystemNamespace(metadata.namespace) && spec?.selector)
    .map(objectName);
  return empty.length === 0
    ? createError(
        "NOTHING_PICKED",
        say`the cluster has no Service outside the system's namespaces, so there is nothing to send requests to`,
        say`deploy your application with --deploy PATH; for one in a system namespace, add --set workloads=NAMESPACE/*`,
      )
    : createError(
        "NOTHING_PICKED",
        say`no ready pod is behind ${abbreviateList(empty)}, so there is nothing to send requests to`,
        say`compare the Service's selector with the labels of its pods`,
      );
}

export interface ServingContainer {
  readonly container: Container;
  /** The Service's target port, by name or number. */
  readonly port: number | string;
}

/** The container behind the port that the `service` probe asks. */
export function findServingContainer({ pods: [pod], services }: AppWorkload): ServingContainer {
  const forClients = services.filter((service) => isForClients(service, services, pod));
  const ports = (forClients.length > 0 ? forClients : services)
    .toSorted((a, b) => Number(isHeadless(a)) - Number(isHeadless(b)))
    .flatMap(clientPorts);
  const port = choosePort(ports, pod);
  return { container: findContainer(port, pod), port: port?.targetPort ?? port?.port ?? 0 };
}

export function isHeadless({ spec }: Service): boolean {
  return spec?.clusterIP === "None";
}
