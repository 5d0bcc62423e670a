import { expect, test } from "vitest";
import { act, at, objective, otherFault, rto } from "../../../../test/support/judged-run.ts";
import { printedRun } from "../../../../test/support/printed-run.ts";
import {
  runbookRecord as fold,
  NET_FIRED,
  type RunbookOptions,
  runbookRun,
} from "../../../../test/support/runbook-run.ts";
import {
  crashRun,
  down,
  RPO_0,
  SENTINEL_OK,
  type Timed,
} from "../../../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../../../core/objective.ts";
import { judge } from "../../../measure/fold/fold.ts";
import type { RunbookStarted } from "../core/records/runbook.ts";

const INTACT = { head: "h".repeat(64), problem: null };

test.each<[string, RunbookOptions, string, RegExp]>([
  [
    "repaired",
    {},
    "passed",
    /^Passed: runbook docs\/restore.md repaired.*during step 2 \("Start etcd"\), 8 s/,
  ],
  [
    "deviations",
    { answers: { 2: { answer: "skipped" }, 3: { answer: "other" } } },
    "passed",
    /2 deviations.*after step 1/,
  ],
  [
    "prose that Firedrill skips",
    { runbook: { by: "firedrill" }, answers: { 1: { answer: "skipped" } } },
    "passed",
    /^Passed: runbook/,
  ],
  ["no outage", { behave: () => 2 }, "passed", /healthy during step 3/],
  [
    "an election before the first step",
    { behave: down(10_000, 11_500) },
    "passed",
    /healthy during step 3/,
  ],
  [
    "the net",
    NET_FIRED,
    "failed",
    /^Failed: runbook docs\/restore.md:22 failed: m2 is still down. The safety net fired[^.]*\.$/,
  ],
  [
    "a missed objective too",
    { ...NET_FIRED, behave: down(10_000, 99_000), untilMs: 80_000 },
    "failed",
    /^Failed: runbook.*not recovered/,
  ],
  [
    "a loss within its limit",
    {
      ...NET_FIRED,
      data: { ...SENTINEL_OK, lost: 3 },
      started: { objectives: [{ ...RPO_0, promise: { kind: "rpo-writes", limit: 9 } }] },
    },
    "failed",
    /lost.*limit of 9/,
  ],
  ["a failure without the net", { ended: { result: "failed" } }, "failed", /did not fire/],
  [
    "killed afterwards",
    {
      ...NET_FIRED,
      more: [[24_500, { type: "recover.started", data: { by: "bo", reason: "died" } }]],
    },
    "failed",
    /^Failed: runbook docs\/restore.md:22/,
  ],
  [
    "killed and still broken",
    { ...NET_FIRED, seal: false, undoVerified: null },
    "failed",
    /^Still broken.*restore.md:22/,
  ],
  [
    "stopped afterwards",
    { ...NET_FIRED, more: [[27_000, { type: "aborted", data: { by: "stop", reason: "bo" } }]] },
    "aborted",
    /stopped.*restore.md:22/,
  ],
  [
    "untested",
    { ended: { result: "untested" } },
    "inconclusive",
    /^Inconclusive: runbook \S+ was not tested/,
  ],
  ["no end", { ended: null }, "inconclusive", /did not finish.*step 3/],
])("verdict: %s", (_name, options, outcome, headline) => {
  expect(fold(options).verdict).toMatch(headline);
  expect([fold(options).outcome, judge(runbookRun(options)).outcome]).toEqual([outcome, outcome]);
});

test("a runbook's step without any of its events never passes", () => {
  expect(judge(runbookRun().filter(({ type }) => !type.startsWith("runbook."))).outcome).toBe(
    "inconclusive",
  );
});

test("only what recovered before the undo took over meets an objective", () => {
  const verdicts = (options: RunbookOptions) =>
    fold(options).objectives.map(({ verdict }) => verdict);
  expect(verdicts(NET_FIRED)).toEqual(["inconclusive", "inconclusive"]);
  expect(verdicts({ ...NET_FIRED, ended: null })).toEqual(["inconclusive", "inconclusive"]);
  expect(verdicts({ ...NET_FIRED, behave: down(10_000, 18_000) })).toEqual(["met", "inconclusive"]);
  expect(fold(NET_FIRED).runbooks).toMatchObject([{ returned: null, repairMs: null }]);
});

test("noticing counts from the fault, and the repair is the runbook's", () => {
  const { runbooks, steps } = fold();
  expect(runbooks?.[0]?.stages.map(({ tookMs }) => tookMs)).toEqual([3000, 1000, 2000, 3000, 4000]);
  expect(runbooks?.[0]?.repairMs).toBe(7000);
  expect(steps[0]).toMatchObject({ repairStartedAtMs: 14_000, repairedAtMs: 21_000 });
});

test("other runs gain no fields", () => {
  expect(JSON.stringify(printedRun(crashRun(), INTACT))).not.toMatch(/runbook|remarks/);
});

const FEW_FAILURES = objective({ kind: "failed-requests", limit: 1000 });
const REDUNDANT = objective({ kind: "rto", of: "redundancyRestored", limitMs: 60_000 });
const EARLY = { ...NET_FIRED, behave: down(10_000, 18_000) };
const UNDO_AT_17 = act(17_000, { op: "member.start", member: "m2" }, { phase: "undo" });

// The net fires at 24 s, and the undo starts at 25 s.
test.each<[string, ObjectiveSpec, RunbookOptions, string]>([
  ["an outage that the net ended", FEW_FAILURES, NET_FIRED, "inconclusive"],
  ["an outage that ended before the net", FEW_FAILURES, EARLY, "met"],
  ["no outage", rto(60_000), { ...NET_FIRED, behave: () => 2 }, "met"],
  [
    "an outage that never ended",
    FEW_FAILURES,
    { ...NET_FIRED, behave: down(30_000, 99_000) },
    "inconclusive",
  ],
  ["a miss", rto(1000), NET_FIRED, "missed"],
  ["redundancy that the net restored", REDUNDANT, EARLY, "inconclusive"],
  ["redundancy without the net", REDUNDANT, {}, "met"],
  [
    "requests that count from an earlier fault",
    FEW_FAILURES,
    { ...NET_FIRED, more: otherFault(1000) },
    "inconclusive",
  ],
  [
    "requests of the earlier fault alone",
    objective({ kind: "availability", atLeast: 0.9 }, { step: "Other" }),
    { ...NET_FIRED, more: otherFault(1000) },
    "met",
  ],
  [
    "the RTO of the earlier fault",
    rto(60_000, { step: "Other" }),
    { ...NET_FIRED, more: otherFault(1000) },
    "met",
  ],
  [
    "a stop after the repair",
    rto(60_000, { step: "s1" }),
    { ended: null, more: otherFault(1000) },
    "met",
  ],
  [
    "a stop whose undo came first",
    rto(60_000),
    { ended: null, more: [UNDO_AT_17] },
    "inconclusive",
  ],
  [
    "a death after which the timer came first",
    rto(60_000),
    { ended: null, runbook: { netAtMs: 18_002 } },
    "inconclusive",
  ],
])("credit for %s", (_name, spec, options, verdict) => {
  expect(fold({ ...options, started: { objectives: [spec] } }).objectives).toMatchObject([
    { verdict },
  ]);
});

test("a failed runbook fails the run even if a timer lapsed", () => {
  expect(fold({ ...NET_FIRED, more: [at(25_000, "deadman.lapsed", { step: "s1" })] }).outcome).toBe(
    "failed",
  );
});

test("only health that lasts until the end dates the repair", () => {
  const health = (atMs: number, isHealthy: boolean) =>
    at(atMs, "runbook.health", { step: "s2", isServing: true, isHealthy, because: "" });
  const repairMs = (options: RunbookOptions) => fold(options).runbooks?.[0]?.repairMs;
  expect(repairMs({ more: [health(15_000, true), health(16_000, false)] })).toBe(7000);
  expect(repairMs({ more: [health(22_000, false)] })).toBeNull();
  expect(repairMs({ more: [health(12_000, true)] })).toBeNull();
  expect(repairMs({ ...NET_FIRED, more: [health(22_000, true)] })).toBeNull();
});

test("blocks belong to their stage, and an unanswered stage has no time", () => {
  const block = { line: 12, on: "m2", tookMs: 5, exitCode: 0 };
  const more = [
    at(23_500, "runbook.asked", { step: "s2", stage: 4 }),
    at(23_600, "runbook.ran", { step: "s2", stage: 4, ...block }),
  ];
  const [runbook] = fold({ ended: null, more: [...more, ...otherFault(1000)] }).runbooks ?? [];
  expect(runbook).toMatchObject({
    netFired: false,
    faultAtMs: 10_000,
    endedAtMs: null,
    returned: { stage: 2 },
  });
  expect(runbook?.stages.slice(-2)).toMatchObject([
    { blocks: [] },
    { tookMs: null, blocks: [block] },
  ]);
});

test("an untested runbook gets no credit for the service's return", () => {
  expect(fold({ ended: { result: "untested" } }).runbooks).toMatchObject([
    { returned: null, endedAtMs: 24_000 },
  ]);
});

test("one runbook's result doesn't count for another that never ran", () => {
  const second = at(30_000, "step.started", {
    step: "s3",
    name: "Second",
    kind: "runbook",
    drill: null,
  });
  expect(fold({ more: [second] }).outcome).toBe("inconclusive");
});

test.each<[RunbookOptions, string]>([
  [{ ended: null }, "did not finish"],
  [{ ended: { result: "untested" } }, "was not tested"],
])(
  "a runbook without a result is inconclusive by itself, and is named beside a failure: %j",
  (options, why) => {
    expect(fold({ ...options, started: { objectives: [] } }).outcome).toBe("inconclusive");
    expect(fold({ ...options, started: { objectives: [rto(1)] } }).verdict).toContain(why);
  },
);

test.each([
  [0, null],
  [3, 3],
])("after the net, %i lost writes are reported as %s, and meet no limit", (lost, measuredValue) => {
  const objectives = [objective({ kind: "rpo-writes", limit: 9 }), rto(60_000)];
  expect(
    fold({ ...NET_FIRED, data: { ...SENTINEL_OK, lost }, started: { objectives } }).objectives,
  ).toMatchObject([
    { verdict: "inconclusive", measuredValue },
    { verdict: "inconclusive", measuredValue: null },
  ]);
});

test.each([
  ["the net", []],
  ["a lapsed timer", [at(25_000, "deadman.lapsed", { step: "s1" })]],
])("an objective that %s voids still names its fault", (_name, more) => {
  const [result] = fold({ ...NET_FIRED, more: [...more, ...otherFault(33_000)] }).objectives;
  expect(result).toMatchObject({ verdict: "inconclusive", fault: expect.stringContaining("m2") });
});

test("the net doesn't void an alarm that came before it", () => {
  const objectives = [objective({ kind: "detection", limitMs: 5000, of: "firing", alert: "Down" })];
  const more = [
    at(12_000, "alarm.seen", { alert: "Down", stage: "firing", atMs: 12_000, resolutionMs: 100 }),
  ];
  expect(fold({ ...NET_FIRED, more, started: { objectives } }).objectives).toMatchObject([
    { verdict: "met" },
  ]);
});

test("a second runbook that fails before its first step fails the run", () => {
  const first = runbookRun().find((event) => event.type === "runbook.started")
    ?.data as RunbookStarted;
  const more = [
    at(30_000, "runbook.started", { ...first, step: "s3", faults: [] }),
    at(30_500, "runbook.health", { step: "s3", isServing: true, isHealthy: true, because: "" }),
    at(31_000, "runbook.ended", {
      step: "s3",
      result: "failed",
      netFired: false,
      at: null,
      because: "",
    }),
  ];
  expect(fold({ more })).toMatchObject({
    outcome: "failed",
    runbooks: [
      { returned: { what: "service" } },
      { faultAtMs: 30_000, repairMs: null, returned: null },
    ],
  });
});

const foldRunbook = (options: RunbookOptions) => fold(options).runbooks?.[0];
const about = (type: string, atMs: number, data: object) =>
  [atMs, { type: `runbook.${type}`, data: { step: "s2", ...data } }] as unknown as Timed;

test("a record has no weak spots, amendments or first answers unless there were some", () => {
  const plain = foldRunbook({});
  expect(Object.keys({ ...plain, ...plain?.stages[2] })).not.toEqual(
    expect.arrayContaining([expect.stringMatching(/^(weakSpots|amendments|first)$/)]),
  );
});

test("a weak spot that recover finds again is listed once", () => {
  const more = ["a", "b", "a"].map((what, index) => about("fragile", 25_000 + index, { what }));
  expect(foldRunbook({ more })?.weakSpots).toEqual([{ what: "a" }, { what: "b" }]);
});

test("the last correction counts, and the first answer and each amendment are kept", () => {
  const corrections = ["other", "other", "skipped"].map((answer) => ({
    stage: 1,
    answer,
    by: "bo",
  }));
  const more = corrections.map((data, index) => about("corrected", 25_000 + index, data));
  const runbook = foldRunbook({ more });
  expect(runbook?.stages[2]).toMatchObject({
    answer: "skipped",
    first: { answer: "done" },
    tookMs: 2000,
  });
  expect(runbook?.amendments).toMatchObject(more.map(([atMs, event]) => ({ ...event, atMs })));
});

test.each([
  [14_000, 0, { what: "health", stage: 1 }],
  [19_000, 5000, { what: "health", stage: 3 }],
  [13_999, null, null],
])("health at %i ms belongs to the step that had begun", (atMs, repairMs, returned) => {
  const more = [about("health", atMs, { isServing: true, isHealthy: true, because: "checked" })];
  expect(foldRunbook({ behave: () => 2, more })).toMatchObject({ repairMs, returned });
});

test("a runbook that people found insufficient has no repair time", () => {
  const more = [
    about("asked", 13_999, { stage: 1, wasHealthy: false }),
    about("assessed", 25_000, { stage: null, answer: "no", by: "bo" }),
  ];
  expect(foldRunbook({ rows: [], more })).toMatchObject({
    result: "failed",
    repairMs: null,
    returned: null,
  });
});

const health = (atMs: number, isHealthy: boolean) => about("health", atMs, { isHealthy });

test.each<[string, RunbookOptions, number | null, object | null]>([
  [
    "again at its end",
    { more: [health(22_000, false), health(24_000, true)] },
    10_000,
    { stage: 3 },
  ],
  ["only after its end", { more: [health(22_000, false), health(24_001, true)] }, 10_001, null],
  ["only for a while", { more: [health(22_000, false)] }, null, null],
  ["although the net fired", { ...NET_FIRED, more: [health(22_000, true)] }, null, null],
])("the repair time of a cluster that was healthy %s", (_name, options, repairMs, returned) => {
  expect(foldRunbook({ rows: [], ...options })).toMatchObject({ repairMs, returned });
});
