// Parses a runbook's Markdown into the pieces that people are shown. outline.ts parses it
// separately for its steps, whose titles a plan's digest covers.
import markdownIt, { type Token } from "markdown-it";
import {
  joinSpans,
  type Listing,
  markStrikes,
  type Piece,
  type Span,
} from "../../../core/runbook/content.ts";
import { redactOutput } from "../../../util/redact.ts";
import { readFence } from "../fence.ts";
import { BURIED_FENCE, normalize } from "../outline.ts";
import { redactCell } from "./secrets.ts";
import { isStruck, readHtml, readInline, type TagState } from "./spans.ts";

const STRUCK_CODE = /^(?:~~[^~](?:(?!~~).)*~~|<(del|s)>(?:(?!<\/).)*<\/\1>)$/s;

export function readContent(source: string): readonly Piece[] {
  const parser = markdownIt({ html: true });
  // Every address is shown. The page decides which become links.
  parser.validateLink = () => true;
  parser.normalizeLink = (address) => address;
  const text = normalize(source);
  const endTags = findEndTags(text);
  const root: Piece[] = [];
  const parents = [root];
  const numbers: number[] = [];
  let rows: (readonly Span[])[][] = [];
  let line = 1;
  const state: TagState = {
    open: [],
    isClosedLater: (name) => (endTags.get(name) ?? 0) >= line,
    decode: (html) => html.replace(/&#?\w+;/g, (entity) => parser.utils.unescapeAll(entity)),
  };
  const add = (...pieces: readonly Piece[]): void => void parents.at(-1)?.push(...pieces);
  const tokens = dropComments(parser.parse(text, {}));
  for (const [index, token] of tokens.entries()) {
    const { type } = token;
    const parentTag = tokens[index - 1]?.tag ?? "";
    if (token.map !== null) line = token.map[0] + 1;
    if (type === "ordered_list_open")
      numbers[token.level + 1] = Number(token.attrGet("start") ?? 1);
    else if (type === "blockquote_open" || type === "list_item_open") {
      const pieces: Piece[] = [];
      const number = numbers[token.level] ?? 1;
      numbers[token.level] = number + 1;
      const marker = token.info === "" ? "-" : `${number}.`;
      add(
        type === "blockquote_open"
          ? { kind: "quote", line, pieces }
          : { kind: "item", line, marker, pieces },
      );
      parents.push(pieces);
    } else if (type === "blockquote_close" || type === "list_item_close") parents.pop();
    else if (type === "table_open") {
      rows = [];
      add({ kind: "table", line, rows });
    } else if (type === "tr_open") rows.push([]);
    else if (type === "inline" && /^t[dh]$/.test(parentTag))
      rows.at(-1)?.push(redactCell(readInline(token, state), rows));
    else add(...readLeaf(token, parentTag, line, state));
  }
  return root;
}

function readLeaf(
  token: Token,
  parentTag: string,
  line: number,
  state: TagState,
): readonly Piece[] {
  const { type } = token;
  if (type === "inline") return readText(token, parentTag, line, state);
  if (type === "html_block") return readHtmlBlock(token.content, line, state);
  return type === "fence" || type === "code_block" ? [readListing(token, line, state)] : [];
}

/** The last line on which each tag is closed. */
function findEndTags(text: string): ReadonlyMap<string, number> {
  const lines = text.toLowerCase().split("\n");
  return new Map(
    lines.flatMap((line, index) =>
      [...line.matchAll(/<\/(\w+)/g)].map(([, name = ""]) => [name, index + 1] as const),
    ),
  );
}

/**
 * CommonMark may end an HTML block inside a comment, but a browser hides everything up to its end.
 */
function dropComments(tokens: readonly Token[]): readonly Token[] {
  let isInComment = false;
  return tokens.filter(({ type, content, nesting }) => {
    const isShown = !isInComment || nesting !== 0;
    const mayHoldMark = type === "html_block" || (isInComment && type !== "fence");
    const mark = mayHoldMark ? content.match(/<!--|-->/g)?.at(-1) : undefined;
    if (mark !== undefined) isInComment = mark === "<!--";
    return isShown;
  });
}

function readText(
  token: Token,
  parentTag: string,
  line: number,
  state: TagState,
): readonly Piece[] {
  // Markdown can't strike out a fence, but authors try it with "~~" above and below.
  if (parentTag !== "p") closeTildes(state);
  const isOpen = state.open.some(({ name }) => name === "~~");
  const isUnpaired = token.content.split("~~").length === 2;
  if (isUnpaired && !isOpen && /^~~(?![~ ])/.test(token.content))
    state.open.push({ name: "~~", style: { struck: true } });
  const spans = token.content === "~~" ? [] : readInline(token, state);
  if (isUnpaired && isOpen) closeTildes(state);
  if (spans.length === 0) return [];
  if (parentTag === "p") return [{ kind: "paragraph", line, spans }];
  return [{ kind: "heading", line, level: Number(parentTag.slice(1)), spans }];
}

function closeTildes(state: TagState): void {
  state.open = state.open.filter(({ name }) => name !== "~~");
}

function readHtmlBlock(content: string, line: number, state: TagState): readonly Piece[] {
  const html = content.replace(/<!--[\s\S]*?(?:-->|$)/g, "");
  const isListing = BURIED_FENCE.test(html);
  const spans = readHtml(html, state, isListing);
  if (!isListing) return spans.length === 0 ? [] : [{ kind: "paragraph", line, spans }];
  const struck = spans.every((span) => span.struck === true || span.text.trim() === "");
  const text = (struck ? joinSpans(spans) : markStrikes(spans)).trimEnd();
  return [{ kind: "listing", line, text, language: "", ...(struck && { struck }) }];
}

function readListing({ type, info, content }: Token, line: number, state: TagState): Listing {
  const text = content.trimEnd();
  const { code } = readFence(info, content, line, "").block;
  return {
    kind: "listing",
    line: type === "fence" ? line + 1 : line,
    text: redactOutput(text),
    language: /[\w-]+/.exec(info)?.[0].toLowerCase() ?? "",
    ...((isStruck(state) || STRUCK_CODE.test(text)) && { struck: true }),
    ...(code !== text && code !== text.replace(/^ *[$>] +/gm, "") && { isTranscript: true }),
  };
}
