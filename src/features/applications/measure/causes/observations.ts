// The evidence that a report shows for a failed workload, whether or not it adds up to a cause.

import { SAMPLE } from "../../../../core/probe.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { counted, say, type Text } from "../../../../text/say.ts";
import { formatDuration } from "../../../../util/duration.ts";
import type { Observation, PodDiagnosis } from "../../core/records.ts";
import type { PodPhase } from "../pod-history.ts";
import type { FailedRequest } from "./failed-requests.ts";
import type { Failure } from "./failure.ts";
import { splitByPod } from "./pod-events.ts";

const MAX_GROUPS = 6;
const MAX_PODS = 3;

const ERRORS: Readonly<Record<number, Text>> = {
  [SAMPLE.refused]: say`connection refused`,
  [SAMPLE.reset]: say`connection cut`,
  [SAMPLE.deadline]: say`no answer in time`,
  [SAMPLE.wrongBody]: say`unexpected answer`,
  [SAMPLE.otherStatus]: say`unexpected answer`,
  [SAMPLE.dns]: "DNS",
  [SAMPLE.tls]: "TLS",
  [SAMPLE.status4xx]: "HTTP 4xx",
  [SAMPLE.status429]: "HTTP 429",
  [SAMPLE.loggedOut]: say`logged out`,
  [SAMPLE.status5xx]: "HTTP 5xx",
  [SAMPLE.status502]: "HTTP 502",
  [SAMPLE.status503]: "HTTP 503",
  [SAMPLE.status504]: "HTTP 504",
};

/** Describes a failed workload's requests and pods, and quotes their events and logs. */
export function listObservations(failure: Failure): readonly Observation<Text>[] {
  const texts = [
    ...describeRequests(failure),
    ...(failure.requests.some(({ isAtEnd }) => isAtEnd)
      ? [say`Requests were still failing when the run ended.`]
      : []),
    ...splitByPod(failure.history).flatMap(describePod).slice(0, MAX_PODS),
  ];
  return [...texts.map((text) => ({ text })), ...failure.diagnoses.flatMap(quoteDiagnosis)];
}

function describeRequests({ requests, faultAtMs }: Failure): readonly Text[] {
  const since = (atMs: number): string => formatDuration(Math.max(0, Math.round(atMs - faultAtMs)));
  const groups = Map.groupBy(
    requests.toSorted((a, b) => a.toMs - b.toMs),
    (each) => [describeWay(each), each.code, findMoment(each)].join(),
  );
  return [...groups.values()]
    .toSorted((a, b) => b.length - a.length)
    .slice(0, MAX_GROUPS)
    .flatMap((own) => {
      const [first, last] = [own[0], own.at(-1)];
      if (first === undefined || last === undefined) return [];
      const error = describeError(first);
      return say`${counted(own.length, "request")} failed (${error}) ${describeMoment(first)}, ${since(first.toMs)} to ${since(last.toMs)} after the fault: ${describeWay(first)}`;
    });
}

/** Names the kind of a request's failure, such as "HTTP 5xx". */
export function describeError({ code }: FailedRequest): Text {
  return ERRORS[code] ?? say`other error`;
}

function describeWay({ placed }: FailedRequest): string {
  return placed.route?.name ?? placed.request;
}

const MOMENTS = {
  "no-pod": say`while no pod was ready`,
  "dead-pod": say`while a dead pod still counted as ready`,
  handover: say`while an old pod was terminating and a new one was ready`,
  terminating: say`while a pod was terminating`,
  "new-pod": say`after a new pod became ready`,
  ready: say`while pods were ready`,
};

/** Finds what the pods were doing as a request failed, unless it never got past its controller. */
function findMoment({
  pods,
  terminations,
  sinceArrivalMs,
  placed,
  error,
}: FailedRequest): keyof typeof MOMENTS | "controller" {
  if (placed.route !== undefined && error === "refused") return "controller";
  if (pods === "none") return "no-pod";
  if (pods === "dead") return "dead-pod";
  const isNew = Number.isFinite(sinceArrivalMs);
  if (terminations.length > 0) return isNew ? "handover" : "terminating";
  return isNew ? "new-pod" : "ready";
}

function describeMoment(request: FailedRequest): Text {
  const moment = findMoment(request);
  return moment === "controller"
    ? say`at the controller ${request.placed.route?.controller ?? ""}`
    : MOMENTS[moment];
}

function describePod(own: readonly PodPhase[]): readonly Text[] {
  const last = own.at(-1);
  if (last === undefined) return [];
  const restarts = last.restarts - (own[0]?.restarts ?? 0);
  const isDown = last.state === "starting" || last.state === "unready";
  if (restarts <= 0 && !isDown) return [];
  const exitCode = own.findLast((phase) => phase.exitCode !== undefined)?.exitCode;
  const details = [
    ...(isDown ? [say`not ready at the end`] : []),
    ...(restarts > 0 ? [say`${counted(restarts, "restart")}`] : []),
    ...(last.reason === undefined ? [] : [last.reason]),
    ...(exitCode === undefined ? [] : [say`last exit code ${exitCode}`]),
  ];
  return [say`Pod ${last.pod}: ${joinTexts(details)}.`];
}

function quoteDiagnosis({
  pod,
  podEvents,
  podLog,
  podErrors = [],
  container = "",
  isPrevious,
}: PodDiagnosis): readonly Observation<Text>[] {
  const title =
    isPrevious === true
      ? say`Last log lines of container "${container}" in pod ${pod}, before it restarted:`
      : say`Last log lines of container "${container}" in pod ${pod}:`;
  return [
    {
      text: say`Errors that are new in the log of pod ${pod} since the fault:`,
      output: podErrors.map(({ line, count }) => (count > 1 ? `${line} (×${count})` : line)),
    },
    { text: say`Events of pod ${pod}:`, output: podEvents },
    { text: title, output: podLog },
  ].filter(({ output }) => output.length > 0);
}
