// A dead-man's operations as a shell script for each node they concern: it runs there without us, without the network and without the API.

import { errorOf } from "../../../core/errors.ts";
import type { Op } from "../../../core/operations/index.ts";
import { say } from "../../../text/say.ts";
import type { NodeSetup } from "../look/scan.ts";
import type { NodeCall } from "../operations/family.ts";
import type { ClusterOperations } from "../operations/index.ts";
import { deadManFunctions } from "./functions.ts";

/**
 * What each node would do. Null when a node cannot do it by itself: it needs the API, power or another node, or depends on an order between nodes,
 * which scripts that know nothing of one another do not keep.
 */
export function compileOps(
  ops: readonly Op[],
  operations: Pick<ClusterOperations, "deadMan">,
): ReadonlyMap<string, readonly NodeCall[]> | null {
  const calls: NodeCall[] = [];
  const after: NodeCall[] = [];
  let inOrder = false;
  for (const op of ops) {
    const work = operations.deadMan(op);
    if (work === null) return null;
    calls.push(...work.calls);
    after.push(...(work.waits ?? []));
    inOrder ||= work.ordered === true;
  }
  const nodes = new Map<string, NodeCall[]>();
  for (const call of [...calls, ...after]) nodes.set(call.node, [...(nodes.get(call.node) ?? []), call]);
  if (nodes.size === 0 || (inOrder && nodes.size > 1)) return null;
  return nodes;
}

export interface NodeScript {
  readonly calls: readonly NodeCall[];
  /** Defines the functions of the families. */
  readonly shell: string;
  readonly setup: NodeSetup;
}

/** The script of one node. `dir` is the dead-man's folder there, `unit` the name of its systemd units. */
export function deadManScript(dir: string, unit: string, { calls, shell, setup }: NodeScript): string {
  const { layout, service, dataDir } = setup;
  const lines = calls.map(({ what, argv }) => `dm_did ${[what, ...argv].map(quoted).join(" ")}`);
  return `#!/bin/sh
# Written by Firedrill. Puts back what a drill changed on this node when nobody else did in time; ops.json beside it says what that is.
fd_dir=${quoted(dir)}
fd_unit=${quoted(unit)}
fd_service=${service === "" ? "" : quoted(service)}
fd_data=${quoted(dataDir)}
${deadManFunctions(layout, shell)}
dm_begin
${lines.join("\n")}
dm_end
`;
}

/** Everything that varies in the script is a name: of a node, a role, a tag, a file. Nothing else gets in. */
function quoted(word: string): string {
  if (/^[\w .:/-]+$/.test(word)) return `'${word}'`;
  throw errorOf("USAGE", say`"${word}" cannot be part of an auto-undo script`, say`names are letters, digits, dots, dashes and colons`);
}
