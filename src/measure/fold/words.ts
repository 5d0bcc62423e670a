// Wording of measurements, shared by all reports.

import type { RecoveryKind } from "../../core/fields.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import { declaredProbe, type ProbePlaced } from "../../core/records/customers.ts";
import type { SentinelCheck } from "../../core/records/event.ts";
import type { Measured } from "../../core/records/record.ts";
import { concat } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { counted, type Message, say, type Text } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";

const DETECTION_TEXT = {
  pending: (limit: Text) => say`alarm noticed ≤ ${limit}`,
  firing: (limit: Text) => say`alarm firing ≤ ${limit}`,
  received: (limit: Text) => say`alarm delivered ≤ ${limit}`,
  acknowledged: (limit: Text) => say`alarm acknowledged ≤ ${limit}`,
};

/** "1.24 s ± 20 ms", or "1.35 s (1.07 s to 1.37 s)" if unsampled time widened one side. */
export function measuredText({ valueMs, lowMs, highMs, resolutionMs }: Measured): Text {
  if (isWidened({ valueMs, lowMs, highMs, resolutionMs }))
    return say`${formatDuration(valueMs)} (${formatDuration(lowMs)} to ${formatDuration(highMs)})`;
  return `${formatDuration(valueMs)} ± ${formatDuration(resolutionMs)}`;
}

/** Whether unsampled time widened a bound beyond the ± resolution. */
export function isWidened({ valueMs, lowMs, highMs, resolutionMs }: Measured): boolean {
  // The last failure and the first response are up to one interval plus latency apart, which ±
  // already covers.
  return Math.max(valueMs - lowMs, highMs - valueMs) > 2 * resolutionMs;
}

/** "99.93 %", "34.4 %"; never rounded to all or nothing. */
export function shareText(share: number): string {
  const percent = share * 100;
  const digits = percent > 99 || percent < 1 ? 3 : 1;
  const text = String(Number(percent.toFixed(digits)));
  if (text === "100" && share < 1) return "99.999 %";
  return text === "0" && share > 0 ? "0.001 %" : `${text} %`;
}

/**
 * "RTO ≤ 5 s", "RPO ≤ 14 writes", "RPO ≤ 1 s", "availability ≥ 99.9 %", "alarm delivered ≤ 2 min".
 */
export function thresholdText(threshold: ObjectiveSpec["promise"]): Text {
  switch (threshold.kind) {
    case "rto":
      return `RTO ≤ ${formatDuration(threshold.limitMs)}`;
    case "rpo-writes":
      return concat`RPO ≤ ${say`${counted(threshold.limit, "write")}`}`;
    case "rpo-time":
      return `RPO ≤ ${formatDuration(threshold.limitMs)}`;
    case "availability":
      return say`availability ≥ ${shareText(threshold.atLeast)}`;
    case "failed-requests":
      return say`failed requests ≤ ${threshold.limit}`;
    case "failed-share":
      return say`failed requests ≤ ${shareText(threshold.atMost)}`;
    case "latency":
      return say`${`p${threshold.percentile}`} latency ≤ ${formatDuration(threshold.limitMs)}`;
    case "detection":
      return DETECTION_TEXT[threshold.of](formatDuration(threshold.limitMs));
  }
}

type Subject = "writes" | "reads" | "service" | "data" | "redundancy" | "normal";

/** Subject of a recovery: writes, reads, or service for other probe types. */
export function recoverySubject(kind: RecoveryKind, probeTypes: readonly string[]): Subject {
  switch (kind) {
    case "serviceRestored": {
      const types = new Set(probeTypes);
      if (types.size === 1 && types.has("etcd-write")) return "writes";
      return types.size === 1 && types.has("etcd-read") ? "reads" : "service";
    }
    case "dataVerified":
      return "data";
    case "redundancyRestored":
      return "redundancy";
    case "normalRestored":
      return "normal";
  }
}

export function joinSentences(first: Text, next: Text): Text {
  return say`${first} ${next}{@sentences}`;
}

export interface ProbeNaming {
  /** What sentences call a probe, by its id, if not by that id. */
  readonly probeNames?: ReadonlyMap<string, string> | undefined;
  readonly placed?: readonly ProbePlaced[];
}

/** The name under which a sentence quotes a probe. An id that Firedrill made up gives way to its Service. */
export function nameProbe(probe: string, naming: ProbeNaming): string {
  const isDeclared = declaredProbe(probe) === probe;
  return (
    naming.probeNames?.get(probe) ?? (isDeclared ? null : findOwnSubject(probe, naming)) ?? probe
  );
}

/** The probe that first sends this one's request: itself, unless it asks from a further node. */
export function findFirstAsker(probe: string, { placed = [] }: ProbeNaming): string {
  return placed.find((each) => each.probe === probe)?.repeats ?? probe;
}

/** Names each probe once, however many nodes send its request. */
export function nameProbes(
  timelines: readonly { readonly series: { readonly probe: string } }[],
  naming: ProbeNaming,
): readonly string[] {
  const first = new Set(timelines.map(({ series }) => findFirstAsker(series.probe, naming)));
  return [...first].map((probe) => nameProbe(probe, naming));
}

/** The Service that a probe asks, unless another probe asks it too. */
export function findOwnSubject(probe: string, { placed = [] }: ProbeNaming): string | null {
  const own = placed.find((each) => each.probe === probe);
  if (own === undefined) return null;
  const { subject, node, repeats } = own;
  const isShared = placed.some(
    (each) => each.subject === subject && (each.repeats ?? each.probe) !== (repeats ?? probe),
  );
  if (isShared) return null;
  return repeats === undefined ? subject : `${subject} (from ${node})`;
}

/** Lists up to three quoted names, then the number of others. */
export function quotedList(names: readonly Text[]): Text {
  const listed = listNames(names.slice(0, 3).map((name) => say`"${name}"`));
  return names.length > 3 ? say`${listed} and ${names.length - 3} more{@names}` : listed;
}

/**
 * Explains a revision that went backwards, without a full stop. A cluster restored without a
 * revision bump soon passes the old revision again.
 */
export function describeRevisionRegression({
  highestAckedRevision: highest,
  revisionNow: now,
}: Revisions): Message {
  return now < highest
    ? say`etcd's revision went backwards: revision ${String(highest)} had been acknowledged, but the cluster is at ${String(now)}; watchers will silently miss changes`
    : say`etcd's revision went backwards, and acknowledged revisions were reused (the cluster is at ${String(now)}); watchers will silently miss changes`;
}

type Revisions = Pick<SentinelCheck, "highestAckedRevision" | "revisionNow">;
