// What one step's undo does to the target and the journal, in order.
import { describe, expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { intent } from "../../../test/support/synthetic-run.ts";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import type { Op } from "../../core/operations/index.ts";
import type { EventBody, StepIntent } from "../../core/records/event.ts";
import type { PutBack } from "../../core/target/restarts.ts";
import type { Target, UndoTimerState } from "../../core/target/target.ts";
import type { Journal } from "../../journal/journal.ts";
import { messageText } from "../../text/say.ts";
import { monoMs, sleep } from "../../util/clock.ts";
import type { ActContext } from "../acts.ts";
import { disarm } from "./timer.ts";
import { unblockUndos, undoStep } from "./undo.ts";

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

describe("an undo that brings old data back", () => {
  const undo: Op[] = [
    { op: "member.stop", member: "m2", how: "kill" },
    { op: "data.bringBack", member: "m2", tag: "fd-t" },
    START,
    { op: "wait.answers", members: ["m2"], withLeader: true },
  ];
  const AFTER_STOPS = ["member.start", "wait.answers"];

  async function undoWhere(putBack: PutBack, over: Partial<Target> = {}) {
    const timers: string[][] = [];
    const cluster = await brokenCluster({
      restarts: {
        read: async () => ({ putBacks: [putBack], processes: [] }),
        removeReceipts: async () => void cluster.log.push("receipts"),
      },
      armUndoTimer: async ({ ops }) => void timers.push(ops.map(({ op }) => op)),
      ...over,
    });
    await cluster.undo({}, { undo });
    return { log: cluster.log, timers };
  }

  test("stops nothing on a repaired cluster, and neither does its timer", async () => {
    expect(await undoWhere({ status: "back", sinceMs: 0 })).toEqual({
      log: [...AFTER_STOPS, "verified", "disarm", "receipts"],
      timers: [AFTER_STOPS],
    });
  });

  test("takes the stops out of its timer once they are done", async () => {
    const all = undo.map(({ op }) => op);
    expect(await undoWhere({ status: "pending" })).toEqual({
      log: [...all, "verified", "disarm", "receipts"],
      timers: [all, AFTER_STOPS],
    });
  });

  test("leaves the stops in its timer if one fails", async () => {
    const perform: Target["perform"] = async ({ op }) => (op === "member.stop" ? failing() : null);
    const { log, timers } = await undoWhere({ status: "pending" }, { perform });
    expect(timers).toHaveLength(1);
    expect(log).not.toContain("receipts");
  });

  test.each([
    ["fired", "member.start"],
    ["failed", "member.stop"],
    ["armed", "member.stop"],
  ] as const)("without a receipt, after a timer that is %s, begins with %s", async (state, op) => {
    expect((await undoWhere({ status: "unknown" }, timerThat(state))).log[0]).toBe(op);
  });
});

test("a slow operation says what it waits for, and for how long", async () => {
  const { undo } = await brokenCluster({
    describe: () => "start m2",
    perform: (_op, within) => sleep(21_000, within).then(() => null),
  });
  const lines: string[] = [];
  await undo({ onProgress: (line) => lines.push(messageText(line)) });
  expect(lines.slice(0, 3)).toEqual([
    "waiting (5 s so far, at most 2 min 55 s more): start m2",
    "waiting (20 s so far, at most 2 min 40 s more): start m2",
    "waiting (5 s so far, at most 2 min 34 s more): member m2 is down",
  ]);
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
