import { expect, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { intent, runStarted } from "../../../test/support/synthetic-run.ts";
import { listData, noAnswer, timerOf, undoBed } from "../../../test/support/undo-bed.ts";
import { inVirtualTime } from "../../../test/support/virtual-clock.ts";
import { deleteRunCanaries, deleteRunKeys } from "../../core/operations/builders.ts";
import type { Op } from "../../core/operations/index.ts";
import type { StepIntent } from "../../core/records/event.ts";
import type { Target, UndoTimerState } from "../../core/target/target.ts";
import { messageText } from "../../text/say.ts";
import { cleanUpRun } from "./clean-up-run.ts";
import type { Recovery } from "./recovery.ts";

const REMOVE: Op = { op: "snapshot.remove", file: "/a.db" };
const about = (type: string, step = "s1") => ({ type, data: { step } });
const [ARMED, DISARMED] = [about("deadman.armed"), about("deadman.disarmed")];
const OPEN = { type: "step.intent", data: intent("s9", "Open") };
const completed = (step = "s1", over: Partial<StepIntent> = {}) => [
  { type: "step.intent", data: intent(step, "Restore", { cleanup: [REMOVE], ...over }) },
  about("step.settled", step),
];

async function cleanUp(events: object[], over: Partial<Target> = {}, run = {}) {
  const bed = undoBed(over);
  const recovery = { run: { run: "r", ...run }, events, options: bed, restored: [], left: [] };
  await inVirtualTime(() => cleanUpRun(recovery as unknown as Recovery, bed));
  const [acts, notes, cleaned, disarmed] = (
    ["act", "note", "step.cleaned", "deadman.disarmed"] as const
  ).map((type) => listData(bed.events, type));
  return { ...recovery, acts, notes, cleaned, disarmed };
}

const listing = (timers: UndoTimerState[] | null): Partial<Target> => ({
  undoTimers: timers === null ? noAnswer : async () => timers,
  disarmUndoTimer: async () => true,
});

test.each<[string, UndoTimerState[] | null, object[], boolean]>([
  ["is armed", [timerOf("r/s2", "fired"), timerOf("r/s1", "armed")], [ARMED], true],
  ["has fired", [timerOf("r/s1", "fired")], [], true],
  ["is gone", [timerOf("r/s2", "fired")], [ARMED], false],
  ["is unread, and was left armed", null, [ARMED, about("deadman.disarmed", "s2")], true],
  ["is unread, and was disarmed", null, [ARMED, DISARMED], false],
  ["is unread, and was never armed", null, [about("deadman.armed", "s2")], false],
])("the timer of a completed step %s", async (_name, timers, later, isDisarmed) => {
  expect(await cleanUp([...completed(), ...later], listing(timers))).toMatchObject({
    disarmed: isDisarmed ? [{ id: "r/s1", hadFired: false }] : [],
  });
});

test("timers are not read if no step has ended", async () => {
  let reads = 0;
  await cleanUp([OPEN], { undoTimers: async () => [timerOf(`r/s${++reads}`, "armed")] });
  expect(reads).toBe(0);
});

test("a step counts as cleaned only if all of its cleanup worked", async () => {
  const events = completed("s1", { cleanup: [REMOVE, REMOVE] });
  expect(await cleanUp(events)).toMatchObject({
    cleaned: [{ step: "s1" }],
    restored: [{}],
    left: [],
  });
  const { cleaned, restored, left, acts } = await cleanUp(events, { perform: noAnswer });
  expect([cleaned, restored, left.map((text) => messageText(text))]).toEqual([
    [],
    [],
    [expect.stringMatching(/no answer.*; no answer/)],
  ]);
  expect(acts?.[0]).toMatchObject({ step: "s1", phase: "cleanup", op: REMOVE });
});

test("what measuring wrote is removed, with the probing pod that the command shared", async () => {
  const data = runStarted({ canaryNamespace: "canaries", podNamespaces: [{ namespace: "shop" }] });
  const { acts } = await cleanUp(
    [{ type: "run.started", data }],
    { kube: fakeKube() },
    { podOwner: "o" },
  );
  expect(acts).toMatchObject(
    [
      deleteRunCanaries("r", "shop"),
      deleteRunKeys("r"),
      deleteRunCanaries("r", "canaries"),
      deleteRunCanaries("o", "firedrill-probes"),
      deleteRunCanaries("o", null),
    ].map((op) => ({ step: "-", phase: "cleanup", op })),
  );
});
