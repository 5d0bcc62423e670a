// What a file holds, by its first bytes: cheap enough to ask of many files, also in a bucket.
import { createReadStream } from "node:fs";
import { errorText, errorWhat, FiredrillError } from "../../core/errors.ts";
import { say, type Text } from "../../text/say.ts";
import { otherFormatOf } from "../etcd/backup.ts";
import { beginsLikeDatabase } from "../etcd/database.ts";
import { beginsLikeTar, type EntryPiece, tarPieces } from "../tools/tar.ts";
import { packingOf, unpackHead } from "../tools/unpack.ts";
import type { FoundBackup } from "./found.ts";

/** "opaque": it may hold a snapshot, and its first bytes do not show that. "sqlite": another program's database. */
export type Content =
  | { readonly kind: "snapshot" | "sqlite" | "other"; readonly archive?: "tar" | "zip" }
  | { readonly kind: "opaque"; readonly archive?: "tar" | "zip"; readonly why: Text };

/** Reads the start of a file. */
export type Peek = (sizeBytes: number) => Promise<Buffer>;

const PLAIN_BYTES = 4096;
/** Room for a cluster's certificates and manifests in front of its snapshot. */
const PACKED_BYTES = 1024 ** 2;
const UNPACKED_BYTES = 8 * PACKED_BYTES;

/** A name that promises a snapshot. */
export const SNAPSHOT_NAME: RegExp = /\.(db|snap|snapshot)(\.(gz|zip|zstd?|xz|bz2|lz4|enc|gpg|pgp|age|aes))*$/i;
/** A raw cipher leaves no mark in the file. */
const ENCRYPTED_NAME = /\.(enc|encrypted|aes|kms|crypt|gpg|pgp)$/i;

export async function contentOf(
  { file, sizeBytes }: Pick<FoundBackup, "file" | "sizeBytes">,
  peek: Peek,
  signal: AbortSignal,
): Promise<Content> {
  if (sizeBytes === 0) return { kind: "other" };
  try {
    const first = await peek(PLAIN_BYTES);
    const packing = packingOf(first);
    if (packing === null && !beginsLikeTar(first)) return plainContent(file, first);
    const head = await peek(PACKED_BYTES);
    const inner = packing === null ? head : await firstBytes(untilError(unpackHead(file, head, packing)), UNPACKED_BYTES);
    const why = say`"${file}" is an archive that does not start with a snapshot`;
    if (packing === "zip")
      return beginsLikeDatabase(inner) ? { kind: "snapshot", archive: "zip" } : { kind: "opaque", archive: "zip", why };
    if (!beginsLikeTar(inner)) return plainContent(file, inner);
    let mayHoldOne = head.length < sizeBytes || inner.length >= UNPACKED_BYTES;
    for await (const piece of untilError(tarPieces([inner]))) {
      if (!startsSnapshot(piece)) continue;
      if (beginsLikeDatabase(piece.bytes)) return { kind: "snapshot", archive: "tar" };
      mayHoldOne = true;
    }
    return mayHoldOne ? { kind: "opaque", archive: "tar", why } : { kind: "other", archive: "tar" };
  } catch (error) {
    signal.throwIfAborted();
    return { kind: "opaque", why: error instanceof FiredrillError ? errorWhat(error) : say`"${file}" cannot be read: ${errorText(error)}` };
  }
}

function plainContent(file: string, head: Buffer): Content {
  if (beginsLikeDatabase(head)) return { kind: "snapshot" };
  if (head.toString("latin1", 0, 13) === "SQLite format") return { kind: "sqlite" };
  const format = packingOf(head) === null ? otherFormatOf(head) : say`compressed twice`;
  if (format !== undefined) return { kind: "opaque", why: say`"${file}" is ${format}{@format}` };
  return ENCRYPTED_NAME.test(file) ? { kind: "opaque", why: say`"${file}" looks encrypted` } : { kind: "other" };
}

/** Whether this piece starts an archive's snapshot, whole or not. `member` is a copy of etcd's data folder, and `._` files are macOS metadata. */
export function startsSnapshot({ name, bytes, isFirst }: EntryPiece): boolean {
  if (!isFirst || /(^|\/)(member\/|\._)/.test(name)) return false;
  const { kind } = plainContent(name, bytes);
  return kind === "snapshot" || (kind !== "sqlite" && SNAPSHOT_NAME.test(name));
}

export function peekFile(file: string): Peek {
  return (sizeBytes) => firstBytes(createReadStream(file, { end: sizeBytes - 1 }), sizeBytes);
}

/** Stops reading once it has that many. */
export async function firstBytes(source: AsyncIterable<Uint8Array>, sizeBytes: number): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  let readBytes = 0;
  for await (const piece of source) {
    pieces.push(piece);
    readBytes += piece.length;
    if (readBytes >= sizeBytes) break;
  }
  return Buffer.concat(pieces);
}

async function* untilError<T>(source: AsyncIterable<T> | Iterable<T>): AsyncGenerator<T, void, void> {
  try {
    yield* source;
  } catch {
    // The start of a file ends in the middle of something.
  }
}
