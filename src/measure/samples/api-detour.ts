// Probes routed through the API server: their failures during an API outage don't reflect on the
// application.
import { SAMPLE } from "../../core/probe.ts";
import { probeTraits } from "../../core/probe-traits.ts";
import { classifyProbe } from "../layers.ts";
import type { FaultWindow } from "../recovery.ts";
import { type Series, SPARED } from "../series.ts";
import { mergeSpans, overlapMs, type Span } from "../spans.ts";
import type { Timeline } from "../timeline.ts";

/**
 * Spans in which the API probes failed. Without an API probe, the full window of each fault on an
 * API server.
 */
export function findApiOutages(
  timelines: readonly Timeline[],
  windows: readonly FaultWindow[],
): readonly Span[] {
  const api = timelines.filter(({ series }) => classifyProbe(series.type) === "api");
  if (api.length > 0)
    return mergeSpans(
      api.flatMap(({ outages }) =>
        outages.map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs ?? Number.POSITIVE_INFINITY })),
      ),
    );
  const onServers = windows.filter(
    ({ isFault, victims }) => isFault && victims.some((name) => name.startsWith("apiserver")),
  );
  return mergeSpans(
    onServers.map(({ faultAtMs, untilMs }) => ({ fromMs: faultAtMs, toMs: untilMs })),
  );
}

/** Marks each failure that the API may have caused as "not sampled". */
export function discardApiFailures(series: Series, apiOutages: readonly Span[]): Series {
  const { type, t0Ms, everyMs, deadlineMs } = series;
  let lostToApi = 0;
  const codes = series.codes.map((code, n) => {
    if (code === SAMPLE.ok || code === SAMPLE.notSampled || code === SPARED) return code;
    // The proxy returns 503 when a pod refuses, so a refused connection comes from the API server
    // itself.
    const isOwn =
      probeTraits(type).apiDetour === "proxy" &&
      (code === SAMPLE.refused || code === SAMPLE.noLeader);
    const dueMs = t0Ms + n * everyMs;
    if (!isOwn && overlapMs(apiOutages, dueMs, dueMs + deadlineMs) === 0) return code;
    lostToApi += 1;
    return SAMPLE.notSampled;
  });
  return lostToApi === 0 ? series : { ...series, codes, lostToApi };
}
