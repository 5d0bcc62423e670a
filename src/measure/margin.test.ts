import { expect, test } from "vitest";
import {
  type Behaviour,
  type CrashOptions,
  crashRun,
  intent,
  NOT_SAMPLED,
} from "../../test/support/synthetic-run.ts";
import type { Op } from "../core/operations/index.ts";
import { renderHtml } from "../report/run/document.ts";
import { foldRun } from "./fold/fold.ts";
import { printRecord } from "./fold/print-record.ts";

type More = NonNullable<CrashOptions["more"]>;
const DOSES = [20, 40, 80];
const slowFrom = (ms: number) => (dueMs: number) => (dueMs >= ms && dueMs < 25_000 ? 150 : 5);

function fold(behave: Behaviour, more: More, percentile = 99) {
  const objectives = [
    {
      id: "fast",
      promise: { kind: "latency", limitMs: 100, percentile } as const,
      probes: ["etcd-write"],
      step: null,
      source: null,
    },
  ];
  return printRecord(
    foldRun(crashRun({ started: { objectives }, behave, more }), { head: "", problem: null }),
  );
}

/** The doses start at 10, 15 and 20 s. */
function rise(atLeast: number, unreached?: number): More {
  return [
    [
      9996,
      {
        type: "step.intent",
        data: intent("s1", "Kill the leader", { rise: { kind: "sync", doses: DOSES, atLeast } }),
      },
    ],
    ...DOSES.map((dose, index): More[number] => {
      const fromMs = 10_500 + 5000 * index;
      const held = {
        step: "s1",
        proved: dose !== unreached,
        because: "not reached",
        dose: { measured: dose + 1, usual: 4 },
      };
      return [
        fromMs + 4000,
        {
          type: "step.held",
          data: { ...held, fromMs, toMs: fromMs + 4000, asked: { dose, raisedAtMs: fromMs - 500 } },
        },
      ];
    }),
  ];
}

test("the headline gives the margin, today's figure and the alarm's dose", () => {
  const alarm = { alert: "SlowFsync", stage: "firing", atMs: 17_000, resolutionMs: 0 } as const;
  const record = fold(slowFrom(20_000), [
    ...rise(40),
    [17_000, { type: "alarm.seen", data: alarm }],
  ]);
  expect(record.verdict).toBe(
    'Passed: "etcd-write" met p99 latency ≤ 100 ms at fault levels up to 40 ms a sync (measured: 41 ms). The objective must be met at 40 ms a sync. The objective was missed at 80 ms a sync (measured: 81 ms): 150 ms. The baseline without the fault is 4 ms a sync. The alarm SlowFsync fired at 40 ms a sync.',
  );
  expect(/id="margin".*?<\/svg>/s.exec(renderHtml(record, {}))?.[0].match(/<circle/g)).toHaveLength(
    3,
  );
});

const ended: More[number] = [
  22_000,
  { type: "fault.ended", data: { step: "s1", atMs: 22_000, because: "restarted" } },
];

test.each<[string, Behaviour, More, string, number | null]>([
  ["breaks at the required dose", slowFrom(20_000), rise(80), "failed", 40],
  ["breaks at the first dose", slowFrom(10_000), rise(20), "failed", null],
  ["never breaks", () => 5, rise(80), "passed", 80],
  ["doesn't reach a required dose", () => 5, rise(80, 40), "inconclusive", 20],
  ["doesn't reach a higher dose", () => 5, rise(20, 40), "passed", 20],
  [
    "has no samples at a required dose",
    (ms) => (ms > 15_000 && ms < 20_000 ? NOT_SAMPLED : 5),
    rise(40),
    "inconclusive",
    20,
  ],
  ["loses its fault", () => 5, [...rise(80), ended], "inconclusive", 40],
])("a rise that %s", (_name, behave, more, outcome, heldUpTo) => {
  expect(fold(behave, more)).toMatchObject({ outcome, objectives: [{ margin: { heldUpTo } }] });
});

const hold = (proved: boolean): More => [
  [
    24_000,
    {
      type: "step.held",
      data: {
        step: "s1",
        proved,
        because: "x",
        dose: { measured: 9, usual: 1 },
        fromMs: 20_000,
        toMs: 24_000,
      },
    },
  ],
];

test("fast requests during the ramp-up don't hide a slow hold", () => {
  expect([[], hold(true)].map((more) => fold(slowFrom(20_000), more, 50).outcome)).toEqual([
    "passed",
    "failed",
  ]);
});

test("a fault that drifted during its hold is not confirmed", () => {
  expect(fold(() => 5, hold(false)).outcome).toBe("inconclusive");
});

const LEASE: Op = { op: "wait.lease", tag: "fd-a-1" };
const RESTARTED: Op = { op: "wait.restarted", tag: "fd-a-1", member: "m2", withinMs: 1000 };

test.each([
  [LEASE, { lease: "kept" }, "passed"],
  [LEASE, { lease: "lost" }, "failed"],
  [LEASE, { lease: "unknown" }, "inconclusive"],
  [RESTARTED, { afterMs: 900 }, "passed"],
  [RESTARTED, { afterMs: null }, "failed"],
])("an operation's finding decides the run: %j, %j", (op, evidence, outcome) => {
  const data = {
    step: "s1",
    phase: "undo",
    index: 0,
    op,
    exact: "",
    startedAtMs: 25_000,
    tookMs: 1,
    ok: true,
    evidence,
  } as const;
  expect(fold(() => 5, [[25_500, { type: "act", data }]]).outcome).toBe(outcome);
});
