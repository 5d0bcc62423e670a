// Checks keys, signatures and the attestation against openssl, coreutils and the fields that the
// published formats require.
import { execFileSync, spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { z } from "zod";
import type { Io } from "../../../src/app/io.ts";
import { loadSigner, sealFolder, signerIfUsable } from "../../../src/app/signing.ts";
import * as init from "../../../src/cli/commands/keys/init.ts";
import * as show from "../../../src/cli/commands/keys/show.ts";
import * as render from "../../../src/cli/commands/report/render.ts";
import * as verify from "../../../src/cli/commands/report/verify.ts";
import { renderError } from "../../../src/cli/render-error.ts";
import { openBundle, PAYLOAD_TYPE, preAuthEncoding } from "../../../src/evidence/bundle.ts";
import { parsePublicKey, parseSigner } from "../../../src/evidence/keys.ts";
import { runStatement } from "../../../src/evidence/statement.ts";
import { isMessage, messageText } from "../../../src/text/say.ts";
import { RECORDS } from "../../fixtures/record.ts";
import { type CliResult, captureIo } from "../../support/run-cli.ts";
import { signedRun } from "../../support/signed-run.ts";

const run = signedRun();
const cwd = mkdtempSync(join(tmpdir(), "fd-keys-"));
afterAll(() => {
  run[Symbol.dispose]();
  rmSync(cwd, { recursive: true, force: true });
});
beforeEach(() => {
  for (const name of ["a.key", "a.pub", "firedrill.key", "firedrill.pub"])
    rmSync(join(cwd, name), { force: true });
});

async function cli(
  command: typeof init,
  args: readonly string[],
  env: Io["env"] = {},
  from: string = cwd,
): Promise<CliResult> {
  const { io, ran } = captureIo(from, { env });
  return ran(await command.run(args, io).catch((error: unknown) => renderError(error, io)));
}

const openssl = (...args: readonly string[]): string =>
  execFileSync("openssl", args, { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });

describe("keys", () => {
  test("init writes an owner-only private key, derives the id from the public key's DER, and openssl reads both", async () => {
    const { code, out } = await cli(init, ["--out", "a.key"]);
    expect(code).toBe(0);
    expect(statSync(join(cwd, "a.key")).mode & 0o777).toBe(0o600);
    const der = execFileSync("openssl", [
      "pkey",
      "-in",
      join(cwd, "a.key"),
      "-pubout",
      "-outform",
      "DER",
    ]);
    const id = execFileSync("openssl", ["dgst", "-sha256", "-r"], {
      input: der,
      encoding: "utf8",
    }).slice(0, 64);
    expect(out).toContain(`key ${id}\n`);
    expect(openssl("pkey", "-pubin", "-in", join(cwd, "a.pub"), "-noout", "-text")).toContain(
      "NIST CURVE: P-256",
    );
    expect(out).not.toContain("PRIVATE KEY");
  });

  test("init overwrites nothing and leaves no partial files", async () => {
    await cli(init, ["--out", "a.key"]);
    const before = readFileSync(join(cwd, "a.key"), "utf8");
    expect(await cli(init, ["--out", "a.key", "--public", "b.pub"])).toMatchObject({
      code: 2,
      err: expect.stringContaining('"a.key" already exists'),
    });
    expect(await cli(init, ["--out", "b.key", "--public", "a.pub"])).toMatchObject({
      code: 2,
      err: expect.stringContaining('"a.pub" already exists'),
    });
    expect(readFileSync(join(cwd, "a.key"), "utf8")).toBe(before);
    expect(await cli(init, ["--out", "b.key", "--public", "a.key/b.pub"])).toMatchObject({
      code: 2,
    });
    for (const name of ["b.key", "b.pub"])
      expect(() => statSync(join(cwd, name))).toThrow("ENOENT");
  });

  test("a passphrase encrypts the key, a missing or wrong one fails, and no message reveals a secret", async () => {
    const env = { FIREDRILL_KEY_PASSPHRASE: "correct horse" };
    await cli(init, ["--out", "a.key"], env);
    const pem = readFileSync(join(cwd, "a.key"), "utf8");
    expect(pem).toContain("BEGIN ENCRYPTED PRIVATE KEY");
    openssl("pkey", "-in", join(cwd, "a.key"), "-passin", "pass:correct horse", "-noout");
    expect((await cli(show, ["a.key"], env)).code).toBe(0);
    const without = await cli(show, ["a.key"]);
    expect(without).toMatchObject({
      code: 2,
      err: expect.stringContaining("encrypted, and no passphrase was given"),
    });
    const wrong = await cli(show, ["a.key"], { FIREDRILL_KEY_PASSPHRASE: "battery staple" });
    expect(wrong).toMatchObject({
      code: 2,
      err: expect.stringContaining("wrong passphrase"),
    });
    expect(wrong.err + without.err).not.toMatch(/battery|horse|MI[A-Z]/);
  });

  test.each([
    ["P-384", generateKeyPairSync("ec", { namedCurve: "P-384" })],
    ["secp256k1", generateKeyPairSync("ec", { namedCurve: "secp256k1" })],
    ["ed25519", generateKeyPairSync("ed25519")],
    ["rsa", generateKeyPairSync("rsa", { modulusLength: 2048 })],
  ])(
    "%s is refused in one sentence, as a private and as a public key",
    (_name, { privateKey, publicKey }) => {
      const privatePem = privateKey.export({ type: "pkcs8", format: "pem" });
      expect(() => parseSigner(privatePem, '"x"', undefined)).toThrow(
        /^the key "x" is \w+, but only P-256 is supported$/,
      );
      expect(() =>
        parsePublicKey(publicKey.export({ type: "spki", format: "pem" }), '"x"'),
      ).toThrow(/but only P-256 is supported$/);
    },
  );

  test("show prints the public key or a key list entry, and never private material", async () => {
    await cli(init, ["--out", "a.key"]);
    const shown = await cli(show, ["a.key"]);
    expect(shown.out).toBe(readFileSync(join(cwd, "a.pub"), "utf8"));
    expect((await cli(show, ["a.pub"])).out).toBe(shown.out);
    const entry = JSON.parse((await cli(show, ["--json", "a.key"])).out) as {
      readonly publicKey: string;
      readonly keyId: string;
    };
    expect([entry.publicKey, `key ${entry.keyId}\n`]).toEqual([shown.out, shown.err]);
    expect(await cli(show, ["nothing.key"])).toMatchObject({
      code: 2,
      err: expect.stringContaining("cannot be read (ENOENT)"),
    });
    writeFileSync(join(cwd, "a.pub"), "garbage");
    expect(await cli(show, ["a.pub"])).toMatchObject({
      code: 2,
      err: expect.stringContaining("is not a public key in PEM"),
    });
  });
});

describe("signing key lookup", () => {
  const pem = run.signer.publicPem;
  const file = join(run.root, "run.key");
  const secret = readFileSync(file, "utf8");
  const find = (
    flag: string | undefined,
    env: Io["env"],
  ): { readonly id: string | null; readonly err: string } => {
    const { io, ran } = captureIo(cwd, { env });
    const signer = loadSigner(io, flag);
    return { id: signer?.publicPem ?? null, err: ran(0).err };
  };

  test("prefers --key, then the key file variable, then the key variable", () => {
    expect(find(undefined, {}).id).toBeNull();
    expect(find(undefined, { FIREDRILL_SIGNING_KEY: secret }).id).toBe(pem);
    expect(find(undefined, { FIREDRILL_SIGNING_KEY: secret.replaceAll("\n", "\\n") }).id).toBe(pem);
    expect(
      find(undefined, { FIREDRILL_SIGNING_KEY_FILE: file, FIREDRILL_SIGNING_KEY: "x" }).id,
    ).toBe(pem);
    expect(find(file, { FIREDRILL_SIGNING_KEY_FILE: "/nowhere" }).id).toBe(pem);
    expect(
      find(undefined, { FIREDRILL_SIGNING_KEY_FILE: "", FIREDRILL_SIGNING_KEY: "" }).id,
    ).toBeNull();
  });

  test("key material passed as a file name is refused and not echoed", () => {
    for (const [flag, env] of [
      [secret, {}],
      [undefined, { FIREDRILL_SIGNING_KEY_FILE: secret }],
    ] as const) {
      expect(() => find(flag, env)).toThrow(/expects a file name, but was given the key itself$/);
    }
    expect(() => find(undefined, { FIREDRILL_SIGNING_KEY: "garbage" })).toThrow(
      "the key in FIREDRILL_SIGNING_KEY is not a private key in PEM format",
    );
  });

  test("a key that others can read causes a warning, and a private one does not", () => {
    const open = join(cwd, "open.key");
    writeFileSync(open, secret);
    chmodSync(open, 0o640);
    expect(find(open, {}).err).toBe(
      `warning: the signing key "${open}" is readable by other users; run: chmod 600 ${open}\n`,
    );
    expect(find(file, {}).err).toBe("");
  });

  test("child processes inherit neither a key nor a passphrase", () => {
    const main = new URL("../../../src/cli/main.ts", import.meta.url).href;
    const script = `process.exit = () => {}; process.argv.splice(1, 0, "x");
      const { main } = await import(${JSON.stringify(main)}); await main(); console.log(JSON.stringify(process.env))`;
    const env = {
      PATH: process.env["PATH"],
      FIREDRILL_SIGNING_KEY: "s1",
      FIREDRILL_REVIEW_KEY: "s2",
      FIREDRILL_KEY_PASSPHRASE: "s3",
      KEPT: "k",
    };
    const { stdout } = spawnSync(
      process.execPath,
      ["--input-type=module", "-e", script, "--", "--version"],
      { env, encoding: "utf8" },
    );
    expect(stdout).toContain('"KEPT":"k"');
    expect(stdout).not.toMatch(/"s[123]"/);
  });

  test("recovery continues unsigned if the key is unusable", () => {
    const { io, ran } = captureIo(cwd, { env: { FIREDRILL_SIGNING_KEY_FILE: "/nowhere" } });
    expect(signerIfUsable(io, undefined)).toBeNull();
    expect(ran(0).err).toBe(
      'warning: not signed: the key "/nowhere" cannot be read (ENOENT) (KEY_UNUSABLE)\n',
    );
  });

  test("a folder that cannot be sealed causes a warning, not a failure", () => {
    const warnings: string[] = [];
    sealFolder({ cwd }, join(cwd, "nowhere"), null, (text) => void warnings.push(text));
    expect(warnings).toEqual([expect.stringContaining("nowhere could not be sealed: ")]);
  });
});

describe("third-party tools", () => {
  test("sha256sum and openssl accept the evidence and reject it after a change", () => {
    using copy = run.copy();
    const check = (): readonly (number | null)[] => [
      spawnSync("sha256sum", ["-c", "--strict", "--quiet", "SHA256SUMS"], { cwd: copy.dir }).status,
      spawnSync(
        "openssl",
        [
          "dgst",
          "-sha256",
          "-verify",
          join(copy.root, "run.pub"),
          "-signature",
          "SHA256SUMS.sig",
          "SHA256SUMS",
        ],
        {
          cwd: copy.dir,
        },
      ).status,
    ];
    expect(check()).toEqual([0, 0]);
    copy.write("report.md", "x");
    expect(check()).toEqual([1, 0]);
    copy.write(
      "SHA256SUMS",
      copy
        .read("SHA256SUMS")
        .toString("utf8")
        .replace(/^.*report\.md\n/m, ""),
    );
    expect(check()).toEqual([0, 1]);
  });

  test("file names are escaped as coreutils does", async () => {
    using copy = run.copy();
    const { sha256Sums } = await import("../../../src/evidence/sums.ts");
    copy.write("back\\slash", "1");
    copy.write("line\nbreak", "2");
    copy.write("ünï 文", "3");
    copy.write("SHA256SUMS", sha256Sums(copy.dir));
    expect(
      spawnSync("sha256sum", ["-c", "--strict", "--quiet", "SHA256SUMS"], { cwd: copy.dir }).status,
    ).toBe(0);
    expect(copy.verify([]).checks.find(({ name }) => name === "complete")).toMatchObject({
      ok: true,
    });
  });

  test("openssl verifies the envelope's signature over its pre-authentication encoding", () => {
    const opened = openBundle(run.read("run.att.sigstore.json").toString("utf8"));
    if (isMessage(opened)) throw new Error(messageText(opened));
    const [pae, sig] = [join(cwd, "pae"), join(cwd, "sig")];
    writeFileSync(pae, preAuthEncoding(PAYLOAD_TYPE, opened.payload));
    writeFileSync(sig, opened.signature);
    expect(
      openssl("dgst", "-sha256", "-verify", join(run.root, "run.pub"), "-signature", sig, pae),
    ).toBe("Verified OK\n");
    expect(readFileSync(pae, "latin1").slice(0, 41)).toBe(
      `DSSEv1 28 application/vnd.in-toto+json ${String(opened.payload.length).slice(0, 2)}`,
    );
    writeFileSync(pae, opened.payload);
    expect(
      spawnSync("openssl", [
        "dgst",
        "-sha256",
        "-verify",
        join(run.root, "run.pub"),
        "-signature",
        sig,
        pae,
      ]).status,
    ).toBe(1);
  });
});

// The fields are transcribed by hand, because the published definitions are protocol buffers and
// prose.
const hex64 = z.string().regex(/^[0-9a-f]{64}$/);
const base64 = z.string().regex(/^[A-Za-z0-9+/]+={0,2}$/);
const bundleSchema = z.strictObject({
  mediaType: z.literal("application/vnd.dev.sigstore.bundle.v0.3+json"),
  verificationMaterial: z.strictObject({
    publicKey: z.strictObject({ hint: hex64 }),
    tlogEntries: z.array(z.never()),
    timestampVerificationData: z.strictObject({ rfc3161Timestamps: z.array(z.never()) }),
  }),
  dsseEnvelope: z.strictObject({
    payload: base64,
    payloadType: z.literal("application/vnd.in-toto+json"),
    // A Sigstore bundle carries one signature only.
    signatures: z.array(z.strictObject({ sig: base64, keyid: z.literal("") })).length(1),
  }),
});
const descriptor = z
  .strictObject({
    name: z.string().optional(),
    uri: z.url().optional(),
    digest: z.strictObject({ sha256: hex64 }).optional(),
    content: base64.optional(),
  })
  .refine(
    ({ uri, digest, content }) =>
      uri !== undefined || digest !== undefined || content !== undefined,
    "needs one of uri, digest, content",
  );
const statementSchema = z.strictObject({
  _type: z.literal("https://in-toto.io/Statement/v1"),
  subject: z
    .array(z.strictObject({ name: z.string().min(1), digest: z.strictObject({ sha256: hex64 }) }))
    .min(1),
  predicateType: z.literal("https://in-toto.io/attestation/test-result/v0.1"),
  predicate: z.strictObject({
    result: z.enum(["PASSED", "WARNED", "FAILED"]),
    configuration: z.array(descriptor).min(1),
    url: z.url().optional(),
    passedTests: z.array(z.string()),
    warnedTests: z.array(z.string()),
    failedTests: z.array(z.string()),
  }),
});

describe("the attestation", () => {
  test("has the fields of a Sigstore bundle v0.3 and of an in-toto test-result v0.1, and names every file", () => {
    const bundle = bundleSchema.parse(
      JSON.parse(run.read("run.att.sigstore.json").toString("utf8")),
    );
    expect(bundle.verificationMaterial.publicKey.hint).toBe(run.signer.keyId);
    const statement = statementSchema.parse(
      JSON.parse(Buffer.from(bundle.dsseEnvelope.payload, "base64").toString("utf8")),
    );
    const listed = run
      .read("SHA256SUMS")
      .toString("utf8")
      .trimEnd()
      .split("\n")
      .map((line) => line.split("  "));
    expect(statement.subject.map(({ name, digest }) => [digest.sha256, name])).toEqual(listed);
  });

  test.each(Object.keys(RECORDS))("is PASSED only for a passed run: %s", (name) => {
    const record = RECORDS[name]?.();
    if (record === undefined) throw new Error(name);
    const { predicate } = statementSchema.parse(
      runStatement(record, new Map([["run.json", "0".repeat(64)]]), "1".repeat(64)),
    );
    expect(predicate.result).toBe(
      record.outcome === "passed" && !record.leftBroken ? "PASSED" : "FAILED",
    );
    expect(predicate.failedTests.length === 0).toBe(predicate.result === "PASSED");
    expect(predicate.failedTests.filter((text) => text.includes("(inconclusive: ")).length).toBe(
      record.objectives.filter(({ verdict }) => verdict === "inconclusive").length,
    );
  });
});

describe("report render", () => {
  test("seals the run, signs it with --key, and without a key warns and leaves an existing signature alone", async () => {
    using copy = run.copy();
    for (const name of ["SHA256SUMS", "SHA256SUMS.sig", "run.att.sigstore.json"])
      rmSync(join(copy.dir, name));
    expect(await cli(render, [copy.dir])).toMatchObject({ code: 0, err: "" });
    expect([copy.verify([]).ok, copy.verify().firstProblem]).toEqual([
      true,
      "SHA256SUMS.sig is missing: the run is not signed",
    ]);
    expect((await cli(render, ["--key", join(copy.root, "run.key"), copy.dir])).code).toBe(0);
    expect(copy.verify().ok).toBe(true);
    copy.write("extra.txt", "x");
    expect((await cli(render, [copy.dir])).err).toContain(
      "extra.txt changed after it was signed, so SHA256SUMS and its signature no longer match",
    );
    expect(copy.verify().firstProblem).toBe("files that SHA256SUMS does not list: extra.txt");
    expect(await cli(render, ["--key", "nowhere.key", copy.dir])).toMatchObject({ code: 2 });
  });
});

describe("report verify", () => {
  const args = ["--key", join(run.root, "run.pub"), run.dir];

  test("exits 0 if all checks pass, 1 if one fails, and 2 for a missing run or key", async () => {
    const good = await cli(verify, args);
    expect([good.code, good.out.trimEnd().split("\n").at(-1)]).toEqual([0, "Verified (signed)"]);
    using copy = run.copy();
    copy.write("report.md", "x");
    const bad = await cli(verify, ["--key", join(run.root, "run.pub"), copy.dir]);
    expect([bad.code, bad.out.trimEnd().split("\n").at(-1)]).toEqual([
      1,
      "NOT VERIFIED: files changed after SHA256SUMS was written: report.md",
    ]);
    expect(bad.out).toContain("  not checked: ");
    const both = await cli(verify, [...args, copy.dir]);
    expect([both.code, both.out.trimEnd().split("\n").at(-1)]).toEqual([
      1,
      "2 runs: 1 failed verification",
    ]);
    expect((await cli(verify, [])).code).toBe(2);
    expect((await cli(verify, ["nowhere"])).code).toBe(2);
    expect((await cli(verify, ["--key", "nowhere.pub", run.dir])).code).toBe(2);
    expect((await cli(verify, ["--ledger", "nowhere.jsonl", run.dir])).code).toBe(2);
    expect(await cli(verify, ["--key", join(run.root, "run.key"), run.dir])).toMatchObject({
      code: 2,
      err: expect.stringContaining("is a private key"),
    });
  });

  test("checks a folder without its journal, and accepts a ledger elsewhere", async () => {
    using copy = run.copy();
    rmSync(join(copy.dir, "events.jsonl"));
    expect(await cli(verify, [copy.dir])).toMatchObject({
      code: 1,
      out: expect.stringContaining(
        "NOT VERIFIED: SHA256SUMS lists files that are missing: events.jsonl",
      ),
    });
    writeFileSync(join(cwd, "other.jsonl"), "");
    expect(await cli(verify, ["--ledger", "other.jsonl", run.dir])).toMatchObject({
      code: 1,
      out: expect.stringContaining("does not list the start of run"),
    });
  });

  test("--json prints one object per run", async () => {
    const { out } = await cli(verify, ["--json", ...args]);
    expect(JSON.parse(out)).toMatchObject({
      schema: "firedrill.dev/verify/v1",
      run: run.run,
      ok: true,
      firstProblem: null,
    });
  });

  test("file names cannot inject terminal control characters", async () => {
    using copy = run.copy();
    copy.write("\u001b[31mred\u202e.txt", "x");
    const { code, out } = await cli(verify, [copy.dir]);
    expect(code).toBe(1);
    expect(
      Array.from(out).filter(
        (character) => (character < " " && character !== "\n") || character === "\u202e",
      ),
    ).toEqual([]);
  });
});
