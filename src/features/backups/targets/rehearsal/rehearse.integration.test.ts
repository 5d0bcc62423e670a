// Bad backups are diagnosed without an etcd; test/e2e/rehearse-backup.test.ts boots good ones.
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test } from "vitest";
import {
  databaseFile,
  snapshotBytes,
  tarBytes,
  zipBytes,
} from "../../../../../test/support/backup-files.ts";
import { backupEvidence } from "../../core/evidence.ts";
import { readInspection } from "../../core/inspection.ts";
import { requireWholeFile } from "../../extract.ts";
import type { RehearseOp } from "./backup.ts";
import { surveyKeys } from "./key-survey.ts";
import { nameUnreadKeys } from "./other-keys.ts";
import { backupEntry } from "./rehearse.ts";

const never = new AbortController().signal;
const tools = {
  version: "3.6.16",
  etcd: "/none/etcd",
  etcdctl: "/none/etcdctl",
  etcdutl: "/none/etcdutl",
  source: "",
  limits: [],
  can: { bumpRevision: true },
};
const rehearsal = {
  env: {},
  kubeTools: async () => {
    throw new Error("no API server is asked for");
  },
};
const rehearse = (from: string): RehearseOp => ({
  op: "backup.rehearse",
  tag: "fd-a-1",
  from,
  apiServer: false,
  encryptionConfig: null,
  compareWith: null,
});
let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-rehearse-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const good = snapshotBytes(databaseFile());
test.each([
  ["empty", Buffer.alloc(0), /is empty/],
  ["cut short", good.subarray(0, 9000), /is damaged/],
  [
    "changed",
    Buffer.concat([good.subarray(0, 9000), Buffer.from("!"), good.subarray(9001)]),
    /modified or truncated/,
  ],
  ["cut at a page's end", databaseOfPages(9), /is a copy of a member's database/],
  ["another file", Buffer.from("hello ".repeat(100)), /is not an etcd snapshot/],
  [
    "cut, in a tar.gz",
    gzipSync(
      tarBytes({
        "ca.crt": Buffer.from("x"),
        "member/snap/db": databaseFile(),
        data: good.subarray(0, -1000),
      }),
    ),
    /is damaged/,
  ],
  [
    "cut, in a zip",
    zipBytes({ state: Buffer.from("{}"), data: good.subarray(0, -1000) }),
    /is damaged/,
  ],
  ["empty, in a tar", tarBytes({ "snapshot.db": Buffer.alloc(0) }), /is empty/],
  ["in a tar that is cut", tarBytes({ data: good }).subarray(0, 9000), /cannot be unpacked/],
  ["compressed and cut", gzipSync(good).subarray(0, 60), /cannot be unpacked/],
])(
  "a backup that is %s yields a finding with a fix and leaves nothing behind",
  async (_what, bytes, why) => {
    const from = join(dir, "backup.db");
    writeFileSync(from, bytes);
    const entry = backupEntry({
      tools: async () => tools,
      rehearsal,
      scratchDir: join(dir, "scratch"),
    });
    const found = backupEvidence(await entry.perform(rehearse(from), never));
    expect(found).toMatchObject({
      source: from,
      servedInMs: null,
      problem: { what: expect.stringMatching(why) as string },
    });
    expect(found?.problem?.cure).toMatch(/^(use|name|check) /);
    expect(existsSync(join(dir, "scratch", "fd-a-1"))).toBe(false);
  },
);

test("discard removes a killed rehearsal's leftovers and is idempotent", async () => {
  const entry = backupEntry({ tools: async () => tools, rehearsal, scratchDir: dir });
  mkdirSync(join(dir, "fd-a-1", "scratch-1-2-aa"), { recursive: true });
  mkdirSync(join(dir, "fd-b-1"));
  expect(await entry.perform({ op: "backup.discard", tag: "fd-a-1" }, never)).toEqual({
    did: "removed",
  });
  expect(await entry.perform({ op: "backup.discard", tag: "fd-a-1" }, never)).toEqual({
    did: "nothing: it was not there",
  });
  expect(existsSync(join(dir, "fd-b-1"))).toBe(true);
});

test("the space check requires twice the size for a compressed backup", async () => {
  const entry = backupEntry({ tools: async () => tools, rehearsal, scratchDir: dir });
  const needed = async (name: string, bytes: Buffer): Promise<number> => {
    const from = join(dir, name);
    writeFileSync(from, bytes);
    const check = entry.needs(rehearse(from), []).at(-1);
    if (check === undefined || !("measure" in check)) throw new Error("it asks for no room");
    return (await check.measure(never)).neededBytes - 128 * 1024 ** 2;
  };
  expect([await needed("a.db", good), await needed("a.db.gz", gzipSync(good))]).toEqual([
    good.length,
    2 * good.length,
  ]);
});

test.each([
  [Buffer.from("Salted__12345678"), /encrypted with openssl/],
  [gzipSync("age-encryption.org/v1"), /encrypted with age/],
  [Buffer.from("8c0d04090302aabb", "hex"), /encrypted with gpg/],
  [Buffer.from("BZh91AY"), /compressed with bzip2/],
  [tarBytes({ "snapshot.db.enc": Buffer.from("Salted__12345678") }), /encrypted with openssl/],
  [Buffer.from(gzipSync(good).toString("base64")), /encoded as base64/],
  [databaseOfPages(8), /a member's database/],
  [tarBytes({ main: good, events: good }), /more than one backup/],
])("a backup that cannot be opened is not reported as broken (%#)", async (bytes, why) => {
  const from = join(dir, "backup");
  writeFileSync(from, bytes);
  const entry = backupEntry({
    tools: async () => tools,
    rehearsal,
    scratchDir: join(dir, "scratch"),
  });
  expect(readInspection(await entry.perform(rehearse(from), never))?.findings.at(-1)).toMatchObject(
    {
      answer: "unknown",
      note: expect.stringMatching(why) as string,
      cure: expect.stringMatching(/use a|a plain copy/) as string,
    },
  );
});

test("a split or still growing backup is not reported as broken", async () => {
  const [piece, growing] = [join(dir, "snapshot.db.part-aa"), join(dir, "growing.db")];
  for (const file of [piece, growing]) writeFileSync(file, good.subarray(0, 9000));
  const entry = backupEntry({
    tools: async () => tools,
    rehearsal,
    scratchDir: join(dir, "scratch"),
  });
  const { findings = [] } = readInspection(await entry.perform(rehearse(piece), never)) ?? {};
  expect(findings.at(-1)).toMatchObject({
    answer: "unknown",
    note: expect.stringContaining("split backup") as string,
  });
  await expect(
    requireWholeFile({ file: growing, sizeBytes: 4096, takenAt: new Date(0) }),
  ).rejects.toThrow("changed while");
});

/** An eight-page database whose header declares this many pages. */
function databaseOfPages(declared: number): Buffer {
  const bytes = databaseFile(8);
  bytes.writeUInt32LE(4096, 24);
  bytes.writeBigUInt64LE(BigInt(declared), 56);
  return bytes;
}

test("a snapshot whose keys can't be sorted is not taken for one without Kubernetes", async () => {
  writeFileSync(join(dir, "odd.db"), good);
  const keys = await surveyKeys(join(dir, "odd.db"), never);
  expect(nameUnreadKeys(keys, false).findings).toMatchObject([{ answer: "unknown" }]);
});
