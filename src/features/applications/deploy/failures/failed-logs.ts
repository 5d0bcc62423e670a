// Saves the log of a container as soon as it has failed. By the time its Job has failed, Kubernetes
// or helm may have deleted the pod, and a container that has restarted logs from the start.

import type { KubeClient } from "../../../../core/kube/client.ts";
import type { ContainerStatus, Pod } from "../../../../core/kube/objects.ts";
import { listContainerStatuses } from "../../../../core/kube/pod-status.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { compareText } from "../../../../util/compare.ts";
import { isLog } from "../is-log.ts";
import { lastLines } from "../programs.ts";
import { type FailedLog, isOwnedBy, type Waiting } from "../readiness.ts";
import { isJob } from "./count-failures.ts";
import { findErrorLine } from "./error-line.ts";

/** A stack trace may follow the error. */
export const MAX_SAVED_LINES = 200;
const MAX_BYTES = 1024 * 1024;
const MAX_READS = 3;
const READ_MS = 2000;
/** Above this code, a signal ended the container, as it ends a sidecar once the main one has failed. */
const LAST_OWN_CODE = 128;

type AddLog = (waiting: Waiting, pods: readonly Pod[], signal: AbortSignal) => Promise<Waiting>;

/** Returns a function that adds the log of its latest failure to an object. It reads each once. */
export function saveFailedLogs(kube: KubeClient): AddLog {
  const saved = new Map<string | undefined, FailedLog>();
  const reads = new Map<string, number>();
  return async (waiting, pods, signal) => {
    const { uid } = waiting.object.metadata;
    const failure = findLatestFailure(waiting, pods);
    const key = `${failure?.pod.metadata.uid} ${failure?.status.name} ${failure?.finishedAt}`;
    const count = reads.get(key) ?? 0;
    if (failure !== undefined && count < MAX_READS) {
      const log = await readLog(kube, failure.pod, failure.status, signal);
      reads.set(key, log?.text ? MAX_READS : count + 1);
      if (log?.text) saved.set(uid, log);
    }
    const failedLog = saved.get(uid);
    // A workload's earlier pods may be of another version.
    const isCurrent = isJob(waiting) || failedLog?.pod === waiting.pod?.metadata.name;
    return failedLog !== undefined && isCurrent ? { ...waiting, failedLog } : waiting;
  };
}

function findLatestFailure(waiting: Waiting, pods: readonly Pod[]) {
  const { name, namespace } = waiting.object.metadata;
  const own = isJob(waiting)
    ? pods.filter((pod) => pod.metadata.namespace === namespace && isOwnedBy(pod, "Job", name))
    : [waiting.pod].filter((pod) => pod !== undefined);
  return own
    .flatMap((pod) =>
      listContainerStatuses(pod).flatMap((status) => {
        const ended = status.state?.terminated ?? status.lastState?.terminated;
        const { exitCode = 0, finishedAt = "" } = ended ?? {};
        const wasKilled = Number(exitCode > LAST_OWN_CODE);
        return exitCode === 0 || status.ready ? [] : [{ pod, status, finishedAt, wasKilled }];
      }),
    )
    .toSorted((a, b) => a.wasKilled - b.wasKilled || compareText(b.finishedAt, a.finishedAt))[0];
}

async function readLog(
  kube: KubeClient,
  { metadata: { name, namespace = "" } }: Pod,
  status: ContainerStatus,
  signal: AbortSignal,
): Promise<FailedLog | null> {
  const isPrevious = status.state?.running !== undefined;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/log?container=${status.name}&previous=${isPrevious}&tailLines=${MAX_SAVED_LINES}&limitBytes=${MAX_BYTES}`;
  const answer = await orUnknown(kube.raw(path, { deadlineMs: READ_MS }, signal));
  if (answer === null || !isLog(answer)) return null;
  const { body } = answer;
  // The limit may cut a secret in two, which no mask would match.
  const text =
    Buffer.byteLength(body) < MAX_BYTES ? body : body.slice(0, body.lastIndexOf("\n") + 1);
  const error = findErrorLine(lastLines(text, MAX_SAVED_LINES))?.type;
  return { pod: name, container: status.name, text, error };
}
