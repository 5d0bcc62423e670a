import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/** Running from the sources: what is built lies elsewhere in the package, and several modules to a file. */
const FROM_SOURCE = import.meta.url.endsWith(".ts");

/** The nearest folder above with a package.json, which is that of Firedrill itself. */
const packageFolder = above(dirname(fileURLToPath(import.meta.url)));

function above(folder: string): string {
  return existsSync(join(folder, "package.json")) || folder === dirname(folder) ? folder : above(dirname(folder));
}

/** A file or folder that comes with Firedrill, by its path in the package. */
export function packageFile(path: string): string {
  return join(packageFolder, path);
}

/** What runs as a process or a thread of its own; `scripts/prepare.js` builds each of them. */
export type Program = "probes/worker" | "targets/guardian" | "targets/kube/flood" | "targets/local/supervisor";

/** The file to start a program of ours from. */
export function programFile(program: Program): string {
  const source = program === "targets/kube/flood" ? "operations/kube/flood/main" : program;
  return packageFile(FROM_SOURCE ? `src/${source}.ts` : `dist/${program}.js`);
}

/** What reports and plans put in front of the file of a playbook that comes with Firedrill: wherever that is installed, it is the same there. */
export const SHIPPED_PREFIX = "firedrill/playbooks/";
