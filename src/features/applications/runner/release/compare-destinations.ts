// Finds what an upgrade or rollback did to the Services and routes that the probes send requests
// to. A `Snapshot` is the cluster's objects before or after that change.

import { isHeadless, routesTo } from "../../../../core/application/workloads.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { objectName, type Service } from "../../../../core/kube/objects.ts";
import { address } from "../../../../probes/service/requests.ts";
import type { WorkingProbe } from "../../../../probes/service/working-probe.ts";
import type { ClosedPort } from "../../core/release-records.ts";
import { matchesPath, type Rule } from "../../probes/routes/rule.ts";
import type { Snapshot } from "./read-snapshot.ts";

const RESOURCES = {
  Service: "services",
  Ingress: "ingresses",
  HTTPRoute: "httproutes.gateway.networking.k8s.io",
} as const;

/** Notes when each Service or route first changed, by a name such as "Service shop/web". */
export function watchDestinations(
  kube: KubeClient,
  probes: readonly WorkingProbe[],
  nowMs: () => number,
): Disposable & { readonly changedAtMs: ReadonlyMap<string, number> } {
  const changedAtMs = new Map<string, number>();
  const watches = Object.entries(RESOURCES)
    .filter(
      ([kind]) =>
        kind === "Service" || probes.some(({ placed }) => placed.route?.name.startsWith(kind)),
    )
    .map(([kind, resource]) =>
      kube.watch(
        resource,
        {},
        {
          onSync: () => undefined,
          onState: () => undefined,
          onEvent: (_type, object) => {
            const name = `${kind} ${objectName(object)}`;
            if (!changedAtMs.has(name)) changedAtMs.set(name, nowMs());
          },
        },
      ),
    );
  return {
    changedAtMs,
    [Symbol.dispose]: () => {
      for (const each of watches) each[Symbol.dispose]();
    },
  };
}

/**
 * The object through which the release stopped offering what the probe asks. A Service or route that
 * stays, but leads nowhere, is still offered: its requests fail for users too.
 */
export function findWithdrawn(
  { spec, placed }: WorkingProbe,
  before: Snapshot,
  after: Snapshot,
): string | undefined {
  const url = new URL(String(spec.params["url"]));
  const [name, namespace] = url.hostname.split(".");
  const service = `${namespace}/${name}`;
  if (offersPort(before, service, url) && !offersPort(after, service, url))
    return `Service ${service}`;
  const { route, workloads = [] } = placed;
  if (
    route !== undefined &&
    // The team says that a listed request works on both releases, so users must still reach it.
    !(placed.isListed === true && isStillRouted(route.name, before, after)) &&
    !keepsRule(route.name, url.pathname, spec.params["host"], before, after)
  )
    return route.name;
  const isTakenOver = [...after.workloads.keys()].some((each) =>
    workloads.some((old) =>
      listServices(before, old).some((own) => listServices(after, each).includes(own)),
    ),
  );
  return !isTakenOver && workloads.every((each) => after.wanted.get(each) === 0)
    ? workloads[0]
    : undefined;
}

function listServices({ workloads }: Snapshot, workload: string): readonly string[] {
  return (workloads.get(workload)?.traits.services ?? []).map(
    (name) => `${workload.split("/")[0]}/${name}`,
  );
}

function listPodsBehind({ workloads }: Snapshot, service: Service) {
  return [...workloads.values()]
    .flatMap(({ pods }) => pods)
    .filter((pod) => routesTo(service, pod));
}

function offersPort(snapshot: Snapshot, name: string, { hostname, port, protocol }: URL): boolean {
  const service = snapshot.services.get(name);
  if (service === undefined) return false;
  const pods = listPodsBehind(snapshot, service);
  // An alias has no ports, and only a pod tells the number of a headless Service's named one.
  if (service.spec?.type === "ExternalName" || (isHeadless(service) && pods.length === 0))
    return true;
  const asked = `${hostname}:${port || (protocol === "https:" ? 443 : 80)}`;
  return (service.spec?.ports ?? []).some((each) => address(service, each, pods) === asked);
}

/** Whether any route still leads to one of the Services that this route led to. */
function isStillRouted(route: string, before: Snapshot, after: Snapshot): boolean {
  const listBackends = (rules: readonly Rule[]): ReadonlySet<string> =>
    new Set(rules.flatMap(({ backends }) => backends.map(({ service }) => service)));
  const old = listBackends(before.rules.filter((rule) => rule.route === route));
  return !old.isDisjointFrom(listBackends(after.rules));
}

/** Whether a rule still serves the page, even in a route of another name or written another way. */
function keepsRule(
  route: string,
  page: string,
  host: unknown,
  before: Snapshot,
  after: Snapshot,
): boolean {
  const [old] = before.rules
    .filter((rule) => rule.route === route && matchesPath(rule, page))
    .toSorted(
      (a, b) => Number(b.host === host) - Number(a.host === host) || b.path.length - a.path.length,
    );
  if (old === undefined) return true;
  const services = new Set(old.backends.map(({ service }) => service));
  return after.rules.some(
    (rule) =>
      (rule.host ?? old.host) === old.host &&
      matchesPath(rule, page) &&
      (rule.path === old.path || rule.backends.some(({ service }) => services.has(service))),
  );
}

/** The Services that were re-created, or that stopped leading to the pods and ports that served. */
export function listSwitchedServices(before: Snapshot, after: Snapshot): readonly string[] {
  return [...before.services].flatMap(([name, old]) => {
    const now = after.services.get(name);
    if (now === undefined) return [];
    const isSwitched =
      old.metadata.uid !== now.metadata.uid ||
      listPodsBehind(before, old).some((pod) => !routesTo(now, pod)) ||
      (old.spec?.ports ?? []).some(({ port, targetPort }) =>
        now.spec?.ports?.some((each) => each.port === port && each.targetPort !== targetPort),
      );
    return isSwitched ? [name] : [];
  });
}

/**
 * Lists the ports that a Service no longer has, each with the time at which the Service changed.
 */
export function listClosedPorts(
  before: Snapshot,
  after: Snapshot,
  changedAtMs: ReadonlyMap<string, number>,
): readonly ClosedPort[] {
  return [...before.services].flatMap(([service, old]) => {
    const now = after.services.get(service)?.spec;
    const atMs = changedAtMs.get(`Service ${service}`);
    if (atMs === undefined || now?.type === "ExternalName") return [];
    return (old.spec?.ports ?? [])
      .filter(({ port }) => now?.ports?.some((each) => each.port === port) !== true)
      .map(({ port }) => ({ service, port, atMs }));
  });
}
