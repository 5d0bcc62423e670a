// The samples of a page that takes seconds, which is asked to see whether requests in flight survive.
import { SAMPLE } from "../../core/probe.ts";
import { type Series, sampleRequests } from "../series.ts";

/**
 * Moves each failure to the time when it happened, since its request may be older than the fault.
 * Answers count from their sending, so that a varying latency is no pause.
 */
export function retimeSlowPage(series: Series): Series {
  const { count, everyMs, latenciesMs } = series;
  const codes = series.codes.slice();
  const requests = new Map(Array.from(codes, (_, n) => [n, sampleRequests(series, n)] as const));
  for (let n = count - 1; n >= 0; n--) {
    if (sampleRequests(series, n)[1] === 0) continue;
    codes[n] = SAMPLE.ok;
    requests.set(n, [0, 0, 0]);
    const at = Math.min(count - 1, n + Math.ceil((latenciesMs[n] ?? 0) / everyMs));
    const [ok, failed, notSampled] = requests.get(at) ?? [0, 0, 0];
    codes[at] = series.codes[n] ?? SAMPLE.other;
    requests.set(at, [ok, failed + 1, notSampled]);
  }
  return {
    ...series,
    codes,
    requests,
    latenciesMs: new Float64Array(count),
    answeredInMs: latenciesMs,
  };
}
