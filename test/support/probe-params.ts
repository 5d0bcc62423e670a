import { existsSync, readFileSync } from "node:fs";
import { FEATURES } from "../../src/features/index.ts";

type Params = Readonly<Record<string, unknown>>;

const FOLDERS = [".", ...Object.keys(FEATURES).map((name) => `features/${name}`)];

/**
 * Parameters for the tests that cover every probe, from its `probes/test-params/ID.json`. "down"
 * aims it at a closed port of this machine, and "up" at the fake API.
 */
export function probeParams(id: string, state: "down" | "up", kubeconfig = ""): Params {
  const file = FOLDERS.map(
    (folder) => new URL(`../../src/${folder}/probes/test-params/${id}.json`, import.meta.url),
  ).find((each) => existsSync(each));
  if (file === undefined) return {};
  const states = JSON.parse(readFileSync(file, "utf8"), (_key, value: unknown) =>
    value === "$KUBECONFIG" ? kubeconfig : value,
  ) as Readonly<Record<string, Params>>;
  return states[state] ?? {};
}
