import { mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test } from "vitest";
import {
  databaseFile,
  snapshotBytes,
  tarBytes,
  zipBytes,
} from "../../../test/support/backup-files.ts";
import { findBackup } from "./find.ts";

const never = new AbortController().signal;
const SNAPSHOT = snapshotBytes(databaseFile());
let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-find-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

/** Creates a file with an mtime `hoursAgo` hours in the past. */
function put(name: string, hoursAgo: number, text: string | Buffer = SNAPSHOT): string {
  const file = join(dir, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  const then = new Date(Date.UTC(2026, 10, 21, 12 - hoursAgo));
  utimesSync(file, then, then);
  return file;
}

test("a folder resolves to its newest snapshot, in k3s and kubespray layouts", async () => {
  put("etcd-snapshot-cp-1-1695830400", 5);
  const zip = put("on-demand-cp-1-1695830500.zip", 3);
  put("on-demand-cp-1-1695830500.zip.sha256", 2, "0123");
  put(".metadata/etcd-snapshot", 1);
  expect(await findBackup(dir, {}, never)).toMatchObject({
    file: zip,
    sizeBytes: SNAPSHOT.length,
    takenAt: new Date("2026-11-21T09:00:00Z"),
  });
  const nested = put("etcd-2026-11-21/snapshot.db", 2);
  put("etcd-2026-11-21/member/snap/db", 1);
  expect((await findBackup(dir, {}, never)).file).toBe(nested);
});

test("an empty newest file is picked, so that the failed job is reported", async () => {
  put("good.db", 9);
  const empty = put("last-night.db", 1, "");
  symlinkSync(join(dir, "rotated-away.db"), join(dir, "latest"));
  expect(await findBackup(dir, {}, never)).toMatchObject({ file: empty, sizeBytes: 0 });
});

test("a missing path and a folder without snapshots are reported differently", async () => {
  await expect(findBackup(join(dir, "gone"), {}, never)).rejects.toThrow(
    /there is no file or folder ".*gone"/,
  );
  put("notes.txt", 1, "see the wiki");
  await expect(findBackup(dir, {}, never)).rejects.toThrow(/there is no snapshot in/);
});

const certificates = { "pki/ca.crt": Buffer.from("a certificate") };

test.each<readonly [string, string | Buffer]>([
  ["dpkg.status.0", "Package: etcd"],
  ["2026/_etcd_backup.meta", "{}"],
  ["events/2026/etcd.backup.gz", gzipSync(SNAPSHOT)],
  ["static_kuberesources_2026.tar.gz", gzipSync(tarBytes(certificates))],
  ["etcd-pki.tar.gz", gzipSync(tarBytes(certificates))],
  ["Incr-209-250.gz", gzipSync("{}")],
  ["grafana.db", "SQLite format 3\0"],
  ["mail.enc", "Salted__12345678"],
  ["_SUCCESS", ""],
])("a newer file that is something else is skipped: %s", async (name, content) => {
  const snapshot = put("Full-0-208.gz", 5, gzipSync(SNAPSHOT));
  put(name, 1, content);
  expect((await findBackup(dir, {}, never)).file).toBe(snapshot);
});

test.each<readonly [string, string | Buffer]>([
  ["nightly-22", ""],
  ["nightly-22", "<html>Bad gateway</html>"],
  ["nightly-22.enc", "Salted__12345678"],
  ["all.tgz", gzipSync(tarBytes({ ...certificates, data: SNAPSHOT }))],
  ["on-demand", zipBytes({ data: SNAPSHOT })],
])(
  "an older snapshot is never picked instead of the newest backup: %s (%#)",
  async (name, content) => {
    put("nightly-21", 9);
    const newest = put(name, 1, content);
    expect((await findBackup(dir, {}, never)).file).toBe(newest);
  },
);

test("a folder of unrelated files holds no backup", async () => {
  put("dpkg.status.0", 1, "Package: etcd");
  put("alternatives.tar.0", 2, tarBytes(certificates));
  await expect(findBackup(dir, {}, never)).rejects.toThrow(/there is no snapshot in/);
});

test("an entry that can't be examined is not skipped in favour of an older backup", async () => {
  put("old.db", 5);
  // Unlike a missing permission, this fails for root too.
  symlinkSync("x".repeat(300), join(dir, "new.db"));
  await expect(findBackup(dir, {}, never)).rejects.toMatchObject({ code: "BACKUP_UNREACHABLE" });
});
