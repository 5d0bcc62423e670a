// Writes the audit pack of `report pack` to a staging folder, and renames that once it is complete.
// Partial output is deleted on error.

import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, renameSync, rmSync } from "node:fs";
import { basename, dirname } from "node:path";
import { createError } from "../../../../core/errors.ts";
import type { KnownKey } from "../../../../evidence/known-keys.ts";
import { messageText, say } from "../../../../text/say.ts";
import { wallNow } from "../../../../util/clock.ts";
import { fsyncFolder } from "../../../../util/files/atomic-file.ts";
import { makeFolder } from "../../../../util/files/make-folder.ts";
import { systemCode, writeAdvice } from "../../../../util/files/write-error.ts";
import type { Period } from "../../../../util/period.ts";
import { periodLastDay } from "../../../../util/period.ts";
import type { KnownDrill } from "../../report/controls/coverage.ts";
import type { RedactField } from "../redact/rules.ts";
import { loadSaltSecret, writeSalts } from "../redact/salts.ts";
import { makeTokens } from "../redact/tokens.ts";
import { buildPack } from "./build.ts";
import type { PackResult } from "./packed.ts";
import { selectRuns } from "./select.ts";
import { writeTarball } from "./tarball.ts";

export interface WriteRequest {
  readonly reportsDir: string;
  readonly period: Period;
  /** Absolute; a tarball when it ends in .tar.gz or .tgz, else a folder. */
  readonly out: string;
  readonly keys: readonly KnownKey[];
  readonly drills: readonly KnownDrill[];
  /** `salts` is an absolute path, or null to write the file beside the pack. */
  readonly redact: {
    readonly fields: ReadonlySet<RedactField>;
    readonly words: readonly string[];
    readonly salts: string | null;
  } | null;
}

export interface WrittenPack extends PackResult {
  readonly out: string;
  /** Path of the private salts file; null without redaction. */
  readonly salts: string | null;
}

const TARBALL = /\.(?:tar\.gz|tgz)$/;

/**
 * Writes a pack. Throws RUN_UNKNOWN for an empty period, USAGE if the path exists,
 * DATA_DIR_UNUSABLE if it cannot be written.
 */
export function writePack({
  reportsDir,
  period,
  out,
  keys,
  drills,
  redact,
}: WriteRequest): WrittenPack {
  if (existsSync(out))
    throw createError("USAGE", say`"${out}" already exists`, say`name another path with --out`);
  const selection = selectRuns(reportsDir, period, redact === null);
  const stem = out.replace(TARBALL, "");
  const salts = redact === null ? null : (redact.salts ?? `${stem}.salts.json`);
  if (salts?.startsWith(`${out}/`) === true)
    throw createError(
      "USAGE",
      say`the salts file "${salts}" would be inside the evidence pack`,
      say`keep the salts private: choose a file outside the pack`,
    );
  const secret = salts === null ? "" : loadSaltSecret(salts);
  const tokens = makeTokens(secret);
  const staging = `${out}.part-${process.pid}`;
  try {
    makeFolder(dirname(out));
    mkdirSync(staging, { mode: 0o700 });
    const packed = buildPack({
      reportsDir,
      period,
      selection,
      staging,
      keys,
      drills,
      redaction: redact === null ? null : { fields: redact.fields, words: redact.words, tokens },
      asOf: referenceDay(period),
    });
    if (packed.runs.length === 0)
      throw createError(
        "RUN_UNKNOWN",
        say`none of the runs in ${period.name} can be added to the evidence pack: ${messageText(packed.leftOut[0]?.why ?? "")}`,
      );
    // Write the salts first: without them, redacted values could never be disclosed.
    if (salts !== null) writeSalts(salts, secret, tokens.disclosures());
    finish(staging, out, basename(stem), packed);
    return { ...packed, out, salts };
  } catch (error) {
    const code = systemCode(error);
    if (code === null || !(error instanceof Error)) throw error;
    throw createError(
      "DATA_DIR_UNUSABLE",
      say`the pack "${out}" could not be written: ${error.message}`,
      say`${writeAdvice(code, say`another path with --out`)}; no partial pack was left behind`,
      error,
    );
  } finally {
    discard(staging);
    discard(`${staging}.gz`);
  }
}

function discard(path: string): void {
  // rmSync throws for a path that leads through a file, which would hide the original error.
  if (existsSync(path)) rmSync(path, { recursive: true, force: true });
}

function finish(staging: string, out: string, top: string, { runs }: PackResult): void {
  if (!TARBALL.test(out)) {
    renameSync(staging, out);
    fsyncFolder(dirname(out));
    return;
  }
  const part = `${staging}.gz`;
  const last = runs
    .map(({ record }) => record.finishedAt ?? record.startedAt)
    .sort()
    .at(-1);
  writeTarball(staging, part, top, new Date(last ?? 0));
  const handle = openSync(part, "r");
  fsyncSync(handle);
  closeSync(handle);
  renameSync(part, out);
  fsyncFolder(dirname(out));
}

/** The last day of a past period, so that repacking gives the same bytes; otherwise today. */
function referenceDay(period: Period): string {
  const today = wallNow().toISOString();
  return today < period.until ? today.slice(0, 10) : periodLastDay(period);
}
