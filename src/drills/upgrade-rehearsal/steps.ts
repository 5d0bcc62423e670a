import type { Op } from "../../core/operations/index.ts";
import type { UpgradeState } from "./preflight.ts";

/** More than could be written during an upgrade: 1500 writes a second for a week. */
const BUMP = 1_000_000_000;

export interface NodeOptions {
  readonly version: string;
  readonly binaries: string;
  readonly drainMs: number;
  readonly nodeMs: number;
  readonly gateMs: number;
  readonly deleteEmptyDirData: boolean;
  readonly force: boolean;
  readonly ignorePreflight: readonly string[];
  readonly gateCommand: readonly string[] | undefined;
}

/** Whether a node can be upgraded: the programs are there, and kubeadm sees a way. */
export function planNode(node: string, { version, binaries, ignorePreflight }: NodeOptions): Op {
  return { op: "upgrade.plan", node, version, binaries, ignorePreflight: [...ignorePreflight] };
}

/** One node: emptied, upgraded, let back in, looked at. The next one comes only when this one has passed its gate. */
export function upgradeNode({ tag, controlPlanes, cordoned }: UpgradeState, node: string, options: NodeOptions): readonly Op[] {
  const { version, binaries, drainMs, nodeMs, gateMs, deleteEmptyDirData, force, ignorePreflight, gateCommand } = options;
  const cordon = (unschedulable: boolean): readonly Op[] =>
    cordoned.includes(node) ? [] : [{ op: "kube.cordon", node, unschedulable, tag }];
  return [
    ...cordon(true),
    {
      op: "kube.drain",
      node,
      ignoreDaemonSets: true,
      deleteEmptyDirData,
      force,
      disableEviction: false,
      gracePeriodSeconds: null,
      timeoutMs: drainMs,
    },
    {
      op: "upgrade.node",
      node,
      version,
      tag,
      first: node === controlPlanes[0],
      binaries,
      ignorePreflight: [...ignorePreflight],
      timeoutMs: nodeMs,
    },
    ...cordon(false),
    { op: "upgrade.gate", node, version, timeoutMs: gateMs, ...(gateCommand === undefined ? {} : { command: [...gateCommand] }) },
  ];
}

/**
 * Longest a roll back may take, ms. Seen on kind: 43 s for one control plane node on a busy machine, and a machine that has all of them does
 * them one after the other: a minute each. Before that a kubeadm that was left behind is ended (30 s) and the snapshot restored (29 s seen, once for
 * all), after it nodes are waited for, for up to 180 s.
 */
export function rollBackWithinMs({ nodes, controlPlanes }: UpgradeState): number {
  return 240_000 + 60_000 * new Set([...nodes, ...controlPlanes]).size;
}

/** The way back, from wherever the upgrade was: the cluster as it was, and pods let onto every node that took them before. */
export function rollBackOps({ tag, controlPlanes, nodes, snapshot, cordoned }: UpgradeState): readonly Op[] {
  const workers = nodes.filter((node) => !controlPlanes.includes(node));
  return [
    { op: "upgrade.rollBack", tag, controlPlanes: [...controlPlanes], workers, snapshot, bumpRevision: BUMP },
    ...nodes.filter((node) => !cordoned.includes(node)).map((node): Op => ({ op: "kube.cordon", node, unschedulable: false, tag })),
    { op: "wait.nodesReady", nodes: [...nodes] },
  ];
}
