// Reads the services of a Docker Compose file, without their mounts and env files.

import { parseDocument } from "yaml";
import { entriesAt, listAt, textAt, valueAt } from "../deploy/missing/manifests.ts";
import { TEST_PASSWORD } from "./test-values.ts";

export interface ComposeService {
  readonly name: string;
  readonly file: string;
  /** Undefined if the team builds it. */
  readonly image: string | undefined;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  readonly ports: readonly number[];
}

/** Returns no service if the text is not a Compose file, since it only gives hints. */
export function readCompose(text: string, file: string): readonly ComposeService[] {
  return entriesAt(parse(text), "services").map(([name, service]) => ({
    name,
    file,
    image:
      valueAt(service, "build") === undefined
        ? fillIn(textAt(service, "image") ?? "", "latest") || undefined
        : undefined,
    entrypoint: readWords(service, "entrypoint"),
    command: readWords(service, "command"),
    environment: readEnvironment(service),
    ports: [...listAt(service, "ports"), ...listAt(service, "expose")].flatMap((port) => {
      const [, inside] = /(\d+)(?:\/tcp)?$/.exec(String(valueAt(port, "target") ?? port)) ?? [];
      return inside === undefined ? [] : Number(inside);
    }),
  }));
}

function parse(text: string): unknown {
  try {
    return parseDocument(text, { merge: true, logLevel: "silent" }).toJS();
  } catch {
    // An alias is unknown, or expands without bounds.
    return undefined;
  }
}

function readEnvironment(service: unknown): ReadonlyMap<string, string> {
  const listed = listAt(service, "environment").map((line) => {
    const [name = "", ...value] = String(line).split("=");
    return [name, value.length === 0 ? null : value.join("=")] as const;
  });
  return new Map(
    [...listed, ...entriesAt(service, "environment")].flatMap(([name, value]) =>
      value === null
        ? []
        : [
            [
              name,
              fillIn(typeof value === "string" ? value : JSON.stringify(value), TEST_PASSWORD),
            ],
          ],
    ),
  );
}

function readWords(service: unknown, field: string): readonly string[] {
  const words = [...(textAt(service, field) ?? "").matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, plain]) => double ?? single ?? plain,
  );
  return [...words, ...listAt(service, field)].map((word) => fillIn(String(word), TEST_PASSWORD));
}

/** Gives each variable its default, or else `fallback`. The environment may hold a real secret. */
function fillIn(text: string, fallback: string): string {
  return text.replaceAll(
    /\$(?:(\$)|\{\w+:?-([^}]*)\}|\{[^}]*\}|\w+)/g,
    (_all, dollar?: string, own?: string) => dollar ?? own ?? fallback,
  );
}
