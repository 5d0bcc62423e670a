// A copy of a sample run in a temporary folder, rendered by today's code and signed with a test
// key.

import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateKey, parseSigner, type Signer } from "../../src/evidence/keys.ts";
import { type KnownKey, singleKey } from "../../src/evidence/known-keys.ts";
import { writeReports } from "../../src/evidence/reports.ts";
import { sealRun } from "../../src/evidence/seal.ts";
import { verifyFolder } from "../../src/evidence/verify/folder.ts";
import type { VerifyResult } from "../../src/evidence/verify/result.ts";
import { messageJson } from "../../src/text/say.ts";
import { SAMPLES } from "./sample-runs.ts";

export const sampleRuns: readonly string[] = readdirSync(SAMPLES).filter((name) =>
  /^\d{8}T/.test(name),
);

/** A result as `--json` prints it, with English text in place of messages. */
export function inEnglish(result: VerifyResult): Verified {
  return JSON.parse(messageJson(result)) as Verified;
}

/** A result as JSON, in English. */
export interface Verified {
  readonly run: string | null;
  readonly ok: boolean;
  readonly checks: readonly {
    readonly name: string;
    readonly ok: boolean;
    readonly detail: string;
  }[];
  readonly firstProblem: string | null;
  readonly notChecked: readonly string[];
}

export interface SignedRun extends Disposable {
  /** Holds `reports/`, `run.key`, `run.pub`. */
  readonly root: string;
  readonly run: string;
  readonly dir: string;
  readonly signer: Signer;
  readonly keys: readonly KnownKey[];
  /** A file of the run, as bytes. */
  readonly read: (name: string) => Buffer;
  readonly write: (name: string, content: string | Uint8Array) => void;
  /** Lines of the journal, without their newlines. */
  readonly lines: () => string[];
  readonly writeLines: (lines: readonly string[]) => void;
  readonly verify: (keys?: readonly KnownKey[]) => Verified;
  /** Copies the folder and key, for a test that damages them. */
  readonly copy: () => SignedRun;
}

/** A signed copy of a sample run, by default the leader crash. */
export function signedRun(
  run: string = sampleRuns.find((name) => name.includes("leader-crash")) ?? "",
): SignedRun {
  const root = mkdtempSync(join(tmpdir(), "fd-evidence-"));
  const dir = join(root, "reports", run);
  mkdirSync(dir, { recursive: true });
  copyFileSync(join(SAMPLES, "ledger.jsonl"), join(root, "reports", "ledger.jsonl"));
  copyFileSync(join(SAMPLES, run, "events.jsonl"), join(dir, "events.jsonl"));
  const { privatePem, publicPem } = generateKey(undefined);
  writeFileSync(join(root, "run.key"), privatePem, { mode: 0o600 });
  writeFileSync(join(root, "run.pub"), publicPem);
  writeReports(dir);
  sealRun(dir, parseSigner(privatePem, "the test's key", undefined));
  return handle(root, run);
}

function handle(root: string, run: string): SignedRun {
  const dir = join(root, "reports", run);
  const keys = [singleKey("run.pub", root, "run")];
  const read = (name: string): Buffer => readFileSync(join(dir, name));
  const write = (name: string, content: string | Uint8Array): void =>
    writeFileSync(join(dir, name), content);
  return {
    root,
    run,
    dir,
    signer: parseSigner(readFileSync(join(root, "run.key"), "utf8"), "the test's key", undefined),
    keys,
    read,
    write,
    lines: () => read("events.jsonl").toString("utf8").trimEnd().split("\n"),
    writeLines: (lines) => write("events.jsonl", `${lines.join("\n")}\n`),
    verify: (given = keys) => inEnglish(verifyFolder(dir, { keys: given, ledger: null })),
    copy: () => {
      const other = mkdtempSync(join(tmpdir(), "fd-evidence-"));
      cpSync(root, other, { recursive: true });
      return handle(other, run);
    },
    [Symbol.dispose]: () => rmSync(root, { recursive: true, force: true }),
  };
}

/** Names and details of the failed checks. */
export function failures(result: Verified): readonly string[] {
  return result.checks.filter(({ ok }) => !ok).map(({ name, detail }) => `${name}: ${detail}`);
}
