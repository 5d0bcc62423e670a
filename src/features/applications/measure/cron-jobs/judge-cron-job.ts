// Gives each CronJob that an upgrade changed its result. A failure counts only if the old version
// succeeded and the seal blocked nothing, because a test cluster lacks much that such jobs need.
// Any other failure is inconclusive.

import type { Verdict } from "../../../../core/outcome.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import { joinSentences } from "../../../../measure/fold/words.ts";
import { sentence } from "../../../../text/layout.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import { formatDuration } from "../../../../util/duration.ts";
import type { CronJobChanged, CronJobRan } from "../../core/cron-job-records.ts";
import { listReleaseSteps } from "../release/release-steps.ts";

/** A new version that runs out of time fails only if the old one needed less than this share of it. */
const AMPLE_SHARE = 0.5;

interface Result {
  /** Null if it was not meant to run. */
  readonly verdict: Verdict | null;
  readonly measured: Text;
  readonly because: Text;
}

export type JudgedCronJob = CronJobChanged & Result;

export function judgeCronJobs({ entries }: Pick<Collected, "entries">): readonly JudgedCronJob[] {
  const runs = entries.flatMap(({ type, data }) => (type === "cronjob.ran" ? [data] : []));
  const isReleased = listReleaseSteps({ entries }).every(({ status }) => status === "done");
  return entries.flatMap(({ type, data }) => {
    if (type !== "cronjob.changed") return [];
    const [old, now] = ["old", "new"].map((wanted) =>
      runs.find(({ cronJob, release }) => cronJob === data.cronJob && release === wanted),
    );
    const result = now === undefined ? describeSkip(data, isReleased) : judgeRun(data, now, old);
    return [{ ...data, ...result }];
  });
}

function describeSkip({ cronJob, skipped }: CronJobChanged, isReleased: boolean): Result {
  // A release that didn't go through has a result of its own.
  const wasDue = isReleased && (skipped === undefined || skipped === "not-in-place");
  const verdict = wasDue ? "inconclusive" : null;
  const row = (measured: Text, because: Text): Result => ({ verdict, measured, because });
  switch (skipped ?? "ended") {
    case "removed":
      return row(say`CronJob removed`, say`The release removed CronJob ${cronJob}.`);
    case "suspended":
      return row(say`CronJob suspended`, say`CronJob ${cronJob} is suspended, so it was not run.`);
    case "left-out":
      return row(say`left out{@workload}`, say`You left ${cronJob} out.`);
    case "not-allowed":
      return row(
        say`CronJob not run; needs --set runCronJobs=true`,
        say`CronJob ${cronJob} was not run, because it could reach real systems from a cluster that is not sealed. To run it, use a sealed cluster or add --set runCronJobs=true.`,
      );
    case "not-in-place":
      return row(
        say`CronJob not run; the release is not healthy`,
        say`CronJob ${cronJob} was not run, because the new release did not go through or did not recover.`,
      );
    case "ended":
      return row(
        say`CronJob not run; the drill ended`,
        say`The drill ended before CronJob ${cronJob} had run.`,
      );
  }
}

function judgeRun(changed: CronJobChanged, now: CronJobRan, old: CronJobRan | undefined): Result {
  const { cronJob } = changed;
  const { status, tookMs, limitMs, problem, sqlError } = now;
  const explain = (result: Text): Text =>
    [problem && sentence(problem), sqlError]
      .filter((each) => each !== undefined)
      .reduce<Text>(joinSentences, result);
  const [took, limit] = [formatDuration(tookMs), formatDuration(limitMs)];
  if (status === "succeeded")
    return {
      verdict: "met",
      measured: say`CronJob succeeded in ${took}`,
      because: say`The new version of CronJob ${cronJob} succeeded in ${took}.`,
    };
  if (status === "unjudged")
    return {
      verdict: "inconclusive",
      measured: say`CronJob could not be run`,
      because: explain(say`CronJob ${cronJob} has no verdict.`),
    };
  const [figure, what] =
    status === "failed"
      ? [say`CronJob failed`, say`CronJob ${cronJob} failed on the new release`]
      : [
          say`CronJob took over ${limit}`,
          say`CronJob ${cronJob} did not finish within ${limit} on the new release`,
        ];
  const doubt = findDoubt(changed, now, old);
  if (doubt !== null)
    return {
      verdict: "inconclusive",
      measured: say`${figure}; ${doubt}`,
      because: explain(say`${what}, but it gets no verdict, because ${doubt}.`),
    };
  const before = formatDuration(old?.tookMs ?? 0);
  return {
    verdict: "missed",
    measured: figure,
    because: explain(say`${what}, although its old version succeeded in ${before}.`),
  };
}

/** Finds the reason that the new version's failure may not be the release's fault. */
function findDoubt(
  { change, wasSuspended }: CronJobChanged,
  { status, limitMs, blocked = [] }: CronJobRan,
  old: CronJobRan | undefined,
): Text | null {
  if (blocked !== null && blocked.length > 0)
    return say`the seal blocked ${abbreviateList(blocked)}`;
  if (change === "added") return say`it has no old version`;
  if (wasSuspended) return say`its old version was suspended`;
  if (old === undefined || old.status === "unjudged") return say`its old version was not run`;
  if (old.status === "failed") return say`its old version failed too`;
  if (old.status === "timed-out") return say`its old version ran out of time (cronJobWithin)`;
  if (status === "timed-out" && old.tookMs > AMPLE_SHARE * limitMs)
    return say`its old version needed most of that time (cronJobWithin)`;
  return blocked === null ? say`the seal's log could not be read` : null;
}
