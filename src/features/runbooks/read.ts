// Reads a Markdown runbook into its steps, or returns its problems.
import { readFileSync, statSync } from "node:fs";
import type { Problem } from "../../core/playbook.ts";
import type { Runbook } from "../../core/runbook/document.ts";
import { sha256 } from "../../util/digest.ts";
import { decodeText } from "../../util/files/decode-text.ts";
import { formatSize } from "../../util/size.ts";
import { attachContent } from "./content/attach.ts";
import { normalize, readOutline } from "./outline.ts";
import { findDeepNesting } from "./shell.ts";
import { splitSteps } from "./split.ts";

const MAX_BYTES = 256 * 1024;
const MAX_STEPS = 200;

type Read =
  { readonly runbook: Runbook; readonly text: string } | { readonly problems: readonly Problem[] };

export function readRunbook(path: string, shownAs: string): Read {
  const refuse = (code: string, message: string, hint: string, line = 1): Read => ({
    problems: [{ file: shownAs, line, column: 1, endColumn: 1, code, message, hint }],
  });
  let bytes: Uint8Array;
  try {
    const stats = statSync(path);
    if (!stats.isFile())
      return refuse("unreadable", "the runbook is not a regular file", "name a Markdown file");
    if (stats.size > MAX_BYTES)
      return refuse(
        "unreadable",
        `the runbook is larger than ${formatSize(MAX_BYTES)}`,
        "remove embedded images, or split it",
      );
    bytes = readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT")
      return refuse("unreadable", "the runbook does not exist", "check its path");
    return refuse(
      "unreadable",
      `the runbook cannot be read (${code})`,
      "check its path and permissions",
    );
  }
  const decoded = decodeText(bytes);
  if (!("text" in decoded)) return refuse("unreadable", decoded.problem, decoded.advice);
  const deepAt = findDeepNesting(normalize(decoded.text));
  if (deepAt !== undefined)
    return refuse("too-large", "shell expansions are nested too deep", "use variables", deepAt);
  const outline = readOutline(decoded.text);
  if ("tooDeepAt" in outline)
    return refuse(
      "too-large",
      "lists or quotes are nested too deep",
      "flatten them",
      outline.tooDeepAt,
    );
  const split = splitSteps(outline);
  if (split.steps.length === 0)
    return refuse(
      "no-steps",
      "the runbook has no steps",
      "give each step a heading, or write a numbered list",
    );
  const extra = split.steps[MAX_STEPS];
  if (extra)
    return refuse(
      "too-large",
      `the runbook has more than ${MAX_STEPS} steps`,
      "keep one procedure in each file",
      extra.line,
    );
  return {
    runbook: attachContent({ file: shownAs, sha256: sha256(bytes), ...split }, decoded.text),
    text: decoded.text,
  };
}
