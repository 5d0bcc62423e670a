// Prepares each new node on which a cluster will be rebuilt. The node first gets the script that
// wipes it. Its stock (images, the snapshot and the keys) follows only once it is sealed, that is,
// cut off from the outside.
import { randomBytes } from "node:crypto";
import { realpath } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { createError } from "../../../core/errors.ts";
import { type AnyObject, getString } from "../../../core/kube/api-signs.ts";
import { minorVersion } from "../../../core/versions.ts";
import { runScript } from "../../../nodes/access/run-script.ts";
import { UNIT_FUNCTIONS, UNITS } from "../../../nodes/layouts/timer-units.ts";
import { readScript } from "../../../system/read-script.ts";
import { type Message, say } from "../../../text/say.ts";
import { NODE_FOLDER, NODE_SNAPSHOT } from "../../backups/core/rebuild.ts";
import type { Distribution, Original } from "../../backups/kit/original.ts";
import { podContainers, workloadName } from "../../backups/kit/workload.ts";
import type { PlacedFile } from "../../backups/nodes/layouts/blueprint.ts";
import { exportVariables, type NewNode, type NewNodes, onEach } from "./new-nodes.ts";
import type { Mirror } from "./seal.ts";

const CLAIM = readScript(import.meta.url, "claim.sh", { FOLDER: NODE_FOLDER });
const WIPE = UNIT_FUNCTIONS + readScript(import.meta.url, "wipe.sh", { FOLDER: NODE_FOLDER });
/**
 * A spare machine wipes itself when its lease ends, which covers the loss of the runner's whole
 * machine or pod.
 */
const WIPE_TIMER =
  UNIT_FUNCTIONS + readScript(import.meta.url, "wipe-timer.sh", { FOLDER: NODE_FOLDER, UNITS });
const LONG_MS = 600_000;

export interface Stock {
  readonly original: Original;
  readonly distribution: Distribution;
  readonly files: readonly PlacedFile[];
  /** Kit files for the control planes. */
  readonly kit: ReadonlyMap<string, Buffer>;
  /** Files on this machine. */
  readonly snapshot: string;
  readonly programs: readonly string[];
  readonly archives: readonly string[];
  readonly mirror: Mirror | null;
}

export function callNodeFunction(
  node: NewNode,
  { procedures }: Distribution,
  argv: readonly string[],
  what: Message,
  signal: AbortSignal,
): Promise<string> {
  return runScript(
    node,
    `set -e; PATH=$PATH:/usr/local/bin${procedures.nodeFunctions}"$@"`,
    argv,
    { timeoutMs: LONG_MS, what },
    signal,
  );
}

/** Throws TOOL_MISSING unless each node has the snapshot's minor release. */
export async function requireRelease(
  nodes: NewNodes,
  distribution: Distribution,
  signal: AbortSignal,
): Promise<void> {
  const { title } = distribution.procedures;
  const wanted = minorVersion(distribution.blueprint.version);
  await onEach(nodes, async (node) => {
    const found = await callNodeFunction(
      node,
      distribution,
      ["eval", "print_version || true"],
      say`reading the version of ${title}`,
      signal,
    );
    if (!found.startsWith(`v${wanted}.`))
      throw createError(
        "TOOL_MISSING",
        say`the snapshot is from ${title} ${wanted}, but image "${node.hostName}" contains version ${found || say`none`}`,
        say`use nodes with ${title} ${wanted}`,
      );
  });
}

export async function claimNodes(
  nodes: NewNodes,
  tag: string,
  { distribution, files }: Stock,
  signal: AbortSignal,
): Promise<void> {
  const args = [
    tag,
    distribution.procedures.nodeFunctions + WIPE,
    ...files.map(({ path }) => path),
  ];
  await onEach(nodes, (node) =>
    runScript(
      node,
      CLAIM + (node.sshPort === null ? "" : WIPE_TIMER),
      args,
      { timeoutMs: 60_000, what: say`recording the undo` },
      signal,
    ),
  );
}

/** A machine that doesn't answer keeps the lease that it has. */
export async function renewLeases(nodes: NewNodes, minutes: number): Promise<void> {
  const never = new AbortController().signal;
  await Promise.allSettled(
    nodes.map(({ access }) =>
      access.script(`touch -c -d "+$1 minutes" ${NODE_FOLDER}/lease`, [String(minutes)], {}, never),
    ),
  );
}

/** Returns the images for which the node image's own stand in. */
export async function stockNodes(
  nodes: NewNodes,
  stock: Stock,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const join = `${randomBytes(3).toString("hex")}.${randomBytes(8).toString("hex")}\n`;
  const [standIns = []] = await onEach(nodes, async (node, index) => {
    const replaced = await stockImages(node, stock, signal);
    const isNeeded = (name: string): boolean =>
      node.controlPlane ||
      stock.files.some(({ inKit, isForWorkers }) => isForWorkers && inKit === name);
    const kit = [...stock.kit]
      .filter(([name]) => isNeeded(name))
      .map(([name, bytes]) => [`${NODE_FOLDER}/kit/${name}`, bytes] as const);
    await node.access.script(
      'mkdir -p "$@"',
      kit.map(([path]) => dirname(path)),
      {},
      signal,
    );
    for (const [path, bytes] of [
      ...kit,
      [`${NODE_FOLDER}/join`, join],
      [`${NODE_FOLDER}/env`, exportVariables(nodes, node)],
    ] as const)
      await node.access.writeFile(path, bytes, 0o600, signal);
    if (index === 0) await stockSnapshot(node, stock, signal);
    return replaced;
  });
  return standIns;
}

async function stockSnapshot(
  { access }: NewNode,
  { snapshot, programs }: Stock,
  signal: AbortSignal,
): Promise<void> {
  await access.sendFile(snapshot, NODE_SNAPSHOT, signal);
  for (const program of programs) {
    const path = `${NODE_FOLDER}/bin/${basename(program)}`;
    await access.sendFile(await realpath(program), path, signal);
    await access.script('chmod 700 "$1"', [path], {}, signal);
  }
}

async function stockImages(
  node: NewNode,
  { original, distribution, archives, mirror }: Stock,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const pods = [...original.staticPods, ...[...original.workloads.values()].map(({ pod }) => pod)];
  const images = listImages(pods);
  for (const archive of archives) {
    await node.access.sendFile(archive, `${NODE_FOLDER}/images.tar`, signal);
    await callNodeFunction(
      node,
      distribution,
      ["load_images", `${NODE_FOLDER}/images.tar`],
      say`loading the images in "${archive}"`,
      signal,
    );
  }
  if (mirror !== null) {
    const registries = new Set(
      images.map((image) => /^([^/]*[.:][^/]*)\//.exec(image)?.[1] ?? "docker.io"),
    );
    await node.access.script(
      'echo "$1 $2 # firedrill-rebuild" >>/etc/hosts',
      [mirror.address, mirror.host],
      {},
      signal,
    );
    await callNodeFunction(
      node,
      distribution,
      ["use_mirror", mirror.url, ...registries],
      say`setting the mirror`,
      signal,
    );
  }
  if (node.sshPort !== null) return [];
  const system = listImages(
    pods.filter((pod) =>
      /^(Node kube-system\/|\w+ kube-system\/(kube-proxy|coredns)$)/.test(workloadName(pod)),
    ),
  );
  const argv = [
    "fit_container",
    ...distribution.blueprint.fitArguments,
    system.join("\n"),
    images.join("\n"),
  ];
  return (
    await callNodeFunction(
      node,
      distribution,
      argv,
      say`adapting Kubernetes to a container`,
      signal,
    )
  )
    .split("\n")
    .filter(Boolean);
}

function listImages(pods: readonly AnyObject[]): readonly string[] {
  return [
    ...new Set(pods.flatMap(podContainers).map((container) => getString(container, "image"))),
  ].filter((image) => /^\w[\w./:@-]*$/.test(image));
}
