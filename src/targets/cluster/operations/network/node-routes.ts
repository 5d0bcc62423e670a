// What a node knows of the way to others: networks of pods behind a node, and the load balancer before the API servers.

import { isIP } from "node:net";
import type { NodeMachine } from "../../../../nodes/access/node-access.ts";
import { runScript } from "../../../../nodes/access/run-script.ts";
import type { Layout } from "../../../../nodes/layouts/layout.ts";
import { readScript } from "../../../../system/read-script.ts";
import { say } from "../../../../text/say.ts";
import { isLocalHost } from "../../../../util/address.ts";

const ASK_MS = 10_000;
const ROUTES = `
if command -v ip >/dev/null 2>&1; then ip -o route show; ip -o -6 route show 2>/dev/null; fi
exit 0`;
/** Where the kubelet reaches the API by the file $1: host name, then every address of it. The node's own addresses follow. */
const FRONT = readScript(import.meta.url, "api-endpoint.sh");

/**
 * Networks that this node reaches through one of these addresses: pods of other nodes where the network of pods is routed. Where it is a tunnel there
 * are none, and what the tunnel carries goes between the nodes' own addresses.
 */
export async function networksBehind(machine: NodeMachine, addresses: readonly string[], signal: AbortSignal): Promise<readonly string[]> {
  return parseRoutes(await runScript(machine, ROUTES, [], { timeoutMs: ASK_MS, what: say`reading the routes` }, signal), addresses);
}

/** Pure: the networks in what `ip -o route show` printed that lie behind one of these addresses. */
export function parseRoutes(text: string, addresses: readonly string[]): readonly string[] {
  const networks = text.split("\n").flatMap((line) => {
    const [network = "", ...words] = line.trim().split(/\s+/);
    const via = words[words.indexOf("via") + 1];
    // A default route is no network of pods, whoever it leads through.
    return words.includes("via") && via !== undefined && addresses.includes(via) && isIP(network.split("/")[0] ?? "") !== 0
      ? [network]
      : [];
  });
  return [...new Set(networks)];
}

/** Addresses by which the kubelet of this node reaches the API, but none of the node's own: a cut of those would part its programs from each other. */
export async function frontOf(machine: NodeMachine, { paths }: Layout, signal: AbortSignal): Promise<readonly string[]> {
  const told = await runScript(
    machine,
    FRONT,
    [paths.kubeletServer],
    { timeoutMs: ASK_MS, what: say`reading the kubelet's configuration` },
    signal,
  );
  const own = new Set([...told.matchAll(/ inet6? ([\da-f.:]+)/g)].map(([, address]) => address));
  return [...new Set(told.split("\n").filter((line) => isIP(line) !== 0 && !isLocalHost(line) && !own.has(line)))];
}
