// Follows the pods of a chart's tests, and removes what the tests leave behind.
import {
  KUBE_RESOURCES,
  type KubeObject,
  type KubeResource,
  type Pod,
} from "../../../core/kube/objects.ts";
import { retryRead } from "../../../core/patient-read.ts";
import { say } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { deadline, monoMs } from "../../../util/clock.ts";
import { poll } from "../../../util/poll.ts";
import { type DiagnosisContext, diagnose } from "../deploy/diagnose.ts";
import { apiGroup, type ManifestObject } from "../deploy/documents.ts";
import type { SetUpProblem } from "../deploy/problems.ts";
import { lastLines } from "../deploy/programs.ts";
import { listWaiting } from "../deploy/readiness.ts";
import { isOnlyForTests } from "../deploy/test-hooks.ts";

const POLL_MS = 500;
/** The kubelet tries a failed pull again after 10 s. */
const STUCK_MS = 20_000;
const REMOVE_WITHIN_MS = 5000;
const MAX_LOG_LINES = 10;

export interface ChartTests extends DiagnosisContext {
  /** Each with its namespace. */
  readonly hooks: readonly ManifestObject[];
}

/** The last lines of each container that has not succeeded, by pod and container. */
export type TestLogs = Map<string, readonly string[]>;

/** Other hooks only prepare a test, and `helm test` passes without running anything. */
export function runsTest({ kind }: KubeObject): boolean {
  return kind === "Pod" || kind === "Job";
}

/** Returns only once a pod can't start, which helm would keep to itself until its timeout. */
export async function watchTestPods(
  tests: ChartTests,
  logs: TestLogs,
  signal: AbortSignal,
): Promise<SetUpProblem> {
  let movingMs = monoMs();
  return await poll(
    async () => {
      const pods = (await readTestLogs(tests, logs, signal)).map(withoutOwner);
      const stuck = listWaiting({ workloads: [], jobs: [], pods, areNodesReady: true }).find(
        ({ trouble }) => trouble !== null && trouble.type !== "crash",
      );
      if (stuck === undefined) movingMs = monoMs();
      else if (stuck.trouble?.isFinal === true || monoMs() - movingMs > STUCK_MS)
        return await diagnose(stuck, tests, signal);
      return undefined;
    },
    { everyMs: POLL_MS, signal },
  );
}

/** A Job's pod is judged like one that stands alone. */
function withoutOwner(pod: Pod): Pod {
  return { ...pod, metadata: { ...pod.metadata, ownerReferences: [] } };
}

/**
 * Updates `logs`, and returns the pods. `helm test --logs` won't do: it skips Jobs, and Helm 3 looks
 * for a pod after its delete policy has removed it.
 */
export async function readTestLogs(
  tests: ChartTests,
  logs: TestLogs,
  signal: AbortSignal,
): Promise<readonly Pod[]> {
  const pods = await listTestPods(tests, signal);
  for (const { metadata, status } of pods)
    for (const { name, state } of [
      ...(status?.initContainerStatuses ?? []),
      ...(status?.containerStatuses ?? []),
    ]) {
      const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/log?container=${name}&tailLines=${MAX_LOG_LINES}`;
      if (state?.terminated?.exitCode === 0) logs.delete(path);
      else if (state?.waiting === undefined) await keepLog(tests, logs, path, signal);
    }
  return pods;
}

async function keepLog(
  { kube, mask }: ChartTests,
  logs: TestLogs,
  path: string,
  signal: AbortSignal,
): Promise<void> {
  const answer = await orUnknown(kube.raw(path, {}, signal));
  if (answer?.status === 200) logs.set(path, lastLines(mask(answer.body), MAX_LOG_LINES));
}

async function listTestPods(
  { kube, hooks }: ChartTests,
  signal: AbortSignal,
): Promise<readonly Pod[]> {
  const { items } = await retryRead(() => kube.list<Pod>("pods", {}, signal), signal);
  return items.filter(({ metadata: { name, namespace, ownerReferences = [] } }) =>
    [{ kind: "Pod", name }, ...ownerReferences].some((each) =>
      hooks.some(
        ({ kind, metadata }) =>
          kind === each.kind && metadata.name === each.name && metadata.namespace === namespace,
      ),
    ),
  );
}

/**
 * A leftover could block a drain, and with the policy `hook-succeeded` alone it fails or answers
 * the next `helm test`. This takes no signal, since it also follows a stop.
 */
export async function removeTestObjects(tests: ChartTests): Promise<void> {
  using limit = deadline(say`cleaning up`, REMOVE_WITHIN_MS);
  const remove = (resource: string, { metadata: { name, namespace = "" } }: KubeObject) =>
    tests.kube.remove(
      resource as KubeResource,
      name,
      { namespace, gracePeriodSeconds: 0 },
      limit.signal,
    );
  // Deleting a Job orphans its pods, so they are found first.
  const pods = await listTestPods(tests, limit.signal);
  for (const hook of tests.hooks.filter((each) => runsTest(each) || isOnlyForTests(each)))
    for (const [resource, { kind, group, namespaced }] of Object.entries(KUBE_RESOURCES))
      if (namespaced && kind === hook.kind && group === apiGroup(hook))
        await remove(resource, hook);
  for (const pod of pods) await remove("pods", pod);
}
