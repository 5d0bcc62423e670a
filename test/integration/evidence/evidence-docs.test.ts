// Runs every marked command in docs/verify.md as a reader would. Each must succeed on a
// signed run and fail on a tampered one.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { needsPrograms } from "../../support/needs.ts";
import { type SignedRun, signedRun } from "../../support/signed-run.ts";

const docs = fileURLToPath(new URL("../../../docs/", import.meta.url));
const page = readFileSync(join(docs, "verify.md"), "utf8");
const blocks = new Map(
  [...page.matchAll(/^```sh test=(\w+)\n([\s\S]*?)^```$/gm)].map(([, name = "", code = ""]) => [
    name,
    code,
  ]),
);

const run = signedRun();
afterAll(() => run[Symbol.dispose]());

/** The programs that each block needs, and a change that it must detect. */
const CASES: Readonly<
  Record<string, { readonly programs: readonly string[]; readonly spoil: (run: SignedRun) => void }>
> = {
  files: { programs: ["sha256sum"], spoil: (run) => flip(run, "report.md") },
  added: { programs: ["find", "sed", "diff"], spoil: (run) => run.write("notes.txt", "x") },
  signature: { programs: ["openssl"], spoil: (run) => flip(run, "SHA256SUMS") },
  keyid: {
    programs: ["openssl", "jq", "sha256sum"],
    spoil: (run) => replace(run, run.signer.keyId, "0".repeat(64)),
  },
  envelope: {
    programs: ["openssl", "jq", "base64"],
    spoil: (run) => replace(run, '"payload": "ey', '"payload": "eY'),
  },
  statement: { programs: ["jq", "sha256sum", "base64"], spoil: (run) => flip(run, "run.json") },
  chain: { programs: ["python3"], spoil: (run) => run.writeLines(run.lines().toSpliced(99, 1)) },
  ledger: {
    programs: ["jq", "sha256sum"],
    spoil: (run) => run.writeLines(run.lines().slice(0, -1)),
  },
};

test("marked blocks and test cases match one to one", () => {
  expect([...blocks.keys()].toSorted()).toEqual(Object.keys(CASES).toSorted());
});

for (const [name, { programs, spoil }] of Object.entries(CASES)) {
  test(`docs/verify.md: ${name}`, needsPrograms(...programs), () => {
    using copy = run.copy();
    const { status, stderr } = shell(copy, name);
    expect(status, stderr).toBe(0);
    spoil(copy);
    expect(shell(copy, name).status).not.toBe(0);
  });
}

test("verify.py names each problem with its line", needsPrograms("python3"), () => {
  const verifyOutput = (change: (run: SignedRun) => void): string => {
    using copy = run.copy();
    change(copy);
    return shell(copy, "chain").stderr.trim();
  };
  expect(verifyOutput((run) => run.writeLines(run.lines().slice(0, -1)))).toContain(
    "ends at line 665 without a seal",
  );
  expect(
    verifyOutput((run) => run.write("events.jsonl", run.read("events.jsonl").subarray(0, -3))),
  ).toContain("line 666 is truncated");
  expect(verifyOutput((run) => run.writeLines(run.lines().with(99, "{}")))).toContain(
    "line 100 is not an event",
  );
  expect(
    verifyOutput((run) => run.writeLines(run.lines().with(99, run.lines()[98] ?? ""))),
  ).toContain("line 100 does not follow from line 99");
  expect(
    verifyOutput((run) => run.writeLines([...run.lines(), ...run.lines().slice(-1)])),
  ).toContain("line 667");
  expect(verifyOutput((run) => flip(run, "junit.xml"))).toContain(
    "junit.xml: its SHA-256 is not that in SHA256SUMS line",
  );
  expect(verifyOutput(() => undefined)).toBe("");
});

function shell(
  copy: SignedRun,
  name: string,
): { readonly status: number | null; readonly stderr: string; readonly stdout: string } {
  return spawnSync("bash", ["-e", "-c", blocks.get(name) ?? "exit 99"], {
    cwd: copy.dir,
    encoding: "utf8",
    env: { ...process.env, KEY: join(copy.root, "run.pub"), VERIFY_PY: join(docs, "verify.py") },
  });
}

function flip(run: SignedRun, name: string): void {
  const bytes = run.read(name);
  const at = Math.floor(bytes.length / 2);
  bytes[at] = (bytes[at] ?? 0) ^ 1;
  run.write(name, bytes);
}

function replace(run: SignedRun, from: string, to: string): void {
  run.write(
    "run.att.sigstore.json",
    run.read("run.att.sigstore.json").toString("utf8").replaceAll(from, to),
  );
}
