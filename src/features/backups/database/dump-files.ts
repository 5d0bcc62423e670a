// Checks that a directory dump's files are complete, because pg_restore treats the end of a table's
// file as the end of its rows.
import { readdirSync } from "node:fs";
import { open } from "node:fs/promises";
import { extname, join } from "node:path";
import { readPart } from "../../../util/files/read-part.ts";

const END_BYTES = 4096;
/** Header and trailer. */
const MIN_GZIP_BYTES = 18;

const ENDS: Readonly<Record<string, (file: string) => Promise<boolean>>> = {
  ".dat": async (file) => /(\\\.|;|^)\n\n+$/.test((await readPart(file, -END_BYTES)).toString()),
  // zlib detects any other truncation, but reads a file without a header as plain text.
  ".gz": async (file) => (await readPart(file, MIN_GZIP_BYTES)).length === MIN_GZIP_BYTES,
  ".lz4": hasLz4End,
  ".zst": hasZstdEnd,
};

export async function areFilesComplete(folder: string): Promise<boolean> {
  for (const name of readdirSync(folder).filter((each) => /^\d+\.dat(\.\w+)?$/.test(each)))
    if ((await ENDS[extname(name)]?.(join(folder, name))) === false) return false;
  return true;
}

/** A frame ends with four zeros, and then its checksum if its flags announce one. */
async function hasLz4End(file: string): Promise<boolean> {
  const flags = (await readPart(file, 5))[4];
  if (flags === undefined) return false;
  return (await readPart(file, flags & 4 ? -8 : -4)).readUInt32LE(0) === 0;
}

/** Follows the block headers of RFC 8878 to the last one. pg_dump writes one frame. */
async function hasZstdEnd(file: string): Promise<boolean> {
  await using handle = await open(file);
  const { size } = await handle.stat();
  const readAt = async (at: number, bytes: number): Promise<number> =>
    (await handle.read(Buffer.alloc(bytes), 0, bytes, at)).buffer.readUIntLE(0, bytes);
  const flags = await readAt(4, 1);
  const isSingleSegment = (flags & 32) !== 0;
  const sizeBytes = flags >> 6 === 0 ? Number(isSingleSegment) : 2 ** (flags >> 6);
  for (let at = 5 + Number(!isSingleSegment) + ((2 ** (flags & 3)) >> 1) + sizeBytes; at < size;) {
    const block = await readAt(at, 3);
    const isRun = ((block >> 1) & 3) === 1;
    at += 3 + (isRun ? 1 : block >> 3);
    if (block & 1) return at <= size;
  }
  return false;
}
