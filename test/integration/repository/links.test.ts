import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, onTestFinished, test } from "vitest";
import { findDeadLinks } from "../../../scripts/site/dead-links.ts";
import { listPages } from "../../../scripts/site/navigation.ts";
import { stageSite } from "../../../scripts/site/stage.ts";

const root = join(import.meta.dirname, "../../..");

function createRepository(files: Readonly<Record<string, string>>): string {
  const dir = mkdtempSync(join(tmpdir(), "fd-links-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
  return dir;
}

test("every link, and every mention of the docs, leads to a file and a heading", () => {
  expect(findDeadLinks(root)).toEqual([]);
});

test("the navigation has each page of the docs once", () => {
  const listed = listPages().filter((page) => page.startsWith("docs/"));
  expect(listed.toSorted()).toEqual(globSync("docs/**/*.md", { cwd: root }).toSorted());
});

test("dead files and anchors are found, by GitHub's rules", () => {
  const dir = createRepository({
    "docs/a.md": "# 1. Use `--set`, don't\n## Twice\n## Twice\n```\n# Code [x](no.md)\n```\n",
    "docs/b.md": "[a](a.md#1-use---set-dont) [b](a.md#twice-1) [c](a.md#code) [d](#no) ![e](e.png)",
    "src/hint.ts": "// See docs/a.md#twice, docs/a.md#thrice and docs/c.md.",
  });
  expect(findDeadLinks(dir)).toEqual([
    "docs/b.md: docs/a.md#code",
    "docs/b.md: docs/b.md#no",
    "docs/b.md: docs/e.png",
    "src/hint.ts: docs/a.md#thrice",
    "src/hint.ts: docs/c.md",
  ]);
});

test("the site holds the examples that a page links to, but not the source", () => {
  const dir = createRepository({
    "docs/README.md": "[Examples](../examples/) and [source](../src/a.ts)",
    "examples/a.yaml": "kind: Playbook",
    "src/a.ts": "",
  });
  const { pages, files } = stageSite(dir, ["docs/README.md"]);
  expect(pages.get("index.md")).toBe(
    '<p><a href="files/examples.folder.html">Examples</a> and source</p>\n',
  );
  expect(pages.get("files/examples.folder.md")).toContain('href="examples/a.yaml.html"');
  expect(pages.get("files/examples/a.yaml.md")).toContain("kind: Playbook");
  expect([...files]).toEqual(["examples/a.yaml"]);
});
