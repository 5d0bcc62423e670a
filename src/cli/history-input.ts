// What `report index`, `trend` and `clauses` have in common: which runs, as of when, and what could have been drilled.
import { resolve } from "node:path";
import type { Io } from "../app/io.ts";
import type { IndexInput } from "../report/history/model.ts";
import type { Language } from "../text/say.ts";
import { wallNow } from "../util/clock.ts";
import type { OptionHelp, ParsedOptions } from "./command.ts";
import { checkNestedReports } from "./nested-reports.ts";

export const HISTORY_OPTIONS: readonly OptionHelp[] = [
  { flag: "ledger", value: "FILE", description: "another ledger than the folder's own, such as a merged one" },
  {
    flag: "playbooks",
    value: "PATH",
    multiple: true,
    description: "playbooks that are meant to be run: those never tried are listed, and their cadence counts",
  },
  { flag: "json", description: "print JSON instead" },
];

/** Reads a reports folder by these options; null when a playbook has problems, which are printed. */
export async function historyInput(io: Io, reportsDir: string, options: ParsedOptions, language?: Language): Promise<IndexInput | null> {
  if (io.bucket === undefined) checkNestedReports(io, reportsDir, language, options.text("ledger"));
  const [{ buildIndex }, { loadRegistry }] = await Promise.all([import("../evidence/reports-index.ts"), import("../app/registry.ts")]);
  const registry = await loadRegistry();
  const paths = options.list("playbooks");
  const { loadPlaybooks } = await import("../app/playbooks/load-playbooks.ts");
  const planned = paths.length === 0 ? [] : await loadPlaybooks(io, paths, registry, {}, false);
  if (planned === null) return null;
  const ledger = options.text("ledger");
  return buildIndex(reportsDir, {
    asOf: wallNow().toISOString().slice(0, 10),
    drills: registry.drills,
    summariesOnly: io.bucket?.summariesOnly === true,
    planned: planned.map(({ name, title, cadence, sha256 }) => ({ name, title, cadence, sha256 })),
    ...(ledger === undefined ? {} : { ledger: resolve(io.cwd, ledger) }),
  });
}
