import { expect, test } from "vitest";
import { at, objective } from "../../../test/support/judged-run.ts";
import {
  all,
  type Behaviour,
  type CrashOptions,
  CURRENT_RULES,
  crashRun,
  down,
  FAILED,
  intent,
  RPO_0,
  RTO_5S,
  row,
  SENTINEL_OK,
} from "../../../test/support/synthetic-run.ts";
import { seededRandom } from "../../util/random.ts";
import { type Checked, runCheckers } from "../checkers/checker.ts";
import { foldRun } from "../fold/fold.ts";
import { printRecord } from "../fold/print-record.ts";

const UP: Behaviour = () => 2;
const RULES = { ...CURRENT_RULES, recoverWithinMs: 10_000 };
const RTO_30S = {
  ...RTO_5S,
  promise: { kind: "rto", limitMs: 30_000, of: "serviceRestored" },
} as const;

/** The fault is one to survive, and lasts from 10 s to 25 s. Only `writes` has an objective. */
function fold(
  writes: Behaviour,
  page: Behaviour,
  { started, more = [], ...options }: CrashOptions = {},
) {
  const events = crashRun({
    rows: [
      { row: row({ everyMs: 100 }), behave: writes },
      { row: row({ row: 1, probe: "page", type: "http", everyMs: 100 }), behave: page },
    ],
    started: { rules: RULES, ...started },
    more: [
      [9996, { type: "step.intent", data: intent("s1", "Kill the leader", { goal: "survive" }) }],
      ...more,
    ],
    ...options,
  });
  return printRecord(foldRun(events, { head: "", problem: null }));
}

const everyThird =
  (fromMs: number, toMs: number): Behaviour =>
  (dueMs) =>
    dueMs >= fromMs && dueMs < toMs && dueMs % 300 === 0 ? FAILED : 2;

test.each([
  ["stays down", down(10_000, Infinity), "failed"],
  ["goes on failing in part", everyThird(10_000, Infinity), "failed"],
  ["comes back", down(10_000, 14_000), "inconclusive"],
  ["fails once", down(12_000, 12_100), "inconclusive"],
  ["fails its last request", down(39_900, Infinity), "inconclusive"],
])("an unjudged page that %s", (_what, page, outcome) => {
  expect(fold(UP, page).outcome).toBe(outcome);
});

test("a page that stays down is not back to normal, and only an unlimited acceptance covers it", () => {
  const accepting = (more: object) =>
    fold(UP, down(10_000, Infinity), {
      started: { accept: [{ probe: "page", reason: "r", ...more }] },
    });
  const entries = [{}, { upToMs: 60_000 }, { step: "Another" }, { probe: "other" }];
  expect(entries.map((each) => accepting(each).outcome)).toEqual([
    "passed",
    "failed",
    "failed",
    "failed",
  ]);
  expect(accepting({}).steps[0]?.recoveries.at(-1)).toMatchObject({
    kind: "normalRestored",
    measured: null,
  });
});

test.each([
  ["before the undo", down(10_000, 24_500), "system", "met"],
  ["with the undo", down(10_000, 25_200), "undo", "inconclusive"],
  ["from partial failures at the undo", everyThird(10_000, 24_200), "undo", "inconclusive"],
  ["from partial failures long before it", everyThird(10_000, 20_000), "system", "met"],
  [
    "early, and again after the undo disturbs them",
    all(down(10_000, 11_000), down(25_000, 26_000)),
    "system",
    "met",
  ],
])("writes that recover %s", (_when, writes, recoveredBy, verdict) => {
  expect(fold(writes, UP, { started: { objectives: [RTO_30S] } }).objectives).toMatchObject([
    { recoveredBy, verdict },
  ]);
});

test.each([
  [12_000, /^Service recovered/],
  [25_000, /^"kept" recovered/],
])("the API is back only if new connections work too (failing until %i ms)", (untilMs, words) => {
  const rows = [
    { row: row({ probe: "kept", type: "api-read" }), behave: down(10_000, 12_000) },
    { row: row({ row: 1, probe: "new", type: "api-read" }), behave: everyThird(10_000, untilMs) },
  ];
  expect(
    fold(UP, UP, { rows, started: { objectives: [{ ...RTO_30S, probes: ["kept"] }] } })
      .objectives[0]?.because,
  ).toMatch(words);
});

test("short outages that add up to more than the RTO are not judged by it", () => {
  const { harms } = fold(all(down(10_000, 13_000), down(19_000, 22_000)), UP);
  expect(harms).toMatchObject([{ kind: "outage", status: "not-judged" }]);
});

test("a database's RPO doesn't cover etcd's lost writes", () => {
  const rows = [{ row: row({ probe: "db", type: "postgres-ledger" }), behave: UP }];
  const settle = (started: object) =>
    fold(UP, UP, {
      rows,
      data: { ...SENTINEL_OK, lost: 400 },
      started: { objectives: [{ ...RPO_0, probes: ["db"] }], ...started },
    });
  const unjudged = "400 acknowledged writes were lost, and no objective sets a limit.";
  expect(settle({}).reasons).toContainEqual(expect.stringContaining(unjudged));
  expect(settle({ accept: [{ lostWrites: "etcd", reason: "r" }] }).harms).toMatchObject([
    { status: "accepted" },
  ]);
});

test.each([
  [{}, "failed"],
  [{ isExcused: true }, "passed"],
] as const)("a workload that stays down, with %j, has %s", (excuse, outcome) => {
  const found = [{ name: "shop/web", what: "shop/web is still down" }];
  const more = [at(39_000, "down.checked", { found, more: 0, ...excuse })];
  expect(fold(UP, UP, { more }).outcome).toBe(outcome);
});

test.each([
  [10, "judged"],
  [1000, "not-judged"],
])("a limit of %i failed requests leaves an outage until the undo %s", (limit, status) => {
  const objectives = [objective({ kind: "failed-requests", limit }, { probes: ["page"] })];
  const { harms } = fold(UP, down(10_000, 25_500), { started: { objectives } });
  expect(harms?.filter(({ subject }) => subject === "page")).toMatchObject([{ status }]);
});

test("a recovery from an unproved fault is not credited to the system", () => {
  const recovererIf = (proved: boolean) =>
    fold(down(10_000, 11_000), UP, { proved }).objectives[0]?.recoveredBy;
  expect([recovererIf(true), recovererIf(false)]).toEqual(["system", undefined]);
});

test("a checker that throws could not look", () => {
  const broken = () => {
    throw new Error("no such field");
  };
  expect(runCheckers({ broken }, {} as Checked)).toMatchObject([{ verdict: "inconclusive" }]);
});

test("adding harm to a journal never improves its outcome", () => {
  const random = seededRandom(Number(process.env["FIREDRILL_SEED"] ?? 1));
  const pick = <T>(...choices: T[]) => choices[Math.floor(random() * choices.length)] as T;
  const ranks = new Set<number>();
  for (let round = 0; round < 300; round++) {
    const started = {
      objectives: pick(
        [],
        [RTO_5S],
        [RTO_30S, RPO_0],
        [{ ...RTO_5S, probes: [] }],
        [{ ...RTO_30S, probes: [] }],
      ),
    };
    const [writes, page, added]: [Behaviour[], Behaviour[], unknown[]] = [[], [], []];
    let [lost, worst] = [0, 0];
    for (let harms = 0; harms < 5; harms++) {
      const { outcome } = fold(all(...writes), all(...page), {
        started,
        data: { ...SENTINEL_OK, lost },
      });
      const rank = ["passed", "inconclusive", "failed"].indexOf(outcome);
      expect(rank, JSON.stringify([started, added])).toBeGreaterThanOrEqual(worst);
      ranks.add(rank);
      worst = rank;
      const fromMs = 10_000 + 100 * Math.floor(random() * 300);
      const [probe, shape, toMs] = [
        pick(writes, page, null),
        pick(down, everyThird),
        fromMs + pick(100, 1000, 4000, Infinity),
      ];
      if (probe === null) lost += 1;
      else probe.push(shape(fromMs, toMs));
      added.push([probe && (probe === page ? "page" : "writes"), shape.name, fromMs, toMs]);
    }
  }
  expect(ranks.size).toBe(3);
});
