// Backup facts as names and values, shared by the terminal and the report.

import { type Comparison, comparisonSchema } from "../../../core/backup/restore-options.ts";
import { backupOperations } from "../../../core/operations/backups.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { formatInstant } from "../../../report/format.ts";
import { formatCount } from "../../../text/count.ts";
import { abbreviateList, listNames } from "../../../text/lists.ts";
import { counted, oneOrMany, say, type Text } from "../../../text/say.ts";
import { formatDuration } from "../../../util/duration.ts";
import { formatSize } from "../../../util/size.ts";
import { type BackupEvidence, differences, rehearsalEvidence } from "../core/evidence.ts";
import { itemsWithState, type RestoreSummary, restoredEvidence } from "../core/restored.ts";

type Fact = readonly [name: Text, value: Text];

export interface RehearsedBackup {
  readonly found: BackupEvidence;
  readonly comparedWith: Comparison | null;
}

export function rehearsedBackups({ steps }: Pick<RunRecord, "steps">): readonly RehearsedBackup[] {
  return steps.flatMap(({ acts }) =>
    acts.flatMap(({ op, evidence }) => {
      const found = rehearsalEvidence(op, evidence);
      if (found === null) return [];
      const compared = comparisonSchema.safeParse("compareWith" in op ? op.compareWith : undefined);
      const other = compared.success ? compared.data : null;
      const isSame =
        other !== null && (other.mustMatch || other.cluster === found.kubernetes?.cluster);
      return [{ found, comparedWith: isSame ? other : null }];
    }),
  );
}

/** Whether the run only rehearsed backups. Samples taken meanwhile are then irrelevant. */
export function isRehearsalOnly({ run, steps }: Pick<RunRecord, "run" | "steps">): boolean {
  if (run.copyOnly === true) return true;
  const acts = steps.flatMap(({ acts }) => acts).filter(({ phase }) => phase !== "undo");
  const isRehearsal = ({ op, evidence }: (typeof acts)[number]): boolean =>
    backupOperations.some(({ name }) => name === op.op) ||
    restoredEvidence(evidence)?.of === "backup";
  return acts.length > 0 && acts.every(isRehearsal);
}

export function restoredCopies({ steps }: Pick<RunRecord, "steps">): readonly RestoreSummary[] {
  return steps.flatMap(({ acts }) =>
    acts.flatMap(({ evidence }) => restoredEvidence(evidence) ?? []),
  );
}

export function itemCounts(found: RestoreSummary): Text {
  const [missing, leftOut] = [
    itemsWithState("missing", found).length,
    itemsWithState("leftOut", found).length,
  ];
  return say`${found.back} restored, ${missing} missing, ${leftOut} left out`;
}

export function restoredFacts(found: RestoreSummary): readonly Fact[] {
  return [
    [found.of === "git" ? say`Applied by` : say`Backup{@file}`, found.source],
    ...(found.takenAt === null ? [] : [[say`Written`, formatInstant(found.takenAt)] as const]),
    [say`Took`, formatDuration(found.tookMs)],
    [say`Items`, itemCounts(found)],
  ];
}

export function backupFacts(rehearsed: RehearsedBackup): readonly Fact[] {
  const { source, takenAt } = rehearsed.found;
  return [
    [say`Backup{@file}`, source],
    ...(takenAt === null ? [] : [[say`Written`, formatInstant(takenAt)] as const]),
    ...snapshotFacts(rehearsed),
  ];
}

function snapshotFacts({ found, comparedWith }: RehearsedBackup): readonly Fact[] {
  const { revision, keys, servedInMs, kubernetes } = found;
  const facts: (readonly [Text, Text | null])[] = [
    [say`Size`, found.sizeBytes === 0 ? null : formatSize(found.sizeBytes)],
    [
      say`Keys`,
      keys === null || revision === null ? null : say`${formatCount(keys)} at revision ${revision}`,
    ],
    [
      say`Time until etcd served the restored data`,
      servedInMs === null ? null : formatDuration(servedInMs),
    ],
    ...(kubernetes === null ? [] : kubernetesFacts(kubernetes, comparedWith)),
  ];
  return facts.flatMap(([name, value]) => (value === null ? [] : [[name, value] as const]));
}

function kubernetesFacts(
  contents: NonNullable<BackupEvidence["kubernetes"]>,
  comparedWith: Comparison | null,
): readonly (readonly [Text, Text | null])[] {
  const { servedInMs, objects, encryptedWith, certificates, leases, unreadable } = contents;
  if (servedInMs === null) return [];
  const counts = Object.values(objects);
  const all = counts.reduce((sum, count) => sum + count, 0);
  const apart =
    comparedWith === null ? [] : differences(contents, comparedWith).map(({ kind }) => kind);

  return [
    [
      say`Time until API server ${contents.apiServer} served the restored data`,
      formatDuration(servedInMs),
    ],
    [say`Objects`, say`${formatCount(all)} of ${counts.filter((count) => count > 0).length} kinds`],
    [say`Secrets`, describeEncryption(encryptedWith, certificates !== null)],
    [
      say`Certificates`,
      certificates === null
        ? null
        : say`${certificates.expired.length} of ${certificates.checked} expired`,
    ],
    [say`Leases`, leases === null ? null : say`${leases.outOfDate} of ${leases.count} out of date`],
    [
      say`Newest lease in the backup`,
      leases?.lastRenewed == null ? null : formatInstant(leases.lastRenewed),
    ],
    [
      say`Not readable`,
      unreadable.length === 0 ? null : listNames(unreadable.map(({ what }) => what)),
    ],
    ...(comparedWith === null
      ? []
      : [
          [
            say`Compared with ${comparedWith.what}`,
            apart.length === 0
              ? say`no difference`
              : say`${counted(apart.length, "kind")} ${oneOrMany(apart.length, "differs", "differ")}: ${abbreviateList(apart)}`,
          ] as const,
        ]),
  ];
}

function describeEncryption(encryptedWith: string | null, isDecrypted: boolean): Text {
  if (encryptedWith === null) return say`not encrypted`;
  return isDecrypted
    ? say`encrypted (${encryptedWith}), and decrypted with the supplied key`
    : say`encrypted (${encryptedWith}); not decrypted in this run`;
}
