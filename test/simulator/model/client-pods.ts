// The pods that try the paths of the cluster's own clients.
import { createError } from "../../../src/core/errors.ts";
import type { Service } from "../../../src/core/kube/objects.ts";
import { ensureNamespace } from "../../../src/core/kube/run-namespace.ts";
import type { ClientPod, ClientPodRequest } from "../../../src/probes/client-paths/pod.ts";
import type { Address, PathState } from "../../../src/probes/client-paths/protocol.ts";
import { say } from "../../../src/text/say.ts";
import { isDropped } from "../../support/fake-machines.ts";
import type { Cluster } from "./cluster.ts";
import { isKubeletHeard } from "./controllers.ts";

const okIf = (isOk: boolean): PathState => (isOk ? "ok" : "broken");

export async function startModelClientPod(
  cluster: Cluster,
  { kube, runId, node }: ClientPodRequest,
  signal: AbortSignal,
): Promise<ClientPod> {
  const { traits } = cluster;
  if (traits.nodesWithoutImage.includes(node))
    throw createError("CANARY_REFUSED", say`the model's node has no image`);
  const namespace = await ensureNamespace(kube, runId, signal);
  const listPorts = () =>
    cluster.kube
      .all<Service>("services")
      .filter(({ metadata }) => metadata.namespace === namespace)
      .flatMap(({ spec }) => spec?.ports ?? []);
  const follows = (watcher: string): boolean =>
    !traits.stuckWatchers.includes(watcher) &&
    [...cluster.etcd.members.keys()].some(
      (host) => (traits.watcherServers[watcher] ?? host) === host && reaches(cluster, node, host),
    );
  return {
    node,
    namespace,
    name: `firedrill-client-${node}`,
    uid: node,
    ask: async ({ servers, tokens = [], api, route, name }) => {
      if (!isKubeletHeard(cluster, node)) throw new Error(`the pod on ${node} does not answer`);
      const ports = listPorts();
      return {
        servers: servers?.map((server) => tryToken(cluster, node, server, tokens)),
        api: api && okIf(!listsDeadServer(cluster) && (follows(node) || !isAnyDown(cluster))),
        route: route && okIf(follows(node) && ports.some(({ port }) => port === route.port)),
        name:
          name === undefined
            ? undefined
            : okIf(follows("dns") && ports.some((port) => name.startsWith(`_${port.name}.`))),
      };
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

function isAnyDown({ kube }: Cluster): boolean {
  return kube.down.size > 0;
}

function listsDeadServer({ kube, state, clock, traits }: Cluster): boolean {
  return [...kube.down].some(
    (name) =>
      clock.monoMs() < (state.since.get(`${name} fails`) ?? Infinity) + traits.dropEndpointMs,
  );
}

function reaches({ kube, machines }: Cluster, node: string, host: string): boolean {
  return !kube.down.has(`apiserver-${host}`) && !isDropped(machines, node, host, 6443);
}

function tryToken(
  cluster: Cluster,
  node: string,
  address: Address,
  tokens: readonly string[],
): PathState {
  const host = `cp-${address.host.split(".").at(-1)}`;
  if (!reaches(cluster, node, host) || cluster.traits.serversClosedToPods.includes(host))
    return "unknown";
  const { serversWithOtherKey, serversSigningWrongly } = cluster.traits;
  return okIf(
    !serversWithOtherKey.includes(host) && !tokens.some((by) => serversSigningWrongly.includes(by)),
  );
}
