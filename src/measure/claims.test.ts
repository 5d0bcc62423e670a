// A report claims no more than was measured.
import { expect, test } from "vitest";
import { mentions, reports } from "../../test/support/message-values.ts";
import { printedRun } from "../../test/support/printed-run.ts";
import {
  type CrashOptions,
  crashRun,
  down,
  FAILED,
  heldRequests,
  intent,
  RPO_0,
  RTO_5S,
  row,
  SENTINEL_OK,
} from "../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { Op } from "../core/operations/index.ts";
import type { Plan } from "../core/plan.ts";
import { requestsNeeded } from "./availability.ts";

type More = NonNullable<CrashOptions["more"]>;
const fold = (options: CrashOptions) => printedRun(crashRun(options), { head: "", problem: null });
const rto = (limitMs: number): ObjectiveSpec => ({
  ...RTO_5S,
  promise: { kind: "rto", limitMs, of: "serviceRestored" },
});
const share = (atLeast: number): ObjectiveSpec => ({
  ...RTO_5S,
  promise: { kind: "availability", atLeast },
});

test("an availability objective needs enough requests to tolerate one failure", () => {
  expect([0.9, 0.95, 0.97, 0.99, 0.9999, 1].map(requestsNeeded)).toEqual([
    10, 20, 34, 100, 10_000, 1,
  ]);
});

test("too few requests are inconclusive; a stored run keeps its outcome and gets a caveat", () => {
  const rows = [{ row: row({ everyMs: 1000 }), behave: () => 2 }];
  const why = ["etcd-write", "30", "99 %", "at least 100"];
  expect(fold({ rows, started: { objectives: [share(0.99)] } }).verdict).toEqual(
    mentions("Inconclusive", ...why),
  );
  expect(fold({ rows, started: { objectives: [share(0.95)] } }).outcome).toBe("passed");
});

function twoFaults(breaks: readonly Op[], firstLimitMs: number): CrashOptions {
  const target = {
    type: "local",
    fingerprint: "",
    throwAway: true,
    members: [{ name: "m2", id: null }],
  };
  const plan: Plan = {
    playbook: { name: "p", sha256: "" },
    parameters: {},
    target,
    seed: 1,
    steps: [],
  };
  const loss: ObjectiveSpec = { ...RPO_0, promise: { kind: "rpo-time", limitMs: 30_000 } };
  return {
    started: {
      objectives: [
        { ...rto(firstLimitMs), step: "s1" },
        { ...rto(60_000), id: "restored", step: "Second" },
        loss,
      ],
    },
    behave: (dueMs) =>
      (dueMs < 20_000 ? heldRequests(10_000, 12_000) : heldRequests(28_000, 31_000))(dueMs),
    data: { ...SENTINEL_OK, lost: 47, lostMs: 1890 },
    more: [
      [2, { type: "plan.resolved", data: { plan, digest: "" } }],
      [27_990, { type: "step.intent", data: intent("s2", "Second", { breaks, undo: [] }) }],
      [28_000, { type: "step.injected", data: { step: "s2", faultAtMs: 28_000 } }],
      [
        28_100,
        {
          type: "effect.checked",
          data: { step: "s2", proved: true, because: "", before: 1, after: 2 },
        },
      ],
    ],
  };
}

test("data loss is attributed to the fault that caused it, or else to all faults", () => {
  const destroy: Op = { op: "data.setAside", member: "m2", tag: "fd-abc123-2" };
  const { verdict, objectives } = fold(twoFaults([destroy], 5000));
  expect(verdict).toEqual(
    mentions("Passed", "3 s", "destroyed", "lost", "separate fault", "m2", "killed"),
  );
  expect(objectives.map(({ fault }) => fault)).toEqual([
    reports("m2", "killed"),
    reports("all etcd data", "destroyed"),
    reports("all etcd data", "destroyed"),
  ]);
  expect(fold(twoFaults([destroy], 500)).verdict).toEqual(
    mentions("killed", "500 ms", "destroyed", "1.89 s"),
  );
  expect(fold(twoFaults([{ op: "member.pause", member: "m2" }], 5000)).verdict).toEqual(
    mentions("2 faults", "1.89 s"),
  );
});

test.each([
  { of: "etcd", next: "m1", outageMs: 6500, cause: "election timeout is 5 s" },
  {
    of: "scheduler",
    next: "m1",
    outageMs: 11_000,
    cause: "standby scheduler waits 10 s",
    type: "pod-schedulable",
  },
  { of: "scheduler", next: "m1", outageMs: 11_000, cause: null },
  { of: "etcd", next: "m1", outageMs: 6500, cause: null, atMs: 10_200 },
  { of: "etcd", next: "m2", outageMs: 6500, cause: null },
  { of: "etcd", next: "m1", outageMs: 2000, cause: null },
  { of: "etcd", next: "m1", outageMs: 18_000, cause: null },
])(
  "$of leadership moves to $next after $outageMs ms: likely cause $cause",
  ({ of, next, outageMs, cause, type = "etcd-write", atMs = 17_000 }) => {
    const constants = {
      "etcd election timeout": "5000 ms (each member waits 1 to 2 times that)",
      "scheduler lease duration": "10 s",
    };
    const more: More = [
      [2, { type: "target.facts", data: { versions: {}, sources: {}, limits: [], constants } }],
      [9000, { type: "leader.seen", data: { of, holder: "m2", term: 1, atMs: 9000 } }],
      [atMs, { type: "leader.seen", data: { of, holder: next, term: 2, atMs } }],
    ];
    const { reasons } = fold({
      started: { objectives: [rto(1000)] },
      rows: [{ row: row({ type }), behave: down(10_000, 10_000 + outageMs) }],
      more,
    });
    expect(reasons.filter((reason) => reason.startsWith("Likely cause"))).toEqual(
      cause === null ? [] : [expect.stringContaining(cause)],
    );
  },
);

test("requests that were held through an outage are not drawn as served", () => {
  expect(
    fold({ behave: heldRequests(10_000, 12_000, 1000) }).probes[0]?.strip.map(({ state }) => state),
  ).toEqual(["ok", "failed", "late", "ok"]);
  expect(fold({ behave: () => 100 }).probes[0]?.strip.map(({ state }) => state)).toEqual(["ok"]);
});

test("a probe that never worked is in the headline", () => {
  const rows = [
    { row: row(), behave: () => 2 },
    { row: row({ row: 1, probe: "shop", type: "http" }), behave: () => FAILED },
  ];
  expect(fold({ rows }).verdict).toContain('Inconclusive: probe "shop" never succeeded');
});

test("a recovery that only the probes saw is reported", () => {
  const rows = [
    { row: row({ probe: "voters", type: "etcd-redundancy" }), behave: down(10_000, 26_000) },
  ];
  const more: More = [
    [
      39_000,
      {
        type: "observed",
        data: {
          what: "redundancyLost",
          ok: false,
          detail: "m2 is down",
          resolutionMs: 200,
          atMs: 39_000,
        },
      },
    ],
  ];
  expect(fold({ rows, more }).reasons.join()).toEqual(mentions("every etcd member", "16 s", "but"));
  expect(fold({ rows }).reasons.join()).not.toContain("reached every");
});

test.each([
  [20_000, "passed"],
  [35_000, "inconclusive"],
])("a probe without a limit that is unsampled from 10 s to %d ms: %s", (untilMs, outcome) => {
  const behave = (dueMs: number) =>
    dueMs >= 10_000 && dueMs < untilMs ? ({ code: "notSampled" } as const) : 2;
  const rows = [
    { row: row(), behave: () => 2 },
    { row: row({ row: 1, probe: "shop", type: "http" }), behave },
  ];
  const accept = [{ probe: "shop", reason: "only its samples count here" }];
  expect(fold({ rows, started: { accept } }).outcome).toBe(outcome);
});
