import { describe, expect, test } from "vitest";
import {
  hostileRecord,
  leftBrokenRecord,
  passedRecord,
  RECORDS,
} from "../../../test/fixtures/record.ts";
import { unsafeCharacters } from "../../../test/support/markup-check.ts";
import { inertText } from "../../util/terminal-text.ts";
import { renderSummary } from "./document.ts";

test("--verbose adds the details below the same first screen", () => {
  const [brief = "", whole = ""] = [false, true].map((verbose) =>
    renderSummary(passedRecord(), { color: false, width: 200, verbose }),
  );
  expect(whole.startsWith(brief)).toBe(true);
  for (const detail of ["all 743 acknowledged writes are present", "25.4 s"])
    expect([brief.includes(detail), whole.includes(detail)]).toEqual([false, true]);
});

describe.each(Object.entries(RECORDS))("%s", (_name, make) => {
  test.each([40, 80, 200])("fits into %d columns, except for single long words", (width) => {
    for (const line of renderSummary(make(), { color: false, width }).split("\n")) {
      expect(
        line.length <= width || !line.trim().includes(" ") || /✓|✗|\?|restored|verified/.test(line),
      ).toBe(true);
    }
  });
});

test("escape sequences appear only with colour", () => {
  expect(renderSummary(passedRecord(), { color: false, width: 80 })).not.toContain("\u001b");
  expect(inertText(renderSummary(passedRecord(), { color: true, width: 80 }))).toContain(
    "\u001b[32m",
  );
});

test("a run left broken shows the recover command", () => {
  const [word = "", ...rest] = renderSummary(leftBrokenRecord(), {
    color: true,
    width: 200,
  }).split("\n");
  expect(inertText(word)).toContain("[31m✗ STILL BROKEN (");
  expect(rest.at(-2)).toMatch(/^ {2}firedrill recover 2026/);
});

test("hostile names cannot move the cursor", () => {
  const text = renderSummary(hostileRecord("\u001b[2J\u001b]0;x\u0007a\rb\u202e"), {
    color: false,
    width: 80,
  });
  expect(unsafeCharacters(text)).toEqual([]);
});
