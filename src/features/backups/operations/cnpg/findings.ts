// Derives findings about a CloudNativePG backup from its restored copy and the live primary. Pure.

import { abbreviateList } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { CnpgBackup } from "../../core/data/cloudnative-pg.ts";
import { databasePart } from "../../core/data/database-check.ts";
import { type Amount, type BackupFinding, finding, unreadFinding } from "../../core/inspection.ts";
import type { Archiver, LiveTable, RecoveryEnd } from "./live.ts";

const RUNNING_PHASES: ReadonlySet<string> = new Set([
  "",
  "pending",
  "started",
  "running",
  "finalizing",
]);

export interface Recovery {
  readonly backup: CnpgBackup;
  /** The primary's archiver before the copy was made, and after it was read. */
  readonly before: Archiver | null;
  readonly after: Archiver | null;
  readonly end: RecoveryEnd | null;
  /** Time of the last transaction that was replayed. */
  readonly replayedAt: string | null;
}

export function judgeChoice(
  backup: CnpgBackup,
  newer: readonly CnpgBackup[],
): readonly BackupFinding[] {
  const names = (all: readonly CnpgBackup[]) =>
    abbreviateList(all.map(({ metadata }) => metadata.name));
  const running = newer.filter(({ status }) => RUNNING_PHASES.has(status?.phase ?? ""));
  const failed = newer.filter((each) => !running.includes(each));
  const { name, namespace = "" } = backup.metadata;
  const see = say`see why: ${`kubectl describe backups.postgresql.cnpg.io -n ${namespace} ${failed[0]?.metadata.name ?? ""}`}`;
  return [
    backup.spec?.pluginConfiguration !== undefined && backup.status?.backupId === undefined
      ? finding(
          "right",
          "unknown",
          say`Backup "${name}" has no backup ID, so the backup plugin chose which backup to restore`,
        )
      : finding("right", "yes", say`the copy was made from "${name}", the newest completed Backup`),
    ...(failed.length === 0
      ? []
      : [finding("right", "warning", say`newer Backups failed: ${names(failed)}`, see)]),
    ...(running.length === 0
      ? []
      : [finding("right", "warning", say`newer Backups have not finished: ${names(running)}`)]),
  ];
}

export function judgeRecovery(recovery: Recovery): {
  readonly findings: readonly BackupFinding[];
  readonly dataAt: string | null;
  readonly isAtEnd: boolean;
} {
  const { backup, before, end, replayedAt } = recovery;
  const reach = judgeReach(recovery);
  const isAtEnd = reach.answer === "yes";
  // An idle database commits nothing for days. With nothing waiting, the archive lacks at most what
  // archive_timeout allows.
  const current =
    isAtEnd && before?.waiting === null && before.timeoutS > 0
      ? (before.nowS - before.timeoutS) * 1000
      : Number.NaN;
  const times = [
    Date.parse(backup.status?.stoppedAt ?? ""),
    Date.parse(replayedAt ?? ""),
    current,
  ].filter(Number.isFinite);
  const isOther = before !== null && end !== null && before.system !== end.system;
  const other = finding(
    "right",
    "no",
    say`the backup was taken from a different, older database that had the same name`,
    say`take a new backup`,
  );
  return {
    findings: [isOther ? other : reach, ...judgeArchiver(recovery)],
    dataAt: times.length === 0 ? null : new Date(Math.max(...times)).toISOString(),
    isAtEnd,
  };
}

function judgeReach({ backup, before, end }: Recovery): BackupFinding {
  if (backup.spec?.method === "volumeSnapshot")
    return finding(
      "whole",
      "warning",
      say`the backup is a volume snapshot, and the WAL archive was not replayed on it`,
    );
  if (end === null)
    return finding(
      "whole",
      "unknown",
      say`could not determine how far the restored copy replayed the WAL`,
    );
  if (before === null)
    return finding(
      "whole",
      "unknown",
      say`could not determine the live primary's last archived WAL position`,
      say`try again when the CloudNativePG Cluster is ready`,
    );
  const size = BigInt(before.segmentBytes);
  const firstUnarchived =
    before.waiting === null ? parseLsn(before.lsn) / size : segmentNumber(before.waiting, size);
  if (before.system === end.system && parseLsn(end.lsn) > (firstUnarchived - 1n) * size)
    return finding("whole", "yes", say`recovery reached the end of the WAL archive at ${end.lsn}`);
  return finding(
    "whole",
    "no",
    say`the WAL archive has a hole: recovery ended at ${end.lsn}, but the primary has archived up to ${formatLsn(firstUnarchived * size)}`,
    say`take a new backup, and find out why WAL files are missing from the archive`,
  );
}

/**
 * A restore outlasts transient errors, so an archiver is broken only if it made no progress
 * meanwhile.
 */
function judgeArchiver({ before, after }: Recovery): readonly BackupFinding[] {
  const advice = say`check the primary's log, and restore its access to the WAL archive`;
  if (
    before?.waiting != null &&
    before.waiting === after?.waiting &&
    before.archived === after.archived
  )
    return [
      finding(
        "recent",
        "no",
        say`the primary can't archive its WAL: the backup lacks segment ${before.waiting} and everything after it`,
        advice,
      ),
    ];
  const isFailing = [before, after].some(
    (each) => each?.isFailing === true && each.waiting !== null,
  );
  return isFailing
    ? [
        finding(
          "recent",
          "warning",
          say`the primary failed to archive WAL during the rehearsal`,
          advice,
        ),
      ]
    : [];
}

/**
 * Adds the primary's row counts to the copy's. A recovery that reached the archive's end has every
 * older row, so extra rows on the primary are newer than the backup.
 */
export function withLiveCounts(
  amounts: readonly Amount[],
  tables: readonly LiveTable[],
  isAtEnd: boolean,
): readonly Amount[] {
  const estimates = new Map(tables.map(({ part, name, rows }) => [`${part}\n${name}`, rows]));
  return amounts.map((amount) => {
    const live = estimates.get(`${amount.part}\n${amount.name}`) ?? null;
    return { ...amount, live: isAtEnd && (live ?? 0) > amount.count ? null : live };
  });
}

export function judgeUnlogged(tables: readonly LiveTable[]): readonly BackupFinding[] {
  const names = tables
    .filter(({ isUnlogged, rows }) => isUnlogged && rows > 0)
    .map(({ name }) => name);
  return names.length === 0
    ? []
    : [
        finding(
          "enough",
          "warning",
          say`unlogged tables are empty after a restore: ${abbreviateList(names)}`,
        ),
      ];
}

function parseLsn(lsn: string): bigint {
  const [high = "0", low = "0"] = lsn.split("/");
  return (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`);
}

function formatLsn(lsn: bigint): string {
  return `${(lsn >> 32n).toString(16)}/${(lsn & 0xffff_ffffn).toString(16)}`.toUpperCase();
}

/** A segment's name is its timeline, the high half of its LSN, and its number within that half. */
function segmentNumber(name: string, size: bigint): bigint {
  return (BigInt(`0x${name.slice(8, 16)}`) << 32n) / size + BigInt(`0x${name.slice(16)}`);
}

export function notCompared(database: string): BackupFinding {
  const note = say`could not read the live database "${database}" to compare row counts`;
  return unreadFinding("enough", databasePart(database), note, say`try again`);
}
