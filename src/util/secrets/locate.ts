// Locates the values of secrets in a text.
import type { Secret } from "./find.ts";

export interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly marker: string;
}

/**
 * Says where a plain word such as "postgres" counts as the secret, and not as a name: only where it
 * is assigned, also as a word of the user's text, or anywhere in a program's output.
 */
export type Reach = "assigned" | "words" | "output";

/** Shorter values are masked only where they are assigned. */
const MIN_LENGTH = 8;
const PLAIN_WORD = /^[a-z][a-z.-]{0,15}$/;
const MARKER = String.raw`\[redacted[^\]]{0,99}\]`;
/** What comes right before an assigned value. */
const ASSIGNING =
  /(?:(?:pass|pwd|_pw|secret|token|\w.?key|[?&]key|credential|sig|auth)\w*[\\"']* ?[=:] ?|--[\w-]*(?:pass|token|key)\w* |(?:^|[\s"'])-p|(?:-cli|sshpass|mongo|login)[^;|&]* -[ap][ =]+|(?:password|identified(?: with \w+)? by) +(?=\\?')|slack\.com\/\w+\/|(?:bearer|basic) |(?::\/\/|-u ?|user[= ])[^\s:/]*:)[\\"']*$/i;

export function markerFor({ name }: Secret): string {
  return name === "" ? "[redacted]" : `[redacted:${name}]`;
}

/** A value as programs print it: line by line, quoted, in a URL and in base64. */
export function listSpellings(value: string): readonly string[] {
  const quote = (text: string): string => JSON.stringify(text).slice(1, -1);
  const forGo = quote(value).replaceAll(
    /[&<>]/g,
    (sign) => `\\u00${Buffer.from(sign).toString("hex")}`,
  );
  return [
    value,
    // Only the lines of a key, because a whole file also has lines such as "apiVersion: v1".
    ...(value.match(/^[\w+/=]{16,}$/gm) ?? []),
    quote(value),
    forGo,
    // kubectl quotes its own annotation with the last applied object.
    quote(forGo),
    value.replaceAll("'", String.raw`'\''`),
    encodeURIComponent(value.toWellFormed()),
    new URLSearchParams(`v=${value.replaceAll(/[&+]/g, encodeURIComponent)}`).get("v") ?? value,
    Buffer.from(value).toString("base64"),
  ];
}

function isDistinct({ value }: Secret): boolean {
  return value.length >= MIN_LENGTH && !PLAIN_WORD.test(value);
}

interface Search {
  readonly pattern: RegExp;
  readonly secrets: ReadonlyMap<string, Secret>;
}

function compile(secrets: readonly Secret[]): Search {
  const values = secrets.map(({ value }) => value).filter((value) => value !== "");
  const longestFirst = values
    .toSorted((a, b) => b.length - a.length)
    .map((value) => RegExp.escape(value));
  return {
    pattern: new RegExp([MARKER, ...longestFirst].join("|"), "g"),
    secrets: new Map(secrets.map((secret) => [secret.value, secret])),
  };
}

const searches = new WeakMap<readonly Secret[], readonly [Search, Search]>();

function prepare(secrets: readonly Secret[]): readonly [distinct: Search, weak: Search] {
  // Another spelling has no name, because the value could not take its place.
  const spellings = secrets
    .filter(({ value }) => value.length >= MIN_LENGTH)
    .flatMap(({ value }) => listSpellings(value).map((each) => ({ name: "", value: each })));
  return [
    compile([...spellings, ...secrets].filter(isDistinct)),
    compile(secrets.filter((secret) => !isDistinct(secret))),
  ];
}

/** Two searches to apply in turn: for values that can be nothing else, and for the others. */
export function searchValues(
  secrets: readonly Secret[],
  reach: Reach,
): readonly ((text: string) => readonly Stretch[])[] {
  if (secrets.length === 0) return [];
  return searches.getOrInsertComputed(secrets, prepare).map(
    (search) => (text) =>
      [...text.matchAll(search.pattern)].flatMap(({ 0: value, index: from }) => {
        const [secret, to] = [search.secrets.get(value), from + value.length];
        if (secret === undefined) return [];
        const [before, after] = [text.slice(Math.max(0, from - 99), from), text.slice(to, to + 2)];
        return isDistinct(secret) || countsHere(secret, before, after, reach)
          ? [{ from, to, marker: markerFor(secret) }]
          : [];
      }),
  );
}

function countsHere(secret: Secret, before: string, after: string, reach: Reach): boolean {
  if (/^(?:[\w/=-]|[.:][\w/])/.test(after)) return false;
  if (ASSIGNING.test(before) || (before.endsWith("://") && after.startsWith("@"))) return true;
  if (secret.value.length < MIN_LENGTH || /[\w./-]$/.test(before)) return false;
  return reach === "output" || (reach === "words" && secret.isAmbient !== true);
}
