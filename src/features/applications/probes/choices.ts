// Lists the Services and routes (Ingresses and HTTPRoutes) to which a `service` probe could send
// requests, each with its request or the reason that it has none.

import { targetNumber } from "../../../core/application/ports.ts";
import { matchesEntry } from "../../../core/application/selection.ts";
import { objectName } from "../../../core/kube/objects.ts";
import type { ServiceParams } from "../../../probes/kinds/service.ts";
import { parsePaths } from "../../../probes/service/application.ts";
import type { Destination } from "../../../probes/service/requests.ts";
import { type Message, say } from "../../../text/say.ts";
import type { Backend } from "./backends.ts";
import { chooseControllerRequest, chooseRouteRequest } from "./routes/route-requests.ts";
import { groupRulesTo, type Rule } from "./routes/rule.ts";
import { choosePorts, chooseServiceRequest, speaksMysql } from "./service-requests.ts";

/** One way to reach a backend: a port of its Service, or a route. */
export interface Choice {
  readonly subject: string;
  readonly backend: Backend;
  /**
   * A workload is not tested without its `main` requests. A run is refused without those that the
   * team `listed`. The others change no exit code.
   */
  readonly kind: "main" | "listed" | "listed-route" | "route" | "extra";
  readonly request: Destination | Message;
  /** The team named its page. */
  readonly isNamed?: boolean;
}

export function listChoices(
  backends: readonly Backend[],
  rules: readonly Rule[],
  probeParams: ServiceParams,
): readonly Choice[] {
  const paths = parsePaths(probeParams.paths ?? "");
  const seen = new Set<string>();
  return backends.flatMap((backend) => {
    const { name, workloads, purpose } = backend;
    const [entry, path = probeParams.path] =
      paths.find(([each]) => [name, ...workloads].some((one) => matchesEntry(each, one))) ?? [];
    const params = { ...probeParams, path, connection: probeParams.connection ?? "mixed" };
    const routed = listRouteChoices(backend, rules, params);
    const siblings = backends.filter((each) =>
      each.workloads.some((one) => workloads.includes(one)),
    );
    const isOnlyWay = siblings.every((each) => each.purpose !== "clients");
    // A page for a workload goes to its clients' Service, if it has one.
    const isWanted =
      entry !== undefined && (isOnlyWay || !workloads.some((each) => matchesEntry(entry, each)));
    if (purpose === "clients")
      return [...listServiceChoices(backend, rules, params, seen), ...routed];
    const isShown = isWanted || (isOnlyWay && purpose === "discovery");
    const direct = isShown ? listServiceChoices(backend, rules, params, seen) : [];
    return [...direct.map((each): Choice => ({ ...each, kind: "extra" })), ...routed];
  });
}

/**
 * Lists the requests straight to a Service. It skips those in `seen` and adds the others, since two
 * Services to the same pods, port and page need only one probe.
 */
function listServiceChoices(
  backend: Backend,
  rules: readonly Rule[],
  params: ServiceParams,
  seen: Set<string>,
): readonly Choice[] {
  const { name, service, pods } = backend;
  const ports = choosePorts(backend);
  const about = { subject: name, backend };
  const isNamed = params.path !== undefined;
  const asController = isNamed ? undefined : chooseControllerRequest(backend, rules, params);
  const choices = ports.flatMap((port, index): readonly Choice[] => {
    const isFirst = index === 0;
    if (asController !== undefined && !isFirst) return [];
    const path = isFirst ? params.path : undefined;
    const subject = isFirst ? name : `${name}:${port.port}`;
    const kind = isFirst && service.spec?.selector !== undefined ? "main" : "extra";
    const request = asController ?? chooseServiceRequest(backend, port, { ...params, path });
    if ("say" in request) return [{ subject, backend, kind, request }];
    const key = JSON.stringify([pods.map(objectName), targetNumber(port, pods[0]), path]);
    if (seen.has(key)) return [];
    seen.add(key);
    return [{ subject, backend, kind, isNamed, request: { ...request, subject } }];
  });
  if (speaksMysql(backend))
    return [
      ...choices,
      {
        ...about,
        kind: "extra",
        request: say`MySQL blocks clients that connect without logging in, so it gets no requests`,
      },
    ];
  return ports.length > 0
    ? choices
    : [{ ...about, kind: "main", request: say`Service "${name}" has no TCP port for clients` }];
}

function listRouteChoices(
  backend: Backend,
  rules: readonly Rule[],
  params: ServiceParams,
): readonly Choice[] {
  return [...groupRulesTo(backend.name, rules)].map(([route, own]) => {
    const isShared = rules.some(
      (rule) =>
        rule.route === route && rule.backends.some(({ service }) => service !== backend.name),
    );
    const subject = isShared ? `${route} (${backend.name})` : route;
    return {
      subject,
      backend,
      kind: "route",
      request: chooseRouteRequest({ subject, backend, own }, rules, params),
    };
  });
}
