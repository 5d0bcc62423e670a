// Predicts whether holding a fault longer would still miss a recovery limit, so that a report
// doesn't advise a rerun in vain. That is so if the pods that a probe waits for are due only after
// the limit.

import { isServiceRto } from "../../core/objective.ts";
import { fencesNode } from "../../core/operations/nodes.ts";
import type { Eviction } from "../../core/records/eviction.ts";
import { NODE_GRACE, settingMs } from "../../core/target/settings.ts";
import { featureEventReaders } from "../../features/joined/event-readers.ts";
import type { Advised } from "../../text/advised.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { wasFailingAt } from "../credit/interventions.ts";
import { explainHold, listAwaited } from "../fold/causes.ts";
import type { Collected } from "../fold/collect.ts";
import { joinSentences } from "../fold/words.ts";
import { boundWindows } from "../objectives.ts";
import { findReach } from "../reach.ts";
import { type Evidence, type FaultWindow, pickTimelines } from "../recovery.ts";
import { listDnsSufferers } from "./dns.ts";

/** A node's grace period runs from its last heartbeat, which is up to this old. */
const HEARTBEAT_MS = 10_000;

/**
 * Why a longer fault would miss one of its limits, and what to do instead; undefined if it
 * might meet them all. The verdict stays inconclusive, because a prediction measures nothing.
 */
export function predictMiss(
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): Advised | undefined {
  const [miss] = collected.objectives
    .filter(isServiceRto)
    .filter((spec) => boundWindows(spec, evidence).includes(window))
    .flatMap(({ probes, promise: { limitMs } }) =>
      listMissing(probes, window, collected, evidence)
        .flatMap((each) => explainDelay(each, limitMs, window, collected) ?? [])
        .map((delay) => ({ ...delay, limit: formatDuration(limitMs) })),
    );
  if (miss === undefined) return undefined;
  const futile: Text = say`A longer fault would only miss the limit of ${miss.limit}.`;
  return { what: joinSentences(futile, miss.what), advice: miss.advice };
}

/** The workloads that kept these probes failing until the undo. */
function listMissing(
  probes: readonly string[],
  window: FaultWindow,
  collected: Collected,
  evidence: Evidence,
): readonly Eviction[] {
  const undoAtMs = window.interventions.find(({ by }) => by === "undo")?.atMs ?? Infinity;
  const failing = new Set(
    pickTimelines(evidence, probes)
      .timelines.filter((timeline) => wasFailingAt(timeline, window.faultAtMs, undoAtMs))
      .map(({ series }) => series.probe),
  );
  const rows = collected.rows.filter(({ probe }) => failing.has(probe));
  const needsDns = listDnsSufferers(window, evidence).some(({ probe }) => failing.has(probe));
  const dns = findReach(collected, window)?.lost.filter(({ isDns }) => needsDns && isDns) ?? [];
  const evictions = collected.steps.find(({ id }) => id === window.stepId)?.intent?.evictions ?? [];
  return [
    ...evictions.filter(({ name }) => dns.some((each) => each.name === name)),
    ...listAwaited(collected, window, rows),
  ];
}

function explainDelay(
  eviction: Eviction,
  limitMs: number,
  window: FaultWindow,
  collected: Collected,
): Advised | undefined {
  // A fence evicts pods at once.
  if (window.breaks.some(fencesNode)) return undefined;
  const { name, toleratesMs } = eviction;
  const held = explainHold(eviction, false);
  if (held !== null) return held;
  if (isPredictedDown(name, window, collected))
    return {
      what: say`The plan predicts that ${name} stays down while the node is gone.`,
      advice: say`Fix what "firedrill check --lose" reports for ${name}.`,
    };
  const advice = say`Lower the pods' tolerationSeconds, or raise the limit.`;
  if (toleratesMs === null)
    return { what: say`The pods of ${name} tolerate a lost node without a time limit.`, advice };
  const graceMs = settingMs(collected.facts, NODE_GRACE) ?? 0;
  const dueMs = toleratesMs + Math.max(0, graceMs - HEARTBEAT_MS);
  if (dueMs < limitMs) return undefined;
  return {
    what: say`Kubernetes waits at least ${formatDuration(dueMs)} before it replaces the pods of ${name}.`,
    advice,
  };
}

function isPredictedDown(name: string, { stepName }: FaultWindow, { entries }: Collected): boolean {
  return featureEventReaders.some((each) =>
    each.listPredictedDown?.(entries, stepName).includes(name),
  );
}
