// The refusal for settings files of which only the time can be compared with a process's start.

import type { Found } from "../../operations/need-checks.ts";
import { joinNames } from "../../text/lists.ts";
import { say } from "../../text/say.ts";
import { shellWords } from "../../util/shell-words.ts";

/** `oldTime` are the options of `touch` that date a file before the start of `program`. */
export function describeNewer(
  files: readonly string[],
  program: string,
  oldTime: readonly string[],
): Found {
  if (files.length === 0) return { ok: true, found: "found" };
  const touch = shellWords(["touch", "-c", ...oldTime, ...files]);
  return {
    ok: false,
    found: say`the modification time of ${joinNames(files)} is after its last start, and Firedrill cannot tell whether the content changed`,
    advice: say`if the content changed, check it and restart ${program} yourself. If it is the same, set the time back on that machine: ${touch}`,
  };
}
