// A few crash points, and controls which show that their rules can fail. test/crash-points has all.

import { expect, test } from "vitest";
import type { Op } from "../../src/core/operations/index.ts";
import { recordCrashPoints } from "./crash-points.ts";
import { checkPoints, checkRecover, checkTimers } from "./crash-rules.ts";
import { nameSeedOnFailure } from "./drill.ts";
import { registry } from "./playbooks.ts";

test.each([
  ["etcd/follower-crash", ["step.intent", "member.stop", "step.undone"]],
  ["etcd/snapshot-restore", ["step.recovered", "step.settled"]],
  ["workloads/node-drain", ["kube.drain"]],
  ["sites/postgres-failover", ["step.settled", "postgres-failover.md:2"]],
])("%s is restored after a crash at %j", async (name, moments) => {
  nameSeedOnFailure();
  using run = await recordCrashPoints(name);
  const points = run.points.filter(({ after }) => moments.includes(after));
  expect(new Set(points.map(({ after }) => after))).toEqual(new Set(moments));
  expect((await checkPoints({ ...run, points })).failures).toEqual([]);
});

test("the rules notice a drill that has lost its undo", async () => {
  const undo: Op[] = [];
  const drills = registry.drills.map((drill): typeof drill => ({
    ...drill,
    bind: (params) => ({
      ...drill.bind(params),
      plan: (state) => ({ ...drill.bind(params).plan(state), undo }),
    }),
  }));
  using run = await recordCrashPoints("etcd/leader-crash", {
    before: () => ({ registry: { ...registry, drills } }),
    onEvent: ({ type }, { interrupt }) => type === "hold" && interrupt(),
  });
  const point = run.points.find(({ after }) => after === "member.stop");
  if (point === undefined) throw new Error("no member was stopped");
  for (const check of [checkRecover, checkTimers])
    expect((await check(run, point)).problems).toContain("not every member takes writes");
});
