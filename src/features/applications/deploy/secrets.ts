// Keeps the secret values of a deployment out of messages and digests.

import { stripVTControlCharacters } from "node:util";
import { sha256 } from "../../../util/digest.ts";
import { isObject, stableStringify } from "../../../util/json.ts";
import { redactOutput } from "../../../util/redact.ts";
import { listSpellings } from "../../../util/secrets/locate.ts";
import { isSecretName, SELECTOR_NAME } from "../../../util/secrets/names.ts";
import { listContainers, type ManifestObject } from "./documents.ts";

/** Masking shorter values would garble every line, and hide nothing worth hiding. */
const MIN_LENGTH = 4;

/** The values of Secrets, and of variables with the name of a secret. */
export function findManifestSecrets(objects: readonly ManifestObject[]): readonly string[] {
  return objects.flatMap((object) => {
    if (object.kind !== "Secret") return listSecretVariables(object).flatMap(listScalars);
    const encoded = listScalars(object["data"]);
    const decoded = encoded.map((value) => Buffer.from(value, "base64").toString());
    return [...encoded, ...decoded, ...listScalars(object["stringData"])];
  });
}

function listSecretVariables(object: ManifestObject): readonly unknown[] {
  return listContainers(object)
    .flatMap(({ env }) => [env].flat().filter(isObject))
    .flatMap(({ name, value }) => (isSecretName(String(name)) ? [value] : []));
}

/** A chart's values that are stored below the name of a secret. */
export function findValueSecrets(values: unknown): readonly string[] {
  if (typeof values !== "object" || values === null) return [];
  return Object.entries(values)
    .filter(([name]) => !SELECTOR_NAME.test(name))
    .flatMap(([name, value]) =>
      isSecretName(name) ? listScalars(value) : findValueSecrets(value),
    );
}

function listScalars(value: unknown): readonly string[] {
  if (typeof value === "string" || typeof value === "number") return [String(value)];
  return typeof value === "object" && value !== null
    ? Object.values(value).flatMap(listScalars)
    : [];
}

/** Removes secrets from the output of another program. */
export type Mask = (output: string) => string;

/** Returns a mask for these values, also in their quoted, URL-encoded and base64 spellings. */
export function createMask(secrets: readonly string[]): Mask {
  const spellings = secrets
    .flatMap((value) =>
      value.length < MIN_LENGTH
        ? []
        : [
            ...listSpellings(value),
            ...value.split("\n").map((line) => line.trim()),
            /:\/\/[^/:@\s]*:([^@\s]+)@/.exec(value)?.[1] ?? "",
          ],
    )
    .filter((spelling) => spelling.length >= MIN_LENGTH);
  const longestFirst = [...new Set(spellings)].toSorted((a, b) => b.length - a.length);
  // A colour may split a secret.
  return (output) =>
    redactOutput(
      longestFirst.reduce(
        (rest, value) => rest.replaceAll(value, "[redacted]"),
        stripVTControlCharacters(output),
      ),
    );
}

/**
 * Digests the objects without their secret values, since the rest of a chart is public and a weak
 * password could be guessed from the digest.
 */
export function digestObjects(objects: readonly ManifestObject[]): string {
  const lines = objects.map((object) => JSON.stringify(object, omitSecrets)).map(sortKeys);
  return `sha256:${sha256(lines.toSorted().join("\n"))}`;
}

function sortKeys(json: string): string {
  return stableStringify(JSON.parse(json));
}

function omitSecrets(key: string, value: unknown): unknown {
  // Charts put a digest of their Secret here, so that pods restart when it changes.
  if (key.startsWith("checksum/")) return undefined;
  if (!isObject(value)) return value;
  if (value["kind"] === "Secret") {
    const keys = [value["data"], value["stringData"]].filter(isObject).flatMap(Object.keys);
    return { ...value, data: keys.toSorted(), stringData: undefined };
  }
  return isSecretName(String(value["name"])) ? { ...value, value: undefined } : value;
}
