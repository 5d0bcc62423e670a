// The shipped limits tell a weak cluster from a healthy one. test/crash-points has all healthy
// runs.
import { expect, test } from "vitest";
import { at, drill, listEvents } from "./drill.ts";
import { applyFake } from "./model/operations.ts";
import type { Scenario } from "./simulate.ts";

const WEAKNESSES: readonly (readonly [
  playbook: string,
  weakness: string,
  Scenario,
  reason: RegExp,
])[] = [
  [
    "etcd/leader-crash",
    "a slow election",
    { traits: { electionTimeoutMs: 5500 } },
    /^Writes were down until Firedrill restarted the member; .*limit 5 s/,
  ],
  [
    "kubernetes/apiserver-crash",
    "a balancer without checks",
    { traits: { balancerCheckMs: Infinity } },
    /"api-read" failed until Firedrill .*limit 8 s/,
  ],
  ["kubernetes/scheduler-crash", "a long lease", { traits: { leaseMs: 35_000 } }, /limit 30 s/],
  [
    "workloads/pod-loss",
    "a pod that starts slowly",
    { traits: { podStartMs: 65_000 } },
    /limit 60 s/,
  ],
  [
    "databases/patroni",
    "a lagging replica",
    { set: { hold: "1s" }, traits: { replicationLagMs: 1000 } },
    /lost.*limit 0/,
  ],
];

test.each(WEAKNESSES)("%s passes, and fails with %s", async (name, _weakness, scenario, reason) => {
  expect(await drill(name, { ...scenario, traits: {} })).toMatchObject({
    outcome: "passed",
    exitCode: 0,
  });
  expect(await drill(name, scenario)).toMatchObject({
    outcome: "failed",
    exitCode: 1,
    summary: expect.stringMatching(reason),
  });
});

test("the recovery time is that of the model's election", async () => {
  const run = await drill("etcd/leader-crash");
  const faultMs =
    (listEvents(run, "run.started")[0]?.monoAnchorMs ?? 0) +
    (listEvents(run, "step.injected")[0]?.faultAtMs ?? 0);
  const reportedS = Number(/^Writes recovered ([\d.]+) s/.exec(run.summary)?.[1]);
  expect(
    Math.abs(reportedS * 1000 - (run.world.cluster().state.election.endsAtMs - faultMs)),
  ).toBeLessThan(100);
});

test("acknowledged writes that vanish are counted, and fail the run", async () => {
  const run = await drill("etcd/leader-crash", {
    onEvent: at("step.undone", ({ world }) => {
      const keys = [...(world.cluster().etcd.members.get("cp-1")?.data?.kv.keys() ?? [])];
      for (const prefix of keys.slice(-7))
        applyFake(world.cluster(), { op: "etcd.deletePrefix", prefix });
    }),
  });
  expect([run.outcome, listEvents(run, "data.checked").at(-1)?.lost]).toEqual(["failed", 7]);
});

test("a fault that something else ends is inconclusive", async () => {
  const restart = at("hold", ({ world }) =>
    world.clock.after(2000, () =>
      applyFake(world.cluster(), { op: "member.start", member: "cp-1" }),
    ),
  );
  expect(await drill("etcd/leader-crash", { onEvent: restart })).toMatchObject({
    outcome: "inconclusive",
    exitCode: 3,
  });
});

test("stopWhen ends a long outage, and undoes the fault", async () => {
  const run = await drill("etcd/majority-stop", { set: { hold: "5m" } });
  expect(run).toMatchObject({
    outcome: "aborted",
    exitCode: 5,
    leftBroken: false,
    summary: expect.stringContaining("stopWhen"),
  });
  expect(run.world.cluster().etcd.leader).not.toBeNull();
});

test("a timer that fires while the runner lives voids the result", async () => {
  const run = await drill("etcd/leader-crash", {
    before: ({ target }) => {
      const delays = [7900];
      return {
        target: {
          ...target,
          armUndoTimer: (timer, signal) =>
            target.armUndoTimer({ ...timer, afterMs: delays.pop() ?? timer.afterMs }, signal),
        },
      };
    },
    set: { hold: "8s" },
  });
  expect([run.outcome, listEvents(run, "deadman.lapsed").length]).toEqual(["inconclusive", 1]);
});

test.each(["etcd/leader-crash", "sites/postgres-switchover", "kubernetes/rebuild"])(
  "the seed alone decides a run of %s",
  async (name) => {
    const trace = async (seed: number) =>
      (await drill(name, { seed })).events.map(({ atMs, type }) => `${atMs} ${type}`).join("\n");
    const first = await trace(7);
    expect(await trace(7)).toBe(first);
    expect(await trace(8)).not.toBe(first);
  },
);
