// Prints a playbook's problems, as a compiler would or as JSON.
import type { Problem } from "../core/playbook.ts";
import { codeFrame, printable } from "../util/code-frame.ts";
import { styled } from "../util/terminal-text.ts";

/**
 * Renders each problem as `file:line:col: message [code]`, the source line with a caret, and a
 * hint, separated by blank lines. `sources` maps files to their text.
 */
export function renderProblems(
  problems: readonly Problem[],
  sources: ReadonlyMap<string, string>,
  color: boolean,
): string {
  return problems
    .map((problem) => renderProblem(problem, sources.get(problem.file), color))
    .join("\n");
}

/**
 * Renders one problem as newline-terminated lines. `text` is the file's content; undefined omits
 * the code frame.
 */
export function renderProblem(problem: Problem, text: string | undefined, color: boolean): string {
  const paint = (style: number, shown: string): string => (color ? styled(style, shown) : shown);
  // An unreadable suite entry does have a position.
  const isEntry = problem.code === "unreadable" && problem.line > 1;
  const source = problem.code === "unreadable" && !isEntry ? undefined : text;
  // A problem of an unreadable file or of --set has no line worth naming.
  const place =
    source === undefined && !isEntry
      ? problem.file
      : `${problem.file}:${problem.line}:${problem.column}`;
  const head = `${paint(1, printable(place))}: ${printable(problem.message)} ${paint(2, `[${problem.code}]`)}`;
  const frame =
    source === undefined ? undefined : codeFrame(source.replace(/^\ufeff/, ""), problem);
  const lines = [head];
  if (frame !== undefined)
    lines.push(
      ...frame.split("\n").map((line, index) => `  ${index === 1 ? caret(line, paint) : line}`),
    );
  if (problem.hint !== null) lines.push(`  ${paint(36, "hint:")} ${printable(problem.hint)}`);
  return `${lines.join("\n")}\n`;
}

function caret(line: string, paint: (style: number, shown: string) => string): string {
  return line.replace(/\^+/, (carets) => paint(31, carets));
}

/** Problems as one machine-readable JSON document. */
export function problemsJson(
  problems: readonly Problem[],
  files: readonly {
    readonly file: string;
    readonly ok: boolean;
    readonly hints?: readonly string[];
    readonly warnings?: readonly string[];
  }[],
): string {
  return `${JSON.stringify({ schema: "firedrill.dev/validation/v1", ok: problems.length === 0, files, problems }, null, 2)}\n`;
}
