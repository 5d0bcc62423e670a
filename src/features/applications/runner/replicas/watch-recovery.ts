// Keeps a run waiting for its workloads' replicas, and ends the wait once it is pointless.

import { findLongestDowntimeMs } from "../../../../core/application/workload-settings.ts";
import { createError } from "../../../../core/errors.ts";
import type { Playbook } from "../../../../core/playbook.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import type { Journal } from "../../../../journal/journal.ts";
import { appendIfPossible } from "../../../../runner/acts.ts";
import type { RecoveryWatch } from "../../../../runner/run/observer.ts";
import type { StepContext } from "../../../../runner/steps/context.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { type Message, say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { every } from "../../../../util/clock.ts";
import { formatDuration } from "../../../../util/duration.ts";
import { waitWhile } from "../../../../util/poll.ts";
import type { WorkloadSettled } from "../../core/records.ts";
import { type ReplicaState, STALLED_MS } from "./assess-replicas.ts";
import type { FollowedReplicas, ReplicaReading } from "./follow-replicas.ts";

const CHECK_EVERY_MS = 250;
/** Beside a crash loop, which fails the run anyway, other requests get only this long to recover. */
const BESIDE_CRASH_LOOP_MS = 10_000;
/** The time for which requests must succeed, since a flaky Service also answers for a moment. */
const ANSWERING_MS = 5000;
/** Requests that fail for this long after a finished rollout have failed the release anyway. */
const BROKEN_RELEASE_MS = 15_000;
/** The wait after a failed release, which lets the requests in flight end. */
const FAILED_RELEASE_MS = 3000;

/** How a release ended, if that is a reason to wait less than after a fault. */
export type ReleaseOutcome = "none" | "released" | "release-failed";

const STATUSES: Readonly<Record<ReplicaState, WorkloadSettled["status"]>> = {
  steady: "steady",
  "crash-looping": "crash-looping",
  short: "missing",
  stalled: "missing",
  settling: "unknown",
  unjudged: "unknown",
  unread: "unknown",
};

type Run = Pick<StepContext, "playbook" | "live" | "journal">;

/**
 * Tells the run which replicas are missing, and gives up on a crash loop, a failed release, or
 * running pods that don't recover. `isProbing` turns false once the probes have stopped, because
 * they look down from then on.
 */
export function watchRecovery(
  replicas: FollowedReplicas,
  run: Run,
  isProbing: () => boolean,
  releaseOutcome: ReleaseOutcome = "none",
): RecoveryWatch {
  const { journal } = run;
  const hopeless = new AbortController();
  const listIn = (...states: readonly ReplicaState[]): readonly string[] =>
    replicas.read().flatMap(({ workload, state }) => (states.includes(state) ? [workload] : []));
  const startedMs = journal.nowMs();
  let hopefulAtMs = startedMs;
  const giveUp = (why: Message): void => hopeless.abort(createError("NOT_ACCOMPLISHED", why));
  const timer = every(CHECK_EVERY_MS, () => {
    if (hopeless.signal.aborted) return;
    if (releaseOutcome === "release-failed" && journal.nowMs() - startedMs >= FAILED_RELEASE_MS) {
      giveUp(say`the release did not go through`);
      return;
    }
    const isRecovering = listIn("short", "settling", "unread").length > 0;
    const down = [
      ...new Set([...listIn("stalled"), ...(isProbing() ? listFailingRequests(run) : [])]),
    ];
    if (isRecovering || down.length === 0) hopefulAtMs = journal.nowMs();
    if (isRecovering) return;
    const downMs = journal.nowMs() - hopefulAtMs;
    const waitMs = patienceMs(
      run.playbook,
      releaseOutcome === "released" && isProbing() && failsLimitedProbe(run)
        ? BROKEN_RELEASE_MS
        : STALLED_MS,
    );
    const looping = listIn("crash-looping");
    if (looping.length > 0 && (down.length === 0 || downMs >= BESIDE_CRASH_LOOP_MS))
      giveUp(say`pods of ${abbreviateList(looping)} keep crashing`);
    else if (downMs >= waitMs) {
      const text = say`all pods have been running for ${formatDuration(waitMs)}, but ${abbreviateList(down)} did not recover`;
      appendIfPossible(journal, {
        type: "note",
        data: { kind: "evidence", hasWaitedEnough: true, ...recordField("text", text) },
      });
      giveUp(say`${abbreviateList(down)} did not recover`);
    }
  });
  const findMissing = (): Message | null => {
    const awaited = listIn("short", "stalled", "settling", "crash-looping", "unread");
    return awaited.length === 0
      ? null
      : say`the replicas of ${abbreviateList(awaited)} are not ready and steady`;
  };
  return {
    hopeless: hopeless.signal,
    findMissing,
    finish: async (untilMs, signal) => {
      if (!hopeless.signal.aborted) await replicas.refresh(signal);
      const isOpen = (): boolean =>
        !hopeless.signal.aborted && journal.nowMs() < untilMs && findMissing() !== null;
      await bestEffort(waitWhile(isOpen, { everyMs: CHECK_EVERY_MS, signal }));
      timer[Symbol.dispose]();
      if (signal.aborted) return;
      replicas.flush();
      for (const reading of replicas.read()) noteSettled(journal, reading);
    },
    [Symbol.dispose]: () => timer[Symbol.dispose](),
  };
}

/** Journals the state in which the run stopped waiting for a workload. */
export function noteSettled(journal: Journal, { state, ...counts }: ReplicaReading): void {
  appendIfPossible(journal, {
    type: "workload.settled",
    data: { ...counts, status: STATUSES[state] },
  });
}

/** Lists the subjects, such as "shop/web", whose requests have not been answered steadily. */
function listFailingRequests({ playbook, live, journal }: Run): readonly string[] {
  const nowMs = journal.nowMs();
  return playbook.probes
    .filter(
      ({ id, type }) =>
        type === "service" && nowMs - (live.goodSinceMs(id, nowMs) ?? nowMs) < ANSWERING_MS,
    )
    .map(({ id }) => id.slice(id.indexOf("@") + 1));
}

function failsLimitedProbe(run: Run): boolean {
  const { playbook } = run;
  const probes = playbook.probes.filter(({ id }) =>
    playbook.objectives.some((each) => each.probes.includes(id)),
  );
  return listFailingRequests({ ...run, playbook: { ...playbook, probes } }).length > 0;
}

/**
 * The time to wait before giving up. Never less than an objective allows, so that giving up fails
 * nothing that would meet it.
 */
function patienceMs(playbook: Playbook, minMs: number): number {
  const { objectives, probes } = playbook;
  const everyMs = Math.max(
    0,
    ...probes.filter(({ type }) => type === "service").map((probe) => probe.everyMs),
  );
  const limitsMs = objectives.map(({ promise }) => {
    if (promise.kind === "rto") return promise.limitMs;
    return promise.kind === "failed-requests" ? promise.limit * everyMs : 0;
  });
  return Math.max(minMs, Math.max(findLongestDowntimeMs(playbook), ...limitsMs) + 2 * ANSWERING_MS);
}
