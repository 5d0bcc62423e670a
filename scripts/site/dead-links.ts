// Finds links, and mentions of the docs in other files, that lead to no file or no heading.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { type Link, type Page, parsePage } from "./markdown.ts";

const FILES = [
  "*.{md,yml}",
  "{docs,bench,prove,scripts,test}/**/*.md",
  "reports/README.md",
  "{src,playbooks,examples,charts,templates,kind-configs}/**/*.{md,ts,js,sh,yaml,yml,txt,tpl}",
];
const IGNORED = [
  // The reference includes these, and their links are checked there.
  "src/**/notes.md",

  "**/node_modules/**",
  "**/*.test.ts",
  "test/golden/**",
  "test/fixtures/**/report*",
];
const MENTION = /(?<![\w/-])(docs\/(?:README|[a-z\d/-]+)\.md)(?:#([\w-]+))?/g;

type Target = Pick<Link, "path" | "anchor">;

/** Returns a line "FILE: TARGET" for each. */
export function findDeadLinks(root: string): readonly string[] {
  const read = (path: string): string => readFileSync(join(root, path), "utf8");
  const pages = new Map<string, Page>();
  const readPage = (path: string): Page => {
    const page = pages.get(path) ?? parsePage(path, read(path));
    pages.set(path, page);
    return page;
  };
  const listTargets = (file: string): readonly Target[] =>
    file.endsWith(".md")
      ? readPage(file).links
      : [...read(file).matchAll(MENTION)].map(([, path = "", anchor = ""]) => ({ path, anchor }));
  const isDead = ({ path, anchor }: Target): boolean =>
    !existsSync(join(root, path)) ||
    (anchor !== "" && path.endsWith(".md") && !readPage(path).anchors.has(anchor));
  return globSync(FILES, { cwd: root, ignore: IGNORED })
    .toSorted()
    .flatMap((file) =>
      listTargets(file)
        .filter(isDead)
        .map(({ path, anchor }) => `${file}: ${path}${anchor === "" ? "" : `#${anchor}`}`),
    );
}
