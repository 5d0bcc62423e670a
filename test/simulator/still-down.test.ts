// What worked before a drill and is down after it opens the result, and keeps `status` red.

import { expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import { readJournal } from "../../src/journal/journal.ts";
import { foldRun } from "../../src/measure/fold/fold.ts";
import { listLeftDown, recheckLeftDown } from "../../src/runner/down/remembered.ts";
import { messageText, say } from "../../src/text/say.ts";
import { sleep } from "../../src/util/clock.ts";
import { printedRun } from "../support/printed-run.ts";
import { crashAt, recordCrashPoints } from "./crash-points.ts";
import { at, drill, listEvents } from "./drill.ts";
import { addPolicyEngine, setFailurePolicy } from "./model/admission.ts";
import { addWorker, workload } from "./model/objects.ts";
import { NEVER } from "./model/timers.ts";
import type { Scenario } from "./simulate.ts";

const DEADLOCK: Scenario = {
  set: { node: "w-1" },
  prepare: (world) => addPolicyEngine(world.cluster()),
  before: ({ world }) => setFailurePolicy(world.cluster(), "Fail"),
};
const CAUSE = /policy\/engine is still down .* webhook "pods.policy.example.com", which can't/;

test("a drain that deadlocks a webhook fails soon, and is remembered until it is cured", async () => {
  const { world, home, target, dir, events, exitCode, reasons } = await drill(
    "workloads/node-drain",
    DEADLOCK,
  );
  const journal = readJournal(`${dir}/events.jsonl`);
  expect(messageText(foldRun(journal.events, journal).verdict)).toMatch(
    /^Failed: workload policy\/engine/,
  );
  expect([exitCode, reasons[0]]).toEqual([1, expect.stringMatching(CAUSE)]);
  expect(events.at(-1)?.atMs).toBeLessThan(150_000);

  const status = () => world.clock.run(() => recheckLeftDown(home, target, NEVER));
  expect((await status())[0]).toMatch(CAUSE);
  setFailurePolicy(world.cluster(), "Ignore");
  await world.clock.run(() => sleep(30_000, NEVER));
  expect([await status(), listLeftDown(home)]).toEqual([[], []]);
});

test("an interrupted run opens with it too", async () => {
  const onEvent = at(
    "step.intent",
    ({ interrupt }) => void sleep(10_000, NEVER).then(() => interrupt()),
  );
  const run = await drill("workloads/node-drain", { ...DEADLOCK, onEvent });
  expect([run.outcome, run.reasons[0]]).toEqual(["aborted", expect.stringMatching(CAUSE)]);
  expect(run.events.at(-1)?.atMs).toBeLessThan(100_000);
});

test("recover remembers what the dead runner's drain left down", async () => {
  using run = await recordCrashPoints("workloads/node-drain", DEADLOCK);
  const point = run.points.find(({ after }) => after === "step.undone");
  if (point === undefined) throw new Error("nothing was undone");
  const { recover } = await crashAt(run, point);
  expect([listLeftDown(run.home), await recover()]).toEqual([[], []]);
  expect(listLeftDown(run.home)[0]?.working[0]?.name).toBe("policy/engine");
});

test("a workload that the team scales down meanwhile is not down", async () => {
  const onEvent = at("step.undone", ({ world }) =>
    world.cluster().kube.put("deployments", workload("demo", "web", { app: "web" }, 3)),
  );
  const run = await drill("workloads/node-drain", { onEvent });
  expect([run.outcome, listEvents(run, "down.checked")]).toEqual([
    "passed",
    [{ found: [], more: 0 }],
  ]);
});

test("a member that doesn't start again opens the result with its error", async () => {
  const run = await drill("etcd/leader-stop", {
    before: ({ target }) => ({
      target: {
        ...target,
        perform: (op, signal) =>
          op.op === "member.start"
            ? Promise.reject(createError("TARGET_UNREACHABLE", say`no process`))
            : target.perform(op, signal),
        exitError: async ([member = ""]) => say`${member} has a bad key`,
      },
    }),
  });
  expect(run.reasons[0]).toMatch(/the undo failed: \S+ has a bad key/);
});

test("a restore is not blamed if a workload is down beforehand", async () => {
  const run = await drill("kubernetes/restore", {
    traits: { habits: { worker: { startMs: 3_600_000 } } },
    before: ({ world }) => addWorker(world.cluster()),
  });
  expect(run.outcome).toBe("passed");
  expect(run.summary).toContain("demo/worker (0 of 1 pods)");
});

test("the error of a member that never answers is printed before the undo gives up", async () => {
  let isStopped = false;
  const { events } = await drill("etcd/leader-stop", {
    before: ({ target }) => ({
      target: {
        ...target,
        perform: async (op, signal) => {
          isStopped ||= op.op === "member.stop";
          return isStopped && op.op === "member.start" ? {} : await target.perform(op, signal);
        },
        exitError: async ([member = ""]) => say`${member} has a bad key`,
      },
    }),
  });
  const noted = events.find(({ type, data }) => type === "note" && /bad key/.test(data.text));
  const undoneAtMs = events.find(({ type }) => type === "step.undone")?.atMs ?? 0;
  expect(noted?.atMs).toBeLessThan(undoneAtMs - 30_000);
  expect(events.at(-1)?.atMs).toBeLessThan(undoneAtMs + 100_000);
});

test("a pass says that only the undo started a server that systemd would leave down", async () => {
  const { events } = await drill("kubernetes/server-crash", {
    before: ({ target }) => ({
      target: {
        ...target,
        perform: async (op, signal) => {
          const seen = await target.perform(op, signal);
          return op.op === "member.start" ? { node: "cp-1", unitWithoutRestart: "k3s" } : seen;
        },
      },
    }),
  });
  const { outcome, findings } = printedRun(events, { head: "", problem: null });
  expect([outcome, findings?.find(({ isAlwaysShown }) => isAlwaysShown)?.what]).toEqual([
    "passed",
    expect.stringContaining("k3s on cp-1 would stay down"),
  ]);
});
