// Lists what a runbook may lead people to type or apply besides the code blocks that Firedrill
// runs, such as inline commands. Doubtful cases are listed too.

import {
  flattenPieces,
  joinSpans,
  type Listing,
  openingSpans,
  type Piece,
  type Span,
  textRows,
} from "../../core/runbook/content.ts";
import { commandBlocks, type Runbook } from "../../core/runbook/document.ts";
import { hasLikelyCommand } from "./command-lines.ts";
import { readFence } from "./fence.ts";
import { announcesOutput, blankTables, isOutputLabel, looksLikeOutput } from "./output.ts";

export interface Typed {
  /** A "listing" has no known command. "unprompted" stands among a transcript's output. */
  readonly form: "block" | "listing" | "inline" | "unprompted";
  readonly line: number;
  readonly code: string;
  /** The number of its step, if it is in one. */
  readonly step: number | null;
  /** The nearest one above it. */
  readonly heading: string;
  readonly isAside: boolean;
}

type Found = Pick<Typed, "form" | "line" | "code">;

const NEVER_TYPED = /^(?:mermaid|plantuml|output|logs?)$/;
const MAY_BE_SHELL = /^(?:|te?xt|plain\w*|none|cmd|console|terminal|.*sh|shell.*|.*session)$/;
const WORD_WITH_ARGUMENTS =
  /^(?:[$#] +)?(?:\w+=\S* +)*[a-z./~$][\w./~-]*\s+[^\s=]|^[A-Z]{4,} .*(?:;|[a-z_)])$/;
const IN_PLAIN_TEXT =
  /(?:^|: |\b(?:[Rr]un|[Ee]xecute|[Tt]ype|then) )(?:\$ +|\w+=\S* +)*(?:(?:sudo|kubeadm|etcdutl|[a-z]+ctl) +\S|[a-z]+ +--?[a-z]|(?:mv|cp|rm) +[/~])/;

export function findTyped({ steps, content = [], asides = [] }: Runbook): readonly Typed[] {
  const running = new Set(steps.flatMap(commandBlocks).map(({ line }) => line));
  let heading = "";
  return flattenPieces(content).flatMap((piece, index, pieces) => {
    if (piece.kind === "heading") heading = joinSpans(piece.spans);
    const found =
      piece.kind === "listing"
        ? findInListing(piece, running.has(piece.line), joinSpans(openingSpans(pieces[index - 1])))
        : findInText(piece);
    const isWithin = (from: number, to = Infinity): boolean =>
      from <= piece.line && piece.line < to;
    const isAside = asides.some(([from, to]) => isWithin(from, to));
    const own = isAside ? undefined : steps.find(({ line, endLine }) => isWithin(line, endLine));
    return found.map((each) => ({ ...each, step: own?.number ?? null, heading, isAside }));
  });
}

/** The blocks that may be shell, although no language and no known command says so. */
export function findUnmarked({ content = [] }: Runbook, typed: readonly Typed[]): readonly Typed[] {
  const lines = new Set(
    flattenPieces(content).flatMap((piece) =>
      piece.kind === "listing" && MAY_BE_SHELL.test(piece.language) ? piece.line : [],
    ),
  );
  return typed.filter(
    ({ form, line, code }) => form === "listing" && lines.has(line) && !looksLikeOutput(code),
  );
}

function findInListing(listing: Listing, runs: boolean, before: string): readonly Found[] {
  const { line, language, struck } = listing;
  if (struck) return [];
  // A fence that is indented too far keeps its marks.
  const text = listing.text.replace(/^[ \t]*(?:```|~~~).*/gm, "");
  const { code } = readFence(language, text, line, "").block;
  const unprompted = findUnprompted(blankTables(text), code, line);
  if (runs) return unprompted;
  const bare = code.replace(/^[ \t]*(?:[$%>❯➜][ \t]+|\$(?=[a-z]+(?:ctl|utl|adm|do) ))/gm, "");
  const rest = blankTables(bare);
  if (!hasLikelyCommand(rest)) {
    const isOutput = rest === "" || NEVER_TYPED.test(language) || announcesOutput(before);
    return isOutput ? unprompted : [{ form: "listing", line, code }, ...unprompted];
  }
  const isShell = MAY_BE_SHELL.test(language) && !isOutputLabel(before);
  return [{ form: isShell ? "block" : "listing", line, code: bare }, ...unprompted];
}

/** Commands in `text` whose lines are blank in `code`. */
function findUnprompted(text: string, code: string, firstLine: number): readonly Found[] {
  const kept = code.split("\n");
  let next = 0;
  return text.split(/(?<!\\)\n/).flatMap((command): Found[] => {
    const index = next;
    next += command.split("\n").length;
    return !kept[index] && hasLikelyCommand(command) && !command.trimStart().startsWith("#")
      ? [{ form: "unprompted", line: firstLine + index, code: command }]
      : [];
  });
}

function findInText(piece: Piece): readonly Found[] {
  return textRows(piece).flatMap((row, index) => {
    // A table's second line only divides it.
    const first = piece.line + index + Math.sign(index);
    return row.flatMap((cell) =>
      splitLines(cell).flatMap((spans, offset) =>
        findInLine(spans).map((code): Found => ({ form: "inline", line: first + offset, code })),
      ),
    );
  });
}

function splitLines(spans: readonly Span[]): readonly (readonly Span[])[] {
  const lines: Span[][] = [[]];
  for (const span of spans) {
    if (span.wraps) lines.push([]);
    else if (!span.struck && !span.address) lines.at(-1)?.push(span);
  }
  return lines;
}

/** A command that is not marked as code has no clear end, so its whole line counts. */
function findInLine(spans: readonly Span[]): readonly string[] {
  const plain = spans.map(({ text, code }) => (code ? "…" : text)).join("");
  if (IN_PLAIN_TEXT.test(plain)) return [joinSpans(spans)];
  const isCommand = ({ text }: Span, index: number): boolean =>
    hasLikelyCommand(text) ||
    WORD_WITH_ARGUMENTS.test(text) ||
    /(?<!\bto )\b(?:run|execute):? $/i.test(spans[index - 1]?.text ?? "");
  return spans.filter((span, index) => span.code && isCommand(span, index)).map(({ text }) => text);
}
