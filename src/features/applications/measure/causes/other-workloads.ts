// Finds out whether another workload, such as a database or an ingress controller, caused a
// workload's failure. A drill breaks all of them at once, so timing alone is evidence only if the
// fault did not reach the failed workload itself.

import { mergeSpans, type Span } from "../../../../measure/spans.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { Cause } from "./cause.ts";
import {
  blameDependencies,
  isNamed,
  isStoreBeside,
  pickLikeliest,
  RECONNECT_MS,
} from "./dependencies.ts";
import { type FailedRequest, isCommon, isUnanswered, listBursts } from "./failed-requests.ts";
import type { Course, Failure } from "./failure.ts";
import { isNear, LAG_MS, listArrivals, listTerminations } from "./pod-events.ts";

const TIGHT_SHARE = 0.8;
/** A client that takes longer to use a dependency that is back has a fault of its own. */
const SLOW_RECONNECT_MS = 10_000;

/**
 * Blames a route's controller for the requests that failed there, and returns the rest, which
 * reached the workload.
 */
export function explainRoutes({ requests, others, history: own }: Failure): {
  readonly causes: readonly Cause[];
  readonly rest: readonly FailedRequest[];
} {
  const direct = listBursts(requests.filter(({ placed }) => placed.route === undefined));
  const handovers = listTerminations(own);
  const found = others.flatMap(({ traits: { name }, outages, history, requests: failed }) => {
    const seenDown = [...outages, ...listBursts(failed)];
    // A healthy controller is silent too while it still dials a pod that has stopped.
    const mayBeWorkloads = (request: FailedRequest): boolean =>
      direct.some((span) => isNear(request, span)) ||
      (request.error === "timeout" &&
        handovers.some((span) => isNear(request, span, RECONNECT_MS)) &&
        !seenDown.some((span) => isNear(request, span)));
    const trouble = [...outages, ...listTerminations(history)];
    // A status shows that the controller was there to send it.
    const isLost = (request: FailedRequest): boolean =>
      request.placed.route?.controller === name &&
      trouble.some((span) => isNear(request, span)) &&
      (request.error === "refused" ||
        (["cut", "timeout"].includes(request.error) && !mayBeWorkloads(request)));
    if (!isCommon(requests, isLost)) return [];
    const lost = requests.filter(isLost);
    const route = lost[0]?.placed.route?.name ?? "";
    const explanation = lost.some((request) => outages.some((span) => isNear(request, span)))
      ? {
          what: say`Likely cause: ${route} failed while its controller ${name} had no ready pod.`,
          advice: say`Fix the controller, or leave it out with --set workloads=all,-${name}.`,
        }
      : {
          what: say`Likely cause: ${route} failed while a pod of its controller ${name} was terminating.`,
          advice: say`Give the controller time to drain, or leave it out with --set workloads=all,-${name}.`,
        };
    return [{ explanation: { ...explanation, blames: [name] }, lost }];
  });
  const explained = new Set(found.flatMap(({ lost }) => lost));
  return {
    causes: found.map(({ explanation }) => ({ id: "route-controller", ...explanation, patch: "" })),
    rest: requests.filter((request) => !explained.has(request)),
  };
}

/** Whether a workload's error pages may only pass on another workload's failure. */
export function mayBeSecondHand(failure: Failure): boolean {
  const answers = failure.requests.filter(({ error }) => error === "answer");
  return (
    answers.length > 0 &&
    isMostlyWithin(
      answers,
      failure.others.flatMap((other) => listTrouble(other, failure)),
    )
  );
}

/**
 * Finds another workload whose outage or restart explains this one's failure. `down` are those that
 * had no ready pod at the time.
 */
export function explainByOthers(failure: Failure, down: readonly Course[]): readonly Cause[] {
  const { traits, type, others } = failure;
  const suspects = others.filter((other) => type === undefined || isNamed(other, failure));
  const outlasted = others
    .filter(
      (other) =>
        suspects.includes(other) ||
        (isStoreBeside(other, failure) && beganInOutage(failure, other)),
    )
    .filter((other) => outlastsRestart(failure, other) || reconnectsSlowly(failure, other));
  if (outlasted.length > 0) return [explainOutlasting(failure, pickLikeliest(outlasted, failure))];
  if (down.length > 0) return blameDependencies(down, failure);
  const requests = failure.requests.filter(
    ({ pods, error }) => type === undefined || (pods !== "none" && error === "answer"),
  );
  const failing = pickLikeliest(
    suspects.filter((other) => isMostlyWithin(requests, listTrouble(other, failure))),
    failure,
  );
  if (failing.every(({ outages }) => isMostlyWithin(requests, outages)))
    return blameDependencies(failing, failure);
  const names = abbreviateList(failing.map((other) => other.traits.name));
  const what = say`Likely cause: ${traits.name} failed while requests to ${names} failed too.`;
  return blameDependencies(failing, failure).map((cause) => ({ ...cause, what }));
}

/** Whether a workload's first request failed while the other one had no ready pod. */
export function beganInOutage({ requests: [first] }: Failure, { outages }: Course): boolean {
  return first !== undefined && outages.some((span) => isNear(first, span));
}

function explainOutlasting(failure: Failure, outlasted: readonly Course[]): Cause {
  const { traits, requests, faultAtMs } = failure;
  const blames = outlasted.map((other) => other.traits.name);
  const names = abbreviateList(blames);
  const backMs = Math.max(...outlasted.map((other) => findReturnMs(other, faultAtMs)));
  const outlastedMs = Math.round((requests.at(-1)?.fromMs ?? 0) - backMs);
  const explanation = requests.some(({ isAtEnd }) => isAtEnd)
    ? {
        what: say`Likely cause: ${traits.name} began to fail when ${names} restarted, and did not recover with it.`,
        advice: say`Make it reconnect after a lost connection.`,
      }
    : {
        what: say`Likely cause: ${traits.name} is slow to reconnect after ${names} restarts.`,
        advice: say`Give the connections of ${traits.name} a short timeout, so that it drops dead ones and reconnects.`,
      };
  return {
    id: "no-reconnect",
    ...explanation,
    patch: "",
    blames,
    ...(outlastedMs >= RECONNECT_MS && { outlastedMs }),
  };
}

/** The moment from which a workload had its new pods, and failed no more requests. */
function findReturnMs({ history, outages, requests }: Course, faultAtMs: number): number {
  return Math.max(
    faultAtMs,
    ...listArrivals(history, faultAtMs),
    ...outages.map(({ toMs }) => toMs),
    requests.at(-1)?.fromMs ?? 0,
  );
}

/** Whether failures began in another workload's outage, and ended only long after both were back. */
function reconnectsSlowly(failure: Failure, other: Course): boolean {
  const { requests, faultAtMs } = failure;
  if (requests.some(({ isAtEnd }) => isAtEnd)) return false;
  const ownReturnMs = findReturnMs({ ...failure, requests: [] }, faultAtMs);
  const backMs = Math.max(findReturnMs(other, faultAtMs), ownReturnMs);
  // A slow page gets few requests, so its failures lie seconds apart.
  const last = mergeSpans(
    requests.map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs + RECONNECT_MS })),
  ).at(-1);
  return (
    last !== undefined &&
    other.outages.some((outage) => isNear(last, outage)) &&
    (requests.at(-1)?.fromMs ?? 0) >= backMs + SLOW_RECONNECT_MS
  );
}

/**
 * Lists the times in which another workload was failing. Its error pages count only if this one
 * names it, because two workloads may warm up side by side.
 */
function listTrouble(other: Course, failure: Failure): readonly Span[] {
  const failed = isNamed(other, failure) ? other.requests : other.requests.filter(isUnanswered);
  return [...other.outages, ...listBursts(failed)];
}

function isMostlyWithin(requests: readonly Span[], spans: readonly Span[]): boolean {
  const within = requests.filter((request) =>
    spans.some((span) => isNear(request, span, LAG_MS / 2)),
  );
  return within.length > 0 && within.length >= TIGHT_SHARE * requests.length;
}

function outlastsRestart(
  { requests, faultAtMs, history, isCrashLooping }: Failure,
  other: Course,
): boolean {
  const last = listBursts(requests).at(-1);
  const arrivalsMs = listArrivals(other.history, faultAtMs);
  if (last === undefined || arrivalsMs.length === 0 || isCrashLooping) return false;
  const changesMs = other.history.map(({ atMs }) => atMs);
  const settledMs = Math.max(...changesMs);
  return (
    requests.some(({ isAtEnd }) => isAtEnd) &&
    !other.requests.some(({ isAtEnd }) => isAtEnd) &&
    other.outages.every(({ toMs }) => Number.isFinite(toMs)) &&
    (requests[0]?.fromMs ?? 0) <= settledMs + RECONNECT_MS &&
    last.toMs >= Math.max(...arrivalsMs) + RECONNECT_MS &&
    // A pod that started afterwards had no connection to lose.
    listArrivals(history, faultAtMs).every((atMs) => atMs <= settledMs)
  );
}
