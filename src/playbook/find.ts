// Resolves a path, folder, pattern or playbook name to files. The user's playbooks take precedence
// over shipped ones.
import { readdir, realpath, stat } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import type { Problem } from "../core/playbook.ts";
import { onCode, orUnknown } from "../util/attempt.ts";
import { didYouMean } from "../util/did-you-mean.ts";
import { SHIPPED_PREFIX } from "../util/files/package-files.ts";
import { unreadableProblem } from "./problem.ts";
import { shippedNames, suggestShipped } from "./shipped.ts";
import { defaultFile, VARIANTS } from "./variants.ts";

export interface PlaybookFile {
  /** The name that users and reports use, which is also meaningful on another machine. */
  readonly file: string;
  readonly path: string;
}

/** Base folder for lookups, and the label that prefixes names in it ("" for the working folder). */
export interface Base {
  readonly folder: string;
  readonly label: string;
  /** Folder of the shipped playbooks; null if they don't apply. */
  readonly shipped: string | null;
}

export interface Found {
  readonly files: readonly PlaybookFile[];
  /** Notes which file was chosen for an ambiguous name. */
  readonly note: string | null;
  /** From a folder or a pattern, which may hold other YAML as well. */
  readonly isListing?: boolean;
  /** For a shipped playbook with variants, of which `files` holds the default. */
  readonly variants?: { readonly name: string; readonly files: ReadonlyMap<string, PlaybookFile> };
}

/** A name without an extension, as `firedrill list` prints it: etcd/leader-crash, nodes/node-freeze. */
const NAME = /^[a-z0-9][a-z0-9-]*(\/[a-z0-9][a-z0-9-]*)*$/i;

/** Locations searched for a user's playbook by name. */
const OWN = ["", "playbooks/"].flatMap((folder) =>
  [".yaml", ".yml"].map((ending) => ({ folder, ending })),
);

/** A pattern may be too long for a file's name. */
const ifAbsent = onCode(["ENOENT", "ENOTDIR", "ENAMETOOLONG", "ERR_INVALID_ARG_VALUE"], undefined);

/** Returns the matching files, or a problem if there are none. */
export async function findPlaybooks(
  name: string,
  base: Base,
  signal: AbortSignal,
): Promise<Found | Problem> {
  try {
    return await searchPlaybooks(name, base, signal);
  } catch (error) {
    if (!(error instanceof Error && "code" in error && "path" in error)) throw error;
    // An unreadable path may hold the user's own playbook, so a shipped one must not run instead.
    return unreadableProblem(
      name,
      `"${String(error.path)}" cannot be read (${String(error.code)})`,
      `check the path and its permissions; for a built-in playbook, write ${SHIPPED_PREFIX}NAME`,
    );
  }
}

async function searchPlaybooks(
  name: string,
  base: Base,
  signal: AbortSignal,
): Promise<Found | Problem> {
  const path = resolve(base.folder, name);
  const file = isAbsolute(name) || base.label === "" ? name : join(base.label, name);
  // A shipped playbook is also found from a working folder that the user can't enter.
  const isElsewhere = !isAbsolute(name) && !(await canEnter(base.folder));
  const stats = isElsewhere ? undefined : await stat(path).catch(ifAbsent);
  signal.throwIfAborted();
  if (stats?.isDirectory() === true) {
    const inside = await globFiles("**/*.{yaml,yml}", path, signal);
    if (inside.length > 0)
      return toListing(
        inside.map((each) =>
          relabelShipped({ file: join(file, each), path: join(path, each) }, base),
        ),
      );
  } else if (stats !== undefined) return found([relabelShipped({ file, path }, base)]);
  const named = await findByName(name, base);
  if (named !== null) return named;
  if (stats !== undefined)
    return unreadableProblem(
      file,
      "the folder has no *.yaml or *.yml files",
      "name another folder, or run `firedrill init`",
    );
  if (/[*?[{]/.test(name)) {
    const matches = await globFiles(name, base.folder, signal);
    return matches.length > 0
      ? toListing(
          matches.map((each) => ({
            file: isAbsolute(each) || base.label === "" ? each : join(base.label, each),
            path: resolve(base.folder, each),
          })),
        )
      : unreadableProblem(
          file,
          "the pattern matches no file",
          "check the pattern, and quote it so that the shell doesn't expand it",
        );
  }
  return unreadableProblem(file, "no such file or folder", await adviceFor(name, file, path, base));
}

async function findByName(name: string, base: Base): Promise<Found | null> {
  if (base.shipped === null) return null;
  const names = await shippedNames(base.shipped);
  // The prefixed name that reports use always means the shipped playbook.
  const exact = name.startsWith(SHIPPED_PREFIX)
    ? name.slice(SHIPPED_PREFIX.length).replace(/\.yaml$/, "")
    : null;
  if (exact !== null)
    return names.includes(defaultFile(exact)) ? foundShipped(exact, base.shipped) : null;
  if (!NAME.test(name)) return null;
  const shipped = names.includes(defaultFile(name))
    ? shippedFile(defaultFile(name), base.shipped)
    : null;
  const places = (await canEnter(base.folder)) ? OWN : [];
  for (const { folder, ending } of places) {
    const file = join(base.label, `${folder}${name}${ending}`);
    const path = resolve(base.folder, `${folder}${name}${ending}`);
    if ((await stat(path).catch(ifAbsent))?.isFile() !== true) continue;
    const same = shipped !== null && (await realpath(path)) === (await realpath(shipped.path));
    // In a checkout, playbooks/ holds the shipped ones.
    if (same) break;
    const note =
      shipped === null
        ? null
        : `using your ${file} for "${name}"; the built-in playbook is ${SHIPPED_PREFIX}${name}`;
    return { files: [{ file, path }], note };
  }
  return shipped === null ? null : foundShipped(name, base.shipped);
}

async function canEnter(folder: string): Promise<boolean> {
  return (await orUnknown(stat(`${folder}${sep}.`))) !== null;
}

function foundShipped(name: string, folder: string): Found {
  const files = new Map(
    [...(VARIANTS.get(name) ?? [])].map(([variant, file]) => [variant, shippedFile(file, folder)]),
  );
  return {
    ...found([shippedFile(defaultFile(name), folder)]),
    ...(files.size > 0 && { variants: { name, files } }),
  };
}

function found(files: readonly PlaybookFile[]): Found {
  return { files, note: null };
}

function toListing(files: readonly PlaybookFile[]): Found {
  return { ...found(files), isListing: true };
}

function shippedFile(name: string, folder: string): PlaybookFile {
  return { file: `${SHIPPED_PREFIX}${name}.yaml`, path: join(folder, `${name}.yaml`) };
}

/**
 * Labels a path into the installation by its shipped name, since the install location means nothing
 * on another machine.
 */
function relabelShipped({ file, path }: PlaybookFile, { shipped }: Base): PlaybookFile {
  const within = shipped === null ? ".." : relative(shipped, path);
  if (within.startsWith("..") || isAbsolute(within)) return { file, path };
  return isAbsolute(file) || file.split(sep).includes("node_modules")
    ? { file: `${SHIPPED_PREFIX}${within}`, path }
    : { file, path };
}

async function adviceFor(
  name: string,
  file: string,
  path: string,
  { shipped }: Base,
): Promise<string> {
  const near = didYouMean(basename(name), (await orUnknown(readdir(dirname(path)))) ?? []);
  if (near !== undefined) return `did you mean "${join(dirname(file), near)}"?`;
  if (shipped === null) return "check the path";
  const names = await shippedNames(shipped);
  // Also recognize paths as in a checkout: "playbooks/etcd/leader-crash.yaml".
  const known = suggestShipped(
    name.replace(/^(\.\/)?(playbooks\/)?/, "").replace(/\.ya?ml$/, ""),
    names,
  );
  return known === undefined
    ? "check the path, or see: firedrill list"
    : `did you mean "${known}", which comes with Firedrill?`;
}

async function globFiles(pattern: string, cwd: string, signal: AbortSignal): Promise<string[]> {
  const { glob } = await import("tinyglobby");
  const matches = await glob([pattern], {
    cwd,
    ignore: ["**/node_modules/**"],
    absolute: isAbsolute(pattern),
    expandDirectories: false,
    signal,
  });
  return matches.toSorted();
}
