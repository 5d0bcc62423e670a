// Reads the repository's Markdown as GitHub does.
import { posix } from "node:path";
import markdownIt, { type Token } from "markdown-it";

export const markdown = markdownIt({ html: true, linkify: true });
// Names such as report.md look like hosts.
markdown.linkify.set({ fuzzyLink: false, fuzzyEmail: false });

export interface Link {
  readonly token: Token;
  readonly attribute: "href" | "src";
  /** The target's path from the repository's root. */
  readonly path: string;
  /** Without its "#"; empty if there is none. */
  readonly anchor: string;
}

export interface Page {
  /** Each heading has its anchor as `id`. */
  readonly tokens: readonly Token[];
  readonly anchors: ReadonlySet<string>;
  /** Relative links and images only. */
  readonly links: readonly Link[];
}

function slugify(heading: readonly Token[]): string {
  return heading
    .filter(({ type }) => type === "text" || type === "code_inline")
    .map(({ content }) => content.toLowerCase())
    .join("")
    .replaceAll(/[^\p{L}\p{M}\p{Nd}_ -]/gu, "")
    .replaceAll(" ", "-");
}

function readLink(page: string, token: Token): readonly Link[] {
  const attribute = token.type === "image" ? "src" : "href";
  const address = token.attrGet(attribute);
  if (typeof address !== "string" || URL.canParse(address)) return [];
  const [file = "", anchor = ""] = decodeURI(address).split("#");
  const path = file === "" ? page : posix.join(posix.dirname(page), file).replace(/\/$/, "");
  return [{ token, attribute, path, anchor }];
}

export function parsePage(path: string, text: string): Page {
  const tokens = markdown.parse(text, {});
  const anchors = new Set<string>();
  for (const [at, token] of tokens.entries()) {
    if (token.type !== "heading_open") continue;
    const slug = slugify(tokens[at + 1]?.children ?? []);
    let anchor = slug;
    for (let repeat = 1; anchors.has(anchor); repeat += 1) anchor = `${slug}-${repeat}`;
    anchors.add(anchor);
    token.attrSet("id", anchor);
  }
  const inline = tokens.flatMap(({ children }) => children ?? []);
  return { tokens, anchors, links: inline.flatMap((token) => readLink(path, token)) };
}
