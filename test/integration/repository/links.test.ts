import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../../..");

test("every relative link in the docs leads to a file", () => {
  const pages = globSync(["*.md", "*/README.md", "docs/**/*.md"], { cwd: root });
  const links = pages.flatMap((page) =>
    [...readFileSync(join(root, page), "utf8").matchAll(/\]\(([\w./-]+)(?:#[\w-]*)?\)/g)].map(
      ([, to = ""]) => ({ page, to }),
    ),
  );
  expect(links.length).toBeGreaterThan(100);
  expect(links.filter(({ page, to }) => !existsSync(join(root, dirname(page), to)))).toEqual([]);
});
