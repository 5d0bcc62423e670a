import { createHash, randomBytes } from "node:crypto";
import { appendFileSync, copyFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readAsWritten } from "./save.ts";

const dir = mkdtempSync(join(tmpdir(), "firedrill-save-"));
afterAll(() => rmSync(dir, { recursive: true }));
const never = new AbortController().signal;
const body = randomBytes(512 * 5000);
const snapshot = Buffer.concat([body, createHash("sha256").update(body).digest()]);
const sha256 = createHash("sha256").update(snapshot).digest("hex");

/** Writes as etcdctl does: piece by piece under one name, and renamed at the end. */
async function write(name: string, bytes: Buffer, finish: (growing: string, whole: string) => void = renameSync): Promise<unknown> {
  const [growing, whole] = [join(dir, `${name}.part`), join(dir, name)];
  const writing = (async () => {
    writeFileSync(growing, "");
    for (let at = 0; at < bytes.length; at += 700_001) {
      appendFileSync(growing, bytes.subarray(at, at + 700_001));
      await new Promise((resolve) => setTimeout(resolve, 30));
    }
    // A reader on a busy machine has caught up by then.
    await new Promise((resolve) => setTimeout(resolve, 500));
    finish(growing, whole);
  })();
  return readAsWritten(growing, whole, writing, never);
}

test("a snapshot is judged while it is written", async () => {
  // The finished file differs, so that only what was read on the way can be right.
  const keepInode = (growing: string, whole: string): void => {
    renameSync(growing, whole);
    writeFileSync(whole, "read again");
  };
  expect(await write("good", snapshot, keepInode)).toMatchObject({ ok: true, sha256, sizeBytes: snapshot.length });
  expect(await write("cut", snapshot.subarray(0, -512))).toMatchObject({ ok: false });
});

test("one that was written under another name is read when it is finished", async () => {
  expect(await write("copied", snapshot, copyFileSync)).toMatchObject({ ok: true, sha256 });
  const file = join(dir, "at-once");
  writeFileSync(file, snapshot);
  expect(await readAsWritten(`${file}.part`, file, Promise.resolve(), never)).toMatchObject({ ok: true, sha256 });
});

test("a writer that fails is told as it failed", async () => {
  const failing = Promise.reject(new Error("no such member"));
  const reading = readAsWritten(join(dir, "none.part"), join(dir, "none"), failing, never);
  await expect(Promise.all([failing, reading])).rejects.toThrow("no such member");
});
