import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import { reviewRunbook } from "./lint.ts";
import { readRunbook } from "./read.ts";
import { findTyped } from "./typed.ts";

function review(block: string, language: string) {
  const file = join(scratchFolder(), "r.md");
  writeFileSync(
    file,
    `## Look\n\n~~~sh\nls /\n~~~\n\n## Repair\n\n~~~${language}\n${block}\n~~~\n`,
  );
  const read = readRunbook(file, "r.md");
  if ("problems" in read) throw new Error("the runbook can't be read");
  return reviewRunbook(read.runbook, { values: [], versions: {}, typed: findTyped(read.runbook) });
}

test.each([
  ["sudo tool repair \\\n  --state /a\n  --leave", "", 12],
  ["tool repair \\\n  --state /a\n  --leave", "text", 12],
  ["ansible-playbook site.yml\n  --check", "", 11],
  ["sudo tool –state /a", "", 10],
])("the mistake in the unmarked block %j is a problem", (block, language, line) => {
  expect(review(block, language).problems).toMatchObject([{ code: "shell-syntax", line }]);
});

test.each([
  ["sudo tool status\nleader (cp1) isn't ready", "", "could not check line 11"],
  ["sudo tool --help\n  --state  the folder", "", "could not check line 11"],
  ["tool repair", "", "not checked in full, and not run (line 10)"],
])("the unmarked block %j is named", (block, language, note) => {
  const { problems, notes } = review(block, language);
  expect([problems, notes.join()]).toEqual([[], expect.stringContaining(note)]);
});

test("a block in another language is not read as shell", () => {
  expect(review("command: >\n  tool \\\n  a\n  --state", "yaml")).toEqual({
    problems: [],
    notes: [],
  });
});
