// Opens a kind cluster as a target. Only the docker and kind specifics are here; the rest is shared
// with every kubeadm cluster.

import type { Target } from "../../core/target/target.ts";
import { LAYOUTS } from "../../nodes/layouts/index.ts";
import { findEtcd } from "../../system/assets/etcd.ts";
import type { EtcdTools } from "../../system/assets/etcd-probe.ts";
import { cacheFolder } from "../../util/files/user-folders.ts";
import { resourceStack } from "../../util/opened.ts";
import { openCluster } from "../cluster/open.ts";
import { guardianLaunch } from "../cluster/undo-timers/guardian-launch.ts";
import { requireBalancer } from "./balancer.ts";
import { type KindContainer, kindContainers, kindFrontUrl, unknownCluster } from "./cluster.ts";
import { noteDaemon } from "./existence.ts";
import { isMarked } from "./marker.ts";
import { kindMachines } from "./nodes.ts";
import { isOwnCluster, kindDir, readRecord } from "./record.ts";
import { remoteDaemon, requireRoute } from "./route.ts";

export interface OpenKindOptions {
  readonly home: string;
  readonly name: string;
  /** Prompts a person. Without it the target cannot run manual steps. */
  readonly onPrompt?: (text: string, signal: AbortSignal) => Promise<string>;
  /**
   * Finds etcd's programs on this machine when first needed. By default it searches according to
   * `env`, and in the cache.
   */
  readonly tools?: (signal: AbortSignal) => Promise<EtcdTools>;
  /** Environment used to find programs (PATH, FIREDRILL_OFFLINE and the like). */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /**
   * If set, nodes that docker gave new addresses get their old ones back and are reported here.
   * Otherwise they are an error.
   */
  readonly repair?: (repaired: string) => void;
  readonly inAnyState?: boolean;
}

/**
 * Opens any kind cluster by name. One without Firedrill's marker counts as staging. Throws
 * TARGET_UNKNOWN if docker has no such cluster, and TARGET_UNREACHABLE if none of its control
 * planes is reachable.
 */
export async function openKind(options: OpenKindOptions, signal: AbortSignal): Promise<Target> {
  const { home, name, onPrompt, repair = null } = options;
  const dir = kindDir(home, name);
  const containers = await kindContainers(name, signal);
  if (!containers.some(({ role }) => role === "control-plane"))
    throw await unknownCluster(name, signal);
  // Undo goes through docker, and needs no route.
  if (options.inAnyState !== true && (await remoteDaemon(signal)) !== null)
    await requireRoute(kindFrontUrl(containers), signal);
  if (options.inAnyState !== true) await requireBalancer(name, containers, signal);
  const machines = await kindMachines({ home, name, containers, repair }, signal);
  await using opening = resourceStack();
  for (const { access } of machines) opening.use(access);
  const record = readRecord(home, name);
  // If no control plane is reachable, this home's record is just as reliable, since it identifies a
  // cluster by its container ids.
  const disposable = (await isMarked(machines, signal)) ?? isOwnCluster(record, containers);
  // openCluster is responsible for disposing of them from here on.
  opening.keep();
  const target = await openCluster(
    {
      type: "kind",
      name,
      layout: LAYOUTS.kubeadm,
      machines,
      kube: { front: kindFrontUrl(containers), kubeconfig: null, context: null },
      environment: disposable ? "disposable" : "staging",
      throwAway: isOwnCluster(record, containers) && record?.throwAway === true,
      dir,
      guardian: guardianLaunch(home, { type: "kind", name }),
      tools: options.tools ?? ((toolsSignal) => ownTools(options.env ?? {}, toolsSignal)),
      facts: { sources: { "node image": nodeImages(containers) } },
      ...(onPrompt === undefined ? {} : { onPrompt }),
    },
    signal,
  );
  try {
    await noteDaemon(home, name, { fingerprint: target.fingerprint, containers }, signal);
    return target;
  } catch (error) {
    await target[Symbol.asyncDispose]();
    throw error;
  }
}

async function ownTools(
  env: NonNullable<OpenKindOptions["env"]>,
  signal: AbortSignal,
): Promise<EtcdTools> {
  const cacheDir = cacheFolder(env);
  return findEtcd({ env, cacheDir, isRoot: false, onProgress: () => undefined }, signal);
}

function nodeImages(containers: readonly KindContainer[]): string {
  const images = containers
    .filter(({ role }) => role !== "load-balancer")
    .map(({ image }) => image);
  return [...new Set(images)].join(", ");
}
