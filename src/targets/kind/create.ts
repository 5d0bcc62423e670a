// Creates a kind cluster, then adds what makes it a target: marker, workloads and record.

import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { openKube } from "../../clients/kube/client.ts";
import type { SealChoice } from "../../core/application/deploy.ts";
import { createError } from "../../core/errors.ts";
import { PAUSE_IMAGE } from "../../core/kube/canary/canaries.ts";
import { docker } from "../../nodes/access/docker/command.ts";
import { LAYOUTS } from "../../nodes/layouts/index.ts";
import { createObject, untilAvailable, untilNodesReady } from "../../operations/kube/fill.ts";
import { demoWorkloads } from "../../operations/kube/sample-workloads.ts";
import type { NeededProgram } from "../../system/requirements.ts";
import { say, type Text } from "../../text/say.ts";
import { deadline, monoMs, sleep, wallNow } from "../../util/clock.ts";
import { formatDuration } from "../../util/duration.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { readPauseImage } from "../cluster/inspect/facts.ts";
import { kindContainers } from "./cluster.ts";
import { configText } from "./config.ts";
import { networkToInstall } from "./config-check.ts";
import { writeSeal } from "./deployed.ts";
import { addEtcdDisks, ETCD_DISK_LABEL } from "./etcd-disk.ts";
import { explainCreateFailure, kind } from "./kind-command.ts";
import { markDisposable, markerObject } from "./marker.ts";
import { kindMachines } from "./nodes.ts";
import { requireKindMachine } from "./preflight.ts";
import { type RelayMode, reachKindApi } from "./reach.ts";
import {
  isOwnCluster,
  type KindRecord,
  kindDir,
  kindKubeconfig,
  readRecord,
  writeRecord,
} from "./record.ts";

export interface CreateKindOptions {
  readonly home: string;
  readonly name: string;
  /** Layout or file as requested, for the record. */
  readonly config: string;
  readonly configFile: string;
  /** Null uses kind's default. */
  readonly image: string | null;
  readonly throwAway: boolean;
  /** Checked together with docker and kind. */
  readonly programs?: readonly NeededProgram[];
  readonly relay?: RelayMode;
  /** Set if a deployment follows, which then waits for the nodes. */
  readonly deployment?: { readonly hasApplication: boolean; readonly seal: SealChoice } | undefined;
  /** Called once the nodes' containers have started. */
  readonly onNodesStarted?: () => void;
  /** Called once the nodes can take images, while kind still sets Kubernetes up. */
  readonly onNodesUp?: () => void;
  readonly onProgress: (what: Text) => void;
}

const CREATE_MS = 900_000;
/** kind's timeout for the control plane after it has started everything. */
const KIND_WAIT = "5m";
const READY_MS = 600_000;
const UNDO_MS = 120_000;
const POLL_EVERY_MS = 500;
const LATE_NODE_MS = 1000;
const MAX_LINES = 4000;

/**
 * Throws if the cluster can't be created. With `hasSources`, a deployment may bring a network
 * plugin.
 */
export async function checkKind(
  options: CreateKindOptions,
  hasSources: boolean,
  signal: AbortSignal,
): Promise<void> {
  const config = configText(options.configFile);
  const network = networkToInstall(config, options.throwAway && !hasSources);
  if (network !== null && !hasSources) {
    options.onProgress(
      say`note: the configuration has "${network}": no node becomes ready until you install a network plugin (CNI)`,
    );
    options.onProgress(
      say`as soon as kind has created the cluster, run this in another terminal: ${installCommand(options)}`,
    );
  }
  await requireKindMachine({ ...options, config }, signal);
  await requireFree(options.home, options.name, signal);
}

export function bringsOwnNetwork(configFile: string): boolean {
  return networkToInstall(configText(configFile), false) !== null;
}

/**
 * Creates a cluster that `checkKind` has allowed, marks it as disposable, and waits until its nodes
 * and sample workloads are ready. A failure leaves nothing behind.
 */
export async function createKind(options: CreateKindOptions, signal: AbortSignal): Promise<void> {
  const { home, name, image, deployment, onProgress } = options;
  const config = configText(options.configFile);
  const network = deployment === undefined ? networkToInstall(config, options.throwAway) : null;
  const record: KindRecord = {
    format: 1,
    name,
    createdAt: wallNow().toISOString(),
    config: options.config,
    image,
    throwAway: options.throwAway,
    complete: false,
    containers: [],
  };
  const startedMs = monoMs();
  mkdirSync(kindDir(home, name), { recursive: true, mode: 0o700 });
  writeRecord(home, record);
  // This also replaces the choice of an earlier cluster of that name, which kind itself deleted.
  writeSeal(home, name, deployment?.seal);
  // kind only reads UTF-8, and the user's file may have another encoding.
  const configFile = join(kindDir(home, name), "config.yaml");
  writeFileAtomic(configFile, config);
  try {
    await runKind(options, configFile, network === null && deployment === undefined, signal);
    if (network !== null)
      onProgress(
        say`kind has created the cluster; install your network plugin now: ${installCommand(options)}`,
      );
    await provision(options, record, network, signal);
    const containers = await kindContainers(name, signal);
    writeRecord(home, { ...record, complete: true, containers: containers.map(({ id }) => id) });
  } catch (error) {
    await removeUnfinished(home, name);
    throw error;
  }
  if (deployment !== undefined) return;
  onProgress(
    say`kind cluster ${name} is ready after ${formatDuration(Math.round((monoMs() - startedMs) / 1000) * 1000)}`,
  );
}

async function requireFree(home: string, name: string, signal: AbortSignal): Promise<void> {
  const containers = await kindContainers(name, signal);
  if (containers.length > 0) {
    const ours = isOwnCluster(readRecord(home, name), containers);
    throw createError(
      "TARGET_EXISTS",
      say`kind cluster "${name}" already exists${ours ? "" : say`, and Firedrill did not create it`}`,
      ours
        ? say`use the existing cluster with --target kind:${name}, or delete it with: firedrill down kind:${name}`
        : say`choose another name`,
    );
  }
  // Docker container names are global, so an unrelated container may have this one.
  const { exitCode } = await docker(["container", "inspect", `${name}-control-plane`], {}, signal);
  if (exitCode !== 0) return;
  throw createError(
    "TARGET_EXISTS",
    say`the node name "${name}-control-plane" is taken by a container that kind did not create`,
    say`choose another name for the cluster`,
  );
}

function installCommand({ home, name }: CreateKindOptions): string {
  return `kubectl --kubeconfig ${kindKubeconfig(home, name)} apply -f YOUR-CNI.yaml`;
}

/** `untilReady` makes kind wait for the control plane, which requires a network. */
async function runKind(
  { home, name, configFile, image, onNodesStarted, onNodesUp, onProgress }: CreateKindOptions,
  configCopy: string,
  untilReady: boolean,
  signal: AbortSignal,
): Promise<void> {
  const output: string[] = [];
  const onLine = (line: string): void => {
    if (output.length < MAX_LINES) output.push(line);
    const step = /^\s*✓\s*(.*)$/u.exec(line)?.[1];
    if (step !== undefined) onProgress(`kind: ${stripEmoji(step)}`);
    if (step?.startsWith("Preparing nodes") === true) onNodesStarted?.();
    // That step is the last that may restart containerd.
    if (step?.startsWith("Writing configuration") === true) onNodesUp?.();
  };
  const args = [
    "create",
    "cluster",
    "--name",
    name,
    "--config",
    configCopy,
    "--kubeconfig",
    kindKubeconfig(home, name),
    ...(untilReady ? ["--wait", KIND_WAIT] : []),
  ];
  onProgress(
    image === null
      ? say`creating kind cluster ${name}`
      : say`creating kind cluster ${name} from ${image}`,
  );
  const result = await kind(
    [...args, ...(image === null ? [] : ["--image", image])],
    { timeoutMs: CREATE_MS, onLine },
    signal,
  );
  if (result.exitCode !== 0)
    throw explainCreateFailure({ name, image, configFile }, output.join("\n"));
}

/** Strips emoji from kind's progress lines. */
function stripEmoji(text: string): string {
  return text.replaceAll(/[\p{Extended_Pictographic}\u{FE0F}]/gu, "").trim();
}

/**
 * Sets up the marker, workloads and addresses. The marker comes first, so that a half-created
 * cluster is recognized as Firedrill's.
 */
async function provision(
  { home, name, configFile, relay = "auto", deployment, onProgress }: CreateKindOptions,
  record: KindRecord,
  network: string | null,
  signal: AbortSignal,
): Promise<void> {
  const containers = await kindContainers(name, signal);
  const machines = await kindMachines({ home, name, containers, repair: null }, signal);
  await using api = await reachKindApi(home, { name, containers }, relay, signal);
  if (api.isRelayed) onProgress(say`reaching the nodes through a relay`);
  using kube = openKube({
    kubeconfig: api.kubeconfig,
    front: api.front,
    context: null,
    servers: [],
  });
  let image = PAUSE_IMAGE;
  try {
    await markDisposable(machines, signal);
    if (deployment?.hasApplication !== true)
      image = (await readPauseImage(machines, LAYOUTS.kubeadm, signal)) ?? image;
    if (configText(configFile).includes(ETCD_DISK_LABEL)) {
      onProgress(say`moving etcd to a disk of its own`);
      await addEtcdDisks(kube, machines, signal);
    }
  } finally {
    for (const { access } of machines) await access[Symbol.asyncDispose]();
  }
  using budget = deadline(say`waiting for kind cluster ${name} to be ready`, READY_MS, signal);
  let stage = "";
  const onStage = (what: string): void => {
    if (what !== stage) onProgress(what);
    stage = what;
  };
  await createObject(kube, markerObject(record.createdAt), budget.signal);
  const workloads = demoWorkloads(
    image,
    machines.every(({ controlPlane }) => controlPlane),
  );
  if (deployment?.hasApplication !== true)
    for (const manifest of workloads) await createObject(kube, manifest, budget.signal);
  if (deployment !== undefined) return;
  try {
    await untilNodesReady(kube, machines.length, POLL_EVERY_MS, budget.signal, onStage);
  } catch (error) {
    if (network === null || !budget.expired()) throw error;
    throw createError(
      "TARGET_FAILED_TO_START",
      say`the nodes of kind cluster "${name}" are not ready, because they have no working network plugin (CNI)`,
      say`install a network plugin while "firedrill up" is waiting for the nodes, or remove "${network}" from the kind configuration`,
      error,
    );
  }
  await untilAvailable(kube, workloads, budget.signal, onStage);
}

export async function removeUnfinished(home: string, name: string): Promise<void> {
  // Ignores the abort signal, which may be the reason for this cleanup.
  using budget = deadline(say`taking the unfinished cluster down`, UNDO_MS);
  const args = ["delete", "cluster", "--name", name, "--kubeconfig", kindKubeconfig(home, name)];
  try {
    await kind(args, { timeoutMs: UNDO_MS }, budget.signal);
    // A node that docker was already starting can come up after kind has exited.
    await sleep(LATE_NODE_MS, budget.signal);
    if ((await kindContainers(name, budget.signal)).length > 0)
      await kind(args, { timeoutMs: UNDO_MS }, budget.signal);
  } catch {
    // Report the original error, and keep the record so that `down` finds what is left.
    return;
  }
  rmSync(kindDir(home, name), { recursive: true, force: true });
}
