// Inline Markdown and HTML as spans of text.
import type { Token } from "markdown-it";
import type { Span } from "../../../core/runbook/content.ts";
import { redactSpans } from "./secrets.ts";

type Style = Omit<Span, "text" | "address">;

export interface OpenTag {
  readonly name: string;
  readonly style: Style;
  readonly href?: string;
  /** The number of an ordered list's last item. */
  count?: number;
}

/** An HTML tag may stay open over many blocks, so one state serves the whole file. */
export interface TagState {
  open: OpenTag[];
  readonly isClosedLater: (name: string) => boolean;
  readonly decode: (html: string) => string;
}

const STYLES: readonly (readonly [RegExp, Style])[] = [
  [/^(?:s|del|strike)$/, { struck: true }],
  [/^(?:b|strong|mark|summary|th|dt|h[1-6])$/, { strong: true }],
  [/^(?:i|em|u)$/, { emphasized: true }],
  [/^(?:code|kbd|tt|samp)$/, { code: true }],
];
const BREAKS_LINE =
  /^(?:p|div|br|hr|li|[oud]l|d[td]|tr|table|h[1-6]|details|summary|blockquote|pre)$/;
const HAS_NO_TEXT = /^(?:a|span|font|ins|small|center|su[bp]|t[dh]|t(?:head|body|foot)|colgroup)$/;
const NEEDS_NO_END = /^(?:br|hr|img|p|li|t[rdh]|del|strike)$/;
/** GitHub also strikes text between single tildes. */
const SINGLE_TILDES = /(?<=^|\s)~(\p{L}[^~]*[^~\s])~(?=$|[\s.,:;])/u;

export function isStruck({ open }: TagState): boolean {
  return open.some(({ style }) => style.struck);
}

export function readInline({ children }: Token, state: TagState): readonly Span[] {
  const before = new Set(state.open);
  const spans = (children ?? []).flatMap((token) => readToken(token, state));
  state.open = state.open.filter((tag) => before.has(tag) || state.isClosedLater(tag.name));
  return tidy(spans);
}

export function readHtml(html: string, state: TagState, keepsSpaces: boolean): readonly Span[] {
  const spans = html.split(/(<\/?[a-z](?:"[^"<]*"|[^<>"])*>)/i).flatMap((part, index) => {
    if (index % 2 === 1) return readTag(part, state);
    return [styled(state.decode(keepsSpaces ? part : part.replace(/\s+/g, " ")), state)];
  });
  return keepsSpaces ? redactSpans(spans) : tidy(spans);
}

function styled(text: string, { open }: TagState, more: Omit<Span, "text"> = {}): Span {
  const span = { text, ...more };
  for (const { style } of open) Object.assign(span, style);
  return span;
}

function findStyle(name: string): Style | undefined {
  return STYLES.find(([names]) => names.test(name))?.[1];
}

function readToken(token: Token, state: TagState): readonly Span[] {
  const { type, content, tag, nesting } = token;
  if (type === "html_inline") return content.startsWith("<!--") ? [] : readTag(content, state);
  if (type === "code_inline") return [styled(content, state, { code: true })];
  if (type === "image") return readImage(content, String(token.attrGet("src") ?? ""), state);
  if (type.endsWith("break"))
    return [styled(type === "hardbreak" ? "\n" : " ", state, { wraps: true })];
  if (nesting === -1) return closeTag(tag, state);
  if (nesting === 1) {
    state.open.push({
      name: tag,
      style: findStyle(tag) ?? {},
      href: String(token.attrGet("href") ?? ""),
    });
    return [];
  }
  const alert = /^\[!([A-Z]+)\]$/i.exec(content)?.[1];
  if (alert !== undefined) return [styled(`${alert}:`, state, { strong: true })];
  return content
    .split(SINGLE_TILDES)
    .map((text, index) => styled(text, state, index % 2 === 1 ? { struck: true } : {}));
}

function readTag(tag: string, state: TagState): readonly Span[] {
  const name = /^<\/?([^\s/>]+)/.exec(tag)?.[1]?.toLowerCase() ?? "";
  const attribute = (key: string): string => {
    const found = new RegExp(`\\s${key}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s>]+))`, "i").exec(tag);
    return state.decode(found?.slice(1).join("") ?? "");
  };
  if (name === "img") return readImage(attribute("alt"), attribute("src"), state);
  const style: Style | undefined = attribute("style").includes("line-through")
    ? { struck: true }
    : findStyle(name);
  const isKnown = style !== undefined || BREAKS_LINE.test(name) || HAS_NO_TEXT.test(name);
  // Any other tag is probably a placeholder.
  if (!isKnown || !(NEEDS_NO_END.test(name) || state.isClosedLater(name)))
    return [styled(tag, state)];
  const lineBreak = BREAKS_LINE.test(name) ? [{ text: "\n" }] : [];
  if (tag.startsWith("</")) return [...closeTag(name, state), ...lineBreak];
  if (!/^[bh]r$/.test(name)) state.open.push({ name, style: style ?? {}, href: attribute("href") });
  if (name === "li") return [...lineBreak, { text: nextMarker(state) }];
  return /^t[dh]$/.test(name) ? [{ text: " | " }] : lineBreak;
}

function nextMarker({ open }: TagState): string {
  const list = open.findLast(({ name }) => name === "ol" || name === "ul");
  if (list?.name !== "ol") return "- ";
  list.count = (list.count ?? 0) + 1;
  return `${list.count}. `;
}

function closeTag(name: string, state: TagState): readonly Span[] {
  const tag = state.open.findLast((each) => each.name === name);
  state.open = state.open.filter((each) => each !== tag);
  return tag?.href ? [styled(tag.href, state, { address: true })] : [];
}

function readImage(alt: string, source: string, state: TagState): readonly Span[] {
  const address = source.replace(/^(data:[^;,]*).*/is, "$1…");
  return [styled(`![${alt}]`, state), styled(address, state, { address: true })];
}

/** Drops the white space that a browser would, and a link's text if it repeats the address. */
function tidy(spans: readonly Span[]): readonly Span[] {
  const kept: Span[] = [];
  for (const span of spans) {
    const last = kept.at(-1);
    const text = last === undefined || last.text.endsWith("\n") ? span.text.trimStart() : span.text;
    if (span.address && last?.text === text) kept.pop();
    if (text !== "")
      kept.push({ ...span, text, ...(span.address && last?.struck && { struck: true }) });
  }
  return redactSpans(kept.slice(0, kept.findLastIndex(({ text }) => text.trim() !== "") + 1));
}
