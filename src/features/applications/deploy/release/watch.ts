// Follows the cluster's Jobs and rollouts during one upgrade or rollback. An "owner" is a custom
// resource whose operator runs pods, such as an Argo Rollout.

import type { ReleaseChanged } from "../../../../core/application/release.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { countRestarts } from "../../../../core/kube/containers/crash-loop.ts";
import { isBeingDeleted } from "../../../../core/kube/deletion.ts";
import { type KubeObject, objectName, type Pod } from "../../../../core/kube/objects.ts";
import { selects } from "../../../../core/kube/service-selector.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { monoMs } from "../../../../util/clock.ts";
import { type FailureWatch, watchFailures } from "../failures/watch-failures.ts";
import type { ClusterObjects, Waiting } from "../readiness.ts";
import { readObjects } from "../wait.ts";
import { collectUids, listNewlyWaiting, listRetemplated } from "./compare.ts";
import { watchExpiredJobs } from "./expired-jobs.ts";
import { trackHopeless } from "./hopeless.ts";
import {
  canFinish,
  keepsOldPods,
  type OwnerStatus,
  readOwnerStatus,
  staysAborted,
} from "./owner-status.ts";
import { createOwnerReader, type PodOwner } from "./owners.ts";

const UNREADABLE_MS = 30_000;

interface Service extends KubeObject {
  readonly spec?: { readonly selector?: Readonly<Record<string, string>> };
}

export interface Reading {
  readonly objects: ClusterObjects;
  /** The objects that have become unready during the change. */
  readonly waiting: readonly Waiting[];
  /** Those of them that are no longer worth waiting for. */
  readonly hopeless: readonly Waiting[];
  readonly owners: readonly PodOwner[];
  /** The custom resources whose operators are not done, although their pods may be ready. */
  readonly unfinished: readonly UnfinishedOwner[];
  /** The custom resources that ask for other pods, and still have only their old ones. */
  readonly ignored: readonly string[];
  /** Of all containers. One without a readiness probe may crash between two readings. */
  readonly restarts: number;
  /** An old pod behind a Service is still stopping, and may drop requests when it exits. */
  readonly isDraining: boolean;
}

export interface UnfinishedOwner extends OwnerStatus {
  readonly object: KubeObject;
}

export interface ReleaseWatch extends Disposable, Pick<FailureWatch, "findFailedHook"> {
  readonly before: ClusterObjects;
  readonly elapsedMs: () => number;
  readonly read: () => Promise<Reading>;
  readonly listJobs: () => ReleaseChanged["jobs"];
}

/**
 * Reads the cluster before a change, and returns a watch that compares each later reading with
 * that.
 */
export async function watchRelease(kube: KubeClient, signal: AbortSignal): Promise<ReleaseWatch> {
  const startedMs = monoMs();
  const elapsedMs = (): number => Math.round(monoMs() - startedMs);
  const readAll = () => retryRead(() => readObjects(kube, signal), signal, UNREADABLE_MS);
  const [before, services, failures] = await Promise.all([
    readAll(),
    retryRead(() => kube.list<Service>("services", {}, signal), signal, UNREADABLE_MS),
    watchFailures(kube, signal),
  ]);
  const readOwners = createOwnerReader(kube);
  const listOwners = (objects: ClusterObjects) =>
    retryRead(() => readOwners(objects, signal), signal, UNREADABLE_MS);
  const ownersBefore = new Map(
    (await listOwners(before)).map((owner) => [owner.object.metadata.uid, owner]),
  );
  const serving = collectUids(
    before.pods.filter(
      (pod) => !isStopping(pod) && services.items.some((service) => selects(service, pod)),
    ),
  );
  const earlier = collectUids([...before.jobs, ...before.pods]);
  const jobs = new Map<string | undefined, ReleaseChanged["jobs"][number]>();
  const findHopeless = trackHopeless();
  const expired = watchExpiredJobs(kube, earlier);
  const read = async (): Promise<Reading> => {
    const objects = expired.addTo(await readAll());
    const owners = await listOwners(objects);
    const unready = await failures.inspect(listNewlyWaiting(before, objects), objects.pods, signal);
    const nowMs = elapsedMs();
    const unfinished = listUnfinished(owners, ownersBefore);
    const waiting = [...unready, ...unfinished.flatMap(toTrouble)];
    const retemplated = owners.length === 0 ? [] : listRetemplated(before, objects);
    const running = collectUids(waiting.map(({ object }) => object));
    for (const job of [...objects.jobs, ...objects.pods.filter(isHook)]) {
      const { uid, ownerReferences } = job.metadata;
      if (earlier.has(uid) || ownerReferences?.[0]?.kind === "CronJob") continue;
      const seen = jobs.get(uid);
      if (seen === undefined || running.has(uid))
        jobs.set(uid, { name: objectName(job), fromMs: seen?.fromMs ?? nowMs, toMs: nowMs });
    }
    return {
      objects,
      waiting,
      owners,
      unfinished,
      ignored: owners.flatMap((owner) => {
        const earlier = ownersBefore.get(owner.object.metadata.uid);
        return earlier && keepsOldPods(earlier, owner, retemplated)
          ? [objectName(owner.object)]
          : [];
      }),
      hopeless: findHopeless(waiting, objects, nowMs),
      restarts: objects.pods.reduce((sum, pod) => sum + countRestarts(pod), 0),
      isDraining: objects.pods.some((pod) => serving.has(pod.metadata.uid) && isStopping(pod)),
    };
  };
  return {
    before,
    elapsedMs,
    read,
    findFailedHook: failures.findFailedHook,
    listJobs: () => [...jobs.values()],
    [Symbol.dispose]: expired.stop,
  };
}

/**
 * Lists the custom resources that are not done. It leaves out those that weren't done before, which
 * may never be, for want of something that kind lacks.
 */
function listUnfinished(
  owners: readonly PodOwner[],
  before: ReadonlyMap<string | undefined, PodOwner>,
): readonly UnfinishedOwner[] {
  return owners.flatMap((owner) => {
    const status = readOwnerStatus(owner);
    const earlier = before.get(owner.object.metadata.uid);
    const wasUnready =
      earlier !== undefined && (!canFinish(earlier) || staysAborted(earlier, owner));
    return status.state === "done" || wasUnready ? [] : [{ ...status, object: owner.object }];
  });
}

function toTrouble({ object, state, message }: UnfinishedOwner): readonly Waiting[] {
  if (state !== "failing" && state !== "aborted") return [];
  const trouble = { type: "degraded", message, isFinal: state === "aborted" } as const;
  return [{ object, name: objectName(object), pod: undefined, trouble }];
}

/** Whether the object is a Helm hook, rather than the pod of one. */
export function isHook({ metadata }: KubeObject): boolean {
  return metadata.annotations?.["helm.sh/hook"] !== undefined && !metadata.ownerReferences?.length;
}

function isStopping(pod: Pod): boolean {
  return isBeingDeleted(pod) && pod.status?.phase === "Running";
}
