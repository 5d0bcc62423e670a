// Tests the order of a sweep. See test/e2e/kube-trouble.test.ts for real processes.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type MemoryTarget, memoryTarget } from "../../../test/support/memory-target.ts";
import { loggingPrecautions } from "../../../test/support/watched-run.ts";
import { createError } from "../../core/errors.ts";
import type { Node } from "../../core/kube/objects.ts";
import type { Residue, Target } from "../../core/target/target.ts";
import { findKubeResidue } from "../../operations/kube/residue/residue.ts";
import { messageText, say } from "../../text/say.ts";
import { startApiServers, sweepTarget } from "./sweep.ts";

const signal = new AbortController().signal;
const SERVERS = ["apiserver-1", "apiserver-2", "apiserver-3"];
let home = "";
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "fd-sweep-"));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));
const options = () => ({ home, operator: "test", onEvent: () => undefined, onProgress: () => undefined });

/** Adds realistic residue: processes that are down, and API objects if a server is ready. */
function withResidue(memory: MemoryTarget): Target {
  const residue = async (): Promise<readonly Residue[]> => {
    const { kube } = await memory.readState(signal);
    const components = kube?.components ?? [];
    const down = components
      .filter(({ running }) => !running)
      .map(({ name }): Residue => ({ kind: "component-down", what: `${name} is down`, fix: [{ op: "component.start", component: name }] }));
    const answers = components.some(({ ready }) => ready === true) && memory.kube !== null;
    return [...down, ...(answers && memory.kube !== null ? await findKubeResidue(memory.kube, [], signal) : [])];
  };
  return { ...memory, residue };
}

/** A node cordoned by a step, its undo armed, and no API server left. */
async function strandedTarget(): Promise<MemoryTarget> {
  const memory = memoryTarget({ kubernetes: "own" });
  await memory.perform({ op: "kube.cordon", node: "node-1", unschedulable: true, tag: "fd-ab12-1" }, signal);
  for (const component of SERVERS) await memory.perform({ op: "component.stop", component, how: "kill" }, signal);
  return memory;
}
const cordoned = ({ plane }: MemoryTarget): boolean =>
  plane?.kube.all<Node>("nodes").some(({ spec }) => spec?.unschedulable === true) === true;
const done = ({ performed }: MemoryTarget): readonly string[] => performed.slice(4).map(({ op }) => op);

test("API servers are started and waited for before a recorded undo that goes through them", async () => {
  const memory = await strandedTarget();
  const undo = [{ op: "kube.cordon", node: "node-1", unschedulable: false, tag: "fd-ab12-1" } as const];
  await memory.armUndoTimer({ id: "ab12/1", afterMs: 60_000, ops: undo }, signal);
  const swept = await sweepTarget(withResidue(memory), null, options());
  expect(swept.left).toEqual([]);
  expect(swept.restored.map((what) => messageText(what))).toEqual([...SERVERS.map((name) => `${name} is down`), "recorded undo of ab12/1"]);
  expect(done(memory)).toEqual([...SERVERS.map(() => "component.start"), "kube.cordon"]);
  expect(cordoned(memory)).toBe(false);
});

test("a dead runner's claim is taken over before anything is undone", async () => {
  const memory = await strandedTarget();
  const log: string[] = [];
  const perform: Target["perform"] = async (op, within) => {
    log.push(op.op);
    return memory.perform(op, within);
  };
  const target = { ...withResidue(memory), perform, precautions: loggingPrecautions(log) };
  await startApiServers(target, options());
  expect(log).toEqual(["taken over", ...SERVERS.map(() => "component.start"), "given back"]);
  log.length = 0;
  await sweepTarget(target, null, options());
  expect(log).toEqual(["taken over", "kube.cordon", "given back"]);
});

test("residue in the API is found in the same sweep, even if a server starts slowly", async () => {
  const memory = await strandedTarget();
  const slow = new Set(SERVERS);
  const target: Target = {
    ...withResidue(memory),
    readState: async (within) => {
      const view = await memory.readState(within);
      const components = (view.kube?.components ?? []).map((each) => (slow.has(each.name) ? { ...each, ready: false } : each));
      return { ...view, kube: view.kube === null ? null : { ...view.kube, components } };
    },
    residue: async (tags, within) => {
      const found = await withResidue(memory).residue(tags, within);
      return slow.size > 0 ? found.filter(({ kind }) => kind === "component-down") : found;
    },
    perform: async (op, within) => {
      if (op.op === "wait.apiReady") for (const name of op.components) slow.delete(name);
      return memory.perform(op, within);
    },
  };
  const swept = await sweepTarget(target, null, options());
  expect(swept.left).toEqual([]);
  expect(done(memory)).toEqual([...SERVERS.map(() => "component.start"), "wait.apiReady", "kube.cordon"]);
  expect(cordoned(memory)).toBe(false);
});

test("an API server whose etcd is down is not waited for", async () => {
  const memory = memoryTarget({ kubernetes: "own" });
  await memory.perform({ op: "member.stop", member: "m1", how: "kill" }, signal);
  for (const component of SERVERS.slice(0, 2)) await memory.perform({ op: "component.stop", component, how: "kill" }, signal);
  const waited: string[] = [];
  const target: Target = {
    ...withResidue(memory),
    perform: async (op, within) => {
      if (op.op === "wait.apiReady") waited.push(...op.components);
      return memory.perform(op, within);
    },
  };
  expect((await startApiServers(target, options())).map((what) => messageText(what))).toEqual(["apiserver-2 is down"]);
  expect(waited).toEqual([]);
  await sweepTarget(target, null, options());
  expect(waited).not.toContain("apiserver-1");
});

test("an API server that never becomes ready is reported and doesn't block the rest", async () => {
  const memory = await strandedTarget();
  const target: Target = {
    ...withResidue(memory),
    perform: async (op, within) => {
      if (op.op === "component.start" && op.component === "apiserver-1") throw createError("TIMED_OUT", say`it does not start`);
      return memory.perform(op, within);
    },
  };
  const swept = await sweepTarget(target, null, options());
  expect(swept.left[0]).toBe("apiserver-1 is down");
  expect(swept.left.map((what) => messageText(what))).toContainEqual(expect.stringContaining("it does not start"));
  expect(cordoned(memory)).toBe(false);
});
