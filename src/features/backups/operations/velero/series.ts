// Describes the chosen backup, the other backups of its schedule, and the schedule's interval.

import type { KubeClient } from "../../../../core/kube/client.ts";
import type { KubeObject } from "../../../../core/kube/objects.ts";
import { say } from "../../../../text/say.ts";
import { longestIntervalMs } from "../../../../util/cron.ts";
import { type BackupFinding, type BackupInspection, finding } from "../../core/inspection.ts";
import { jobStartTime, SCHEDULE_LABEL, VELERO_ADDRESS, type VeleroJob } from "../../core/velero.ts";

const LIST_MS = 30_000;
const MAX_SERIES = 20;

interface Schedule extends KubeObject {
  readonly spec?: { readonly schedule?: string; readonly paused?: boolean };
  readonly status?: { readonly phase?: string; readonly validationErrors?: readonly string[] };
}

type Series = Pick<BackupInspection, "picked" | "schedule" | "seriesAt" | "findings">;

export async function readSeries(
  from: string,
  backup: VeleroJob,
  kube: KubeClient,
  signal: AbortSignal,
): Promise<Series> {
  const [, isSchedule, name = ""] = VELERO_ADDRESS.exec(from) ?? [];
  const { name: picked, namespace = "" } = backup.metadata;
  if (isSchedule === undefined)
    return {
      picked: "named",
      schedule: null,
      seriesAt: [],
      findings: [
        finding("right", "yes", say`backup "${picked}" was used because you asked for it by name`),
      ],
    };
  const [schedule, { items }] = await Promise.all([
    kube.get<Schedule>("schedules.velero.io", name, { namespace }, signal),
    kube.list<VeleroJob>(
      "backups.velero.io",
      { namespace, labelSelector: `${SCHEDULE_LABEL}=${name}`, deadlineMs: LIST_MS },
      signal,
    ),
  ]);
  const newer = items.filter(
    (one) => one.metadata.name !== picked && jobStartTime(one) >= jobStartTime(backup),
  );
  return {
    picked: "newest",
    schedule: schedule && {
      name,
      intervalMs: longestIntervalMs(schedule.spec?.schedule ?? ""),
      paused: schedule.spec?.paused === true,
    },
    seriesAt: items.map(jobStartTime).toSorted().toReversed().slice(0, MAX_SERIES),
    findings: [
      finding(
        "right",
        "yes",
        say`backup "${picked}" is the newest finished backup of schedule "${name}"`,
      ),
      ...newer.map(({ metadata, status }) =>
        finding(
          "right",
          "warning",
          say`the newer backup "${metadata.name}" was skipped: it is in phase ${status?.phase ?? "New"}`,
        ),
      ),
      ...rejectedSchedule(schedule),
    ],
  };
}

function rejectedSchedule(schedule: Schedule | null): readonly BackupFinding[] {
  if (schedule?.status?.phase !== "FailedValidation") return [];
  const why = (schedule.status.validationErrors ?? []).join("; ");
  return [
    finding(
      "recent",
      "no",
      say`Velero rejects the schedule "${schedule.metadata.name}": ${why}`,
      say`correct the schedule`,
    ),
  ];
}
