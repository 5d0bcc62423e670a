// Compiles an undo timer's operations into a standalone shell script per node.

import { createError } from "../../../core/errors.ts";
import { type Op, opFacts } from "../../../core/operations/index.ts";
import { say } from "../../../text/say.ts";
import type { NodeSetup } from "../inspect/scan.ts";
import { liveFolderPrefix } from "../operations/data/scripts.ts";
import type { NodeCall, NodeWork } from "../operations/family.ts";
import type { ClusterOperations } from "../operations/index.ts";
import { throughEtcd } from "./etcd-calls.ts";
import { undoTimerFunctions } from "./functions.ts";

/**
 * The calls for each node. Null if the undo needs power control, another node, or an order across
 * nodes that independent scripts can't keep. The orders they can keep are in rewind-functions.ts
 * and etcd-calls.ts.
 */
export function compileOps(
  ops: readonly Op[],
  operations: Pick<ClusterOperations, "undoTimer">,
): ReadonlyMap<string, readonly NodeCall[]> | null {
  const works = ops.map(operations.undoTimer);
  if (!works.every((work) => work !== null)) return null;
  const nodes = [...new Set(works.flatMap(({ calls }) => calls.map(({ node }) => node)))];
  const calls = orderCalls(works, nodes);
  if (nodes.length === 0 || calls === null) return null;
  return new Map(nodes.map((node) => [node, calls.filter((call) => call.node === node)]));
}

/**
 * The calls with which nodes finish a procedure: all up to the first operation that needs another
 * machine. If such an operation remains, the timer ends as failed, and so stays due.
 */
export function compileFinish(
  ops: readonly Op[],
  operations: Pick<ClusterOperations, "undoTimer">,
): (node: string) => readonly NodeCall[] {
  const works = ops.filter((op) => opFacts(op).role !== "offline").map(operations.undoTimer);
  const end = works.findIndex(
    (work) => work === null || work.etcdApi !== undefined || work.ordered,
  );
  const own = (end === -1 ? works : works.slice(0, end)).filter((work) => work !== null);
  const calls = [...own.flatMap((work) => work.calls), ...own.flatMap(({ waits }) => waits ?? [])];
  return (node) => [
    ...calls.filter((call) => call.node === node),
    ...(end === -1 ? [] : [{ node, what: "the rest needs firedrill recover", argv: ["false"] }]),
  ];
}

function orderCalls(
  works: readonly NodeWork[],
  nodes: readonly string[],
): readonly NodeCall[] | null {
  if (works.some(({ etcdApi }) => etcdApi !== undefined))
    return works.some(({ rewinds }) => rewinds !== undefined) ? null : throughEtcd(works, nodes);
  if (nodes.length > 1 && works.some(({ ordered }) => ordered)) return rewindTogether(works, nodes);
  return [...works.flatMap(({ calls }) => calls), ...works.flatMap(({ waits }) => waits ?? [])];
}

/** Null unless the order is: stop everything, bring data back, start. */
function rewindTogether(
  works: readonly NodeWork[],
  nodes: readonly string[],
): readonly NodeCall[] | null {
  const first = works.findIndex(({ rewinds }) => rewinds !== undefined);
  const [stops, rest] = [works.slice(0, first), works.slice(first)];
  if (
    first === -1 ||
    stops.some(({ ordered }) => !ordered) ||
    rest.some(({ ordered, rewinds }) => ordered && rewinds === undefined)
  )
    return null;
  const members = works.flatMap(({ rewinds }) => rewinds ?? []);
  const watch = (node: string): NodeCall => {
    const others = members.filter(({ machine }) => machine.name !== node);
    // A firewall may open the peer port to members only, and the client port to API servers only.
    const urls = others.map(({ peerUrl, clientUrl }) =>
      others.length < members.length ? peerUrl : clientUrl,
    );
    return { node, what: "watch etcd", argv: ["dm_watch_members", ...urls.map(withPort)] };
  };
  return [
    ...nodes.map(watch),
    ...stops.flatMap(({ calls }) => calls),
    ...nodes.map((node) => ({
      node,
      what: "wait for all of etcd to stop",
      argv: ["dm_await_members"],
    })),
    ...rest.flatMap(({ calls, rewinds }) =>
      rewinds === undefined
        ? calls
        : calls.map((call) => ({ ...call, argv: ["dm_rewind", ...call.argv] })),
    ),
    ...rest.flatMap(({ waits }) => waits ?? []),
  ];
}

function withPort(url: string): string {
  const { hostname, port, protocol } = new URL(url);
  return `${protocol}//${hostname}:${port || (protocol === "https:" ? 443 : 80)}`;
}

export interface NodeScript {
  readonly calls: readonly NodeCall[];
  /** Defines the functions of the families. */
  readonly shell: string;
  readonly setup: NodeSetup;
}

/**
 * The script for one node. `dir` is the undo timer's folder there, `unit` the name of its systemd
 * units.
 */
export function undoTimerScript(
  dir: string,
  unit: string,
  { calls, shell, setup }: NodeScript,
): string {
  const { layout, service, dataDir } = setup;
  const lines = calls.map(({ what, argv }) => `dm_did ${[what, ...argv].map(quoteName).join(" ")}`);
  return `#!/bin/sh
# Written by Firedrill. Undoes a drill on this node if the runner has not done so in time. ops.json beside it lists the operations.
fd_dir=${quoteName(dir)}
fd_unit=${quoteName(unit)}
fd_service=${service === "" ? "" : quoteName(service)}
fd_data=${quoteName(dataDir)}
${liveFolderPrefix(layout)}${undoTimerFunctions(layout, shell)}
dm_begin
${lines.join("\n")}
dm_end
`;
}

/**
 * Quotes a value for the script. Only names (node, role, tag, file), URLs and base64 are allowed.
 */
function quoteName(word: string): string {
  if (/^[\w .:/+=[\]-]+$/.test(word)) return `'${word}'`;
  throw createError(
    "USAGE",
    say`"${word}" cannot be part of an auto-undo script`,
    say`use only letters, digits, dots, dashes and colons in names`,
  );
}
