// Reads a run's record from its folder, or only the parts that history needs.

import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { CRLF_PROBLEM, hasCrlf } from "../../../core/line-ends.ts";
import type { RunRecord } from "../../../core/records/record.ts";
import { readRunRecord } from "../../../evidence/read-run.ts";
import { SUMS_FILE } from "../../../evidence/sums.ts";
import { type StoredRecord, upgradeRecord } from "../../../stored/record.ts";
import { type Message, say } from "../../../text/say.ts";
import { sha256 } from "../../../util/digest.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import {
  type RunSummary,
  SUMMARY_KEYS,
  type SummarySource,
  summarizeRecord,
} from "../report/history/summary.ts";

const SCHEMA = "firedrill.dev/run/v1";
const RECORD_FILE = "run.json";

/** A record, and any problem with its source. */
export interface ReadRecord {
  readonly record: RunRecord;
  readonly problem: Message | null;
}

type ReadSummary =
  | { readonly summary: RunSummary; readonly problem: null }
  | { readonly summary: null; readonly problem: Message };

/**
 * Reads run.json if it exists, parses and matches SHA256SUMS; otherwise folds the journal. A killed
 * run has no run.json, and one changed after sealing is not trusted.
 */
export function readRecord(dir: string): ReadRecord {
  const text = readRecordFile(dir);
  const problem = text === null ? null : checksumProblem(dir, text);
  return { record: (problem === null ? parseRecord(text) : null) ?? readRunRecord(dir), problem };
}

/**
 * The summary of the run in a folder, or the reason its run.json is not trusted. Throws if the
 * folder has no run.
 */
export function readSummary(dir: string): ReadSummary {
  const text = readRecordFile(dir);
  const problem = text === null ? null : checksumProblem(dir, text);
  if (problem !== null) return { summary: null, problem };
  return {
    summary: summarizeRecord(
      (text === null ? undefined : extractSummary(text)) ?? parseRecord(text) ?? readRunRecord(dir),
    ),
    problem: null,
  };
}

function parseRecord(text: Buffer | null): RunRecord | null {
  const value = text === null ? undefined : parseJson(text.toString("utf8"));
  return isObject(value) && value["schema"] === SCHEMA
    ? upgradeRecord(value as unknown as StoredRecord)
    : null;
}

/**
 * Reports a run.json that doesn't match SHA256SUMS; null if it matches or there is no list. The
 * list's signature needs a key and is left to `report verify`.
 */
function checksumProblem(dir: string, text: Buffer): Message | null {
  const sums = readIfExists(join(dir, SUMS_FILE));
  if (sums === null) return null;
  const listed = `\n${sums.toString("utf8")}`.includes(`\n${sha256(text)}  ${RECORD_FILE}\n`);
  if (!listed && (hasCrlf(text) || hasCrlf(sums))) return CRLF_PROBLEM;
  return listed
    ? null
    : say`run.json does not match SHA256SUMS (see: firedrill report verify ${basename(dir)})`;
}

function readRecordFile(dir: string): Buffer | null {
  return readIfExists(join(dir, RECORD_FILE));
}

/**
 * Null if the file is missing. Checking first would cost an extra system call for each of ten
 * thousand runs.
 */
function readIfExists(file: string): Buffer | null {
  try {
    return readFileSync(file);
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return null;
    throw error;
  }
}

/**
 * run.json is indented by one space, so only top-level keys follow a newline, a space and a quote.
 */
const TOP_LEVEL: Buffer = Buffer.from('\n "');
// A buffer finds a byte several times faster than a string.
const COLON = ":".charCodeAt(0);
const COMMA = ",".charCodeAt(0);

/**
 * Parses only the needed parts of a run.json, so that ten thousand runs load in seconds. Undefined
 * for an unexpected layout; the caller then parses the full text.
 */
function extractSummary(text: Buffer): SummarySource | undefined {
  const spans = new Map<string, readonly [from: number, to: number]>();
  for (let at = text.indexOf(TOP_LEVEL); at >= 0;) {
    const next = text.indexOf(TOP_LEVEL, at + TOP_LEVEL.length);
    const from = at + TOP_LEVEL.length;
    const colon = text.indexOf(COLON, from);
    if (colon < 0) return undefined;
    spans.set(text.toString("latin1", from, colon - 1), [
      colon + 1,
      next < 0 ? text.lastIndexOf("}") : text.lastIndexOf(COMMA, next),
    ]);
    at = next;
  }
  const part = (key: string): unknown => {
    const span = spans.get(key);
    return span === undefined ? undefined : parseJson(text.toString("utf8", ...span));
  };
  const found: Record<string, unknown> = Object.fromEntries(
    SUMMARY_KEYS.map((key) => [key, part(key)]),
  );
  if (found["schema"] !== SCHEMA || Object.values(found).includes(undefined)) return undefined;
  const shares = JSON.stringify(found["objectives"]).includes('"kind":"availability"');
  return {
    ...found,
    headline: part("headline"),
    runbooks: part("runbooks"),
    sites: part("sites"),
    ...(shares ? { probes: part("probes") } : {}),
  } as unknown as SummarySource;
}
