import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { findPlaybooks } from "./find.ts";

test("a shipped playbook doesn't replace the user's own when that is unreadable", async ({
  signal,
}) => {
  const folder = mkdtempSync(join(tmpdir(), "firedrill-find-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const base = { folder, label: "", shipped: join(import.meta.dirname, "../../playbooks") };
  expect(await findPlaybooks("etcd/leader-crash", base, signal)).toHaveProperty("files");
  symlinkSync("playbooks", join(folder, "playbooks"));
  expect(await findPlaybooks("etcd/leader-crash", base, signal)).toHaveProperty(
    "message",
    expect.stringContaining("cannot be read (ELOOP)"),
  );
});
