// Tampering with a signed run: every change is detected and named, and anything that can't be
// checked is reported.
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test, vi } from "vitest";
import { openBundle, signBundle } from "../../../src/evidence/bundle.ts";
import { generateKey, parsePublicKey, parseSigner } from "../../../src/evidence/keys.ts";
import { type KnownKey, readKnownKeys } from "../../../src/evidence/known-keys.ts";
import { derivedFiles, writeReports } from "../../../src/evidence/reports.ts";
import { sealRun } from "../../../src/evidence/seal.ts";
import { sha256Sums } from "../../../src/evidence/sums.ts";
import { verifyFolder } from "../../../src/evidence/verify/folder.ts";
import { verifyRun } from "../../../src/evidence/verify/verify.ts";
import { isMessage, messageText } from "../../../src/text/say.ts";
import { sha256 } from "../../../src/util/digest.ts";
import {
  failures,
  inEnglish,
  type SignedRun,
  sampleRuns,
  signedRun,
} from "../../support/signed-run.ts";

// Use the sample runs' version, so that every difference counts as tampering. released.test.ts
// covers other versions.
vi.mock("../../../src/util/version.ts", () => ({ version: () => "0.1.0" }));

const intact = signedRun();
const second = signedRun(sampleRuns.find((name) => name.includes("total-loss")) ?? "");
afterAll(() => {
  intact[Symbol.dispose]();
  second[Symbol.dispose]();
});

/** The verification result after applying `change` to a copy of the intact run. */
interface After {
  readonly first: string | null;
  readonly all: string;
  readonly notChecked: readonly string[];
}

function verifyAfter(change: (run: SignedRun) => void, keys?: readonly KnownKey[]): After {
  using run = intact.copy();
  change(run);
  const result = run.verify(keys);
  expect(result.ok).toBe(result.firstProblem === null);
  return {
    first: result.firstProblem,
    all: failures(result).join("\n"),
    notChecked: result.notChecked,
  };
}

function foreignKey(): {
  readonly known: KnownKey;
  readonly sign: (bytes: Uint8Array) => Buffer;
  readonly pem: string;
} {
  const { privatePem, publicPem } = generateKey(undefined);
  const publicKey = parsePublicKey(publicPem, "a stranger's key");
  return {
    known: {
      keyId: publicKey.keyId,
      name: "stranger",
      publicKey,
      notBefore: null,
      notAfter: null,
      roles: ["run"],
    },
    sign: parseSigner(privatePem, "a stranger's key", undefined).sign,
    pem: privatePem,
  };
}

test("an intact run verifies and still lists what files cannot prove", () => {
  const result = intact.verify();
  expect(failures(result)).toEqual([]);
  expect(result.run).toBe(intact.run);
  expect(result.checks.map(({ name }) => name)).toEqual([
    "complete",
    "files present",
    "files unchanged",
    "nothing added",
    "journal",
    "sealed",
    "run.json",
    "reports",
    "identity",
    "ledger",
    "signature",
    "key",
    "envelope",
    "attestation",
  ]);
  expect(result.notChecked.join("\n")).toMatch(/clock[\s\S]*who ran the drill/);
});

describe("files", () => {
  test.each(readdirSync(intact.dir))("a missing %s is detected", (name) => {
    const { all } = verifyAfter((run) => rmSync(join(run.dir, name)));
    expect(all).toContain(name);
  });

  test("an added file is detected, also in a subfolder", () => {
    expect(verifyAfter((run) => run.write("notes.txt", "x")).first).toBe(
      "files that SHA256SUMS does not list: notes.txt",
    );
    expect(
      verifyAfter((run) => {
        mkdirSync(join(run.dir, "logs"));
        run.write("logs/m1.log", "x");
      }).first,
    ).toBe("files that SHA256SUMS does not list: logs/m1.log");
  });

  test("a symlink is detected, whether it replaces a file or is added", () => {
    const { all } = verifyAfter((run) => {
      renameSync(join(run.dir, "report.md"), join(run.root, "elsewhere.md"));
      symlinkSync(join(run.root, "elsewhere.md"), join(run.dir, "report.md"));
    });
    expect(all).toContain("SHA256SUMS lists files that are missing: report.md");
    expect(
      verifyAfter((run) => symlinkSync("/etc/hostname", join(run.dir, "also.md"))).first,
    ).toContain("also.md");
  });

  test("an added report in another language is detected", () => {
    expect(verifyAfter((run) => run.write("report.xx.html", "<p>passed</p>")).first).toBe(
      "files that SHA256SUMS does not list: report.xx.html",
    );
  });

  test("hidden files are reported as not checked", () => {
    using run = intact.copy();
    run.write(".DS_Store", "x");
    const result = run.verify();
    expect([result.ok, result.notChecked[0]]).toEqual([
      true,
      ".DS_Store (SHA256SUMS leaves out hidden, lock and partial files)",
    ]);
  });

  test("a SHA256SUMS line that points outside the folder is rejected", () => {
    expect(
      verifyAfter((run) => run.write("SHA256SUMS", `${"0".repeat(64)}  ../../ledger.jsonl\n`))
        .first,
    ).toContain("SHA256SUMS, line 1");
  });

  test("a file not derived from the journal is checked by its digest alone", () => {
    const { first } = verifyAfter((run) => {
      run.write("notes.txt", "kept with the run");
      sealRun(run.dir, run.signer);
      run.write("notes.txt", "Kept with the run");
    });
    expect(first).toBe("files changed after SHA256SUMS was written: notes.txt");
  });

  test("reordering SHA256SUMS, repeating a line or dropping the final newline is detected", () => {
    const verifyRewritten = (change: (lines: readonly string[]) => readonly string[], end = "\n") =>
      verifyAfter((run) => {
        rmSync(join(run.dir, "SHA256SUMS.sig"));
        rmSync(join(run.dir, "run.att.sigstore.json"));
        run.write(
          "SHA256SUMS",
          `${change(run.read("SHA256SUMS").toString("utf8").trimEnd().split("\n")).join("\n")}${end}`,
        );
      }, []).first;
    expect(verifyRewritten((lines) => lines)).toBeNull();
    for (const first of [
      verifyRewritten((lines) => lines.toReversed()),
      verifyRewritten((lines) => [...lines, ...lines]),
      verifyRewritten((lines) => lines, ""),
    ])
      expect(first).toBe(
        "SHA256SUMS was edited: look for reordered lines, changed line endings or duplicate filenames",
      );
  });

  test("an edited report with an updated, unsigned SHA256SUMS still fails against the journal", () => {
    const { first } = verifyAfter((run) => {
      for (const name of ["SHA256SUMS.sig", "run.att.sigstore.json"]) rmSync(join(run.dir, name));
      run.write(
        "run.json",
        run.read("run.json").toString("utf8").replace('"outcome": "passed"', '"outcome": "failed"'),
      );
      run.write("SHA256SUMS", sha256Sums(run.dir));
    }, []);
    expect(first).toMatch(/^run\.json does not match the journal \(line \d+, byte \d+\)$/);
  });

  test("a report that differs from the journal is unconfirmed if another version made the run", () => {
    using run = intact.copy();
    for (const name of ["SHA256SUMS.sig", "run.att.sigstore.json"]) rmSync(join(run.dir, name));
    run.write("report.md", "of an earlier version\n");
    run.write("SHA256SUMS", sha256Sums(run.dir));
    const verify = (version: string) =>
      inEnglish(verifyRun(run.dir, { keys: [], ledger: null, rebuild: derivedFiles, version }));
    expect(verify("0.1.0").firstProblem).toContain(
      "report.md does not match the journal (line 1, byte",
    );
    const later = verify("9.9.9");
    expect(later).toMatchObject({ ok: false, unconfirmed: true });
    expect(later.notChecked.join("\n")).toContain(
      "the run is from version 0.1.0 and this is version 9.9.9",
    );
  });
});

describe("journal", () => {
  const cases: readonly (readonly [string, (run: SignedRun) => void, string | RegExp])[] = [
    [
      "cut in the middle of a line",
      (run) => run.write("events.jsonl", run.read("events.jsonl").subarray(0, -20)),
      /line 666 is cut off at byte \d+/,
    ],
    [
      "cut after a line",
      (run) => run.writeLines(run.lines().slice(0, -1)),
      "events.jsonl ends at line 665 without its final seal entry",
    ],
    ["emptied", (run) => run.write("events.jsonl", ""), "the journal is empty"],
    [
      "a line edited",
      (run) =>
        run.writeLines(
          run
            .lines()
            .map((line, index) => (index === 99 ? line.replace('"atMs":', '"atMs":1') : line)),
        ),
      "line 100 was edited or line 101 was replaced",
    ],
    [
      "a number edited",
      (run) =>
        run.writeLines(
          run
            .lines()
            .map((line, index) => (index === 99 ? line.replace('"seq":99', '"seq":98') : line)),
        ),
      "line 100 was edited: its sequence number is 98 instead of 99",
    ],
    [
      "no JSON any more",
      (run) =>
        run.writeLines(run.lines().map((line, index) => (index === 99 ? line.slice(1) : line))),
      "line 100 was edited: it is not a JSON object",
    ],
    [
      "two lines exchanged",
      (run) => run.writeLines(exchange(run.lines(), 99, 100)),
      "line 100 is out of order: it belongs after line 101",
    ],
    [
      "a line repeated",
      (run) =>
        run.writeLines(
          run.lines().flatMap((line, index) => (index === 99 ? [line, line] : [line])),
        ),
      "line 101 repeats line 100",
    ],
    [
      "lines removed",
      (run) => run.writeLines(run.lines().toSpliced(99, 3)),
      "3 lines were removed before line 100",
    ],
    [
      "lines of another run",
      (run) => run.writeLines(run.lines().with(99, second.lines()[99] ?? "")),
      /line 100 comes from another run, which started at 2026-11-21T07:50:01\.\d+Z; this one started at 2026-11-21T07:49:44\.\d+Z/,
    ],
    [
      "another run's tail",
      (run) => run.writeLines([...run.lines().slice(0, 99), ...second.lines().slice(99)]),
      "line 100 comes from another run",
    ],
    [
      "another run's journal",
      (run) => run.write("events.jsonl", second.read("events.jsonl")),
      "but its journal belongs to run 20261121T075001Z-total-loss-restore",
    ],
    [
      "lines after the seal",
      (run) =>
        appendFileSync(
          join(run.dir, "events.jsonl"),
          `${forgeNextLine(run, { type: "note", data: {} })}\n`,
        ),
      "line 667 was added after the journal was sealed at line 666",
    ],
    [
      "another start",
      (run) =>
        run.writeLines([
          ...run.lines().slice(0, -1),
          forgeLineAfter(run.lines().slice(0, -1), { type: "run.started", data: { run: "other" } }),
        ]),
      "line 666 starts another run (other)",
    ],
    [
      "a seal that counts others",
      (run) =>
        run.writeLines([
          ...run.lines().slice(0, -1),
          forgeLineAfter(run.lines().slice(0, -1), { type: "run.sealed", data: { events: 12 } }),
        ]),
      "the journal's seal entry (line 666) says that 12 lines precede it, but the actual count is 665",
    ],
    ["no start", (run) => run.writeLines(run.lines().slice(1)), "1 line was removed before line 1"],
  ];
  test.each(cases)("%s", (_name, change, expected) => {
    const { all } = verifyAfter(change);
    if (typeof expected === "string") expect(all).toContain(expected);
    else expect(all).toMatch(expected);
  });

  test("a valid chain of nonsense events is reported without a crash", () => {
    const { all } = verifyAfter((run) => {
      const first = JSON.stringify({
        seq: 0,
        ts: "x",
        atMs: 0,
        prev: "0".repeat(64),
        type: "run.started",
        data: { run: 7 },
      });
      run.writeLines([
        first,
        forgeLineAfter([first], { type: "samples", data: null }),
        forgeLineAfter([first, ""], { type: "run.sealed", data: { events: 2 } }),
      ]);
    });
    expect(all).toContain("events.jsonl");
  });

  test("a killed run is reported as incomplete", () => {
    const { first } = verifyAfter((run) => {
      for (const name of readdirSync(run.dir))
        if (name !== "events.jsonl") rmSync(join(run.dir, name));
      run.writeLines(run.lines().slice(0, 300));
    });
    expect(first).toBe(
      "SHA256SUMS is missing and the journal has no seal: the run is still going, or its runner was killed (see: firedrill status)",
    );
  });
});

describe("signer and location", () => {
  test("without a key, the signature is reported as not checked", () => {
    const result = intact.verify([]);
    expect(result.ok).toBe(true);
    expect(result.notChecked.join("\n")).toContain(
      `the signature names key ${intact.signer.keyId}, but no public key was given`,
    );
  });

  test("an unsigned run fails if a key is given", () => {
    const unsign = (run: SignedRun): void =>
      ["SHA256SUMS.sig", "run.att.sigstore.json"].forEach((name) => rmSync(join(run.dir, name)));
    expect(verifyAfter(unsign).first).toBe("SHA256SUMS.sig is missing: the run is not signed");
    expect(verifyAfter(unsign, []).first).toBeNull();
  });

  test("a run signed by an unknown key fails", () => {
    const { first, notChecked } = verifyAfter(() => undefined, [foreignKey().known]);
    expect(
      notChecked.filter((what) =>
        what.includes("the signature matches none of the keys you provided"),
      ),
    ).toHaveLength(2);
    expect(first).toBe(
      `SHA256SUMS.sig says that it was signed with key ${intact.signer.keyId}, which is not among the keys you provided`,
    );
  });

  test("if a signature file is missing, the checks that depend on it are reported as not checked", () => {
    for (const [gone, text] of [
      [["SHA256SUMS.sig"], "the key, the envelope and the attestation (SHA256SUMS.sig is missing)"],
      [
        ["run.att.sigstore.json"],
        "the key, the envelope and the attestation (run.att.sigstore.json is missing)",
      ],
      [
        ["SHA256SUMS.sig", "run.att.sigstore.json"],
        "the key, the envelope and the attestation (run.att.sigstore.json is missing)",
      ],
    ] as const) {
      const { first, notChecked } = verifyAfter((run) =>
        gone.forEach((name) => rmSync(join(run.dir, name))),
      );
      expect([first, notChecked]).toEqual([
        expect.stringContaining("is missing"),
        expect.arrayContaining([expect.stringContaining(text)]),
      ]);
    }
  });

  test("another key's signature under a known key's hint fails", () => {
    const { first } = verifyAfter((run) =>
      run.write("SHA256SUMS.sig", foreignKey().sign(run.read("SHA256SUMS"))),
    );
    expect(first).toContain("SHA256SUMS.sig does not match SHA256SUMS");
  });

  test("a key that may only sign reviews fails for a run", () => {
    const { first } = verifyAfter(
      () => undefined,
      intact.keys.map((key) => ({ ...key, roles: ["review" as const] })),
    );
    expect(first).toContain('key "run.pub" may sign reviews, not runs');
  });

  test("a key that was expired or not yet valid at the run's time fails", () => {
    const finished = Date.parse("2026-11-21T07:49:59.389Z");
    const within = (notBefore: number | null, notAfter: number | null) =>
      verifyAfter(
        () => undefined,
        intact.keys.map((key) => ({ ...key, notBefore, notAfter })),
      ).first;
    expect(within(finished, finished)).toBeNull();
    expect(within(null, finished - 1)).toContain("it was valid until 2026-11-21T07:49:59.388Z");
    expect(within(finished + 1, null)).toContain("it is valid from 2026-11-21T07:49:59.390Z");
  });

  test("the same key's signature from another run fails", () => {
    using other = intact.copy();
    other.write("extra.txt", "x");
    sealRun(other.dir, other.signer);
    expect(
      verifyAfter((run) => run.write("SHA256SUMS.sig", other.read("SHA256SUMS.sig"))).first,
    ).toContain("SHA256SUMS.sig does not match SHA256SUMS");
    expect(
      verifyAfter((run) => run.write("run.att.sigstore.json", other.read("run.att.sigstore.json")))
        .first,
    ).toContain(
      "run.att.sigstore.json and SHA256SUMS do not list the same checksums for extra.txt",
    );
  });

  test("signatures by two different keys fail", () => {
    const { pem } = foreignKey();
    const { all } = verifyAfter((run) => {
      const kept = run.read("SHA256SUMS.sig");
      sealRun(run.dir, parseSigner(pem, "x", undefined));
      run.write("SHA256SUMS.sig", kept);
    });
    expect(all).toContain("but SHA256SUMS.sig was signed with a different key");
  });

  test("an attestation that contradicts the run's result fails", () => {
    const { all } = verifyAfter((run) => {
      const bundle = run.read("run.att.sigstore.json").toString("utf8");
      const payload = /"payload": "([^"]+)"/.exec(bundle)?.[1] ?? "";
      const changed = Buffer.from(payload, "base64")
        .toString("utf8")
        .replace('"PASSED"', '"FAILED"');
      run.write(
        "run.att.sigstore.json",
        bundle.replace(payload, Buffer.from(changed).toString("base64")),
      );
    });
    expect(all).toContain("run.att.sigstore.json says FAILED, but the journal's result is PASSED");
    expect(all).toContain("run.att.sigstore.json: the signature does not match its payload");
  });

  /**
   * Changes the run's statement, and either re-signs it with the run's key or keeps the old
   * signature.
   */
  const editStatement =
    (change: (statement: string) => string, signed: boolean) => (run: SignedRun) => {
      const opened = openBundle(run.read("run.att.sigstore.json").toString("utf8"));
      if (isMessage(opened)) throw new Error(messageText(opened));
      const payload = Buffer.from(change(opened.payload.toString("utf8")));
      const sign = signed ? run.signer.sign : () => opened.signature;
      run.write("run.att.sigstore.json", signBundle(payload, { ...run.signer, sign }));
    };

  test("a validly signed attestation of another type fails", () => {
    const change = editStatement(
      (statement) => statement.replace("test-result/v0.1", "test-result/v0.2"),
      true,
    );
    expect(verifyAfter(change).first).toBe(
      "run.att.sigstore.json: predicateType is not https://in-toto.io/attestation/test-result/v0.1",
    );
    const other = editStatement(
      (statement) => statement.replace("Statement/v1", "Statement/v0.1"),
      true,
    );
    expect(verifyAfter(other).first).toBe(
      "run.att.sigstore.json: _type is not https://in-toto.io/Statement/v1",
    );
  });

  test("an attestation that claims more than the run shows fails even without a key", () => {
    const change = editStatement(
      (statement) => statement.replace('"passedTests":[', '"passedTests":["everything: always",'),
      false,
    );
    expect(verifyAfter(change, []).first).toBe("run.att.sigstore.json does not describe this run");
  });

  test("a folder named after another run fails, and a name that is not a run id is not compared", () => {
    using run = intact.copy();
    const moved = join(run.root, "reports", second.run);
    renameSync(run.dir, moved);
    expect(inEnglish(verifyFolder(moved, { keys: run.keys, ledger: null })).firstProblem).toBe(
      `the folder is named ${second.run}, but its journal belongs to run ${run.run}`,
    );
    const evidence = join(run.root, "reports", "evidence");
    renameSync(moved, evidence);
    const result = inEnglish(verifyFolder(evidence, { keys: run.keys, ledger: null }));
    expect([result.ok, result.notChecked[0]]).toEqual([
      true,
      "which run this is (the folder's name \"evidence\" is not a run's id)",
    ]);
  });

  test("a ledger that is missing, edited, or lacks or contradicts the run's entries is reported", () => {
    const ledger = (change: (lines: readonly string[]) => readonly string[]) =>
      verifyAfter((run) => {
        const file = join(run.root, "reports", "ledger.jsonl");
        writeFileSync(
          file,
          change(readFileSync(file, "utf8").trimEnd().split("\n"))
            .map((line) => `${line}\n`)
            .join(""),
        );
      }).first;
    expect(ledger(() => [])).toContain("ledger.jsonl does not list the start of run");
    expect(ledger((lines) => lines.slice(0, 1))).toContain(
      "ledger.jsonl does not list the end of run",
    );
    expect(
      ledger((lines) => [
        lines[0] ?? "",
        (lines[1] ?? "").replace(/"journalHead":"../, '"journalHead":"zz'),
      ]),
    ).toContain("ledger.jsonl recorded journal digest zz");
    expect(
      ledger((lines) => lines.with(0, (lines[0] ?? "").replace("sre-on-call", "somebody"))),
    ).toContain("ledger.jsonl");
    expect(ledger((lines) => [(lines[0] ?? "").replace("sre-on-call", "somebody")])).toContain(
      "the journal refers to ledger line",
    );
    using run = intact.copy();
    rmSync(join(run.root, "reports", "ledger.jsonl"));
    expect(run.verify().notChecked[0]).toContain("the ledger of attempts (none was given");
  });

  test("a review signature without its review fails", () => {
    expect(verifyAfter((run) => run.write("review.json.sig", "x")).first).toBe(
      "review.json is missing, although its signature exists",
    );
  });
});

describe("a list of keys", () => {
  const entry = {
    name: "ci",
    publicKey: intact.signer.publicPem,
    notBefore: "2026-01-01",
    notAfter: "2026-12-31",
    roles: ["run"],
  };
  const list = (value: unknown): readonly KnownKey[] => {
    writeFileSync(join(intact.root, "keys.json"), JSON.stringify(value));
    return readKnownKeys("keys.json", intact.root);
  };

  test("validity dates include their whole day, in UTC", () => {
    const [key] = list([entry]);
    expect([key?.keyId, key?.notBefore, key?.notAfter]).toEqual([
      intact.signer.keyId,
      Date.parse("2026-01-01T00:00:00Z"),
      Date.parse("2026-12-31T23:59:59.999Z"),
    ]);
    expect(intact.verify(list([entry])).ok).toBe(true);
  });

  test.each([
    ["no list", {}, "is not a list of keys"],
    ["empty", [], "is not a list of keys"],
    ["an unknown field", [{ ...entry, expires: "x" }], "expires"],
    ["no date", [{ ...entry, notAfter: "next year" }], "at 0.notAfter"],
    ["an unknown role", [{ ...entry, roles: ["admin"] }], "at 0.roles.0"],
    [
      "the id of another key",
      [{ ...entry, keyId: "0".repeat(64) }],
      "does not match the entry's public key",
    ],
    ["a private key", [{ ...entry, publicKey: foreignKey().pem }], "is a private key"],
  ])("%s", (_name, value, message) => {
    expect(() => list(value)).toThrow(message);
  });
});

describe("sealing", () => {
  const bytes = (run: SignedRun): readonly string[] =>
    readdirSync(run.dir)
      .toSorted()
      .map((name) => `${name} ${sha256(run.read(name))}`);

  test("resealing with the same key or without one changes nothing", () => {
    using run = intact.copy();
    const before = bytes(run);
    writeReports(run.dir);
    expect(sealRun(run.dir, run.signer)).toEqual({
      summed: true,
      signedBy: run.signer.keyId,
      warnings: [],
    });
    expect(sealRun(run.dir, null)).toEqual({ summed: true, signedBy: null, warnings: [] });
    expect(bytes(run)).toEqual(before);
  });

  test("a damaged signature is regenerated with the key", () => {
    using run = intact.copy();
    run.write("SHA256SUMS.sig", "x");
    sealRun(run.dir, run.signer);
    expect(run.verify().ok).toBe(true);
    run.write("run.att.sigstore.json", "{}");
    sealRun(run.dir, run.signer);
    expect(run.verify().ok).toBe(true);
  });

  test("another key re-signs the run with a warning", () => {
    using run = intact.copy();
    const { known, pem } = foreignKey();
    expect(sealRun(run.dir, parseSigner(pem, "x", undefined)).warnings).toEqual([
      `signed again by key ${known.keyId}; the previous key was ${run.signer.keyId}`,
    ]);
    expect([run.verify().ok, run.verify([known]).ok]).toEqual([false, true]);
  });

  test("changed signed files are not resealed without a key, and cause a warning", () => {
    using run = intact.copy();
    run.write("report.md", "by a later version\n");
    const before = bytes(run);
    expect(sealRun(run.dir, null)).toMatchObject({
      summed: false,
      warnings: [expect.stringContaining("report.md changed after it was signed")],
    });
    expect(bytes(run)).toEqual(before);
    sealRun(run.dir, run.signer);
    expect(failures(run.verify())).toEqual([
      expect.stringContaining("reports: report.md does not match the journal"),
    ]);
  });

  test("a changed journal never gets fresh digests, signed or not", () => {
    using run = intact.copy();
    rmSync(join(run.dir, "SHA256SUMS.sig"));
    rmSync(join(run.dir, "run.att.sigstore.json"));
    const lines = run.lines();
    const cut = lines.slice(0, 400);
    run.writeLines([...cut, forgeLineAfter(cut, { type: "run.sealed", data: { events: 400 } })]);
    const before = run.read("SHA256SUMS");
    expect(sealRun(run.dir, run.signer).warnings).toEqual([
      "events.jsonl does not match SHA256SUMS; nothing was resealed",
    ]);
    expect(run.read("SHA256SUMS").equals(before)).toBe(true);
  });

  test("a journal that a recovery continued after its seal is resealed", () => {
    using run = intact.copy();
    const lines = run.lines();
    for (const body of [
      { type: "recover.started", data: { by: "ann", reason: "left broken" } },
      {
        type: "run.finished",
        data: { outcome: "passed", leftBroken: false, reasons: [], verdicts: {} },
      },
    ])
      lines.push(forgeLineAfter(lines, body));
    lines.push(forgeLineAfter(lines, { type: "run.sealed", data: { events: lines.length } }));
    run.writeLines(lines);
    writeReports(run.dir);
    expect(sealRun(run.dir, run.signer)).toEqual({
      summed: true,
      signedBy: run.signer.keyId,
      warnings: [],
    });
    const result = run.verify();
    expect(result.checks.find(({ name }) => name === "sealed")?.detail).toBe(
      "the journal was sealed after 668 lines; a recovery added events after line 666",
    );
    // Writing the ledger's closing line is the recovery's job.
    expect(failures(result)).toEqual([
      expect.stringContaining("ledger: ledger.jsonl recorded journal digest"),
    ]);
  });

  test("a run whose journal has no seal is not sealed", () => {
    using run = intact.copy();
    for (const name of ["SHA256SUMS", "SHA256SUMS.sig", "run.att.sigstore.json"])
      rmSync(join(run.dir, name));
    run.writeLines(run.lines().slice(0, 300));
    writeReports(run.dir);
    expect(sealRun(run.dir, run.signer)).toEqual({
      summed: false,
      signedBy: null,
      warnings: ["the journal is not complete (it has no seal), so there is no SHA256SUMS"],
    });
    expect(readdirSync(run.dir)).not.toContain("SHA256SUMS");
  });
});

function exchange(lines: readonly string[], a: number, b: number): readonly string[] {
  return lines.with(a, lines[b] ?? "").with(b, lines[a] ?? "");
}

/** A forged line that chains correctly to the lines before it. */
function forgeLineAfter(lines: readonly string[], body: object): string {
  const last = JSON.parse(lines.at(-1) || '{"ts":"2026-11-21T07:49:59.390Z","atMs":1}') as {
    readonly ts: string;
    readonly atMs: number;
  };
  return JSON.stringify({
    seq: lines.length,
    ts: last.ts,
    atMs: last.atMs,
    prev: sha256(lines.at(-1) ?? ""),
    ...body,
  });
}

function forgeNextLine(run: SignedRun, body: object): string {
  return forgeLineAfter(run.lines(), body);
}
