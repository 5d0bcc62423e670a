import { readdirSync } from "node:fs";

const LAYERS = new Set([...readdirSync(new URL("../../src", import.meta.url)), "adds"]);
const SPLIT_LAYERS = new Set(["targets", "clients", "nodes"]);
/** Features' parts that extend one of the core's, and follow its rules. */
const EXTENDED: Readonly<Record<string, string>> = {
  "nodes/backups": "nodes/layouts",
  "targets/applications": "targets/kind",
  "targets/backups": "targets/local",
  "targets/rebuild": "targets/standalone",
};

/**
 * The layer of a file, by its path below src. A feature's folder that is named like a layer belongs
 * to that layer, and its other files form a layer with the feature's name.
 */
export function layerOf(file: string): string {
  const [first = "", second = "", third] = file.split("/");
  if (third === undefined) return first;
  if (first === "features" && SPLIT_LAYERS.has(third))
    return EXTENDED[`${third}/${second}`] ?? `${third}/${second}`;
  if (first === "features") return LAYERS.has(third) ? third : second;
  return SPLIT_LAYERS.has(first) ? `${first}/${second}` : first;
}
