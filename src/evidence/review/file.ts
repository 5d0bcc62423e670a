// review.json and review.json.sig beside a run.
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { digestOfReview, type Review, renderReview, reviewAt, reviewSchema } from "../../core/records/review.ts";
import { type Message, say } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import { fsyncFolder, writeFileAtomic } from "../../util/files/atomic-file.ts";
import { parseJson } from "../../util/json.ts";

const REVIEW_FILE = "review.json";
const SIGNATURE_FILE = "review.json.sig";
/** A signature that waits for its review.json: the digest of that is the rest of its name. */
const WAITING = ".review.json.sig.";
/** Larger than 200 findings in 200 revisions ever need to be in practice; keeps a hostile file from taking the index down. */
const MAX_BYTES = 4 * 1024 * 1024;
/** Reports may be read by others than who ran the drill. */
const MODE = 0o644;

export interface ReadReview {
  /** Null: not reviewed, or unreadable. */
  readonly review: Review | null;
  /** The bytes of review.json.sig; null when there is none. */
  readonly signature: Buffer | null;
  /** What is wrong with the file or its chain of revisions; null when nothing is. Signatures are `verifyReview`'s. */
  readonly problem: Message | null;
}

/** The review of the run in a folder. Never throws for what is in the files. */
export function readReview(dir: string): ReadReview {
  const file = join(dir, REVIEW_FILE);
  const signature = bytesOf(join(dir, SIGNATURE_FILE));
  if (!existsSync(file))
    return { review: null, signature, problem: signature === null ? null : say`review.json is missing, although its signature is here` };
  const bytes = bytesOf(file);
  if (bytes === null) return { review: null, signature, problem: say`review.json cannot be read, or is larger than 4 MiB` };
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
  // A byte order mark and bytes that are not UTF-8 are no part of what we write, either.
  if (!Buffer.from(renderReview(review)).equals(bytes))
    return { review, signature, problem: say`review.json was edited: its layout changed` };
  const chain = chainProblem(review);
  return { review, signature, problem: chain === null ? null : say`${REVIEW_FILE}: ${chain}` };
}

/** What is wrong with the chain of revisions, naming the first that does not hold; null when nothing is. */
function chainProblem(review: Review): Message | null {
  let before: Review | null = null;
  for (let revision = 1; revision <= review.history.length + 1; revision++) {
    const { review: now } = reviewAt(review, revision);
    if (now.revision !== revision) return say`revision ${revision} calls itself ${now.revision}`;
    if (now.previous !== digestOfReview(before)) return say`revision ${revision} does not follow the one before it`;
    const ids = now.findings.map(({ id }) => id);
    if (new Set(ids).size !== ids.length) return say`revision ${revision} has two findings with the same id`;
    const gone = before?.findings.find(({ id, openedAt }) => !now.findings.some((one) => one.id === id && one.openedAt === openedAt));
    if (gone !== undefined) return say`revision ${revision} lacks finding ${gone.id}`;
    before = now;
  }
  return null;
}

function bytesOf(file: string): Buffer | null {
  try {
    return statSync(file).size > MAX_BYTES ? null : readFileSync(file);
  } catch {
    return null;
  }
}

/** Writes a review and its signature. A full disk leaves both as they were; after a power cut between the two `settleReview` finishes. */
export function writeReview(dir: string, text: string, signature: Uint8Array | null): void {
  const waiting = join(dir, `${WAITING}${sha256(text)}`);
  if (signature !== null) writeFileAtomic(waiting, signature, MODE);
  writeFileAtomic(join(dir, REVIEW_FILE), text, MODE);
  if (signature !== null) renameSync(waiting, join(dir, SIGNATURE_FILE));
  fsyncFolder(dir);
}

/** Gives a waiting signature its name when its review.json is there, and takes it away when it is not. Call before a review is changed, with the lock held. */
export function settleReview(dir: string): void {
  for (const name of readdirSync(dir).filter((one) => one.startsWith(WAITING))) {
    const text = bytesOf(join(dir, REVIEW_FILE));
    if (text !== null && name === `${WAITING}${sha256(text)}`) renameSync(join(dir, name), join(dir, SIGNATURE_FILE));
    else rmSync(join(dir, name), { force: true });
  }
}
