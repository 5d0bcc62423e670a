// Prepares the rebuild of a cluster: makes new nodes, seals them (cuts them off from the outside),
// and gives them the snapshot and the kit (the cluster's keys and configuration files). A problem
// that shows in those files stops the rebuild before any node is made.

import { stat } from "node:fs/promises";
import { cpus, loadavg } from "node:os";
import { findOverload, type Overload } from "../../core/backup/overload.ts";
import { createError } from "../../core/errors.ts";
import { getString } from "../../core/kube/api-signs.ts";
import type { OpOf } from "../../core/operations/index.ts";
import { INOTIFY_ADVICE, lowInotifyLimit } from "../../nodes/access/docker/inotify.ts";
import type { EtcdTools } from "../../system/assets/etcd-probe.ts";
import { abbreviateList, joinTexts } from "../../text/lists.ts";
import { counted, say } from "../../text/say.ts";
import { reportProgress } from "../../util/op-progress.ts";
import { formatSize } from "../../util/size.ts";
import { NEW_NODES, type Reading, reading } from "../backups/core/rebuild.ts";
import { type KitMatch, matchKit } from "../backups/kit/kit-files.ts";
import { type Distribution, findDistribution, type Original } from "../backups/kit/original.ts";
import { findNetworkPlugin } from "../backups/kit/workload.ts";
import { KIT_TOKEN, openKit } from "../backups/kit-folder.ts";
import { nodeAddresses } from "../backups/nodes/layouts/blueprint.ts";
import { findNodeImage, readFreeMemory, startContainers } from "./new-nodes/containers.ts";
import { refuseNodeAsHost } from "./new-nodes/host.ts";
import { type NewNode, type NewNodes, type Spares, writeNote } from "./new-nodes/new-nodes.ts";
import { resolveMirror, sealNodes } from "./new-nodes/seal.ts";
import { connectSpares, inspectSpares } from "./new-nodes/spares.ts";
import { claimNodes, requireRelease, type Stock, stockNodes } from "./new-nodes/stock.ts";

/**
 * Three nodes run 330 pods, but their control plane has to replace every pod of the snapshot, at 20
 * a second.
 */
const MAX_PODS = 5000;
/** An estimate for one node: an idle control plane, and its caches of the decoded objects. */
export const NODE_BYTES: number = 1024 ** 3;
const BYTES_PER_STORED_BYTE = 4;

export interface Inputs extends KitMatch {
  readonly original: Original;
  readonly distribution: Distribution;
  readonly kit: ReadonlyMap<string, Buffer>;
}

export interface Copy extends Stock {
  readonly nodes: NewNodes;
  readonly kitToken: string | null;
  readonly differences: readonly Reading[];
  readonly readOverload: () => Overload | null;
}

export interface Place {
  /** The target's folder. */
  readonly dir: string;
  /** Null for containers. */
  readonly spares: Spares | null;
  readonly knownIds: readonly string[];
  /** Collects every node that is connected to, for the caller to close. */
  readonly connected: NewNode[];
}

export async function readInputs(original: Original, kitPath: string): Promise<Inputs> {
  const distribution = await findDistribution(original);
  const kit = await openKit(kitPath).readAll();
  return { original, distribution, kit, ...(await matchKit(distribution.blueprint.files, kit)) };
}

/** Reads this machine's overload. Null if it has none, or if the nodes run on other machines. */
export function readOverload({ spares }: Pick<Place, "spares">): Overload | null {
  return spares === null ? findOverload(loadavg(), cpus().length) : null;
}

export function requireRebuildable({ original, distribution, placed, missing, kit }: Inputs): void {
  const { obstacle } = distribution.blueprint;
  const usesKms = placed.some(({ inKit }) =>
    /^[^#\n]*\bkms"?:/m.test(kit.get(inKit)?.toString("utf8") ?? ""),
  );
  const problems = [
    obstacle !== null && obstacle,
    missing.length > 0 &&
      say`the recovery kit has no usable ${joinTexts(missing.map(({ path }) => path))}`,
    usesKms &&
      say`the cluster's Secrets are encrypted by a key service (KMS), which can't be reached from the rebuild's isolated network`,
    original.podCount > MAX_PODS &&
      say`the snapshot has ${counted(original.podCount, "pod")} on ${counted(original.nodes.length, "node")}, but a rebuild supports at most ${counted(MAX_PODS, "pod")}`,
  ].filter((problem) => problem !== false);
  if (problems.length > 0)
    throw createError(
      "TARGET_LACKS_CAPABILITY",
      say`${joinTexts(problems, ";")}`,
      say`rehearse this backup without --rebuild`,
    );
}

/**
 * Applies where the nodes have a gateway, so that their filter is the only barrier. Source: Linux
 * include/linux/netfilter_netdev.h.
 */
export function requireFilterable({ bypass }: Original): void {
  if (bypass !== null)
    throw createError(
      "GUARD_REFUSED",
      say`${bypass} can bypass the packet filter that isolates the rebuilt nodes`,
      say`rebuild in containers, and pass --images instead of --mirror`,
    );
}

export async function prepareCopy(
  op: OpOf<"rebuild.prepare">,
  inputs: Inputs & { readonly snapshot: string; readonly tools: EtcdTools },
  place: Place,
  signal: AbortSignal,
): Promise<Copy> {
  const { original, distribution, placed, kit, snapshot, tools } = inputs;
  requireRebuildable(inputs);
  if (place.spares !== null || op.mirror !== undefined) requireFilterable(original);
  if (distribution.procedures.needsEtcdutl && (tools.etcdutl === null || !tools.can.bumpRevision))
    throw createError(
      "TOOL_MISSING",
      say`etcd ${tools.version} does not include an etcdutl that supports --bump-revision`,
      say`install the etcd version that the cluster runs, and add it to PATH`,
    );
  const plugin = findNetworkPlugin(original);
  if (plugin !== undefined && op.mirror === undefined && op.images.length === 0)
    reportProgress(
      say`DNS and workloads can't be checked without the images of the network plugin, ${plugin.name}`,
    );
  const stock: Stock = {
    original,
    distribution,
    snapshot,
    files: placed,
    kit: new Map(
      [...kit].filter(([name]) => op.wholeKit || placed.some(({ inKit }) => inKit === name)),
    ),
    programs: distribution.procedures.needsEtcdutl
      ? [
          tools.etcdutl ?? [],
          op.wholeKit || original.fullAtBytes !== null ? tools.etcdctl : [],
        ].flat()
      : [],
    archives: op.images,
    mirror: op.mirror === undefined ? null : await resolveMirror(op.mirror),
  };
  const nodes = (await openNodes(op, stock, place, signal)) as NewNodes;
  await requireRelease(nodes, distribution, signal);
  const standIns = await sealAndStock(nodes, op.tag, stock, signal);
  return {
    ...stock,
    nodes,
    differences: listDifferences(op, stock, place, standIns),
    readOverload: () => readOverload(place),
    kitToken: kit.get(KIT_TOKEN.file)?.toString("utf8").trim() ?? null,
  };
}

function listDifferences(
  op: OpOf<"rebuild.prepare">,
  { original, distribution }: Stock,
  place: Place,
  standIns: readonly string[],
): readonly Reading[] {
  const staticPods = original.staticPods.filter(
    (pod) => getString(pod, "metadata", "labels", "tier") !== "control-plane",
  );
  const leftOut = op.wholeKit ? [] : [...new Set(distribution.blueprint.leftOut)];
  const { fitNote } = distribution.blueprint;
  return [
    place.spares === null && fitNote !== null && fitNote,
    leftOut.length > 0 &&
      say`these settings were left out of the rebuilt cluster: ${joinTexts(leftOut)}`,
    original.fullAtBytes !== null &&
      say`etcd was full when the snapshot was taken, so the copy needs more room and its NOSPACE alarm cleared`,
    standIns.length > 0 &&
      say`the rebuilt cluster uses different versions of ${joinTexts(standIns)}`,
    staticPods.length > 0 &&
      say`these static pods were not checked: ${abbreviateList(staticPods.map((pod) => getString(pod, "metadata", "name")))}`,
  ].flatMap((note) => (note === false ? [] : [reading("warning", note)]));
}

/**
 * Claims the nodes, seals them, and then stocks them. The cluster's keys reach a node only after
 * its undo is recorded and its seal is proved.
 */
export async function sealAndStock(
  nodes: NewNodes,
  tag: string,
  stock: Stock,
  signal: AbortSignal,
): Promise<readonly string[]> {
  await claimNodes(nodes, tag, stock, signal);
  await sealNodes(nodes, stock.mirror, signal);
  return await stockNodes(nodes, stock, signal);
}

async function openNodes(
  op: OpOf<"rebuild.prepare">,
  stock: Stock,
  place: Place,
  signal: AbortSignal,
): Promise<readonly NewNode[]> {
  const { original, distribution, mirror } = stock;
  const { dir, spares, knownIds, connected } = place;
  const note = { tag: op.tag, spares, keptAt: null };
  const neededBytes = NODE_BYTES + BYTES_PER_STORED_BYTE * (await stat(stock.snapshot)).size;
  if (spares !== null) {
    const machines = connectSpares(spares);
    connected.push(...machines);
    const nodes = await inspectSpares(
      machines,
      { oldNodes: original.nodes, knownIds, neededBytes },
      signal,
    );
    writeNote(dir, note);
    return nodes;
  }
  refuseNodeAsHost();
  const memoryBytes = await readFreeMemory(signal);
  requireMemory(memoryBytes, neededBytes);
  if (lowInotifyLimit() !== null)
    reportProgress(say`pods may fail with "too many open files"; run: ${INOTIFY_ADVICE}`);
  const image = await findNodeImage(op.nodeImage, distribution, signal);
  const taken = [
    ...nodeAddresses(original.nodes),
    ...distribution.blueprint.networks,
    mirror?.address ?? "",
  ];
  const oldNames = new Set(original.nodes.map((node) => getString(node, "metadata", "name")));
  // The original may itself be a rebuilt cluster.
  const hostPrefix = NEW_NODES.some((name) => oldNames.has(name)) ? `${op.tag}-` : "";
  writeNote(dir, note);
  reportProgress(say`starting three empty nodes from ${image}`);
  const nodes = await startContainers(
    { tag: op.tag, image, taken, hostPrefix, hasGateway: mirror !== null, memoryBytes },
    signal,
  );
  connected.push(...nodes);
  return nodes;
}

export function requireMemory(freeBytes: number, nodeBytes: number): void {
  const neededBytes = NEW_NODES.length * nodeBytes;
  if (freeBytes < neededBytes)
    throw createError(
      "GUARD_REFUSED",
      say`the rebuilt cluster needs ${formatSize(neededBytes)} of memory, but only ${formatSize(freeBytes)} is free`,
      say`run Firedrill on a machine with more memory, or rebuild on spare machines`,
    );
}
