// Resolves a user's address to a plain local backup, with evidence that it is the right one.
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import type { Isolation } from "../../core/backup/isolation.ts";
import { volumePlace } from "../../core/backup/volume-access.ts";
import { errorSummary, FiredrillError } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { orUnknown } from "../../util/attempt.ts";
import { wallNow } from "../../util/clock.ts";
import { bucketPlace } from "../../util/files/bucket-address.ts";
import type { Env } from "../../util/files/user-folders.ts";
import { dataTime, dateFromContent } from "./candidates.ts";
import { type ChoiceFacts, describeChoice, listUnreadFiles, skippedFiles } from "./choice-facts.ts";
import {
  BACKUP_NAME,
  backupKind,
  type Content,
  detectContent,
  isForeign,
  peekFile,
} from "./content.ts";
import { keepOneCopy } from "./copies.ts";
import { type BackupFinding, finding } from "./core/inspection.ts";
import type { DumpFormat } from "./dump-header.ts";
import { findKindInArchive, requireWholeFile, type Unpacked, unpack } from "./extract.ts";
import { runFetchCommand } from "./fetch-command.ts";
import { fetchBackup, type Listing, listPlace } from "./find.ts";
import type { BackupKind, FoundBackup } from "./found.ts";
import { parseNameTime } from "./names.ts";
import { type Choice, chooseBackup } from "./newest.ts";
import { unrecognizedPlaceError, wrongKindError } from "./other-kinds.ts";
import { fetchFromVolume, type VolumeOptions } from "./volume.ts";

export interface BackupRequest {
  /** A path, s3://BUCKET/KEY or pvc://NAMESPACE/CLAIM/PATH; with `fetch`, any address. */
  readonly from: string;
  readonly kind: BackupKind;
  readonly env: Env;
  /** A scratch folder, which the caller removes. */
  readonly folder: string;
  /** A shell command that writes the backup to standard output. */
  readonly fetch?: string | undefined;
  /** Among several series of dumps, the one of this database comes first. */
  readonly database?: string | undefined;
  /** Options for reading a volume claim. */
  readonly volume?: Pick<VolumeOptions, "access" | "run" | "note">;
}

export interface ObtainedBackup {
  readonly facts: ChoiceFacts;
  /** Null if nothing was found, or if only the fetch command understands the address. */
  readonly found: FoundBackup | null;
  /** Newer files that were skipped. */
  readonly skipped: readonly string[];
  /**
   * The unpacked copy in the scratch folder, or the user's own plain file. Null if it couldn't be
   * opened, as the findings explain. "unknown" means no header of the wanted kind.
   */
  readonly opened: {
    readonly path: string;
    readonly format: "snapshot" | DumpFormat | "unknown";
  } | null;
  /** Isolation of the fetch command; null without one. */
  readonly isolation: Isolation | null;
}

/**
 * Finds, fetches and unpacks a backup. A damaged or unreadable backup is returned as a finding.
 * Throws if its location can't be listed, or this machine is out of space.
 */
export async function obtainBackup(
  request: BackupRequest,
  signal: AbortSignal,
): Promise<ObtainedBackup> {
  const { from, kind, fetch } = request;
  const folder = join(request.folder, "backup");
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const nothing = { found: null, skipped: [], opened: null, isolation: null };
  let located: Located;
  try {
    located = await locate({ ...request, folder }, signal);
  } catch (error) {
    if (!(error instanceof FiredrillError) || error.code !== "SNAPSHOT_INVALID") throw error;
    return {
      ...nothing,
      facts: {
        ...describeAddress(from),
        findings: [finding("right", "no", errorSummary(error), error.advice ?? null)],
      },
    };
  }
  const { choice } = located;
  const facts =
    choice === null ? describeAddress(from) : describeChoice(choice, located.from, kind);
  const found = choice?.chosen.backup ?? null;
  const about = {
    ...nothing,
    found,
    skipped:
      choice === null ? [] : skippedFiles(choice, located.from).map(({ backup }) => backup.file),
  };
  try {
    const isFetched = fetch !== undefined && found?.sizeBytes !== 0;
    const stored = await located.fetch();
    const { file, isolation } = isFetched
      ? await runFetchCommand({ command: fetch, backup: stored, folder }, signal)
      : { file: stored, isolation: null };
    // The command's output is decrypted, whatever the file was called.
    const name = isFetched
      ? facts.source.replace(/(\.(enc|encrypted|aes|kms|crypt|gpg|pgp))+$/i, "")
      : facts.source;
    const unpacked = await unpack(file, { name, kind, folder }, signal);
    const opened = { path: unpacked.path, format: backupFormat(unpacked, facts.source, kind) };
    const names = [...(facts.notChecked?.[0]?.names ?? []), ...(unpacked.unread ?? [])];
    const dated = { ...redate(facts, unpacked.content, found), ...listUnreadFiles(names) };
    return { ...about, facts: dated, opened, isolation };
  } catch (error) {
    signal.throwIfAborted();
    return {
      ...about,
      facts: { ...facts, findings: [...facts.findings, await explainUnopened(error, found)] },
    };
  }
}

/** The finding for a backup that is damaged or not fully readable. Rethrows any other error. */
export async function explainUnopened(
  error: unknown,
  found: FoundBackup | null,
): Promise<BackupFinding> {
  if (
    !(error instanceof FiredrillError) ||
    (error.code !== "SNAPSHOT_INVALID" && error.code !== "BACKUP_UNREACHABLE")
  )
    throw error;
  if (error.code === "BACKUP_UNREACHABLE")
    return finding("whole", "unknown", errorSummary(error), error.advice ?? null);
  try {
    if (found !== null) await requireWholeFile(found);
  } catch (partial) {
    return explainUnopened(partial, null);
  }
  return finding("whole", "no", errorSummary(error), error.advice ?? null);
}

interface Located {
  readonly from: string;
  /** Null for an address that only the fetch command understands. */
  readonly choice: Choice | null;
  /** Returns a local path, or the address to pass to the fetch command. */
  readonly fetch: () => Promise<string>;
}

async function locate(request: BackupRequest, signal: AbortSignal): Promise<Located> {
  const { kind, env, folder, database, volume } = request;
  const opensAnything = request.fetch !== undefined;
  if (volume !== undefined && volumePlace(request.from) !== null) {
    const { choice, file } = await fetchFromVolume(
      request.from,
      { ...volume, env, folder, opensAnything },
      signal,
    );
    return { from: request.from, choice, fetch: async () => file };
  }
  const listing = await listIfKnown(request.from, request, signal);
  if (listing === null)
    return { from: request.from, choice: null, fetch: async () => request.from };
  const { from, files, peek } = listing;
  const copies = keepOneCopy(
    join(folder, "copy"),
    (backup, into) => fetchBackup(backup, into, env, signal),
    signal,
  );
  const choice = await chooseBackup(
    files,
    { from, kind, database, opensAnything, peek, readTime: copies.readTime },
    signal,
  );
  if (choice === undefined) throw unrecognizedPlaceError(from, files, kind);
  const { backup } = choice.chosen;
  return {
    from,
    choice,
    fetch: async () => (opensAnything && backup.sizeBytes > 0 ? backup.file : copies.fetch(backup)),
  };
}

/**
 * Null for a location that is left to the fetch command, which may have a protocol, credentials or
 * a server that Firedrill lacks.
 */
async function listIfKnown(
  from: string,
  { env, fetch }: Pick<BackupRequest, "env" | "fetch">,
  signal: AbortSignal,
): Promise<Listing | null> {
  if (fetch === undefined) return listPlace(from, env, signal);
  // Commands for gs:// and az:// get the address as written: they may expand a wildcard, or read
  // the account from it.
  if (bucketPlace(from)?.scheme !== "s3")
    return existsSync(from) ? listPlace(from, env, signal) : null;
  return listPlace(from, env, signal).catch((error: unknown) => {
    if (error instanceof FiredrillError && error.code === "BACKUP_UNREACHABLE") return null;
    throw error;
  });
}

/**
 * An address that ends like a file name is a specific backup; for any other, the command chooses.
 */
function describeAddress(from: string): ChoiceFacts {
  const at = parseNameTime(posix.basename(from), wallNow());
  return {
    source: from,
    picked: /\/[^/]*[^/]\/[^/]+\.\w+$/.test(from) && !/[*?]/.test(from) ? "named" : "newest",
    dataAt: at?.toISOString() ?? null,
    datedBy: at === null ? "file" : "name",
    seriesAt: [],
    findings: [
      finding(
        "right",
        "yes",
        say`Firedrill passed the backup location "${from}" to the fetch command`,
      ),
    ],
  };
}

/**
 * A fetch command's output, or an archive's entry, may hold a time that the stored file's first
 * bytes didn't show.
 */
function redate(facts: ChoiceFacts, content: Content, backup: FoundBackup | null): ChoiceFacts {
  const outside =
    facts.dataAt !== null && facts.datedBy === "name"
      ? ({ at: new Date(facts.dataAt), datedBy: "name" } as const)
      : null;
  const inside = dateFromContent(content, outside);
  if (inside === null) return facts;
  return {
    ...facts,
    dataAt: dataTime({
      ...inside,
      backup: { takenAt: backup?.takenAt ?? wallNow() },
    }).toISOString(),
    datedBy: "content",
  };
}

/**
 * A file of another or an unknown format is reported as unreadable, not as broken. It counts as
 * broken only if its name claims the wanted kind, and it may be a failed job's output.
 */
function backupFormat(
  { content }: Unpacked,
  source: string,
  kind: BackupKind,
): NonNullable<ObtainedBackup["opened"]>["format"] {
  if (isForeign(content, kind)) throw wrongKindError(content, source);
  if (content.kind === "snapshot") return "snapshot";
  if (content.kind === "dump") return content.format;
  const name = posix.basename(source);
  if (content.kind === "binary" && !OWN_NAME[kind].test(name))
    throw wrongKindError(content, source);
  return "unknown";
}

/** Other programs use ".dump", ".backup" and ".db" too, so those endings claim nothing. */
const OWN_NAME: Readonly<Record<BackupKind, RegExp>> = {
  etcd: /etcd|snap/i,
  dump: /postgres|(?<![a-z])pg|\.p?sql\b/i,
};

const DETECTED_BYTES = 1024 ** 2;

/**
 * The kind of the newest backup at an address, by content or else by name. Defaults to "etcd",
 * whose rehearsal then reports what is wrong.
 */
export async function detectBackupKind(
  address: string,
  { env, fetch }: Pick<BackupRequest, "env" | "fetch">,
  signal: AbortSignal,
): Promise<BackupKind> {
  if (volumePlace(address) !== null) return "etcd";
  let file = address;
  const listing = await listIfKnown(address, { env, fetch }, signal);
  if (listing !== null) {
    const { from, files, peek } = listing;
    const search = { from, peek, opensAnything: fetch !== undefined, readTime: async () => null };
    const etcd = (await chooseBackup(files, { ...search, kind: "etcd" }, signal))?.chosen;
    const dump = (await chooseBackup(files, { ...search, kind: "dump" }, signal))?.chosen;
    if (etcd?.backup.file !== dump?.backup.file)
      return dump !== undefined && (etcd === undefined || dump.at > etcd.at) ? "dump" : "etcd";
    if (etcd === undefined) return "etcd";
    const shown = etcd.content.kind === "mysql" ? "dump" : backupKind(etcd.content);
    if (shown !== null) return shown;
    file = etcd.backup.file;
    const { archive } = etcd.content;
    if (archive !== undefined && fetch === undefined && existsSync(file))
      // The rehearsal reads a damaged archive again, and records why it can't be unpacked.
      return (await orUnknown(findKindInArchive(file, archive, signal))) ?? "etcd";
  }
  const fetched = fetch === undefined ? null : await detectFetched(fetch, file, signal);
  return fetched ?? guessKindFromName(file);
}

function guessKindFromName(file: string): BackupKind {
  return BACKUP_NAME.dump.test(file) && !/etcd/i.test(posix.basename(file)) ? "dump" : "etcd";
}

async function detectFetched(
  command: string,
  backup: string,
  signal: AbortSignal,
): Promise<BackupKind | null> {
  const folder = await mkdtemp(join(tmpdir(), "firedrill-fetch-"));
  try {
    const { file } = await runFetchCommand(
      { command, backup, folder, maxBytes: DETECTED_BYTES },
      signal,
    );
    return backupKind(
      await detectContent({ file, sizeBytes: (await stat(file)).size }, peekFile(file), signal),
    );
  } catch (error) {
    // The rehearsal runs the command again, and records its failure.
    if (error instanceof FiredrillError && error.code === "BACKUP_UNREACHABLE") return null;
    throw error;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
