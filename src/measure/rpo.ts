// Judges lost writes: etcd's, those of data ledger probes, or the worst of both.

import type { DataLedgerCheck } from "../core/data/data-ledger.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { SentinelCheck } from "../core/records/event.ts";
import { recordedProblem } from "../core/records/recorded.ts";
import { sentence } from "../text/layout.ts";
import { counted, oneOrMany, say, type Text } from "../text/say.ts";
import { formatDuration } from "../util/duration.ts";
import { describeRevisionRegression } from "./fold/words.ts";
import { type Judged, unmeasured } from "./judged.ts";
import {
  boundDataLedgers,
  type DataLedgers,
  dataLedgerSentence,
  limitsEtcdLoss,
} from "./ledgers.ts";
import { type LossSpan, lossSpan, lostFirstWrite, lostWhileVerifying } from "./loss.ts";
import { type RestoredAge, UNKNOWN_AGE } from "./restored-age.ts";
import type { Span } from "./spans.ts";

type Rpo = Extract<ObjectiveSpec["promise"], { kind: "rpo-writes" | "rpo-time" }>;

export interface SentinelEvidence {
  /** null when nothing was checked. */
  readonly check: SentinelCheck | null;
  /** The writer's interval; null when nothing was written. */
  readonly everyMs: number | null;
  /**
   * Spans in which Firedrill was verifying a snapshot, which a backup job would not have waited
   * for.
   */
  readonly proofs: readonly Span[];
  readonly restored: RestoredAge;
}

export const NO_SENTINEL: SentinelEvidence = {
  check: null,
  everyMs: null,
  proofs: [],
  restored: UNKNOWN_AGE,
};

const SEVERITY = { met: 0, inconclusive: 1, missed: 2 };

export function judgeRpo(
  spec: ObjectiveSpec,
  threshold: Rpo,
  sentinel: SentinelEvidence,
  dataLedgers: DataLedgers,
): Judged {
  const { check, everyMs, proofs, restored } = sentinel;
  const inEtcd = judgeLoss(threshold, check, everyMs, proofs, restored);
  const inRows = [...boundDataLedgers(spec, dataLedgers)].map(([probe, rows]) => {
    const judged = judgeLoss(threshold, rows, rows?.everyMs ?? null, [], UNKNOWN_AGE);
    return {
      ...judged,
      because: dataLedgerSentence(rows ?? { probe, replication: null }, judged.because),
    };
  });
  const all = everyMs !== null && limitsEtcdLoss(spec, dataLedgers) ? [...inRows, inEtcd] : inRows;
  return (
    all.toSorted(
      (a, b) =>
        SEVERITY[b.verdict] - SEVERITY[a.verdict] ||
        (b.measuredValue ?? 0) - (a.measuredValue ?? 0),
    )[0] ?? inEtcd
  );
}

function judgeLoss(
  threshold: Rpo,
  data: SentinelCheck | DataLedgerCheck | null,
  everyMs: number | null,
  proofs: readonly Span[],
  restored: RestoredAge,
): Judged {
  if (data === null) return unmeasured(say`The data was not checked after the drill.`);
  const inTime = threshold.kind === "rpo-time";
  const span = lossSpan(data.lostMs, data.lost, everyMs);
  const time = lostTimeText(data.lostMs, span, rpoLimit(threshold));
  const judged = inTime
    ? { measured: time, measuredValue: data.lostMs, resolution: span.resolutionMs }
    : { measured: say`${counted(data.lost, "write")}`, measuredValue: data.lost };
  if ("hashes" in data && data.wentBackwards) {
    return { ...judged, verdict: "missed", because: sentence(describeRevisionRegression(data)) };
  }
  if ("hashes" in data && data.mismatched > 0) {
    return {
      ...judged,
      verdict: "missed",
      because: sentence(
        say`${counted(data.mismatched, "acknowledged write")} had a different value or a lower revision when read back`,
      ),
    };
  }
  if (!data.complete)
    return unmeasured(
      sentence(
        say`the data check did not finish: ${recordedProblem(data) ?? say`no reason given`}`,
      ),
    );
  if (data.acked === 0) return unmeasured(say`No write was acknowledged, so none could be lost.`);
  const provingMs = inTime && "hashes" in data ? lostWhileVerifying(data, proofs) : 0;
  if (lostFirstWrite(data))
    return inTime
      ? judgeAge(threshold.limitMs, span, restored, provingMs)
      : judgeCount(threshold.limit, data.lost);
  return { ...judged, ...compareLoss(threshold, data, span, provingMs) };
}

/** Shows the resolution only if the limit lies within it. */
function lostTimeText(lostMs: number, span: LossSpan, limitMs: number): string {
  const isClear = span.highMs <= limitMs || span.lowMs > limitMs;
  const time = formatDuration(lostMs);
  return isClear || span.resolutionMs === 0
    ? time
    : `${time} ± ${formatDuration(span.resolutionMs)}`;
}

/** Compares a fully counted loss with its limit. */
function compareLoss(
  threshold: Rpo,
  data: SentinelCheck | DataLedgerCheck,
  span: LossSpan,
  provingMs: number,
): Pick<Judged, "verdict" | "because"> {
  const inTime = threshold.kind === "rpo-time";
  const max = rpoLimit(threshold);
  const time = lostTimeText(data.lostMs, span, max);
  const allowed = inTime ? formatDuration(max) : say`${counted(max, "write")}`;
  const limit = say`limit ${allowed}`;
  const loss = inTime
    ? say`${time} of writes were lost, ${data.lost} of ${data.acked} acknowledged (${limit})`
    : say`${data.lost} of ${counted(data.acked, "acknowledged write")} ${oneOrMany(data.lost, "was", "were")} lost (${limit})`;
  const because =
    data.lost === 0
      ? say`none of ${counted(data.acked, "acknowledged write")} was lost (${limit})`
      : loss;

  const [low, high] = inTime ? [span.lowMs, span.highMs] : [data.lost, data.lost];
  if (high <= max) {
    const within = inTime
      ? say`${time} of writes were lost, within the ${allowed} limit`
      : say`${data.lost} of ${counted(data.acked, "acknowledged write")} ${oneOrMany(data.lost, "was", "were")} lost, within the limit of ${allowed}`;
    return { verdict: "met", because: sentence(data.lost === 0 ? because : within) };
  }
  if (high - provingMs <= max)
    return {
      verdict: "met",
      because: sentence(
        say`${because}; this excludes the ${formatDuration(provingMs)} that Firedrill spent verifying the snapshot`,
      ),
    };
  if (low > max) return { verdict: "missed", because: sentence(because) };
  return {
    verdict: "inconclusive",
    because: sentence(
      say`${because}; the true value lies between ${formatDuration(low)} and ${formatDuration(high)}`,
    ),
  };
}

/**
 * Judges a loss that began before the first test write, where only the age of the restored data
 * gives an upper bound.
 */
function judgeAge(
  limitMs: number,
  span: LossSpan,
  restored: RestoredAge,
  provingMs: number,
): Judged {
  const [lowMs, highMs] = [
    Math.max(span.lowMs, restored.lowMs),
    Math.max(span.highMs, restored.highMs),
  ];
  const [low, allowed] = [formatDuration(lowMs), formatDuration(limitMs)];
  const isMissed = lowMs - provingMs > limitMs;
  if (!Number.isFinite(highMs)) {
    const loss = say`at least ${low} of writes were lost (limit ${allowed})`;
    return {
      measured: say`at least ${low}`,
      measuredValue: lowMs,
      resolution: span.resolutionMs,
      ...judgeLowerBound(loss, isMissed),
    };
  }
  const high = formatDuration(highMs);
  const judged = { measured: high, measuredValue: highMs, resolution: highMs - lowMs };
  const because = say`${high} of writes were lost, based on the age of the restored data (limit ${allowed})`;
  if (highMs <= limitMs) return { ...judged, verdict: "met", because: sentence(because) };
  if (isMissed) return { ...judged, verdict: "missed", because: sentence(because) };
  return {
    ...judged,
    verdict: "inconclusive",
    because: sentence(say`${because}; the true value lies between ${low} and ${high}`),
  };
}

function judgeCount(limit: number, lost: number): Judged {
  const loss = say`at least ${counted(lost, "write")} ${oneOrMany(lost, "was", "were")} lost (limit ${counted(limit, "write")})`;
  return {
    measured: say`at least ${counted(lost, "write")}`,
    measuredValue: lost,
    ...judgeLowerBound(loss, lost > limit),
  };
}

function judgeLowerBound(loss: Text, isMissed: boolean): Pick<Judged, "verdict" | "because"> {
  if (isMissed) return { verdict: "missed", because: sentence(loss) };
  return {
    verdict: "inconclusive",
    because: sentence(
      say`${loss}; even the first test write is gone, so the real loss may be larger`,
    ),
  };
}

function rpoLimit(threshold: Rpo): number {
  return threshold.kind === "rpo-time" ? threshold.limitMs : threshold.limit;
}
