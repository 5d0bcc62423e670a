// Reads shell without running it.
import { forEachChild, type ParseError, parse, type SyntaxNode } from "unbash";
import type { Block } from "../../core/runbook/document.ts";
import { maskMarks } from "./marks.ts";

const MAX_COMMAND_LENGTH = 16_384;
const MAX_NESTING = 64;

/** The first line of a Markdown file with too many open brackets. Parsing rereads each level. */
export function findDeepNesting(text: string): number | undefined {
  let depth = 0;
  for (const [index, line] of text.split("\n").entries()) {
    if (/^[ \t>]*(?:```|~~~)/.test(line)) depth = 0;
    // Logs are often cut off after a plain bracket, so only an expansion starts the count.
    for (const [mark] of line.matchAll(/\$[({[]|[<>]\(|[(){}[\]]/g)) {
      if (")}]".includes(mark)) depth = Math.max(0, depth - 1);
      else if (depth > 0 || mark.length > 1) depth += 1;
      if (depth > MAX_NESTING) return index + 1;
    }
  }
  return undefined;
}

/** Every node of the syntax tree, parents first. */
export function parseShell(code: string): readonly SyntaxNode[] {
  const nodes: SyntaxNode[] = [parse(maskMarks(code))];
  for (const node of nodes) forEachChild(node, (child) => nodes.push(child));
  return nodes;
}

export function findSyntaxError(code: string): ParseError | undefined {
  return parseShell(code).flatMap((node) => {
    if (node.type === "HereDoc" && node.closing === undefined)
      return [{ message: "unterminated here-document", pos: node.pos }];
    return node.type === "Script" ? (node.errors ?? []) : [];
  })[0];
}

/** Whether a shell would run this, instead of prompting for another line. */
export function isComplete(code: string): boolean {
  if (code.length > MAX_COMMAND_LENGTH || /\\[ \t]*$/.test(code)) return false;
  return findSyntaxError(code) === undefined;
}

/** The line in the file, and the column in the block's code. */
export function locate(
  { code, line }: Pick<Block, "code" | "line">,
  offset: number,
): { readonly line: number; readonly column: number } {
  const lines = code.slice(0, offset).split("\n");
  return { line: line + lines.length - 1, column: (lines.at(-1)?.length ?? 0) + 1 };
}
