// A dead-man's operations as a shell script for each node they concern: it runs there without us, without the network and without the API.

import type { Op } from "../../../core/op.ts";
import { errorOf } from "../../../core/recorded.ts";
import { say } from "../../../text/say.ts";
import type { Places } from "../context.ts";
import { type EtcdPlace, placeWords } from "../look/scan.ts";
import { type ProcessOp, processOf } from "../node-process.ts";
import { ruleComment } from "../own-paths.ts";
import { DEAD_MAN_FUNCTIONS } from "./functions.ts";

/** A function of DEAD_MAN_FUNCTIONS and its arguments, with what it is for in words. */
export interface NodeCall {
  readonly node: string;
  readonly what: string;
  readonly argv: readonly string[];
}

/**
 * What each node would do. Null when a node cannot do it by itself: it needs the API, power or another node, or depends on an order between nodes,
 * which scripts that know nothing of one another do not keep.
 */
export function compileOps(ops: readonly Op[], places: Places): ReadonlyMap<string, readonly NodeCall[]> | null {
  const calls: NodeCall[] = [];
  const after: NodeCall[] = [];
  let inOrder = false;
  for (const op of ops) {
    const compiled = callsOf(op, places);
    if (compiled === null) return null;
    calls.push(...compiled.now);
    after.push(...compiled.after);
    inOrder ||= compiled.ordered;
  }
  const nodes = new Map<string, NodeCall[]>();
  for (const call of [...calls, ...after]) nodes.set(call.node, [...(nodes.get(call.node) ?? []), call]);
  if (nodes.size === 0 || (inOrder && nodes.size > 1)) return null;
  return nodes;
}

interface Compiled {
  readonly now: readonly NodeCall[];
  /** Done when everything else is: waiting must not keep the next thing from being put back. */
  readonly after: readonly NodeCall[];
  readonly ordered: boolean;
}

const NOTHING: Compiled = { now: [], after: [], ordered: false };

function callsOf(op: Op, places: Places): Compiled | null {
  const { machineOf, memberOf } = places;
  // Waiting is for those who watch: on the node the next operation does not need it.
  if (op.op.startsWith("wait.")) return NOTHING;
  if (op.op === "member.start" && (op.extraArgs !== undefined || op.joining === true)) return null;
  if (isProcessOp(op)) return processCalls(op, places);
  if (op.op === "links.set") {
    if (op.links.some(({ cut, delayMs, jitterMs, rateBytes }) => cut || delayMs > 0 || jitterMs > 0 || rateBytes > 0)) return null;
    return free(op.links.map(({ from, to }) => call(memberOf(to).machine.name, `links.set ${from} to ${to}`, ["clear_link", from])));
  }
  if (op.op === "network.heal") {
    return free(op.nodes.map((node) => call(machineOf(node).name, `network.heal ${op.tag}`, ["heal_rules", ruleComment(op.tag)])));
  }
  if (op.op === "routes.bringBack")
    return free([call(machineOf(op.node).name, `routes.bringBack ${op.tag}`, ["bring_back_routes", op.tag])]);
  if (op.op === "data.bringBack")
    return ordered(call(memberOf(op.member).machine.name, `data.bringBack ${op.tag}`, ["dm_bring_back", op.tag]));
  if (op.op === "data.discardAside") {
    return ordered(call(memberOf(op.member).machine.name, `data.discardAside ${op.tag}`, ["discard_data_aside", op.tag]));
  }
  if (op.op === "pki.bringBack") return free([call(machineOf(op.node).name, `pki.bringBack ${op.tag}`, ["bring_back_pki", op.tag])]);
  return null;
}

function isProcessOp(op: Op): op is ProcessOp {
  return op.op.startsWith("member.") || op.op.startsWith("component.");
}

function processCalls(op: ProcessOp, places: Places): Compiled | null {
  const on = processOf(op, places);
  const node = on.machine.name;
  const what = `${op.op} ${"member" in op ? op.member : op.component}`;
  switch (op.op) {
    case "member.start":
    case "component.start":
      if (on.role === "kubelet") return free([call(node, what, ["dm_start_kubelet"])]);
      return {
        ...free([call(node, what, on.kind === "unit" ? ["release_unit", on.unit] : ["release_manifest", on.manifest])]),
        after: [call(node, `${on.role} runs`, ["dm_await", on.role])],
      };
    case "member.resume":
    case "component.resume":
      return free([call(node, what, ["dm_resume", on.role])]);
    case "member.stop":
    case "component.stop":
      if (on.role === "kubelet") return null;
      return ordered(call(node, what, on.kind === "unit" ? ["stop_unit", on.unit, op.how] : ["dm_stop", on.manifest, on.role, op.how]));
    case "member.pause":
    case "component.pause":
      return null;
  }
}

function ordered(now: NodeCall): Compiled {
  return { now: [now], after: [], ordered: true };
}

function free(now: readonly NodeCall[]): Compiled {
  return { now, after: [], ordered: false };
}

function call(node: string, what: string, argv: readonly string[]): NodeCall {
  return { node, what, argv };
}

/** The script of one node. `dir` is the dead-man's folder there, `unit` the name of its systemd units, `place` where its etcd is. */
export function deadManScript(dir: string, unit: string, calls: readonly NodeCall[], place?: EtcdPlace): string {
  const [service, data] = placeWords(place);
  const lines = calls.map(({ what, argv }) => `dm_did ${[what, ...argv].map(quoted).join(" ")}`);
  return `#!/bin/sh
# Written by Firedrill. Puts back what a drill changed on this node when nobody else did in time; ops.json beside it says what that is.
fd_dir=${quoted(dir)}
fd_unit=${quoted(unit)}
fd_service=${service === "" ? "" : quoted(service)}
fd_data=${quoted(data)}
${DEAD_MAN_FUNCTIONS}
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
