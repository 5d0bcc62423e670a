// Applies what a team allows beyond an objective's limit: times in which requests may fail, and
// known failures.

import type { ObjectiveSpec } from "../../core/objective.ts";
import { SAMPLE } from "../../core/probe.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import type { Text } from "../../text/say.ts";
import { findSurvivalUndo } from "../credit/recoverer.ts";
import { boundWindows } from "../objectives.ts";
import { type Evidence, findRecovery, pickTimelines } from "../recovery.ts";
import type { Series } from "../series.ts";
import type { Span } from "../spans.ts";
import { makeTimeline } from "../timeline.ts";
import type { ObjectiveJudge } from "./run-judge.ts";

/** The evidence by which to judge an objective: its requests in the excepted times count as served. */
export function withoutExcepted(
  { except = [], probes }: ObjectiveSpec,
  evidence: Evidence,
  stalls: readonly Span[],
): Evidence {
  if (except.length === 0) return evidence;
  const excepted = pickTimelines(evidence, probes).timelines.map(
    ({ series }) => [series.probe, makeTimeline(markServed(series, except), stalls)] as const,
  );
  return { ...evidence, timelines: new Map([...evidence.timelines, ...excepted]) };
}

function markServed(series: Series, spans: readonly Span[]): Series {
  const isExcepted = (index: number): boolean => {
    const dueMs = series.t0Ms + index * series.everyMs;
    return spans.some(({ fromMs, toMs }) => fromMs <= dueMs && dueMs < toMs);
  };
  return {
    ...series,
    codes: series.codes.map((code, index) => (isExcepted(index) ? SAMPLE.ok : code)),
    latenciesMs: series.latenciesMs.map((ms, index) => (isExcepted(index) ? 0 : ms)),
    ...(series.requests && {
      requests: new Map([...series.requests].filter(([index]) => !isExcepted(index))),
    }),
  };
}

/** Marks a miss as accepted if the run shows that it stayed within the bound of a known failure. */
export function markIfKnown(
  result: ObjectiveResult<Text>,
  evidence: Evidence,
  judge: ObjectiveJudge,
): ObjectiveResult<Text> {
  const { accept = [], ...spec } = result.spec;
  if (result.verdict !== "missed") return result;
  const known = accept.find(({ bound }) =>
    bound === "until-undo"
      ? hasRecoveredAfterUndo(spec, evidence)
      : !wasEndedByUndo(spec, evidence) && judge({ ...spec, promise: bound })?.verdict === "met",
  );
  return known === undefined ? result : { ...result, accepted: known.reason };
}

/** The undo cuts such a failure short, so its real extent is unknown. */
function wasEndedByUndo(spec: ObjectiveSpec, evidence: Evidence): boolean {
  return boundWindows(spec, evidence).some(
    (window) =>
      findRecovery("serviceRestored", window, spec.probes, evidence).recovery.by === "undo",
  );
}

/** A fault without an undo, such as a restart, gives no such bound. */
function hasRecoveredAfterUndo(spec: ObjectiveSpec, evidence: Evidence): boolean {
  const windows = boundWindows(spec, evidence);
  return (
    windows.length > 0 &&
    windows.every(
      (window) =>
        window.effectProved &&
        findSurvivalUndo(window) !== undefined &&
        findRecovery("serviceRestored", window, spec.probes, evidence).status === "measured",
    )
  );
}
