// A kind cluster as a target: what docker and kind know of it. The rest is what every kubeadm cluster is.

import type { Target } from "../../core/target/target.ts";
import { LAYOUTS } from "../../nodes/layouts/index.ts";
import { findEtcd } from "../../system/assets/etcd.ts";
import type { EtcdTools } from "../../system/assets/etcd-probe.ts";
import { cacheFolder } from "../../util/files/user-folders.ts";
import { opened } from "../../util/opened.ts";
import { openCluster } from "../cluster/open.ts";
import { guardianLaunch } from "../cluster/undo-timers/guardian-launch.ts";
import { frontOf, type KindContainer, kindContainers, unknownCluster } from "./cluster.ts";
import { noteDaemon } from "./fate.ts";
import { isMarked } from "./marker.ts";
import { kindMachines } from "./nodes.ts";
import { isOurs, kindDir, readRecord } from "./record.ts";
import { remoteDaemon, requireRoute } from "./route.ts";

export interface OpenKindOptions {
  readonly home: string;
  readonly name: string;
  /** Asks a person; without it the target cannot do manual steps. */
  readonly onPrompt?: (text: string, signal: AbortSignal) => Promise<string>;
  /** Finds etcd's programs on this machine, when first needed; by default where `env` says and in the cache. */
  readonly tools?: (signal: AbortSignal) => Promise<EtcdTools>;
  /** The environment to look for programs by (PATH, FIREDRILL_OFFLINE and the like). */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** With it, nodes that docker gave other addresses are put back to those they had, and it is told which; without it they are an error. */
  readonly repair?: (repaired: string) => void;
  readonly inAnyState?: boolean;
}

/**
 * A kind cluster by name, whoever made it. One that carries no marker of ours counts as staging.
 * Throws TARGET_UNKNOWN when docker knows no such cluster, TARGET_UNREACHABLE when none of its control planes can be asked.
 */
export async function openKind(options: OpenKindOptions, signal: AbortSignal): Promise<Target> {
  const { home, name, onPrompt, repair = null } = options;
  const dir = kindDir(home, name);
  const containers = await kindContainers(name, signal);
  if (!containers.some(({ role }) => role === "control-plane")) throw await unknownCluster(name, signal);
  // Undo goes through docker, and needs no route.
  if (options.inAnyState !== true && (await remoteDaemon(signal)) !== null) await requireRoute(frontOf(containers), signal);
  const machines = await kindMachines({ home, name, containers, repair }, signal);
  await using opening = opened();
  for (const { access } of machines) opening.use(access);
  const record = readRecord(home, name);
  // Where no control plane can be asked, what this home recorded is as good: it names a cluster by containers that it made.
  const disposable = (await isMarked(machines, signal)) ?? isOurs(record, containers);
  // From here on it is for openCluster to let go of them.
  opening.keep();
  const target = await openCluster(
    {
      type: "kind",
      name,
      layout: LAYOUTS.kubeadm,
      machines,
      kube: { front: frontOf(containers), kubeconfig: null, context: null },
      environment: disposable ? "disposable" : "staging",
      throwAway: isOurs(record, containers) && record?.throwAway === true,
      dir,
      guardian: guardianLaunch(home, { type: "kind", name }),
      tools: options.tools ?? ((toolsSignal) => ownTools(options.env ?? {}, toolsSignal)),
      facts: { sources: { "node image": imagesOf(containers) } },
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

async function ownTools(env: NonNullable<OpenKindOptions["env"]>, signal: AbortSignal): Promise<EtcdTools> {
  const cacheDir = cacheFolder(env);
  return findEtcd({ env, cacheDir, isRoot: false, onProgress: () => undefined }, signal);
}

function imagesOf(containers: readonly KindContainer[]): string {
  const images = containers.filter(({ role }) => role !== "load-balancer").map(({ image }) => image);
  return [...new Set(images)].join(", ");
}
