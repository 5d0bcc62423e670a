import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { failedRecord, passedRecord } from "../../test/fixtures/record.ts";
import type { RunRecord } from "../core/records/record.ts";
import { inertText } from "../util/terminal-text.ts";
import { reportToGithub } from "./github-summary.ts";

let dir = "";
let summary = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-github-"));
  summary = join(dir, "summary.md");
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

function captureOutput(
  records: readonly RunRecord[],
  file: string | undefined,
  json = false,
): { readonly out: string; readonly err: string } {
  let out = "";
  let err = "";
  const stdout = { write: (text: string) => void (out += inertText(text)), columns: 80 };
  const stderr = { write: (text: string) => void (err += inertText(text)), columns: 80 };
  reportToGithub({ cwd: "/", env: { GITHUB_STEP_SUMMARY: file }, stdout, stderr }, records, json);
  return { out, err };
}

test("the summary is appended to earlier steps' output, and annotations are printed", () => {
  writeFileSync(summary, "before\n");
  const { out, err } = captureOutput([failedRecord()], summary);
  expect(out.match(/^::error title=/gm)).toHaveLength(2);
  expect(err).toBe("");
  expect(readFileSync(summary, "utf8")).toMatch(/^before\n### ✗ .*: failed\n/);
});

test("with --json, annotations go to standard error", () => {
  const { out, err } = captureOutput([failedRecord()], summary, true);
  expect([out, err.match(/^::error/gm)?.length]).toEqual(["", 2]);
});

test("nothing is printed outside GitHub or without a run", () => {
  for (const [records, file] of [
    [[failedRecord()], undefined],
    [[failedRecord()], ""],
    [[], summary],
  ] as const)
    expect(captureOutput(records, file)).toEqual({ out: "", err: "" });
});

test("a nearly full summary is left alone, and a write error is only a warning", () => {
  writeFileSync(summary, "x".repeat(1024 * 1024 - 50_000));
  expect(captureOutput([passedRecord()], summary).err).toContain("no room left");
  expect(readFileSync(summary, "utf8")).not.toContain("###");
  expect(captureOutput([passedRecord()], join(dir, "not", "there.md")).err).toContain(
    "could not be written",
  );
});
