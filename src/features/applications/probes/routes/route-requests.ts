// Chooses the requests that enter through an Ingress or Gateway controller: one that reaches a
// backend, and one that tests the controller itself.

import {
  findContainer,
  findHttpCheck,
  type Port,
  targetNumber,
  tcpPorts,
} from "../../../../core/application/ports.ts";
import type { Route } from "../../../../core/records/customers.ts";
import type { ServiceParams } from "../../../../probes/kinds/service.ts";
import type { RequestSettings } from "../../../../probes/request/fields.ts";
import { address, type Destination } from "../../../../probes/service/requests.ts";
import { type Message, say } from "../../../../text/say.ts";
import type { Backend } from "../backends.ts";
import { findProtocol } from "../protocols.ts";
import { toDestination } from "../service-requests.ts";
import { listArguments } from "./controllers.ts";
import {
  type ControllerPort,
  findFrontPath,
  listPublicPaths,
  matchesPath,
  type Rule,
} from "./rule.ts";

/** The most requests to try for one route before the fault. The first that works is kept. */
const MAX_CANDIDATES = 12;
/** Fewer for a request that the team listed, since each may carry its credentials. */
const MAX_ENTRANCES = 4;
/**
 * The only status that counts as the backend's answer. A redirect, a 401 or a 404 may be the
 * controller's own, and outlast every pod behind it.
 */
const BACKEND_STATUS = 200;
const NO_ROUTE = { host: "firedrill.invalid", status: 404 } as const;

/** The fields that a request needs to match a rule at its controller. */
type Entrance = Pick<RequestSettings, "url" | "host" | "headers">;

export interface RoutedBackend {
  readonly subject: string;
  readonly backend: Backend;
  /** The rules of one route that lead to it. */
  readonly own: readonly Rule[];
}

/**
 * Chooses the requests that reach a backend through one route, or returns the reason that none
 * does. `params.path` is the page that the team named.
 */
export function chooseRouteRequest(
  { subject, backend, own }: RoutedBackend,
  all: readonly Rule[],
  params: ServiceParams,
): Destination | Message {
  const usable = own.filter((rule) => findObjection(rule, backend) === undefined);
  const [first = own[0]] = usable;
  const controller = first?.controllerPorts[0]?.controller.workload;
  if (first === undefined || controller === undefined)
    return say`Firedrill found no controller with a Service for it; deploy one with the application`;
  const listRequests = (listPaths: (rule: Rule) => readonly string[]): readonly RequestSettings[] =>
    usable
      .flatMap((rule) =>
        rule.controllerPorts
          .filter((controllerPort) => controllerPort.controller.workload === controller)
          .flatMap((controllerPort) =>
            [...new Set(listPaths(rule))]
              .filter((path) => reachesBackend(rule, controllerPort, path, all))
              .map((path) => toRuleRequest(rule, controllerPort, path, params)),
          ),
      )
      .slice(0, MAX_CANDIDATES);
  const tryInTurn = ([settings, ...fallbacks]: readonly RequestSettings[]):
    | Destination
    | undefined =>
    settings && {
      subject,
      settings,
      fallbacks,
      workloads: backend.workloads,
      route: { name: first.route, controller },
    };
  const pages = listRequests((rule) => listUsualPaths(rule, backend));
  const named = listRequests((rule) =>
    params.path === undefined ? [] : listPublicPaths(rule, params.path),
  );
  const chosen = tryInTurn([...named, ...pages]);
  const usual = named.length > 0 ? tryInTurn(pages) : undefined;
  if (chosen !== undefined) return { ...chosen, ...(usual && { usual }) };
  return (
    findObjection(first, backend) ??
    say`no known page matches it; name one with --set paths=${backend.name}=/PAGE`
  );
}

/**
 * Lists the addresses at which users reach a page of this port through one route, the likeliest
 * first. Null if the route doesn't pass that page on.
 */
export function findEntrances(
  { backend, own }: Omit<RoutedBackend, "subject">,
  port: Port,
  page: string,
  all: readonly Rule[],
): { readonly route: Route; readonly entrances: readonly Entrance[] } | null {
  const usable = own.filter(
    (rule) => findObjection(rule, backend) === undefined && findPort(rule, backend) === port,
  );
  const [first] = usable;
  const controller = first?.controllerPorts[0]?.controller.workload;
  if (first === undefined || controller === undefined) return null;
  const entrances = usable.flatMap((rule) =>
    rule.controllerPorts
      .filter((controllerPort) => controllerPort.controller.workload === controller)
      .flatMap((controllerPort) =>
        [...new Set(listPublicPaths(rule, page).toReversed())]
          .filter((path) => reachesBackend(rule, controllerPort, path, all))
          .map((path) => toEntrance(rule, controllerPort, path)),
      ),
  );
  if (entrances.length === 0) return null;
  return { route: { name: first.route, controller }, entrances: entrances.slice(0, MAX_ENTRANCES) };
}

function findPort({ backends }: Rule, { name, service }: Backend) {
  const wanted = backends.find((each) => each.service === name)?.port;
  return tcpPorts(service).find((port) => port.port === wanted || port.name === wanted);
}

function findObjection(rule: Rule, backend: Backend): Message | undefined {
  const port = findPort(rule, backend);
  if (rule.objection !== undefined) return rule.objection;
  if (rule.hasRateLimit)
    return say`its rate limit would reject the probe's requests; remove the limit in the test cluster`;
  if (backend.purpose === "internal")
    return say`Service "${backend.name}" is for peers, a single member, metrics or a webhook`;
  const speaksHttp =
    port !== undefined && (findProtocol(port, backend.pods[0]) ?? "http") === "http";
  return speaksHttp ? undefined : say`it leads to no HTTP port of Service "${backend.name}"`;
}

function listUsualPaths(rule: Rule, backend: Backend): readonly string[] {
  const port = findPort(rule, backend);
  const front = findFrontPath(rule);
  // Without a hook, a pod may fail its readiness page on purpose while the controller still uses it.
  const hasHook = findContainer(port, backend.pods[0]).lifecycle?.preStop !== undefined;
  const probes = hasHook
    ? (["livenessProbe", "readinessProbe"] as const)
    : (["livenessProbe"] as const);
  const healthPages = probes.flatMap(
    (probe) =>
      (port && findHttpCheck(port, backend.pods[0], [probe])?.path?.replace(/^\/?/, "/")) ?? [],
  );
  return [
    front,
    front.replace(/\/?$/, "/"),
    ...healthPages.flatMap((page) => listPublicPaths(rule, page)),
  ];
}

/** Whether this rule's backend answers the path, and not the controller or another backend. */
function reachesBackend(
  rule: Rule,
  controllerPort: ControllerPort,
  path: string,
  all: readonly Rule[],
): boolean {
  // The default server of ingress-nginx answers this page itself.
  if (rule.host === undefined && path.startsWith("/healthz")) return false;
  const isRival = (other: Rule): boolean =>
    other.objection === undefined &&
    other.host === rule.host &&
    other.backends.some(({ service }) => !rule.backends.some((each) => each.service === service)) &&
    other.controllerPorts.some((each) => toOrigin(each) === toOrigin(controllerPort)) &&
    listConditions(other).every((each) => listConditions(rule).includes(each)) &&
    matchesPath(other, path);
  return matchesPath(rule, path) && all.filter(isRival).every((other) => precedes(rule, other));
}

function listConditions({ headers = {}, query = {} }: Rule): readonly string[] {
  return [...Object.entries(headers), ...Object.entries(query)].map((pair) => pair.join("="));
}

function precedes(rule: Rule, other: Rule): boolean {
  const lead =
    Number(rule.match === "exact") - Number(other.match === "exact") ||
    rule.path.length - other.path.length ||
    listConditions(rule).length - listConditions(other).length;
  return lead > 0;
}

function toOrigin({ scheme, controller, port }: ControllerPort): string {
  return `${scheme}://${address(controller.service, port, controller.pods)}`;
}

function toEntrance(rule: Rule, controllerPort: ControllerPort, path: string): Entrance {
  const url = new URL(toOrigin(controllerPort) + path);
  for (const [name, value] of Object.entries(rule.query ?? {})) url.searchParams.set(name, value);
  return {
    url: toOrigin(controllerPort) + url.pathname + url.search,
    host: rule.host?.replace("*", "firedrill"),
    headers: rule.headers ?? {},
  };
}

function toRuleRequest(
  rule: Rule,
  controllerPort: ControllerPort,
  path: string,
  params: ServiceParams,
): RequestSettings {
  const entrance = toEntrance(rule, controllerPort, path);
  return {
    ...params,
    ...entrance,
    headers: { ...params.headers, ...entrance.headers },
    status: BACKEND_STATUS,
    // A test cluster rarely has the real certificate.
    insecure: params.ca === undefined,
  };
}

/**
 * A request that no route matches, so that the controller isn't blamed for a backend, or else a bare
 * connection. Undefined if this Service doesn't lead to a controller's port for users, or may get
 * neither: an Envoy counts as a mesh's proxy, which gets no bare connection.
 */
export function chooseControllerRequest(
  backend: Backend,
  all: readonly Rule[],
  params: ServiceParams,
): Destination | undefined {
  const { service, pods, workloads } = backend;
  const findOwnPort = ({ controller, port }: ControllerPort) =>
    workloads.includes(controller.workload)
      ? tcpPorts(service).find(
          (each) => targetNumber(each, pods[0]) === targetNumber(port, pods[0]),
        )
      : undefined;
  const rules = all.filter(({ controllerPorts }) => controllerPorts.some(findOwnPort));
  const controllerPorts = (rules[0]?.controllerPorts ?? []).flatMap((controllerPort) => {
    const port = findOwnPort(controllerPort);
    return port
      ? [{ ...controllerPort, port, controller: { ...controllerPort.controller, service } }]
      : [];
  });
  const [first] = controllerPorts;
  if (first === undefined) return undefined;
  const hasCatchAll =
    listArguments(first.controller).some((each) => each.startsWith("--default-backend-service")) ||
    rules.some((rule) => rule.host === undefined && matchesPath(rule, "/"));
  const requests = controllerPorts.map((controllerPort) => ({
    ...params,
    ...NO_ROUTE,
    url: `${toOrigin(controllerPort)}/`,
    insecure: true,
  }));
  const chosen = toDestination(backend, first.port, hasCatchAll ? [] : requests, params);
  return "say" in chosen ? undefined : chosen;
}
