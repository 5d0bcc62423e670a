// How far the history in etcd's database file goes, and up to where it is compacted. The file is bbolt's: pages of a fixed size, branches and leaves of a B+tree,
// in the machine's byte order. Small buckets lie inside the leaf that names them.
// Source: go.etcd.io/bbolt page.go, bucket.go and db.go; etcd server/mvcc/kvstore.go.
import { type FileHandle, open } from "node:fs/promises";
import { errorOf, FiredrillError } from "../../core/errors.ts";
import { type Message, say } from "../../text/say.ts";

const MAGIC = 0xed0cdaed;
const PAGE_HEADER = 16;
const ELEMENT = 16;
const BRANCH = 0x01;
const LEAF = 0x02;
/** A meta page without its header: magic, version, page size, flags, root bucket (page, sequence), free list, high water, transaction. */
const META_BYTES = 56;
const BUCKET_HEADER = 16;
const SMALLEST_PAGE = 512;

/** A tree of pages is as deep as its size has digits: deeper ones lead in a circle. */
const DEEPEST = 64;

/** As much of a file as tells whether it is a database. */
export const DATABASE_HEAD_BYTES: number = PAGE_HEADER + 4;

export function beginsLikeDatabase(head: Buffer): boolean {
  return head.length >= DATABASE_HEAD_BYTES && head.readUInt32LE(PAGE_HEADER) === MAGIC;
}

/** The least size of a whole database that begins like this: page size times high water. */
export function declaredBytes(head: Buffer): number {
  if (head.length < PAGE_HEADER + META_BYTES) return Number.POSITIVE_INFINITY;
  return head.readUInt32LE(PAGE_HEADER + 8) * Number(head.readBigUInt64LE(PAGE_HEADER + 40));
}

/** A stretch of the file. */
interface Stretch {
  readonly at: number;
  readonly bytes: Buffer;
}

/** Eight bytes of revision, "_", eight bytes of number within it, and a "t" behind that of a deletion: mvcc/revision.go. */
const REVISION_BYTES = 17;

/** What a database tells of its history. */
export interface DatabaseRevisions {
  /** Where a member that serves it stands: the newest record's revision, or the compacted one when that is higher. */
  readonly revision: number;
  /** Everything before it is gone; null when it was never compacted. */
  readonly compacted: number | null;
}

/** Reads how far the history in a database file or a snapshot goes. */
export async function readRevisions(file: string): Promise<DatabaseRevisions> {
  await using handle = await open(file, "r");
  const pages = await openPages(handle, file);
  const records = await pages.bucket("key");
  const newest = records === null ? null : await pages.lastKey(records);
  const found = await compactedIn(pages, file);
  const compacted = found === null ? null : Number(found.bytes.readBigUInt64BE(0));
  // A store begins at revision 1.
  const revision = newest === null ? 1 : Number(newest.readBigUInt64BE(0));
  return { revision: Math.max(revision, compacted ?? 0), compacted };
}

/**
 * Makes a database that is not in use say that everything before `revision` is compacted. etcd goes on counting from there: when it loads a database
 * whose newest record is older than that, its revision is the compacted one (`restore` in kvstore.go, since 3.0). False when the database has never been
 * compacted, and has no such place.
 */
export async function setCompactedRevision(file: string, revision: number): Promise<boolean> {
  await using handle = await open(file, "r+");
  const found = await compactedIn(await openPages(handle, file), file);
  if (found === null) return false;
  const value = Buffer.alloc(8);
  value.writeBigUInt64BE(BigInt(revision));
  await handle.write(value, 0, value.length, found.at);
  await handle.sync();
  return true;
}

/** Opens a database that is not in use, to look values up. */
export async function openDatabase(file: string): Promise<Pick<Pages, "bucket" | "find" | "records"> & AsyncDisposable> {
  const handle = await open(file, "r");
  try {
    return { ...(await openPages(handle, file)), [Symbol.asyncDispose]: () => handle.close() };
  } catch (error) {
    await handle.close();
    throw error;
  }
}

async function compactedIn(pages: Pages, file: string): Promise<Stretch | null> {
  const meta = await pages.bucket("meta");
  const found = meta === null ? null : await pages.find(meta, "finishedCompactRev");
  if (found !== null && (found.bytes.length !== REVISION_BYTES || found.bytes.toString("latin1", 8, 9) !== "_"))
    throw broken(file, say`its compacted revision is written in an unknown form`);
  return found;
}

/** A page by its place in the file, or inside the leaf that names its bucket. */
type PageAt = number | Stretch;

type Order = "ascending" | "descending";

interface Pages {
  /** The first page of a bucket; null when there is none of that name. */
  readonly bucket: (name: string) => Promise<PageAt | null>;
  /** The value under a key in the tree below a page. */
  readonly find: (from: PageAt, key: string) => Promise<Stretch | null>;
  /** The last key in the tree below a page. */
  readonly lastKey: (from: PageAt) => Promise<Buffer | null>;
  /** Everything in the tree below a page, a page at a time. */
  readonly records: (from: PageAt, order?: Order) => AsyncGenerator<DatabaseRecord>;
}

export interface DatabaseRecord {
  readonly key: Buffer;
  readonly value: Buffer;
}

async function openPages(handle: FileHandle, file: string): Promise<Pages> {
  const { size } = await handle.stat();
  const read = async (at: number, length: number): Promise<Stretch> => {
    // What a damaged page says of its length can be more than there is memory.
    if (at + length > size) throw broken(file, say`a page at byte ${at} goes beyond its end`);
    const bytes = Buffer.alloc(length);
    const { bytesRead } = await handle.read(bytes, 0, length, at);
    if (bytesRead < length) throw broken(file, say`it ends at byte ${at + bytesRead}, within a page`);
    return { at, bytes };
  };
  const metaAt = async (at: number): Promise<Buffer | null> => {
    const { bytes } = await read(at + PAGE_HEADER, META_BYTES);
    return bytes.readUInt32LE(0) === MAGIC ? bytes : null;
  };
  const first = await metaAt(0);
  if (first === null) throw broken(file, say`it does not begin like one`);
  const pageBytes = first.readUInt32LE(8);
  if (pageBytes < SMALLEST_PAGE) throw broken(file, say`its pages have ${pageBytes} bytes`);
  const second = await metaAt(pageBytes);
  // Written in turn: the one with the higher transaction is the newer.
  const meta = second !== null && second.readBigUInt64LE(48) > first.readBigUInt64LE(48) ? second : first;
  const at = (page: bigint): number => Number(page) * pageBytes;

  const load = async (page: PageAt): Promise<Stretch> => {
    if (typeof page !== "number") return page;
    const { bytes: header } = await read(page, PAGE_HEADER);
    return read(page, (header.readUInt32LE(12) + 1) * pageBytes);
  };
  const loadTree = async (from: PageAt): Promise<TreePage> => {
    const page = await load(from);
    const kind = page.bytes.readUInt16LE(8);
    if (kind !== LEAF && kind !== BRANCH) throw broken(file, say`the page at byte ${page.at} is of kind ${kind}`);
    const elements = Array.from({ length: page.bytes.readUInt16LE(10) }, (_, index) => PAGE_HEADER + index * ELEMENT);
    return { ...page, isLeaf: kind === LEAF, elements };
  };
  const childAt = ({ bytes }: Stretch, element: number): number => at(bytes.readBigUInt64LE(element + 8));
  /** The leaf that is reached by taking, in every branch, the child that `choose` picks. */
  const leafBelow = async (from: PageAt, choose: (page: TreePage) => number | undefined): Promise<TreePage> => {
    let page = await loadTree(from);
    for (let depth = 0; depth < DEEPEST; depth++) {
      if (page.isLeaf) return page;
      page = await loadTree(childAt(page, choose(page) ?? PAGE_HEADER));
    }
    throw broken(file, say`its pages lead in a circle`);
  };
  async function* records(from: PageAt, order: Order, depth = 0): AsyncGenerator<DatabaseRecord> {
    if (depth > DEEPEST) throw broken(file, say`its pages lead in a circle`);
    const page = await loadTree(from);
    for (const element of order === "ascending" ? page.elements : page.elements.toReversed()) {
      if (page.isLeaf) yield { key: keyAt(page.bytes, element, 4), value: valueAt(page.bytes, element) };
      else yield* records(childAt(page, element), order, depth + 1);
    }
  }
  const find: Pages["find"] = async (from, key) => {
    const wanted = Buffer.from(key);
    const leaf = await leafBelow(from, ({ bytes, elements }) => elements.findLast((each) => wanted.compare(keyAt(bytes, each, 0)) >= 0));
    const element = leaf.elements.find((each) => wanted.equals(keyAt(leaf.bytes, each, 4)));
    if (element === undefined) return null;
    const bytes = valueAt(leaf.bytes, element);
    return { at: leaf.at + bytes.byteOffset - leaf.bytes.byteOffset, bytes };
  };
  return {
    find,
    records: (from, order = "ascending") => records(from, order),
    lastKey: async (from) => {
      const leaf = await leafBelow(from, ({ elements }) => elements.at(-1));
      const last = leaf.elements.at(-1);
      return last === undefined ? null : keyAt(leaf.bytes, last, 4);
    },
    bucket: async (name) => {
      const value = await find(at(meta.readBigUInt64LE(16)), name);
      if (value === null) return null;
      // A bucket's value names its first page, or holds it when that is 0.
      const first = value.bytes.readBigUInt64LE(0);
      return first === 0n ? { at: value.at + BUCKET_HEADER, bytes: value.bytes.subarray(BUCKET_HEADER) } : at(first);
    },
  };
}

interface TreePage extends Stretch {
  readonly isLeaf: boolean;
  /** Where its elements are in it. */
  readonly elements: readonly number[];
}

/** Elements of branches begin with where their key is, those of leaves with four bytes of flags. */
function keyAt(bytes: Buffer, element: number, skip: 0 | 4): Buffer {
  const start = element + bytes.readUInt32LE(element + skip);
  return bytes.subarray(start, start + bytes.readUInt32LE(element + skip + 4));
}

function valueAt(leaf: Buffer, element: number): Buffer {
  const start = element + leaf.readUInt32LE(element + 4) + leaf.readUInt32LE(element + 8);
  return leaf.subarray(start, start + leaf.readUInt32LE(element + 12));
}

function broken(file: string, why: Message): FiredrillError {
  return errorOf(
    "SNAPSHOT_INVALID",
    say`"${file}" is not a database of etcd: ${why}`,
    say`verify the snapshot first: the drill etcd-snapshot does`,
  );
}
