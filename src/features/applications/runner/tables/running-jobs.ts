// Finds the hooks and Jobs that are running. A count could delay a migration among them, or see its
// work half done.

import type { KubeClient } from "../../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../../core/kube/deletion.ts";
import { findJobEnd, type Job } from "../../../../core/kube/job-status.ts";
import { type KubeObject, objectName, type Pod } from "../../../../core/kube/objects.ts";
import { hasPodFinished } from "../../../../core/kube/pod-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { isHook } from "../../deploy/release/watch.ts";

export async function listRunningJobs(
  kube: Pick<KubeClient, "list">,
  namespaces: readonly string[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const [jobs, pods] = await retryRead(
    () => Promise.all([kube.list<Job>("jobs", {}, signal), kube.list<Pod>("pods", {}, signal)]),
    signal,
  );
  const isWanted = ({ metadata: { namespace = "" } }: KubeObject): boolean =>
    namespaces.includes(namespace);
  return [
    ...jobs.items.filter(
      (job) =>
        !(isBeingDeleted(job) || job.spec?.suspend === true) &&
        findJobEnd(job.status?.conditions) === undefined,
    ),
    ...pods.items.filter((pod) => isHook(pod) && !hasPodFinished(pod)),
  ]
    .filter(isWanted)
    .map(objectName);
}
