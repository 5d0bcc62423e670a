import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { databaseFile, snapshotBytes } from "../../../test/support/backup-files.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { loadRegistry } from "../registry.ts";
import { withFiles } from "./playbook-files.ts";

// DIR/books/restore.yaml, run from DIR.
const dir = mkdtempSync(join(tmpdir(), "firedrill-files-"));
afterAll(() => rmSync(dir, { recursive: true }));
mkdirSync(join(dir, "books"));
const snapshot = snapshotBytes(databaseFile());
writeFileSync(join(dir, "books", "beside.db"), snapshot);
writeFileSync(join(dir, "books", "both.db"), snapshot);
writeFileSync(join(dir, "both.db"), "another one");
writeFileSync(join(dir, "started-here.db"), gzipSync(snapshot));
writeFileSync(join(dir, "books", "empty.db"), "");
writeFileSync(join(dir, "books", "member.db"), databaseFile());

const registry = await loadRegistry();
const SAVE = "{ name: Save, drill: etcd-snapshot }";
const LAST = "{ name: Wait, hold: 1s }";

async function read(
  from: string,
  { first = SAVE, last = LAST, file = "books/restore.yaml", set = {} } = {},
) {
  const text = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: restore, title: Restore }
spec:
  method:
    - ${first}
    - { name: Restore, drill: etcd-snapshot-restore, with: { from: ${from} } }
    - ${last}
  parameters: { backup: { type: string, default: Save } }
`;
  const checked = await withFiles(
    parsePlaybook(text, file, registry, { set }),
    dir,
    new AbortController().signal,
  );
  if ("problems" in checked) return checked.problems;
  const restore = checked.playbook.method.find(({ name }) => name === "Restore");
  return restore?.kind === "drill" ? restore.with["from"] : undefined;
}

test("a file resolves against the playbook's folder; a step name is left unchanged", async () => {
  expect(await read("Save")).toBe("Save");
  expect(await read("beside.db")).toBe(join(dir, "books/beside.db"));
  expect(await read("both.db")).toBe(join(dir, "books/both.db"));
  expect(await read(join(dir, "books/beside.db"))).toBe(join(dir, "books/beside.db"));
  expect(await read("books/beside.db", { file: "<stdin>" })).toBe(join(dir, "books/beside.db"));
});

test("only a path from a parameter may start at the working directory", async () => {
  const given = (backup: string) => read('"${{ parameters.backup }}"', { set: { backup } });
  expect(await given("./started-here.db")).toBe(join(dir, "started-here.db"));
  expect(await given("both.db")).toBe(join(dir, "books/both.db"));
  expect(await read("./started-here.db")).toMatchObject([{ code: "unusable-file" }]);
});

test.each([
  [
    "Sav",
    "unknown-step",
    /"Sav" is neither a file nor an earlier snapshot step/,
    'did you mean "Save"?',
  ],
  ["Wait", "unknown-step", /step "Wait" comes later/, "move it up"],
  [
    "./rotated.db",
    "unusable-file",
    /no such file: ".*\/books\/rotated.db"/,
    /rotated away; a relative path starts at the playbook's folder/,
  ],
  ["./besides.db", "unusable-file", /no such file/, /did you mean ".*\/books\/beside.db"\?/],
  ["empty.db", "unusable-file", /is empty/, /use another backup/],
  ["member.db", "unusable-file", /lacks the checksum/, /etcdctl snapshot save/],
])("%s is rejected with its position", async (from, code, message, hint) => {
  const at = `    - { name: Restore, drill: etcd-snapshot-restore, with: { from: `.length + 1;
  expect(await read(from)).toEqual([
    {
      file: "books/restore.yaml",
      line: 7,
      column: at,
      endColumn: at + from.length,
      code,
      message: expect.stringMatching(message) as string,
      hint: expect.stringMatching(hint) as string,
    },
  ]);
});

test("restoring from a step that takes no snapshot is rejected", async () => {
  const found = await read("Save", { first: "{ name: Save, drill: etcd-compact }" });
  expect(found).toMatchObject([{ code: "unknown-step", message: 'step "Save" takes no snapshot' }]);
});

test("a snapshot age check must name an earlier snapshot step", async () => {
  const check = (from: string): string =>
    `{ name: Look, check: [{ snapshot-fresh: { from: ${from}, maxAge: 1m } }] }`;
  expect(await read("Save", { last: check("Save") })).toBe("Save");
  expect(await read("Save", { last: check("Sav") })).toMatchObject([
    { code: "unknown-step", message: 'no step called "Sav"', line: 8 },
  ]);
  expect(await read("Save", { last: check("Restore") })).toMatchObject([
    { message: 'step "Restore" takes no snapshot' },
  ]);
});

test("a file need not exist yet if an earlier command step may create it", async () => {
  const first = "{ name: Fetch it, drill: command, with: { argv: [./fetch.sh] } }";
  expect(await read("./fetched.db", { first })).toBe(join(dir, "books/fetched.db"));
});
