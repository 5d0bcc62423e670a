// Chooses the requests of a `service` probe. Unless the playbook names a page, it uses a readiness
// page or a bare connection, which have no side effects, and offers the front page.

import { clientPorts, tcpPorts } from "../../core/application/ports.ts";
import type { TeamRequests } from "../../core/application/team-requests.ts";
import type { ByWorkload } from "../../core/application/workload-settings.ts";
import { createError, type FiredrillError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { countStopped, mayCrashAgain } from "../../core/kube/containers/crash-loop.ts";
import { labelsText, objectName, type Pod, type Service } from "../../core/kube/objects.ts";
import { podOwnerName } from "../../core/kube/pod-owner.ts";
import { isLive, isPodHealthy } from "../../core/kube/pod-status.ts";
import { isFiredrillObject } from "../../core/kube/run-namespace.ts";
import { isSystemNamespace } from "../../core/kube/workload-status.ts";
import { featureRequestFinders } from "../../features/joined/request-finders.ts";
import { abbreviateList } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { mapAtOnce } from "../../util/map-at-once.ts";
import { SERVICE_NAME, type ServiceParams } from "../kinds/service.ts";
import { findApplicationRequests, type WatchedWorkload } from "./application.ts";
import {
  address,
  type Destination,
  findFrontPage,
  findObjection,
  harmlessRequest,
  prefersOwnZone,
} from "./requests.ts";

export interface Destinations {
  readonly asked: readonly Destination[];
  /** Services that were found beyond the limit. */
  readonly unasked: readonly string[];
  /** Reasons why the other discovered Services can't be probed. */
  readonly objections: readonly FiredrillError[];
  /** Only for a probe with `workloads`. */
  readonly watched?: readonly WatchedWorkload[];
}

type Lister = Pick<KubeClient, "list">;

const MAX_ASKED = 5;
/** Each examined Service costs one pod list. */
const MAX_EXAMINED = 40;
const PAGE_SETTINGS = [
  "method",
  "headers",
  "bearerToken",
  "basicAuth",
  "body",
  "expectText",
  "status",
  "clientCertificate",
] as const;

/**
 * Lists what the probe asks, and what it leaves out. `hit` holds the nodes and workloads that the
 * drill breaks. Services with such pods come first.
 */
export async function findDestinations(
  kube: Lister,
  params: ServiceParams,
  hit: ReadonlySet<string>,
  signal: AbortSignal,
  listed?: ByWorkload<TeamRequests>,
): Promise<Destinations> {
  if (params.url !== "")
    return {
      asked: [{ subject: new URL(params.url).host, settings: params }],
      unasked: [],
      objections: [],
    };
  if (params.workloads !== undefined) {
    const [findRequests] = params.others === true ? featureRequestFinders : [];
    const found = await (findRequests?.(kube, params.workloads, params, signal, listed) ??
      findApplicationRequests(kube, params.workloads, params, signal));
    return { ...found, unasked: [], objections: [] };
  }
  const pageSetting = PAGE_SETTINGS.find((name) => params[name] !== undefined);
  if (params.path === undefined ? pageSetting !== undefined : params.service === "")
    throw createError(
      "GUARD_REFUSED",
      say`the probe's "${pageSetting ?? "path"}" setting needs an HTTP endpoint`,
      say`set "service" and "path", or set "url"`,
    );
  if (params.service !== "")
    return { asked: [await findNamed(kube, params, signal)], unasked: [], objections: [] };
  const { namespace } = params;
  const { items } = await kube.list<Service>(
    "services",
    namespace === undefined ? {} : { namespace },
    signal,
  );
  const services = items
    .filter(
      (each) =>
        selectorText(each) !== "" &&
        !isFiredrillObject(each) &&
        (namespace !== undefined || !isSystemNamespace(each.metadata.namespace)),
    )
    .toSorted((a, b) => (objectName(a) < objectName(b) ? -1 : 1));
  const examined = await mapAtOnce(services.slice(0, MAX_EXAMINED), 4, async (service) => {
    const live = await livePods(kube, service, params.selector, signal);
    const pods = live.filter(isPodHealthy);
    const destination =
      pods.length === 0 ? null : harmlessRequest(service, clientPorts(service), pods, params);
    // Clients of a headless Service choose a pod themselves, in a way that a probe can't reproduce.
    if (destination === null || service.spec?.clusterIP === "None") return [];
    const isHit = pods.some(
      (pod) => hit.has(pod.spec?.nodeName ?? "") || hit.has(podOwnerName(pod)),
    );
    const isCrashing = !isHit && live.some((pod) => countStopped(pod) > 0 || mayCrashAgain(pod));
    return [
      {
        destination: {
          ...destination,
          frontPage: findFrontPage(destination, clientPorts(service), pods),
          isHit,
        },
        isHit,
        objection: isCrashing
          ? createError(
              "NOTHING_PICKED",
              say`a pod of Service "${objectName(service)}" already keeps crashing`,
            )
          : findObjection(service, tcpPorts(service), pods, destination),
      },
    ];
  });
  const found = examined.flat().toSorted((a, b) => Number(b.isHit) - Number(a.isHit));
  const ranked = found
    .filter(({ objection }) => objection === null)
    .map(({ destination }) => destination);
  const objections = found.flatMap(({ objection }) => objection ?? []);
  if (ranked.length === 0) {
    const where =
      namespace === undefined ? say`in any namespace` : say`in namespace "${namespace}"`;
    throw (
      objections[0] ??
      createError(
        "NOTHING_PICKED",
        say`no Service with a ClusterIP and ready pods was found ${where}`,
        say`set "service" or "url" to the endpoint to probe`,
      )
    );
  }
  const unasked = [
    ...ranked.slice(MAX_ASKED).map(({ subject }) => subject),
    ...services.slice(MAX_EXAMINED).map(objectName),
  ];
  return { asked: ranked.slice(0, MAX_ASKED), unasked, objections: objections.slice(0, MAX_ASKED) };
}

async function findNamed(
  kube: Lister,
  params: ServiceParams,
  signal: AbortSignal,
): Promise<Destination> {
  const {
    namespace = params.namespace,
    name = "",
    port,
  } = SERVICE_NAME.exec(params.service)?.groups ?? {};
  if (namespace === undefined)
    throw createError(
      "GUARD_REFUSED",
      say`"${params.service}" names no namespace`,
      say`write NAMESPACE/NAME`,
    );
  const { items } = await kube.list<Service>("services", { namespace }, signal);
  const service = items.find(({ metadata }) => metadata.name === name);
  const subject = `${namespace}/${name}`;
  const seeAll = say`check with: ${`kubectl get services -n ${namespace}`}`;
  if (service === undefined)
    throw createError("NOTHING_PICKED", say`there is no Service "${subject}"`, seeAll);
  const ports =
    port === undefined
      ? clientPorts(service)
      : tcpPorts(service).filter((each) => port === each.name || port === String(each.port));
  const hasSelector = selectorText(service) !== "";
  const pods = hasSelector
    ? (await livePods(kube, service, undefined, signal)).filter(isPodHealthy)
    : [];
  if (hasSelector && pods.length === 0)
    throw createError(
      "NOTHING_PICKED",
      say`Service "${subject}" has no ready pod`,
      say`repair it first`,
    );
  const destination = harmlessRequest(service, ports, pods, params);
  if (destination === null) {
    const known = tcpPorts(service).map((each) => String(each.port));
    throw createError(
      "NOTHING_PICKED",
      say`"${params.service}" does not match any of the Service's TCP ports`,
      known.length === 0 ? seeAll : say`use ${abbreviateList(known)}`,
    );
  }
  const page = {
    ...params,
    url: `${params.scheme}://${address(service, ports[0], pods)}${params.path}`,
  };
  const chosen =
    params.path === undefined
      ? { ...destination, frontPage: findFrontPage(destination, ports, pods) }
      : { subject, isZonal: prefersOwnZone(service), settings: page };
  const objection = findObjection(service, ports, pods, chosen);
  if (objection !== null) throw objection;
  return chosen;
}

function selectorText({ spec }: Service): string {
  return labelsText(spec?.selector);
}

async function livePods(
  kube: Lister,
  service: Service,
  selector: string | undefined,
  signal: AbortSignal,
): Promise<readonly Pod[]> {
  const labelSelector = [selectorText(service), selector ?? ""]
    .filter((part) => part !== "")
    .join(",");
  const { items } = await kube.list<Pod>(
    "pods",
    { namespace: service.metadata.namespace ?? "", labelSelector },
    signal,
  );
  return items.filter(isLive);
}
