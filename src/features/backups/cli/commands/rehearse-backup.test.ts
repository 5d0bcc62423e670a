// Invalid rehearsals are rejected before anything starts.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { captureIo } from "../../../../../test/support/run-cli.ts";
import { run } from "./rehearse-backup.ts";

let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-rehearse-"));
  writeFileSync(join(dir, "a.db"), "x");
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

test.each([
  [["gone.db"], /there is no file or folder ".*gone\.db"/],
  [["https://example/a.db"], /"https:\/\/example\/a\.db" is not a supported backup location/],
  [["--within", "soon", "a.db"], /--within "soon" is not a valid duration/],
  [["--encryption-config", "gone.yaml", "a.db"], /file "gone\.yaml" does not exist/],
  [["--max-age", "2", "a.db"], /--max-age "2" is not a valid duration/],
  [["--kit", "gone", "a.db"], /file ".*gone" does not exist/],
  [["--kit", "a.db", "pgbackrest://shop"], /--kit can't be used with/],
  [["velero://monday"], /needs a cluster/],
  [
    ["--query", "SELECT 1", "--workloads", "idle", "a.db"],
    /--workloads, --query can't be used with "a.db"/,
  ],
  [["--target", "cluster:prod", "dump://a.db"], /--target can't be used with/],
  [["--prints", "1", "dump://a.db"], /--prints needs a query/],
  [["dump://gone.sql"], /file ".*gone\.sql" does not exist/],
  [["--etcd-only", "--encryption-config", "a.db", "a.db"], /--etcd-only doesn't start one/],
])("rehearse-backup rejects %j", async (args, message) => {
  await expect(run(args, captureIo(dir).io)).rejects.toMatchObject({
    code: "USAGE",
    message: expect.stringMatching(message) as string,
  });
});
