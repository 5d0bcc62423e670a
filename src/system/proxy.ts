// Selects a connection's proxy from the kubeconfig, or else from the environment by Go's rules
// (golang.org/x/net/http/httpproxy).

import { Agent, type AgentOptions } from "node:https";
import { BlockList, isIP, isIPv6 } from "node:net";
import { createError } from "../core/errors.ts";
import { type Message, say } from "../text/say.ts";
import { proxyVariables } from "./tool-env.ts";

const KINDS: ReadonlySet<string> = new Set(["http:", "https:", "socks5:", "socks5h:"]);

/**
 * Returns a URL's proxy, or null for a direct connection. `configured` is the kubeconfig's setting
 * (see Kubeconfig.proxy).
 */
export function proxyFor(
  url: URL,
  configured: string | null,
  variables: ReturnType<typeof proxyVariables> = proxyVariables(),
): URL | null {
  if (configured === "none") return null;
  if (configured !== null)
    return parseProxy(
      configured,
      say`correct proxy-url in the kubeconfig: it must start with http://, https:// or socks5://`,
    );
  const { https, except } = variables;
  if (https === "" || bypassesProxy(url, except)) return null;
  return parseProxy(
    https.includes("://") ? https : `http://${https}`,
    say`correct HTTPS_PROXY: it must start with http://, https:// or socks5://`,
  );
}

/**
 * Creates an agent that uses the proxy, if any. `signal` disconnects from a proxy that never
 * answers CONNECT.
 */
export async function agentThrough(
  proxy: URL | null,
  options: AgentOptions,
  signal?: AbortSignal,
): Promise<Agent> {
  if (proxy === null) return new Agent(options);
  if (proxy.protocol.startsWith("socks")) {
    const { SocksProxyAgent } = await import("socks-proxy-agent");
    // Let the proxy resolve names, as kubectl does.
    // oxlint-disable-next-line no-unsafe-class-instance-assignment -- Node takes any agent of its shape.
    return new SocksProxyAgent(proxy.href.replace(/^socks5:/, "socks5h:"), options);
  }
  const { HttpsProxyAgent } = await import("hpagent");
  const proxyRequestOptions = { headers: {}, signal };
  return new HttpsProxyAgent({ ...options, proxy, proxyRequestOptions });
}

/** The proxy's URL for messages, without user and password. */
export function proxyName({ protocol, host }: URL): string {
  return `${protocol}//${host}`;
}

function parseProxy(text: string, advice: Message): URL {
  const url = URL.parse(text);
  if (url !== null && KINDS.has(url.protocol) && url.hostname !== "") return url;
  throw createError(
    "KUBECONFIG_INVALID",
    url === null
      ? say`Firedrill cannot use the proxy configured for the API`
      : say`the API's proxy uses the unsupported protocol "${url.protocol.replace(":", "")}"`,
    advice,
  );
}

/**
 * Matches NO_PROXY entries: names, addresses and networks, with optional ports. Loopback always
 * matches.
 */
function bypassesProxy(url: URL, list: string): boolean {
  const host = url.hostname.replace(/^\[|\]$/g, "").toLowerCase();
  if (host === "localhost" || host.startsWith("127.") || host === "::1") return true;
  const port = url.port === "" ? "443" : url.port;
  return list
    .split(",")
    .map((each) => each.trim().toLowerCase())
    .some((entry) => {
      if (entry === "" || entry === "*") return entry === "*";
      if (entry.includes("/")) return isWithin(host, entry);
      const [, name = "", only] =
        /^\[?(.*?)\]?(?::(\d+))?$/.exec(isIPv6(entry) ? `[${entry}]` : entry) ?? [];
      if (only !== undefined && only !== port) return false;
      if (isIP(name) !== 0) return name === host;
      const domain = name.replace(/^\*/, "");
      return domain.startsWith(".")
        ? host.endsWith(domain)
        : host === domain || host.endsWith(`.${domain}`);
    });
}

function isWithin(host: string, network: string): boolean {
  const [address = "", bits = ""] = network.split("/");
  const [family, of] = [isIP(address), isIP(host)];
  if (
    family === 0 ||
    family !== of ||
    !/^\d+$/.test(bits) ||
    Number(bits) > (family === 4 ? 32 : 128)
  )
    return false;
  const list = new BlockList();
  const type = family === 4 ? "ipv4" : "ipv6";
  list.addSubnet(address, Number(bits), type);
  return list.check(host, type);
}
