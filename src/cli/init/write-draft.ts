// Writes the files that `init` drafted, with the source of the user's objectives filled in.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Io } from "../../app/io.ts";
import { createError, FiredrillError } from "../../core/errors.ts";
import { printLines } from "../../text/layout.ts";
import { type Language, say, type Text } from "../../text/say.ts";
import { writeText } from "../write-text.ts";

export interface Draft {
  readonly files: readonly { readonly path: string; readonly text: string }[];
  /** Printed after the files are written. */
  readonly summary: readonly Text[];
}

/** Reports are large and every run adds more, so only the ledger is worth committing. */
const REPORTS_IGNORE = "*\n!.gitignore\n!ledger.jsonl\n";

export function refuseExisting({ cwd }: Io, paths: readonly string[]): void {
  const taken = paths.find((path) => existsSync(resolve(cwd, path)));
  if (taken !== undefined)
    throw createError(
      "USAGE",
      say`"${taken}" already exists; nothing was written`,
      say`remove the existing file, or name another folder`,
    );
}

export async function writeDraft(
  io: Io,
  { files, summary }: Draft,
  folder: string,
  given: string | undefined,
  language: Language,
): Promise<void> {
  refuseExisting(
    io,
    files.map(({ path }) => path),
  );
  const source =
    given ?? (files.some(({ text }) => EXAMPLE.test(text)) ? await askForSource(io) : "");
  const ignore = { path: join(folder, "reports", ".gitignore"), text: REPORTS_IGNORE };
  for (const { path, text } of existsSync(resolve(io.cwd, ignore.path))
    ? files
    : [...files, ignore]) {
    await writeText(io, path, withSource(text, source.trim()), "keep");
    io.stdout.write(printLines([say`wrote ${path}`], language));
  }
  io.stdout.write(printLines(["", ...summary], language));
}

/** Matches an objective's placeholder source, quoted or not, to the end of the line. */
const EXAMPLE = /^( +source: )"?Replace (?:this|(?:by|with) your own)\b.*$/m;

/**
 * Returns "" without an answer. The objectives then stay examples, and reports mark them as such.
 */
function askForSource(io: Io): Promise<string> {
  return askIfTerminal(
    io,
    "Where were your recovery objectives agreed? (a contract, a ticket, a meeting; Enter: not yet)",
  );
}

/** Returns "" without a terminal or an answer. */
export async function askIfTerminal(
  { isTTY, ask, interrupted }: Io,
  question: string,
): Promise<string> {
  if (!isTTY) return "";
  return await ask(question, interrupted).catch((error: unknown) => {
    interrupted.throwIfAborted();
    if (error instanceof FiredrillError) return "";
    throw error;
  });
}

function withSource(text: string, source: string): string {
  // Any JSON string is a valid YAML string.
  return source === ""
    ? text
    : text.replace(
        new RegExp(EXAMPLE, "gm"),
        (_line, key: string) => `${key}${JSON.stringify(source)}`,
      );
}
