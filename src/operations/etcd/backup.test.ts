import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as zlib from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { databaseFile, snapshotBytes, zipBytes } from "../../../test/support/backup-files.ts";
import type { Packing } from "../../core/operations/snapshots.ts";
import { readBackup } from "./backup.ts";
import { unpackBackup } from "./backup-unpack.ts";

const dir = mkdtempSync(join(tmpdir(), "firedrill-backup-"));
afterAll(() => rmSync(dir, { recursive: true }));
const never = new AbortController().signal;

const database = databaseFile();
const snapshot = snapshotBytes(database);

function writeBackup(name: string, bytes: Buffer): string {
  const file = join(dir, name);
  writeFileSync(file, bytes);
  return file;
}

// File names are meaningless or misleading.
const packed: readonly (readonly [name: string, bytes: Buffer, packing: Packing])[] = [
  ["nightly", zlib.gzipSync(snapshot), "gzip"],
  [
    "two-members.zip",
    Buffer.concat([
      zlib.gzipSync(snapshot.subarray(0, 5000)),
      zlib.gzipSync(snapshot.subarray(5000)),
    ]),
    "gzip",
  ],
  ["k3s.db", zipBytes({ "etcd-snapshot-1": snapshot }), "zip"],
  ["stored.zip", zipBytes({ "etcd-snapshot-1": snapshot }, { stored: true }), "zip"],
  ["a.gz", zlib.zstdCompressSync(snapshot), "zstd"],
];

test.each(packed)(
  "a compressed backup is read, whatever it is called: %s",
  async (name, bytes, packing) => {
    const backup = writeBackup(name, bytes);
    expect(await readBackup(backup, never)).toEqual({ packing, sizeBytes: snapshot.length });
    const file = join(dir, `${name}-unpacked.db`);
    expect(
      await unpackBackup({ op: "snapshot.unpack", backup, packing, file }, never),
    ).toMatchObject({ file, sizeBytes: snapshot.length });
    expect(readFileSync(file).equals(snapshot)).toBe(true);
    expect(statSync(file).mode & 0o777).toBe(0o600);
  },
);

test("an uncompressed snapshot is read as it is", async () => {
  expect(await readBackup(writeBackup("plain.gz", snapshot), never)).toEqual({
    packing: null,
    sizeBytes: snapshot.length,
  });
});

const flipped = Buffer.from(snapshot);
flipped.writeUInt8(flipped.readUInt8(9000) ^ 1, 9000);
const tar = Buffer.alloc(10_240);
tar.write("ustar", 257);

test.each([
  ["empty", Buffer.alloc(0), /is empty$/],
  ["empty.gz", zlib.gzipSync(Buffer.alloc(0)), /is empty once it is unpacked \(gzip\)/],
  ["member's db", database, /lacks the checksum that `etcdctl snapshot save` appends/],
  [
    "member's db.gz",
    zlib.gzipSync(database),
    /lacks the checksum that `etcdctl snapshot save` appends/,
  ],
  [
    "cut short",
    snapshot.subarray(0, -1000),
    /is damaged: the file is truncated, .*: \d+ bytes is not a valid snapshot size/,
  ],
  [
    "cut to whole pages and 32 bytes",
    snapshot.subarray(0, 4096 * 3 + 32),
    /is damaged: .*its trailer says/,
  ],
  ["flipped", flipped, /is damaged: .*its trailer says/],
  [
    "cut.gz",
    zlib.gzipSync(snapshot).subarray(0, -20),
    /is compressed \(gzip\) and cannot be unpacked: unexpected end of file/,
  ],
  ["cut.zip", zipBytes({ a: snapshot }).subarray(0, -30), /the zip file ".*" is truncated/],
  ["empty.zip", zipBytes({}), /the zip file ".*" contains no files/],
  ["two.zip", zipBytes({ a: snapshot, b: snapshot }), /holds 2 files, not one snapshot/],
  [
    "notes.txt",
    Buffer.from("to restore, ask the team that owns the cluster\n"),
    /is not an etcd snapshot$/,
  ],
  ["short.txt", Buffer.from("moved\n"), /is not an etcd snapshot$/],
  ["backup.tar", tar, /is not an etcd snapshot: it is a tar archive/],
  [
    "backup.tgz",
    zlib.gzipSync(tar),
    /the content of ".*" \(gzip\) is not an etcd snapshot: it is a tar archive/,
  ],
])("an invalid backup is refused with a reason and a hint: %s", async (name, bytes, message) => {
  await expect(readBackup(writeBackup(name, bytes), never)).rejects.toMatchObject({
    code: "SNAPSHOT_INVALID",
    message: expect.stringMatching(message) as string,
    hint: expect.stringMatching(/^(use|unpack) /) as string,
  });
});

test("a missing file and a folder are told apart", async () => {
  await expect(readBackup(join(dir, "rotated.db"), never)).rejects.toThrow(/no such file/);
  await expect(readBackup(dir, never)).rejects.toThrow(/is a folder/);
});

test("a backup that unpacks to more than the limit is refused", async () => {
  const backup = writeBackup("large", zlib.gzipSync(snapshot));
  await expect(readBackup(backup, never, { maxBytes: 20_000 })).rejects.toMatchObject({
    code: "BACKUP_UNREACHABLE",
    message: expect.stringMatching(/unpacks to more than .*, which is the limit/) as string,
  });
});

test("a file that is not a snapshot is not unpacked, and leaves nothing behind", async () => {
  const backup = writeBackup("replaced", zlib.gzipSync(database));
  const file = join(dir, "never.db");
  await expect(
    unpackBackup({ op: "snapshot.unpack", backup, packing: "gzip", file }, never),
  ).rejects.toThrow(/lacks the checksum/);
  expect(readdirSync(dir).filter((name) => name.startsWith("never"))).toEqual([]);
});
