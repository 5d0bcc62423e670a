// Holds the secrets of one command, each under a name of its own. They follow the command's calls,
// as its clock does, so whatever writes text can mask them.
import { AsyncLocalStorage } from "node:async_hooks";
import { type Environment, findInEnvironment, type Secret } from "./find.ts";

/** A variable with this prefix gives the value of a secret that a plan or a journal only names. */
const GIVEN_PREFIX = "FIREDRILL_SECRET_";
const NAMED_MARKER = /\[redacted:(\w+)\]/g;

type Values = Readonly<Record<string, string>>;

interface Known {
  /** Replaced whenever one is added. */
  secrets: readonly Secret[];
  readonly given: Values;
}

const known = new AsyncLocalStorage<Known>();

/** Runs a command, which starts with the secrets of its environment. */
export function withSecrets<T>(env: Environment, work: () => T): T {
  const given = Object.entries(env).flatMap(([name, value]) =>
    name.startsWith(GIVEN_PREFIX) && value !== undefined
      ? [{ name: name.slice(GIVEN_PREFIX.length), value }]
      : [],
  );
  const values = Object.fromEntries(given.map(({ name, value }) => [name, value]));
  return known.run({ secrets: [], given: values }, () => {
    addSecrets([...given, ...findInEnvironment(env)]);
    return work();
  });
}

/** Masks these values for the rest of the command. A value keeps its first name. */
export function addSecrets(found: readonly Secret[]): void {
  const store = known.getStore();
  if (store === undefined) return;
  const byValue = new Map(store.secrets.map((secret) => [secret.value, secret]));
  for (const secret of found) {
    const same = byValue.get(secret.value);
    if (same !== undefined && secret.isAmbient === true) continue;
    const name = same?.name ?? pickName(secret.name, [...byValue.values()]);
    byValue.set(secret.value, { ...secret, name });
  }
  store.secrets = [...byValue.values()];
}

function pickName(wanted: string, others: readonly Secret[]): string {
  const base = wanted.replace(/^-+/, "").replaceAll(/\W/g, "_").toUpperCase();
  for (let count = 1; ; count++) {
    const name = count === 1 ? base : `${base}_${count}`;
    if (others.every((other) => other.name !== name)) return name;
  }
}

export function knownSecrets(): readonly Secret[] {
  return known.getStore()?.secrets ?? [];
}

/** The names in the markers of masked data. */
export function listSecretNames(masked: unknown): readonly string[] {
  const markers = [...JSON.stringify(masked).matchAll(NAMED_MARKER)];
  return [...new Set(markers.map(([, name = ""]) => name))];
}

/** The variables that would give the secrets which masked data names. */
export function listSecretVariables(masked: unknown): readonly string[] {
  return listSecretNames(masked).map((name) => `${GIVEN_PREFIX}${name}`);
}

/**
 * Puts kept or given values in place of their names. No other variable is read, because one with
 * the same name may hold another value.
 */
export function resolveSecrets<T>(masked: T, kept: readonly Secret[] = []): T {
  const resolve = (marker: string, name: string): string => {
    const value = kept.find((each) => each.name === name)?.value ?? known.getStore()?.given[name];
    return value === undefined ? marker : JSON.stringify(value).slice(1, -1);
  };
  return JSON.parse(JSON.stringify(masked).replaceAll(NAMED_MARKER, resolve)) as T;
}

/** Drops the names from markers, for text that must not depend on how a secret was passed. */
export function withoutSecretNames(text: string): string {
  return text.replaceAll(NAMED_MARKER, "[redacted]");
}
