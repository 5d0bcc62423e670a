// Reads a run that another version finished. Its folder is never written again, because its
// signatures and reviews bind those bytes.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { RunEvent } from "../core/records/event.ts";
import type { RunRecord } from "../core/records/record.ts";
import { findSealer } from "../stored/events.ts";
import { type StoredRecord, upgradeRecord } from "../stored/record.ts";
import type { Text } from "../text/say.ts";
import { sha256 } from "../util/digest.ts";
import { isObject, ownField, parseJson } from "../util/json.ts";
import { version } from "../util/version.ts";
import { REDACTION_FILE } from "./aliases.ts";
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

/** The other version that judged a run, or that made its redacted copy; null if there is none. */
export function findOtherVersion(dir: string, events: readonly RunEvent[]): string | null {
  const redactor = ownField(readJson(join(dir, REDACTION_FILE)), "version");
  const versions = [findSealer(events), typeof redactor === "string" ? redactor : null];
  return versions.find((each) => each !== null && each !== version()) ?? null;
}

/**
 * The record that another version stored for the journal that ends at `head`. Null for any other
 * run, and if run.json is missing, differs from its checksum, or has another result than the journal.
 */
export function readStoredRecord(
  dir: string,
  { events, head }: { readonly events: readonly RunEvent[]; readonly head: string },
): RunRecord | null {
  const file = join(dir, "run.json");
  if (findOtherVersion(dir, events) === null || !existsSync(file)) return null;
  const text = readFileSync(file, "utf8");
  const record = parseJson(text);
  const isIntact =
    (readSealedDigests(dir).get("run.json") ?? sha256(text)) === sha256(text) &&
    ownField(ownField(record, "journal"), "head") === head &&
    hasResult(record, events.findLast(({ type }) => type === "run.finished")?.data);
  return isIntact ? upgradeRecord(record as StoredRecord) : null;
}

/** Whether a record has the outcome and the verdicts in the data of a `run.finished`. */
export function hasResult(record: unknown, finished: unknown): boolean {
  if (!isObject(record) || !Array.isArray(record["objectives"])) return false;
  const verdicts = record["objectives"].map((objective: unknown) => [
    ownField(ownField(objective, "spec"), "id"),
    ownField(objective, "verdict"),
  ]);
  const result: Readonly<Record<string, unknown>> = {
    outcome: record["outcome"],
    leftBroken: record["leftBroken"],
    verdicts: Object.fromEntries(verdicts),
  };
  return Object.keys(result).every((key) =>
    isDeepStrictEqual(result[key], ownField(finished, key)),
  );
}

export function readJson(file: string): unknown {
  return existsSync(file) ? parseJson(readFileSync(file, "utf8")) : undefined;
}
