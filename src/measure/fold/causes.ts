// Finds cluster settings that explain a slow recovery. A setting is named only if the measured time
// fits it.

import { fencesNode } from "../../core/operations/nodes.ts";
import { probeTraits } from "../../core/probe-traits.ts";
import { isApplicationProbe } from "../../core/records/customers.ts";
import type { ProbeRow } from "../../core/records/event.ts";
import type { Eviction } from "../../core/records/eviction.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import { BARRIER_TEXT } from "../../core/target/placement.ts";
import { NODE_GRACE, settingMs } from "../../core/target/settings.ts";
import type { Advised } from "../../text/advised.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { objectiveWindow } from "../objectives.ts";
import type { FaultWindow } from "../recovery.ts";
import type { Collected } from "./collect.ts";

/** A deliberate delay before the cluster reacts. */
interface Wait {
  readonly minMs: number;
  readonly maxMs: number;
  readonly cause: Advised;
}

/**
 * Tolerance: a timer starts at the last heartbeat before the fault, and more work follows its
 * expiry.
 */
const FIT = { below: 0.75, above: 1.5 };

/** The likely cause and fix of each missed RTO, where one is known. */
export function likelyCauses(
  collected: Collected,
  objectives: readonly ObjectiveResult<Text>[],
  windows: readonly FaultWindow[],
): readonly Advised[] {
  return objectives.flatMap(({ spec, verdict, measuredValue, recoveredBy }) => {
    const { promise } = spec;
    const window = objectiveWindow(spec, windows);
    if (
      verdict !== "missed" ||
      promise.kind !== "rto" ||
      promise.of !== "serviceRestored" ||
      window === undefined
    )
      return [];
    const rows = collected.rows.filter(
      ({ probe }) => spec.probes.length === 0 || spec.probes.includes(probe),
    );
    const awaited = listAwaited(collected, window, rows);
    // A service that came back by itself was not waiting for a pod that can't move.
    const isStuck = measuredValue === null || recoveredBy === "undo";
    const isFenced = window.breaks.some(fencesNode);
    const [held] = isStuck ? awaited.flatMap((each) => explainHold(each, isFenced) ?? []) : [];
    if (held !== undefined) return [held];
    // A fault that was undone at its limit shows only that the recovery takes longer.
    const isCutShort = measuredValue === null && recoveredBy === "undo";
    const tookMs = isCutShort
      ? (window.repairsAtMs[0] ?? Infinity) - window.faultAtMs
      : measuredValue;
    if (tookMs === null) return [];
    // A recovery after the repair began may have been waiting for the repair.
    if (!isCutShort && window.repairsAtMs.some((atMs) => atMs < window.faultAtMs + tookMs))
      return [];
    const fits = ({ minMs, maxMs }: Wait): boolean =>
      promise.limitMs < maxMs &&
      (isCutShort || tookMs >= minMs * FIT.below) &&
      tookMs <= maxMs * FIT.above;
    return [
      ...electionWaits(collected, window),
      ...leaseWaits(collected, window, rows),
      ...evictionWaits(collected, awaited, promise.limitMs),
    ]
      .filter(fits)
      .map(({ cause }) => cause);
  });
}

function electionWaits(collected: Collected, window: FaultWindow): readonly Wait[] {
  const ms = settingMs(collected.facts, "etcd election timeout");
  if (ms === undefined || !leaderChanged(collected, "etcd", window, ms)) return [];
  const cause = {
    what: say`Likely cause: etcd's election timeout is ${formatDuration(ms)}, so a new leader usually takes up to ${formatDuration(2 * ms)}.`,
    advice: say`Lower --election-timeout, or raise the limit.`,
  };
  return [{ minMs: ms, maxMs: 2 * ms, cause }];
}

function leaseWaits(
  collected: Collected,
  window: FaultWindow,
  rows: readonly ProbeRow[],
): readonly Wait[] {
  // etcd and the API answer without a scheduler or controller manager.
  if (rows.every(({ type }) => probeTraits(type).answeredBy !== undefined)) return [];
  return ["controller-manager", "scheduler"].flatMap((role) => {
    const [ms, retryMs = 0] = ["lease duration", "retry period"].map((name) =>
      settingMs(collected.facts, `${role.replace("-", " ")} ${name}`),
    );
    if (ms === undefined || !leaderChanged(collected, role, window, ms)) return [];
    const cause = {
      what: say`Likely cause: a standby ${role} waits ${formatDuration(ms)} for the lease to expire.`,
      advice: say`Lower --leader-elect-lease-duration, or raise the limit.`,
    };
    return [{ minMs: ms, maxMs: ms + 2 * retryMs, cause }];
  });
}

/** The workloads whose pods must be replaced before these probes succeed again. */
export function listAwaited(
  { steps, placed }: Collected,
  { stepId }: FaultWindow,
  rows: readonly ProbeRow[],
): readonly Eviction[] {
  const { evictions = [], reach } = steps.find(({ id }) => id === stepId)?.intent ?? {};
  const asks = ({ probe, type }: ProbeRow, name: string): boolean =>
    isApplicationProbe(type) &&
    reach?.lost.some((lost) => lost.name === name) === true &&
    (placed.find((each) => each.probe === probe)?.workloads?.includes(name) ?? true);
  return evictions.filter(({ name, probes }) =>
    rows.some((row) => probes.includes(row.probe) || asks(row, name)),
  );
}

export function explainHold({ name, heldBy }: Eviction, isFenced: boolean): Advised | null {
  if (heldBy === "StatefulSet" && isFenced) return null;
  if (heldBy === undefined || heldBy === "owner" || heldBy === "volume") return null;
  return heldBy === "StatefulSet"
    ? {
        what: say`Likely cause: Kubernetes doesn't replace a pod of StatefulSet ${name} while its node may still be running.`,
        advice: say`Switch a lost node off and taint it out-of-service, or serve from a replica on another node.`,
      }
    : {
        what: say`Likely cause: ${name} can't move, because ${BARRIER_TEXT[heldBy]}.`,
        advice: say`Give it another node that it may run on.`,
      };
}

/** Undefined if a shorter one would not bring these workloads back. */
function findTolerationMs(awaited: readonly Eviction[]): number | undefined {
  if (awaited.some(({ heldBy }) => heldBy !== undefined)) return undefined;
  const ms = Math.max(...awaited.map(({ toleratesMs }) => toleratesMs ?? Infinity));
  return Number.isFinite(ms) ? ms : undefined;
}

function evictionWaits(
  collected: Collected,
  awaited: readonly Eviction[],
  limitMs: number,
): readonly Wait[] {
  const graceMs = settingMs(collected.facts, NODE_GRACE);
  const tolerationMs = findTolerationMs(awaited);
  if (graceMs === undefined || tolerationMs === undefined) return [];
  const cause =
    graceMs >= limitMs
      ? {
          what: say`Likely cause: Kubernetes waits ${formatDuration(graceMs)} for an unresponsive node, which alone uses up the limit.`,
          advice: say`Raise the limit, or lower both --node-monitor-grace-period and the pods' tolerationSeconds.`,
        }
      : {
          what: say`Likely cause: Kubernetes waits ${formatDuration(graceMs)} for an unresponsive node, and another ${formatDuration(tolerationMs)} before evicting its pods.`,
          advice: say`Lower the pods' tolerationSeconds, or raise the limit.`,
        };
  return [{ minMs: graceMs + tolerationMs, maxMs: graceMs + tolerationMs, cause }];
}

/** A successor that came within half of `waitMs` was handed the role, and waited for no timer. */
function leaderChanged(
  collected: Collected,
  role: string,
  { faultAtMs, untilMs }: FaultWindow,
  waitMs: number,
): boolean {
  const seen = collected.sightings.filter(
    ({ of, holder, atMs }) => of === role && holder !== null && atMs < untilMs,
  );
  const before = seen.findLast(({ atMs }) => atMs <= faultAtMs);
  const next = seen.find(({ holder, atMs }) => atMs > faultAtMs && holder !== before?.holder);
  if (before === undefined || next === undefined) return false;
  return next.atMs - faultAtMs >= waitMs / 2;
}
