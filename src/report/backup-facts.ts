// What was found in a backup, as names and values: the same on the terminal and in the report.
import { type BackupEvidence, type Comparison, comparisonSchema, differences } from "../core/backup-evidence.ts";
import { backupOperations, rehearsalEvidence } from "../core/operations/backups.ts";
import type { RunRecord } from "../core/record.ts";
import { formatCount } from "../text/count.ts";
import type { Messages } from "../text/messages.ts";
import { formatDuration } from "../util/duration.ts";
import { formatSize } from "../util/size.ts";
import { formatInstant } from "./format.ts";

export interface Rehearsed {
  readonly found: BackupEvidence;
  readonly comparedWith: Comparison | null;
}

/** Every backup that a run rehearsed. */
export function rehearsedIn({ steps }: Pick<RunRecord, "steps">): readonly Rehearsed[] {
  return steps.flatMap(({ acts }) =>
    acts.flatMap(({ op, evidence }) => {
      const found = rehearsalEvidence(op, evidence);
      if (found === null) return [];
      const compared = comparisonSchema.safeParse("compareWith" in op ? op.compareWith : undefined);
      const other = compared.success ? compared.data : null;
      const isSame = other !== null && (other.mustMatch || other.cluster === found.kubernetes?.cluster);
      return [{ found, comparedWith: isSame ? other : null }];
    }),
  );
}

/** Whether that is all it did: what was sampled meanwhile is the frame that a drill runs in, and says nothing. */
export function onlyRehearsed({ steps }: Pick<RunRecord, "steps">): boolean {
  const acts = steps.flatMap(({ acts }) => acts);
  return acts.length > 0 && acts.every(({ op }) => backupOperations.some(({ name }) => name === op.op));
}

export function backupFacts({ found, comparedWith }: Rehearsed, text: Messages): readonly (readonly [name: string, value: string])[] {
  const say = text.backup;
  const { takenAt, revision, keys, servedInMs, kubernetes } = found;
  const facts: (readonly [string, string | null])[] = [
    [say.source, found.source],
    [say.taken, takenAt === null ? null : formatInstant(takenAt)],
    [say.size, found.sizeBytes === 0 ? null : formatSize(found.sizeBytes)],
    [say.keys, keys === null || revision === null ? null : say.atRevision(formatCount(keys), `${revision}`)],
    [say.etcd, servedInMs === null ? null : formatDuration(servedInMs)],
    ...(kubernetes === null ? [] : kubernetesFacts(kubernetes, comparedWith, text)),
  ];
  return facts.flatMap(([name, value]) => (value === null ? [] : [[name, value] as const]));
}

function kubernetesFacts(
  contents: NonNullable<BackupEvidence["kubernetes"]>,
  comparedWith: Comparison | null,
  text: Messages,
): readonly (readonly [string, string | null])[] {
  const say = text.backup;
  const { servedInMs, objects, encryptedWith, certificates, leases, unreadable } = contents;
  if (servedInMs === null) return [];
  const counts = Object.values(objects);
  const all = counts.reduce((sum, count) => sum + count, 0);
  const apart = comparedWith === null ? 0 : differences(contents, comparedWith).length;
  const secrets = encryptedWith === null ? say.plain : certificates === null ? say.locked(encryptedWith) : say.encrypted(encryptedWith);
  return [
    [say.api(contents.apiServer), formatDuration(servedInMs)],
    [say.objects, say.objectsOf(formatCount(all), `${counts.filter((count) => count > 0).length}`)],
    [say.secrets, secrets],
    [say.certificates, certificates === null ? null : say.expired(certificates.expired.length, certificates.checked)],
    [say.leases, leases === null ? null : say.outOfDate(leases.outOfDate, leases.count)],
    [say.lastRenewed, leases?.lastRenewed == null ? null : formatInstant(leases.lastRenewed)],
    [say.unreadable, unreadable.length === 0 ? null : unreadable.map(({ what }) => what).join(text.fold.comma)],
    ...(comparedWith === null ? [] : [[say.compared(comparedWith.what), apart === 0 ? say.same : say.differ(apart)] as const]),
  ];
}
