// CloudNativePG clusters and backups. Fields follow api/v1 in version 1.30.

import { cnpgPlace } from "../../../../core/backup/restore-options.ts";
import { createError } from "../../../../core/errors.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import type { Condition, KubeObject } from "../../../../core/kube/objects.ts";
import { kubeErrorStatus } from "../../../../core/kube/status.ts";
import { say } from "../../../../text/say.ts";
import { longestIntervalMs } from "../../../../util/cron.ts";
import type { BackupInspection } from "../inspection.ts";

const MAX_SERIES = 20;

type Fields = Readonly<Record<string, unknown>>;
type Metadata = { readonly labels?: Fields; readonly annotations?: Fields };

export interface CnpgCluster extends KubeObject {
  readonly spec?: Fields & {
    readonly postgresql?: {
      readonly parameters?: Fields;
      readonly shared_preload_libraries?: readonly string[];
      readonly extensions?: unknown;
    };
    readonly backup?: Fields;
    readonly plugins?: readonly {
      readonly name: string;
      readonly enabled?: boolean;
      readonly isWALArchiver?: boolean;
      readonly parameters?: object;
    }[];
    readonly inheritedMetadata?: Metadata;
    readonly serviceAccountTemplate?: { readonly metadata?: Metadata };
    readonly tablespaces?: readonly Fields[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly phaseReason?: string;
    readonly currentPrimary?: string;
    readonly conditions?: readonly Condition[];
  };
}

export interface CnpgBackup extends KubeObject {
  readonly spec?: {
    readonly cluster?: { readonly name?: string };
    readonly method?: string;
    readonly pluginConfiguration?: { readonly name?: string };
  };
  readonly status?: {
    readonly phase?: string;
    readonly backupId?: string;
    readonly startedAt?: string;
    readonly stoppedAt?: string;
  };
}

interface ScheduledBackup extends KubeObject {
  readonly spec?: {
    readonly cluster?: { readonly name?: string };
    readonly schedule?: string;
    readonly suspend?: boolean;
  };
}

interface FoundBackup {
  readonly cluster: CnpgCluster;
  /** The newest completed backup. */
  readonly backup: CnpgBackup;
  /** Backups that started later and have not completed. */
  readonly newer: readonly CnpgBackup[];
  readonly seriesAt: readonly string[];
}

export async function findCnpgBackup(
  kube: KubeClient,
  from: string,
  signal: AbortSignal,
): Promise<FoundBackup> {
  const { namespace, name } = cnpgPlace(from);
  const { items } = await kube
    .list<CnpgBackup>("backups.postgresql.cnpg.io", { namespace }, signal)
    .catch((error: unknown) => {
      if (kubeErrorStatus(error)?.code !== 404) throw error;
      const absent = say`${"CloudNativePG"} is not installed in this cluster`;
      throw createError(
        "TARGET_LACKS_CAPABILITY",
        absent,
        say`set --target to the cluster that has the backup`,
      );
    });
  const cluster = await kube.get<CnpgCluster>(
    "clusters.postgresql.cnpg.io",
    name,
    { namespace },
    signal,
  );
  const own = items.filter(({ spec }) => spec?.cluster?.name === name);
  const completed = own
    .filter(({ status }) => status?.phase === "completed")
    .toSorted((a, b) => (b.status?.stoppedAt ?? "").localeCompare(a.status?.stoppedAt ?? ""));
  const [backup] = completed;
  if (cluster !== null && backup !== undefined) {
    const begunAt = ({ status, metadata }: CnpgBackup): string =>
      status?.startedAt ?? metadata.creationTimestamp ?? "";
    const newer = own.filter(
      (each) => !completed.includes(each) && begunAt(each) >= begunAt(backup),
    );
    return {
      cluster,
      backup,
      newer,
      seriesAt: completed.slice(0, MAX_SERIES).flatMap(({ status }) => status?.stoppedAt ?? []),
    };
  }
  const see = say`check with: ${`kubectl get clusters.postgresql.cnpg.io,backups.postgresql.cnpg.io -n ${namespace}`}`;
  throw createError(
    "NOTHING_PICKED",
    say`"${from}" is not a CloudNativePG Cluster with a completed Backup`,
    see,
  );
}

/** The Cluster's most frequent active schedule, or a suspended one if none is active. */
export async function findCnpgSchedule(
  kube: KubeClient,
  cluster: CnpgCluster,
  signal: AbortSignal,
): Promise<BackupInspection["schedule"]> {
  const { name, namespace = "" } = cluster.metadata;
  const { items } = await kube.list<ScheduledBackup>(
    "scheduledbackups.postgresql.cnpg.io",
    { namespace },
    signal,
  );
  const [first] = items
    .filter(({ spec }) => spec?.cluster?.name === name)
    .map(({ metadata, spec }) => ({
      name: metadata.name,
      intervalMs: longestIntervalMs(withWeekday(spec?.schedule ?? "")),
      paused: spec?.suspend === true,
    }))
    .toSorted(
      (a, b) =>
        Number(a.paused) - Number(b.paused) ||
        (a.intervalMs ?? Number.MAX_VALUE) - (b.intervalMs ?? Number.MAX_VALUE),
    );
  return first ?? null;
}

/** The operator reads the first field as seconds, even if there are only five. */
function withWeekday(schedule: string): string {
  return schedule.trim().split(/\s+/).length === 5 ? `${schedule} *` : schedule;
}
