import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readPlaybooks } from "./read.ts";

let cwd: string;
const head = (kind: string): string =>
  `apiVersion: firedrill.dev/${kind === "Playbook" ? "v2" : "v1"}\nkind: ${kind}\nmetadata: { name: s, title: S }\n`;
const suite = (name: string, ...playbooks: readonly string[]): void =>
  writeFileSync(
    join(cwd, "suites", name),
    `${head("Suite")}spec:\n  playbooks:\n${playbooks.map((each) => `    - ${each}\n`).join("")}`,
  );
const read = (...names: readonly string[]) =>
  readPlaybooks(names, { cwd, stdin: async () => new Uint8Array() }, new AbortController().signal);

beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-suite-"));
  for (const folder of ["suites", "kind"]) mkdirSync(join(cwd, folder));
  for (const file of ["a.yaml", "b.yaml", "kind/c.yaml"])
    writeFileSync(join(cwd, file), head("Playbook"));
});
afterAll(() => rmSync(cwd, { recursive: true }));

test("a suite expands to its playbooks, in order and without duplicates", async () => {
  suite("weekly.yaml", "../kind/c.yaml", "../a.yaml", "../a.yaml");
  suite("quarterly.yaml", "weekly.yaml", "../*.yaml");
  const names = async (...given: readonly string[]): Promise<readonly string[]> =>
    (await read(...given)).files.map(({ file }) => file);
  expect(await names("suites/weekly.yaml")).toEqual(["kind/c.yaml", "a.yaml"]);
  expect(await names("suites/quarterly.yaml")).toEqual(["kind/c.yaml", "a.yaml", "b.yaml"]);
  expect(await names("b.yaml", "suites/weekly.yaml", "kind")).toEqual([
    "b.yaml",
    "kind/c.yaml",
    "a.yaml",
  ]);
});

test.each([
  ["itself", ["loop.yaml"], "loop.yaml"],
  ["itself beside a playbook", ["../suites/loop.yaml", "../b.yaml"], "loop.yaml"],
  ["itself through another", ["back.yaml"], "back.yaml"],
  ["a pattern that matches only itself", ["loo*.yaml"], "loop.yaml"],
])("a suite that names %s is a problem at that entry", async (_, entries, file) => {
  suite("loop.yaml", ...entries);
  suite("back.yaml", "loop.yaml");
  expect((await read("a.yaml", "./suites/loop.yaml")).problems).toMatchObject([
    { file: expect.stringContaining(file), line: 6 },
  ]);
});

test("a pattern may match the suite itself, but suites must resolve to a playbook", async () => {
  suite("ring-b.yaml", "ring-a.yaml");
  suite("ring-a.yaml", "ring-*.yaml", "../b.yaml");
  expect(await read("suites/ring-a.yaml")).toMatchObject({
    files: [{ file: "b.yaml" }],
    problems: [],
  });
  suite("ring-a.yaml", "ring-*.yaml");
  expect((await read("suites/ring-a.yaml")).problems).toMatchObject([
    { message: expect.stringContaining("no playbook") },
  ]);
});

test("a text that a # cuts short gets a note, and a comment gets none", async () => {
  writeFileSync(
    join(cwd, "kind", "cut.txt"),
    `${head("Playbook")}a: Incident #12\nb: "Incident #13"\nc: 5s # why\n`,
  );
  expect((await read("kind/cut.txt")).notes).toEqual([
    expect.stringContaining('kind/cut.txt:4: "#12" is read as a comment'),
  ]);
});

test("a missing path is reported at its position in the suite", async () => {
  suite("wrong.yaml", "../a.yaml", "../kind/x.yaml");
  const { files, problems } = await read("suites/wrong.yaml");
  expect(files.map(({ file }) => file)).toEqual(["a.yaml"]);
  expect(problems).toEqual([
    expect.objectContaining({
      file: "suites/wrong.yaml",
      line: 7,
      code: "unreadable",
      message: '"kind/x.yaml": no such file or folder',
    }),
  ]);
});

test("an invalid suite is reported against the suite file", async () => {
  writeFileSync(join(cwd, "suites", "bad.yaml"), `${head("Suite")}spec: { playbook: [a.yaml] }\n`);
  const { files, problems } = await read("suites/bad.yaml");
  expect(files).toEqual([]);
  expect(problems.map(({ file, code }) => [file, code])).toContainEqual([
    "suites/bad.yaml",
    "unknown-key",
  ]);
  writeFileSync(join(cwd, "suites", "none.yaml"), `${head("Suite")}spec: { playbooks: [] }\n`);
  expect((await read("suites/none.yaml")).problems).toHaveLength(1);
});

test("a suite may be written as JSON", async () => {
  const spec = { playbooks: ["../a.yaml"] };
  const json = JSON.stringify({
    apiVersion: "firedrill.dev/v1",
    kind: "Suite",
    metadata: { name: "s", title: "S" },
    spec,
  });
  writeFileSync(join(cwd, "suites", "json.yaml"), json);
  expect((await read("suites/json.yaml")).files.map(({ file }) => file)).toEqual(["a.yaml"]);
});

test("the outermost suite with a target holds its playbooks, and no others", async () => {
  const hosting = (name: string, playbook: string): void =>
    writeFileSync(
      join(cwd, "suites", name),
      `${head("Suite")}spec: { target: { type: kind }, playbooks: [${playbook}] }\n`,
    );
  hosting("inner.yaml", "../a.yaml");
  hosting("outer.yaml", "inner.yaml");
  const { files } = await read("suites/outer.yaml", "a.yaml");
  expect(files.map(({ file, suite: host }) => [file, host?.file])).toEqual([
    ["a.yaml", "suites/outer.yaml"],
    ["a.yaml", undefined],
  ]);
});
