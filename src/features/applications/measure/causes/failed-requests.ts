// Lists a workload's failed requests, each with its kind of error and what the pods were doing. The
// other files in this folder find the likely causes in that list.

import { SAMPLE } from "../../../../core/probe.ts";
import type { ProbePlaced } from "../../../../core/records/customers.ts";
import { type Series, SPARED } from "../../../../measure/series.ts";
import { mergeSpans, type Span } from "../../../../measure/spans.ts";
import { isNear, LAG_MS } from "./pod-events.ts";

/** `gateway`: a route's controller got no answer. `answer`: the application sent an error. */
type ErrorKind = "refused" | "cut" | "timeout" | "gateway" | "answer" | "other";

/** Spans from the request's start until its failure was known. */
export interface FailedRequest extends Span {
  readonly placed: ProbePlaced;
  readonly code: number;
  readonly error: ErrorKind;
  /** `none`: no pod was ready. `dead`: one that the fault had killed still counted as ready. */
  readonly pods: "none" | "dead" | "ready" | "unknown";
  /** Those that were under way when it failed. */
  readonly terminations: readonly Span[];
  /** The time since a new pod became ready; Infinity if none did lately. */
  readonly sinceArrivalMs: number;
  /** It is among its probe's last requests. */
  readonly isAtEnd: boolean;
}

export interface PodTimes {
  readonly outages: readonly Span[];
  readonly stalls: readonly Span[];
  readonly deaths: readonly Span[];
  readonly terminations: readonly Span[];
  readonly arrivalsMs: readonly number[];
}

export interface AskedSeries {
  readonly placed: ProbePlaced;
  readonly series: Series;
}

const NEW_POD_MS = 60_000;
/** A cause must explain more than a stray request. */
const MIN_SHARE = 0.1;
const NO_FAILURE: ReadonlySet<number> = new Set([SAMPLE.ok, SAMPLE.notSampled, SPARED]);
const ERRORS: Readonly<Record<number, ErrorKind>> = {
  [SAMPLE.refused]: "refused",
  [SAMPLE.reset]: "cut",
  [SAMPLE.deadline]: "timeout",
  [SAMPLE.wrongBody]: "answer",
};

/**
 * Lists the requests that failed since the fault, in the order sent. `times` is null if the run did
 * not record the pods.
 */
export function listFailedRequests(
  asked: readonly AskedSeries[],
  times: PodTimes | null,
  faultAtMs: number,
): readonly FailedRequest[] {
  const failed = asked.flatMap(listFailedSamples).filter(({ toMs }) => toMs >= faultAtMs);
  const ownCodes = new Set(
    failed.filter(({ placed }) => placed.route === undefined).map(({ code }) => code),
  );
  return failed
    .map((request) => ({
      ...request,
      error: classifyError(request.code, ownCodes),
      pods: classifyPods(request, times),
      terminations: times?.terminations.filter((span) => isNear(request, span)) ?? [],
      sinceArrivalMs: Math.min(
        ...(times?.arrivalsMs ?? [])
          .map((atMs) => request.fromMs - atMs)
          .filter((ageMs) => ageMs > -LAG_MS / 2 && ageMs < NEW_POD_MS),
      ),
    }))
    .toSorted((a, b) => a.fromMs - b.fromMs);
}

function listFailedSamples({
  placed,
  series,
}: AskedSeries): readonly Pick<FailedRequest, "placed" | "code" | "fromMs" | "toMs" | "isAtEnd">[] {
  const codes = [...series.codes.subarray(0, series.count)];
  const last = codes.findLastIndex((code) => code !== SAMPLE.notSampled);
  return codes.flatMap((code, n) => {
    if (NO_FAILURE.has(code)) return [];
    const fromMs = series.t0Ms + n * series.everyMs;
    const isAtEnd = (last - n) * series.everyMs < 500;
    return [{ placed, code, fromMs, toMs: fromMs + (series.latenciesMs[n] ?? 0), isAtEnd }];
  });
}

/**
 * Names a failure's kind. A status that the Service gave too is the application's own, which a
 * route only passes on.
 */
function classifyError(code: number, ownCodes: ReadonlySet<number>): ErrorKind {
  if ((code === SAMPLE.status502 || code === SAMPLE.status504) && !ownCodes.has(code))
    return "gateway";
  return ERRORS[code] ?? (code >= SAMPLE.otherStatus ? "answer" : "other");
}

function classifyPods(request: Span, times: PodTimes | null): FailedRequest["pods"] {
  if (times === null) return "unknown";
  if (times.outages.some((span) => isNear(request, span))) return "none";
  return times.deaths.some((span) => isNear(request, span)) ? "dead" : "ready";
}

/**
 * Whether a tenth of any one probe's failures match. Probes count apart, because a slow page gets
 * far fewer requests.
 */
export function isCommon(
  requests: readonly FailedRequest[],
  matches: (request: FailedRequest) => boolean,
): boolean {
  return [...Map.groupBy(requests, ({ placed }) => placed.probe).values()].some(
    (own) => own.filter(matches).length >= MIN_SHARE * own.length,
  );
}

/** Whether the request failed at a pod's port. On a route, only the controller can refuse. */
export function isUnanswered({ error, placed }: FailedRequest): boolean {
  if (error === "refused") return placed.route === undefined;
  return error !== "answer" && error !== "other";
}

/** Merges failed requests into the stretches in which they kept failing. */
export function listBursts(requests: readonly Span[]): readonly Span[] {
  const gapMs = LAG_MS / 2;
  return mergeSpans(requests.map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs + gapMs }))).map(
    ({ fromMs, toMs }) => ({ fromMs, toMs: toMs - gapMs }),
  );
}
