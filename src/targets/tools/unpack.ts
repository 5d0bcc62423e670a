// What backup jobs pack snapshots with. The first bytes decide which it is: a file's name says what somebody hoped for.
import { createReadStream } from "node:fs";
import { open } from "node:fs/promises";
import type { Transform } from "node:stream";
import { pipeline } from "node:stream";
import * as zlib from "node:zlib";
import { errorOf, FiredrillError } from "../../core/errors.ts";
import type { Packing } from "../../core/operations/snapshots.ts";
import { type Message, say } from "../../text/say.ts";

/** How a file that begins with these bytes is packed; null when it is not, or in a way that is not read here. */
export function packingOf(head: Buffer): Packing | null {
  if (head.length < 4) return null;
  if (head.readUInt16BE(0) === 0x1f8b) return "gzip";
  const magic = head.readUInt32LE(0);
  if (magic === LOCAL_FILE || magic === END_OF_ZIP) return "zip";
  return magic === 0xfd2fb528 ? "zstd" : null;
}

/** The content of a packed file, piece by piece. Throws SNAPSHOT_INVALID for one that holds several files, or that this Node cannot unpack. */
export async function openPacked(file: string, packing: Packing, signal: AbortSignal): Promise<AsyncIterable<Buffer>> {
  if (packing === "zip") return openZip(file, signal);
  return through(file, 0, packing === "gzip" ? zlib.createGunzip({ chunkSize: CHUNK_BYTES }) : zstd(file), signal);
}

const CHUNK_BYTES = 256 * 1024;

function through(file: string, start: number, unpacker: Transform, signal: AbortSignal): AsyncIterable<Buffer> {
  // The callback only keeps a failure from being thrown twice: whoever reads gets it.
  return pipeline(createReadStream(file, { start, highWaterMark: CHUNK_BYTES, signal }), unpacker, () => undefined);
}

/** In node:zlib since 22.15; the types here are those of Node 20. */
function zstd(file: string): Transform {
  const create = (zlib as { readonly createZstdDecompress?: (options: { readonly chunkSize: number }) => Transform }).createZstdDecompress;
  if (create !== undefined) return create({ chunkSize: CHUNK_BYTES });
  throw errorOf(
    "SNAPSHOT_INVALID",
    say`"${file}" is compressed with zstd, which Node ${process.versions.node} cannot read`,
    say`unpack it with: zstd -d FILE, and name the result; or run Firedrill with Node 22.15 or newer`,
  );
}

const LOCAL_FILE = 0x04034b50;
const END_OF_ZIP = 0x06054b50;
const LOCAL_HEADER_BYTES = 30;
const END_BYTES = 22;
/** Behind the end of a zip there may be a comment of this length. */
const LONGEST_COMMENT = 0xffff;
const STORED = 0;
const DEFLATED = 8;
/** Bit 0 of an entry's flags: encrypted. */
const ENCRYPTED = 1;

/** A zip with one entry, as k3s writes it. Its size stands behind the data there, so the deflate stream says where it ends. */
async function openZip(file: string, signal: AbortSignal): Promise<AsyncIterable<Buffer>> {
  const refuse = (why: Message): FiredrillError =>
    errorOf("SNAPSHOT_INVALID", say`the zip file "${file}" ${why}`, say`unpack it, and name the snapshot that was in it`);
  await using handle = await open(file, "r");
  const { size } = await handle.stat();
  const read = async (at: number, length: number): Promise<Buffer> => {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, at);
    return buffer.subarray(0, bytesRead);
  };
  const tailBytes = Math.min(size, END_BYTES + LONGEST_COMMENT);
  const tail = await read(size - tailBytes, tailBytes);
  const end = tail.lastIndexOf(Buffer.from([0x50, 0x4b, 0x05, 0x06]));
  if (end < 0 || tail.length < end + END_BYTES) throw refuse(say`is cut short`);
  const entries = tail.readUInt16LE(end + 10);
  if (entries !== 1) throw refuse(say`holds ${entries} files, not one snapshot`);
  const header = await read(0, LOCAL_HEADER_BYTES);
  if (header.length < LOCAL_HEADER_BYTES || header.readUInt32LE(0) !== LOCAL_FILE) throw refuse(say`does not begin with its only file`);
  const method = header.readUInt16LE(8);
  if ((header.readUInt16LE(6) & ENCRYPTED) !== 0) throw refuse(say`is encrypted`);
  const start = LOCAL_HEADER_BYTES + header.readUInt16LE(26) + header.readUInt16LE(28);
  if (method === DEFLATED) return through(file, start, zlib.createInflateRaw({ chunkSize: CHUNK_BYTES }), signal);
  const stored = header.readUInt32LE(18);
  if (method !== STORED || stored === 0 || stored === 0xffffffff)
    throw refuse(say`is packed in a way that is not read here (method ${`${method}`})`);
  return createReadStream(file, { start, end: start + stored - 1, highWaterMark: CHUNK_BYTES, signal });
}
