// Prepares the generator's input: the pages, and whatever they link to in the repository.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import type { Token } from "markdown-it";
import { markdown, parsePage } from "./markdown.ts";

/** Links to Firedrill's own code become plain text, or the site would hold all of it. */
const CODE = /^(\.|(src|test|scripts|prove)(\/|$)|bench(?!.*\.md$))/;
const SAMPLES = "reports/samples";
const IMAGE = /\.(png|gif|svg)$/;
const NOT_SEARCHED = "---\nsearch:\n  exclude: true\n---\n\n";

export interface Staged {
  /** The generator's Markdown, by its path in the site. */
  readonly pages: ReadonlyMap<string, string>;
  /** The repository's files and folders that the site serves unchanged. */
  readonly files: ReadonlySet<string>;
}

/** Hidden names lose their dot, because generators and web hosts leave such files out. */
export function sitePath(path: string): string {
  const moved = /^docs(\/|$)/.test(path) ? posix.relative("docs", path) : `files/${path}`;
  return moved.replace(/README\.md$/, "index.md").replaceAll("/.", "/dot-");
}

/**
 * The generator's Markdown is not GitHub's: lists nest differently, for example. So it gets HTML,
 * except for the headings that it lists and the code that it highlights.
 */
function renderPage(tokens: readonly Token[]): string {
  const blocks: Token[][] = [];
  for (const token of tokens)
    if (token.level === 0 && token.nesting >= 0) blocks.push([token]);
    else blocks.at(-1)?.push(token);
  const renderBlock = (block: Token[]): string => {
    const [first, inline] = block;
    if (first?.type === "heading_open")
      return `${"#".repeat(Number(first.tag[1]))} ${inline?.content} {#${first.attrGet("id")}}\n`;
    if (first?.type === "fence")
      return `${first.markup}${first.info.split(" ")[0]}\n${first.content}${first.markup}\n`;
    return markdown.renderer.render(block, markdown.options, {});
  };
  return blocks.map(renderBlock).join("\n");
}

function showFolder(root: string, path: string): string {
  const name = posix.basename(path);
  const entries = readdirSync(join(root, path)).filter((entry) => !entry.endsWith(".br"));
  return `# \`${path}\`\n\n${entries.map((entry) => `- [\`${entry}\`](${name}/${entry})\n`).join("")}`;
}

function showFile(root: string, path: string): string {
  const fence = "`".repeat(8);
  const text = readFileSync(join(root, path), "utf8").trimEnd();
  const download = `<a href="${posix.basename(sitePath(path))}" download>Download</a>`;
  return `# \`${path}\`\n\n${download}\n\n${fence}${posix.extname(path).slice(1)}\n${text}\n${fence}\n`;
}

function unlink(tokens: readonly Token[], link: Token): void {
  const inline = tokens.flatMap(({ children }) => children ?? []);
  const end = inline.slice(inline.indexOf(link)).find(({ type }) => type === "link_close");
  link.hidden = true;
  if (end !== undefined) end.hidden = true;
}

/** Only the `listed` pages can be found by search. */
export function stageSite(root: string, listed: readonly string[]): Staged {
  const pages = new Map<string, string>();
  const files = new Set<string>();

  function addPage(path: string, readText: () => string): string {
    const staged = sitePath(path);
    if (!pages.has(staged)) {
      pages.set(staged, "");
      const { tokens, links } = parsePage(path, readText());
      for (const { token, attribute, path: target, anchor } of links) {
        const to = add(target);
        const hash = anchor === "" ? "" : `#${anchor}`;
        if (to === null) unlink(tokens, token);
        else token.attrSet(attribute, posix.relative(posix.dirname(staged), to) + hash);
      }
      pages.set(staged, (listed.includes(path) ? "" : NOT_SEARCHED) + renderPage(tokens));
    }
    return staged.replace(/\.md$/, ".html");
  }

  /** Returns its address in the site, or null if it has none. */
  function add(path: string): string | null {
    if (CODE.test(path) || !existsSync(join(root, path))) return null;
    const isFolder = statSync(join(root, path)).isDirectory();
    if (path === "docs") return add("docs/README.md");
    if (path.startsWith(SAMPLES)) {
      files.add(SAMPLES);
      return isFolder ? (add(`${path}/index.html`) ?? add(`${path}/report.html`)) : sitePath(path);
    }
    if (isFolder) return addPage(`${path}.folder.md`, () => showFolder(root, path));
    if (path.endsWith(".md")) return addPage(path, () => readFileSync(join(root, path), "utf8"));
    files.add(path);
    return IMAGE.test(path) ? sitePath(path) : addPage(`${path}.md`, () => showFile(root, path));
  }

  for (const path of listed) add(path);
  return { pages, files };
}
