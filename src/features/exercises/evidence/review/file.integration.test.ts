import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readReview, settleReview } from "./file.ts";

/** A folder in place of a file is unreadable even for root. */
function withUnreadable(name: string): string {
  const dir = mkdtempSync(join(tmpdir(), "firedrill-review-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, name));
  return dir;
}

test("an unreadable signature still shows that its review was removed", () => {
  expect(readReview(withUnreadable("review.json.sig")).problem).not.toBeNull();
});

test("a pending signature is kept while its review is unreadable", () => {
  const dir = withUnreadable("review.json");
  const pending = join(dir, ".review.json.sig.0123");
  writeFileSync(pending, "signature");
  settleReview(dir);
  expect(existsSync(pending)).toBe(true);
});
