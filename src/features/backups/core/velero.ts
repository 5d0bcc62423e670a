// The parts of Velero backups that a rehearsal needs. Fields follow pkg/apis/velero/v1 in Velero
// 1.18.

import { createError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import type { KubeObject, LabelSelector } from "../../../core/kube/objects.ts";
import { SCRATCH_PREFIX } from "../../../core/kube/permission.ts";
import { kubeErrorStatus } from "../../../core/kube/status.ts";
import { say } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
import { sha256 } from "../../../util/digest.ts";

export const VELERO_ADDRESS = /^velero:\/\/(schedule\/)?([a-z0-9][a-z0-9.-]*)$/;

export const RESTORE_LABEL = "velero.io/restore-name";
export const SCHEDULE_LABEL = "velero.io/schedule-name";
export const EXCLUDED_LABEL = "velero.io/exclude-from-backup";

const LIST_MS = 30_000;
const MAX_NAME_LENGTH = 63;
const RESTORABLE = ["Completed", "PartiallyFailed"];
const ENDED = new Set([...RESTORABLE, "Failed", "FailedValidation"]);

export interface VeleroJob extends KubeObject {
  readonly spec?: {
    readonly storageLocation?: string;
    readonly includedNamespaces?: readonly string[];
    readonly includedResources?: readonly string[];
    readonly excludedResources?: readonly string[];
    readonly includedNamespaceScopedResources?: readonly string[];
    readonly excludedNamespaceScopedResources?: readonly string[];
    readonly labelSelector?: LabelSelector;
    readonly orLabelSelectors?: readonly LabelSelector[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly startTimestamp?: string;
    readonly progress?: { readonly itemsRestored?: number; readonly totalItems?: number };
    readonly expiration?: string;
    readonly failureReason?: string;
    readonly validationErrors?: readonly string[];
  };
}

export function hasEnded({ status }: VeleroJob): boolean {
  return ENDED.has(status?.phase ?? "");
}

/** The start in RFC 3339, or else the creation: a backup that failed validation never started. */
export function jobStartTime({ status, metadata }: VeleroJob): string {
  return status?.startTimestamp ?? metadata.creationTimestamp ?? "";
}

/** The reason that the entire job failed; null if it didn't. */
export function jobFailure({ status }: VeleroJob): string | null {
  if (RESTORABLE.includes(status?.phase ?? "")) return null;
  return [
    status?.phase ?? "New",
    ...(status?.validationErrors ?? []),
    ...(status?.failureReason ? [status.failureReason] : []),
  ].join(": ");
}

/**
 * The namespace of a copy. It depends only on the original's name, so that playbook checks can
 * refer to it.
 */
export function scratchNamespace(original: string): string {
  const name = `${SCRATCH_PREFIX}${original}`;
  return name.length <= MAX_NAME_LENGTH
    ? name
    : `${name.slice(0, MAX_NAME_LENGTH - 7)}-${sha256(original).slice(0, 6)}`;
}

/**
 * Finds the Backup that an address names. For a schedule, it picks the newest finished one even if
 * that failed. Velero itself would silently fall back to an older one.
 */
export async function findVeleroBackup(
  kube: KubeClient,
  namespace: string,
  from: string,
  signal: AbortSignal,
): Promise<VeleroJob> {
  const [, schedule, name] = VELERO_ADDRESS.exec(from) ?? [];
  const { items } = await kube
    .list<VeleroJob>("backups.velero.io", { namespace, deadlineMs: LIST_MS }, signal)
    .catch((error: unknown) => {
      if (kubeErrorStatus(error)?.code !== 404) throw error;
      throw createError(
        "TARGET_LACKS_CAPABILITY",
        say`${"Velero"} is not installed in this cluster`,
        say`set --target to the cluster that has the backup`,
      );
    });
  const [backup] = items
    .filter((one) =>
      schedule
        ? one.metadata.labels?.[SCHEDULE_LABEL] === name && hasEnded(one)
        : one.metadata.name === name,
    )
    .toSorted((a, b) => jobStartTime(b).localeCompare(jobStartTime(a)));
  const see = say`check with: ${`velero backup get -n ${namespace}`}`;
  if (backup === undefined)
    throw createError(
      "NOTHING_PICKED",
      say`Velero in namespace "${namespace}" has no backup matching "${from}"`,
      see,
    );
  const { phase = "New", expiration = "" } = backup.status ?? {};
  if (Date.parse(expiration) < wallNow().getTime())
    throw createError(
      "NOTHING_PICKED",
      say`backup "${backup.metadata.name}" expired at ${expiration}`,
      see,
    );
  if (!hasEnded(backup))
    throw createError(
      "NOTHING_PICKED",
      say`backup "${backup.metadata.name}" is in phase ${phase}`,
      see,
    );
  return backup;
}
