// What ssh is given for each node, found by the user's own configuration. Connects to nothing.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { sshSettings } from "../../nodes/access/ssh/node.ts";
import { savedText } from "../../util/files/decode-text.ts";
import type { ApiNode } from "./api.ts";
import type { Profile } from "./profile.ts";

type Way = Pick<NonNullable<Profile["ssh"]>, "user" | "options">;

/** More entries than one person writes; each takes a few milliseconds. */
const MAX_COUNT = 1000;

/**
 * Node to host, for nodes whose own name ssh does not know: an entry of the configuration for the node's address, else the address itself. `home`: of the
 * user, where ssh looks for its configuration.
 */
export async function findHosts(
  nodes: readonly Pick<ApiNode, "name" | "address">[],
  way: Way,
  home: string,
  signal: AbortSignal,
): Promise<Readonly<Record<string, string>>> {
  const entries = configuredHosts(way, home);
  const strangers = nodes.filter(({ name }) => !entries.includes(name));
  if (strangers.length === 0) return {};
  const byAddress = new Map<string, string>();
  for (const host of entries.slice(0, MAX_COUNT)) {
    const { hostname } = await sshSettings({ ...way, host }, signal);
    if (!byAddress.has(hostname)) byAddress.set(hostname, host);
  }
  return Object.fromEntries(strangers.map(({ name, address }) => [name, byAddress.get(address) ?? byAddress.get(name) ?? address]));
}

/** The hosts that the user's ssh configuration names. */
export function configuredHosts({ options }: Way, home: string): readonly string[] {
  const named = options[options.indexOf("-F") + 1];
  return entriesOf(options.includes("-F") && named !== undefined ? named : join(home, ".ssh", "config"));
}

/** Names behind "Host" that stand for one machine. */
export function entriesOf(file: string): readonly string[] {
  if (!existsSync(file)) return [];
  const lines = savedText(readFileSync(file)).matchAll(/^[ \t]*Host[ \t=]+(.+)$/gim);
  return [...lines].flatMap(([, names = ""]) => names.trim().split(/\s+/)).filter((name) => !/[*?!]/.test(name));
}
