// Tests of losses that include the first test write.
import { expect, test } from "vitest";
import { objective } from "../../test/support/judged-run.ts";
import { mentions } from "../../test/support/message-values.ts";
import { printedRun } from "../../test/support/printed-run.ts";
import { some } from "../../test/support/run-facts.ts";
import { crashRun, intent, RPO_0, row, SENTINEL_OK } from "../../test/support/synthetic-run.ts";
import type { DataLedgerCheck } from "../core/data/data-ledger.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { Op } from "../core/operations/index.ts";
import type { RunRecord } from "../core/records/record.ts";
import type { BackupDate } from "../core/target/target.ts";
import { judgeRpo, NO_SENTINEL } from "./rpo.ts";

const STARTED_MS = Date.parse("2026-01-01T00:00:00Z");
const INTACT = { head: "h".repeat(64), problem: null };
const MINUTE = { kind: "rpo-time", limitMs: 60_000 } as const;
const ALL_LOST = {
  ...SENTINEL_OK,
  lost: 200,
  lostMs: 10_000,
  lostFromMs: 50,
  lostExamples: [1, 2, 3],
};
const RESTORE: Op = {
  op: "data.restore",
  member: "m1",
  members: ["m1"],
  snapshot: "/b.db",
  token: "t",
  bumpRevision: 0,
  markCompacted: false,
};

function backupDate(by: BackupDate["by"], beforeRunMs: number): { readonly dated: BackupDate } {
  return { dated: { by, at: new Date(STARTED_MS - beforeRunMs).toISOString() } };
}

/** The fault comes 10 s into the run. */
function restore(
  promise: ObjectiveSpec["promise"],
  date: { readonly dated?: BackupDate },
): RunRecord {
  const state = { source: { file: "/b.db", ...date } };
  const events = crashRun({
    started: { objectives: [{ ...RPO_0, promise }] },
    data: { ...ALL_LOST, firstLost: true },
    more: [
      [
        9996,
        {
          type: "step.intent",
          data: intent("s1", "Restore", {
            drill: "etcd-snapshot-restore",
            state,
            recovers: [RESTORE],
          }),
        },
      ],
      [12_000, { type: "step.recovered", data: { step: "s1", startedAtMs: 11_000 } }],
    ],
  });
  return printedRun(events, INTACT);
}

test.each([
  [
    "old by its leases",
    MINUTE,
    backupDate("content", 230_000),
    "missed",
    mentions("4 min", "lost", "age"),
  ],
  [
    "recent by its leases",
    MINUTE,
    backupDate("content", 20_000),
    "met",
    mentions("30 s", "lost", "age"),
  ],
  [
    "within a lease's lag of the limit",
    MINUTE,
    backupDate("content", 55_000),
    "inconclusive",
    mentions("between", "54 s"),
  ],
  [
    "dated after a write that it lacks",
    MINUTE,
    backupDate("content", -5000),
    "inconclusive",
    mentions("real loss may be larger"),
  ],
  ["an old file", MINUTE, backupDate("file", 230_000), "missed", mentions("At least", "4 min")],
  [
    "a new file, which may be a copy",
    MINUTE,
    backupDate("file", 1000),
    "inconclusive",
    mentions("real loss may be larger"),
  ],
  [
    "undated, with a lower bound that misses",
    { ...MINUTE, limitMs: 5000 },
    {},
    "missed",
    mentions("At least", "9.95 s"),
  ],
  [
    "counted, within the limit",
    { kind: "rpo-writes", limit: 200 },
    backupDate("content", 1000),
    "inconclusive",
    mentions("At least", "200 writes"),
  ],
  [
    "counted, over the limit",
    { kind: "rpo-writes", limit: 199 },
    {},
    "missed",
    mentions("At least", "200 writes"),
  ],
] as const)("RPO verdict for a backup that is %s", (_name, threshold, date, verdict, because) => {
  expect(restore(threshold, date).objectives).toMatchObject([{ verdict, because }]);
});

function withDataLedger(lost: string): RunRecord {
  const data: DataLedgerCheck = {
    probe: "rows",
    everyMs: 100,
    replication: null,
    complete: true,
    problem: null,
    acked: 90,
    failed: 1,
    indeterminate: 0,
    landed: 0,
    lost: 10,
    lostMs: 1000,
    doubled: 0,
    reordered: 0,
    stale: 0,
    numbers: { acked: "2-91", lost, doubled: "", reordered: "" },
  };
  const events = crashRun({
    started: { objectives: [{ ...RPO_0, promise: MINUTE, probes: ["rows"] }] },
    rows: [{ row: row({ probe: "rows", type: "command-ledger" }), behave: () => 2 }],
    more: [[40_400, { type: "ledger.checked", data }]],
  });
  return printedRun(events, INTACT);
}

test("a ledger that lost its first row can't meet a limit", () => {
  expect(["2-11", "21-30"].map((lost) => withDataLedger(lost).outcome)).toEqual([
    "inconclusive",
    "passed",
  ]);
});

const rows = (lost: number, more: Partial<DataLedgerCheck> = {}) =>
  some<DataLedgerCheck>({
    probe: "db",
    replication: null,
    complete: true,
    acked: 90,
    everyMs: 100,
    lost,
    lostMs: 1000,
    lostFromMs: 0,
    numbers: { acked: "1-90", lost: "50" },
    ...more,
  } as object);

test.each<[number, string, string]>([
  [1100, "met", "1 s"],
  [1099, "inconclusive", "1 s ± 100 ms"],
  [900, "inconclusive", "1 s ± 100 ms"],
  [899, "missed", "1 s"],
])("rows lost over 1 s, against %i ms, are %s and shown as %s", (limitMs, verdict, measured) => {
  const promise = { kind: "rpo-time", limitMs } as const;
  const sentinel = { ...NO_SENTINEL, proofs: [{ fromMs: 0, toMs: 9000 }] };
  expect(judgeRpo(objective(promise), promise, sentinel, new Map([["db", rows(5)]]))).toMatchObject(
    {
      verdict,
      measured,
      resolution: 100,
    },
  );
});

test.each<[(DataLedgerCheck | null)[], string, number | null]>([
  [[rows(1), rows(3), rows(2)], "met", 3],
  [[rows(3), null, rows(2)], "inconclusive", null],
  [[null, rows(4), rows(5), rows(1)], "missed", 5],
])(
  "the worst verdict of all stores counts, and then the largest loss (%#)",
  (checks, verdict, measuredValue) => {
    const promise = { kind: "rpo-writes", limit: 3 } as const;
    const sentinel = { ...NO_SENTINEL, check: SENTINEL_OK, everyMs: 50 };
    const ledgers = new Map(checks.map((check, index) => [`db${index}`, check]));
    expect(judgeRpo(objective(promise), promise, sentinel, ledgers)).toMatchObject({
      verdict,
      measuredValue,
    });
  },
);
