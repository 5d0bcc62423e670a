// Finds why a probe killed a container. A container that had started needs another cure than one
// that was still starting, so this asks what the pod was doing at the time of the kill.

import type { ContainerSettings } from "../../../../core/application/container-settings.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import { cureDependentLiveness, cureLiveness, cureStart } from "../../core/container-cures.ts";
import type { PodDiagnosis } from "../../core/records.ts";
import type { PodPhase } from "../pod-history.ts";
import { applyCure, findSettings } from "./apply-cure.ts";
import type { Cause, Explanation } from "./cause.ts";
import { listDownAt } from "./dependencies.ts";
import type { Failure } from "./failure.ts";

/** Null if no probe killed a container during the fault. */
export function explainProbeKill(failure: Failure): Cause | null {
  const { name } = failure.traits;
  const killed = failure.diagnoses.find((each) => wasKilled(each, failure));
  if (killed === undefined) return null;
  const container = findSettings(killed, killed.killedContainer, failure);
  const explain = (general: Explanation, findCure: Parameters<typeof applyCure>[3]): Cause =>
    applyCure(
      { id: "killed-by-probe", ...general, patch: "" },
      killed,
      container,
      findCure,
      failure,
    );
  const own = failure.history.filter(({ pod }) => pod === killed.pod);
  const atMs = killed.killedAtMs ?? guessKillMs(own, failure);

  if (killed.killedBy === "startup" || !hadStarted(own, atMs, container, failure)) {
    const what =
      killed.killedBy === "startup"
        ? say`Likely cause: the startup probe of ${name} kills it before it has started.`
        : say`Likely cause: the liveness probe of ${name} kills it before it has started.`;
    const advice = say`Check its log, and let that probe wait longer if it is only slow.`;
    return explain({ what, advice }, (each) => cureStart(each, killed));
  }
  const advice = say`Make the probe check only the process itself.`;
  const blames = listDownAt(failure, atMs).map(({ traits }) => traits.name);
  if (blames.length === 0) {
    const what = say`Likely cause: the liveness probe of ${name} failed, so Kubernetes restarted it.`;
    return explain({ what, advice }, (each) => cureLiveness(each, killed));
  }
  const names = abbreviateList(blames);
  const what = say`Likely cause: the liveness probe of ${name} failed while ${names} had no ready pod, so Kubernetes restarted a container that had been serving.`;
  return { ...explain({ what, advice }, (each) => cureDependentLiveness(each, names)), blames };
}

function wasKilled({ killedBy, killedAtMs, isGone }: PodDiagnosis, failure: Failure): boolean {
  if (killedBy === undefined || killedAtMs === undefined) return killedBy !== undefined;
  const goesOn = failure.isCrashLooping && isGone !== true;
  return killedAtMs < failure.untilMs && (goesOn || killedAtMs >= failure.faultAtMs - 1000);
}

/** The moment before the pod's first restart or its deletion, for a journal without the kill's time. */
function guessKillMs(own: readonly PodPhase[], { type }: Failure): number {
  // A crash drill causes the first restart itself.
  const restarts = (own[0]?.restarts ?? 0) + Number(type === "crash");
  const after = own.find((phase) => phase.restarts > restarts || phase.state === "terminating");
  return after === undefined ? Number.NaN : after.atMs - 1;
}

/** Whether the container had finished its start when its liveness probe killed it. */
function hadStarted(
  own: readonly PodPhase[],
  killedAtMs: number,
  container: ContainerSettings | undefined,
  { traits, faultAtMs, isCrashLooping }: Failure,
): boolean {
  // The kubelet runs no liveness probe until the startup probe has passed.
  if (container?.startupProbe !== undefined) return true;
  const isBack = own.some(({ state, atMs }) => state === "ready" && atMs > killedAtMs);
  // Whatever caused the first kill, it now gets no time to start again.
  if (isCrashLooping && !isBack) return false;
  const until = own.filter(({ atMs }) => atMs <= killedAtMs);
  const last = until.at(-1);
  if (last === undefined) return own.at(-1)?.state === "ready" && !isCrashLooping;
  const life = until.slice(
    until.findLastIndex(({ state, restarts }) => state === "gone" || restarts !== last.restarts) +
      1,
  );
  // Without a readiness probe, a container counts as ready from its first moment.
  const isProbed = container ? container.readinessProbe !== undefined : traits.hasReadinessProbe;
  return life.some(({ state, atMs }) => state === "ready" && (isProbed || atMs <= faultAtMs));
}
