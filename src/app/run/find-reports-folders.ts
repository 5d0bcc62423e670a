// Finds reports folders below a folder, as CI jobs' artifacts are when downloaded side by side.
import { accessSync, constants, existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { listLedgerFiles } from "../../evidence/ledger/downloaded.ts";
import { onCode } from "../../util/attempt.ts";

/** As deep as PIPELINE/JOB/ARTIFACT/reports. */
const MAX_LEVELS = 4;

/** Finds the folders at or below `dir` that contain a ledger or runs. */
export function reportsFolders(dir: string, levels = MAX_LEVELS): readonly string[] {
  const below = levels === 0 ? [] : subfolders(dir).filter((folder) => !isRun(folder));
  const isOne = holdsRuns(dir) || listLedgerFiles(dir).length > 0;
  return [
    ...(isOne ? [dir] : []),
    ...below.flatMap((folder) => reportsFolders(folder, levels - 1)),
  ];
}

/** Finds the folders that `reportsFolders` skips for lack of permission. Each may hide runs. */
export function forbiddenFolders(dir: string, levels = MAX_LEVELS + 1): readonly string[] {
  if (basename(dir) === "lost+found") return [];
  try {
    // The trailing slash rules out links to files.
    accessSync(`${dir}/`, constants.R_OK | constants.X_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === "EACCES" || code === "EPERM" ? [dir] : [];
  }
  if (levels === 0 || isRun(dir)) return [];
  return subfolders(dir).flatMap((folder) => forbiddenFolders(folder, levels - 1));
}

export function holdsRuns(dir: string): boolean {
  return subfolders(dir).some(isRun);
}

export function isRun(dir: string): boolean {
  return existsSync(join(dir, "events.jsonl"));
}

function subfolders(dir: string): readonly string[] {
  try {
    return readdirSync(dir, { withFileTypes: true })
      .filter((entry) => !entry.isFile() && !entry.name.startsWith("."))
      .map(({ name }) => join(dir, name))
      .toSorted();
  } catch (error) {
    // Skip links to files, and folders such as lost+found. A failing disk must not look empty.
    return onCode(["ENOENT", "ENOTDIR", "ELOOP", "EACCES", "EPERM"], [])(error);
  }
}
