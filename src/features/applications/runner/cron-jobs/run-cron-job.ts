// Runs one version of a CronJob once, journals how that ended, and removes the Job.

import { errorSummary, FiredrillError } from "../../../../core/errors.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { objectName } from "../../../../core/kube/objects.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import type { Journal } from "../../../../journal/journal.ts";
import { appendIfPossible } from "../../../../runner/acts.ts";
import { say, type Text } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { withProgress } from "../../../../util/op-progress.ts";
import type { CronJobStarting, JobEnding } from "../../core/cron-job-records.ts";
import { watchFailures } from "../../deploy/failures/watch-failures.ts";
import type { CronJob } from "../../deploy/release/changed-cron-jobs.ts";
import { followJob } from "./follow-job.ts";
import { buildJob, locateJob, nameJob, removeJob } from "./own-job.ts";
import { awaitTurn, holdTurn, runsAlone } from "./take-turn.ts";

/** Starts to note what the seal blocks. The result lists that, and throws if it can't tell. */
export type WatchSeal = (signal: AbortSignal) => Promise<() => Promise<readonly string[]>>;

export interface CronJobContext {
  readonly kube: KubeClient;
  readonly journal: Journal;
  readonly limitMs: number;
  /** Undefined unless the cluster is sealed. */
  readonly watchSeal: WatchSeal | undefined;
}

/** Throws only the reason of `signal`, and bugs. */
export async function runCronJob(
  cronJob: CronJob,
  release: CronJobStarting["release"],
  { kube, journal, limitMs, watchSeal }: CronJobContext,
  signal: AbortSignal,
): Promise<void> {
  const about = { cronJob: objectName(cronJob), release, limitMs };
  const starting = { ...about, job: nameJob(cronJob) };
  const note = (kind: "evidence" | "warning", text: Text): void =>
    void appendIfPossible(journal, { type: "note", data: { kind, ...recordField("text", text) } });
  journal.append({ type: "cronjob.starting", data: starting });
  // Undefined if the seal doesn't matter, and null if it can't be watched.
  const readBlocked =
    release === "new" ? watchSeal && (await orUnknown(watchSeal(signal))) : undefined;
  try {
    const ending = await withProgress(
      (line) => note("evidence", line),
      () => createAndFollow(kube, cronJob, starting, signal),
    ).catch((error: unknown): JobEnding => {
      signal.throwIfAborted();
      if (!(error instanceof FiredrillError)) throw error;
      return {
        status: "unjudged",
        tookMs: 0,
        problem: say`Firedrill could not run it: ${errorSummary(error)}`,
      };
    });
    const isInDoubt = ending.status !== "succeeded" && readBlocked !== undefined;
    const seal = isInDoubt && { blocked: readBlocked && (await orUnknown(readBlocked())) };
    journal.append({ type: "cronjob.ran", data: { ...about, ...ending, ...seal } });
  } finally {
    await removeJob(kube, locateJob(starting)).catch((error: unknown) =>
      note("warning", say`Job ${starting.job} could not be removed: ${errorSummary(error)}`),
    );
  }
}

async function createAndFollow(
  kube: KubeClient,
  cronJob: CronJob,
  starting: CronJobStarting,
  signal: AbortSignal,
): Promise<JobEnding> {
  const { job: name, limitMs } = starting;
  const failures = await watchFailures(kube, signal);
  if (runsAlone(cronJob) && !(await awaitTurn(kube, cronJob, limitMs, signal))) {
    const problem = say`a scheduled Job was still running, and concurrencyPolicy allows no second one`;
    return { status: "unjudged", tookMs: 0, problem };
  }
  const { namespace } = locateJob(starting);
  const job = await kube.create("jobs", buildJob(cronJob, name, limitMs), { namespace }, signal);
  if (runsAlone(cronJob)) await holdTurn(kube, cronJob, job, signal);
  return await followJob(kube, starting, failures, signal);
}
