// Adds a row for each CronJob that an upgrade changed to a run's verdict, first screen and record.

import type { ChangedObject } from "../../../../core/application/release.ts";
import { recordedText } from "../../../../core/records/recorded.ts";
import { type CheckResult, results } from "../../../../measure/checkers/checker.ts";
import { type Draft, WEIGHT } from "../../../../measure/findings/draft.ts";
import type { Collected } from "../../../../measure/fold/collect.ts";
import type { Opinion } from "../../../../measure/judges/run-judge.ts";
import { say, type Text } from "../../../../text/say.ts";
import type { WorkloadResult } from "../../core/records.ts";
import { leaveOut } from "../leave-out.ts";
import { listWatched } from "../workload-facts.ts";
import { type JudgedCronJob, judgeCronJobs } from "./judge-cron-job.ts";

/** Adds the CronJobs to an opinion about the workloads, whose table they share. */
export function addCronJobs(opinion: Opinion, collected: Collected): Opinion {
  const all = judgeCronJobs(collected);
  const unread = checkUnread(collected);
  if (all.length + unread.length === 0) return opinion;
  const taken = new Set(listWatched(collected).map(({ traits }) => traits.name));
  const nameRow = ({ cronJob }: JudgedCronJob): string =>
    taken.has(cronJob) ? `${cronJob}.cronjob` : cronJob;
  const unchecked = all.filter((each) => !isChecked(each)).map(({ cronJob }) => cronJob);
  return {
    ...opinion,
    impactCheckers: {
      ...opinion.impactCheckers,
      CronJobs: () => [
        ...unread,
        ...all.flatMap(({ verdict, because }) =>
          verdict === null || verdict === "met" ? [] : { verdict, text: because, isItemized: true },
        ),
      ],
    },
    notChecked: [
      ...(opinion.notChecked ?? []),
      { kind: "object", of: "CronJob", names: unchecked },
    ],
    listDrafts: (steps) => [
      ...(opinion.listDrafts?.(steps) ?? []),
      ...all.map((each) => draftRow(each, nameRow(each), collected)),
    ],
    recordFields: (steps) => {
      const fields = opinion.recordFields?.(steps);
      const rows = all.map((each) => recordRow(each, nameRow(each)));
      return { ...fields, workloads: [...(fields?.workloads ?? []), ...rows] };
    },
  };
}

function checkUnread({ entries }: Collected): readonly CheckResult[] {
  return results(
    "inconclusive",
    entries.flatMap(({ type, data }) =>
      type === "cronjobs.unread"
        ? say`Firedrill could not check whether the release changed a CronJob: ${recordedText(data.why, data.message)}.`
        : [],
    ),
  );
}

function isChecked({ verdict }: JudgedCronJob): boolean {
  return verdict === "met" || verdict === "missed";
}

/** Lists the CronJobs that have a verdict, and the changed ConfigMaps and Secrets that only Jobs use. */
export function listCheckedByCronJobs(collected: Collected): readonly ChangedObject[] {
  const all = judgeCronJobs(collected);
  const open = all.filter((each) => !isChecked(each)).flatMap(({ inputs }) => inputs);
  return all
    .filter(isChecked)
    .flatMap(({ cronJob, inputs }) => [{ kind: "CronJob", name: cronJob }, ...inputs])
    .filter(({ kind, name }) => !open.some((each) => each.kind === kind && each.name === name));
}

function draftRow(
  { cronJob, verdict, measured, because }: JudgedCronJob,
  name: string,
  collected: Collected,
): Draft {
  return {
    kind: verdict === "inconclusive" ? "doubt" : "check",
    subject: name,
    what: because,
    figure: measured,
    verdict,
    // The requests lead a pass.
    weight: WEIGHT.loss,
    ...(verdict === "inconclusive" && {
      advice: say`Give the CronJob what it needs to succeed in this cluster, or leave it out with ${leaveOut(collected, [cronJob])}.`,
    }),
    ...(verdict === "missed" && {
      advice: say`Fix the CronJob, or what the release changed for it. The report has its pod's events and log.`,
    }),
  };
}

function recordRow(
  { verdict, measured, because }: JudgedCronJob,
  name: string,
): WorkloadResult<Text> {
  return {
    name,
    kind: "CronJob",
    verdict: verdict ?? "inconclusive",
    ...(verdict === null && { isAdvisory: true }),
    measured,
    because,
    requests: [],
    causes: [],
  };
}
