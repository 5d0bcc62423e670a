// Input shared by `report index`, `trend` and `clauses`: the runs, the reference date and the
// planned playbooks.

import type { Io } from "../../../app/io.ts";
import { loadPlaybooks } from "../../../app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../app/registry.ts";
import type { OptionHelp, ParsedOptions } from "../../../cli/command.ts";
import type { Language } from "../../../text/say.ts";
import { readHistory } from "../app/history.ts";
import type { IndexInput } from "../report/history/model.ts";
import { checkNestedReports } from "./nested-reports.ts";

export const HISTORY_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "ledger",
    value: "FILE",
    description: "use this ledger, such as a merged one, instead of the folder's",
  },
  {
    flag: "playbooks",
    value: "PATH",
    multiple: true,
    description: "playbooks that should run regularly; lists them even if they never ran",
  },
  { flag: "json", description: "print JSON instead" },
];

/** Reads a reports folder. If a playbook has problems, prints them and returns null. */
export async function historyInput(
  io: Io,
  reportsDir: string,
  options: ParsedOptions,
  language?: Language,
): Promise<IndexInput | null> {
  if (io.bucket === undefined) checkNestedReports(io, reportsDir, language, options.text("ledger"));
  const paths = options.list("playbooks");
  const planned =
    paths.length === 0 ? [] : await loadPlaybooks(io, paths, await loadRegistry(), {}, false);
  return planned && readHistory(io, reportsDir, planned, options.text("ledger"));
}
