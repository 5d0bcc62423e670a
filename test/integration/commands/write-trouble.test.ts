// Commands that cannot write must name the path and cause, exit with the "not written" code, and
// leave no partial files.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeEach, expect, test } from "vitest";
import { type CliResult, invokeCli } from "../../support/run-cli.ts";
import { signedRun } from "../../support/signed-run.ts";

const run = signedRun();
afterAll(() => run[Symbol.dispose]());
let cwd = "";
beforeEach(() => {
  const copy = run.copy();
  cwd = copy.root;
  return () => copy[Symbol.dispose]();
});

const cli = async (...args: readonly string[]): Promise<CliResult> => await invokeCli(cwd, ...args);
/**
 * Runs a script with `firedrill` as a separate process. A file size limit simulates a full disk,
 * where a write fails half-way.
 */
function shell(
  script: string,
  ...args: readonly string[]
): { readonly status: number | null; readonly stderr: string } {
  const main = fileURLToPath(new URL("../../../src/cli/main.ts", import.meta.url));
  const start = `import { main } from ${JSON.stringify(main)};\nprocess.on("SIGXFSZ", () => undefined);\nawait main();\n`;
  writeFileSync(join(cwd, "firedrill.mjs"), start);
  const define = 'firedrill() { "$NODE" firedrill.mjs "$@"; }';
  return spawnSync("bash", ["-c", `${define}\n${script}`, "bash", ...args], {
    cwd,
    encoding: "utf8",
    env: { ...process.env, NODE: process.execPath },
  });
}
const parts = (): readonly string[] =>
  (readdirSync(cwd, { recursive: true }) as string[]).filter((name) => name.includes(".part-"));

test.each<readonly [string, (cwd: string) => readonly string[], string, string]>([
  [
    "metrics",
    () => ["report", "trend", "--openmetrics", "run.pub/x.prom"],
    "ENOTDIR",
    "part of the path is a file, not a folder",
  ],
  [
    "metrics",
    () => ["report", "trend", "--openmetrics", "reports"],
    "EISDIR",
    "the path is a folder: specify a file",
  ],
  [
    "metrics",
    () => ["report", "trend", "--openmetrics", "/proc/none/x.prom"],
    "ENOENT",
    "the folder does not exist and cannot be created",
  ],
  [
    "a ledger",
    () => ["ledger", "merge", "run.pub/x.jsonl", "reports/ledger.jsonl"],
    "ENOTDIR",
    "part of the path is a file",
  ],
  [
    "a pack",
    () => ["report", "pack", "--quarter", "2026Q4", "--out", "/proc/none/x"],
    "ENOENT",
    "the folder does not exist and cannot be created",
  ],
  [
    "a pack",
    () => ["report", "pack", "--quarter", "2026Q4", "--out", "run.pub/x"],
    "ENOTDIR",
    "part of the path is a file",
  ],
  [
    "a report",
    (root) => {
      for (const name of ["report.html", "index.html"]) {
        const dir = name === "index.html" ? join(root, "reports") : join(root, "reports", run.run);
        spawnSync("rm", [join(dir, name)]);
        mkdirSync(join(dir, name, "x"), { recursive: true });
      }
      return ["report", "render", run.run];
    },
    "EISDIR",
    "the path is a folder: specify a file",
  ],
])("%s at an impossible path: %#", async (_what, prepare, code, hint) => {
  const ran = await cli(...prepare(cwd));
  expect(ran.err).toContain(code);
  expect(ran.err).toContain(`next: ${hint}`);
  expect(ran.err).not.toContain("this is a bug");
  expect(ran.code).toBe(3);
  expect(parts()).toEqual([]);
});

test("a key at an impossible path also reports the cause", async () => {
  const ran = await cli("keys", "init", "--out", "/proc/none/x.key");
  expect([ran.code, ran.err]).toEqual([
    2,
    expect.stringContaining("the folder does not exist and cannot be created"),
  ]);
});

test("a reports folder that is a file, and a ledger that is a folder, are usage errors", async () => {
  for (const args of [
    ["index", "run.pub"],
    ["trend", "--reports", "run.pub"],
    ["diff", "--reports", "run.pub", "a", "b"],
  ])
    expect(await cli("report", ...args)).toMatchObject({ code: 2 });
  expect(await cli("report", "pack", "--reports", "run.pub", "--quarter", "2026Q4")).toMatchObject({
    code: 2,
  });
  expect(await cli("ledger", "merge", "reports", "reports/ledger.jsonl")).toMatchObject({
    code: 2,
  });
});

test.each([
  ["report", "render", "RUN"],
  ["report", "index"],
  ["report", "trend", "--openmetrics", "m.prom"],
  ["ledger", "merge", "out.jsonl", "reports/ledger.jsonl"],
])("on a full disk, %s %s keeps existing files and leaves no partial ones", (...words) => {
  const args = words.map((word) => (word === "RUN" ? run.run : word));
  const reports = join(cwd, "reports");
  writeFileSync(join(reports, "index.html"), "before");
  writeFileSync(join(cwd, "m.prom"), "before");
  cpSync(join(reports, run.run), join(cwd, "before"), { recursive: true });
  const ran = shell('ulimit -f 1; firedrill "$@"', ...args);
  expect(ran.stderr).toMatch(
    /firedrill: ".+" cannot be written \(EFBIG\)\n {2}next: free some space/,
  );
  expect(ran.status).toBe(3);
  expect(parts()).toEqual([]);
  expect([
    readFileSync(join(reports, "index.html"), "utf8"),
    readFileSync(join(cwd, "m.prom"), "utf8"),
  ]).toEqual(["before", "before"]);
  expect(existsSync(join(cwd, "out.jsonl"))).toBe(false);
  for (const name of readdirSync(join(cwd, "before")))
    expect(
      readFileSync(join(reports, run.run, name)).equals(readFileSync(join(cwd, "before", name))),
      name,
    ).toBe(true);
});

test.each([
  ["empty", ""],
  ["binary", "\0\u0001\u0002"],
])(
  "a journal that is %s gives no report, and the help lists that exit code",
  async (_kind, bytes) => {
    writeFileSync(join(cwd, "reports", run.run, "events.jsonl"), bytes);
    const { code, err } = await cli("report", "render", run.run);
    expect([code, err.includes("this is a bug")]).toEqual([3, false]);
    expect((await cli("report", "render", "--help")).out).toMatch(/^ {2}3 {3}not written/m);
  },
);

test.each([
  ["a device that is full", "firedrill report trend --json > /dev/full", "ENOSPC"],
  [
    "a disk with room for a part",
    `ulimit -f 20; firedrill report render --format html ${run.run} > page.html`,
    "EFBIG",
  ],
])("the command reports an error when standard output is %s", (_what, script, code) => {
  const { status, stderr } = shell(script);
  expect(stderr).toBe(
    `firedrill: standard output could not be written (${code}): the output is incomplete\n  next: free some space, or specify another path\n`,
  );
  expect(status).toBe(3);
});

test("a reader that closes the pipe early is not an error", () => {
  const script = `firedrill report render --format csv ${run.run} | head -c 5 > /dev/null; exit "\${PIPESTATUS[0]}"`;
  expect(shell(script)).toMatchObject({ status: 0, stderr: "" });
});
