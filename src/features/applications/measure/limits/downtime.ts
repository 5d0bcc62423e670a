// Finds when a workload was down, and which failures of the workloads that need it this excuses.

import { findSurvivalUndo } from "../../../../measure/credit/recoverer.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import type { Evidence } from "../../../../measure/recovery.ts";
import { mergeSpans, type Span } from "../../../../measure/spans.ts";
import { LAG_MS, wasKilledByFault } from "../causes/pod-events.ts";
import { listSpansWithoutReadyPod, readPodHistory } from "../pod-history.ts";
import type { WorkloadFacts } from "../workload-facts.ts";

/** Covers a reconnect, and a readiness probe's default period of 10 s. */
const CATCH_UP_MS = 15_000;

export interface Excuse {
  /** The workloads that were down. */
  readonly by: readonly string[];
  readonly spans: readonly Span[];
}

/** Lists the times from the fault on in which it had no working pod, or its requests got no answer. */
export function listDownSpans(
  { watched: { traits, probes }, disruption }: WorkloadFacts,
  collected: Collected,
  { windows, timelines }: Evidence,
): readonly Span[] {
  const faultAtMs = windows[0]?.buildUpAtMs ?? windows[0]?.faultAtMs ?? 0;
  const history = readPodHistory(collected, traits.name).map((phase) =>
    wasKilledByFault(phase, disruption, faultAtMs) ? { ...phase, untilMs: faultAtMs } : phase,
  );
  const unanswered = probes
    .flatMap((probe) => timelines.get(probe)?.outages ?? [])
    .map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs ?? Infinity }));
  return mergeSpans(
    [...listSpansWithoutReadyPod(history), ...unanswered].map(({ fromMs, toMs }) => ({
      fromMs: Math.max(fromMs, faultAtMs),
      toMs,
    })),
  );
}

/** Finds the times in which a workload's requests may fail, because one that it needs was down. */
export function findExcuse(
  facts: WorkloadFacts,
  all: readonly WorkloadFacts[],
  collected: Collected,
  evidence: Evidence,
): Excuse {
  const outages = listNeeded(facts, all).flatMap((needed) => {
    const allowedMs = findAllowedMs(needed, evidence);
    const spans = allowedMs === 0 ? [] : listDownSpans(needed, collected, evidence);
    return spans.map(({ fromMs, toMs }) => ({
      name: needed.watched.traits.name,
      fromMs: fromMs - LAG_MS,
      toMs: Math.min(Math.min(toMs, fromMs + allowedMs) + CATCH_UP_MS, evidence.endMs),
    }));
  });
  return { by: [...new Set(outages.map(({ name }) => name))], spans: mergeSpans(outages) };
}

/** Lists what a workload needs, directly or through another. Nothing limits one that is left out. */
function listNeeded(facts: WorkloadFacts, all: readonly WorkloadFacts[]): readonly WorkloadFacts[] {
  const found = new Set([facts]);
  // A set's iterator also visits what is added meanwhile.
  for (const { watched } of found)
    for (const other of all)
      if (watched.limits?.dependsOn?.includes(other.watched.traits.name) === true) found.add(other);
  return [...found].filter((each) => each !== facts && each.watched.role !== "left-out");
}

function findAllowedMs({ watched: { limits = {} } }: WorkloadFacts, evidence: Evidence): number {
  const { downForMs = 0, accept = [] } = limits;
  const knownMs = accept.map((known) =>
    known.downUntilUndo === true && hasUndo(evidence) ? Infinity : (known.downForMs ?? 0),
  );
  return Math.max(downForMs, ...knownMs);
}

/** Whether Firedrill undid a fault that the application was to survive. */
export function hasUndo({ windows }: Evidence): boolean {
  return windows.some((window) => findSurvivalUndo(window) !== undefined);
}
