// Requests that failed, or replicas that were missing, because of what happened to their pods, beyond the fault itself.

import { isReplicasProbe } from "../../core/probe-traits.ts";
import type { PodFate } from "../../core/records/pod-fates.ts";
import { joinNames } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { tallyRequests } from "../availability.ts";
import { countFailures, type FailuresBy, listReasons } from "../failure-reasons.ts";
import type { Draft } from "../findings/draft.ts";
import type { Collected } from "../fold/collect.ts";
import { faultText } from "../fold/fault-text.ts";
import { findReach, isEviction } from "../reach.ts";
import type { Evidence, FaultWindow } from "../recovery.ts";
import type { Series } from "../series.ts";
import { type Cause, type FindCauses, followsStep, isAboutService } from "./cause.ts";

/** Covers the cluster's clocks, its whole seconds, and the time that routes take to follow a pod. */
const MARGIN_MS = 5000;
/** A single refusal explains no outage. */
const MIN_REFUSALS = 2;
const MIN_OTHER_FAILURES = 5;

export const findPodFates: FindCauses = (collected, { windows }) =>
  windows
    .filter(({ isFault }) => isFault)
    .flatMap((window) =>
      collected.podFates
        .filter(({ atMs }) => atMs >= window.faultAtMs - MARGIN_MS && atMs < window.untilMs)
        .flatMap((fate) => listCauses(fate, window, collected)),
    );

function listCauses(fate: PodFate, window: FaultWindow, collected: Collected): readonly Cause[] {
  const { stepId } = window;
  return collected.series
    .filter(
      ({ probe, type }) =>
        (fate.kind === "restarted" && isReplicasProbe(type)) ||
        collected.placed.some(
          (each) => each.probe === probe && each.workloads?.includes(fate.workload) === true,
        ),
    )
    .filter((series) => explainsFailures(fate, series, window, collected))
    .map((series) => ({
      kind: fate.kind === "replaced" ? "readiness" : fate.kind,
      isShownBy: (draft) => followsStep(draft, stepId) && draft.sufferer === series.probe,
      precedes: (draft) => isAboutService(draft) && followsStep(draft, stepId),
      words: describeFate(fate, window, countLateFailures(fate, series, window)),
    }));
}

/** The requests that failed well after the last new pod counted as ready. */
function countLateFailures({ atMs }: PodFate, series: Series, window: FaultWindow): FailuresBy {
  return countFailures(series, atMs + MARGIN_MS, window.untilMs);
}

function explainsFailures(
  fate: PodFate,
  series: Series,
  window: FaultWindow,
  collected: Collected,
): boolean {
  if (fate.kind === "preempted") return true;
  if (fate.kind === "replaced") {
    if (fate.unreadyService !== undefined)
      return tallyRequests(series, window.faultAtMs, fate.atMs).failed >= MIN_REFUSALS;
    const { refused = 0, dns: _dns, ...others } = countLateFailures(fate, series, window);
    if (refused >= MIN_REFUSALS) return true;
    // Other failures may be the fault's own, unless all that it did was to move pods.
    const failed = Object.values(others).reduce((sum, count) => sum + count, 0);
    return failed >= MIN_OTHER_FAILURES && isEviction(window, collected);
  }
  // A restart is no news where the fault itself took the pods, or may have.
  const reach = findReach(collected, window);
  return reach === undefined || reach.hit?.includes(fate.workload) === false;
}

function describeFate(
  fate: PodFate,
  window: FaultWindow,
  late: FailuresBy,
): NonNullable<Cause["words"]> {
  const [fault, { workload }] = [faultText(window), fate];
  switch (fate.kind) {
    case "preempted":
      return {
        headline: say`After ${fault}, a pod of higher priority preempted a pod of ${workload}.`,
        why: say`No node had room for both pods.`,
        advice: say`Keep room for the pods of one node, or raise the priority of ${workload}.`,
      };
    case "restarted":
      return {
        headline: say`After ${fault}, a container of ${workload} on ${joinNames(fate.nodes)} ended with exit code ${String(fate.exitCode)} and was restarted.`,
        advice: say`Find what ended the container, with "kubectl logs --previous": a lost leader election, a liveness probe, a script that the node runs when a service stops, or another error.`,
      };
    case "replaced":
      if (fate.unreadyService !== undefined)
        return {
          headline: say`After ${fault}, Service ${fate.unreadyService} sent requests to new pods that were not ready.`,
          why: say`It has publishNotReadyAddresses.`,
          advice: say`Remove publishNotReadyAddresses from ${fate.unreadyService}. If its pods must find each other, give them a headless Service for that.`,
        };
      if ((late["refused"] ?? 0) < MIN_REFUSALS)
        return {
          headline: say`After ${fault}, requests to ${workload} kept failing, although its new pods on ${joinNames(fate.nodes ?? [])} counted as ready.`,
          why: say`Failed since then: ${listReasons(late)}.`,
          advice: say`Find out what the new pods lack that the old ones had: their settings, image or warm cache, their node's files or network, or a dependency. Make their readiness probe notice that.`,
        };
      return {
        headline: say`After ${fault}, new pods of ${workload} counted as ready while they still refused requests.`,
        why: fate.hasReadinessProbe
          ? say`Their readiness probe passes too early.`
          : say`They have no readiness probe.`,
        advice: fate.hasReadinessProbe
          ? say`Make the readiness probe of ${workload} fail until real requests succeed.`
          : say`Give ${workload} a readiness probe that fails until real requests succeed.`,
      };
  }
}

/** Notes the first restart that a passed run saw, since no limit names it. */
export function restartDrafts(collected: Collected, evidence: Evidence): readonly Draft[] {
  const words = findPodFates(collected, evidence).find(({ kind }) => kind === "restarted")?.words;
  if (words === undefined) return [];
  const { headline: what, advice } = words;
  return [{ kind: "caveat", subject: say`Note`, what, verdict: null, advice }];
}
