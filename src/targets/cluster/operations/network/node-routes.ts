// Reads a node's routes to other nodes' pod networks and to the API load balancer.

import { isIP } from "node:net";
import type { NodeMachine } from "../../../../nodes/access/node-access.ts";
import { runReadOnly } from "../../../../nodes/access/run-script.ts";
import { FLAG_FUNCTIONS } from "../../../../nodes/layouts/flags.ts";
import type { Layout } from "../../../../nodes/layouts/layout.ts";
import { readScript } from "../../../../system/read-script.ts";
import { say } from "../../../../text/say.ts";
import { isLocalHost } from "../../../../util/net/address.ts";

const ASK_MS = 10_000;
const ROUTES = `
if command -v ip >/dev/null 2>&1; then ip -o route show; ip -o -6 route show 2>/dev/null; fi
exit 0`;
/**
 * Prints the kubelet's API host from file $1, then all its addresses, then the node's own
 * addresses.
 */
const FRONT = FLAG_FUNCTIONS + readScript(import.meta.url, "api-endpoint.sh");

/**
 * Networks routed through one of these addresses, meaning other nodes' pods. Empty with a tunnelled
 * pod network, whose traffic uses the nodes' own addresses.
 */
export async function networksBehind(
  machine: NodeMachine,
  addresses: readonly string[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  return parseRoutes(
    await runReadOnly(
      machine,
      ROUTES,
      [],
      { timeoutMs: ASK_MS, what: say`reading the routes` },
      signal,
    ),
    addresses,
  );
}

/** Parses `ip -o route show` for networks routed through one of these addresses. */
export function parseRoutes(text: string, addresses: readonly string[]): readonly string[] {
  const networks = text.split("\n").flatMap((line) => {
    const [network = "", ...words] = line.trim().split(/\s+/);
    const via = words[words.indexOf("via") + 1];
    // A default route is never a pod network, whatever its gateway.
    return words.includes("via") &&
      via !== undefined &&
      addresses.includes(via) &&
      isIP(network.split("/")[0] ?? "") !== 0
      ? [network]
      : [];
  });
  return [...new Set(networks)];
}

/**
 * The addresses at which this node's kubelet reaches the API. Excludes the node's own, since
 * cutting them would break local traffic.
 */
export async function frontAddresses(
  machine: NodeMachine,
  { paths }: Layout,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const output = await runReadOnly(
    machine,
    FRONT,
    [paths.kubeletServer],
    { timeoutMs: ASK_MS, what: say`reading the kubelet's configuration` },
    signal,
  );
  const own = new Set([...output.matchAll(/ inet6? ([\da-f.:]+)/g)].map(([, address]) => address));
  return [
    ...new Set(
      output.split("\n").filter((line) => isIP(line) !== 0 && !isLocalHost(line) && !own.has(line)),
    ),
  ];
}
