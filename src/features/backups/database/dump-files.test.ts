import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { areFilesComplete } from "./dump-files.ts";

const ROWS = Buffer.from("1\n2\n\\.\n\n\n").toString("hex");

test.each([
  // Magic number, flags and window; a run of one byte; a last block of nine plain bytes.
  ["zst", `28b52ffd0058 22000031 490000${ROWS}`],
  // Magic number and flags; a block of nine plain bytes; the end mark.
  ["lz4", `04224d18604082 09000080${ROWS} 00000000`],
])("a table's file in %s is complete only with its last byte", async (ending, hex) => {
  const folder = mkdtempSync(join(tmpdir(), "fd-dump-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const bytes = Buffer.from(hex.replaceAll(" ", ""), "hex");
  const complete: number[] = [];
  for (let length = 0; length <= bytes.length; length++) {
    writeFileSync(join(folder, `3001.dat.${ending}`), bytes.subarray(0, length));
    if (await areFilesComplete(folder)) complete.push(length);
  }
  expect(complete).toEqual([bytes.length]);
});
