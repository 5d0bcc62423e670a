import { copyFileSync, mkdirSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";

/** Hidden files, locks, and leftovers of interrupted writes. */
const EXCLUDED_FILES = /(^|\/)\.|\.lock$|\.part-\d+$/;

/** Regular files below a folder, relative, with "/", in code-point order. Links, hidden files, locks and parts are left out. */
export function filesBelow(folder: string): readonly string[] {
  const found: string[] = [];
  const walk = (prefix: string): void => {
    for (const entry of readdirSync(join(folder, prefix), { withFileTypes: true })) {
      const name = prefix === "" ? entry.name : `${prefix}/${entry.name}`;
      if (EXCLUDED_FILES.test(name)) continue;
      if (entry.isDirectory()) walk(name);
      else if (entry.isFile()) found.push(name);
    }
  };
  walk("");
  return found.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}

/** Copies the files of a folder, byte for byte. */
export function copyFiles(from: string, to: string): void {
  for (const name of filesBelow(from)) {
    mkdirSync(dirname(join(to, name)), { recursive: true });
    copyFileSync(join(from, name), join(to, name));
  }
}
