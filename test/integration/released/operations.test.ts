// Invariants of every operation, whichever family defines it.
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { z } from "zod";
import { drilledPart, type Op, opFacts, opSchema } from "../../../src/core/operations/index.ts";
import { layerOf } from "../../support/layer-of.ts";

const names = opSchema.options.map(({ shape }) => shape.op.value);

/** Removes what 0.7 added to operations that have no undo. */
function asBefore07(schema: unknown): unknown {
  const copy = structuredClone(schema) as {
    properties: {
      op: { const: string };
      workloads?: { items: { properties: { resource: { enum: string[] } } } };
    };
  };
  const { properties } = copy;
  if (properties.op.const === "change.run") Reflect.deleteProperty(properties, "removes");
  if (properties.op.const === "kube.restart" && properties.workloads) {
    const { resource } = properties.workloads.items.properties;
    resource.enum = resource.enum.filter((name) => name !== "pods");
  }
  return copy;
}

/**
 * Removes the optional fields that were added since, none of which an undo uses. A field that
 * became required still shows in `required`.
 */
function withoutAdditions(schema: unknown): unknown {
  const copy = structuredClone(schema) as {
    properties: {
      op: { const: string };
      fetch?: unknown;
      kit?: unknown;
      workloads?: { items: { properties: object } };
      packing?: { enum: string[] };
    };
  };
  const { properties } = copy;
  if (properties.op.const === "backup.rehearse")
    for (const field of ["fetch", "kit"] as const) Reflect.deleteProperty(properties, field);
  if (properties.op.const === "node.power") Reflect.deleteProperty(properties, "abrupt");
  if (properties.op.const === "container.kill") Reflect.deleteProperty(properties, "isWholeStore");
  if (properties.op.const === "network.cut") Reflect.deleteProperty(properties, "closesEntrances");
  if (properties.op.const === "snapshot.unpack" && properties.packing)
    properties.packing.enum = properties.packing.enum.filter((name) => name !== "xz");
  if (["kube.drain", "kube.restart"].includes(properties.op.const)) {
    for (const field of ["endsAtCrashLoop", "staying"]) Reflect.deleteProperty(properties, field);
    for (const field of ["alias", "part"])
      Reflect.deleteProperty(properties.workloads?.items.properties ?? {}, field);
  }
  return copy;
}

/** A field's help text is not stored. */
function printWithoutHelp(schema: unknown): string {
  return JSON.stringify(schema, (key, value: unknown) =>
    key === "description" && typeof value === "string" ? undefined : value,
  );
}

// Journals and undo timers on nodes store this data. The fixture has one JSON Schema per line;
// append to it at a release, and never edit it.
test("the data of a released operation never changes", () => {
  const released = readFileSync(
    new URL("../../fixtures/released-operations.jsonl", import.meta.url),
    "utf8",
  )
    .trim()
    .split("\n");
  const schemas = (z.toJSONSchema(opSchema).oneOf ?? []).flatMap((schema) => [
    schema,
    asBefore07(schema),
    withoutAdditions(asBefore07(schema)),
  ]);
  const current = new Set(schemas.map(printWithoutHelp));
  expect(released.filter((schema) => !current.has(printWithoutHelp(JSON.parse(schema))))).toEqual(
    [],
  );
});

test("no two operations share a name", () => {
  expect(names).toEqual([...new Set(names)]);
});

test("an operation from a later version's journal counts as a change to the cluster", () => {
  const later = { op: "clock.skew" } as unknown as Op;
  expect([opFacts(later).role, drilledPart(later)]).toEqual(["change", null]);
});

test("only drills and the code that defines, performs or converts an operation name it, in whole or in part", () => {
  const src = new URL("../../../src/", import.meta.url);
  const files = readdirSync(src, { recursive: true, encoding: "utf8" }).filter(
    (file) =>
      /(?<!\.test)\.ts$/.test(file) &&
      !file.startsWith("core/operations/") &&
      !/^(operations|backups|rebuild|nodes|targets|drills|stored)\b/.test(layerOf(file)),
  );
  const banned = new Set(
    names.flatMap((name) => [name, name.replace(/\..*/, "."), name.replace(/.*\./, ".")]),
  );
  const problems = files.flatMap((file) => {
    const code = readFileSync(new URL(file, src), "utf8").replace(/^\s*(\/\/|\/?\*).*$/gm, "");
    const literals = [...code.matchAll(/["`](\w*\.\w*)(?=["`]|\$\{)/g)].map(
      ([, text = ""]) => text,
    );
    return literals
      .filter((text) => banned.has(text))
      .map((text) => `${file} names "${text}": ask opFacts(op) instead`);
  });
  expect(files.length).toBeGreaterThan(100);
  expect(problems).toEqual([]);
});
