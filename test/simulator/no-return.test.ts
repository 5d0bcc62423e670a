// A restore's point of no return. test/crash-points kills the runner at every point around it.

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import { createJournal, readJournal } from "../../src/journal/journal.ts";
import { judge } from "../../src/measure/fold/fold.ts";
import { listActive } from "../../src/runner/state.ts";
import { say } from "../../src/text/say.ts";
import { cloneData, leaderData } from "../support/fake-cluster.ts";
import { crashAt, recordCrashPoints } from "./crash-points.ts";
import { drill } from "./drill.ts";
import { keepsOldData, listLeftovers, writeThroughout } from "./inspect.ts";
import type { World } from "./model/world.ts";
import type { Stage } from "./simulate.ts";

const RESTORE = "kubernetes/restore";
const WAY_BACK = "The way back to it loses all newer writes";

const listNotes = (events: readonly RunEvent[]) =>
  events.flatMap(({ type, data }) => (type === "note" ? [data.text] : [])).join("\n");
const isOldCluster = (world: World) => leaderData(world.cluster().etcd).clusterId === "c-old";
const listAsides = (world: World) =>
  [...world.cluster().etcd.members.values()].flatMap(({ asides }) =>
    [...asides.keys()].map((tag) => tag.split("-").at(-1)),
  );

async function crashAfter(after: string, playbook = RESTORE) {
  const run = await recordCrashPoints(playbook);
  const point = run.points.findLast((each) => each.after === after);
  if (point === undefined) throw new Error(`no point after ${after}`);
  const aftermath = await crashAt(run, point);
  const { journal = "", journalCopy = "" } = listActive(run.home)[0] ?? {};
  return { ...aftermath, journal, journalCopy, [Symbol.dispose]: run[Symbol.dispose] };
}

test("Ctrl-C finishes a restore that serves, keeps the old data and prints the way back", async () => {
  let listProblems = () => ["the restored cluster never served"];
  let isDone = false;
  const run = await drill(RESTORE, {
    onEvent: ({ type, data }, { world, interrupt }) => {
      if (type !== "act" || data.op.op !== "wait.answers" || isDone) return;
      isDone = true;
      listProblems = writeThroughout(world, "/app/orders");
      interrupt();
    },
  });
  expect([run.exitCode, listProblems(), isOldCluster(run.world)]).toEqual([130, [], false]);
  expect(keepsOldData(run.world)).toBe(true);
  expect(listLeftovers(run.world, true)).toEqual([]);
  expect(listNotes(run.events)).toContain(WAY_BACK);
});

test("a restore whose run fails keeps the old data", async () => {
  const run = await drill(RESTORE, { set: { rto: "1s" } });
  expect([run.outcome, keepsOldData(run.world)]).toEqual(["failed", true]);
  expect(listNotes(run.events)).toContain(WAY_BACK);
});

test("a later run neither deletes that data nor presents it as its own", async () => {
  const run = await drill(RESTORE, {
    prepare: ({ cluster }) => {
      for (const { asides } of cluster().etcd.members.values())
        asides.set("fd-earlier-2-kept", cloneData(leaderData(cluster().etcd)));
    },
  });
  expect([run.outcome, listAsides(run.world)]).toEqual(["passed", ["kept", "kept", "kept"]]);
  expect(listNotes(run.events)).not.toContain(WAY_BACK);
});

/** The restored members never start, and with `isStuck` one of them can't be stopped either. */
function breakRestoredMembers({ isStuck }: { readonly isStuck: boolean }) {
  return ({ world }: Stage) => {
    world.intercept = (op) => {
      const isRestored = keepsOldData(world);
      if (isRestored && (op.op === "member.start" || (isStuck && op.op === "member.stop")))
        throw createError("TIMED_OUT", say`no output`);
      return undefined;
    };
  };
}

test("a runner that sees the restored cluster fail puts the old one back, and keeps both", async () => {
  const run = await drill(RESTORE, { before: breakRestoredMembers({ isStuck: false }) });
  expect([run.leftBroken, isOldCluster(run.world)]).toEqual([false, true]);
  expect(listAsides(run.world)).toEqual(["restored", "restored", "restored"]);
  expect(listNotes(run.events)).toContain("Restart every kubelet");
});

test("the old data stays out of reach while a restored member may run", async () => {
  const run = await drill(RESTORE, { before: breakRestoredMembers({ isStuck: true }) });
  expect([run.exitCode, keepsOldData(run.world)]).toEqual([4, true]);
});

test("recover exits with 4 if it can't finish, and finishes once it can", async () => {
  using dead = await crashAfter("step.turned");
  dead.world.intercept = ({ op }) => {
    if (op === "member.start") throw createError("TARGET_UNREACHABLE", say`no output`);
    return undefined;
  };
  expect((await dead.recover()).join()).toContain("could not be finished");
  dead.world.intercept = () => undefined;
  expect([await dead.recover(), isOldCluster(dead.world)]).toEqual([[], false]);
  expect(dead.printed.join()).toContain(WAY_BACK);
});

test("the report of a finished restore doesn't claim an undo", async () => {
  using dead = await crashAfter("step.turned");
  await dead.recover();
  expect(judge(readJournal(dead.journal).events).reasons[0]).toContain("finished that restore");
});

/** Leaves an open run as 0.7.0 would have: it never turned, and the old data is within reach. */
function forgetNoReturn({ journal, journalCopy, world }: Awaited<ReturnType<typeof crashAfter>>) {
  const { events } = readJournal(journal);
  for (const file of [journal, journalCopy]) rmSync(file);
  const old = createJournal(journal, 0, () => undefined);
  for (const { seq: _seq, prev: _prev, ...event } of events) {
    const { type, data } = event;
    if (type === "step.intent") {
      const { noReturn: _noReturn, ...intent } = data;
      const recovers = data.recovers.filter(({ op }) => op !== "data.keep");
      old.append({ type, data: { ...intent, recovers } });
    } else if (type !== "step.turned" && !(type === "act" && data.op.op === "data.keep"))
      old.append(event);
  }
  old.close();
  for (const { asides } of world.cluster().etcd.members.values())
    for (const [tag, data] of asides) {
      asides.delete(tag);
      asides.set(tag.replace(/-kept$/, ""), data);
      break;
    }
}

test.each([
  [RESTORE, "wait.answers"],
  ["etcd/force-new-cluster", "etcd.memberAdd"],
])("recover finishes %s that 0.7.0 left open", async (playbook, after) => {
  using dead = await crashAfter(after, playbook);
  forgetNoReturn(dead);
  expect(keepsOldData(dead.world)).toBe(false);
  const listProblems = writeThroughout(dead.world, "/app/orders");
  expect([await dead.recover(), listProblems(), keepsOldData(dead.world)]).toEqual([[], [], true]);
});

test.each([
  ["is gone", (journal: string) => rmSync(journal)],
  [
    "ends before the point of no return",
    (journal: string) => {
      const lines = readFileSync(journal, "utf8").split("\n");
      const turn = lines.findIndex((line) => line.includes('"step.turned"'));
      writeFileSync(journal, `${lines.slice(0, turn).join("\n")}\n`);
    },
  ],
])("the machines know the point of no return if the journal %s", async (_how, damage) => {
  using dead = await crashAfter("wait.answers");
  damage(dead.journal);
  const listProblems = writeThroughout(dead.world, "/app/orders");
  await dead.recover();
  expect([listProblems(), isOldCluster(dead.world), keepsOldData(dead.world)]).toEqual([
    [],
    false,
    true,
  ]);
});
