// Identifies a file's content by its first bytes, cheaply enough for many files, even in a bucket.
import { createReadStream } from "node:fs";
import { constants, gunzipSync } from "node:zlib";
import { beginsLikeDatabase } from "../../clients/etcd/database.ts";
import { errorSummary, errorText, FiredrillError } from "../../core/errors.ts";
import { detectOtherFormat } from "../../operations/etcd/backup.ts";
import { detectPacking, unpackHead } from "../../system/sandbox/unpack.ts";
import { beginsLikeTar, type EntryPiece, tarPieces } from "../../system/tar.ts";
import { say, type Text } from "../../text/say.ts";
import { DUMP_PART, type DumpFormat, leadingText, readDumpHeader } from "./dump-header.ts";
import type { BackupKind, FoundBackup } from "./found.ts";

export type Content = {
  readonly archive?: "tar" | "zip";
  /** From a dump's header. */
  readonly at?: Date;
  /** Modification time of the inner file, from gzip's header. */
  readonly packedAt?: Date;
} & (
  | { readonly kind: "snapshot" }
  | { readonly kind: "dump"; readonly format: DumpFormat; readonly database: string | null }
  /** May hold a backup, but Firedrill can't read it. */
  | { readonly kind: "opaque"; readonly why: Text; readonly advice?: Text | undefined }
  /**
   * sqlite, mysql: other programs' backups. other: text, nothing, or an archive of other things.
   * binary: bytes of no known format.
   */
  | { readonly kind: "sqlite" | "mysql" | "other" | "binary" }
);

/** Reads the start of a file. */
export type Peek = (sizeBytes: number) => Promise<Buffer>;

const PLAIN_BYTES = 4096;
/** zstd outputs nothing until it has a full block of up to 128 KiB. */
const BLOCK_BYTES = 256 * 1024;
/** Room for a cluster's certificates and manifests in front of its snapshot. */
const ARCHIVE_BYTES = 1024 ** 2;
const UNPACKED_BYTES = 8 * ARCHIVE_BYTES;

const WRAPPERS = String.raw`(\.(gz|zip|zstd?|xz|bz2|lz4|enc|gpg|pgp|age|aes))*$`;
/** File names that indicate a backup. */
export const BACKUP_NAME: Readonly<Record<BackupKind, RegExp>> = {
  etcd: new RegExp(String.raw`\.(db|snap|snapshot)${WRAPPERS}`, "i"),
  dump: new RegExp(String.raw`\.(p?sql|pgsql|dump|dmp|pgdump|backup)${WRAPPERS}`, "i"),
};
/** Raw ciphertext has no signature, so only the name shows it. */
const ENCRYPTED_NAME = /\.(enc|encrypted|aes|kms|crypt|gpg|pgp)$/i;

/** Every copy of PostgreSQL's data folder has this file, which backup programs may compress. */
export const CONTROL_FILE: RegExp = /\/global\/pg_control(?:\.\w+)?$/;

export function backupKind({ kind }: Content): BackupKind | null {
  if (kind === "snapshot") return "etcd";
  return kind === "dump" ? "dump" : null;
}

export async function detectContent(
  found: Pick<FoundBackup, "file" | "sizeBytes">,
  peek: Peek,
  signal: AbortSignal,
): Promise<Content> {
  const { file, sizeBytes } = found;
  if (sizeBytes === 0) return { kind: "other" };
  if (CONTROL_FILE.test(file))
    return {
      kind: "opaque",
      why: say`"${file.replace(CONTROL_FILE, "")}" is a PostgreSQL base backup or data folder`,
      advice: say`rehearse it with command://PROGRAM, where your program copies it into the folder PGDATA`,
    };
  try {
    const first = await peek(PLAIN_BYTES);
    const packing = detectPacking(first);
    const unpack = async (bytes: number, maxBytes: number): Promise<Buffer> => {
      const head = first.length >= sizeBytes ? first : await peek(bytes);
      return packing === null
        ? head
        : firstBytes(ignoreTruncation(unpackHead(file, head, packing, signal)), maxBytes);
    };
    const isSettled = packing === null && readDumpHeader(first)?.format !== "dumpall";
    const inner = isSettled ? first : await unpack(BLOCK_BYTES, BLOCK_BYTES);
    const dated = packing === "gzip" &&
      first.length >= 8 &&
      first.readUInt32LE(4) > 0 && { packedAt: new Date(first.readUInt32LE(4) * 1000) };
    if (packing === "zip") {
      const content = entryContent({ name: file, bytes: inner });
      return { ...(backupKind(content) === null ? unknownArchive(file) : content), archive: "zip" };
    }
    if (!beginsLikeTar(inner)) return { ...dated, ...plainContent(file, inner) };
    const tar = await unpack(ARCHIVE_BYTES, UNPACKED_BYTES);
    return {
      ...dated,
      ...(await tarContent(file, tar, sizeBytes > ARCHIVE_BYTES || tar.length >= UNPACKED_BYTES)),
      archive: "tar",
    };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof FiredrillError)
      return { kind: "opaque", why: errorSummary(error), advice: error.advice };
    return { kind: "opaque", why: say`"${file}" cannot be read: ${errorText(error)}` };
  }
}

async function tarContent(file: string, head: Buffer, goesOn: boolean): Promise<Content> {
  let fallback: Content = goesOn ? unknownArchive(file) : { kind: "other" };
  for await (const piece of ignoreTruncation(tarPieces([head]))) {
    if (!piece.isFirst) continue;
    const content = entryContent(piece);
    if (DUMP_PART.test(piece.name)) fallback = asDirectory(content);
    else if (startsBackup("etcd", piece) || startsBackup("dump", piece)) {
      if (content.kind === "snapshot" || (content.kind === "dump" && content.format !== "dumpall"))
        return content;
      if (fallback.kind !== "dump")
        fallback = content.kind === "dump" ? content : unknownArchive(file);
    }
    if (fallback.kind === "dump" && fallback.at !== undefined) break;
  }
  return fallback;
}

/** A directory dump, with the details from its toc.dat. */
export function asDirectory(toc: Content): Content {
  return toc.kind === "dump"
    ? { ...toc, format: "directory" }
    : { kind: "dump", format: "directory", database: null };
}

function unknownArchive(file: string): Content {
  return { kind: "opaque", why: say`no backup was found at the start of the archive "${file}"` };
}

/** Identifies an archive's entry. Applications often compress the dump before they archive it. */
export function entryContent({ name, bytes }: Pick<EntryPiece, "name" | "bytes">): Content {
  const inner = detectPacking(bytes) === "gzip" ? plainContent(name, gunzipStart(bytes)) : null;
  const isKnown = inner !== null && ["snapshot", "dump", "mysql", "sqlite"].includes(inner.kind);
  return isKnown ? inner : plainContent(name, bytes);
}

/** Unpacks what the start of a gzip file holds; nothing if that is damaged. */
function gunzipStart(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes.subarray(0, PLAIN_BYTES), { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return Buffer.alloc(0);
  }
}

/** Signatures decide before text, because a container may hold a dump's first lines unchanged. */
function plainContent(file: string, head: Buffer): Content {
  if (beginsLikeDatabase(head)) return { kind: "snapshot" };
  const start = head.toString("latin1", 0, PLAIN_BYTES);
  if (start.startsWith("SQLite format")) return { kind: "sqlite" };
  const format = detectPacking(head) === null ? detectOtherFormat(head) : say`compressed twice`;
  if (format !== undefined) return { kind: "opaque", why: say`"${file}" is ${format}{@format}` };
  const dump = readDumpHeader(head);
  if (dump !== null)
    return {
      kind: "dump",
      format: dump.format,
      database: dump.database,
      ...(dump.at !== null && { at: dump.at }),
    };
  if (/^-- (MySQL|MariaDB) dump/m.test(leadingText(start))) return { kind: "mysql" };
  if (head.length > 0 && ENCRYPTED_NAME.test(file))
    return { kind: "opaque", why: say`"${file}" looks encrypted` };
  return { kind: head.subarray(0, PLAIN_BYTES).some((byte) => byte < 7) ? "binary" : "other" };
}

/**
 * Whether this piece starts an archive's backup, intact or not. `member` is a copy of etcd's data
 * folder, and `._` files are macOS metadata.
 */
export function startsBackup(kind: BackupKind, { name, bytes, isFirst }: EntryPiece): boolean {
  if (!isFirst || /(^|\/)(member\/|\._)/.test(name)) return false;
  const content = entryContent({ name, bytes });
  return (
    backupKind(content) === kind || (!isForeign(content, kind) && BACKUP_NAME[kind].test(name))
  );
}

/** Whether the content is known to be something else, regardless of its name. */
export function isForeign(content: Content, kind: BackupKind): boolean {
  return (
    content.kind === "sqlite" || content.kind === "mysql" || (backupKind(content) ?? kind) !== kind
  );
}

export function peekFile(file: string): Peek {
  return (sizeBytes) => firstBytes(createReadStream(file, { end: sizeBytes - 1 }), sizeBytes);
}

/** Reads until it has at least `sizeBytes`. */
export async function firstBytes(
  source: AsyncIterable<Uint8Array>,
  sizeBytes: number,
): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  let readBytes = 0;
  for await (const piece of source) {
    pieces.push(piece);
    readBytes += piece.length;
    if (readBytes >= sizeBytes) break;
  }
  return Buffer.concat(pieces);
}

/** Ignores the errors from reading a truncated prefix of a file, but not a missing program. */
async function* ignoreTruncation<T>(
  source: AsyncIterable<T> | Iterable<T>,
): AsyncGenerator<T, void, void> {
  try {
    yield* source;
  } catch (error) {
    if (error instanceof FiredrillError) throw error;
  }
}
