// What v2 supplies, how long it holds a fault, and who gets the credit for a recovery.

import { describe, expect, test } from "vitest";
import { createError } from "../../src/core/errors.ts";
import type { KubeClient } from "../../src/core/kube/client.ts";
import { foldRun } from "../../src/measure/fold/fold.ts";
import { printRecord } from "../../src/measure/fold/print-record.ts";
import { API_PROBES } from "../../src/playbook/defaults/standard.ts";
import { renderJunit } from "../../src/report/run/junit.ts";
import { planDigest } from "../../src/runner/plan/digest.ts";
import { say } from "../../src/text/say.ts";
import { sleep } from "../../src/util/clock.ts";
import { at, drill, listEvents } from "./drill.ts";
import { addCart } from "./model/objects.ts";
import type { Scenario } from "./simulate.ts";

const CRASH = { drill: "etcd-member-crash", with: { member: "leader" } };
const NO_FAILOVER = { withKubernetes: true, traits: { balancerCheckMs: 3_600_000 } } as const;

async function run(spec: object, scenario: Scenario = {}) {
  const whole = { objectives: [{ rto: "5s" }, { rpo: "0 writes" }], method: [CRASH], ...spec };
  const text = JSON.stringify({
    apiVersion: "firedrill.dev/v2",
    kind: "Playbook",
    metadata: { name: "short" },
    spec: whole,
  });
  const done = await drill("short", { text, isApproved: true, ...scenario });
  const record = printRecord(foldRun(done.events, { head: "", problem: null }));
  const [first] = record.steps;
  return { ...done, record, heldMs: (first?.repairStartedAtMs ?? 0) - (first?.faultAtMs ?? 0) };
}

test("ten lines get a probe, checks, a hold and an undo", async () => {
  const { record, heldMs } = await run({});
  expect(record.verdict).toMatch(/^Passed: writes recovered .* The system recovered by itself/);
  expect(record.objectives.map(({ spec, recoveredBy }) => [spec.id, recoveredBy])).toEqual([
    ["rto", "system"],
    ["rpo", undefined],
  ]);
  expect(record.plan?.supplied?.map((line) => line.split(/[:"]/)[0])).toEqual([
    "undo of ",
    "probe etcd-write",
    "steady state",
    "final checks",
  ]);
  expect(heldMs).toBeLessThan(7000);
  expect(renderJunit(record)).toContain('name="firedrill.recovered_by.rto" value="system"');
});

test("an API is probed on new connections too, and the plan's digest covers that", async () => {
  const { record } = await run({ probes: { "api-write": false } }, { withKubernetes: true });
  expect(record.outcome).toBe("passed");
  expect(record.probes.map(({ probe }) => probe).filter((id) => id.startsWith("api"))).toEqual([
    "api-read",
    "api-connect",
  ]);
  expect(record.plan && planDigest({ ...record.plan, suppliedParts: [] })).not.toBe(
    record.planDigest,
  );
});

describe("an API that can't fail over", () => {
  const objectives = [{ rto: "30s" }];

  test("is held past the limit, and fails", async () => {
    const { outcome, summary, heldMs, record } = await run({ objectives }, NO_FAILOVER);
    expect(outcome).toBe("failed");
    expect(summary).toMatch(/until Firedrill [^;]+; recovered .+ later/);
    expect(heldMs).toBeGreaterThan(30_000);
    expect(heldMs).toBeLessThan(record.plan?.steps[0]?.maxHoldMs ?? 0);
  });

  test.each([
    ["a given hold", { hold: "12s" }, "disposable", 12],
    ["a deadline", { deadline: "42s" }, "disposable", 12],
    ["a real cluster", { minHold: "12s" }, "staging", 12],
    ["a real cluster's default hold", {}, "staging", 5],
  ] as const)("stays undecided with %s", async (_what, step, environment, seconds) => {
    const { outcome, summary, heldMs } = await run(
      { objectives, method: [{ ...CRASH, ...step }] },
      { ...NO_FAILOVER, environment },
    );
    expect(outcome).toBe("inconclusive");
    expect(Math.abs(heldMs / 1000 - seconds)).toBeLessThan(environment === "staging" ? 6 : 1);
    expect(summary).toContain("hold: until-recovered");
  });

  test("is not held past the timer of an earlier fault", async () => {
    const method = [
      { name: "First", drill: "scheduler-failover", hold: "1s", deadline: "2m" },
      CRASH,
      { undo: "First" },
    ];
    const { record } = await run({ objectives: [{ rto: "5m" }], method }, NO_FAILOVER);
    const [first, second] = record.steps;
    const undoneAfterMs = (second?.repairStartedAtMs ?? 0) - (first?.faultAtMs ?? 0);
    expect(Math.round(undoneAfterMs / 1000), record.verdict).toBe(90);
  });

  test("fails on a real cluster whose team asks for the hold, under a guard", async () => {
    const method = [{ ...CRASH, hold: "until-recovered" }];
    const { outcome, record } = await run(
      { objectives, method },
      { ...NO_FAILOVER, environment: "staging" },
    );
    expect(outcome).toBe("failed");
    expect(record.plan?.supplied).toContain("guard: stops when api-read has been down for 2 min");
  });

  test("doesn't ask for a longer hold after a guard ended it", async () => {
    const method = [{ ...CRASH, hold: "until-recovered" }];
    const { record } = await run(
      {
        objectives: [{ rto: "10m" }],
        guards: { stopWhen: [{ probe: "api-read", downFor: "20s" }] },
        method,
      },
      { ...NO_FAILOVER, environment: "staging" },
    );
    expect(record.objectives[0]?.because).toContain("A guard or deadline ended");
    expect(record.objectives[0]?.because).not.toContain("--set hold");
  });

  test("passes if the step only has to come back", async () => {
    const { record } = await run(
      { objectives, method: [{ ...CRASH, goal: "come-back" }] },
      NO_FAILOVER,
    );
    expect(record.verdict).toMatch(
      /^Passed.* until Firedrill restarted the member; recovered .* later .* The undo began 5.* s after/,
    );
  });
});

test("an API that hangs again just before the undo has not recovered", async () => {
  const spec = { objectives: [{ rto: "30s" }] };
  // Standbys take over early, so that only the probes end the hold.
  const cluster = { withKubernetes: true, traits: { leaseMs: 2000 } } as const;
  const steady = await run(spec, cluster);
  expect(steady.outcome).toBe("passed");

  // These requests have not yet timed out when the hold ends.
  const onEvent = at("step.intent", ({ world }) => {
    const setPaused = (paused: boolean) => () => {
      for (const each of world.clusters[0]?.plane.components.values() ?? [])
        if (each.role === "apiserver") each.paused = paused;
    };
    world.clock.after(steady.heldMs - 800, setPaused(true));
    world.clock.after(steady.heldMs + 1000, setPaused(false));
  });
  const { outcome, summary } = await run(spec, { ...cluster, onEvent });
  expect(outcome, summary).toBe("inconclusive");
  expect(summary).toContain("the service failed again after it had looked steady");
});

test("harm that no objective judges gets the line to add, and passes once accepted", async () => {
  const spec = { objectives: [{ rpo: "0 writes" }] };
  const open = await run(spec);
  expect(open.record.verdict).toMatch(
    /^Inconclusive: not judged: .* Add \{ rto: LIMIT, probes: \[etcd-write\] \}/,
  );
  const accepting = (upTo: string) =>
    run({ ...spec, accept: [{ probe: "etcd-write", upTo, reason: "elections take time" }] });
  expect((await accepting("3s")).record.verdict).toMatch(
    /^Passed.* Accepted \(elections take time\)/,
  );
  expect((await accepting("500ms")).record.verdict).toMatch(
    /^Inconclusive.* exceeds what "spec.accept" allows/,
  );
  await expect(run({ accept: [{ probe: "etcd-write", reason: "WHY" }] })).rejects.toThrow(
    "your own reason",
  );
});

test("an RTO without any probe is refused before the fault", async () => {
  expect((await run({ probes: { "etcd-write": false } })).outcome).toBe("refused");
});

test("a limit binds the second fault too, which waits for the first one's undo", async () => {
  const onEvent = at("step.undone", ({ world }) =>
    Object.assign(world.traits, { electionTimeoutMs: 6000 }),
  );
  const { outcome, record } = await run({ method: [CRASH, CRASH] }, { onEvent });
  expect([outcome, ...record.steps.map(({ kind }) => kind)]).toEqual([
    "failed",
    "drill",
    "undo",
    "drill",
    "undo",
  ]);
});

test("lost quorum is a fault to come back from, whatever the drill", async () => {
  const method = [{ ...CRASH, with: { member: "majority" } }];
  const done = await run({
    method,
    objectives: [{ rto: "30s" }],
    guards: { allowQuorumLoss: true },
  });
  expect([done.outcome, listEvents(done, "step.intent")[0]?.goal]).toEqual(["passed", "come-back"]);
});

test("a supplied watcher without its rights refuses the run", async () => {
  const before: Scenario["before"] = ({ target }) => ({
    target: {
      ...target,
      permissions: {
        own: [],
        refused: async (asked) =>
          asked.filter((each) => /"create".*"pods"|"pods".*"create"/.test(JSON.stringify(each))),
      },
    },
  });
  const { record } = await run(
    { objectives: [{ rto: "30s" }], method: [{ drill: "scheduler-failover" }] },
    { before },
  );
  expect(record.verdict).toMatch(/^Refused.* may not create pods/);
});

test("a real node is not held longer while no probe watches customers", async () => {
  const set = { hold: "until-recovered", service: "none" };
  const { outcome, summary } = await drill("nodes/power-loss", {
    set,
    isApproved: true,
    environment: "staging",
  });
  expect(outcome).toBe("inconclusive");
  expect(summary).toContain("only while a probe measures customer requests");
});

test("a real node is held until its pods have moved while a probe watches customers", async () => {
  const set = { hold: "until-recovered" };
  const run = await drill("nodes/power-loss", { set, isApproved: true, environment: "staging" });
  const notes = listEvents(run, "note").map(({ text }) => text);
  expect(notes).toContainEqual(expect.stringContaining("keeping the fault in place"));
  expect(run.outcome, run.summary).toBe("passed");
});

test("a timer that can't be read is noted, and doesn't hold up the undo", async () => {
  const undoTimers = () => Promise.reject(createError("TARGET_UNREACHABLE", say`no answer`));
  const done = await run({}, { before: ({ target }) => ({ target: { ...target, undoTimers } }) });
  expect(listEvents(done, "note")).toContainEqual(
    expect.objectContaining({ kind: "warning", text: expect.stringContaining("already fired") }),
  );
  expect(listEvents(done, "step.undone")).toMatchObject([{ verified: true }]);
});

test("replicas are missing from the fault on, not from when Kubernetes notices", async () => {
  expect((await drill("managed/worker-partition")).summary).toMatch(/Replicas recovered 7\d/);
});

test.each([
  ["etcd/snapshot-restore", /Firedrill's recovery procedure began .+ after the fault/],
  ["runbooks/lost-quorum", /The team's runbook began .+ after the fault/],
])("%s says: %s", async (name, words) => {
  expect((await drill(name)).summary).toMatch(words);
});

test("a worker stays cut off until Kubernetes has noticed, and its pods have moved", async () => {
  const method = [
    {
      drill: "network-partition",
      with: { isolate: "one-worker", ports: ["apiserver", "kubelet"] },
    },
  ];
  const spec = { method, objectives: [{ rto: "2m", probes: ["workloads"] }] };
  expect((await run(spec)).summary).toMatch(/^Replicas recovered .* by itself/);
  expect((await run(spec, { traits: { tolerationMs: 300_000 } })).outcome).toBe("failed");
});

test("final checks add to a written steady state, unless they are turned off", async () => {
  const listFinal = async (final: readonly string[]) =>
    listEvents(
      await run({ steadyState: ["etcd-healthy", "etcd-consistent"], after: { expect: final } }),
      "assertion.checked",
    )
      .filter(({ phase }) => phase === "after")
      .map(({ assertion }) => assertion);
  expect(await listFinal(["etcd-consistent"])).toEqual(["etcd-consistent", "etcd-healthy"]);
  expect(await listFinal([])).toEqual([]);
});

test.each(["disposable", "staging"] as const)(
  "on a %s cluster, 20 new connections meet a lost API server",
  async (environment) => {
    const spec = { objectives: [{ rto: "30s" }], method: [{ drill: "apiserver-kill" }] };
    const { outcome, heldMs } = await run(spec, { environment, traits: { balancerCheckMs: 1 } });
    expect(outcome).toBe("passed");
    expect(heldMs).toBeGreaterThanOrEqual(20 * 500 + 3000);
  },
);

test("a restore compares the keys", async () => {
  const checks = listEvents(await drill("etcd/snapshot-restore"), "assertion.checked");
  expect(checks.at(-1)).toMatchObject({ assertion: "keys-kept", phase: "after", ok: true });
});

test.each(["apiserver-kill", "apiserver-pause"])(
  "a real cluster's few samples never pass %s without failover",
  async (name) => {
    for (let seed = 1; seed <= 6; seed++) {
      const { outcome } = await run(
        { objectives: [{ rto: "30s" }], method: [{ drill: name }] },
        { ...NO_FAILOVER, seed, environment: "staging" },
      );
      expect(outcome, `seed ${seed}`).toBe("inconclusive");
    }
  },
);

test.each([
  ["a share of requests", { objectives: [{ failedRequests: "50%" }] }],
  [
    "a limited acceptance",
    { objectives: [], accept: API_PROBES.map((probe) => ({ probe, upTo: "1m", reason: "r" })) },
  ],
  [
    "an RTO, by coming at once",
    { objectives: [{ rto: "30s" }], method: [{ drill: "apiserver-pause", hold: "0s" }] },
  ],
])("the undo doesn't meet %s", async (_what, spec) => {
  expect((await run({ method: [{ drill: "apiserver-kill" }], ...spec }, NO_FAILOVER)).outcome).toBe(
    "inconclusive",
  );
});

test("on a real cluster, the guard ends a hold in which only some requests fail", async () => {
  const spec = {
    objectives: [{ rto: "10m" }],
    method: [{ drill: "apiserver-kill", hold: "until-recovered" }],
  };
  const { outcome, heldMs } = await run(spec, { ...NO_FAILOVER, environment: "staging" });
  expect([outcome, Math.round(heldMs / 60_000)]).toEqual(["inconclusive", 2]);
});

test("one fault's hold isn't stretched by the next one's", async () => {
  const first = { name: "a", drill: "scheduler-failover", hold: "2s" };
  const method = [first, { name: "b", drill: "apiserver-kill" }, { undo: "a" }, { undo: "b" }];
  expect((await run({ method, objectives: [{ rto: "90s" }] }, NO_FAILOVER)).heldMs).toBeLessThan(
    30_000,
  );
});

test("an optional objective does without a probe that has nothing to ask, but a run needs an objective", async () => {
  expect((await drill("dependencies/registry-outage", { set: { service: "none" } })).outcome).toBe(
    "passed",
  );
  const method = [{ ...CRASH, with: { member: "follower" } }];
  expect(
    (await run({ method, objectives: [{ rto: "5s", probes: ["api-read"], optional: true }] }))
      .outcome,
  ).toBe("inconclusive");
});

test.each(["etcd/leader-crash", "etcd/leader-freeze", "kubernetes/apiserver-crash"])(
  "%s passes on a healthy real cluster with its short hold",
  async (name) => {
    for (let seed = 1; seed <= 3; seed++) {
      const { outcome, summary } = await drill(name, {
        seed,
        withKubernetes: true,
        isApproved: true,
        environment: "staging",
      });
      expect(outcome, summary).toBe("passed");
    }
  },
);

test.each(["none", "demo/web"])(
  "a StatefulSet that is lost with its node doesn't pass unseen (service: %s)",
  async (service) => {
    const prepare: Scenario["prepare"] = (world) => addCart(world.cluster(), "statefulsets");
    const { outcome, summary } = await drill("managed/worker-partition", {
      set: { node: "w-1", service },
      prepare,
    });
    expect([outcome, summary]).toEqual(["inconclusive", expect.stringContaining("lost all pods")]);
  },
);

test.each([
  ["3m", "disposable", "passed"],
  ["65s", "disposable", "failed"],
  ["3m", "staging", "inconclusive"],
] as const)(
  "a standby that needs 70 s, with a limit of %s on a %s cluster: %s",
  async (rto, environment, outcome) => {
    const spec = { objectives: [{ rto }], method: [{ drill: "scheduler-failover" }] };
    expect((await run(spec, { environment, traits: { leaseMs: 70_000 } })).outcome).toBe(outcome);
  },
);

test.each([
  [1, "passed", "probe.placed"],
  [Infinity, "refused", "aborted"],
])("%d lost connections never drop the customers' probe", async (resets, outcome, event) => {
  let left = resets;
  const done = await drill("managed/worker-partition", {
    before: ({ target }) => {
      const kube = target.kube as KubeClient;
      const list: KubeClient["list"] = async (kind, ...rest) => {
        if (kind === "services" && left-- > 0) throw createError("KUBE_UNREACHABLE", say`reset`);
        return kube.list(kind, ...rest);
      };
      return { target: { ...target, kube: { ...kube, list } } };
    },
  });
  const types = done.events.map(({ type }) => type);
  expect(done.outcome, done.summary).toBe(outcome);
  expect(types).toContain(event);
  expect(types).not.toContain("probe.skipped");
});

test("the wait for the probing pod is announced with its limit", async () => {
  const { events } = await drill("managed/worker-partition");
  const placed = events.findIndex(({ type }) => type === "probe.placed");
  expect(JSON.stringify(events.slice(0, placed))).toContain("up to 2 min for each probing pod");
});

test("the time spent filling etcd is no part of the outage", async () => {
  const { record, events } = await run(
    { method: [{ drill: "etcd-nospace", hold: "1s" }] },
    {
      before: ({ target }) => {
        const perform: typeof target.perform = async (op, signal) => {
          if (op.op !== "etcd.fill") return target.perform(op, signal);
          await sleep(8000, signal);
          await target.perform(op, signal);
          return { acceptedForMs: 8000 };
        };
        return { target: { ...target, perform } };
      },
    },
  );
  const [fill] = events.flatMap((event) => (event.type === "act" ? [event.data] : []));
  const leadMs = (record.steps[0]?.faultAtMs ?? 0) - (fill?.startedAtMs ?? 0);
  expect(leadMs, record.verdict).toBeGreaterThan(7000);
  expect(leadMs).toBeLessThanOrEqual(8000);
  expect(record.outcome, record.verdict).toBe("passed");
});
