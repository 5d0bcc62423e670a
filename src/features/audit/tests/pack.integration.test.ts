// End-to-end tests of `firedrill report pack` on signed samples: packing, redaction, verification
// and failures.

import { execFileSync, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { type CliResult, invokeCli } from "../../../../test/support/run-cli.ts";
import { SAMPLES } from "../../../../test/support/sample-runs.ts";
import { generateKey, parseSigner } from "../../../evidence/keys.ts";
import { writeReports } from "../../../evidence/reports.ts";
import { sealRun } from "../../../evidence/seal.ts";
import { sha256Sums } from "../../../evidence/sums.ts";
import { sha256 } from "../../../util/digest.ts";

const key = generateKey(undefined);
let root = "";
let cwd = "";

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), "fd-pack-"));
  // Two runs that passed, and the ledger of all of them.
  for (const name of readdirSync(SAMPLES)) {
    if (name === "ledger.jsonl" || /-(leader-crash|total-loss-restore)-/.test(name))
      cpSync(join(SAMPLES, name), join(root, "reports", name), { recursive: true });
  }
  for (const folder of listRuns(join(root, "reports"))) {
    const dir = join(root, "reports", folder);
    writeReports(dir);
    for (const name of readdirSync(dir))
      if (/^SHA256SUMS|^run\.att/.test(name)) rmSync(join(dir, name));
    sealRun(dir, parseSigner(key.privatePem, "the test's key", undefined));
  }
  writeFileSync(join(root, "run.pub"), key.publicPem);
});
afterAll(() => rmSync(root, { recursive: true, force: true }));
beforeEach(() => {
  cwd = mkdtempSync(join(root, "cwd-"));
});

function listRuns(folder: string): readonly string[] {
  return readdirSync(folder).filter((name) => existsSync(join(folder, name, "events.jsonl")));
}

async function cli(...args: readonly string[]): Promise<CliResult> {
  return await invokeCli(cwd, ...args);
}

async function pack(...args: readonly string[]): Promise<CliResult> {
  return await cli(
    "report",
    "pack",
    "--reports",
    join(root, "reports"),
    "--key",
    join(root, "run.pub"),
    ...args,
  );
}

/** Contents of every file below a folder, by path. */
function contents(dir: string): ReadonlyMap<string, string> {
  const names = readdirSync(dir, { recursive: true, withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [join(entry.parentPath, entry.name)] : [],
  );
  return new Map(names.map((name) => [name.slice(dir.length + 1), readFileSync(name, "latin1")]));
}

describe("a quarter", () => {
  test("a folder pack has the unchanged runs, index, ledger, verification, OSCAL, controls and digests", async () => {
    const { code, out } = await pack("--quarter", "2026Q4", "--out", "pack");
    expect(out).toContain("2 runs from 2026Q4; 2 passed the verification checks that could be run");
    expect(code).toBe(0);
    const files = contents(join(cwd, "pack"));
    for (const name of [
      "index.html",
      "index.json",
      "ledger.jsonl",
      "verify.json",
      "verify.txt",
      "oscal-ar.json",
      "clauses.html",
      "clauses.json",
      "controls.md",
      "controls.html",
      "README.md",
    ])
      expect([...files.keys()]).toContain(name);
    for (const [name, text] of contents(join(root, "reports"))) {
      if (!name.startsWith("index.")) expect(files.get(name) === text, name).toBe(true);
    }
    execFileSync("sha256sum", ["-c", "--strict", "--quiet", "SHA256SUMS"], {
      cwd: join(cwd, "pack"),
    });
    const listed = (files.get("SHA256SUMS") ?? "")
      .split("\n")
      .flatMap((line) => (line === "" ? [] : [line.slice(66)]));
    expect(listed.toSorted()).toEqual(
      [...files.keys()].filter((name) => name !== "SHA256SUMS").toSorted(),
    );
    expect(files.get("verify.txt")).toContain("2 of 2 runs passed verification");
    const hashes = [
      ...(files.get("oscal-ar.json") ?? "").matchAll(
        /"href": "([^"#]+)",\s+"hashes": \[\s+\{\s+"algorithm": "SHA-256",\s+"value": "(\w+)"/g,
      ),
    ];
    expect(hashes.length).toBeGreaterThan(4);
    for (const [, href = "", hash = ""] of hashes) {
      const text = files.get(decodeURIComponent(href));
      if (text !== undefined) expect(sha256(Buffer.from(text, "latin1"))).toBe(hash);
    }
    for (const folder of listRuns(join(cwd, "pack")))
      expect(
        (await cli("report", "verify", "--key", join(root, "run.pub"), join(cwd, "pack", folder)))
          .code,
      ).toBe(0);
  });

  test("a tarball is reproducible, sorted and owned by 0/0", async () => {
    vi.stubEnv("USER", "somebody");
    expect((await pack("--quarter", "2026-Q4", "-o", "a.tar.gz")).code).toBe(0);
    vi.unstubAllEnvs();
    expect((await pack("--quarter", "2026q4", "-o", "sub/a.tar.gz")).code).toBe(0);
    expect(
      readFileSync(join(cwd, "a.tar.gz")).equals(readFileSync(join(cwd, "sub/a.tar.gz"))),
    ).toBe(true);
    const list = execFileSync("tar", ["tvzf", "a.tar.gz"], { cwd, encoding: "utf8" })
      .trimEnd()
      .split("\n");
    expect(list.every((line) => line.startsWith("-rw-r--r-- 0/0 "))).toBe(true);
    const names = execFileSync("tar", ["tzf", "a.tar.gz"], { cwd, encoding: "utf8" })
      .trimEnd()
      .split("\n");
    expect(names).toEqual(names.toSorted());
    expect(names.every((name) => name.startsWith("a/"))).toBe(true);
    expect(readdirSync(cwd).toSorted()).toEqual(["a.tar.gz", "sub"]);
  });
});

test("an empty quarter, an existing output and invalid options are refused with a hint", async () => {
  const empty = await pack("--quarter", "2025Q1");
  expect([empty.code, empty.err]).toEqual([
    2,
    expect.stringContaining("periods that have runs: 2026Q4"),
  ]);
  mkdirSync(join(cwd, "there"));
  const there = await pack("--quarter", "2026Q4", "--out", "there");
  expect([there.code, there.err]).toEqual([2, expect.stringContaining("already exists")]);
  for (const args of [
    ["--quarter", "2026Q5"],
    [],
    ["--quarter", "2026Q4", "x"],
    ["--quarter", "2026Q4", "--redact-word", "x"],
  ])
    expect((await pack(...args)).code).toBe(2);
  expect((await pack("--quarter", "2026Q4", "--redact", "--redact-field", "names")).err).toContain(
    "operator, host, target",
  );
  expect(readdirSync(cwd)).toEqual(["there"]);
});

test("a run that fails verification is packed and named, and the command fails", async () => {
  const reports = join(cwd, "reports");
  cpSync(join(root, "reports"), reports, { recursive: true });
  const [folder = ""] = listRuns(reports);
  writeFileSync(join(reports, folder, "report.md"), "better news");
  mkdirSync(join(reports, "no-time"));
  writeFileSync(join(reports, "no-time", "events.jsonl"), "x");
  const { code, out } = await cli(
    "report",
    "pack",
    "--reports",
    reports,
    "--quarter",
    "2026Q4",
    "--out",
    "pack",
  );
  expect(code).toBe(1);
  expect(out).toContain(
    `verification failed: ${folder}: files changed after SHA256SUMS was written: report.md`,
  );
  expect(out).toContain("left out: no-time");
  expect(readFileSync(join(cwd, "pack", "verify.txt"), "utf8")).toContain("DOES NOT HOLD");
  expect(readFileSync(join(cwd, "pack", "README.md"), "utf8")).toContain("no-time");
});

test("the pack's index also reports a run.json that was changed after sealing", async () => {
  const reports = join(cwd, "reports");
  cpSync(join(root, "reports"), reports, { recursive: true });
  const [folder = ""] = listRuns(reports);
  const file = join(reports, folder, "run.json");
  writeFileSync(file, readFileSync(file, "utf8").replaceAll("1.05 s", "105 ms"));
  expect(
    (await cli("report", "pack", "--reports", reports, "--quarter", "2026Q4", "--out", "pack"))
      .code,
  ).toBe(1);
  const { problems, attempts } = JSON.parse(
    readFileSync(join(cwd, "pack", "index.json"), "utf8"),
  ) as Record<string, readonly object[]>;
  expect(problems).toEqual([
    `${folder}: run.json does not match SHA256SUMS (see: firedrill report verify ${folder})`,
  ]);
  expect(attempts).toHaveLength(2);
  expect(JSON.stringify(attempts)).not.toContain("105 ms");
});

test("a full disk leaves no pack and no partial files", async () => {
  // A file size limit simulates a full disk: the write fails half-way in the same place.
  const script = `import { runCli } from ${JSON.stringify(fileURLToPath(new URL("../../../cli/main.ts", import.meta.url)))};
    const sink = { write: (text) => void process.stderr.write(text), columns: 80 };
    process.on("SIGXFSZ", () => undefined);
    process.exitCode = await runCli(process.argv.slice(2), { stdout: sink, stderr: sink, env: {}, cwd: ${JSON.stringify(cwd)}, color: false, isTTY: false,
      home: "/nonexistent", user: "t", interrupted: new AbortController().signal });`;
  writeFileSync(join(root, "limited.mjs"), script);
  // The largest file is below 320 KiB, and what cannot be compressed makes the tarball larger than
  // that.
  const reports = join(root, "large-reports");
  cpSync(join(root, "reports"), reports, { recursive: true });
  for (const name of ["a.bin", "b.bin"])
    writeFileSync(join(reports, listRuns(reports)[0] ?? "", name), randomBytes(250_000));
  for (const [out, kib] of [
    ["pack", 100],
    ["pack.tar.gz", 320],
  ] as const) {
    const command = `ulimit -f ${kib}; exec "$0" "$@"`;
    const args = [
      process.execPath,
      join(root, "limited.mjs"),
      "report",
      "pack",
      "--reports",
      reports,
      "--quarter",
      "2026Q4",
      "--out",
      out,
    ];
    const ran = spawnSync("bash", ["-c", command, ...args], { encoding: "utf8" });
    expect(ran.stderr).toContain("could not be written: EFBIG");
    expect(ran.status).toBe(3);
    expect(readdirSync(cwd)).toEqual([]);
  }
});

test.each([
  ["pack", 0o700],
  ["pack.tar.gz", 0o600],
])("only its owner may read %s", async (out, mode) => {
  await pack("--quarter", "2026Q4", "--out", out);
  expect(statSync(join(cwd, out)).mode & 0o777).toBe(mode);
});

describe("redacted", () => {
  const secrets = [
    "sre-on-call",
    "platform-sre",
    "/tmp/firedrill-home",
    "run-1b8f6a",
    "run-ab8ec9",
    "/usr/local/bin",
  ];

  let made = "";
  /** A copy of one pack with all fields, made once. */
  async function redactedCopy(): Promise<string> {
    if (made === "") {
      const dir = await redactedPack();
      made = join(root, "made");
      cpSync(dir, made, { recursive: true });
      return dir;
    }
    cpSync(made, join(cwd, "red"), { recursive: true });
    return join(cwd, "red");
  }

  async function redactedPack(): Promise<string> {
    const { code, err } = await pack("--quarter", "2026Q4", "--redact", "--out", "red");
    expect([code, err]).toEqual([0, ""]);
    return join(cwd, "red");
  }

  test("contains no name, address or path, and every run still verifies with the original's key", async () => {
    const dir = await redactedPack();
    for (const [name, text] of contents(dir))
      for (const secret of secrets)
        expect(text.includes(secret), `${secret} in ${name}`).toBe(false);
    execFileSync("sha256sum", ["-c", "--strict", "--quiet", "SHA256SUMS"], { cwd: dir });
    const folders = listRuns(dir).map((folder) => join(dir, folder));
    const verified = await cli("report", "verify", "--key", join(root, "run.pub"), ...folders);
    expect(verified.out).toContain("signed original.SHA256SUMS");
    expect(verified.code).toBe(0);
    const foreign = join(cwd, "foreign.pub");
    writeFileSync(foreign, generateKey(undefined).publicPem);
    expect((await cli("report", "verify", "--key", foreign, ...folders)).code).toBe(1);
    for (const folder of folders) {
      const { outcome } = JSON.parse(readFileSync(join(folder, "run.json"), "utf8")) as {
        outcome: string;
      };
      expect(outcome).toBe("passed");
    }
  });

  test("pages name each cluster by one letter and show no token, in Chinese too", async () => {
    const [reports, dir] = [join(cwd, "reports"), join(cwd, "red")];
    const runs = [
      "20261121T200146Z-leader-crash-9aff7b",
      "exercise/20261225T084717Z-etcd-leader-crashed-8eaa12",
    ];
    for (const run of runs)
      cpSync(
        new URL(`../../../../test/fixtures/recorded/${run}`, import.meta.url),
        join(reports, basename(run)),
        { recursive: true },
      );
    const quarter = ["--quarter", "2026Q4"];
    await cli("report", "pack", "--reports", reports, ...quarter, "--redact", "--out", dir);
    const folders = listRuns(dir).map((folder) => join(dir, folder));
    const chinese = ["--reports", dir, "--lang", "zh-CN"];
    await cli("report", "index", ...chinese);
    await cli("report", "clauses", ...quarter, ...chinese);

    const read = (page: string): string => readFileSync(join(dir, page), "utf8");
    for (const page of [...contents(dir).keys()].filter((name) => /\.(html|md|txt)$/.test(name)))
      expect(read(page), page).not.toMatch(/redacted(:|&#58;)sha/);
    expect(read("clauses.html")).toContain("2 drills on Cluster A (local), Cluster B:");
    const listNames = (page: string): string =>
      [...new Set(read(page).match(/(?:Cluster|集群) [A-Z]\b/g))].toSorted().join();
    const second = listRuns(dir)[1];
    expect(["index.html", `${second}/report.html`].map(listNames)).toEqual([
      "Cluster A,Cluster B",
      "Cluster B",
    ]);
    for (const page of ["index.zh-CN.html", "clauses.zh-CN.html"])
      expect(listNames(page)).toBe("集群 A,集群 B");
    const { out } = await cli("report", "render", "--format", "html", ...chinese, second ?? "");
    expect([out.includes("集群 B"), /redacted(:|&#58;)sha/.test(out)]).toEqual([true, false]);
    expect(read("clauses.json")).toContain("cluster:redacted:sha256:");
    // Another version judged these runs, and no signature covers a copy's figures.
    expect((await cli("report", "verify", ...folders)).code).toBe(3);
  });

  test("a value can be disclosed and checked, the salts are private, and the same salts give the same pack", async () => {
    const dir = await redactedPack();
    const file = join(cwd, "red.salts.json");
    expect(statSync(file).mode & 0o777).toBe(0o600);
    const { values, secret } = JSON.parse(readFileSync(file, "utf8")) as {
      secret: string;
      values: { value: string; salt: string; token: string }[];
    };
    const disclosed = values.find(({ value }) => value === "sre-on-call");
    expect(disclosed?.token).toBe(
      `redacted:sha256:${sha256(`${disclosed?.salt ?? ""}sre-on-call`)}`,
    );
    const all = contents(dir);
    for (const [name, text] of all)
      expect(text.includes(secret) || values.some(({ salt }) => text.includes(salt)), name).toBe(
        false,
      );
    expect([...all.values()].some((text) => text.includes(disclosed?.token ?? "?"))).toBe(true);
    expect(
      (await pack("--quarter", "2026Q4", "--redact", "--out", "again", "--salts", file)).code,
    ).toBe(0);
    expect(contents(join(cwd, "again"))).toEqual(all);
    writeFileSync(join(cwd, "mine.json"), "{}");
    expect(
      (await pack("--quarter", "2026Q4", "--redact", "--out", "third", "--salts", "mine.json"))
        .code,
    ).toBe(2);
    expect(
      (await pack("--quarter", "2026Q4", "--redact", "--out", "third", "--salts", "third/s.json"))
        .code,
    ).toBe(2);
    expect(readFileSync(join(cwd, "mine.json"), "utf8")).toBe("{}");
  });

  test("only the selected fields are redacted", async () => {
    // Without a ledger, so that only the journals name the operator.
    const reports = join(cwd, "reports");
    cpSync(join(root, "reports"), reports, { recursive: true });
    rmSync(join(reports, "ledger.jsonl"));
    const overrides = ["--redact", "--redact-field", "operator", "--redact-word", "leader"];
    expect(
      (
        await cli(
          "report",
          "pack",
          "--reports",
          reports,
          "--quarter",
          "2026Q4",
          "--out",
          "red",
          ...overrides,
        )
      ).err,
    ).toBe("");
    const dir = join(cwd, "red");
    const text = [...contents(dir)]
      .flatMap(([name, all]) => (name.endsWith("events.jsonl") ? [all] : []))
      .join("");
    expect([
      text.includes("sre-on-call"),
      text.includes("run-1b8f6a"),
      text.includes("Kill the leader"),
    ]).toEqual([false, true, false]);
  });

  const edits: readonly (readonly [string, (dir: string) => void, string])[] = [
    [
      "a whole line",
      (dir) => edit(dir, "events.jsonl", '"plannedMs":', '"plannedMs":1'),
      "was changed, but is not marked as redacted",
    ],
    [
      "what a redacted line shows",
      (dir) => edit(dir, "events.jsonl", '"seed":', '"seed":1'),
      "SHA256SUMS",
    ],
    ["the list of digests", (dir) => edit(dir, "events.digests", "\n", "a\n"), "events.digests"],
    ["a report", (dir) => edit(dir, "report.md", "passed", "perfect"), "report.md"],
    [
      "the original's sums",
      (dir) => edit(dir, "original.SHA256SUMS", "  run.json", "  Run.json"),
      "original.SHA256SUMS",
    ],
    [
      "the signature",
      (dir) => writeFileSync(join(dir, "original.SHA256SUMS.sig"), "x"),
      "original.SHA256SUMS.sig",
    ],
    ["the journal, by that of another run", (dir) => swapInOtherRun(dir), "original.SHA256SUMS"],
    [
      "no signature",
      (dir) => rmSync(join(dir, "original.SHA256SUMS.sig")),
      "original.SHA256SUMS.sig",
    ],
  ];
  test.each([
    [
      "figure",
      /"faultAtMs":(\d+)/,
      (_all: string, ms: string) => `"faultAtMs":${Number(ms) + 500}`,
    ],
    ["seal", /"resultDigest":"\w/, () => '"resultDigest":"x'],
  ])(
    "a %s that is edited as if by redaction is detected, even with new reports",
    async (_name, pattern, change) => {
      const pack = await redactedCopy();
      const dir = join(pack, listRuns(pack)[0] ?? "");
      const file = join(dir, "events.jsonl");
      const lines = readFileSync(file, "utf8").split("\n");
      const at = lines.findIndex((line) => pattern.test(line));
      const redacted = { line: sha256(lines[at] ?? ""), values: 1 };
      const edited = JSON.parse((lines[at] ?? "").replace(pattern, change)) as object;
      writeFileSync(file, lines.with(at, JSON.stringify({ ...edited, redacted })).join("\n"));
      writeReports(dir);
      writeFileSync(join(dir, "SHA256SUMS"), sha256Sums(dir));
      const { code, out } = await cli("report", "verify", "--key", join(root, "run.pub"), dir);
      expect([code, out]).toEqual([1, expect.stringContaining("a redacted line was edited")]);
    },
  );

  test.each(edits)("an edit of %s is detected", async (_name, change, named) => {
    const dir = await redactedCopy();
    const [folder = ""] = listRuns(dir);
    change(join(dir, folder));
    const { code, out } = await cli(
      "report",
      "verify",
      "--key",
      join(root, "run.pub"),
      join(dir, folder),
    );
    expect(code).toBe(1);
    expect(out.slice(out.indexOf("NOT VERIFIED")) + out).toContain(named);
    // An attacker can rewrite the copy's unsigned SHA256SUMS, so verification must not depend on
    // it.
    if (named === "SHA256SUMS") return;
    execFileSync(
      "bash",
      [
        "-c",
        "find . -type f ! -name SHA256SUMS | sed 's|^./||' | LC_ALL=C sort | xargs sha256sum > SHA256SUMS",
      ],
      {
        cwd: join(dir, folder),
      },
    );
    const again = await cli("report", "verify", "--key", join(root, "run.pub"), join(dir, folder));
    expect(again.code).toBe(1);
    expect(again.out).toContain(named);
  });

  /**
   * Replaces everything but the original's signed list with another, self-consistent redacted run.
   */
  function swapInOtherRun(dir: string): void {
    const other = listRuns(join(dir, "..")).find((folder) => !dir.endsWith(folder)) ?? "";
    for (const name of readdirSync(dir))
      if (!name.startsWith("original.")) cpSync(join(dir, "..", other, name), join(dir, name));
  }

  function edit(dir: string, name: string, from: string, to: string): void {
    const text = readFileSync(join(dir, name), "utf8");
    expect(text).toContain(from);
    writeFileSync(join(dir, name), text.replace(from, to));
  }
});
