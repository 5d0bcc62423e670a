// A folder that another version sealed is never written again, because its signatures and reviews
// bind those bytes.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Text } from "../text/say.ts";
import { sha256 } from "../util/digest.ts";
import { parseSums, SUMS_FILE } from "./sums.ts";

/** Today's reports of such a folder, by name, and its verdict. */
export interface Rerendered {
  readonly files: ReadonlyMap<string, string>;
  readonly verdict: Text;
}

/** The digests in a folder's SHA256SUMS; empty if it isn't sealed. */
export function readSealedDigests(dir: string): ReadonlyMap<string, string> {
  const file = join(dir, SUMS_FILE);
  return existsSync(file) ? parseSums(readFileSync(file, "utf8")).digests : new Map();
}

export function changesSealedFile(
  sealed: ReadonlyMap<string, string>,
  files: ReadonlyMap<string, string>,
): boolean {
  return [...files].some(([name, text]) => sealed.has(name) && sealed.get(name) !== sha256(text));
}
