// Reasons for failed requests, keyed by the names of the journal's sample codes.

import { SAMPLE } from "../core/probe.ts";
import { isReplicasProbe } from "../core/probe-traits.ts";
import type { ProbeSummary } from "../core/records/record.ts";
import { formatCount } from "../text/count.ts";
import { lookUpWord } from "../text/layout.ts";
import { listNames } from "../text/lists.ts";
import { say, type Text } from "../text/say.ts";
import { type Series, sampleRequests, samplesBetween } from "./series.ts";

export const CODE_NAMES: ReadonlyMap<number, string> = new Map(
  Object.entries(SAMPLE).map(([name, code]) => [code, name]),
);

const REASON_TEXT: Readonly<Record<Exclude<keyof typeof SAMPLE, "ok" | "notSampled">, Text>> = {
  refused: say`refused{@connection}`,
  deadline: say`timed out`,
  noLeader: say`no leader`,
  other: say`other errors`,
  dns: say`DNS error`,
  tls: say`TLS error`,
  wrongBody: say`unexpected body`,
  reset: say`connection reset`,
  otherStatus: say`unexpected status`,
  status4xx: "HTTP 4xx",
  status429: "HTTP 429",
  loggedOut: say`logged out`,
  status5xx: "HTTP 5xx",
  status502: "HTTP 502",
  status503: "HTTP 503",
  status504: "HTTP 504",
};

export type FailuresBy = Readonly<Record<string, number>>;

/** Failed requests that were due in [fromMs, toMs), in the order of their codes. */
export function countFailures(series: Series, fromMs: number, toMs: number): FailuresBy {
  const byCode = new Map<number, number>();
  const [first, end] = samplesBetween(series, fromMs, toMs);
  for (let n = first; n < end; n++) {
    const [, failed] = sampleRequests(series, n);
    const own = series.codes[n] ?? SAMPLE.other;
    const code = own === SAMPLE.ok || own === SAMPLE.notSampled ? SAMPLE.other : own;
    if (failed > 0) byCode.set(code, (byCode.get(code) ?? 0) + failed);
  }
  return Object.fromEntries(
    [...byCode]
      .toSorted(([a], [b]) => a - b)
      .map(([code, count]) => [CODE_NAMES.get(code) ?? "other", count]),
  );
}

export function reasonText(reason: string): Text {
  return lookUpWord(REASON_TEXT, reason);
}

/** "timed out ×140, HTTP 503 ×12", the most frequent first. */
export function listReasons(failuresBy: FailuresBy): Text {
  const reasons = Object.entries(failuresBy).filter(([, count]) => count > 0);
  return listNames(
    reasons
      .toSorted(([, a], [, b]) => b - a)
      .map(([reason, count]) => say`${reasonText(reason)} ×${formatCount(count)}`),
  );
}

/** Failure reasons of a probe's samples. Pod status has its own reasons. */
export function probeReasons({ type, failed, failuresBy }: ProbeSummary): Text {
  if (!isReplicasProbe(type)) return listReasons(failuresBy);
  const { other = 0 } = failuresBy;
  const reasons = [
    [say`not ready{@replicas}`, other] as const,
    [say`status unknown`, failed - other] as const,
  ];
  return listNames(
    reasons
      .filter(([, count]) => count > 0)
      .map(([reason, count]) => say`${reason} ×${formatCount(count)}`),
  );
}
