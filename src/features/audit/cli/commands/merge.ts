import { resolve } from "node:path";
import type { Io } from "../../../../app/io.ts";
import { forbiddenFolders, reportsFolders } from "../../../../app/run/find-reports-folders.ts";
import { expectFolder } from "../../../../app/run/run-folder.ts";
import { type CommandHelp, optionsToArgs, parseOptions } from "../../../../cli/command.ts";
import { LANG_OPTION } from "../../../../cli/lang.ts";
import { expectPositionals } from "../../../../cli/parse-flags.ts";
import { createError } from "../../../../core/errors.ts";
import { say } from "../../../../text/say.ts";
import { run as writeIndex } from "./report-index.ts";

export const help: CommandHelp = {
  name: "report merge",
  usage: "[options] ALL FOLDER…",
  intro:
    "Copies every run under the FOLDERs into ALL, merges their ledgers and writes the index. " +
    "Repeat it to add the reports of later CI jobs.",
  details: "Don't use ALL for new runs: they can't write to a merged ledger.",
  options: [LANG_OPTION],
  examples: [
    {
      line: "firedrill report merge all downloads",
      what: "one index over the unpacked artifacts of many jobs",
    },
  ],
  exitCodes: [
    [0, "merged"],
    [2, "no such folder, or no reports in it"],
    [3, "two copies of a run or a ledger contradict each other"],
  ],
};

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(help, args);
  expectPositionals(help, options, 2, Number.POSITIVE_INFINITY);
  const [into = "", ...named] = options.positionals.map((name) => resolve(io.cwd, name));
  for (const dir of named) expectFolder(io, dir);
  // An index without these runs would look complete, and might lack the one that failed.
  const [forbidden] = named.flatMap((dir) => forbiddenFolders(dir));
  if (forbidden !== undefined)
    throw createError(
      "RUN_UNKNOWN",
      say`"${forbidden}" cannot be read: ${"EACCES"}`,
      say`run Firedrill as a user with read access to that path`,
    );
  const folders = named.flatMap((dir) => reportsFolders(dir)).filter((dir) => dir !== into);
  if (folders.length === 0)
    throw createError(
      "RUN_UNKNOWN",
      say`no reports were found in "${options.positionals.slice(1).join(", ")}"`,
      say`unpack each archive into a folder of its own`,
    );
  (await import("../../evidence/gather.ts")).gatherReports(into, folders);
  return writeIndex([...optionsToArgs(options, ["lang"]), into], io);
}
