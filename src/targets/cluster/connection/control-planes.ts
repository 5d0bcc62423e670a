// Installer-specific settings of a control plane node: host name, API server port and etcd servers.

import { join } from "node:path";
import { z } from "zod";
import type { ApiPort } from "../../../core/target/restarts.ts";
import type { ControlPlaneSettings, NodeMachine } from "../../../nodes/access/node-access.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { isLocalHost, urlHost } from "../../../util/net/address.ts";
import { flagValue } from "../../../util/os/flags.ts";
import { parseNodeFacts } from "../inspect/facts-node.ts";
import { recall, remember } from "./remembered.ts";

const READ_MS = 30_000;
const knownSchema = z.record(
  z.string(),
  z.object({
    hostName: z.string(),
    apiPort: z.number().nullable(),
    etcdServers: z.array(z.string()),
  }),
);

/**
 * Reads a machine's API server settings from the manifest, which exists even while the server is
 * down. Undefined if the machine provides none.
 */
export async function readApiServerSettings(
  { name, access }: NodeMachine,
  { shell }: Layout,
  signal: AbortSignal,
): Promise<ControlPlaneSettings | undefined> {
  const answer = await orUnknown(
    access.script(`uname -n\n${shell.manifests}`, [], { timeoutMs: READ_MS }, signal),
  );
  signal.throwIfAborted();
  const text = answer?.stdout ?? "";
  const args = parseNodeFacts(name, text).args("apiserver");
  if (args.length === 0) return undefined;
  return {
    hostName: text.slice(0, text.indexOf("\n")).toLowerCase(),
    apiPort: Number(flagValue(args, "secure-port")) || null,
    etcdServers: flagValue(args, "etcd-servers")?.split(",") ?? [],
  };
}

/**
 * Adds settings to the machines. An unresponsive one gets its remembered settings, or else the
 * others' port. A port in `apiPorts` overrules both.
 */
export async function withSettings(
  {
    machines,
    layout,
    dir,
    apiPorts = [],
  }: {
    readonly machines: readonly NodeMachine[];
    readonly layout: Layout;
    readonly dir: string;
    readonly apiPorts?: readonly ApiPort[] | undefined;
  },
  answers: (machine: NodeMachine) => boolean,
  signal: AbortSignal,
): Promise<readonly NodeMachine[]> {
  const file = join(dir, "control-planes.json");
  const known: Record<string, ControlPlaneSettings> = { ...recall(file, knownSchema) };
  await Promise.all(
    machines.map(async (machine) => {
      const settings =
        machine.controlPlane && answers(machine)
          ? await readApiServerSettings(machine, layout, signal)
          : undefined;
      if (settings !== undefined) known[machine.name] = settings;
    }),
  );
  for (const { node, port } of apiPorts)
    known[node] = { hostName: node, etcdServers: [], ...known[node], apiPort: port };
  const [other] = Object.values(known);
  if (other === undefined) return machines;
  remember(file, known);
  return machines.map((machine) => {
    const settings = known[machine.name] ?? {
      hostName: machine.name,
      apiPort: other.apiPort,
      etcdServers: [],
    };
    return machine.controlPlane ? { ...machine, settings } : machine;
  });
}

/** Whether a URL that is dialled on `from` leads to `to`. */
export function leadsTo(url: string, from: NodeMachine, to: NodeMachine): boolean {
  const host = urlHost(url);
  return isLocalHost(host)
    ? from.name === to.name
    : [to.address, to.name, to.settings?.hostName].includes(host);
}
