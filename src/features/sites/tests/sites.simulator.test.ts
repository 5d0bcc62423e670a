// A switch of sites never makes two writers, and counts what it loses.
import { expect, test } from "vitest";
import { at, drill, listEvents } from "../../../../test/simulator/drill.ts";
import { isCutOff, listWriters } from "../../../../test/simulator/model/sites.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import type { Script } from "../../../../test/simulator/people.ts";
import { promoteStandby } from "../../../../test/simulator/runbooks.ts";
import type { Scenario, Stage } from "../../../../test/simulator/simulate.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { faultBands, runPhases } from "../../../report/run/phases.ts";
import { messageText } from "../../../text/say.ts";

function run(how: "failover" | "switchover", scenario: Scenario = {}) {
  return drill(`sites/postgres-${how}`, {
    set: { by: "firedrill", limit: "40s" },
    edit: (playbook) => ({ ...playbook, after: { ...playbook.after, recoverWithinMs: 15_000 } }),
    ...scenario,
  });
}

const recordOf = ({ events }: Stage) => printRecord(foldRun(events, { head: "", problem: null }));
const saying = (words: string) => expect.stringContaining(words);
const countRunbooks = (stage: Stage) => listEvents(stage, "runbook.started").length;
const insteadOf =
  (file: string, step: number, instead: (world: World) => void = () => undefined): Script =>
  (stage, current) =>
    stage === step && current === `postgres-${file}.md` ? { instead } : undefined;
const liftFence = ({ sites }: World) =>
  Object.assign(sites.primary, { isWriter: true, isFenced: false });

test.each(["switchover", "failover"] as const)(
  "a %s passes, and leaves one writer",
  async (how) => {
    const switched = await run(how);
    expect(switched).toMatchObject({
      outcome: "passed",
      summary: saying('Writes moved from "primary" to "standby"'),
    });
    expect([listWriters(switched.world), isCutOff(switched.world, "primary")]).toEqual([
      ["standby"],
      false,
    ]);
    expect(listEvents(switched, "ledger.checked")).toMatchObject([{ lost: 0, complete: true }]);
    expect(listEvents(switched, "site.checked")).toMatchObject([
      { writer: "standby", isSafe: true, text: saying("was its standby") },
    ]);
  },
);

test("two writers fail the run, even for a second and without a lost row", async () => {
  const onEvent = at("runbook.ended", ({ world }) => {
    liftFence(world);
    world.clock.after(1000, () =>
      Object.assign(world.sites.primary, { isWriter: false, isFenced: true }),
    );
  });
  const switched = await run("switchover", {
    onEvent,
    edit: (playbook) => ({ ...playbook, objectives: playbook.objectives.slice(0, 1) }),
  });
  expect(switched).toMatchObject({ outcome: "failed", summary: saying("Two writers") });
});

test("the fence is checked again right before the promotion", async () => {
  const switched = await run("switchover", {
    onEvent: at("step.finished s1", ({ world }) => (world.sites.primary.isFenced = false)),
  });
  expect(switched).toMatchObject({
    leftBroken: true,
    summary: saying('site "primary" is not fenced off'),
  });
  expect([countRunbooks(switched), listWriters(switched.world)]).toEqual([0, []]);
});

test("a fence that is lifted during the runbook stops it before the promotion", async () => {
  const switched = await run("switchover", { script: insteadOf("switchover", 1, liftFence) });
  expect(switched).toMatchObject({
    outcome: "aborted",
    summary: saying("was unfenced before the promotion"),
  });
  expect(listWriters(switched.world)).toEqual(["primary"]);
});

test("nothing is promoted behind a fence that doesn't stop writes", async () => {
  const switched = await run("switchover", {
    onEvent: at("step.injected s1", ({ world }) => (world.sites.primary.isWriter = true)),
  });
  expect(switched).toMatchObject({
    outcome: "inconclusive",
    summary: saying('"primary" is still writable'),
  });
  expect([countRunbooks(switched), listWriters(switched.world)]).toEqual([0, ["primary"]]);
});

test.each(["switchover", "failover"] as const)(
  "a %s doesn't begin if the standby has just stopped following",
  async (how) => {
    const onEvent = at("probes.started", ({ world }) =>
      world.clock.after(1000, () => (world.sites.standby.follows = false)),
    );
    const switched = await run(how, { onEvent });
    expect([switched.summary, listEvents(switched, "step.intent")]).toEqual([
      saying(`"standby" is not replicating from "primary"`),
      [],
    ]);
  },
);

test.each([
  ["both sites accept writes", { isWriter: true }],
  ["can't be reached", { isReachable: false }],
])("a run is refused if %s", async (reason, standby) => {
  const switched = await run("switchover", {
    before: ({ world }) => void Object.assign(world.sites.standby, standby),
  });
  expect(switched).toMatchObject({ outcome: "refused", summary: saying(reason) });
});

test.each([
  ["writes again", { isWriter: true }],
  ["can't be checked", { isReachable: false }],
])(
  "the cut stays, and no timer lifts it, if the lost site %s after the promotion",
  async (_what, primary) => {
    const instead = (world: World) => {
      promoteStandby(world);
      Object.assign(world.sites.primary, { isFenced: false, ...primary });
    };
    const switched = await run("failover", { script: insteadOf("failover", 2, instead) });
    expect(switched).toMatchObject({ exitCode: 4, summary: saying("stays cut off") });
    expect([
      isCutOff(switched.world, "primary"),
      switched.world.cluster("primary").state.timers.size,
    ]).toEqual([true, 0]);
  },
);

test("a cut is undone if the run ends before its fence", async () => {
  const onEvent = at("effect.checked s1", ({ world, interrupt }) => {
    world.sites.standby.isReachable = false;
    interrupt();
  });
  const switched = await run("failover", { onEvent });
  expect([isCutOff(switched.world, "primary"), listWriters(switched.world)]).toEqual([
    false,
    ["primary"],
  ]);
});

test.each([
  ["switchover", 2, '"standby" is not accepting writes'],
  ["switchover", 4, 'probe "customers" is down'],
  ["rejoin", 2, `"primary" is not replicating from "standby"`],
])("the %s fails if its step %i has no effect", async (file, step, reason) => {
  const switched = await run(file === "rejoin" ? "failover" : "switchover", {
    script: insteadOf(file, step),
  });
  expect(switched).toMatchObject({ outcome: "failed", summary: saying(reason) });
});

test.each([
  ["customers", '"primary" still responds to probe "customers"'],
  ["replication", "rows still replicate between the sites"],
] as const)(
  "a cut that lets %s through proves nothing, and nothing is fenced",
  async (way, reason) => {
    const switched = await run("failover", {
      before: ({ world }) => void (world.sites.leak = way),
    });
    expect(switched).toMatchObject({ outcome: "inconclusive", summary: saying(reason) });
    expect(listWriters(switched.world)).toEqual(["primary"]);
  },
);

test("a cut that leaks only after its proof is inconclusive", async () => {
  const switched = await run("failover", {
    onEvent: at("effect.checked s1", ({ world }) => (world.sites.leak = "replication")),
  });
  expect(switched).toMatchObject({
    outcome: "inconclusive",
    summary: saying("rows still replicate between the sites"),
  });
});

test("rows that the new writer lacks are counted, and fail a planned switch", async () => {
  const instead = (world: World) => {
    promoteStandby(world);
    world.sites.standby.rows = world.sites.standby.rows?.slice(0, -3) ?? null;
  };
  const switched = await run("switchover", { script: insteadOf("switchover", 2, instead) });
  expect([switched.outcome, listEvents(switched, "site.lost")]).toMatchObject([
    "failed",
    [{ site: "primary", lost: 3 }],
  ]);
});

test("rows that an archive delivers during the promotion make the loss inconclusive", async () => {
  const instead = (world: World) => {
    world.sites.standby.rows = world.sites.primary.rows;
    promoteStandby(world);
  };
  const switched = await run("failover", { script: insteadOf("failover", 2, instead) });
  expect(switched).toMatchObject({ outcome: "inconclusive", summary: saying("WAL archive") });
});

test.each([
  ["failover", "30s", "inconclusive", "for Firedrill to fence"],
  ["failover", "100ms", "failed", "limit 100 ms"],
  ["failover", "2m", "passed", 'Fencing "primary" took 5'],
  ["switchover", "30s", "failed", 'Fencing "primary" took 5'],
] as const)("a %s with a slow fence and an RTO of %s is %s", async (how, rto, outcome, text) => {
  const onEvent = at(how === "failover" ? "step.injected s2" : "step.injected s1", ({ world }) => {
    world.sites.primary.isFenced = false;
    world.clock.after(52_000, () => (world.sites.primary.isFenced = true));
  });
  const switched = await run(how, { onEvent, set: { by: "firedrill", limit: "5m", rto } });
  expect(switched).toMatchObject({ outcome, summary: saying(text) });
});

test.each(["switchover", "failover"] as const)(
  "a %s is not back to normal while kept connections fail",
  async (how) => {
    const switched = await run(how, {
      before: ({ world }) => void (world.sites.keptAt = "primary"),
    });
    expect([switched.outcome, recordOf(switched).steps[0]?.recoveries.at(-1)]).toMatchObject([
      "passed",
      { kind: "normalRestored", measured: null, why: saying("still down") },
    ]);
    expect(switched.summary).toContain("a client that never reconnects");
  },
);

test("both charts end the cut together, and the fence and the clone have their own phases", async () => {
  const record = recordOf(await run("failover"));
  const phases = runPhases(record);
  const labelOf = (step: number) =>
    messageText(
      phases.findLast(({ fromMs }) => fromMs <= (record.steps[step]?.startedAtMs ?? 0))?.label ??
        "",
    );
  expect([labelOf(1), labelOf(3)]).toEqual(["fencing", "runbook"]);
  expect(faultBands(record)[0]?.toMs).toBe(record.sites?.cuts[0]?.toMs);
});

test("rows written after the cut are counted apart", async () => {
  let stranded = 0;
  const onEvent = at("step.finished s2", ({ world: { sites } }) => {
    stranded = (sites.primary.rows?.length ?? 0) - (sites.standby.rows?.length ?? 0);
  });
  const { sites } = recordOf(await run("failover", { onEvent }));
  expect(sites?.switches[0]?.rows).toMatchObject({ lost: 0, afterCut: stranded });
});

test("a run that stops for want of a standby counts that time", async () => {
  const stopped = await run("failover", {
    before: ({ world }) => void (world.sites.standby.follows = false),
  });
  expect(recordOf(stopped).sites?.noStandbyMs).toBeGreaterThan(20_000);
});

test("the fence's time runs until the team may begin, without the playbook's holds", async () => {
  const record = recordOf(
    await run("failover", {
      edit: (playbook) => ({
        ...playbook,
        method: playbook.method.map((step, index) =>
          index === 0 ? { ...step, holdMs: 20_000 } : step,
        ),
      }),
    }),
  );
  const [cut, , runbook] = record.steps;
  expect(record.sites?.switches[0]?.fenceMs).toBeCloseTo(
    (runbook?.startedAtMs ?? 0) - (cut?.faultAtMs ?? 0) - 20_000,
    0,
  );
});

test("a blip during the clone doesn't credit the clone with the recovery", async () => {
  const instead = ({ sites, clock }: World) => {
    sites.customersAt = "primary";
    clock.after(600, () => (sites.customersAt = "standby"));
  };
  const credit = async (scenario: Scenario) =>
    (await run("failover", scenario)).summary.match(/runbook began [\d.]+/)?.[0];
  expect(await credit({ script: insteadOf("rejoin", 1, instead) })).toBe((await credit({})) ?? "");
});
