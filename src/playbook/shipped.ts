// The playbooks and suites that come with Firedrill.
import { readdir, readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import type { Playbook, Registry } from "../core/playbook.ts";
import { storedName } from "../core/playbook-names.ts";
import { suggestFullName } from "../util/did-you-mean.ts";
import { defaultFile, VARIANTS } from "./variants.ts";

export interface Shipped {
  /** etcd/leader-crash, nodes/node-freeze, suites/weekly. */
  readonly name: string;
  readonly title: string;
  /** "" for a suite or if none is set. */
  readonly cadence: string;
  readonly text: string;
  /** Absent for a suite. */
  readonly playbook?: Playbook;
}

/** Near-duplicates that stay for the sake of their history, each with the playbook to use. */
export const SUPERSEDED: ReadonlyMap<string, string> = new Map([
  ["etcd/majority-stop", "etcd/quorum-loss"],
  ["etcd/total-loss", "etcd/snapshot-restore"],
]);

/** Names of the shipped playbooks and suites. */
export async function shippedNames(folder: string): Promise<readonly string[]> {
  const files = await readdir(folder, { recursive: true });
  const names = files
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => file.slice(0, -".yaml".length));
  return names.toSorted();
}

/** The one of `names` that a mistyped, partial or stored name most likely means. */
export function suggestShipped(typed: string, names: readonly string[]): string | undefined {
  const resolve = (spelling: string): string | undefined =>
    names.find((name) => name === defaultFile(spelling)) ??
    names.find((name) => storedName(name) === basename(spelling)) ??
    names.find((name) => basename(name) === spelling);
  const spellings = new Set([...names, ...names.map(storedName), ...VARIANTS.keys()]);
  return resolve(typed) ?? resolve(suggestFullName(typed, [...spellings]) ?? "");
}

/** Reads all shipped playbooks and suites, or only the named ones. */
export async function readShipped(
  folder: string,
  registry: Registry,
  only?: readonly string[],
): Promise<readonly Shipped[]> {
  const [{ parsePlaybook }, { readSuite }] = await Promise.all([
    import("./parse.ts"),
    import("./suite.ts"),
  ]);
  const names = (await shippedNames(folder)).filter(
    (name) => only === undefined || only.includes(name),
  );
  return Promise.all(
    names.map(async (name) => {
      const text = await readFile(join(folder, `${name}.yaml`), "utf8");
      const suite = readSuite(text, name);
      if (suite !== null && "title" in suite)
        return { name, title: suite.title, cadence: "", text };
      const parsed = parsePlaybook(text, name, registry, { set: {} });
      if (!("playbook" in parsed)) throw new Error(`the built-in playbook "${name}" is invalid`);
      const { title, cadence } = parsed.playbook;
      return { name, title, cadence: cadence ?? "", text, playbook: parsed.playbook };
    }),
  );
}
