import { existsSync, mkdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { systemCode } from "./write-error.ts";

/**
 * Makes a folder and those above it, each with `mode`. Node's own `recursive` never comes back where a folder that is there takes no new one and
 * says ENOENT, as /proc does; here that is the error it is.
 */
export function makeFolder(folder: string, mode = 0o777): void {
  const parent = dirname(folder);
  if (!existsSync(folder) && parent !== folder && !existsSync(parent)) makeFolder(parent, mode);
  try {
    mkdirSync(folder, { mode });
  } catch (error) {
    // There already: also when somebody else made it a moment ago.
    if (systemCode(error) !== "EEXIST") throw error;
    if (!statSync(folder).isDirectory())
      throw Object.assign(new Error(`ENOTDIR: not a directory, mkdir '${folder}'`, { cause: error }), { code: "ENOTDIR" });
  }
}
