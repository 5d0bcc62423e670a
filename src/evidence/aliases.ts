// The names that a redacted copy's pages show in place of its tokens: "Cluster A" for a cluster, and
// the first digits of any other. Files that programs read keep the tokens.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Language, messageText, say } from "../text/say.ts";
import { isObject, ownField, parseJson } from "../util/json.ts";

/** Marks the folder of a redacted copy. */
export const REDACTION_FILE = "redaction.json";

/** Each cluster's letters, by the token of its name. */
export type Aliases = Readonly<Record<string, string>>;

const TOKEN = /redacted:sha256:([0-9a-f]{8})[0-9a-f]{56}/g;

export function findTokens(text: string): readonly string[] {
  return text.match(TOKEN) ?? [];
}

/** Gives the next free letters to each token that has none: A to Z, then AA. */
export function addAliases(known: Aliases, tokens: readonly string[]): Aliases {
  const aliases = { ...known };
  const taken = new Set(Object.values(known));
  let next = 0;
  for (const token of tokens) {
    if (Object.hasOwn(aliases, token)) continue;
    while (taken.has(spell(next))) next += 1;
    aliases[token] = spell(next++);
  }
  return aliases;
}

function spell(index: number): string {
  const letter = String.fromCodePoint(65 + (index % 26));
  return index < 26 ? letter : spell(Math.floor(index / 26) - 1) + letter;
}

/** Null unless the folder is a redacted copy with aliases. The file is unsigned, so only letters count. */
export function readAliases(dir: string): Aliases | null {
  const file = join(dir, REDACTION_FILE);
  const stored = existsSync(file) && ownField(parseJson(readFileSync(file, "utf8")), "clusters");
  if (!isObject(stored)) return null;
  return Object.fromEntries(
    Object.entries(stored).flatMap(([token, letters]) =>
      typeof letters === "string" && /^[A-Z]{1,4}$/.test(letters) ? [[token, letters]] : [],
    ),
  );
}

/** Renders a page from plain data, such as a journal's events, with names in place of its tokens. */
export function renderWithAliases<T>(
  data: T,
  aliases: Aliases | null | undefined,
  language: Language,
  render: (data: T) => string,
): string {
  return aliases == null
    ? render(data)
    : renderRenamed(aliases, language, (rename) => render(rename(data)));
}

/** Puts names in place of the tokens in plain data. */
export type Rename = <T>(data: T) => T;

export function renderRenamed(
  aliases: Aliases,
  language: Language,
  render: (rename: Rename) => string,
): string {
  const nameCluster = (letters: string): string => messageText(say`Cluster ${letters}`, language);
  const rename = (text: string): string =>
    text.replace(TOKEN, (token, digits: string) => {
      const letters = aliases[token];
      return letters === undefined
        ? messageText(say`[redacted ${digits}]`, language)
        : nameCluster(letters);
    });
  // Histories are grouped by "TYPE:NAME", so that form stays until the page is written.
  const target = new RegExp(`\\b(cluster|local|kind|standalone):(${nameCluster("[A-Z]+")})`, "g");
  return render(<T>(data: T) => mapTexts(data, rename) as T).replace(
    target,
    (_all, type: string, name: string) =>
      type === "cluster" ? name : messageText(say`${name} (${type})`, language),
  );
}

/** Leaves an object as it is unless it changes, because a message may be known by its identity. */
function mapTexts(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === "string") return change(value);
  if (typeof value === "function") return (...args: unknown[]) => mapTexts(value(...args), change);
  if (typeof value !== "object" || value === null) return value;
  const before = Object.entries(value);
  const after = before.map(([key, inner]) => [change(key), mapTexts(inner, change)] as const);
  if (after.every(([key, inner], at) => key === before[at]?.[0] && inner === before[at][1]))
    return value;
  return Array.isArray(value) ? after.map(([, inner]) => inner) : Object.fromEntries(after);
}
