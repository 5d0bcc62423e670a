// Decides when waiting for a release's hooks and rollouts can no longer help.

import { isBeingDeleted } from "../../../../core/kube/deletion.ts";
import { findCondition } from "../../../../core/kube/objects.ts";
import { countFailures, isJob, keepsFailing } from "../failures/count-failures.ts";
import { type ClusterObjects, isReadyOrDone, type Waiting } from "../readiness.ts";

/** Registries fail now and then, and another pod may still create a missing Secret. */
const STUCK_MS = 30_000;
/** A controller needs a moment to replace a broken pod, and a Service to reach a new one. */
const SETTLE_MS = 3000;
/** The API server's words for a pod that it will never accept, whatever else starts. */
const NEVER_ADMITTED = /violates PodSecurity|is invalid|denied (?:the )?request|must specify/;

type FindHopeless = (
  waiting: readonly Waiting[],
  objects: ClusterObjects,
  nowMs: number,
) => readonly Waiting[];

/**
 * Returns a function that picks, from each reading, the objects that are no longer worth waiting
 * for. A pod may fail until another, such as its database, is back, so it must fail again after
 * that. A neighbour that stays unready must not hide a failure for ever, so that excuse depends on
 * the error in the log.
 */
export function trackHopeless(): FindHopeless {
  const readyUids = new Set<string | undefined>();
  const excusedFailures = new Map<string, number>();
  let finalSinceMs = Infinity;
  let lastProgressMs = 0;
  const findUnexcused = trackUnexcused();
  return (waiting, { pods }, nowMs) => {
    const readyBefore = readyUids.size;
    for (const pod of pods.filter(isReadyOrDone)) readyUids.add(pod.metadata.uid);
    const isStopping = pods.some(isBeingDeleted);
    const isProgressing =
      waiting.length === 0 ||
      waiting.some((each) => isStarting(each) || (isStopping && lacksPlace(each)));
    if (isProgressing || readyUids.size > readyBefore) lastProgressMs = nowMs;
    const final = waiting.filter(({ trouble }) => trouble?.isFinal === true);
    finalSinceMs = final.length === 0 ? Infinity : Math.min(finalSinceMs, nowMs);
    if (nowMs - finalSinceMs >= SETTLE_MS) return final;
    if (nowMs - lastProgressMs < SETTLE_MS)
      for (const each of waiting) excusedFailures.set(each.name, countFailures(each));
    const unexcused = findUnexcused(waiting, nowMs);
    return waiting.filter((each) => {
      if (unexcused.includes(each)) return true;
      if (keepsFailing(each)) return countFailures(each) > (excusedFailures.get(each.name) ?? 0);
      const isBlocked = each.trouble !== null && each.trouble.type !== "crash";
      return isBlocked && nowMs - lastProgressMs > STUCK_MS;
    });
  };
}

/** Returns a function that picks the objects whose failure no starting neighbour explains. */
function trackUnexcused(): (waiting: readonly Waiting[], nowMs: number) => readonly Waiting[] {
  const excusedFailures = new Map<string, number>();
  let refusedSinceMs = new Map<string, number>();
  let lastNeededMs = -Infinity;
  return (waiting, nowMs) => {
    if (waiting.some((each) => isStarting(each) && (isJob(each) || isStore(each))))
      lastNeededMs = nowMs;
    if (nowMs - lastNeededMs < SETTLE_MS)
      for (const each of waiting) excusedFailures.set(each.name, countFailures(each));
    refusedSinceMs = new Map(
      waiting.filter(isNeverAdmitted).map(({ name }) => [name, refusedSinceMs.get(name) ?? nowMs]),
    );
    return waiting.filter((each) => {
      if (nowMs - (refusedSinceMs.get(each.name) ?? nowMs) > STUCK_MS) return true;
      if (isOwnFault(each)) return keepsFailing(each);
      const error = each.failedLog?.error;
      // A workload may lack a table until another has migrated. A Job is usually that migration.
      const isUnclear = error === "unknown" || (error === "schema" && isJob(each));
      const hasFailedSince = countFailures(each) > (excusedFailures.get(each.name) ?? 0);
      return isUnclear && keepsFailing(each, 1) && hasFailedSince;
    });
  };
}

/** Whether the object's trouble is of a kind that no other pod can cure. */
export function isOwnFault(each: Waiting): boolean {
  const error = each.failedLog?.error;
  return error === "statement" || error === "program" || isNeverAdmitted(each);
}

/** With a pod, the refusal may be left over from an earlier version. */
function isNeverAdmitted({ pod, trouble }: Waiting): boolean {
  return pod === undefined && trouble?.type === "creation" && NEVER_ADMITTED.test(trouble.message);
}

function lacksPlace({ trouble }: Waiting): boolean {
  return trouble?.type === "placement" || trouble?.type === "creation";
}

/**
 * Whether the object is starting without trouble. An init container doesn't count, because it
 * usually waits for others, such as the migration that is failing.
 */
function isStarting(each: Waiting): boolean {
  const isInitializing = each.pod && findCondition(each.pod, "Initialized")?.status === "False";
  return each.trouble === null && countFailures(each) === 0 && (isStore(each) || !isInitializing);
}

function isStore({ pod }: Waiting): boolean {
  return pod?.metadata.ownerReferences?.[0]?.kind === "StatefulSet";
}
