// Resolves paths into the installation to the shipped playbooks that they selected when they were
// released, although those have moved since. Otherwise a job that runs control-plane/ would lose
// its drills.
import { realpath } from "node:fs/promises";
import { matchesGlob, sep } from "node:path";
import { FORMER_NAMES, releasedName } from "../core/playbook-names.ts";
import { orUnknown } from "../util/attempt.ts";
import { shippedNames } from "./shipped.ts";

/** A path that names one of these folders was written for the current layout. */
const NEW_AREA = /(^|[{,/])(custom|etcd|kubernetes|monitoring|static-pods|workloads)($|[},/])/;

interface FormerPath {
  /** The folder of the shipped playbooks, as the path reaches it. */
  readonly root: string;
  /** Current names, in the released order. */
  readonly names: readonly string[];
  /** Playbooks that only match since they moved. */
  readonly leftOut: readonly string[];
  readonly isListing: boolean;
}

/** Resolves an absolute file, folder or pattern. Null if no move affects it. */
export async function resolveFormerPath(path: string, shipped: string): Promise<FormerPath | null> {
  const root = await findRoot(path, shipped);
  if (root === null) return null;
  const wanted = path.slice(root.length + 1);
  if (NEW_AREA.test(wanted)) return null;
  const selects = createMatcher(wanted);
  const all = await shippedNames(shipped);
  const matched = all
    .flatMap((name) =>
      (/^kind($|\/)/.test(wanted) ? (FORMER_NAMES.get(name) ?? []) : [releasedName(name)]).map(
        (former) => ({ name, file: `${former}.yaml` }),
      ),
    )
    .filter(({ file }) => selects(file))
    .toSorted((a, b) => (a.file < b.file ? -1 : 1));
  if (matched.length === 0) return null;
  const names = matched.map(({ name }) => name);
  const leftOut = all.filter((name) => selects(`${name}.yaml`) && !names.includes(name));
  if (leftOut.length === 0 && matched.every(({ name, file }) => file === `${name}.yaml`))
    return null;
  return { root, names, leftOut, isListing: matched[0]?.file !== wanted };
}

function createMatcher(wanted: string): (file: string) => boolean {
  if (/[*?[{]/.test(wanted)) return (file) => matchesGlob(file, wanted);
  return (file) => wanted === "" || file === wanted || file.startsWith(`${wanted}/`);
}

async function findRoot(path: string, shipped: string): Promise<string | null> {
  const [parts, real] = [path.split(sep), await realpath(shipped)];
  for (let length = 2; length <= parts.length; length++) {
    const folder = parts.slice(0, length).join(sep);
    const resolved = await orUnknown(realpath(folder));
    if (resolved === null) break;
    if (resolved === real) return folder;
  }
  return null;
}
