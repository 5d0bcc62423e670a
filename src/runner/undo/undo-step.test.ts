// What one step's undo does to the target and the journal, in order.
import { describe, expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { saying } from "../../../test/support/message-values.ts";
import { intent } from "../../../test/support/synthetic-run.ts";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import type { Op } from "../../core/operations/index.ts";
import type { EventBody, StepIntent } from "../../core/records/event.ts";
import type { Target, UndoTimerState } from "../../core/target/target.ts";
import type { Journal } from "../../journal/journal.ts";
import { monoMs } from "../../util/clock.ts";
import type { ActContext } from "../acts.ts";
import { disarm, unblockUndos, undoStep } from "./undo.ts";

const { signal } = new AbortController();
const START: Op = { op: "member.start", member: "m2" };
const UNDONE = ["arm", "member.start", "verified", "disarm"];

/** A cluster with m2 down, which logs what is done to it. */
async function brokenCluster(over: Partial<Target> = {}) {
  const memory = memoryTarget();
  await memory.perform({ op: "member.stop", member: "m2", how: "kill" }, signal);
  const [log, events]: [string[], EventBody[]] = [[], []];
  const target: Target = {
    ...memory,
    armUndoTimer: async () => void log.push("arm"),
    disarmUndoTimer: async () => log.push("disarm") > 0,
    ...over,
    perform: async (op, within) => {
      log.push(op.op);
      return await (over.perform ?? memory.perform)(op, within);
    },
  };
  const append = (event: EventBody): void => {
    events.push(event);
    if (event.type === "step.undone")
      log.push(event.data.verified ? "verified" : `unverified: ${event.data.because}`);
    if (event.type === "deadman.lapsed") log.push(`${event.data.step} lapsed`);
  };
  const context = { target, journal: { append, nowMs: monoMs } as unknown as Journal };
  const undo = (more: Partial<ActContext> = {}, recorded: Partial<StepIntent> = {}) =>
    inVirtualTime(async () => ({
      ...(await undoStep({ ...context, ...more }, "run", intent("s1", "Kill", recorded))),
      tookMs: monoMs(),
    }));
  return { log, events, context, undo };
}

const timerThat = (state: UndoTimerState["state"], id = "run/s1"): Partial<Target> => ({
  undoTimers: async () => [{ id, afterMs: 1, ops: [], state, detail: "" }],
});
const failing = async (): Promise<never> => {
  throw new Error("no answer");
};

test("the timer covers the undo, and goes only once that is verified", async () => {
  const { log, events, undo } = await brokenCluster(timerThat("armed"));
  expect(await undo({ whyKeep: async () => null })).toMatchObject({
    verified: true,
    because: expect.any(String),
    tookMs: 0,
  });
  expect(log).toEqual(UNDONE);
  expect(events.at(-1)).toMatchObject({ type: "deadman.disarmed", data: { hadFired: false } });
});

test("a timer that can't be read is reported, and doesn't delay the undo", async () => {
  const { log, events, undo } = await brokenCluster({ undoTimers: failing });
  expect(await undo()).toMatchObject({ verified: true, tookMs: 0 });
  expect(log).toEqual(UNDONE);
  expect(events[0]?.data).toMatchObject({ text: expect.stringContaining("could not check") });
});

test("a timer that was seen firing counts as fired, even if the next read fails", async () => {
  const reads = [timerThat("firing").undoTimers];
  const { events, undo } = await brokenCluster({
    undoTimers: (within) => (reads.pop() ?? failing)(within),
  });
  await undo();
  expect(events.at(-1)).toMatchObject({ type: "deadman.disarmed", data: { hadFired: true } });
});

test("a fault that has to stay is undone neither by the runner nor by its timer", async () => {
  const { log, events, undo } = await brokenCluster();
  expect(await undo({ whyKeep: async () => "two writers" })).toMatchObject({
    verified: false,
    because: "two writers",
  });
  expect(log).toEqual(["disarm", "unverified: two writers"]);
  expect(events[0]).toMatchObject({ data: { hadFired: false } });
});

test.each<[string, Partial<Target>, string, number]>([
  ["does nothing", { perform: async () => null }, "member m2 is down", 45_000],
  ["fails", { perform: failing }, "no answer", 8000],
  ["can't be checked", { readState: failing }, "could not verify", 180_000],
  [
    "fails and can't be checked",
    { perform: failing, readState: failing },
    "could not verify",
    8000,
  ],
  [
    "fails although all looks well",
    { perform: failing, readState: memoryTarget().readState },
    "no answer",
    3000,
  ],
])("an undo that %s is not verified, and keeps its timer", async (_name, over, because, tookMs) => {
  const { log, undo } = await brokenCluster(over);
  expect(await undo()).toMatchObject({
    verified: false,
    because: expect.stringContaining(because),
    tookMs,
  });
  expect(log).not.toContain("disarm");
});

test.each<[string, Partial<Target>, boolean | null, boolean]>([
  ["an armed timer", timerThat("armed"), true, false],
  ["one without a heartbeat", timerThat("armed"), null, false],
  ["a lost heartbeat", timerThat("armed"), false, true],
  ["a fired timer", timerThat("fired"), true, true],
  ["a failed timer", timerThat("failed"), true, false],
  ["another step's timer", timerThat("fired", "run/s2"), true, false],
  ["timers that can't be read", { undoTimers: failing }, true, false],
])("whether the run is spoiled by %s", async (_name, over, isHeld, hasLapsed) => {
  const { log, undo } = await brokenCluster(over);
  await undo({ heartbeats: new Map(isHeld === null ? [] : [["s1", async () => isHeld]]) });
  expect(log).toEqual(hasLapsed ? UNDONE.toSpliced(1, 0, "s1 lapsed") : UNDONE);
});

test("a journal that can't be written stops no undo", async () => {
  const { log, context, undo } = await brokenCluster();
  const append = (): never => {
    throw new Error("disk full");
  };
  await undo({ journal: { ...context.journal, append } });
  expect(log).toEqual(["arm", "member.start", "disarm"]);
});

describe("after a timer has brought old data back", () => {
  const REWIND: Op[] = [
    { op: "data.bringBack", member: "m1", tag: "t" },
    { op: "snapshot.remove", file: "/f" },
  ];

  test.each([
    ["only files are removed if it worked", REWIND, ["snapshot.remove", "verified", "disarm"]],
    [
      "all is repeated if it didn't",
      [...REWIND, START],
      ["arm", "data.bringBack", "snapshot.remove", "member.start", "unverified"],
    ],
  ])("%s", async (_name, ops, expected) => {
    const { log, undo } = await brokenCluster({ ...timerThat("fired"), perform: async () => null });
    await undo({}, { undo: ops });
    expect(log).toEqual(saying(...expected));
  });
});

test.each([
  [2, { type: "deadman.disarmed", data: { hadFired: true } }],
  [
    99,
    {
      type: "note",
      data: { kind: "warning", text: expect.stringContaining("may still be armed") },
    },
  ],
])("a timer that can't be disarmed %i times", async (failures, event) => {
  let tries = 0;
  const { events, context } = await brokenCluster({
    disarmUndoTimer: async () => ++tries <= failures && (await failing()),
  });
  await inVirtualTime(() => disarm(context, "run", "s1", false, signal));
  expect(events).toMatchObject([event]);
});

test("an earlier step's disk is released before a later step is undone", async () => {
  const { events, context } = await brokenCluster({ perform: async () => null });
  const undo: Op[] = [{ op: "disk.release", tag: "t", node: "m1" }, START];
  await unblockUndos(context, [intent("s2", "Later", { undo }), intent("s1", "Earlier", { undo })]);
  expect(events).toMatchObject([
    { data: { step: "s1", phase: "undo", op: { op: "disk.release" } } },
  ]);
});
