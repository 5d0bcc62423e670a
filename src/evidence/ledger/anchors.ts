// Checks a ledger against the runs beside it. A hash chain alone cannot reveal truncation, but each
// run's journal references the ledger line that opened it, and each closing line references the
// journal's last line.

import { closeSync, existsSync, fstatSync, openSync, readdirSync, readSync } from "node:fs";
import { join } from "node:path";
import { hasCrlf, withLf } from "../../core/line-ends.ts";
import { readRedactionMark } from "../../core/records/redaction-mark.ts";
import type { LedgerEntry } from "../../journal/ledger-chain.ts";
import { type Message, say } from "../../text/say.ts";
import { sha256 } from "../../util/digest.ts";
import { isObject, parseJson } from "../../util/json.ts";
import type { LedgerRead } from "./read.ts";

/**
 * Bytes read from each end of a journal. The first line is run.started (playbook texts and a few
 * digests); the last two are run.finished and the seal.
 */
const END_BYTES = 256 * 1024;

/** The link between a run's journal and the ledger. */
export interface RunAnchor {
  /** Name of the run's folder. */
  readonly folder: string;
  readonly run: string;
  /** Digest of the ledger line that opened it. */
  readonly ledgerHead: string;
  /** Digest of the journal's last line; null when the journal has no seal. */
  readonly sealedHead: string | null;
  readonly outcome: string | null;
}

export interface Anchors {
  readonly runs: readonly RunAnchor[];
  /** Folders whose journal has no readable anchor. */
  readonly problems: readonly Message[];
}

/**
 * Reads the anchor of every run in a reports folder. Only both ends of each journal are read;
 * `report verify` checks the chain. With `redacted`, the folders are redacted copies, and a marked
 * line's stated digest is trusted.
 */
export function readAnchors(reportsDir: string, redacted = false): Anchors {
  const runs: RunAnchor[] = [];
  const problems: Message[] = [];
  for (const folder of existsSync(reportsDir) ? readdirSync(reportsDir).toSorted() : []) {
    const file = join(reportsDir, folder, "events.jsonl");
    if (!existsSync(file)) continue;
    const anchor = readAnchor(folder, file, redacted);
    if (anchor === null)
      problems.push(say`the journal in ${folder} does not refer to a ledger entry`);
    else runs.push(anchor);
  }
  return { runs, problems };
}

function readAnchor(folder: string, file: string, redacted: boolean): RunAnchor | null {
  const { first, last } = readEnds(file);
  const started = parseJson(first);
  const data = isObject(started) && started["type"] === "run.started" ? started["data"] : undefined;
  if (!isObject(data) || typeof data["run"] !== "string" || typeof data["ledgerHead"] !== "string")
    return null;
  const [finishedText = "", sealText = ""] = last;
  const seal = parseJson(sealText);
  const finished = parseJson(finishedText);
  const sealed = isObject(seal) && seal["type"] === "run.sealed";
  const ending =
    isObject(finished) && finished["type"] === "run.finished" ? finished["data"] : undefined;
  const outcome =
    isObject(ending) && typeof ending["outcome"] === "string" ? ending["outcome"] : null;
  const head =
    (redacted && isObject(seal) ? readRedactionMark(seal)?.line : undefined) ?? sha256(sealText);
  return {
    folder,
    run: data["run"],
    ledgerHead: data["ledgerHead"],
    sealedHead: sealed ? head : null,
    outcome,
  };
}

function readEnds(file: string): { readonly first: string; readonly last: readonly string[] } {
  const handle = openSync(file, "r");
  try {
    const { size } = fstatSync(handle);
    const read = (from: number): Buffer => {
      const bytes = Buffer.alloc(Math.min(END_BYTES, size - from));
      return bytes.subarray(0, readSync(handle, bytes, 0, bytes.length, from));
    };
    const begin = read(0);
    const newline = begin.indexOf(0x0a);
    const end = size <= END_BYTES ? begin : read(size - END_BYTES);
    const lines = (hasCrlf(begin) ? withLf(end.toString("utf8")) : end.toString("utf8")).split(
      "\n",
    );
    // A last line without a newline is a torn write, so there is no seal.
    return {
      first: begin.toString("utf8", 0, Math.max(0, newline)),
      last: lines.at(-1) === "" ? lines.slice(-3, -1) : [],
    };
  } finally {
    closeSync(handle);
  }
}

export interface LedgerCheck {
  readonly problems: readonly Message[];
  /** Attempts opened and not closed: running, or their runner died. */
  readonly open: readonly string[];
  /** Attempts that wrote a journal but whose folder is missing. */
  readonly withoutFolder: readonly MissingRun[];
}

export interface MissingRun {
  readonly run: string;
  readonly startedAt: string;
  readonly outcome: LedgerEntry["outcome"];
}

/** Compares a ledger with the anchors of the runs beside it. */
export function checkAgainstRuns(ledger: Pick<LedgerRead, "lines">, anchors: Anchors): LedgerCheck {
  const byDigest = new Map(ledger.lines.map(({ digest, entry }) => [digest, entry]));
  const byRun = Map.groupBy(
    ledger.lines.map(({ entry }) => entry),
    ({ run }) => run,
  );
  const problems = anchors.runs.flatMap((anchor) =>
    compare(anchor, byDigest.get(anchor.ledgerHead), byRun.get(anchor.run) ?? []),
  );
  const open = [...byRun].flatMap(([run, entries]) =>
    entries.some(({ event }) => event === "closed") ? [] : [run],
  );
  const here = new Set(anchors.runs.map(({ run }) => run));
  const withoutFolder = [...byRun].flatMap(([run, entries]) => {
    const closed = entries.findLast(({ journalHead }) => journalHead !== null);
    if (here.has(run) || closed === undefined) return [];
    return [{ run, startedAt: (entries[0] ?? closed).ts, outcome: closed.outcome }];
  });
  return { problems: [...anchors.problems, ...problems], open, withoutFolder };
}

function compare(
  anchor: RunAnchor,
  named: LedgerEntry | undefined,
  entries: readonly LedgerEntry[],
): readonly Message[] {
  const { run, sealedHead, outcome } = anchor;
  const opened = entries.find(({ event }) => event === "opened");
  if (named === undefined)
    return [
      opened === undefined
        ? say`the ledger's entry for run ${run} is missing. If the run comes from another runner or CI job, join the ledgers with firedrill ledger merge; otherwise, lines were removed from the ledger`
        : say`ledger entry ${opened.seq} was edited: it records the start of run ${run}, but no longer matches the digest in that run's journal`,
    ];
  if (named.run !== run || named.event !== "opened")
    return [
      say`run ${run} refers to ledger entry ${named.seq}, but that entry does not record the run's start`,
    ];
  const closed = entries.findLast(({ event }) => event === "closed");
  if (sealedHead === null) return [];
  if (closed === undefined)
    return [
      say`run ${run} has ended, but the ledger does not record its end: the entry was removed or could not be written`,
    ];
  const { seq: number, outcome: says } = closed;
  if (closed.journalHead !== sealedHead)
    return [
      say`ledger entry ${number} records the end of run ${run}, but does not match the journal in that run's folder`,
    ];
  if (outcome === null || says === outcome) return [];
  return [
    say`ledger entry ${number} lists run ${run} as ${says ?? say`unknown`}, but the run's journal says ${outcome}`,
  ];
}
