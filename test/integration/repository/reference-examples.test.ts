// The examples that `explain` and the reference generate must work when a reader pastes them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { DRILL_FOLDERS } from "../../../scripts/drill-folders.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import {
  type Explanation,
  explainAssertion,
  explainDrill,
  explainProbe,
} from "../../../src/playbook/reference/explain.ts";
import { CONTRACT_CASES, makeTarget } from "../../support/contract-cases.ts";
import { contextFor } from "../../support/memory-target.ts";

type Fields = Readonly<Record<string, unknown>>;

interface Document {
  readonly spec: { readonly method: readonly Fields[] };
}

const root = join(import.meta.dirname, "../../..");
const registry = await loadRegistry();

function readExample({ example }: Explanation): unknown {
  return parse(example ?? "");
}

function readWholePlaybook(drill: string): Document {
  const file = join(root, DRILL_FOLDERS.get(drill) ?? drill, "example.yaml");
  return parse(readFileSync(file, "utf8")) as Document;
}

function findProblems(playbook: Document, changes: Fields): readonly string[] {
  const text = stringify({ ...playbook, spec: { ...playbook.spec, ...changes } });
  const parsed = parsePlaybook(text, "example.yaml", registry, { set: {} });
  return "problems" in parsed ? parsed.problems.map(({ message }) => message) : [];
}

test.each(registry.drills)("the step of the drill $id validates", (drill) => {
  const [example] = readExample(explainDrill(drill)) as Fields[];
  const playbook = readWholePlaybook(drill.id);
  const method = playbook.spec.method.map((step) =>
    step["drill"] === drill.id ? { ...step, with: example?.["with"] ?? {} } : step,
  );
  expect(findProblems(playbook, { method })).toEqual([]);
});

// A drill's first contract case is a healthy cluster. Its parameters name what only that cluster
// has, such as its backup file, so they replace the example's.
const healthyCases = registry.drills.flatMap(({ id }) =>
  CONTRACT_CASES.filter(([, { drill }]) => drill.id === id).slice(0, 1),
);

const OVERRIDES: Readonly<Record<string, Fields>> = {
  // The example names its workloads in another way than the case does.
  "container-kill": { namespace: undefined, selector: undefined },
  // The cluster has no Kyverno.
  "webhook-outage": { engine: undefined },
};

test.each(healthyCases)("the example can be planned: %s", async (_name, its) => {
  const [example] = readExample(explainDrill(its.drill)) as { with?: Fields }[];
  const bound = its.drill.bind({ ...example?.with, ...its.params, ...OVERRIDES[its.drill.id] });
  const state = await bound.prepare(contextFor(await makeTarget(its)));
  expect(() => bound.plan(state)).not.toThrow();
});

test.each(registry.assertions)("the assertion $id validates", (assertion) => {
  const method = [
    { name: "Take a snapshot", drill: "etcd-snapshot" },
    { name: "Drain a node", drill: "node-drain" },
    { name: "Check", check: readExample(explainAssertion(assertion)) as Fields[] },
  ];
  expect(findProblems(readWholePlaybook("node-drain"), { method })).toEqual([]);
});

test.each(registry.probes)("the probe $id validates", (kind) => {
  const playbook = readWholePlaybook(kind.needs.includes("sites") ? "site-switch" : "node-drain");
  const probes = readExample(explainProbe(kind)) as Fields;
  expect(findProblems(playbook, { probes })).toEqual([]);
});

test("no example has a placeholder in place of a value", () => {
  const examples = [
    ...registry.drills.map(explainDrill),
    ...registry.assertions.map(explainAssertion),
    ...registry.probes.map(explainProbe),
  ].map(({ example }) => example ?? "");
  expect(examples.filter((example) => /: \[?(value|null)\b/.test(example))).toEqual([]);
});
