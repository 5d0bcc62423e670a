// Waits until a deployment is ready, and gives up as soon as it can't become ready.

import type { KubeClient } from "../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../core/kube/deletion.ts";
import type { Job } from "../../../core/kube/job-status.ts";
import { isNodeReady } from "../../../core/kube/node-status.ts";
import type { Node, Pod, Workload } from "../../../core/kube/objects.ts";
import { PROBES_NAMESPACE } from "../../../core/kube/permission.ts";
import {
  isSystemNamespace,
  listWorkloads,
  WORKLOAD_KINDS,
} from "../../../core/kube/workload-status.ts";
import { retryRead } from "../../../core/patient-read.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { messageText, say, type Text } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { monoMs } from "../../../util/clock.ts";
import { formatDuration } from "../../../util/duration.ts";
import { pollAtLeastOnce } from "../../../util/poll.ts";
import { type DiagnosisContext, diagnose } from "./diagnose.ts";
import { keepsFailing } from "./failures/count-failures.ts";
import { createReminder, describeWait } from "./failures/describe-wait.ts";
import type { FailureWatch } from "./failures/watch-failures.ts";
import { blameOldRelease, type SetUpProblem, setUpError } from "./problems.ts";
import {
  type ClusterObjects,
  isOwnedBy,
  isReadyOrDone,
  listWaiting,
  type Waiting,
} from "./readiness.ts";
import { isOwnFault, trackHopeless } from "./release/hopeless.ts";
import { isOnlyForTests } from "./test-hooks.ts";

const POLL_MS = 500;
/** Registries fail now and then, and another pod may still create a missing Secret. */
const STUCK_MS = 30_000;
/** A controller needs a moment to replace the pods of an earlier, broken version. */
const FINAL_MS = 2000;
const MAX_DIAGNOSES = 5;

export interface WaitContext extends DiagnosisContext {
  /** The longest time in which no pod becomes ready. */
  readonly withinMs: number;
  readonly isOldRelease?: boolean;
  readonly failures: FailureWatch;
  /** Finds problems outside the pods, once the deployment has failed. */
  readonly findCauses?: (() => Promise<readonly SetUpProblem[]>) | undefined;
  readonly onProgress: (what: Text) => void;
}

export interface WaitOptions {
  /** Picks what to wait for. */
  readonly concerns: (waiting: Waiting) => boolean;
  /** Time for which nothing may be missing; Infinity only watches, until the signal aborts. */
  readonly quietMs: number;
}

/** Returns the cluster's objects once they are ready. Throws DEPLOY_FAILED otherwise. */
export async function awaitReady(
  context: WaitContext,
  { concerns, quietMs }: WaitOptions,
  signal: AbortSignal,
): Promise<ClusterObjects> {
  const since = { progress: monoMs(), moving: monoMs(), missing: monoMs() };
  const everReady = new Set<string | undefined>();
  const findLost = trackLost();
  const announce = createAnnouncer(context);
  return pollAtLeastOnce(
    async () => {
      const leftMs = since.progress + context.withinMs - monoMs();
      const objects = await retryRead(() => readObjects(context.kube, signal), signal, leftMs);
      const nowMs = monoMs();
      const known = everReady.size;
      for (const pod of objects.pods.filter(isReadyOrDone)) everReady.add(pod.metadata.uid);
      const all = await inspectWaiting(objects, context, signal);
      const waiting = all.filter(concerns);
      const lost = findLost(all, objects).filter(concerns);
      if (lost.length > 0) throw await explainWaiting(lost, objects, context, signal);
      if (waiting.length === 0 && nowMs - since.missing >= quietMs) return objects;
      if (waiting.length === 0 || everReady.size > known) since.progress = nowMs;
      if (waiting.length === 0) {
        since.moving = nowMs;
        return undefined;
      }
      since.missing = nowMs;
      const stuck = waiting.filter(({ trouble }) => trouble !== null);
      const isFinal = stuck.some(({ trouble }) => trouble?.isFinal === true);
      // A pod that is still starting may bring what the stuck ones lack.
      if (!isFinal && (stuck.length < waiting.length || since.progress === nowMs))
        since.moving = nowMs;
      const isHopeless = nowMs - since.moving > (isFinal ? FINAL_MS : STUCK_MS);
      if (isHopeless || nowMs - since.progress > context.withinMs)
        throw await explainWaiting(isHopeless ? stuck : waiting, objects, context, signal);
      announce(waiting, nowMs - since.progress);
      return undefined;
    },
    { everyMs: POLL_MS, signal },
  );
}

function inspectWaiting(
  objects: ClusterObjects,
  { failures }: WaitContext,
  signal: AbortSignal,
): Promise<readonly Waiting[]> {
  const waiting = listWaiting(objects).filter(({ object }) => !isOnlyForTests(object));
  return failures.inspect(waiting, objects.pods, signal);
}

/**
 * Returns a function that picks what an upgrade would give up. Everything starts at once here, so a
 * failure that another pod might cure gets one more try.
 */
function trackLost(): (all: readonly Waiting[], objects: ClusterObjects) => readonly Waiting[] {
  const startedMs = monoMs();
  const findHopeless = trackHopeless();
  return (all, objects) => {
    // A hook that failed in an earlier deployment would hide all others.
    const open = all.filter(({ trouble }) => trouble?.isFinal !== true);
    return findHopeless(open, objects, monoMs() - startedMs).filter(
      (each) => isOwnFault(each) || keepsFailing(each, 1),
    );
  };
}

/** Returns a function that reports what is awaited when that changes, and why once it takes long. */
function createAnnouncer({ onProgress, withinMs }: WaitContext) {
  const isReminderDue = createReminder();
  let announced = "";
  return (waiting: readonly Waiting[], waitedMs: number): void => {
    const line = say`waiting for ${abbreviateList(waiting.map(({ name }) => name))}`;
    if (isReminderDue(waitedMs))
      onProgress(
        say`waiting for ${describeWait(waiting)}; the limit is ${formatDuration(withinMs)}, and --deploy-timeout DURATION shortens it`,
      );
    else if (messageText(line) !== announced) onProgress(line);
    announced = messageText(line);
  };
}

/** Explains helm's error by the log of the hook that it names. Undefined if it names none. */
export async function explainFailedHook(
  stderr: string,
  context: WaitContext,
  signal: AbortSignal,
): Promise<SetUpProblem | undefined> {
  // helm may notice the failure between two readings.
  const objects = await orUnknown(readObjects(context.kube, signal));
  if (objects !== null) await inspectWaiting(objects, context, signal);
  const hook = context.failures.findFailedHook(stderr);
  return hook && (await describeProblem(hook, context, signal));
}

/** Puts the error into the first line, because a stack trace may push it out of the last ones. */
async function describeProblem(
  waiting: Waiting,
  context: WaitContext,
  signal: AbortSignal,
): Promise<SetUpProblem> {
  const { what, error, ...rest } = await diagnose(waiting, context, signal);
  return { ...rest, what: error === undefined ? what : say`${what}: ${error.line}` };
}

/** Reads the objects from which `listWaiting` decides. */
export async function readObjects(kube: KubeClient, signal: AbortSignal): Promise<ClusterObjects> {
  const [workloads, sets, jobs, pods, nodes] = await Promise.all([
    listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal),
    kube.list<Workload>("replicasets", {}, signal),
    kube.list<Job>("jobs", {}, signal),
    kube.list<Pod>("pods", {}, signal),
    kube.list<Node>("nodes", {}, signal),
  ]);
  const areNodesReady = nodes.items.every(isNodeReady);
  const replicaSets = sets.items.filter(
    (set) => !isOwnedBy(set, "Deployment") && !isBeingDeleted(set),
  );
  // An earlier run may have left a probing pod behind, and the release does not own it.
  const others = pods.items.filter(({ metadata }) => metadata.namespace !== PROBES_NAMESPACE);
  return { workloads, replicaSets, jobs: jobs.items, pods: others, areNodesReady };
}

async function explainWaiting(
  waiting: readonly Waiting[],
  { areNodesReady }: ClusterObjects,
  context: WaitContext,
  signal: AbortSignal,
): Promise<Error> {
  const isSystem = ({ object }: Waiting): number =>
    Number(isSystemNamespace(object.metadata.namespace));
  const hasFailed = ({ failedLog }: Waiting): number => Number(failedLog !== undefined);
  const shown = waiting
    .toSorted((a, b) => isSystem(a) - isSystem(b) || hasFailed(b) - hasFailed(a))
    .slice(0, MAX_DIAGNOSES);
  const found = await Promise.all(shown.map((each) => describeProblem(each, context, signal)));
  const problems = [
    ...(context.isOldRelease ? found.map(blameOldRelease) : found),
    ...((await context.findCauses?.()) ?? []),
  ];
  const noNetwork = {
    what: say`the nodes are not ready`,
    advice: say`if the cluster has no network plugin (CNI), deploy one first`,
  };
  return setUpError("DEPLOY_FAILED", areNodesReady ? problems : [noNetwork, ...problems]);
}
