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
  /** Those of `alreadyDown` that may only be starting. */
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
  const troubled = new Set(broken.map(({ metadata }) => metadata.namespace));
  const seen = all.map(({ kind, name, available, desired: wanted, object }) => {
    const { namespace, generation } = object.metadata;
    const had = Math.min(available, wanted);
    if (kind === "nodes") {
      const isCordoned = (object as Node).spec?.unschedulable === true;
      const isDown = available === 0 || isCordoned;
      const isStarting = had < wanted && isRecent(object);
      return {
        kind,
        name,
        had,
        generation,
        isStarting,
        down: isDown && { had: available, wanted: 1 },
      };
    }
    const own = (troubled.has(namespace) ? (byNamespace.get(namespace) ?? []) : []).filter(
      ({ metadata }) => selectorMatches((object as Workload).spec?.selector, metadata.labels),
    );
    const lacking = own.filter((pod) => !isSteady(pod));
    const steady = lacking.length === 0 ? had : Math.min(had, own.length - lacking.length);
    const isStarting = lacking.length === 0 ? waitedMs < UNEXPLAINED_MS : lacking.some(mayStart);
    const down = steady < wanted && { had: steady, wanted };
    return { kind, name, had: steady, generation, isStarting, down };
  });
  const listDown = (some: typeof seen): readonly AlreadyDown[] =>
    some.flatMap(({ kind, name, down }) => (down ? { kind, name, ...down } : []));
  const working = seen
    .filter(({ had }) => had > 0)
    .map(({ kind, name, had, generation }) => ({ kind, name, had, generation }));
  return {
    sinceMs,
    working: [...working, ...services],
    alreadyDown: listDown(seen),
    starting: listDown(seen.filter(({ isStarting }) => isStarting)),
    brokenPods: broken.map(({ metadata }) => metadata),
  };
}

function isSteady(pod: Pod): boolean {
  return isPodHealthy(pod) && !mayCrashAgain(pod);
}

/** Whether waiting could show that the pod works. */
function mayStart(pod: Pod): boolean {
  if (isPodHealthy(pod)) return true;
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
