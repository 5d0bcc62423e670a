// Finds the likely causes of a workload's failure during an upgrade or rollback. Each such step is
// explained apart, with the settings ("traits") of the pods that leave and arrive in it.

import type { WorkloadTraits } from "../../../../core/application/workload-traits.ts";
import { isBackingOff } from "../../../../core/kube/containers/crash-loop.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { CauseId } from "../../core/records.ts";
import { blameOldRelease, type Cause } from "../causes/cause.ts";
import { explainCrashes } from "../causes/crashes.ts";
import { explainByStillDown, staysBroken } from "../causes/dependencies.ts";
import { type FailedRequest, isCommon } from "../causes/failed-requests.ts";
import type { Failure } from "../causes/failure.ts";
import { hasTimeToDrain } from "../causes/handover.ts";
import { beganInOutage } from "../causes/other-workloads.ts";
import { LAG_MS, splitByPod } from "../causes/pod-events.ts";
import { findChangedRoute } from "./changed-route.ts";
import {
  describeFailedRollback,
  findBreakingJob,
  findChangedSecret,
  findClosedPort,
  findHandoverMs,
  findRemoval,
  findSwitchedService,
} from "./release-causes.ts";
import type { ReleaseStep } from "./release-steps.ts";
import { findChangedPolicy, findClosedPods } from "./unreachable.ts";
import { findLoggedKind, findWrongAnswers } from "./wrong-answers.ts";

type Explain = (failure: Failure) => readonly Cause[];

const IS_FIXED: Partial<Record<CauseId, (traits: WorkloadTraits) => boolean>> = {
  "no-time-to-drain": hasTimeToDrain,
  "no-readiness-probe": ({ hasReadinessProbe }) => hasReadinessProbe,
  "rollout-stops-all": ({ rolloutStopsAll }) => !rolloutStopsAll,
  "one-replica": ({ replicas }) => replicas > 1,
};

/** These only say how a workload fails, so a change that can explain them comes first. */
const SYMPTOMS: ReadonlySet<CauseId> = new Set(["new-release-fails", "never-ready", "crash-loop"]);

/**
 * Finds the causes of a workload's failure in each step of a release. `explainRestart` gives those
 * that any rollout may have.
 */
export function explainRelease(
  failure: Failure,
  steps: readonly ReleaseStep[],
  explainRestart: Explain,
): readonly Cause[] {
  const traitsAfter = (step: ReleaseStep | undefined): WorkloadTraits =>
    step?.compared?.running?.find(({ name }) => name === failure.traits.name) ?? failure.traits;
  const newest = traitsAfter(steps.findLast(({ to }) => to === "new"));
  const oldest = traitsAfter(steps.find(({ to }) => to === "old"));
  const isFixed = ({ id }: Cause): boolean =>
    IS_FIXED[id]?.(newest) === true && IS_FIXED[id](oldest) === false;
  const causes = steps.flatMap((step, index) => {
    const earlier = steps[index - 1];
    const isCarriedOver =
      earlier !== undefined &&
      (earlier.compared?.absent?.includes(failure.traits.name) === true ||
        failure.requests.some(
          (request) => request.fromMs < step.fromMs && endsStep(request, earlier),
        ));
    if (isCarriedOver) return [];
    const traits = mixTraits(traitsAfter(earlier), traitsAfter(step));
    return explainStep({ ...narrowToStep(failure, step), traits }, step, explainRestart);
  });
  return causes
    .filter(({ id }, index) => causes.findIndex((other) => other.id === id) === index)
    .map((cause) => (isFixed(cause) ? blameOldRelease(cause) : cause));
}

/**
 * Combines two releases' traits: the pods that leave decide how they stop, and those that arrive
 * decide the rest.
 */
function mixTraits(leaving: WorkloadTraits, arriving: WorkloadTraits): WorkloadTraits {
  const { hasPreStop, preStopS = 0, gracePeriodS, pods, services = [] } = leaving;
  return { ...arriving, hasPreStop, preStopS, gracePeriodS, pods, services };
}

function narrowToStep(failure: Failure, step: ReleaseStep): Failure {
  const { fromMs, toMs, workloads, compared } = step;
  const history = failure.history.filter(({ atMs }) => atMs < toMs);
  const isStuck = failure.isStuck && workloads.stuck.includes(failure.traits.name);
  // The operation gives up on a crashing pod before the run has seen a whole loop.
  const hasCrashingPod = splitByPod(history).some((own) =>
    own.some(
      ({ reason, atMs, restarts }) =>
        atMs >= fromMs && restarts > 0 && (isBackingOff(reason) || reason === "Error"),
    ),
  );
  return {
    ...failure,
    history,
    isStuck,
    type: isStuck || findHandoverMs({ history }, fromMs) < toMs ? "restart" : undefined,
    faultAtMs: fromMs,
    untilMs: toMs,
    isCrashLooping: (failure.isCrashLooping && toMs === Infinity) || (isStuck && hasCrashingPod),
    requests: failure.requests.filter((request) => request.toMs >= fromMs && request.fromMs < toMs),
    // A workload that comes or goes has no pod for part of the run, which is no outage.
    others: failure.others.filter(
      ({ traits: { name } }) => ![...workloads.added, ...(compared?.absent ?? [])].includes(name),
    ),
  };
}

function endsStep({ isAtEnd, toMs }: FailedRequest, step: ReleaseStep): boolean {
  return isAtEnd || toMs >= step.toMs - LAG_MS / 2;
}

function explainStep(
  failure: Failure,
  step: ReleaseStep,
  explainRestart: Explain,
): readonly Cause[] {
  const atEnd = failure.requests.filter((request) => endsStep(request, step));
  const route = findChangedRoute(atEnd, step);
  const policy = findChangedPolicy(failure, atEnd, step);
  if (route !== null) return policy === null ? [route] : [route, policy];
  const causes = explainPods(failure, step, explainRestart);
  if (policy === null) return causes;
  const isVague = ({ id }: Cause): boolean => SYMPTOMS.has(id);
  return [...causes.filter((cause) => !isVague(cause)), policy, ...causes.filter(isVague)];
}

function explainPods(
  failure: Failure,
  step: ReleaseStep,
  explainRestart: Explain,
): readonly Cause[] {
  const crashes = explainCrashes(failure);
  const lasting = explainLasting(failure, step, crashes);
  const onset =
    findSwitchedService(failure, step) ??
    findBreakingJob(failure, step) ??
    findClosedPort(failure, step) ??
    findRemoval(failure, step);
  const own = [onset, lasting].filter((cause) => cause !== null);
  const wrong =
    onset === null && crashes.length === 0
      ? (findWrongAnswers(failure, step) ?? findClosedPods(failure, step))
      : null;
  if (own.length > 0) {
    // A changed Secret is a guess, unless the log speaks of a login or of nothing known.
    const isLogged = wrong !== null && (findLoggedKind(failure) ?? "store-login") !== "store-login";
    return [...explainByStillDown(failure), ...(isLogged ? [wrong] : own), ...crashes];
  }
  const usual = explainRestart(failure)
    .filter(({ id }) => !isAmbiguous(id, failure, step))
    .flatMap((cause) => (cause.id === "no-reconnect" ? doubtReconnect(cause, failure) : cause));
  if (wrong !== null && usual.every(({ blames }) => blames === undefined)) return [wrong, ...usual];
  // Many charts make a certificate on each upgrade, so a Secret explains passing errors only last.
  const secret = findChangedSecret(failure, step);
  const hasErrors = isCommon(failure.requests, isOwnError);
  return secret !== null && hasErrors ? [...usual, secret] : usual;
}

function isOwnError({ error, pods }: FailedRequest): boolean {
  return error === "answer" && pods !== "none";
}

function explainLasting(
  failure: Failure,
  step: ReleaseStep,
  crashes: readonly Cause[],
): Cause | null {
  const lasts =
    crashes.some(({ id }) => id === "crash-loop" || id === "never-ready") ||
    failure.requests.some((request) => isOwnError(request) && endsStep(request, step));
  if (!lasts) return null;
  const isOldCode = step.to === "old" && step.status !== "rejected" && failure.type !== undefined;
  return (
    findChangedSecret(failure, step) ??
    (isOldCode && !losesClaim(step) ? describeFailedRollback(failure) : null)
  );
}

function losesClaim({ compared }: ReleaseStep): boolean {
  return compared?.claims.some(({ workloads }) => workloads.length > 0) === true;
}

/** Whether the release offers another reason for the same signs. */
function isAmbiguous(id: CauseId, failure: Failure, step: ReleaseStep): boolean {
  if (id !== "ready-too-early") return false;
  const handoverMs = findHandoverMs(failure, step.fromMs);
  return (
    findChangedSecret(failure, step) !== null ||
    step.jobs.some(({ toMs }) => step.fromMs + toMs >= handoverMs - LAG_MS)
  );
}

/** Widens the cause of a lasting failure: the other workload may be another version now, or empty. */
function doubtReconnect(cause: Cause, failure: Failure): readonly Cause[] {
  if (!staysBroken(failure)) return [cause];
  const { traits, type, others } = failure;
  const { blames = [] } = cause;
  // Otherwise its own new version is as likely.
  const isTimed =
    type === undefined ||
    others.some((other) => blames.includes(other.traits.name) && beganInOutage(failure, other));
  if (!isTimed) return [];
  const names = abbreviateList(blames);
  const what = say`Likely cause: ${traits.name} began to fail when ${names} restarted, and did not recover with it.`;
  const advice = say`Check that ${names} came back with its data, in a version that ${traits.name} can use, and that ${traits.name} reconnects.`;
  return [{ id: "changed-dependency", what, advice, patch: "", blames }];
}
