// Reads a node's versions and settings. Runs once per run, so it may be slow.

import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import { FLAG_FUNCTIONS } from "../../../nodes/layouts/flags.ts";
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
  /** containerd's configured sandbox image, which is on the node whatever its version. */
  readonly pauseImage: string | undefined;
  /** The kubelet's configuration; empty when it was not found. */
  readonly kubeletConfig: string;
  /**
   * A static pod's process arguments, or its manifest's if it isn't running. Empty without either.
   */
  readonly args: (role: ControlPlaneRole) => readonly string[];
  readonly image: (role: ControlPlaneRole) => string | undefined;
}

/** Prints sections, each below a line `== NAME`. The arguments are pairs of a role and its pid. */
function factsScript({ paths, shell }: Layout): string {
  return `${FLAG_FUNCTIONS}
${shell.programs}
echo "== config"; cat ${paths.kubeletConfig} 2>/dev/null
${shell.manifests}
${shell.arguments}
true
`;
}

/** Reads one node's facts. Null if its machine does not answer. */
export async function readNodeFacts(
  machine: NodeMachine,
  setup: NodeSetup,
  signal: AbortSignal,
): Promise<NodeFacts | null> {
  try {
    const scan = await scanNode(machine, setup, signal);
    const { stdout } = await machine.access.script(
      factsScript(setup.layout),
      rolePidArgs(scan),
      { timeoutMs: DEADLINE_MS },
      signal,
    );
    return parseNodeFacts(machine.name, stdout);
  } catch {
    signal.throwIfAborted();
    return null;
  }
}

function rolePidArgs({ processes }: NodeScan): readonly string[] {
  return processes.flatMap(({ role, pid }) => (role === "kubelet" ? [] : [role, String(pid)]));
}

/** Parses the output of `factsScript`. */
export function parseNodeFacts(node: string, text: string): NodeFacts {
  const sections = new Map<string, readonly string[]>();
  let name = "";
  for (const line of text.split("\n")) {
    if (line.startsWith("== ")) name = line.slice(3);
    else sections.set(name, [...(sections.get(name) ?? []), line]);
  }
  const sectionLines = (section: string): readonly string[] => sections.get(section) ?? [];
  return {
    node,
    kubelet: /v(\d+\.\d+\.\d+\S*)/.exec(sectionLines("kubelet").join(" "))?.[1],
    containerd: /\sv?(\d+\.\d+\.\d+\S*)/.exec(sectionLines("containerd").join(" "))?.[1],
    crio: /(\d+\.\d+\.\d+\S*)/.exec(sectionLines("crio").join(" "))?.[1],
    // containerd 1 has `sandbox_image`. containerd 2 has `sandbox` among its pinned images, and
    // `crictl info` no longer reports it.
    pauseImage: sectionLines("runtime").flatMap(
      (line) => /^\s*sandbox(?:_image)?\s*=\s*["']([^"']+)["']/.exec(line)?.[1] ?? [],
    )[0],
    kubeletConfig: sectionLines("config").join("\n").trim(),
    args: (role) => {
      const live = sectionLines(`args ${role}`).filter((each) => each !== "");
      return live.length > 0 ? live : manifestArgs(sectionLines(`manifest ${role}`));
    },
    image: (role) =>
      sectionLines(`manifest ${role}`).flatMap(
        (line) => /^\s+image: (\S+)/.exec(line)?.[1] ?? [],
      )[0],
  };
}

/** The flags in a manifest's lists, including values that are separate items. */
function manifestArgs(lines: readonly string[]): readonly string[] {
  const items = lines.map((line) => /^\s+- (["']?)(\S.*?)\1\s*$/.exec(line)?.[2] ?? "");
  return items.filter(
    (item, at) => item.startsWith("--") || (item !== "" && /^--[^=]+$/.test(items[at - 1] ?? "")),
  );
}

/** Top-level settings of a kubelet's configuration, as they are written. */
export function parseKubeletSettings(config: string): ReadonlyMap<string, string> {
  return new Map(
    [...config.matchAll(/^([A-Za-z][A-Za-z0-9]*): +(\S.*)$/gm)].map(([, name = "", value = ""]) => [
      name,
      value.replace(/^"(.*)"$/, "$1"),
    ]),
  );
}
