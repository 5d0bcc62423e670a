// Finds and reads the playbook files that a command names.
import { createReadStream } from "node:fs";
import { realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Problem } from "../core/playbook.ts";
import { orUnknown } from "../util/attempt.ts";
import { sha256 } from "../util/digest.ts";
import { decodeText } from "../util/files/decode-text.ts";
import { stableStringify } from "../util/json.ts";
import { formatSize } from "../util/size.ts";
import { type Base, type Found, findPlaybooks, type PlaybookFile } from "./find.ts";
import { isOtherYaml, startsAsOtherYaml } from "./other-yaml.ts";
import { MAX_PLAYBOOK_BYTES, type Preset } from "./parse.ts";
import { unreadableProblem } from "./problem.ts";
import { readSuite, type Suite } from "./suite.ts";
import { describeCutTexts } from "./tree.ts";
import { VARIANT } from "./variants.ts";

export interface PlaybookText {
  /** As the user would name it. */
  readonly file: string;
  readonly text: string;
  /** Digest of the file's bytes, whatever its encoding. */
  readonly sha256: string;
  readonly preset?: Preset;
  /** The outermost suite with a target that led to it. It runs on that target. */
  readonly suite?: Suite;
  /** The suites with a `set` or `workloads` of their own that led to it, the outermost last. */
  readonly settings?: readonly Suite[];
}

export interface ReadPlaces {
  readonly cwd: string;
  readonly stdin: () => Promise<Uint8Array>;
  /** Folder of the shipped playbooks, which enables finding them by name. */
  readonly shipped?: string;
  /** Values of --set, which may pick variants. */
  readonly set?: Readonly<Record<string, string>>;
}

export interface PlaybookTexts {
  readonly files: readonly PlaybookText[];
  /** The files that were not just found in a folder or by a pattern. */
  readonly named?: ReadonlySet<string>;
  readonly problems: readonly Problem[];
  /** Outermost first. */
  readonly suites: readonly Suite[];
  /** The text of each file, suites included. */
  readonly sources: ReadonlyMap<string, string>;
  /** Notes for the user on how names were resolved. */
  readonly notes: readonly string[];
  /** Keys of --set that pick variants or add playbooks, which no file declares as parameters. */
  readonly variantKeys: readonly string[];
  /** Keys that a suite may set for playbooks which only some commands add, such as the upgrade. */
  readonly laterKeys?: readonly string[];
}

/** The chain of suites through which a name was reached. */
interface Entry {
  /**
   * Real paths of the suites that led here, each naming the next as a file. A folder or a pattern
   * may hold the suite that names it.
   */
  readonly namedBy: readonly string[];
  readonly preset?: Preset | undefined;
  /** The outermost of them that has a target. */
  readonly host?: Suite | undefined;
  readonly settings?: readonly Suite[] | undefined;
}

type Origin = Omit<Entry, "namedBy">;

type FileKind = "read" | "other-yaml" | "open-suite";

/** Name of standard input in problems. */
export const STDIN_FILE = "<stdin>";

/**
 * Reads files, folders (the playbooks and suites in them), glob patterns, playbook names and "-"
 * for standard input. Each file is read once, in the order given, and suites expand to their
 * playbooks.
 */
export async function readPlaybooks(
  names: readonly string[],
  places: ReadPlaces,
  signal: AbortSignal,
): Promise<PlaybookTexts> {
  const files = new Map<string, PlaybookText>();
  const problems: Problem[] = [];
  const suites: Suite[] = [];
  const sources = new Map<string, string>();
  const seen = new Set<string>();
  const named = new Set<string>();
  const notes = new Set<string>();
  const variantKeys: string[] = [];
  const shipped = places.shipped ?? null;
  /** Real paths of the suites that are being read. */
  const open = new Set<string>();
  const readFile = async (
    one: PlaybookFile,
    isListing: boolean,
    { preset, namedBy, host, settings }: Entry,
  ): Promise<FileKind> => {
    const { file } = one;
    // Reading the file reports why its path can't be resolved.
    const real = (await orUnknown(realpath(one.path))) ?? one.path;
    if (open.has(real)) return isListing || namedBy.includes(real) ? "open-suite" : "read";
    const key = identifyDrill(file, { preset, host, settings });
    if (!isListing) named.add(file);
    if (seen.has(key)) return "read";
    const read =
      file === STDIN_FILE ? decode(await places.stdin(), file) : await readOne(one, signal);
    if (isListing && ("text" in read ? isOtherYaml(read.text) : await startsAsOtherYaml(one.path)))
      return "other-yaml";
    seen.add(key);
    if (!("text" in read)) {
      problems.push(read);
      return "read";
    }
    const suite = readSuite(read.text, file);
    sources.set(file, read.text);
    for (const line of describeCutTexts(read.text, file)) notes.add(line);
    if (suite === null) files.set(key, { ...read, ...describeOrigin({ preset, host, settings }) });
    else if ("problems" in suite) problems.push(...suite.problems);
    else if (preset !== undefined) {
      const message = `"${file}" is a suite, which has no parameters`;
      problems.push(
        preset.place({ code: "bad-value", message, hint: "set them in that suite", path: [] }),
      );
    } else {
      open.add(real);
      await readEntries(
        suite,
        { folder: dirname(one.path), label: dirname(file), shipped },
        {
          namedBy: [...(isListing ? [] : namedBy), real],
          host,
          settings,
        },
      );
      open.delete(real);
    }
    return "read";
  };
  const readVariant = async (
    { name, files: variants }: NonNullable<Found["variants"]>,
    { preset, ...entry }: Entry,
  ): Promise<Problem | null> => {
    const known = [...variants.keys()];
    const { [VARIANT]: fromSuite, ...set } = preset?.set ?? {};
    const wanted =
      places.set?.[`${name}.${VARIANT}`] ?? places.set?.[VARIANT] ?? fromSuite ?? known[0] ?? "";
    variantKeys.push(VARIANT, `${name}.${VARIANT}`);
    const file = variants.get(wanted);
    if (file === undefined)
      return unreadableProblem(
        name,
        `there is no variant "${wanted}"`,
        `choose one of: ${known.join(", ")}`,
      );
    await readFile(file, false, {
      ...entry,
      preset: preset && Object.keys(set).length > 0 ? { ...preset, set } : undefined,
    });
    return null;
  };
  /** Returns a problem if the name resolves to no playbook. */
  const readNamed = async (name: string, base: Base, entry: Entry): Promise<Problem | null> => {
    const found = await findPlaybooks(name, base, signal);
    if (!("files" in found)) return found;
    if (found.variants !== undefined) return readVariant(found.variants, entry);
    if (found.note !== null) notes.add(found.note);
    const kinds: FileKind[] = [];
    for (const one of found.files) kinds.push(await readFile(one, found.isListing === true, entry));
    if (found.isListing !== true && kinds.includes("open-suite"))
      return unreadableProblem(
        name,
        "this makes the suite include itself",
        "remove the entry; if you meant a playbook of that name, rename the suite's file",
      );
    if (!kinds.includes("read"))
      return unreadableProblem(
        name,
        "none of its YAML files is a playbook",
        "name another folder, or run `firedrill init`",
      );
    const skipped = found.files
      .filter((_, index) => kinds[index] === "other-yaml")
      .map(({ file }) => file);
    if (skipped.length > 0) notes.add(`skipped, not a playbook: ${skipped.join(", ")}`);
    return null;
  };
  const readEntries = async (suite: Suite, base: Base, entry: Entry): Promise<void> => {
    const { namedBy, host, settings } = entry;
    const hasSettings = Object.keys({ ...suite.set, ...suite.workloads }).length > 0;
    suites.push(suite);
    for (const [index, { name, set }] of suite.playbooks.entries()) {
      const preset: Preset = { set, place: (finding) => suite.problemWithValue(index, finding) };
      const problem = await readNamed(name, base, {
        namedBy,
        host: host ?? (suite.target === null ? undefined : suite),
        settings: hasSettings ? [suite, ...(settings ?? [])] : settings,
        preset: Object.keys(set).length === 0 ? undefined : preset,
      });
      if (problem !== null) problems.push(suite.problemWith(index, problem));
    }
  };
  for (const name of names) {
    if (name === "-")
      await readFile({ file: STDIN_FILE, path: join(places.cwd, STDIN_FILE) }, false, {
        namedBy: [],
      });
    else {
      const problem = await readNamed(
        name,
        { folder: places.cwd, label: "", shipped },
        { namedBy: [] },
      );
      if (problem !== null) problems.push(problem);
    }
  }
  // Suites that include each other through folders can resolve to no playbook, and an empty run
  // would pass.
  if (names.length > 0 && files.size === 0 && problems.length === 0)
    problems.push(
      unreadableProblem(
        names.join(", "),
        "its suites only include each other, and no playbook",
        "add a playbook to one of them",
      ),
    );
  return {
    files: [...files.values()],
    named,
    problems,
    suites,
    sources,
    notes: [...notes],
    variantKeys,
  };
}

/** The same playbook with different values, or on another target, is a separate drill. */
function identifyDrill(file: string, { preset, host, settings = [] }: Origin): string {
  const suites = settings.map((suite) => suite.file);
  return stableStringify([file, preset?.set ?? null, host?.file ?? null, suites]);
}

function describeOrigin({ preset, host, settings }: Origin): Partial<PlaybookText> {
  return { ...(preset && { preset }), ...(host && { suite: host }), ...(settings && { settings }) };
}

async function readOne(
  { file, path }: PlaybookFile,
  signal: AbortSignal,
): Promise<PlaybookText | Problem> {
  const chunks: Buffer[] = [];
  try {
    // `end` is inclusive: one byte over the limit is enough to detect it, whatever size the file
    // reports.
    for await (const chunk of createReadStream(path, { end: MAX_PLAYBOOK_BYTES, signal }))
      chunks.push(chunk as Buffer);
  } catch (error) {
    signal.throwIfAborted();
    const code = error instanceof Error && "code" in error ? String(error.code) : "unknown";
    return unreadableProblem(file, `the file cannot be read (${code})`, "check its permissions");
  }
  return decode(Buffer.concat(chunks), file);
}

function decode(bytes: Uint8Array, file: string): PlaybookText | Problem {
  if (bytes.byteLength > MAX_PLAYBOOK_BYTES) {
    return unreadableProblem(
      file,
      `the file is larger than ${formatSize(MAX_PLAYBOOK_BYTES)}`,
      "check that it is a playbook",
    );
  }
  const decoded = decodeText(bytes);
  return "text" in decoded
    ? { file, text: decoded.text, sha256: sha256(bytes) }
    : unreadableProblem(file, decoded.problem, decoded.advice);
}
