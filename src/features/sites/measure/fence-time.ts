// Measures the time that a failover waited for Firedrill. The team can't promote a site until
// Firedrill has confirmed that the old one is cut off and fenced (stopped from writing). A real
// disaster has no such wait.
import { isServiceRto } from "../../../core/objective.ts";
import type { ObjectiveResult } from "../../../core/records/record.ts";
import type { Collected } from "../../../measure/fold/collect.ts";
import { boundWindows } from "../../../measure/objectives.ts";
import { type Evidence, findRecovery } from "../../../measure/recovery.ts";
import { mergeSpans, overlapMs, type Span } from "../../../measure/spans.ts";
import { roundMs } from "../../../measure/timeline.ts";
import { say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";

/**
 * The wait within this span. It includes the referee's checks between steps, but not the playbook's
 * holds or other steps.
 */
export function measureFenceMs({ steps }: Collected, fromMs: number, toMs: number): number {
  const waits = steps.flatMap(({ intent, started, effect, finished }, index) => {
    if ((intent?.siteEffect?.cuts ?? intent?.siteEffect?.fence) === undefined) return [];
    return [
      ...between(steps[index - 1]?.finished?.atMs ?? started?.atMs, effect?.atMs),
      ...between(finished?.atMs, steps[index + 1]?.started?.atMs),
    ];
  });
  return roundMs(overlapMs(mergeSpans(waits), fromMs, toMs));
}

function between(fromMs: number | undefined, toMs: number | undefined): readonly Span[] {
  return fromMs === undefined || toMs === undefined ? [] : [{ fromMs, toMs }];
}

/**
 * A miss that the wait can explain is not the team's. Nor is it a pass, because alerts and people
 * could use that time. In a planned switch, the fence is part of the procedure and counts.
 */
export function voidIfFenceDelayed(
  result: ObjectiveResult<Text>,
  collected: Collected,
  evidence: Evidence,
): ObjectiveResult<Text> {
  const { spec, verdict } = result;
  if (verdict !== "missed" || !isServiceRto(spec)) return result;
  const [window] = boundWindows(spec, evidence);
  const effects = collected.steps.flatMap(({ intent, injectedAtMs: atMs }) =>
    window !== undefined && atMs !== null && atMs >= window.faultAtMs && atMs < window.untilMs
      ? (intent?.siteEffect ?? [])
      : [],
  );
  if (
    window === undefined ||
    effects[0]?.cuts === undefined ||
    !effects.some(({ fence }) => fence !== undefined)
  )
    return result;

  const { bounds, longest } = findRecovery("serviceRestored", window, spec.probes, evidence);
  if (bounds === null) return result;
  const fromMs = window.faultAtMs + (longest?.afterFaultMs ?? 0);
  const fenceMs = measureFenceMs(collected, fromMs, fromMs + bounds.valueMs);
  const { limitMs } = spec.promise;
  if (bounds.lowMs - fenceMs > limitMs) return result;
  return {
    ...result,
    verdict: "inconclusive",
    because: say`Service recovered after ${formatDuration(bounds.valueMs)} (limit ${formatDuration(limitMs)}), but the team waited ${formatDuration(fenceMs)} of that for Firedrill to fence the lost site. Use a faster fence, and run the drill again.`,
  };
}
