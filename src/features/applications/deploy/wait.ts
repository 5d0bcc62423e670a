// Waits until a deployment is ready, and gives up as soon as it can't become ready.
import type { KubeClient } from "../../../core/kube/client.ts";
import { isBeingDeleted } from "../../../core/kube/deletion.ts";
import type { Job } from "../../../core/kube/job-status.ts";
import { isNodeReady } from "../../../core/kube/node-status.ts";
import type { Node, Pod, Workload } from "../../../core/kube/objects.ts";
import {
  isSystemNamespace,
  listWorkloads,
  WORKLOAD_KINDS,
} from "../../../core/kube/workload-status.ts";
import { retryRead } from "../../../core/patient-read.ts";
import { abbreviateList } from "../../../text/lists.ts";
import { messageText, say, type Text } from "../../../text/say.ts";
import { monoMs } from "../../../util/clock.ts";
import { pollAtLeastOnce } from "../../../util/poll.ts";
import { type DiagnosisContext, diagnose } from "./diagnose.ts";
import { blameOldRelease, type SetUpProblem, setUpError } from "./problems.ts";
import {
  type ClusterObjects,
  isOwnedBy,
  isReadyOrDone,
  listWaiting,
  type Waiting,
} from "./readiness.ts";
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
  let announced = "";
  return pollAtLeastOnce(
    async () => {
      const leftMs = since.progress + context.withinMs - monoMs();
      const objects = await retryRead(() => readObjects(context.kube, signal), signal, leftMs);
      const nowMs = monoMs();
      const known = everReady.size;
      for (const pod of objects.pods.filter(isReadyOrDone)) everReady.add(pod.metadata.uid);
      const waiting = listWaiting(objects).filter(
        (each) => concerns(each) && !isOnlyForTests(each.object),
      );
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
      const line = say`waiting for ${abbreviateList(waiting.map(({ name }) => name))}`;
      if (messageText(line) !== announced) context.onProgress(line);
      announced = messageText(line);
      return undefined;
    },
    { everyMs: POLL_MS, signal },
  );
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
  return { workloads, replicaSets, jobs: jobs.items, pods: pods.items, areNodesReady };
}

async function explainWaiting(
  waiting: readonly Waiting[],
  { areNodesReady }: ClusterObjects,
  context: WaitContext,
  signal: AbortSignal,
): Promise<Error> {
  const isSystem = ({ object }: Waiting): number =>
    Number(isSystemNamespace(object.metadata.namespace));
  const shown = waiting.toSorted((a, b) => isSystem(a) - isSystem(b)).slice(0, MAX_DIAGNOSES);
  const found = await Promise.all(shown.map((each) => diagnose(each, context, signal)));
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
