// Compares the output that a tutorial shows with what its command really printed.
import { expect } from "vitest";
import { readFences } from "./documented-commands.ts";

/** A time gets its bounds only if they are wide. In a table, their rest may wrap below the row. */
const BOUNDS = /\s+\([\d.]+\s+(?:ms|s|min)\s+to\b[^)]*?(?:\)|(?<=\S)(?= {2}))/g;

/** Times, counts, IDs and members' names differ between runs, and so do units and wrapping. */
export function keepWording(text: string): string {
  return text
    .replaceAll(BOUNDS, "")
    .replaceAll(/\S*\d\S*(?:\s+(?:ms|s|min)\b[.,)]*)?/g, "#")
    .replaceAll(/\s+/g, " ")
    .trim();
}

/** Expects each line of the `text` block after the command that contains `part`, except "…". */
export function expectShown(page: string, part: string, output: string): void {
  const fences = readFences(page, /^(sh|text)$/);
  const texts = new Set(readFences(page, /^text$/));
  const command = fences.findIndex((fence) => !texts.has(fence) && fence.includes(part));
  const shown = fences[command + 1] ?? "";
  expect(command >= 0 && texts.has(shown), `${page} shows no output of "${part}"`).toBe(true);
  const printed = keepWording(output);
  const missing = shown.split(/[\n…]/).filter((line) => !printed.includes(keepWording(line)));
  expect(missing, `lines that "${part}" did not print:\n${output}`).toEqual([]);
}
