// A fleet's status as metrics. Due dates are timestamps, so an alarm fires even if pushes stop.

import { backupFamilies } from "../../../audit/report/history/backup-families.ts";
import {
  type Family,
  type Labels,
  metricsText,
} from "../../../audit/report/history/metrics-text.ts";
import { type SubjectKey, subjectDetail } from "../../../audit/report/history/subjects.ts";
import type { ClusterStatus, Finding, FleetStatus, PlaybookStatus } from "./status.ts";

/**
 * Renders the metrics text. The label is `target`, because many Prometheus set-ups add a `cluster`
 * of their own.
 */
export function fleetMetrics({ clusters, nowMs }: FleetStatus): string {
  const byCluster = (value: (cluster: ClusterStatus) => number | null): Family["samples"] =>
    clusters.flatMap((cluster) => sample({ target: cluster.name }, value(cluster)));
  const byPlaybook = (value: (playbook: PlaybookStatus) => number | null): Family["samples"] =>
    clusters.flatMap(({ name, playbooks }) =>
      playbooks.flatMap((each) => sample(subjectLabels(name, each), value(each))),
    );
  const has = (wanted: Finding["kind"]): Family["samples"] =>
    byCluster(({ findings }) => Number(findings.some(({ kind }) => kind === wanted)));
  return metricsText([
    {
      name: "firedrill_fleet_checked_timestamp_seconds",
      help: "When the bucket was read.",
      samples: sample({}, seconds(nowMs)),
    },
    {
      name: "firedrill_fleet_clusters",
      help: "Clusters that the bucket knows.",
      samples: sample({}, clusters.length),
    },
    {
      name: "firedrill_drill_due_timestamp_seconds",
      help: "Deadline for the playbook's next result, Unix time.",
      samples: byPlaybook(({ dueMs }) => seconds(dueMs)),
    },
    {
      name: "firedrill_drill_failed",
      help: "1 when the latest result is a failure.",
      samples: byPlaybook(
        ({ lastResult }) => lastResult && Number(lastResult.outcome === "failed"),
      ),
    },
    {
      name: "firedrill_drill_not_drilled",
      help: "1 when the latest attempt ended without a result.",
      samples: byPlaybook(({ notDrilled }) => Number(notDrilled !== null)),
    },
    {
      name: "firedrill_backup_due_timestamp_seconds",
      help: "Deadline for the next restore of a backup, Unix time.",
      samples: clusters.flatMap(({ name, backups }) =>
        backups.flatMap(({ of, dueMs }) => sample(subjectLabels(name, of), seconds(dueMs))),
      ),
    },
    ...backupFamilies(
      clusters.flatMap(({ name, playbooks }) =>
        playbooks.flatMap((each) =>
          each.backup === null ? [] : [[subjectLabels(name, each), each.backup] as const],
        ),
      ),
    ),
    {
      name: "firedrill_cluster_left_broken",
      help: "1 when an undo failed.",
      samples: has("left-broken"),
    },
    {
      name: "firedrill_cluster_unfinished",
      help: "1 when a run never ended.",
      samples: has("unfinished"),
    },
    {
      name: "firedrill_cluster_unreadable",
      help: "1 when the cluster's record is damaged or too new.",
      samples: has("unreadable"),
    },
  ]);
}

/** An empty subject is omitted, because Prometheus treats an empty label as absent. */
function subjectLabels(cluster: string, of: SubjectKey | null): Labels {
  if (of === null) return { target: cluster };
  const subject = subjectDetail(of);
  return { target: cluster, playbook: of.playbook, ...(subject !== "" && { subject }) };
}

function seconds(ms: number | null): number | null {
  return ms === null ? null : Math.floor(ms / 1000);
}

function sample(labels: Labels, value: number | null): Family["samples"] {
  return value === null ? [] : [[labels, value]];
}
