// The order of undos, and the proofs that their effects are gone.
import { expect, test } from "vitest";
import { intent } from "../../../test/support/synthetic-run.ts";
import { listData, noAnswer, noteOf, undoBed } from "../../../test/support/undo-bed.ts";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import type { ReadContext } from "../../core/drill.ts";
import type { Op } from "../../core/operations/index.ts";
import type { StepIntent } from "../../core/records/event.ts";
import type { Target } from "../../core/target/target.ts";
import { say } from "../../text/say.ts";
import type { StepContext } from "../steps/context.ts";
import { undoAll } from "./undo-all.ts";

/** A fault whose undo starts this member. The effect of "m3" never ends. */
const fault = (member: string, over: Partial<StepIntent> = {}) =>
  intent(member, member, {
    drill: "own",
    tag: member,
    recheck: { params: {}, before: null },
    undo: [{ op: "member.start", member }],
    ...over,
  });
const CHANGE = fault("m3", { breaks: [{ op: "change.run" } as Op] });
const failingOn = (member: string): Partial<Target> => ({
  perform: async (op) => ("member" in op && op.member === member ? noAnswer() : null),
});

async function undo(open: StepIntent[], over: Partial<Target> = {}) {
  const log: string[] = [];
  const bed = undoBed({ disarmUndoTimer: async (id) => log.push(`disarm ${id}`) > 0, ...over });
  const bound = {
    fingerprint: async ({ tag }: ReadContext) => {
      if (log.at(-1) !== `check ${tag}`) log.push(`check ${tag}`);
      return tag;
    },
    findRemains: (_before: null, tag: string) => (tag === "m3" ? "a rule" : null),
  };
  const context = {
    ...bed,
    runId: "r",
    open,
    keyFollowers: [{ enter: (phase: string) => log.push(phase) }],
    nodeLeases: { beforeUndo: ({ step }: StepIntent) => log.push(`lease ${step}`) },
    effects: {
      registry: { drills: [{ id: "own", bind: () => bound }] },
      waitMs: () => 0,
      hasOtherFaults: () => open.length > 1,
      postponed: [],
    },
  };
  const isBroken = await inVirtualTime(() => undoAll(context as unknown as StepContext));
  const undone = bed.events.flatMap(({ type, data }) =>
    type === "step.undone" ? `${data.step} ${data.verified}` : [],
  );
  return { ...bed, isBroken, log, undone, open };
}

test("faults are undone last first, and no effect is checked under another fault", async () => {
  expect(await undo([fault("m1"), fault("m2")])).toMatchObject({
    isBroken: false,
    open: [],
    undone: ["m2 true", "m1 true"],
    log: ["lease m1", "lease m2", "disarm r/m2", "check m1", "disarm r/m1", "calm", "check m2"],
  });
});

test("a change that stays is not undone", async () => {
  expect(await undo([CHANGE])).toMatchObject({ isBroken: false, open: [], undone: [] });
});

test("a failed undo keeps its timer and needs no check, and the others still run", async () => {
  expect(await undo([fault("m1"), fault("m2")], failingOn("m2"))).toMatchObject({
    isBroken: true,
    undone: ["m2 false", "m1 true"],
    log: ["lease m1", "lease m2", "check m1", "disarm r/m1"],
  });
});

test("an effect that outlasts all undos reopens its step", async () => {
  expect(await undo([fault("m1"), fault("m3")])).toMatchObject({
    isBroken: true,
    undone: ["m3 true", "m1 true", "m3 false"],
    events: expect.arrayContaining([
      {
        type: "step.undone",
        data: expect.objectContaining({ because: expect.stringContaining("a rule") }),
      },
    ]),
  });
});

test("the timer is disarmed before a long wait for an effect to end", async () => {
  expect(await undo([fault("m3")])).toMatchObject({
    isBroken: true,
    undone: ["m3 false"],
    log: ["lease m3", "check m3", "disarm r/m3", "check m3"],
  });
});

test.each([
  ["m1", say`bad certificate`, /^bad certificate; no answer/],
  ["m1", null, /^no answer/],
  ["m2", say`bad certificate`, /restored/],
])(
  "a process's exit error comes first, but only if the undo failed: %s",
  async (failing, error, because) => {
    const { events } = await undo([fault("m1")], {
      ...failingOn(failing),
      exitError: async () => error,
    });
    expect(listData(events, "step.undone")).toMatchObject([
      { because: expect.stringMatching(because) },
    ]);
    expect(listData(events, "act")[0]).toMatchObject({ phase: "undo" });
  },
);

test("that error is announced as soon as a wait runs out", async () => {
  const waiting = fault("m1", {
    undo: [{ op: "wait.answers", members: ["m1"], withLeader: true }],
  });
  const exitError = async () => say`bad certificate`;
  const { events, progress } = await undo([waiting], { perform: noAnswer, exitError });
  expect(events[1]).toMatchObject({ type: "note", data: noteOf("evidence", "bad certificate") });
  expect(progress[0]).toBe("bad certificate");
});

test("a failed undo is summed up by its first problem, and a verified one has no summary", async () => {
  const exitError = async () => say`bad certificate`;
  const { events } = await undo([fault("m1"), fault("m2")], { ...failingOn("m2"), exitError });
  expect(listData(events, "step.undone").map((data) => Reflect.get(data, "summary"))).toEqual([
    say`bad certificate`,
    undefined,
  ]);
});
