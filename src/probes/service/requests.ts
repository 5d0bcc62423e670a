// The requests that a Service can be sent, and the reasons not to send it any.

import {
  findHttpCheck,
  findScheme,
  maySpeakHttp,
  type Port,
  portNumber,
  targetNumber,
} from "../../core/application/ports.ts";
import { createError, type FiredrillError } from "../../core/errors.ts";
import { isMeshed } from "../../core/kube/mesh.ts";
import { type HttpCheck, objectName, type Pod, type Service } from "../../core/kube/objects.ts";
import { podWorkloadName } from "../../core/kube/pod-owner.ts";
import type { Route } from "../../core/records/customers.ts";
import { say } from "../../text/say.ts";
import type { ServiceParams } from "../kinds/service.ts";
import type { RequestSettings } from "../request/fields.ts";

export interface Destination {
  /** "shop/web", or the host of a URL. */
  readonly subject: string;
  readonly settings: RequestSettings;
  /** Replaces that request if it works: a health page can answer while customers get errors. */
  readonly frontPage?: RequestSettings | undefined;
  /** Requests to try in turn if the Service rejects that one. */
  readonly fallbacks?: readonly RequestSettings[];
  /** Nothing says that the port speaks HTTP, so silence rejects the first request too. */
  readonly isGuess?: boolean;
  /** Clients reach only pods in their own zone, so one probing pod can't represent all zones. */
  readonly isZonal?: boolean;
  /** A readiness page or a bare connection speaks only for these workloads. */
  readonly workloads?: readonly string[];
  /** The request enters through an Ingress or HTTPRoute. */
  readonly route?: Route;
  /** The drill takes some of its pods. Only known for a Service that was discovered. */
  readonly isHit?: boolean;
  /** Only onlookers are behind it, so no objective binds its probe. */
  readonly isOnlooker?: boolean;
  /** Set if the team named the page: the request without that, to send beside a slow page. */
  readonly usual?: Destination;
}

const MAX_WORKLOADS = 20;
/**
 * MySQL blocks a host after 100 connections without a handshake (max_connect_errors). SSH
 * brute-force protection does the same.
 */
const COUNTS_CONNECTIONS = /^(22|3306|ssh|.*mysql.*|.*mariadb.*)$/;
const ZONAL_ANNOTATIONS = [
  "service.kubernetes.io/topology-mode",
  "service.kubernetes.io/topology-aware-hints",
];

/** The reason probing would do harm, or would succeed while clients fail. */
export function findObjection(
  service: Service,
  ports: readonly Port[],
  pods: readonly Pod[],
  { subject, settings }: Destination,
): FiredrillError | null {
  const { sessionAffinity, internalTrafficPolicy, trafficDistribution } = service.spec ?? {};
  const isPinned =
    sessionAffinity === "ClientIP" ||
    internalTrafficPolicy === "Local" ||
    trafficDistribution === "PreferSameNode";
  if (isPinned && pods.length > 1)
    return createError(
      "NOTHING_PICKED",
      say`Service "${subject}" pins each client to one pod or node, so the probe would not notice other pods failing`,
      say`set "url" to your ingress, or probe a Service that selects the same pods but does not pin clients to one pod or node`,
    );
  if (!settings.url.startsWith("tcp:")) return null;
  if (pods.some(isMeshed))
    return createError(
      "NOTHING_PICKED",
      say`a service mesh proxy accepts connections to "${subject}" even when the application is down`,
      say`set "url" to an HTTP endpoint`,
    );
  const names = ports.flatMap(({ port, name, targetPort = port }) => [
    port,
    name,
    targetPort,
    portNumber(targetPort, pods[0]),
  ]);
  return names.some((each) => COUNTS_CONNECTIONS.test(String(each)))
    ? createError(
        "NOTHING_PICKED",
        say`"${subject}" may block the probe, because the probe connects repeatedly without logging in`,
        say`use a "ledger" or "command" probe instead`,
      )
    : null;
}

export function prefersOwnZone({ metadata, spec }: Service): boolean {
  return (
    spec?.trafficDistribution !== undefined ||
    ZONAL_ANNOTATIONS.some((key) => /^auto$/i.test(metadata.annotations?.[key] ?? ""))
  );
}

export function harmlessRequest(
  service: Service,
  ports: readonly Port[],
  pods: readonly Pod[],
  params: ServiceParams,
): Destination | null {
  const workloads = [...new Set(pods.map(podWorkloadName))].slice(0, MAX_WORKLOADS);
  const about = { subject: objectName(service), isZonal: prefersOwnZone(service), workloads };
  for (const port of ports) {
    const page = readinessPage(port, pods);
    if (page === null) continue;
    const { path = "/", scheme = "HTTP", httpHeaders = [] } = page;
    const headers = Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value]));
    const url = `${scheme.toLowerCase()}://${address(service, port, pods)}/${path.replace(/^\//, "")}`;
    // The kubelet doesn't check the certificate either.
    return { ...about, settings: { ...params, url, headers, insecure: params.ca === undefined } };
  }
  return ports.length === 0
    ? null
    : {
        ...about,
        settings: {
          ...params,
          url: `tcp://${address(service, ports[0], pods)}`,
          connection: "new",
        },
      };
}

/**
 * Returns a request for "/" on the port of the harmless request, if that is known to speak HTTP.
 */
export function findFrontPage(
  { settings }: Destination,
  [port]: readonly Port[],
  [pod]: readonly Pod[],
): RequestSettings | undefined {
  const { protocol, host } = new URL(settings.url);
  const knownScheme = port !== undefined && maySpeakHttp(port, pod) ? findScheme(port, pod) : null;
  const scheme = protocol === "tcp:" ? knownScheme : protocol.slice(0, -1);
  if (scheme === null) return undefined;
  return { ...settings, url: `${scheme}://${host}/`, insecure: settings.ca === undefined };
}

/**
 * The readiness page on this port's target. All pods must share it, since a request may reach any
 * of them.
 */
function readinessPage(port: Port, pods: readonly Pod[]): HttpCheck | null {
  const pages = pods.map((pod) =>
    pod.spec?.containers
      ?.flatMap(({ readinessProbe }) => readinessProbe?.httpGet ?? [])
      .find(
        (page) => page.host === undefined && portNumber(page.port, pod) === targetNumber(port, pod),
      ),
  );
  const [first] = pages;
  return first !== undefined &&
    pages.every((page) => page !== undefined && page.path === first.path)
    ? first
    : null;
}

/**
 * The host and port at which pods reach a Service. A headless one resolves to pod addresses, so it
 * takes the pod's port.
 */
export function address(
  { metadata, spec }: Service,
  port: Port | undefined,
  [pod]: readonly Pod[],
): string {
  const onPod =
    spec?.clusterIP === "None" ? portNumber(port?.targetPort ?? Number.NaN, pod) : Number.NaN;
  return `${metadata.name}.${metadata.namespace ?? ""}.svc:${Number.isNaN(onPod) ? port?.port : onPod}`;
}

/**
 * The page in `params`, or else the front page and the liveness page of a port that may speak HTTP. A
 * readiness page is no test of a restart: many fail it on purpose while they still serve.
 */
export function listPageRequests(
  service: Service,
  port: Port,
  pods: readonly Pod[],
  params: ServiceParams,
): readonly RequestSettings[] {
  const [pod] = pods;
  const scheme = findScheme(port, pod);
  if (scheme === null && params.path === undefined && !maySpeakHttp(port, pod)) return [];
  const { httpHeaders = [] } = findHttpCheck(port, pod) ?? {};
  const livenessPath = findHttpCheck(port, pod, ["livenessProbe"])?.path ?? "/";
  const paths = params.path === undefined ? ["/", livenessPath] : [params.path];
  return [...new Set(paths)].map((path) => ({
    ...params,
    url: `${scheme ?? "http"}://${address(service, port, pods)}/${path.replace(/^\//, "")}`,
    headers: Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value])),
    insecure: params.ca === undefined,
  }));
}
