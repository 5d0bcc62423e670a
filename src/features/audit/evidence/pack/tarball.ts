import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTarball } from "../../../../system/tar.ts";
import { filesBelow } from "./files.ts";

/**
 * Writes a reproducible gzipped tarball of a folder: files in code-point order below `top`, one
 * mtime, owner 0, mode 0644. Long names get a pax header; the rest is plain ustar. Only its owner
 * may read the tarball itself.
 */
export function writeTarball(folder: string, file: string, top: string, mtime: Date): void {
  const files = [...filesBelow(folder)];
  // Journals are private to their owner, but a pack's recipient must read them. This changes only
  // the staging copy.
  for (const name of files) chmodSync(join(folder, name), 0o644);
  writeFileSync(file, "", { mode: 0o600, flag: "wx" });
  createTarball({ file, cwd: folder, prefix: top, mtime }, files);
}
