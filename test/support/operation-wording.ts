// Makes up operations from their released schemas, and words them as a plan does.
import { readFileSync } from "node:fs";
import type { Op } from "../../src/core/operations/index.ts";
import { k3s } from "../../src/nodes/layouts/k3s/index.ts";
import type { LocalContext } from "../../src/targets/local/operations/op-table.ts";
import { localPerformer } from "../../src/targets/local/operations/perform.ts";
import { targetPaths } from "../../src/targets/local/target-file.ts";
import { seededRandom } from "../../src/util/random.ts";
import { operationsOn } from "./cluster-places.ts";
import { fakeNode } from "./fake-node.ts";

interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly items?: Schema;
  readonly prefixItems?: readonly Schema[];
  readonly minItems?: number;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
}

const NODE = "m1";
const COMPONENT = `apiserver-${NODE}`;
const VARIANTS = 24;

function makeValue(schema: Schema, key: string, random: () => number): unknown {
  const pick = <T>(values: readonly T[]) => values[Math.floor(random() * values.length)] as T;
  const make = (inner: Schema = {}) => makeValue(inner, key, random);
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices) return make(pick(choices));
  if ("const" in schema) return schema.const;
  if (schema.enum) return pick(schema.enum);
  if (schema.prefixItems) return schema.prefixItems.map(make);
  if (schema.type === "array")
    return Array.from({ length: (schema.minItems ?? 0) + pick([0, 1, 2]) }, () =>
      make(schema.items),
    );
  if (schema.type === "object") {
    const fields = Object.entries(schema.properties ?? {}).filter(
      ([name]) => schema.required?.includes(name) || pick([true, false]),
    );
    return Object.fromEntries(
      fields.map(([name, inner]) => [name, makeValue(inner, name, random)]),
    );
  }
  if (schema.type === "string") return key.startsWith("component") ? COMPONENT : NODE;
  if (schema.type === "boolean") return pick([true, false]);
  return schema.type === "null" ? null : pick([1, 2000]);
}

const cluster = { dir: "/target", snapshotDir: "/snapshots" };
const local = {
  paths: targetPaths("/target"),
  kube: null,
  prompt: null,
  rehearsal: null,
  target: {
    name: "local",
    clusterToken: "token",
    quotaBytes: null,
    etcdArgs: [],
    kubernetes: null,
    tools: { version: "3.6.0", etcd: "/etcd", etcdctl: "/etcdctl", etcdutl: "/etcdutl", can: {} },
    members: [{ name: NODE, clientPort: 1, peerPort: 2, relayPort: 3 }],
  },
};
const targets = [
  operationsOn([fakeNode(NODE)], cluster),
  operationsOn([fakeNode(NODE)], { ...cluster, layout: k3s("/k3s") }),
  localPerformer(local as unknown as LocalContext),
];

function describeEverywhere(op: Op): readonly string[] {
  return targets.flatMap(({ describe }) => {
    try {
      return describe(op);
    } catch {
      // Not every target can perform every operation.
      return [];
    }
  });
}

/** The distinct sentences of each released schema. An operation's second schema is "NAME 2". */
export function wordReleasedOperations(): ReadonlyMap<string, readonly string[]> {
  const file = new URL("../fixtures/released-operations.jsonl", import.meta.url);
  const schemas = readFileSync(file, "utf8").trim().split("\n");
  const versions = new Map<string, number>();
  const sentences = new Map<string, readonly string[]>();
  for (const line of schemas) {
    const random = seededRandom(1);
    const ops = Array.from(
      { length: VARIANTS },
      () => makeValue(JSON.parse(line) as Schema, "", random) as Op,
    );
    const name = ops[0]?.op ?? "";
    const version = (versions.get(name) ?? 0) + 1;
    versions.set(name, version);
    const key = version === 1 ? name : `${name} ${version}`;
    sentences.set(key, [...new Set(ops.flatMap(describeEverywhere))]);
  }
  return sentences;
}
