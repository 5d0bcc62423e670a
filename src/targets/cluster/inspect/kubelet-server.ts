// Reads where a node's kubelet sends its requests.

import { isIP } from "node:net";
import type { KubeletServer } from "../../../core/target/kubelet-server.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { FLAG_FUNCTIONS } from "../../../nodes/layouts/flags.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";
import { readScript } from "../../../system/read-script.ts";
import { isLocalHost, urlHost, urlPort } from "../../../util/net/address.ts";

const READ_MS = 15_000;
const HTTPS_PORT = 443;
const PRINT_SERVERS = FLAG_FUNCTIONS + readScript(import.meta.url, "kubelet-server.sh");

/**
 * Reads the kubelet's server and its addresses. Null unless the kubeconfig names exactly one
 * server, which the node can resolve.
 */
export async function readKubeletServer(
  { access, controlPlane }: NodeMachine,
  paths: Pick<Layout["paths"], "kubeletKubeconfig" | "agentBalancer">,
  resolve: (host: string) => Promise<readonly string[]>,
  signal: AbortSignal,
): Promise<KubeletServer | null> {
  const { stdout } = await access.script(
    PRINT_SERVERS,
    [paths.kubeletKubeconfig],
    { timeoutMs: READ_MS },
    signal,
  );
  const [url = "", ...others] = new Set(stdout.match(/\S+/g));
  const host = urlHost(url);
  if (host === "" || others.length > 0) return null;
  const balancer = isLocalHost(host) && !controlPlane ? paths.agentBalancer : undefined;
  const hosts = balancer === undefined ? [host] : await readBalancer(access, balancer, signal);
  const resolved = await Promise.all(
    hosts.map(async (each) => (isIP(each) === 0 ? await resolve(each) : [each])),
  );
  if (hosts.length === 0 || resolved.some(({ length }) => length === 0)) return null;
  return { host: hosts.join(", "), port: urlPort(url) ?? HTTPS_PORT, addresses: resolved.flat() };
}

/** The servers that an agent's own load balancer knows: the one it joined, and those it learnt. */
async function readBalancer(
  access: NodeMachine["access"],
  file: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { stdout } = await access.script('cat "$1"', [file], { timeoutMs: READ_MS }, signal);
  const hosts = [...stdout.matchAll(/"(?:https:\/\/([^"]+)|([^"/\s]+:\d+))"/g)].map(
    ([, joined, learnt]) => urlHost(`https://${joined ?? learnt}`),
  );
  return [...new Set(hosts)];
}
