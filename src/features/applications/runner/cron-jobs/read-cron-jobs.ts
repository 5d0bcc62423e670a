// Reads a cluster's CronJobs with the ConfigMaps and Secrets that they use. The result holds Secrets'
// values, so it must stay in memory.

import type { ChangedObject } from "../../../../core/application/release.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../../core/kube/deletion.ts";
import {
  KUBE_RESOURCES,
  type KubeObject,
  type KubeResource,
  type Pod,
} from "../../../../core/kube/objects.ts";
import { ownerKind } from "../../../../core/kube/pod-owner.ts";
import { isLive } from "../../../../core/kube/pod-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { listInputs } from "../../deploy/release/changed-cron-jobs.ts";

/** Returns the objects for `compareCronJobs`. Without a CronJob, it reads no Secret. */
export async function readCronJobs(
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly KubeObject[]> {
  const list = async (resource: KubeResource, apiVersion: string) => {
    const { items } = await retryRead(() => kube.list(resource, {}, signal), signal);
    // The items of a list have no kind.
    const { kind } = KUBE_RESOURCES[resource];
    return items
      .filter((each) => !isBeingDeleted(each))
      .map((each) => ({ ...each, apiVersion, kind }));
  };
  const cronJobs = await list("cronjobs.batch", "batch/v1");
  if (cronJobs.length === 0) return [];
  const inputs = await Promise.all([list("configmaps", "v1"), list("secrets", "v1")]);
  return [...cronJobs, ...inputs.flat()];
}

/** Lists the ConfigMaps and Secrets that workloads use. A CronJob's run doesn't show that those work. */
export async function readSharedInputs(
  kube: KubeClient,
  signal: AbortSignal,
): Promise<readonly ChangedObject[]> {
  const { items } = await retryRead(() => kube.list<Pod>("pods", {}, signal), signal);
  return items.filter((pod) => isLive(pod) && ownerKind(pod) !== "Job").flatMap(listInputs);
}
