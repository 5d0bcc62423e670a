import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { tablespaceFinder } from "./wal-tablespaces.ts";

const dir = mkdtempSync(join(tmpdir(), "fd-wal-"));
afterAll(() => rmSync(dir, { recursive: true }));

/** Two segments of two pages each, with one record at this offset among their contents. */
function writeSegments(offset: number, info: number): readonly string[] {
  const data = Buffer.from("\xff\x0e\x01\x40\0\0/srv/fast\0", "latin1");
  const contents = Buffer.alloc(2 * (8152 + 8168));
  contents.writeUInt32LE(24 + data.length, offset);
  contents.set([info, 5], offset + 16);
  data.copy(contents, offset + 24);
  return [0, 8152 + 8168].map((start) => {
    const head = Buffer.alloc(40, 1);
    head.writeUInt32LE(8192, 36);
    const pages = [
      head,
      contents.subarray(start, start + 8152),
      Buffer.alloc(24, 1),
      contents.subarray(start + 8152, start + 16_320),
    ];
    writeFileSync(join(dir, String(start)), Buffer.concat(pages));
    return join(dir, String(start));
  });
}

test.each([
  ["inside a page", 64],
  ["across two pages", 8152 - 32],
  ["across two segments", 16_320 - 8],
])("CREATE TABLESPACE is found %s, and DROP is not", (_where, offset) => {
  expect(writeSegments(offset, 0).map(tablespaceFinder())).toContain("/srv/fast");
  expect(writeSegments(offset, 0x10).map(tablespaceFinder())).toEqual([null, null]);
});
