// The files at a backup location, each with its content type and best known time.
import { posix } from "node:path";
import {
  asDirectory,
  BACKUP_NAME,
  CONTROL_FILE,
  type Content,
  detectContent,
  type Peek,
} from "./content.ts";
import type { BackupInspection } from "./core/inspection.ts";
import { DUMP_PART } from "./dump-header.ts";
import type { FoundBackup } from "./found.ts";
import { MAX_ZONE_MS, parseNameTime, seriesName } from "./names.ts";

/** Maximum search depth below a folder; many jobs file backups by database, year, month and day. */
export const MAX_DEPTH = 6;

/** Folders that hold no backups. `member` is a copy of etcd's data folder. */
export function isIgnoredFolder(name: string): boolean {
  return /^\.|^member$|^lost\+found$/.test(name);
}

/** kOps backs up a second etcd that holds only events. */
const EVENTS = /(^|\/)events\/[^/]+\/etcd\.backup\.gz$/;

export interface Dating {
  readonly at: Date;
  readonly datedBy: Exclude<BackupInspection["datedBy"], "recovery">;
}

export interface Candidate<B extends FoundBackup = FoundBackup> extends Dating {
  readonly backup: B;
  readonly content: Content;
  readonly series: string;
}

/**
 * The files below `from`, with those of a directory dump joined into one backup. A PostgreSQL data
 * folder is represented by its control file.
 */
export function listBackups<B extends FoundBackup>(all: readonly B[], from: string): readonly B[] {
  const backups: B[] = [];
  const directories = new Map<string, [B, ...B[]]>();
  for (const one of dropDataFiles(all)) {
    const below = one.file.slice(from.length);
    if (below.split("/").slice(0, -1).some(isIgnoredFolder) || EVENTS.test(below)) continue;
    const folder = one.file.slice(0, one.file.lastIndexOf("/"));
    if (!DUMP_PART.test(below)) backups.push(one);
    else if (directories.has(folder)) directories.get(folder)?.push(one);
    else directories.set(folder, [one]);
  }
  const joined = [...directories].map(([file, parts]) => ({
    ...parts[0],
    file,
    parts,
    sizeBytes: parts.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    takenAt: new Date(
      parts.reduce((latest, { takenAt }) => Math.max(latest, takenAt.getTime()), 0),
    ),
  }));
  return [...backups, ...joined];
}

/** Keeps the dumps that a job wrote into a data folder, but not PostgreSQL's own ".backup" files. */
function dropDataFiles<B extends FoundBackup>(all: readonly B[]): readonly B[] {
  const folders = all
    .filter(({ file }) => CONTROL_FILE.test(file))
    .map(({ file }) => file.replace(CONTROL_FILE, "/"));
  return all.filter(
    ({ file }) =>
      !folders.some((folder) => file.startsWith(folder)) ||
      CONTROL_FILE.test(file) ||
      DUMP_PART.test(file) ||
      (BACKUP_NAME.dump.test(file) && !file.includes("/pg_wal/")),
  );
}

export function tableOfContents({ parts }: FoundBackup): FoundBackup | undefined {
  return parts?.find(({ file }) => posix.basename(file) === "toc.dat");
}

export async function readCandidate<B extends FoundBackup>(
  backup: B,
  from: string,
  peek: (backup: FoundBackup) => Peek,
  signal: AbortSignal,
): Promise<Candidate<B>> {
  const head = backup.parts === undefined ? backup : tableOfContents(backup);
  const read: Content =
    head === undefined ? { kind: "other" } : await detectContent(head, peek(head), signal);
  const content = backup.parts === undefined || read.kind === "opaque" ? read : asDirectory(read);
  const dating =
    dateFromContent(content, dateFromListing(backup, from)) ?? dateFromListing(backup, from);
  return { backup, content, series: seriesName(backup.file.slice(from.length)), ...dating };
}

/**
 * The time from a file's content; null if it is no better than `outside`. gzip records the file's
 * mtime, which a copy before compression may have reset.
 */
export function dateFromContent({ at, packedAt }: Content, outside: Dating | null): Dating | null {
  if (at !== undefined) return { at, datedBy: "content" };
  const isRepacked =
    packedAt !== undefined &&
    outside?.datedBy === "name" &&
    packedAt.getTime() - outside.at.getTime() > MAX_ZONE_MS;
  return packedAt === undefined || isRepacked ? null : { at: packedAt, datedBy: "content" };
}

/** The time that a listing shows: the one in the name, or else the last write. */
export function dateFromListing({ file, takenAt }: FoundBackup, from: string): Dating {
  // An explicitly named file may have its date in its parent folder's name.
  const at = parseNameTime(file.slice(from.length) || file.split("/").slice(-2).join("/"), takenAt);
  return at === null ? { at: takenAt, datedBy: "file" } : { at, datedBy: "name" };
}

/**
 * Names and dump headers have no time zone. A time shortly after the last write comes from a zone
 * further east and would understate the backup's age.
 */
export function dataTime({
  at,
  backup: { takenAt },
}: {
  readonly at: Date;
  readonly backup: Pick<FoundBackup, "takenAt">;
}): Date {
  const aheadMs = at.getTime() - takenAt.getTime();
  return aheadMs > 0 && aheadMs <= MAX_ZONE_MS ? takenAt : at;
}

export function isSameSeries(one: Candidate, other: Candidate): boolean {
  const [first, second] = [dumpDatabase(one), dumpDatabase(other)];
  return one.series === other.series && (first === null || second === null || first === second);
}

export function dumpDatabase({ content }: Candidate): string | null {
  return content.kind === "dump" ? content.database : null;
}
