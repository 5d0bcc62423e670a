// Combines several reports folders into one by copying their runs and merging their ledgers.
import { cpSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createError } from "../../../core/errors.ts";
import { listLedgerFiles } from "../../../evidence/ledger/downloaded.ts";
import { mergeLedgers } from "../../../evidence/ledger/merge.ts";
import { ledgerFile } from "../../../journal/ledger.ts";
import { say } from "../../../text/say.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { makeFolder } from "../../../util/files/make-folder.ts";
import { EXERCISE_JOURNAL } from "../../exercises/journal/exercise-journal.ts";
import { isRetirementFile } from "./retirements.ts";

/** Keeps the longer of two copies of a run. Throws JOURNAL_DAMAGED if the copies conflict. */
export function gatherReports(into: string, folders: readonly string[]): void {
  const ledgers = [into, ...folders].flatMap(listLedgerFiles);
  const { text } = mergeLedgers(
    ledgers.map((name) => ({ name, text: readFileSync(name, "utf8") })),
  );
  makeFolder(into);
  for (const folder of folders) {
    for (const name of readdirSync(folder)) {
      if (isRetirementFile(name) && !existsSync(join(into, name)))
        cpSync(join(folder, name), join(into, name));
      const journal = ["events.jsonl", EXERCISE_JOURNAL].find((file) =>
        existsSync(join(folder, name, file)),
      );
      if (journal !== undefined && isNewer(join(folder, name, journal), join(into, name, journal)))
        cpSync(join(folder, name), join(into, name), { recursive: true });
    }
  }
  if (text !== "") writeFileAtomic(ledgerFile(into), text, 0o644);
}

function isNewer(file: string, than: string): boolean {
  if (!existsSync(than)) return true;
  const [one, other] = [readFileSync(file), readFileSync(than)];
  const common = Math.min(one.length, other.length);
  if (one.subarray(0, common).equals(other.subarray(0, common))) return one.length > other.length;
  throw createError(
    "JOURNAL_DAMAGED",
    say`"${file}" differs between two copies of the same run`,
    say`find out which copy was changed, and merge without it`,
  );
}
