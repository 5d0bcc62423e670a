// Tests the order of a sweep. See test/e2e/kube-trouble.test.ts for real processes.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import type { Node } from "../../src/core/kube/objects.ts";
import type { Op } from "../../src/core/operations/index.ts";
import type { PutBack } from "../../src/core/target/restarts.ts";
import type { Residue, Target, UndoTimerState } from "../../src/core/target/target.ts";
import { findKubeResidue } from "../../src/operations/kube/residue/residue.ts";
import { type ActiveRun, openActive } from "../../src/runner/state.ts";
import { startApiServers, sweepTarget } from "../../src/runner/undo/sweep.ts";
import { messageText, say } from "../../src/text/say.ts";
import { type MemoryTarget, memoryTarget } from "../support/memory-target.ts";
import { inVirtualTime } from "../support/virtual-clock.ts";
import { loggingPrecautions } from "../support/watched-run.ts";

const signal = new AbortController().signal;
const SERVERS = ["apiserver-1", "apiserver-2", "apiserver-3"];
let home = "";
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "fd-sweep-"));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));
const options = () => ({
  home,
  operator: "test",
  onEvent: () => undefined,
  onProgress: () => undefined,
});
const sweep = (target: Target, more = {}) =>
  inVirtualTime(() => sweepTarget(target, null, { ...options(), ...more }));

/** Adds realistic residue: processes that are down, and API objects if a server is ready. */
function withResidue(memory: MemoryTarget): Target {
  const residue = async (): Promise<readonly Residue[]> => {
    const { kube } = await memory.readState(signal);
    const components = kube?.components ?? [];
    const down = components
      .filter(({ running }) => !running)
      .map(
        ({ name }): Residue => ({
          kind: "component-down",
          what: `${name} is down`,
          fix: [{ op: "component.start", component: name }],
        }),
      );
    const answers = components.some(({ ready }) => ready === true) && memory.kube !== null;
    return [
      ...down,
      ...(answers && memory.kube !== null ? await findKubeResidue(memory.kube, [], signal) : []),
    ];
  };
  return { ...memory, residue };
}

/** A node cordoned by a step, its undo armed, and no API server left. */
async function strandedTarget(): Promise<MemoryTarget> {
  const memory = memoryTarget({ kubernetes: "own" });
  await memory.perform(
    { op: "kube.cordon", node: "node-1", unschedulable: true, tag: "fd-ab12-1" },
    signal,
  );
  for (const component of SERVERS)
    await memory.perform({ op: "component.stop", component, how: "kill" }, signal);
  return memory;
}
const cordoned = ({ plane }: MemoryTarget): boolean =>
  plane?.kube.all<Node>("nodes").some(({ spec }) => spec?.unschedulable === true) === true;
const done = ({ performed }: MemoryTarget): readonly string[] =>
  performed.slice(4).map(({ op }) => op);

test("API servers are started and waited for before a recorded undo that goes through them", async () => {
  const memory = await strandedTarget();
  const undo = [
    { op: "kube.cordon", node: "node-1", unschedulable: false, tag: "fd-ab12-1" } as const,
  ];
  await memory.armUndoTimer({ id: "ab12/1", afterMs: 60_000, ops: undo }, signal);
  const swept = await sweep(withResidue(memory));
  expect(swept.left).toEqual([]);
  expect(swept.restored.map((what) => messageText(what))).toEqual([
    ...SERVERS.map((name) => `${name} is down`),
    "recorded undo of ab12/1",
  ]);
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
  await inVirtualTime(() => startApiServers(target, options()));
  expect(log).toEqual(["taken over", ...SERVERS.map(() => "component.start"), "given back"]);
  log.length = 0;
  await sweep(target);
  expect(log).toEqual(["taken over", "kube.cordon", "given back"]);
});

test("residue in the API is found in the same sweep, even if a server starts slowly", async () => {
  const memory = await strandedTarget();
  const slow = new Set(SERVERS);
  const target: Target = {
    ...withResidue(memory),
    readState: async (within) => {
      const view = await memory.readState(within);
      const components = (view.kube?.components ?? []).map((each) =>
        slow.has(each.name) ? { ...each, ready: false } : each,
      );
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
  const swept = await sweep(target);
  expect(swept.left).toEqual([]);
  expect(done(memory)).toEqual([
    ...SERVERS.map(() => "component.start"),
    "wait.apiReady",
    "kube.cordon",
  ]);
  expect(cordoned(memory)).toBe(false);
});

test("an API server whose etcd is down is not waited for", async () => {
  const memory = memoryTarget({ kubernetes: "own" });
  await memory.perform({ op: "member.stop", member: "m1", how: "kill" }, signal);
  for (const component of SERVERS.slice(0, 2))
    await memory.perform({ op: "component.stop", component, how: "kill" }, signal);
  const waited: string[] = [];
  const target: Target = {
    ...withResidue(memory),
    perform: async (op, within) => {
      if (op.op === "wait.apiReady") waited.push(...op.components);
      return memory.perform(op, within);
    },
  };
  expect(
    (await inVirtualTime(() => startApiServers(target, options()))).map((what) =>
      messageText(what),
    ),
  ).toEqual(["apiserver-2 is down"]);
  expect(waited).toEqual([]);
  await sweep(target);
  expect(waited).not.toContain("apiserver-1");
});

test("an API server that never becomes ready is reported and doesn't block the rest", async () => {
  const memory = await strandedTarget();
  const target: Target = {
    ...withResidue(memory),
    perform: async (op, within) => {
      if (op.op === "component.start" && op.component === "apiserver-1")
        throw createError("TIMED_OUT", say`it does not start`);
      return memory.perform(op, within);
    },
  };
  const swept = await sweep(target);
  expect(swept.left[0]).toBe("apiserver-1 is down");
  expect(swept.left.map((what) => messageText(what))).toContainEqual(
    expect.stringContaining("it does not start"),
  );
  expect(cordoned(memory)).toBe(false);
});

const START: Op = { op: "member.start", member: "m1" };
const REWIND: Op = { op: "data.bringBack", member: "m1", tag: "t" };

test.each<[UndoTimerState["state"], Op, string[]]>([
  ["armed", START, ["member.start"]],
  ["armed", REWIND, ["postpone new", "data.bringBack"]],
  ["failed", REWIND, ["data.bringBack"]],
  ["firing", REWIND, []],
  ["fired", REWIND, []],
])("a timer that is %s, with %j", async (state, op, expected) => {
  const log: string[] = [];
  const timer = { afterMs: 1, ops: [op], detail: "" };
  await sweep({
    ...memoryTarget(),
    undoTimers: async () => [
      { ...timer, id: "old", state: "fired" },
      { ...timer, id: "new", state },
    ],
    armUndoTimer: async ({ id }) => void log.push(`postpone ${id}`),
    disarmUndoTimer: async (id) => log.push(`disarm ${id}`) > 0,
    perform: async (each) => log.push(each.op),
  });
  expect(log).toEqual([...expected, "disarm new", "disarm old"]);
});

test.each<[PutBack, string[]]>([
  [{ status: "back", sinceMs: 0 }, ["arm 2", "member.start", "wait.answers"]],
  [
    { status: "pending" },
    ["arm 4", "member.stop", "data.bringBack", "member.start", "arm 2", "wait.answers"],
  ],
])("a timer's stops run only where the data is %j", async (putBack, expected) => {
  const log: string[] = [];
  const ops: Op[] = [
    { op: "member.stop", member: "m1", how: "kill" },
    REWIND,
    START,
    { op: "wait.answers", members: ["m1"], withLeader: true },
  ];
  await sweep({
    ...memoryTarget(),
    restarts: {
      read: async () => ({ putBacks: [putBack], processes: [] }),
      removeReceipts: async () => void log.push("receipts"),
    },
    undoTimers: async () => [{ id: "t", afterMs: 1, ops, state: "armed", detail: "" }],
    armUndoTimer: async (timer) => void log.push(`arm ${timer.ops.length}`),
    perform: async (each) => log.push(each.op),
  });
  expect(log).toEqual([...expected, "receipts"]);
});

const LEFTOVER: Residue = { kind: "rule", what: "a rule", fix: [START] };

test.each<[string, Partial<Residue>, number, string[]]>([
  ["is tried three times", {}, 3, ["a rule"]],
  ["has no fix", { fix: [] }, 0, ["a rule"]],
  ["is harmless", { harmless: true }, 1, []],
])("a leftover that stays and %s", async (_name, over, tries, left) => {
  let performed = 0;
  const progress: unknown[] = [];
  const target = {
    ...memoryTarget(),
    residue: async () => [{ ...LEFTOVER, ...over }],
    perform: async () => ({ left: ++performed }),
  };
  const swept = await sweep(target, { onProgress: (line: unknown) => progress.push(line) });
  expect(swept).toMatchObject({ target: "memory:memory", left, restored: [] });
  expect([performed, progress.includes("a rule")]).toEqual([tries, left.length === 0]);
});

test("a fix that reports an error but works leaves nothing, and claims nothing", async () => {
  const found = [LEFTOVER];
  const perform = () => Promise.reject(new Error(`no answer about ${found.pop()?.what}`));
  expect(
    await sweep({ ...memoryTarget(), residue: async () => [...found], perform }),
  ).toMatchObject({ left: [], restored: [] });
});

test("a site is not swept while a run is switching it", async () => {
  const target = memoryTarget();
  const open = (run: string, more = {}) =>
    openActive(home, { run, journal: "", target: { fingerprint: "f" }, ...more } as ActiveRun);
  open("plain");
  open("elsewhere", { sites: { fingerprints: ["other"] } });
  await sweep(target);
  open("here", { sites: { fingerprints: [target.fingerprint] } });
  await expect(sweep(target)).rejects.toMatchObject({ code: "LOCKED" });
});

test.each([
  [1, 0],
  [99, 1],
])(
  "after %i failed starts on a team's cluster, %i timers stay as the drill's trace",
  async (failures, kept) => {
    const memory = memoryTarget({ kubernetes: "own" });
    const component = "apiserver-1";
    await memory.perform({ op: "component.stop", component, how: "kill" }, signal);
    const timers: UndoTimerState[] = [
      {
        id: "r/s1",
        afterMs: 1,
        ops: [{ op: "component.start", component }],
        state: "failed",
        detail: "",
      },
    ];
    let tries = 0;
    const { left } = await sweep({
      ...withResidue(memory),
      type: "cluster",
      kube: null,
      undoTimers: async () => timers,
      disarmUndoTimer: async () => timers.pop() === undefined,
      perform: async (op, within) => {
        if (tries++ < failures) throw new Error("no");
        return await memory.perform(op, within);
      },
    });
    expect([timers.length, left.length > 0]).toEqual([kept, kept > 0]);
  },
);
