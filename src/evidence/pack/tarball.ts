import { chmodSync } from "node:fs";
import { join } from "node:path";
import { createTarball } from "../../system/tar.ts";
import { filesBelow } from "./files.ts";

/**
 * Packs a folder into a gzipped tarball whose bytes depend on names and contents only: files in code-point order below `top`, one time for all,
 * owner 0, modes 0644. Long names get a pax header, everything else is plain ustar.
 */
export function writeTarball(folder: string, file: string, top: string, mtime: Date): void {
  const files = [...filesBelow(folder)];
  // A journal is its owner's alone where it was written; in a pack it is for whoever gets the pack. The folder is our own copy.
  for (const name of files) chmodSync(join(folder, name), 0o644);
  createTarball({ file, cwd: folder, prefix: top, mtime }, files);
}
