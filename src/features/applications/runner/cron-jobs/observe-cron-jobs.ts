// Journals the CronJobs that an upgrade changed, and runs each once where that is allowed. The old
// version runs before anything is measured or counted, and the new one after all of that.

import { parseSelection } from "../../../../core/application/selection.ts";
import { errorSummary } from "../../../../core/errors.ts";
import type { Findable } from "../../../../core/findable.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { type KubeObject, objectName } from "../../../../core/kube/objects.ts";
import type { Playbook } from "../../../../core/playbook.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import type { Journal } from "../../../../journal/journal.ts";
import type { RunObserver } from "../../../../runner/run/observer.ts";
import type { RunOptions } from "../../../../runner/run-options.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { parseDuration } from "../../../../util/duration.ts";
import type { CronJobChanged } from "../../core/cron-job-records.ts";
import { isReleaseStep, readReleaseAct } from "../../core/release-acts.ts";
import {
  type CronJobChange,
  compareCronJobs,
  isSuspended,
} from "../../deploy/release/changed-cron-jobs.ts";
import { showsNoRecovery } from "../observe-team-checks.ts";
import { readCronJobs, readSharedInputs } from "./read-cron-jobs.ts";
import type { CronJobContext } from "./run-cron-job.ts";

const DEFAULT_LIMIT_MS = 120_000;

type WatchBlocked = (
  kube: KubeClient,
  cluster: string,
  signal: AbortSignal,
) => Promise<() => Promise<readonly string[]>>;

declare module "../../../../runner/adapters.ts" {
  interface Adapters {
    readonly watchBlocked?: WatchBlocked;
  }
}

interface Settings {
  readonly isAllowed: boolean;
  readonly limitMs: number;
  readonly leavesOut: (name: string) => boolean;
}

export function observeCronJobs(
  { playbook, target, adapters }: RunOptions,
  watchBlocked: WatchBlocked,
): RunObserver | undefined {
  const { kube, releases, environment, name } = target;
  const first = playbook.method.find(isReleaseStep);
  const isUpgrade = first?.kind === "drill" && first.with["to"] !== "old";
  if (!isUpgrade || kube === null || releases === undefined || environment !== "disposable")
    return undefined;
  const { isSealed = false, changingCronJobs = [] } = releases;
  const settings = readSettings(playbook, isSealed);
  const watchSeal = (signal: AbortSignal) =>
    (adapters?.watchBlocked ?? watchBlocked)(kube, name, signal);
  let isNew = false;
  let isBack = true;
  return {
    onEvent: (event) => {
      const changed = event.type === "act" ? readReleaseAct(event.data) : undefined;
      if (changed !== undefined) isNew = changed.to === "new" && changed.status === "done";
      if (showsNoRecovery(event)) isBack = false;
    },
    start: ({ journal, stop }) => {
      const context = {
        kube,
        journal,
        limitMs: settings.limitMs,
        watchSeal: isSealed ? watchSeal : undefined,
      };
      let before: readonly KubeObject[] = [];
      return {
        beforeGuards: async () => {
          before = await readCronJobs(kube, stop.signal);
          if (settings.isAllowed && releases.canChange("new")) {
            const names = changingCronJobs.filter((each) => !settings.leavesOut(each));
            await runOldVersions(before, names, context, stop.signal);
          }
        },
        afterRecovery: async () => {
          const after = await readOrRecord(kube, journal, stop.byUser);
          if (after === null) return;
          const findSkip = (change: CronJobChange) =>
            findReasonToSkip(change, settings, isNew && isBack);
          await runNewVersions(compareCronJobs(before, after), findSkip, context, stop.byUser);
        },
      };
    },
  };
}

/** Parameters are recognized by their `find`, so that another one of the same name runs nothing. */
function readSettings({ lookups = [] }: Playbook, isSealed: boolean): Settings {
  const read = (wanted: Findable): string =>
    lookups.find(({ find }) => find === wanted)?.value ?? "";
  return {
    isAllowed: isSealed || read("application.cron-jobs") === "true",
    limitMs: parseDuration(read("application.cron-job-within")) ?? DEFAULT_LIMIT_MS,
    leavesOut: parseSelection(read("application.workloads") || "all").leavesOut,
  };
}

async function readOrRecord(kube: KubeClient, journal: Journal, signal: AbortSignal) {
  return await readCronJobs(kube, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    journal.append({ type: "cronjobs.unread", data: recordField("why", errorSummary(error)) });
    return null;
  });
}

async function runOldVersions(
  objects: readonly KubeObject[],
  names: readonly string[],
  context: CronJobContext,
  signal: AbortSignal,
): Promise<void> {
  for (const each of objects)
    if (each.kind === "CronJob" && names.includes(objectName(each)) && !isSuspended(each))
      await (await import("./run-cron-job.ts")).runCronJob(each, "old", context, signal);
}

function findReasonToSkip(
  { name, now }: CronJobChange,
  { isAllowed, leavesOut }: Settings,
  isInPlace: boolean,
): CronJobChanged["skipped"] {
  if (now === undefined) return "removed";
  if (isSuspended(now)) return "suspended";
  if (leavesOut(name)) return "left-out";
  if (!isAllowed) return "not-allowed";
  return isInPlace ? undefined : "not-in-place";
}

/** They run one at a time, so that a blocked call can be tied to one of them. */
async function runNewVersions(
  changes: readonly CronJobChange[],
  findSkip: (change: CronJobChange) => CronJobChanged["skipped"],
  context: CronJobContext,
  signal: AbortSignal,
): Promise<void> {
  if (changes.length === 0) return;
  const shared = await orUnknown(readSharedInputs(context.kube, signal));
  for (const change of changes) {
    const { name, old, now, inputs } = change;
    const skipped = findSkip(change);
    const data: CronJobChanged = {
      cronJob: name,
      change: now === undefined ? "removed" : (old === undefined && "added") || "changed",
      inputs: inputs.filter(
        (own) => shared?.every((each) => each.kind !== own.kind || each.name !== own.name) === true,
      ),
      ...(skipped && { skipped }),
      ...(old && isSuspended(old) && { wasSuspended: true }),
    };
    context.journal.append({ type: "cronjob.changed", data });
  }
  for (const change of changes)
    if (change.now !== undefined && findSkip(change) === undefined)
      await (await import("./run-cron-job.ts")).runCronJob(change.now, "new", context, signal);
}
