// Finds why a workload's requests failed while a pod was stopping, although it has a preStop hook.
// The report shows the result as a likely cause.

import { joinSentences } from "../../../../measure/fold/words.ts";
import type { Span } from "../../../../measure/spans.ts";
import { say } from "../../../../text/say.ts";
import { blameOldRelease, type Cause, type Explanation } from "./cause.ts";
import { type FailedRequest, isCommon, isUnanswered } from "./failed-requests.ts";
import type { Failure } from "./failure.ts";
import { findServing, graceForSleepS, PRE_STOP_S, sleepPatch } from "./patches.ts";
import { LAG_MS } from "./pod-events.ts";

/** Blames a preStop hook that failed, did not wait, or was too short. */
export function findUselessHook(failure: Failure): Cause | null {
  const { traits, manifest, requests } = failure;
  const { name, container, hasPreStop, preStopS = 0, gracePeriodS } = traits;
  if (!hasPreStop || gracePeriodS < PRE_STOP_S) return null;
  const hookMs = Math.min(preStopS, gracePeriodS) * 1000;
  // A cut request had reached the pod, so the hook was long enough for it.
  const isMissedWhile = (
    matches: (request: FailedRequest, termination: Span) => boolean,
  ): boolean =>
    isCommon(
      requests,
      (each) =>
        isUnanswered(each) &&
        each.error !== "cut" &&
        each.terminations.some((span) => matches(each, span)),
    );

  if (isMissedWhile((_request, { fromMs, toMs }) => toMs - fromMs < hookMs - LAG_MS / 2))
    return explainFailedHook(failure);
  if (preStopS === 0) {
    if (!isMissedWhile((request, { fromMs }) => request.fromMs <= fromMs + LAG_MS)) return null;
    const cause = toCause({
      what: say`Likely cause: ${name} stops serving as soon as its preStop hook starts.`,
      advice: say`Let the hook of container "${container}" wait ${PRE_STOP_S} s before it does anything else.`,
    });
    return (manifest.preStopS ?? 0) > 0 ? blameOldRelease(cause) : cause;
  }
  // A route's controller may learn of a stopping pod much later than the nodes do.
  const isLate = ({ fromMs, placed, error }: FailedRequest, termination: Span): boolean =>
    fromMs >= termination.fromMs + hookMs - LAG_MS / 4 &&
    (preStopS < PRE_STOP_S || (placed.route !== undefined && error === "timeout"));
  return isMissedWhile(isLate) ? explainShortHook(failure, preStopS) : null;
}

/** Builds a cause without a patch, which would replace a hook that may do other work. */
function toCause(explanation: Explanation): Cause {
  return { id: "no-time-to-drain", ...explanation, patch: "" };
}

function explainFailedHook({ traits: { name, preStopS = 0 }, initial, manifest }: Failure): Cause {
  const what = say`Likely cause: pods of ${name} stopped before their preStop hook could have waited ${preStopS} s.`;
  if (findServing(manifest)?.hook !== "sleep")
    return toCause({
      what,
      advice: say`Check that the image has the hook's program, or use the action "sleep".`,
    });
  const cause = toCause({
    what,
    advice: say`Find out what ended them early: their own process, or a deletion with a shorter grace period.`,
  });
  return findServing(initial)?.hook === "exec" ? blameOldRelease(cause) : cause;
}

function explainShortHook({ traits: { name }, manifest }: Failure, preStopS: number): Cause {
  const sleepS = Math.max(2 * PRE_STOP_S, 2 * preStopS);
  const graceS = graceForSleepS(manifest, sleepS);
  const longer = say`Let it wait ${sleepS} s.`;
  const cause = toCause({
    what: say`Likely cause: pods of ${name} still got requests after their preStop hook of ${preStopS} s.`,
    advice:
      graceS === null
        ? longer
        : joinSentences(
            longer,
            say`Raise terminationGracePeriodSeconds from ${manifest.gracePeriodS} to ${graceS}.`,
          ),
  });
  if ((manifest.preStopS ?? 0) > preStopS) return blameOldRelease(cause);
  return findServing(manifest)?.hook === "sleep"
    ? { ...cause, patch: sleepPatch(manifest, sleepS) }
    : cause;
}
