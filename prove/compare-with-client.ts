// Compares the outages in a run's record with an independent client's log.
import type { CustomerView, RunRecord } from "../src/core/records/record.ts";
import type { Result } from "./result.ts";

/**
 * "one" has its only pod on the victim, so its outage has sharp edges. "half" has one of two pods
 * there, so only a share of requests fails.
 */
export const EVERY_MS = { one: 100, half: 50 } as const;
const MAX_INTERVALS = 2;
export const QUIET_MS = 5000;
const MAX_POINTS = 5;

type Request = { readonly sentMs: number; readonly ok: boolean };

export function compareWithClient(name: string, record: RunRecord, log: string): Result {
  const lines = log.split("\n").map((line) => line.split(" "));
  const [one, half] = (["one", "half"] as const).map((probe) => {
    const view = record.customers?.find((each) => each.probe === probe);
    const [fromMs, toMs] = [
      view?.buckets[0]?.fromMs ?? 0,
      (view?.buckets.at(-1)?.fromMs ?? 0) + (view?.bucketMs ?? 0),
    ];
    const requests = lines
      .filter(([service]) => service === probe)
      .map(([, sentMs, answer]) => ({
        sentMs: Number(sentMs) - record.run.monoAnchorMs,
        ok: answer === "200",
      }))
      .filter(({ sentMs }) => sentMs >= fromMs && sentMs < toMs)
      .toSorted((a, b) => a.sentMs - b.sentMs);
    return { ...compareOutage(view, requests, EVERY_MS[probe]), isSharp: probe === "one" };
  });
  const figure = `${name}. One pod of one: ${one?.text}. One of two: ${half?.text}`;
  const agrees = [one, half].every(
    (each) =>
      each !== undefined &&
      each.points <= MAX_POINTS &&
      (!each.isSharp || each.intervals <= MAX_INTERVALS),
  );
  return { figures: [figure], failures: agrees ? [] : [figure] };
}

export function compareOutage(
  view: CustomerView | undefined,
  requests: readonly Request[],
  everyMs: number,
): { text: string; intervals: number; points: number } {
  const [outage] = view?.outages ?? [];
  const failed = requests.filter(({ ok }) => !ok);
  const allFailed =
    view?.buckets
      .flatMap(({ failuresBy }) => Object.values(failuresBy))
      .reduce((sum, count) => sum + count, 0) ?? 0;
  const strays = allFailed - (outage?.failed ?? 0);
  const worst = outage === undefined ? failed : findWorstStretch(failed);
  const [fromMs, toMs] = [worst[0]?.sentMs, worst.at(-1)?.sentMs];
  if (outage === undefined || fromMs === undefined || toMs === undefined) {
    const count = (of: "ok" | "notSampled"): number =>
      view?.buckets.reduce((sum, bucket) => sum + bucket[of], 0) ?? 0;
    const spanMs = outage === undefined ? (toMs ?? 0) - (fromMs ?? 0) : outage.toMs - outage.fromMs;
    return {
      text: `${outage?.failed ?? 0} failed, ${count("ok")} succeeded and ${count("notSampled")} were not sampled; the client had ${failed.length} of ${requests.length} fail`,
      intervals: spanMs / everyMs,
      points:
        requests.length === 0 || count("ok") === 0
          ? 100
          : (100 * (failed.length + (outage?.failed ?? 0))) / requests.length,
    };
  }
  const sent = requests.filter(({ sentMs }) => sentMs >= fromMs && sentMs <= toMs).length;
  const share = (100 * worst.length) / sent;
  const clientStrays = failed.length - worst.length;
  const strayPoints = 100 * Math.abs(strays / outage.sampled - clientStrays / sent);
  const strayText =
    strays + clientStrays === 0
      ? ""
      : `; at other times, ${strays} more failed against the client's ${clientStrays}`;
  const reported = (100 * outage.failed) / outage.sampled;
  // The report's outage ends when its next request is due.
  const [start, end] = [
    (outage.fromMs - fromMs) / everyMs,
    (outage.toMs - everyMs - toMs) / everyMs,
  ];
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  return {
    text: `${reported.toFixed(0)} % for ${seconds(outage.toMs - outage.fromMs)} against the client's ${share.toFixed(0)} % for ${seconds(toMs - fromMs)}, start and end ${start.toFixed(1)} and ${end.toFixed(1)} intervals later${strayText}`,
    intervals: Math.max(Math.abs(start), Math.abs(end)),
    points: Math.abs(reported - share) + strayPoints,
  };
}

/** A report's outage is its worst stretch too, and it counts other failures separately. */
function findWorstStretch(failed: readonly Request[]): readonly Request[] {
  const stretches: Request[][] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const request of failed) {
    if (request.sentMs - lastMs >= QUIET_MS) stretches.push([]);
    stretches.at(-1)?.push(request);
    lastMs = request.sentMs;
  }
  return stretches.toSorted((a, b) => b.length - a.length)[0] ?? [];
}
