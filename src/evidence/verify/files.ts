// Verifies that a run's files are present and unchanged, that none were added, and that derived
// files match the journal.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { abbreviateList } from "../../text/lists.ts";
import { counted, type Message, say } from "../../text/say.ts";
import { classifyFiles, digestFile, parseSums, SUMS_FILE, SUMS_SIGNATURE_FILE } from "../sums.ts";
import type { Check, CheckResults } from "./check.ts";

/**
 * Files that Explorer leaves behind, and a download's Zone.Identifier once it is copied to Linux.
 */
const WINDOWS_FILE = /(^|\/)(thumbs\.db|ehthumbs\.db|desktop\.ini)$|[:\uf03a]Zone\.Identifier$/i;

export interface FilesCompared extends CheckResults {
  /** Files of another version, which this one can't regenerate. */
  readonly reworded: readonly string[];
}

/** Here, the reworded files are those that SHA256SUMS leaves out, such as translations. */
export interface FilesChecked extends FilesCompared {
  /** Digests from SHA256SUMS; empty if it is missing or unreadable. */
  readonly listed: ReadonlyMap<string, string>;
}

export const NOTHING_COMPARED: FilesCompared = { checks: [], notChecked: [], reworded: [] };

/** The version that made a run, and this one. */
interface Versions {
  readonly ran: string | null;
  readonly now: string;
}

/**
 * Checks the folder against SHA256SUMS. An unlisted file is allowed if it matches one in `rebuilt`,
 * the files derived from the journal.
 */
export function checkFiles(
  dir: string,
  rebuilt: ReadonlyMap<string, string> | null,
  sealed: boolean,
  versions: Versions,
): FilesChecked {
  if (!existsSync(join(dir, SUMS_FILE))) {
    const detail: Message = sealed
      ? say`SHA256SUMS is missing`
      : say`SHA256SUMS is missing and the journal has no seal: the run is still going, or its runner was killed (see: firedrill status)`;
    return {
      checks: [{ name: "complete", ok: false, detail }],
      notChecked: [say`whether files changed (there is no SHA256SUMS)`],
      reworded: [],
      listed: new Map(),
    };
  }
  const { digests, problem } = parseSums(readFileSync(join(dir, SUMS_FILE), "utf8"));
  const files = classifyFiles(dir);
  const missing = [...digests.keys()].filter((name) => !files.listed.includes(name));
  const differing = [...digests].filter(
    ([name, digest]) => files.listed.includes(name) && digestFile(join(dir, name)) !== digest,
  );
  const foreign = files.later.filter((name) => isForeign(dir, name, rebuilt));
  // Another version words a translated report differently, and no digest covers it.
  const reworded =
    versions.ran === versions.now ? [] : foreign.filter((name) => rebuilt?.has(name));
  const unlisted = files.listed.filter((name) => !digests.has(name));
  const added = [
    ...unlisted.filter((name) => !WINDOWS_FILE.test(name)),
    ...files.odd,
    ...foreign.filter((name) => !reworded.includes(name)),
  ];
  return {
    checks: [
      {
        name: "complete",
        ok: problem === null,
        detail: problem ?? say`SHA256SUMS lists ${counted(digests.size, "file")}`,
      },
      {
        name: "files present",
        ok: missing.length === 0,
        detail:
          missing.length === 0
            ? say`all listed files are here`
            : say`SHA256SUMS lists files that are missing: ${abbreviateList(missing)}`,
      },
      {
        name: "files unchanged",
        ok: differing.length === 0,
        detail:
          differing.length === 0
            ? say`all listed files match their digests`
            : say`files changed after SHA256SUMS was written: ${abbreviateList(differing.map(([name]) => name))}`,
      },
      {
        name: "nothing added",
        ok: added.length === 0,
        detail:
          added.length === 0
            ? say`no other files`
            : say`files that SHA256SUMS does not list: ${abbreviateList(added)}`,
      },
    ],
    notChecked: [
      ...unlisted
        .filter((name) => WINDOWS_FILE.test(name))
        .map((name) => say`${name} (created by Windows; not part of the run)`),
      ...files.ignored.map(
        (name) => say`${name} (SHA256SUMS leaves out hidden, lock and partial files)`,
      ),
    ],
    reworded,
    listed: digests,
  };
}

/**
 * Among files added after sealing, signatures, timestamps and reviews have their own checks. A
 * translated report must match the journal.
 */
function isForeign(
  dir: string,
  name: string,
  rebuilt: ReadonlyMap<string, string> | null,
): boolean {
  if (name === SUMS_FILE || name === SUMS_SIGNATURE_FILE || /^SHA256SUMS\.ts[qr]$/.test(name))
    return false;
  if (!name.startsWith("report.")) return name.startsWith(SUMS_FILE);
  const text = rebuilt?.get(name);
  return text === undefined || !readFileSync(join(dir, name)).equals(Buffer.from(text));
}

/** Compares each derived file byte for byte. Another version's files are left to `findDoubt`. */
export function checkRebuilt(
  dir: string,
  rebuilt: ReadonlyMap<string, string>,
  versions: Versions,
): FilesCompared {
  if (versions.ran !== versions.now)
    return {
      checks: [],
      notChecked: [
        say`whether the figures and pages follow from the journal (the run is from version ${versions.ran ?? say`unknown`} and this is version ${versions.now})`,
        say`whether that version could pass a drill wrongly (see CHANGELOG.md#old-passes)`,
      ],
      reworded: [...rebuilt.keys()],
    };
  const differences = [...rebuilt].flatMap(([name, text]) => {
    const exists = existsSync(join(dir, name));
    const place: Message | null = exists
      ? firstDifference(readFileSync(join(dir, name)), Buffer.from(text))
      : say`missing`;
    return place === null ? [] : [{ name, place }];
  });
  const record = differences.filter(({ name }) => name === "run.json");
  const others = differences.filter(({ name }) => name !== "run.json");
  const checks: readonly Check[] = [
    {
      name: "run.json",
      ok: record.length === 0,
      detail: differing(record) ?? say`matches the journal`,
    },
    {
      name: "reports",
      ok: others.length === 0,
      detail:
        differing(others) ??
        say`${counted(rebuilt.size - Number(rebuilt.has("run.json")), "file")} regenerated from the journal, with no differences`,
    },
  ];
  return { checks, notChecked: [], reworded: [] };
}

/**
 * Names the files that were neither regenerated nor covered by a checked signature; null if there
 * are none. Anyone can write a new SHA256SUMS, so its digests alone confirm nothing.
 */
export function findDoubt(
  files: FilesChecked,
  compared: FilesCompared,
  signatureChecks: readonly Check[],
): Message | null {
  const isSigned = signatureChecks.some(({ name, ok }) => name === "signature" && ok);
  const names = [...new Set([...(isSigned ? [] : compared.reworded), ...files.reworded])];
  if (names.length === 0) return null;
  const doubt = say`another version of Firedrill wrote ${abbreviateList(names)}, and no checked signature rules out an edit`;
  return isSigned
    ? say`${doubt}; delete these files from a copy of the folder, and verify the copy`
    : say`${doubt}; verify with that version or the signer's --key`;
}

/** Describes the first difference and counts the rest; null if there are none. */
function differing(
  found: readonly { readonly name: string; readonly place: Message }[],
): Message | null {
  const [first, ...others] = found;
  if (first === undefined) return null;
  const names: Message = say`${first.name} does not match the journal (${first.place})`;
  return others.length === 0 ? names : say`${names} and ${others.length} more`;
}

/** Position of the first differing byte, or null. */
function firstDifference(is: Buffer, wanted: Buffer): Message | null {
  if (is.equals(wanted)) return null;
  const shorter = Math.min(is.length, wanted.length);
  let at = 0;
  while (at < shorter && is[at] === wanted[at]) at += 1;
  const line = is.subarray(0, at).filter((byte) => byte === 0x0a).length + 1;
  return at === shorter
    ? say`${is.length} bytes instead of ${wanted.length}`
    : say`line ${line}, byte ${at}`;
}
