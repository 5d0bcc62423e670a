// review.json and review.json.sig beside a run.
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Message, say } from "../../../../text/say.ts";
import { sha256 } from "../../../../util/digest.ts";
import { fsyncFolder, writeFileAtomic } from "../../../../util/files/atomic-file.ts";
import { parseJson } from "../../../../util/json.ts";
import {
  type Review,
  renderReview,
  reviewDigest,
  reviewRevision,
  reviewSchema,
} from "../../core/records/review.ts";

const REVIEW_FILE = "review.json";
const SIGNATURE_FILE = "review.json.sig";
/** Name prefix of a pending signature. The rest of the name is the digest of its review.json. */
const PENDING_PREFIX = ".review.json.sig.";
/**
 * Enough in practice for 200 findings in 200 revisions. Keeps a hostile file from crashing the
 * index.
 */
const MAX_BYTES = 4 * 1024 * 1024;
/** Other users may read reports. */
const MODE = 0o644;

export interface ReadReview {
  /** Null: not reviewed, or unreadable. */
  readonly review: Review | null;
  /** The bytes of review.json.sig; null when there is none. */
  readonly signature: Buffer | null;
  /**
   * A problem with the file or its revision chain, or null. Signatures are checked by
   * `verifyReview`.
   */
  readonly problem: Message | null;
}

/** Reads the review in a run's folder. Bad content never throws. */
export function readReview(dir: string): ReadReview {
  const file = join(dir, REVIEW_FILE);
  const signature = readBytes(join(dir, SIGNATURE_FILE));
  if (!existsSync(file))
    return {
      review: null,
      signature,
      problem: existsSync(join(dir, SIGNATURE_FILE))
        ? say`review.json is missing, although its signature exists`
        : null,
    };
  const bytes = readBytes(file);
  if (bytes === null)
    return {
      review: null,
      signature,
      problem: say`review.json cannot be read, or is larger than 4 MiB`,
    };
  const text = bytes.toString("utf8");
  const parsed = reviewSchema.safeParse(parseJson(text));
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const at = issue === undefined || issue.path.length === 0 ? "" : `${issue.path.join(".")}: `;
    return {
      review: null,
      signature,
      problem: say`review.json is not a valid review: ${issue === undefined ? say`not JSON` : `${at}${issue.message}`}`,
    };
  }
  const review = parsed.data;
  // Compare bytes, so that a byte order mark or invalid UTF-8 also counts as an edit.
  if (!Buffer.from(renderReview(review)).equals(bytes))
    return { review, signature, problem: say`review.json was edited: its formatting changed` };
  const chain = chainProblem(review);
  return { review, signature, problem: chain === null ? null : say`${REVIEW_FILE}: ${chain}` };
}

/** The first problem in the revision chain, or null. */
function chainProblem(review: Review): Message | null {
  let before: Review | null = null;
  for (let revision = 1; revision <= review.history.length + 1; revision++) {
    const { review: now } = reviewRevision(review, revision);
    if (now.revision !== revision)
      return say`revision ${revision} is wrongly numbered ${now.revision}`;
    if (now.previous !== reviewDigest(before))
      return say`the hash chain breaks between revision ${revision} and the previous revision`;
    const ids = now.findings.map(({ id }) => id);
    if (new Set(ids).size !== ids.length)
      return say`revision ${revision} has two findings with the same id`;
    const gone = before?.findings.find(
      ({ id, openedAt }) => !now.findings.some((one) => one.id === id && one.openedAt === openedAt),
    );
    if (gone !== undefined) return say`revision ${revision} lacks finding ${gone.id}`;
    before = now;
  }
  return null;
}

function readBytes(file: string): Buffer | null {
  try {
    return statSync(file).size > MAX_BYTES ? null : readFileSync(file);
  } catch {
    return null;
  }
}

/**
 * Writes a review and its signature. A full disk leaves both unchanged; after a power cut between
 * the two, `settleReview` completes the write.
 */
export function writeReview(dir: string, text: string, signature: Uint8Array | null): void {
  const waiting = join(dir, `${PENDING_PREFIX}${sha256(text)}`);
  if (signature !== null) writeFileAtomic(waiting, signature, MODE);
  writeFileAtomic(join(dir, REVIEW_FILE), text, MODE);
  if (signature !== null) renameSync(waiting, join(dir, SIGNATURE_FILE));
  fsyncFolder(dir);
}

/**
 * Renames a pending signature into place if its review.json was written, else deletes it. Call with
 * the lock held, before changing a review.
 */
export function settleReview(dir: string): void {
  for (const name of readdirSync(dir).filter((one) => one.startsWith(PENDING_PREFIX))) {
    const text = readBytes(join(dir, REVIEW_FILE));
    // The signature may belong to a review that can't be read right now.
    if (text === null && existsSync(join(dir, REVIEW_FILE))) return;
    if (text !== null && name === `${PENDING_PREFIX}${sha256(text)}`)
      renameSync(join(dir, name), join(dir, SIGNATURE_FILE));
    else rmSync(join(dir, name), { force: true });
  }
}
