// Flips one byte of each kind in every file of a signed, reviewed run and in its ledger. verify
// must detect each and name the file.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test, vi } from "vitest";
import { generateKey, parsePublicKey, parseSigner } from "../../../src/evidence/keys.ts";
import type { KnownKey } from "../../../src/evidence/known-keys.ts";
import { writeTranslated } from "../../../src/evidence/reports.ts";
import { recordReview, reviewedRun } from "../../../src/features/exercises/evidence/review/run.ts";
import { CHINESE } from "../../../src/text/languages.ts";
import { failures, signedRun } from "../../support/signed-run.ts";

// Use the sample runs' version, so that every difference counts as tampering. released.test.ts
// covers other versions.
vi.mock("../../../src/util/version.ts", () => ({ version: () => "0.1.0" }));

/**
 * Kinds of bytes, each with a pattern that finds the first one after the middle of the file, and
 * its flip.
 */
const KINDS: readonly {
  readonly kind: string;
  readonly pattern: RegExp;
  readonly flip: (byte: number) => number;
}[] = [
  { kind: "digit", pattern: /\d/g, flip: (byte) => byte ^ 1 },
  { kind: "letter's case", pattern: /[A-Za-z]/g, flip: (byte) => byte ^ 0x20 },
  { kind: "quote", pattern: /"/g, flip: () => 0x27 },
  { kind: "newline to space", pattern: /\n/g, flip: () => 0x20 },
  { kind: "newline to carriage return", pattern: /\n/g, flip: () => 0x0d },
  { kind: "space to tab", pattern: / /g, flip: () => 0x09 },
  { kind: "space to newline", pattern: / /g, flip: () => 0x0a },
  {
    kind: "hex digit of a digest",
    pattern: /(?<=[0-9a-f]{20})[0-9a-f](?=[0-9a-f]{20})/g,
    flip: (byte) => (byte === 0x30 ? 0x31 : 0x30),
  },
  {
    kind: "hex digit's case",
    pattern: /(?<=[0-9a-f]{20})[a-f](?=[0-9a-f]{20})/g,
    flip: (byte) => byte ^ 0x20,
  },
  {
    kind: "base64 of a payload",
    pattern: /(?<="payload": ?"[A-Za-z0-9+/]{40,})[A-Za-z0-9]/g,
    flip: (byte) => (byte === 0x41 ? 0x42 : 0x41),
  },
  {
    kind: "base64 of a signature",
    pattern: /(?<="sig": ?"[A-Za-z0-9+/]{20,})[A-Za-z0-9]/g,
    flip: (byte) => (byte === 0x41 ? 0x42 : 0x41),
  },
  // The two bits before a single "=" decode to nothing, so a lenient reader misses changes to them.
  { kind: "unused bits of base64", pattern: /[A-Za-z0-9+/](?==+")/g, flip: (byte) => byte + 1 },
  { kind: "high bit", pattern: /[a-z]/g, flip: (byte) => byte ^ 0x80 },
];

interface Flip {
  readonly kind: string;
  readonly at: number;
  readonly to: number;
}

function listFlips(bytes: Buffer): readonly Flip[] {
  const text = bytes.toString("latin1");
  const middle = Math.floor(bytes.length / 2);
  const places: Flip[] = [0, middle, bytes.length - 1].map((at) => ({
    kind: "bit",
    at,
    to: (bytes[at] ?? 0) ^ 1,
  }));
  for (const { kind, pattern, flip } of KINDS) {
    const found = [...text.matchAll(pattern)].map(({ index }) => index);
    const at = found.find((index) => index >= middle) ?? found.at(-1);
    if (at !== undefined) places.push({ kind, at, to: flip(bytes[at] ?? 0) });
  }
  return places.filter(({ at, to }) => bytes[at] !== to);
}

// Created at collection time, because its files determine the tests.
const run = signedRun();
afterAll(() => run[Symbol.dispose]());
writeTranslated(run.dir, CHINESE);
const keys = [...run.keys, addSignedReview()];
const FILES = readdirSync(run.dir).toSorted();

/** Adds a signed review to the run and returns its public key. */
function addSignedReview(): KnownKey {
  const { privatePem, publicPem } = generateKey(undefined);
  const finding = {
    title: "Writes came back late",
    severity: "high",
    owner: "platform",
    due: "2026-12-31",
    ticket: "OPS-1",
  } as const;
  recordReview(
    run.dir,
    reviewedRun(run.dir),
    {
      reviewer: "Bo",
      decision: "accepted-with-findings",
      reportedTo: "Board",
      retestOf: null,
      findings: [finding],
      moves: [],
    },
    {
      signer: parseSigner(privatePem, "the reviewer's key", undefined),
      allowSameKey: false,
      now: new Date("2026-11-22T09:00:00.000Z"),
    },
  );
  const publicKey = parsePublicKey(publicPem, "the reviewer's key");
  return {
    keyId: publicKey.keyId,
    name: "reviewer",
    publicKey,
    notBefore: null,
    notAfter: null,
    roles: ["review"],
  };
}

test("an unmodified run verifies", () => {
  expect(failures(run.verify(keys))).toEqual([]);
  for (const name of [
    "events.jsonl",
    "run.json",
    "report.html",
    "SHA256SUMS",
    "SHA256SUMS.sig",
    "run.att.sigstore.json",
  ])
    expect(FILES).toContain(name);
  for (const name of ["review.json", "review.json.sig", "report.zh-CN.html", "report.zh-CN.md"])
    expect(FILES).toContain(name);
});

/** A changed review can't be told from a changed signature, so both are reported as the review. */
const reportedName = (file: string): string => (file === "review.json.sig" ? "review.json" : file);

describe.each(FILES)("%s", (file) => {
  test("every flip is detected and names the file", () => {
    const original = run.read(file);
    const flips = listFlips(original);
    expect(flips.length).toBeGreaterThanOrEqual(3);
    for (const { kind, at, to } of flips) {
      const changed = Buffer.from(original);
      changed[at] = to;
      run.write(file, changed);
      const result = run.verify(keys);
      expect([result.ok, kind, at], `${file}: ${kind} at ${at}`).toEqual([false, kind, at]);
      expect(failures(result).join("\n"), `${kind} at ${at}`).toContain(reportedName(file));
    }
    run.write(file, original);
    expect(run.verify(keys).ok).toBe(true);
  });
});

// Flips the run's own two lines. Nothing protects a ledger's last line except a digest kept
// elsewhere (--head).
test("ledger.jsonl: every flip in the run's lines is detected", () => {
  const file = join(run.root, "reports", "ledger.jsonl");
  const original = readFileSync(file);
  const mine = original.subarray(0, original.indexOf("\n", original.indexOf("\n") + 1) + 1);
  expect(mine.toString("utf8").split(run.run).length - 1).toBe(2);
  for (const { kind, at, to } of listFlips(mine)) {
    const changed = Buffer.from(original);
    changed[at] = to;
    writeFileSync(file, changed);
    expect(failures(run.verify(keys)).join("\n"), `${kind} at ${at}`).toContain("ledger.jsonl");
  }
  writeFileSync(file, original);
  expect(run.verify(keys).ok).toBe(true);
});

// Without a key the signer is unknown, but every signed byte is still compared with the journal. A
// review doesn't derive from the journal, so it can't be checked without its key.
const NO_KEY = FILES.filter((file) => file !== "SHA256SUMS.sig" && !file.startsWith("review.json"));
describe.each(NO_KEY)("%s, without a key", (file) => {
  test("every flip outside the signature itself is detected", () => {
    const original = run.read(file);
    for (const { kind, at, to } of listFlips(original).filter(
      (flip) => flip.kind !== "base64 of a signature",
    )) {
      const changed = Buffer.from(original);
      changed[at] = to;
      run.write(file, changed);
      expect([run.verify([]).ok, kind, at]).toEqual([false, kind, at]);
    }
    run.write(file, original);
  });
});
