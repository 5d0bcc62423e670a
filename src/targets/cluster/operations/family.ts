// What a family of operations tells the rest of the cluster target.

import type { Op, OpOf } from "../../../core/operations/index.ts";
import type { Residue } from "../../../core/target/target.ts";
import type { ClusterView } from "../../../core/target/view.ts";
import type { ControlPlaneRole } from "../../../nodes/layouts/processes.ts";
import type { KubeOp } from "../../../operations/kube/ops.ts";
import type { OpEntry } from "../../../operations/op-table.ts";
import type { Json } from "../../../util/json.ts";
import type { ClusterContext, ClusterMember, NodeScan } from "../context.ts";

/** The operations of a family of core/operations, without those that only call the Kubernetes API. */
export type NamesOf<Operations extends readonly { readonly name: Op["op"] }[]> = Exclude<Operations[number]["name"], KubeOp["op"]>;

/** Carries out any operation, for those that are made of others. */
export type Perform = (op: Op, signal: AbortSignal) => Promise<Json>;

export interface Family<K extends Op["op"] = never> {
  readonly operations: { readonly [Name in K]: ClusterEntry<OpOf<Name>> };
  /** Defines the shell functions that its `undoTimer` entries call. */
  readonly shell?: string;
  /** Folders on nodes in which it keeps something for each tag; `Leftovers.tagsIn` lists them. */
  readonly folders?: readonly string[];
  /** What it leaves behind, with the operations that mend it, by when they have to run. */
  readonly residue?: { readonly [Stage in (typeof REPAIR_ORDER)[number]]?: (found: Leftovers) => readonly Residue[] };
}

export interface ClusterEntry<O extends Op> extends OpEntry<O> {
  /** What nodes do for it without the runner. Null when it takes power, the runner's files or another node. */
  readonly undoTimer: (op: O) => NodeWork | null;
}

/** A shell function and its arguments, with what it is for in words. */
export interface NodeCall {
  readonly node: string;
  readonly what: string;
  readonly argv: readonly string[];
}

export interface NodeWork {
  readonly calls: readonly NodeCall[];
  /** Done when everything else is: waiting must not keep the next thing from being put back. */
  readonly waits?: readonly NodeCall[];
  /** It must keep its place among the operations on other nodes. */
  readonly ordered?: true;
  /** Each node makes the same call, and one that succeeds is enough. */
  readonly anyNode?: true;
  /** Present when it goes through etcd's API: the calls that every member's machine with a part in the undo makes. */
  readonly etcdApi?: readonly Omit<NodeCall, "node">[];
  /** The member whose old data it brings back, which has to wait until all such members are down. */
  readonly rewinds?: ClusterMember;
}

/** Has each control plane node call one of the functions in dead-men/api-functions.ts. */
export function byControlPlane({ machines }: Pick<ClusterContext, "machines">, op: Op, argv: readonly string[]): NodeWork {
  const nodes = machines.filter(({ controlPlane }) => controlPlane);
  return { calls: nodes.map(({ name }) => ({ node: name, what: op.op, argv: ["dm_api", ...argv] })), anyNode: true };
}

/** For an operation that no node can do alone. */
export function byGuardian(): null {
  return null;
}

/** For a wait: on a node the next operation doesn't need it. */
export function skipped(): NodeWork {
  return { calls: [] };
}

/** A machine has to run and be reachable, its kubelet has to run and its files have to be back before anything on it starts. */
export const REPAIR_ORDER = ["power", "network", "peerLinks", "processes", "files", "starts", "byHand"] as const;

/** What a search without a journal found. */
export interface Leftovers {
  readonly view: ClusterView;
  /** Those that answered. */
  readonly nodes: readonly NodeLeftovers[];
  /** Tags of steps that are still running. */
  readonly ignoreTags: readonly string[];
  readonly ignored: (tag: string) => boolean;
  /** The member on a machine, or the machine's name where none is known. */
  readonly memberOn: (node: string) => string;
  /** The tags in one of `Family.folders`, without those that are ignored. */
  readonly tagsIn: (node: NodeLeftovers, folder: string) => readonly string[];
}

/** What one node holds that only a search for leftovers needs, besides what every look tells. */
export interface NodeLeftovers {
  readonly node: string;
  /** What a person puts in front of a command line to run it there. */
  readonly via: string;
  readonly scan: NodeScan;
  /** Whose own settings are kept while others are, or were about to be, in their place. */
  readonly edited: readonly ControlPlaneRole[];
  /** Paths of what lies in the families' folders. */
  readonly kept: readonly string[];
}
