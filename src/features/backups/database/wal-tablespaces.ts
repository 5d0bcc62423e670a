// Finds CREATE TABLESPACE in the WAL before a server without a sandbox replays it. The layout
// follows xlog_internal.h and xlogrecord.h.
import { closeSync, openSync, readSync, statSync } from "node:fs";
import { endianness } from "node:os";

const PAGE_HEADER_BYTES = 24;
const SEGMENT_HEADER_BYTES = 40;
const PAGE_SIZE_AT = 36;
const RECORD_HEADER_BYTES = 24;
const [INFO_AT, MANAGER_AT] = [16, 17];
const TABLESPACE_MANAGER = 5;
/** Header, the two optional ids, the data's length, the tablespace's id and a path of MAXPGPATH. */
const MAX_RECORD_BYTES = 1088;
/**
 * The bytes after the header, in latin1: origin, top-level transaction, short or long length, id,
 * and an absolute path.
 */
const CREATE_DATA = /^(?:\xfd.{2})?(?:\xfc.{4})?(?:\xff.|\xfe.{4}).{4}(\/[^\0]*)/s;

/**
 * Returns a function that takes segments in replay order and returns the first tablespace path that
 * one creates. It tries every aligned position instead of following the records, so damage can
 * cause a false positive but never a false negative.
 */
export function tablespaceFinder(): (segment: string) => string | null {
  // A record can span pages and segments.
  let carried = Buffer.alloc(0);
  return (segment) => {
    if (!statSync(segment).isFile()) return null;
    const fd = openSync(segment, "r");
    try {
      const head = Buffer.alloc(SEGMENT_HEADER_BYTES);
      readSync(fd, head, 0, head.length, 0);
      const pageBytes =
        endianness() === "LE" ? head.readUInt32LE(PAGE_SIZE_AT) : head.readUInt32BE(PAGE_SIZE_AT);
      // The server won't replay a file with an impossible page size.
      if (pageBytes < 1024 || pageBytes > 65_536) return null;
      const page = Buffer.alloc(pageBytes);
      for (let at = 0; readSync(fd, page, 0, pageBytes, at) === pageBytes; at += pageBytes) {
        const bytes = Buffer.concat([
          carried,
          page.subarray(at === 0 ? SEGMENT_HEADER_BYTES : PAGE_HEADER_BYTES),
        ]);
        carried = bytes.subarray(-MAX_RECORD_BYTES);
        const path = findCreate(bytes);
        if (path !== null) return path;
      }
      return null;
    } finally {
      closeSync(fd);
    }
  };
}

function findCreate(bytes: Buffer): string | null {
  for (let at = 0; at + RECORD_HEADER_BYTES < bytes.length; at += 8) {
    if (bytes[at + MANAGER_AT] !== TABLESPACE_MANAGER || bytes.readUInt8(at + INFO_AT) > 0x0f)
      continue;
    const length = endianness() === "LE" ? bytes.readUInt32LE(at) : bytes.readUInt32BE(at);
    if (length > MAX_RECORD_BYTES || at + length > bytes.length) continue;
    const path = CREATE_DATA.exec(
      bytes.toString("latin1", at + RECORD_HEADER_BYTES, at + length),
    )?.[1];
    if (path !== undefined) return Buffer.from(path, "latin1").toString("utf8");
  }
  return null;
}
