// Finds the workloads, such as a database, that had no ready pod while a workload failed, and the
// failed requests that they explain. A drill breaks many workloads at once, so timing alone is
// evidence only if the fault did not touch the pods that failed.

import { isBackingOff } from "../../../../core/kube/containers/crash-loop.ts";
import type { Span } from "../../../../measure/spans.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { Cause } from "./cause.ts";
import { type FailedRequest, isCommon } from "./failed-requests.ts";
import type { Course, Failure } from "./failure.ts";
import { isNear, LAG_MS, splitByPod } from "./pod-events.ts";

/** A client may need this long to use a dependency that is back. */
export const RECONNECT_MS = 5000;

export interface DownDependencies {
  readonly blamed: readonly Course[];
  readonly explained: ReadonlySet<FailedRequest>;
}

/** Whether the workload's log or settings name the other one. */
export function isNamed(
  { traits: other }: Course,
  { diagnoses, traits, limits }: Failure,
): boolean {
  if (limits?.dependsOn?.includes(other.name) === true) return true;
  // A store's log names its clients, as users and databases.
  const isClient = traits.isStore === true && other.isStore !== true;
  return diagnoses.some(
    ({ mentions, uses = [] }) =>
      uses.includes(other.name) || (!isClient && mentions.includes(other.name)),
  );
}

/** Whether the other workload is a store beside this one, and so probably its own. */
export function isStoreBeside({ traits: other }: Course, { traits }: Failure): boolean {
  return (
    (other.isStore === true || other.stateSign === "store") &&
    other.name.split("/")[0] === traits.name.split("/")[0] &&
    (traits.isStore !== true || traits.kind === "Deployment")
  );
}

/** Keeps those that the workload names, or else the stores. */
export function pickLikeliest(candidates: readonly Course[], failure: Failure): readonly Course[] {
  const groups = [isNamed, isStoreBeside].map((isLinked) =>
    candidates.filter((other) => isLinked(other, failure)),
  );
  return groups.find((group) => group.length > 0) ?? candidates;
}

/** Lists another workload's outages, without those that may only follow from this one's. */
function listOutages(other: Course, failure: Failure): readonly Span[] {
  const isLinked = isNamed(other, failure) || isStoreBeside(other, failure);
  return other.outages.filter(
    (span) =>
      span.fromMs < failure.untilMs &&
      span.toMs > failure.faultAtMs &&
      (isLinked || !other.stalls.includes(span)),
  );
}

/** Lists the likeliest dependencies that had no ready pod as a probe killed a serving container. */
export function listDownAt(failure: Failure, killedAtMs: number): readonly Course[] {
  // An event's time is rounded down to a second.
  const down = failure.others.filter((other) =>
    listOutages(other, failure).some(
      ({ fromMs, toMs }) => fromMs <= killedAtMs + 1000 && killedAtMs <= toMs + LAG_MS,
    ),
  );
  return pickLikeliest(down, failure);
}

/** Whether requests still failed, or a container still crashed, when the run or its step ended. */
export function staysBroken({ requests, isCrashLooping, untilMs }: Failure): boolean {
  return (
    isCrashLooping || requests.some(({ isAtEnd, toMs }) => isAtEnd || toMs >= untilMs - LAG_MS / 2)
  );
}

function isStillDown(other: Course, failure: Failure): boolean {
  return listOutages(other, failure).some(({ toMs }) => toMs >= failure.untilMs);
}

/** Finds the dependencies whose outage explains a workload's failed requests or waiting pods. */
export function findDownDependencies(failure: Failure): DownDependencies {
  // An outage that is over doesn't explain a failure that is not.
  const suspects = failure.others.filter(
    (other) => !staysBroken(failure) || isStillDown(other, failure),
  );
  const found = new Map(suspects.map((other) => [other, listExplained(other, failure)]));
  const blamed = pickLikeliest(
    suspects.filter((other) => found.get(other)?.length !== 0 || holdsUpPods(other, failure)),
    failure,
  );
  return { blamed, explained: new Set(blamed.flatMap((other) => found.get(other) ?? [])) };
}

/** Whether a pod kept waiting or crashing for as long as a workload that it needs was down. */
function holdsUpPods(other: Course, failure: Failure): boolean {
  const { history, diagnoses } = failure;
  if (!isNamed(other, failure) && !isStoreBeside(other, failure)) return false;
  const wasKilledMeanwhile = diagnoses.some(
    ({ killedAtMs }) => killedAtMs !== undefined && listDownAt(failure, killedAtMs).includes(other),
  );
  const isWaiting = splitByPod(history)
    .flatMap((own) => own.slice(-1))
    .some(
      ({ state, reason }) =>
        (state === "starting" || (state === "unready" && failure.type !== "node")) &&
        (reason === undefined || isBackingOff(reason) || EXIT_REASONS.has(reason)),
    );
  return wasKilledMeanwhile || (isWaiting && isStillDown(other, failure));
}

/** Those of a plain exit. Any other, such as OOMKilled, is the pod's own trouble. */
const EXIT_REASONS: ReadonlySet<string> = new Set(["Error", "Completed"]);

/** Lists the failed requests that another workload's outages explain. Empty if they are too few. */
function listExplained(other: Course, failure: Failure): readonly FailedRequest[] {
  const { requests, stalls, type } = failure;
  const outages = listOutages(other, failure);
  const isCertain = isNamed(other, failure);
  const isLinked = isCertain || type === undefined || isStoreBeside(other, failure);
  const followed = stalls.filter((stall) =>
    outages.some(
      ({ fromMs, toMs }) =>
        stall.fromMs >= fromMs - LAG_MS / 4 &&
        stall.fromMs <= toMs + LAG_MS &&
        // Pods that are back before the other workload may not need it.
        (isLinked || stall.toMs >= toMs - LAG_MS),
    ),
  );
  const candidates = requests.filter((request) => mayBePassedOn(request, failure, isCertain));
  const isDuring = (request: Span, afterMs: number): boolean =>
    followed.some((stall) => isNear(request, stall)) ||
    (isLinked &&
      outages.some(({ fromMs, toMs }) =>
        isNear(request, { fromMs, toMs: toMs + afterMs }, LAG_MS / 2),
      ));
  const explained = new Set(candidates.filter((request) => isDuring(request, RECONNECT_MS)));
  const isEnough =
    candidates.some((request) => isDuring(request, 0)) &&
    isCommon(requests, (request) => explained.has(request)) &&
    (isCertain || 2 * explained.size >= candidates.length);
  return isEnough ? [...explained] : [];
}

/** Whether a request failed in a way that a dependency can cause, rather than the fault itself. */
function mayBePassedOn(request: FailedRequest, failure: Failure, isCertain: boolean): boolean {
  const { error, pods, terminations } = request;
  if (failure.type === undefined || failure.stalls.some((stall) => isNear(request, stall)))
    return true;
  if (pods === "none") return false;
  if (error === "answer") return true;
  // A pod that is dead or stopping is silent too.
  const isSilent = error === "timeout" || error === "gateway";
  return (
    isSilent &&
    pods === "ready" &&
    (terminations.length === 0 || (isCertain && error === "timeout"))
  );
}

/** Blames the workloads that had no ready pod. Empty if there are none. */
export function blameDependencies(
  blamed: readonly Course[],
  { traits }: Failure,
): readonly Cause[] {
  if (blamed.length === 0) return [];
  const blames = blamed.map((other) => other.traits.name);
  const names = abbreviateList(blames);
  const what = say`Likely cause: ${traits.name} failed while ${names} had no ready pod.`;
  return [{ id: "other-workload", what, advice: say`Fix ${names} first.`, patch: "", blames }];
}

/** Blames the dependencies that were still down when the run or its step ended. */
export function explainByStillDown(failure: Failure): readonly Cause[] {
  const { blamed } = findDownDependencies(failure);
  return blameDependencies(
    blamed.filter((other) => isStillDown(other, failure)),
    failure,
  );
}
