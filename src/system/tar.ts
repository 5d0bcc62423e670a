// Writes and reads tar archives. Sole importer of tar.
import { createSync, entries, WriteEntry } from "tar";

export interface EntryPiece {
  readonly name: string;
  readonly bytes: Buffer;
  /** An entry's first piece is long enough to detect its format, or is the entire entry. */
  readonly isFirst: boolean;
}

const BLOCK_BYTES = 512;

export function beginsLikeTar(head: Buffer): boolean {
  return head.toString("latin1", 257, 262) === "ustar";
}

/**
 * Streams an archive's files without writing to their paths. Throws if the archive is damaged or
 * truncated.
 */
export async function* tarPieces(
  source: AsyncIterable<Buffer> | Iterable<Buffer>,
): AsyncGenerator<EntryPiece, void, void> {
  for await (const entry of entries(source, { strict: true })) {
    const name = entry.path;
    let head: Buffer | null = Buffer.alloc(0);
    if (entry.size === 0 && entry.type === "File") yield { name, bytes: head, isFirst: true };
    for await (const chunk of entry.body) {
      const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
      if (head === null) yield { name, bytes, isFirst: false };
      else {
        head = Buffer.concat([head, bytes]);
        if (head.length < Math.min(BLOCK_BYTES, entry.size)) continue;
        yield { name, bytes: head, isFirst: true };
        head = null;
      }
    }
  }
}

/**
 * Packs `names` from the folder `cwd` under `prefix`, gzipped and without machine-specific
 * metadata.
 */
export function createTarball(
  options: {
    readonly file: string;
    readonly cwd: string;
    readonly prefix: string;
    readonly mtime: Date;
  },
  names: readonly string[],
): void {
  createSync(
    {
      ...options,
      portable: true,
      noDirRecurse: true,
      strict: true,
      gzip: { level: 9 },
    },
    [...names],
  );
}

/**
 * Packs files in memory, gzipped and readable only by their owner, for content that must not touch
 * a disk on its way.
 */
export function packPrivately(files: ReadonlyMap<string, Buffer>, mtime: Date): Buffer {
  const owner = { mode: 0o600, uid: 0, gid: 0 };
  const packed = [...files].map(
    ([path, bytes]) => new WriteEntry({ path, mtime, ...owner }, bytes),
  );
  return Buffer.concat([...createSync({ gzip: true, strict: true }, packed)]);
}
