// Turns the requests that a suite lists for its workloads into a probe's destinations. Each goes
// straight to a Service, and a read also through the routes to it. A write never takes a route,
// because a proxy may send a request twice.

import { listServingPorts } from "../../../core/application/client-services.ts";
import { findScheme, type Port, tcpPorts } from "../../../core/application/ports.ts";
import { matchesEntry } from "../../../core/application/selection.ts";
import type {
  TeamCall,
  TeamLogin,
  TeamRequest,
  TeamRequests,
} from "../../../core/application/team-requests.ts";
import { type ByWorkload, findEntry } from "../../../core/application/workload-settings.ts";
import { isHeadless } from "../../../core/application/workloads.ts";
import { createError } from "../../../core/errors.ts";
import { SERVICE_NAME, type ServiceParams } from "../../../probes/kinds/service.ts";
import type { LoginSettings, RequestSettings } from "../../../probes/request/fields.ts";
import { address, findObjection, prefersOwnZone } from "../../../probes/service/requests.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { say } from "../../../text/say.ts";
import type { Backend } from "./backends.ts";
import type { Choice } from "./choices.ts";
import { findProtocol } from "./protocols.ts";
import { findEntrances } from "./routes/route-requests.ts";
import { groupRulesTo, type Rule } from "./routes/rule.ts";

/** One pod sends them all, beside the usual requests. */
const MAX_REQUESTS = 40;
const MAX_ROUTES = 2;
/** Checking a password is slow on purpose. */
const LOGIN_WITHIN_MS = 10_000;

interface Listed extends TeamRequests {
  readonly workload: string;
}

interface Endpoint {
  readonly backend: Backend;
  readonly port: Port;
}

interface DirectRequest {
  readonly request: TeamRequest;
  readonly endpoint: Endpoint;
  readonly settings: RequestSettings;
  /** "(GET /orders)" */
  readonly suffix: string;
}

/** Finds the workload of each entry with requests. Throws if there is none, or more than one. */
export function matchWorkloads(
  settings: ByWorkload<TeamRequests>,
  names: readonly string[],
): readonly Listed[] {
  const entries = Object.entries(settings).filter(([, { requests }]) => requests !== undefined);
  const matched = entries.map(([entry]) => {
    const matches = names.filter((name) => matchesEntry(entry, name)).toSorted();
    const [first] = matches;
    if (first === undefined)
      throw createError(
        "NOTHING_PICKED",
        say`the suite lists requests for "${entry}", but no workload with pods has that name`,
        say`choose from: ${abbreviateList(names, 20)}`,
      );
    // A namesake in another namespace may be another team's, and must not get the password.
    if (matches.some((name) => namespaceOf(name) !== namespaceOf(first)))
      throw createError(
        "GUARD_REFUSED",
        say`the suite lists requests for "${entry}", but several workloads have that name`,
        say`choose from: ${abbreviateList(matches, 20)}`,
      );
    return first;
  });
  const withRequests = Object.fromEntries(entries);
  return [...new Set(matched)].map((workload) => ({
    ...findEntry(withRequests, workload),
    workload,
  }));
}

function namespaceOf(name: string): string {
  return name.split("/")[0] ?? "";
}

/** Returns the choices for each listed request. Throws if a request has no Service to go to. */
export function listTeamChoices(
  listed: readonly Listed[],
  backends: readonly Backend[],
  rules: readonly Rule[],
  params: ServiceParams,
): readonly Choice[] {
  const seen: string[] = [];
  const choices = listed.flatMap(({ workload, login, requests = [] }) => {
    const own = backends.filter(({ workloads }) => workloads.includes(workload));
    return requests.flatMap((request): readonly Choice[] => {
      const endpoint = findEndpoint(workload, request, own);
      const { backend } = endpoint;
      const loginSettings = login && toLoginSettings(workload, login, backends, params);
      const settings = toRequestSettings(workload, request, endpoint, loginSettings, params);
      refuseUneven(backend, settings);
      const label = `${request.method} ${new URL(settings.url).pathname}`;
      seen.push(`${backend.name} ${label}`);
      const count = seen.filter((each) => each === seen.at(-1)).length;
      const suffix = `(${label}${count > 1 ? ` #${count}` : ""})`;
      const subject = `${backend.name} ${suffix}`;
      const { workloads, service } = backend;
      const direct: Choice = {
        subject,
        backend,
        kind: "listed",
        isNamed: (request.status ?? 0) < 400,
        request: { subject, settings, workloads, isZonal: prefersOwnZone(service) },
      };
      return [direct, ...listRoutedChoices({ request, endpoint, settings, suffix }, rules)];
    });
  });
  if (seen.length <= MAX_REQUESTS) return choices;
  throw createError(
    "GUARD_REFUSED",
    say`the suite lists ${seen.length} requests, but one run sends at most ${MAX_REQUESTS}`,
    say`split them over several suites`,
  );
}

/**
 * Sends a read through each route that passes it on, since a route may break for one page and not
 * for another. Only a success shows that the backend answered, and not the controller.
 */
function listRoutedChoices(
  { request, endpoint: { backend, port }, settings, suffix }: DirectRequest,
  rules: readonly Rule[],
): readonly Choice[] {
  const { isWrite, status = 200, redirectsTo, path } = request;
  if (isWrite || status >= 300 || redirectsTo !== undefined) return [];
  return [...groupRulesTo(backend.name, rules).values()]
    .flatMap((own) => findEntrances({ backend, own }, port, path, rules) ?? [])
    .slice(0, MAX_ROUTES)
    .map(({ route, entrances }): Choice => {
      const subject = `${route.name} to ${backend.name} ${suffix}`;
      const [first = settings, ...fallbacks] = entrances.map(({ url, host, headers }) => ({
        ...settings,
        url,
        host: host ?? settings.host,
        headers: { ...settings.headers, ...headers },
      }));
      const { workloads } = backend;
      return {
        subject,
        backend,
        kind: "listed-route",
        request: { subject, settings: first, fallbacks, workloads, route },
      };
    });
}

/** Finds the Service and port that a request names, or else the workload's first for HTTP. */
function findEndpoint(workload: string, call: TeamCall, backends: readonly Backend[]): Endpoint {
  const {
    namespace = namespaceOf(workload),
    name,
    port: wanted,
  } = SERVICE_NAME.exec(call.service ?? "")?.groups ?? {};
  const candidates = backends
    .filter((each) =>
      name === undefined
        ? each.workloads.includes(workload) && each.purpose !== "internal"
        : each.name === `${namespace}/${name}`,
    )
    .toSorted((a, b) => Number(a.purpose !== "clients") - Number(b.purpose !== "clients"))
    .flatMap((backend) =>
      (wanted === undefined ? listServingPorts : tcpPorts)(backend.service).map((port) => ({
        backend,
        port,
        protocol: findProtocol(port, backend.pods[0]),
      })),
    );
  const found =
    wanted === undefined
      ? (candidates.find(({ protocol }) => protocol === "http") ??
        candidates.find(({ protocol }) => protocol === undefined))
      : candidates.find(({ port }) => port.name === wanted || String(port.port) === wanted);
  if (found !== undefined) return found;
  const known = backends
    .filter((each) => name !== undefined || each.workloads.includes(workload))
    .flatMap((each) => tcpPorts(each.service).map(({ port }) => `${each.name}:${port}`));
  throw createError(
    "NOTHING_PICKED",
    call.service === undefined
      ? say`${workload} has no Service with ready pods and an HTTP port, which its requests need`
      : say`the requests of ${workload} can't use the Service "${call.service}"`,
    known.length === 0
      ? say`compare the Service's selector with the labels of its pods`
      : say`set "service" to one of: ${abbreviateList(known, 20)}`,
  );
}

/** Refuses a Service that would send all requests to one of its pods, and so hide the others. */
function refuseUneven({ name, service, pods }: Backend, settings: RequestSettings): void {
  const why =
    isHeadless(service) && pods.length > 1
      ? say`Service "${name}" is headless, so its clients choose a pod themselves`
      : findObjection(service, [], pods, { subject: name, settings })?.said;
  if (why !== undefined)
    throw createError(
      "NOTHING_PICKED",
      why,
      say`set the request's "service" to one that spreads requests over all pods`,
    );
}

/** Takes nothing from the probe's own request but its certificates. */
function toSettings(call: TeamCall, { backend, port }: Endpoint, params: ServiceParams) {
  const { service, pods } = backend;
  const { method, host, headers, bearerToken, basicAuth, body, form, json } = call;
  const { status, expectText, redirectsTo } = call;
  const { ca, clientCertificate } = params;
  return {
    url: `${findScheme(port, pods[0]) ?? "http"}://${address(service, port, pods)}${call.path}`,
    method,
    host,
    headers,
    bearerToken,
    basicAuth,
    body,
    form,
    json,
    status,
    expectText,
    redirectsTo,
    ca,
    clientCertificate,
    insecure: ca === undefined,
  };
}

function toLoginSettings(
  workload: string,
  login: TeamLogin,
  backends: readonly Backend[],
  params: ServiceParams,
): LoginSettings {
  return {
    settings: toSettings(login, findEndpoint(workload, login, backends), params),
    deadlineMs: login.timeoutMs ?? LOGIN_WITHIN_MS,
    token: login.token,
  };
}

function toRequestSettings(
  workload: string,
  request: TeamRequest,
  endpoint: Endpoint,
  login: LoginSettings | undefined,
  params: ServiceParams,
): RequestSettings {
  const { isWrite, everyMs, timeoutMs, redirectsTo = null } = request;
  return {
    ...params,
    ...toSettings(request, endpoint, params),
    redirectsTo,
    connection: isWrite ? "new" : (params.connection ?? "mixed"),
    team: { workload, isWrite, everyMs, deadlineMs: timeoutMs, login },
  };
}
