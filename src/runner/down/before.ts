// Reads a cluster's nodes, workloads and Services once before the first fault. That reading is what
// the whole run is compared with.

import type { KubeClient } from "../../core/kube/client.ts";
import { CRASH_LOOP, countRestarts, mayCrashAgain } from "../../core/kube/containers/crash-loop.ts";
import { isImageFailure } from "../../core/kube/containers/image-failure.ts";
import { selectorMatches } from "../../core/kube/label-selector.ts";
import { findCondition, type Node, type Pod, type Workload } from "../../core/kube/objects.ts";
import { isLive, isPodHealthy, listContainerStatuses } from "../../core/kube/pod-status.ts";
import { isFiredrillObject } from "../../core/kube/run-namespace.ts";
import type { StateBefore } from "../../core/kube/state-before.ts";
import { retryRead } from "../../core/patient-read.ts";
import type { AlreadyDown } from "../../core/records/down.ts";
import { onCode } from "../../util/attempt.ts";
import { monoMs, sleep, wallNow } from "../../util/clock.ts";
import { type Baseline, readAvailability } from "./read.ts";
import { readServices } from "./services.ts";

/** A node or pod that has been unready for longer is not merely starting. */
const STARTING_MS = 120_000;
/** The wait for a workload whose pods don't tell whether it is starting. */
const UNEXPLAINED_MS = 15_000;
const MIN_PAUSE_MS = 1000;
/** A large cluster is read for at most a fifth of the time. */
const PAUSE_PER_READ = 4;

export interface Before extends Baseline, StateBefore {
  /** What may only be starting, or may crash again. */
  readonly starting: readonly AlreadyDown[];
}

/**
 * Waits up to `waitMs` for what is still starting, so that the run is held to the settled cluster.
 * `onWait` is called once, if there is such a wait.
 */
export async function readBefore(
  kube: KubeClient,
  { waitMs, onWait }: { waitMs: number; onWait?: (starting: readonly AlreadyDown[]) => void },
  signal: AbortSignal,
): Promise<Before> {
  const startedMs = monoMs();
  for (let reads = 0; ; reads++) {
    const readAtMs = monoMs();
    const before = await retryRead(() => readOnce(kube, readAtMs - startedMs, signal), signal);
    if (before.starting.length === 0 || monoMs() - startedMs >= waitMs) return before;
    if (reads === 1) onWait?.(before.starting);
    await sleep(Math.max(MIN_PAUSE_MS, PAUSE_PER_READ * (monoMs() - readAtMs)), signal);
  }
}

async function readOnce(kube: KubeClient, waitedMs: number, signal: AbortSignal): Promise<Before> {
  const sinceMs = wallNow().getTime();
  const [all, services, listed] = await Promise.all([
    readAvailability(kube, [], signal),
    readServices(kube, signal),
    // Roles grant this only within a namespace, because a pod's variables may be secret.
    kube.list<Pod>("pods", { cached: true }, signal).catch(onCode(["KUBE_FORBIDDEN"], null)),
  ]);
  const pods = (listed?.items ?? []).filter((pod) => isLive(pod) && !isFiredrillObject(pod));
  const byNamespace = Map.groupBy(pods, ({ metadata }) => metadata.namespace);
  const broken = pods.filter((pod) => !isSteady(pod));
  const troubled = new Set(
    pods
      .filter((pod) => !isPodHealthy(pod) || mayCrashAgain(pod))
      .map(({ metadata }) => metadata.namespace),
  );
  const seen = all.map((each) => {
    const { namespace, generation } = each.object.metadata;
    const nearby = troubled.has(namespace) ? (byNamespace.get(namespace) ?? []) : [];
    const state = each.kind === "nodes" ? judgeNode(each) : judgeWorkload(each, nearby, waitedMs);
    return { kind: each.kind, name: each.name, generation, ...state };
  });
  const list = (some: typeof seen): readonly AlreadyDown[] =>
    some.map(({ kind, name, had, wanted }) => ({ kind, name, had, wanted }));
  const working = seen
    .filter(({ had, isLeaving }) => had > 0 && isLeaving !== true)
    .map(({ kind, name, had, generation }) => ({ kind, name, had, generation }));
  return {
    sinceMs,
    working: [...working, ...services],
    alreadyDown: list(seen.filter(({ isDown }) => isDown)),
    starting: list(seen.filter(({ isStarting }) => isStarting)),
    brokenPods: broken.map(({ metadata }) => metadata),
  };
}

type Availability = Awaited<ReturnType<typeof readAvailability>>[number];

interface State extends Pick<AlreadyDown, "had" | "wanted"> {
  readonly isDown: boolean;
  readonly isStarting: boolean;
  /** An autoscaler is removing this node. */
  readonly isLeaving?: boolean;
}

function judgeNode({ available, desired, object }: Availability): State {
  return {
    had: available,
    wanted: 1,
    isDown: available === 0 || (object as Node).spec?.unschedulable === true,
    isStarting: available < desired && isRecent(object as Node),
    isLeaving: desired === 0,
  };
}

/** `nearby` holds the pods of its namespace, unless all of those are fine. */
function judgeWorkload(
  { available, desired, object }: Availability,
  nearby: readonly Pod[],
  waitedMs: number,
): State {
  const { selector } = (object as Workload).spec ?? {};
  const own = nearby.filter(({ metadata }) => selectorMatches(selector, metadata.labels));
  const lacking = own.filter((pod) => !isSteady(pod));
  const had = Math.min(
    available,
    desired,
    lacking.length === 0 ? Infinity : own.length - lacking.length,
  );
  const isDown = had < desired;
  const mayRecover = lacking.length === 0 ? waitedMs < UNEXPLAINED_MS : lacking.some(mayStart);
  // Waiting shows whether a pod that has just restarted is in a loop.
  const isDoubtful = own.some((pod) => isPodHealthy(pod) && mayCrashAgain(pod));
  return { had, wanted: desired, isDown, isStarting: (isDown && mayRecover) || isDoubtful };
}

/** A restart or two are no loop: healthy applications crash as they start, or lose a lease. */
function isSteady(pod: Pod): boolean {
  return isPodHealthy(pod) && !(mayCrashAgain(pod) && countRestarts(pod) >= CRASH_LOOP.crashes);
}

/** Whether waiting could show that the pod works. */
function mayStart(pod: Pod): boolean {
  const isStuck =
    countRestarts(pod) >= CRASH_LOOP.crashes ||
    findCondition(pod, "PodScheduled")?.status === "False" ||
    listContainerStatuses(pod).some(({ state }) => isImageFailure(state?.waiting?.reason ?? ""));
  return !isStuck && isRecent(pod);
}

/** Whether its readiness changed a short while ago, or at an unknown time. */
function isRecent(object: Pod | Node): boolean {
  const sinceMs = Date.parse(findCondition(object, "Ready")?.lastTransitionTime ?? "");
  return !(wallNow().getTime() - sinceMs > STARTING_MS);
}
