// What Firedrill remembers of kind clusters, in its home: which it made, and the addresses of nodes, which nobody can tell while a node is stopped.
import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { z } from "zod";
import { errorOf } from "../../core/errors.ts";
import { say } from "../../text/say.ts";
import { writeFileAtomic } from "../../util/files/atomic-file.ts";
import { parseJson } from "../../util/json.ts";

const NAME = /^[a-z0-9][a-z0-9-]{0,39}$/;

const recordSchema = z.strictObject({
  format: z.literal(1),
  name: z.string(),
  createdAt: z.string(),
  config: z.string(),
  image: z.string().nullable(),
  throwAway: z.boolean(),
  /** False while it is being made: an interrupted creation leaves something to take down. */
  complete: z.boolean(),
  /** Ids of its containers: a cluster of the same name with other ones is somebody else's. */
  containers: z.array(z.string()),
});
export type KindRecord = z.output<typeof recordSchema>;

const addressesSchema = z.strictObject({
  format: z.literal(1),
  nodes: z.array(z.strictObject({ name: z.string(), container: z.string(), controlPlane: z.boolean(), address: z.string() })),
});
export type KnownAddress = z.output<typeof addressesSchema>["nodes"][number];

/** The folder of a cluster's things in Firedrill's home, absolute. Throws USAGE for what cannot be a name. */
export function kindDir(home: string, name: string): string {
  if (!NAME.test(name)) {
    throw errorOf("USAGE", say`"${name}" cannot be a kind cluster's name`, say`use up to 40 lower-case letters, digits and dashes`);
  }
  return join(resolve(home), "kind", name);
}

/** The kubeconfig that kind writes for a cluster of ours; the user's own is left alone. */
export function kindKubeconfig(home: string, name: string): string {
  return join(kindDir(home, name), "kubeconfig");
}

/** The clusters that were made from this home, by name. */
export function kindRecords(home: string): readonly KindRecord[] {
  const folder = join(resolve(home), "kind");
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => NAME.test(name))
    .toSorted()
    .flatMap((name) => {
      const record = readRecord(home, name);
      return record === null ? [] : [record];
    });
}

/** What is recorded of a cluster; null when it was not made from this home. */
export function readRecord(home: string, name: string): KindRecord | null {
  const parsed = recordSchema.safeParse(readJson(join(kindDir(home, name), "target.json")));
  return parsed.success ? parsed.data : null;
}

/** Whether the cluster that docker has by this name is the one that was made from this home. */
export function isOurs(record: KindRecord | null, containers: readonly { readonly id: string }[]): boolean {
  if (record === null) return false;
  return !record.complete || containers.length === 0 || containers.some(({ id }) => record.containers.includes(id));
}

/** Notes a cluster of ours. */
export function writeRecord(home: string, record: KindRecord): void {
  write(kindDir(home, record.name), "target.json", record);
}

/** Addresses as they were when the cluster was last seen whole. */
export function readAddresses(home: string, name: string): readonly KnownAddress[] {
  const parsed = addressesSchema.safeParse(readJson(join(kindDir(home, name), "addresses.json")));
  return parsed.success ? parsed.data.nodes : [];
}

/** Notes addresses. */
export function writeAddresses(home: string, name: string, nodes: readonly KnownAddress[]): void {
  write(kindDir(home, name), "addresses.json", { format: 1, nodes });
}

function readJson(file: string): unknown {
  return existsSync(file) ? parseJson(readFileSync(file, "utf8")) : undefined;
}

function write(dir: string, file: string, value: object): void {
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  writeFileAtomic(join(dir, file), `${JSON.stringify(value, null, 2)}\n`);
}
