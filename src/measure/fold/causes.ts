// Finds cluster settings that explain a slow recovery. A setting is named only if the measured time
// fits it.
import { drilledPart } from "../../core/operations/index.ts";
import type { ObjectiveResult } from "../../core/records/record.ts";
import { NODE_GRACE, settingMs } from "../../core/target/settings.ts";
import { say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { objectiveWindow } from "../objectives.ts";
import type { FaultWindow } from "../recovery.ts";
import type { Collected } from "./collect.ts";

/** A deliberate delay before the cluster reacts. */
interface Wait {
  readonly minMs: number;
  readonly maxMs: number;
  readonly cause: Text;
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
): readonly Text[] {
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
      ...leaseWaits(collected, window),
      ...evictionWaits(collected, window),
    ]
      .filter(fits)
      .map(({ cause }) => cause);
  });
}

function electionWaits(collected: Collected, window: FaultWindow): readonly Wait[] {
  const ms = settingMs(collected.facts, "etcd election timeout");
  if (ms === undefined || !leaderChanged(collected, "etcd", window)) return [];
  const cause = say`Likely cause: etcd's election timeout is ${formatDuration(ms)}, so a new leader usually takes up to ${formatDuration(2 * ms)}. Lower --election-timeout, or raise the limit.`;
  return [{ minMs: ms, maxMs: 2 * ms, cause }];
}

function leaseWaits(collected: Collected, window: FaultWindow): readonly Wait[] {
  return ["controller-manager", "scheduler"].flatMap((role) => {
    const [ms, retryMs = 0] = ["lease duration", "retry period"].map((name) =>
      settingMs(collected.facts, `${role.replace("-", " ")} ${name}`),
    );
    if (ms === undefined || !leaderChanged(collected, role, window)) return [];
    const cause = say`Likely cause: a standby ${role} waits ${formatDuration(ms)} for the lease to expire. Lower --leader-elect-lease-duration, or raise the limit.`;
    return [{ minMs: ms, maxMs: ms + 2 * retryMs, cause }];
  });
}

function evictionWaits(collected: Collected, { breaks }: FaultWindow): readonly Wait[] {
  const graceMs = settingMs(collected.facts, NODE_GRACE);
  const tolerationMs = settingMs(collected.facts, "default unreachable toleration");
  const losesNode = breaks
    .map(drilledPart)
    .some((part) => part === "machine" || part === "kubelet");
  if (graceMs === undefined || tolerationMs === undefined || !losesNode) return [];
  const cause = say`Likely cause: Kubernetes waits ${formatDuration(graceMs)} for an unresponsive node, and another ${formatDuration(tolerationMs)} before evicting its pods. Lower the pods' tolerationSeconds, or raise the limit.`;
  return [{ minMs: graceMs + tolerationMs, maxMs: graceMs + tolerationMs, cause }];
}

function leaderChanged(
  { sightings }: Collected,
  role: string,
  { faultAtMs, untilMs }: FaultWindow,
): boolean {
  const seen = sightings.filter(
    ({ of, holder, atMs }) => of === role && holder !== null && atMs < untilMs,
  );
  const before = seen.findLast(({ atMs }) => atMs <= faultAtMs);
  return (
    before !== undefined &&
    seen.some(({ holder, atMs }) => atMs > faultAtMs && holder !== before.holder)
  );
}
