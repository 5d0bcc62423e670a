// What one node tells of its programs: asked once a run, so it may take a moment.

import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";
import type { ControlPlaneRole } from "../../../nodes/layouts/processes.ts";
import type { NodeScan } from "../context.ts";
import { type NodeSetup, scanNode } from "./scan.ts";

const DEADLINE_MS = 15_000;

/** One node's programs and settings. */
export interface NodeFacts {
  readonly node: string;
  readonly kubelet: string | undefined;
  readonly containerd: string | undefined;
  readonly crio: string | undefined;
  /** The image that containerd is set to for the sandboxes of pods: it is on the node, whatever its version. */
  readonly pauseImage: string | undefined;
  /** The kubelet's configuration; empty when it was not found. */
  readonly kubeletConfig: string;
  /** What a static pod's process was started with; of none that runs, what its manifest says. Empty without either. */
  readonly args: (role: ControlPlaneRole) => readonly string[];
  readonly image: (role: ControlPlaneRole) => string | undefined;
}

/** Prints sections, each below a line `== NAME`. The arguments are pairs of a role and its pid. */
function factsScript({ paths, shell }: Layout): string {
  return `
${shell.programs}
echo "== config"; cat ${paths.kubeletConfig} 2>/dev/null
${shell.manifests}
${shell.arguments}
true
`;
}

/** Null when the machine does not answer. */
export async function readNodeFacts(machine: NodeMachine, setup: NodeSetup, signal: AbortSignal): Promise<NodeFacts | null> {
  try {
    const scan = await scanNode(machine, setup, signal);
    const { stdout } = await machine.access.script(factsScript(setup.layout), pidsOf(scan), { timeoutMs: DEADLINE_MS }, signal);
    return parseNodeFacts(machine.name, stdout);
  } catch {
    signal.throwIfAborted();
    return null;
  }
}

function pidsOf({ processes }: NodeScan): readonly string[] {
  return processes.flatMap(({ role, pid }) => (role === "kubelet" ? [] : [role, String(pid)]));
}

/** Pure: what the script printed. */
export function parseNodeFacts(node: string, text: string): NodeFacts {
  const sections = new Map<string, readonly string[]>();
  let name = "";
  for (const line of text.split("\n")) {
    if (line.startsWith("== ")) name = line.slice(3);
    else sections.set(name, [...(sections.get(name) ?? []), line]);
  }
  const linesOf = (section: string): readonly string[] => sections.get(section) ?? [];
  return {
    node,
    kubelet: /v(\d+\.\d+\.\d+\S*)/.exec(linesOf("kubelet").join(" "))?.[1],
    containerd: /\sv?(\d+\.\d+\.\d+\S*)/.exec(linesOf("containerd").join(" "))?.[1],
    crio: /(\d+\.\d+\.\d+\S*)/.exec(linesOf("crio").join(" "))?.[1],
    // containerd 1 has `sandbox_image`, containerd 2 `sandbox` among its pinned images; `crictl info` no longer tells it there.
    pauseImage: linesOf("runtime").flatMap((line) => /^\s*sandbox(?:_image)?\s*=\s*["']([^"']+)["']/.exec(line)?.[1] ?? [])[0],
    kubeletConfig: linesOf("config").join("\n").trim(),
    args: (role) => {
      const live = linesOf(`args ${role}`).flatMap((each) => (each === "" ? [] : [asFlag(each)]));
      return live.length > 0 ? live : manifestArgs(linesOf(`manifest ${role}`));
    },
    image: (role) => linesOf(`manifest ${role}`).flatMap((line) => /^\s+image: (\S+)/.exec(line)?.[1] ?? [])[0],
  };
}

/** The flags in a manifest's lists, with values that are items of their own. */
function manifestArgs(lines: readonly string[]): readonly string[] {
  const items = lines.map((line) => /^\s+- (["']?)(\S.*?)\1\s*$/.exec(line)?.[2] ?? "");
  return items.filter((item, at) => item.startsWith("--") || (item !== "" && /^--[^=]+$/.test(items[at - 1] ?? "")));
}

/** `ETCD_ELECTION_TIMEOUT=5000` as the argument that it stands for. */
function asFlag(line: string): string {
  const [, name, value = ""] = /^ETCD_([A-Z_]+)=(.*)$/.exec(line) ?? [];
  return name === undefined ? line : `--${name.toLowerCase().replaceAll("_", "-")}=${value}`;
}

/** Top-level settings of a kubelet's configuration, as they are written. */
export function settingsOf(config: string): ReadonlyMap<string, string> {
  return new Map(
    [...config.matchAll(/^([A-Za-z][A-Za-z0-9]*): +(\S.*)$/gm)].map(([, name = "", value = ""]) => [name, value.replace(/^"(.*)"$/, "$1")]),
  );
}
