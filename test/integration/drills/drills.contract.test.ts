// The contract of every drill: reading changes nothing, the fault is provable, and the undo
// restores from any interruption, even if run twice.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { DRILL_FOLDERS } from "../../../scripts/drill-folders.ts";
import type { BoundDrill, ReadContext, StepPlan } from "../../../src/core/drill.ts";
import { releaseOldData } from "../../../src/core/operations/builders.ts";
import { type Op, opsSchema } from "../../../src/core/operations/index.ts";
import { isStop } from "../../../src/core/target/needless-stops.ts";
import { drills } from "../../../src/drills/index.ts";
import { isObject, type Json } from "../../../src/util/json.ts";
import { CONTRACT_CASES, type ContractCase, makeTarget } from "../../support/contract-cases.ts";
import { restorableState } from "../../support/fake-cluster.ts";
import { restorablePlaneState } from "../../support/fake-components.ts";
import { contextFor, type MemoryTarget } from "../../support/memory-target.ts";

interface Ready {
  readonly target: MemoryTarget;
  readonly readState: ReadContext;
  readonly bound: BoundDrill;
  readonly state: Json;
  readonly plan: StepPlan;
}

async function prepareCase(its: ContractCase): Promise<Ready> {
  const target = await makeTarget(its);
  const look = contextFor(target);
  const bound = its.drill.bind(its.params);
  const state = await bound.prepare(look);
  return { target, readState: look, bound, state, plan: bound.plan(state) };
}

async function performAll(target: MemoryTarget, ops: readonly Op[]): Promise<readonly Json[]> {
  const evidence: Json[] = [];
  for (const op of ops) evidence.push(await target.perform(op, new AbortController().signal));
  return evidence;
}

const seen = ({ cluster, plane }: MemoryTarget, ids = true): unknown => ({
  ...(restorableState(cluster, { ids }) as object),
  plane: plane === null ? null : restorablePlaneState(plane),
});

test("ids are unique and sorted", () => {
  const ids = drills.map((drill) => drill.id);
  expect(ids).toEqual([...new Set(ids)].toSorted());
});

describe.each(drills.map((drill) => [drill.id, drill] as const))("%s", (id, drill) => {
  test("every parameter is described, and the defaults are in the schema", () => {
    const schema: unknown = z.toJSONSchema(drill.params, { io: "input", target: "draft-7" });
    expect(isObject(schema) && schema["additionalProperties"]).toBe(false);
    const properties =
      isObject(schema) && isObject(schema["properties"]) ? schema["properties"] : {};
    for (const [name, property] of Object.entries(properties)) {
      expect(isObject(property) ? property["description"] : undefined, name).toMatch(/\.$/);
    }
  });

  test("has notes and a minimal example playbook", () => {
    const folder = join(import.meta.dirname, "../../..", DRILL_FOLDERS.get(id) ?? id);
    expect(existsSync(join(folder, "notes.md"))).toBe(true);
    expect(readFileSync(join(folder, "example.yaml"), "utf8")).toContain(`drill: ${id}\n`);
  });
});

describe.each(CONTRACT_CASES)("%s", (_name, its) => {
  const { drill } = its;

  test("reading the cluster performs no operation and changes nothing", async () => {
    const target = await makeTarget(its);
    const before = seen(target);
    const look = contextFor(target, { earlier: { file: "/fake/given.db" } });
    await drill.bind(its.params).prepare(look);
    expect(target.performed).toEqual(its.before);
    expect(seen(target)).toEqual(before);
  });

  test("the plan is pure and holds only valid operations; the state survives JSON", async () => {
    const { bound, state, plan } = await prepareCase(its);
    const again = bound.plan(JSON.parse(JSON.stringify(state)) as Json);
    expect(again).toEqual(plan);
    for (const ops of [plan.breaks, plan.recovers, plan.undo, plan.cleanup])
      expect(opsSchema.parse(ops)).toEqual(ops);
  });

  test("the fault is proved after injection and not before", async () => {
    const { target, readState: look, bound, state, plan } = await prepareCase(its);
    const before = await bound.fingerprint(look, state);
    expect(bound.prove(before, await bound.fingerprint(look, state), state, [])).toMatchObject({
      proved: false,
    });
    const evidence = [...(await performAll(target, plan.breaks))];
    if (drill.proveAfter === "recover") evidence.push(...(await performAll(target, plan.recovers)));
    const proof = bound.prove(before, await bound.fingerprint(look, state), state, evidence);
    expect(proof.because).not.toBe("");
    expect(proof).toMatchObject({ proved: true });
  });

  test("a proof of a state sees the effect until the undo; a proof of an event outlasts it", async () => {
    const { target, readState: look, bound, state, plan } = await prepareCase(its);
    if (plan.undo.length === 0 || drill.proveAfter === "recover") return;
    const read = () => bound.fingerprint(look, state);
    const before = await read();
    const evidence = await performAll(target, plan.breaks);
    const during = bound.findRemains(before, await read(), state);
    await performAll(target, plan.undo);
    const after = await read();
    expect({
      isSeen: during !== null,
      remains: bound.findRemains(before, after, state),
      outlasts: bound.prove(before, after, state, evidence).proved,
    }).toEqual({
      isSeen: drill.proves === "state",
      remains: null,
      outlasts: drill.proves === "event",
    });
  });

  test("the undo restores the prior state after any prefix of the fault, and is idempotent", async () => {
    const { plan } = await prepareCase(its);
    for (let done = 0; done <= plan.breaks.length; done++) {
      const { target } = await prepareCase(its);
      const before = seen(target);
      await performAll(target, plan.breaks.slice(0, done));
      await performAll(target, plan.undo);
      expect(seen(target), `after ${done} operations`).toEqual(before);
      await performAll(target, plan.undo);
      expect(seen(target), `after ${done} operations, twice`).toEqual(before);
    }
  });

  test("the undo restores a working cluster after any prefix of the recovery", async () => {
    const { plan } = await prepareCase(its);
    for (let done = 0; done <= plan.recovers.length; done++) {
      const { target } = await prepareCase(its);
      const before = seen(target, false);
      await performAll(target, [...plan.breaks, ...plan.recovers.slice(0, done)]);
      // Past a point of no return, the runner first stops everything and releases the old data.
      if (plan.noReturn !== undefined && done > plan.noReturn.at)
        await performAll(target, [
          ...plan.undo.filter(isStop),
          ...releaseOldData(plan.noReturn.finish, false),
        ]);
      await performAll(target, plan.undo);
      expect(seen(target, false), `after ${done} operations of the recovery`).toEqual(before);
    }
  });

  test("a completed procedure and its cleanup leave no set-aside data, all members running and the application's keys intact", async () => {
    const { target, plan } = await prepareCase(its);
    if (plan.recovers.length === 0) return;
    const filesBefore = [...target.cluster.files.keys()];
    await performAll(target, [...plan.breaks, ...plan.recovers, ...plan.cleanup]);
    await performAll(target, plan.cleanup);
    for (const member of target.cluster.members.values()) {
      expect([...member.asides.keys()]).toEqual([]);
      expect(member.running).toBe(true);
      expect(member.data?.kv.get("/app/a")).toBe("1");
      expect(member.data?.list.get(member.name)?.learner).toBe(false);
    }
    const down = [...(target.plane?.components.values() ?? [])]
      .filter(({ running }) => !running)
      .map(({ name }) => name);
    const broken = its.kubernetes === "kubeadm" ? "kubelet-w-2" : "kubelet-3";
    expect(down).toEqual(its.before.length > 0 ? [broken] : []);
    expect([...target.cluster.files.keys()]).toEqual(filesBefore);
  });
});
