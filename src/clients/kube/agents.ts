// What carries the calls to one server: kept connections, checked certificates, and a proxy where there is one.
import type { Agent, AgentOptions } from "node:https";
import { isIP } from "node:net";
import { checkServerIdentity } from "node:tls";
import { agentThrough, proxyFor } from "../../system/proxy.ts";
import type { KubeCredentials } from "./auth/credentials.ts";

/** Idle sockets are closed by us before the API server does so after 90 s (k8s.io/apiserver, secure_serving.go): no request can meet that. */
const IDLE_MS = 60_000;

/**
 * An agent for the server at `url` of a cluster whose clients use `front`. A server that is met at its node's address may have a certificate for the
 * front's name alone, and gives the right one when it is asked for by that name.
 */
export async function agentFor({ secureContext, config }: KubeCredentials, url: URL, front: URL): Promise<Agent> {
  const names = config.tlsServerName === null ? [hostOf(url), hostOf(front)] : [config.tlsServerName];
  const asked = names.findLast((name) => isIP(name) === 0);
  const options: AgentOptions = {
    keepAlive: true,
    timeout: IDLE_MS,
    // Every dial is a whole handshake: what it costs does not depend on which server was met before.
    maxCachedSessions: 0,
    secureContext,
    rejectUnauthorized: !config.insecure,
    servername: asked ?? "",
    checkServerIdentity: (_host, certificate) => {
      const problems = names.map((name) => checkServerIdentity(name, certificate));
      return problems.includes(undefined) ? undefined : problems[0];
    },
  };
  return agentThrough(proxyFor(url, config.proxy), options);
}

/** Host of a URL as certificates have it. */
export function hostOf(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, "");
}

/** Closes the connections that carry nothing now. */
export function closeIdle(agent: Agent): void {
  for (const sockets of Object.values(agent.freeSockets)) for (const socket of sockets ?? []) socket.destroy();
}
