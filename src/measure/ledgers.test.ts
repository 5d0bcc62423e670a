import { expect, test } from "vitest";
import {
  ALWAYS_UP,
  at,
  dataLedgerChecked,
  foldCrash,
  objective,
  probeRows,
  rto,
} from "../../test/support/judged-run.ts";
import { saying } from "../../test/support/message-values.ts";
import { type CrashOptions, RPO_0, SENTINEL_OK } from "../../test/support/synthetic-run.ts";
import type { DataLedgerCheck } from "../core/data/data-ledger.ts";
import type { ObjectiveSpec } from "../core/objective.ts";

const rows = probeRows({ "command-ledger rows": ALWAYS_UP, "postgres-ledger other": ALWAYS_UP });
const mayLose = (limit: number, ...probes: string[]) =>
  objective({ kind: "rpo-writes", limit }, { probes });
const UNREAD = { complete: false, problem: "timed out" };

function fold(
  found: Partial<DataLedgerCheck>,
  objectives: readonly ObjectiveSpec[],
  options: CrashOptions = {},
) {
  const more = [dataLedgerChecked({ probe: "other" }), dataLedgerChecked(found)];
  return foldCrash({ rows, started: { objectives }, more, ...options });
}

test.each<[string, Partial<DataLedgerCheck>, ObjectiveSpec[], string, string]>([
  ["all rows are back", {}, [], "passed", "No objective"],
  ["a doubled row", { doubled: 1 }, [], "failed", "more than once when read back: 7"],
  ["a doubled row under a generous RPO", { doubled: 1 }, [mayLose(9)], "failed", "more than once"],
  ["a reordered row", { reordered: 1 }, [], "failed", "appeared out of order: 8"],
  ["a loss without an RPO", { lost: 1 }, [rto(5000)], "inconclusive", "no objective sets a limit"],
  [
    "a loss, and an RPO for another ledger",
    { lost: 1 },
    [mayLose(9, "other")],
    "inconclusive",
    "no objective sets",
  ],
  [
    "a loss at its limit",
    { lost: 2 },
    [mayLose(2, "rows"), mayLose(0, "other")],
    "passed",
    "within the limit",
  ],
  ["a loss over its limit", { lost: 3 }, [mayLose(2, "rows")], "failed", 'In "rows", 3 of 90'],
  [
    "a loss over the limit for all stores",
    { lost: 3 },
    [mayLose(2)],
    "failed",
    'In "rows", 3 of 90',
  ],
  ["unread rows", UNREAD, [], "inconclusive", "did not finish: timed out"],
  ["unread rows under an RPO", UNREAD, [mayLose(9)], "inconclusive", "did not finish: timed out"],
  ["no acknowledged row", { acked: 0 }, [mayLose(0)], "inconclusive", "none could be lost"],
  [
    "a loss despite replication",
    { lost: 1, replication: "synchronous" },
    [RPO_0],
    "failed",
    "with synchronous",
  ],
])("%s", (_name, found, objectives, outcome, reason) => {
  const record = fold(found, objectives);
  expect([record.outcome, record.reasons[0]]).toEqual([outcome, expect.stringContaining(reason)]);
});

test("a ledger that was never read back meets no RPO", () => {
  expect(fold({}, [RPO_0], { more: [dataLedgerChecked({ probe: "other" })] })).toMatchObject({
    outcome: "inconclusive",
    reasons: saying('In "rows", the data was not checked'),
  });
});

test.each([
  [{ lost: 1 }, 4, { verdict: "met", measuredValue: 4 }],
  [{ lost: 4 }, 1, { verdict: "met", measuredValue: 4 }],
  [{ lost: 0 }, 6, { verdict: "missed", measuredValue: 6 }],
  [UNREAD, 6, { verdict: "missed", measuredValue: 6 }],
  [UNREAD, 4, { verdict: "inconclusive" }],
])("an RPO for all stores takes the worst: rows %j, and %i lost in etcd", (found, lost, result) => {
  expect(fold(found, [mayLose(5)], { data: { ...SENTINEL_OK, lost } }).objectives).toMatchObject([
    result,
  ]);
});

test("an RPO that names a ledger needs no check of etcd", () => {
  const verdicts = fold({}, [mayLose(0, "rows"), mayLose(0)], { data: null }).objectives;
  expect(verdicts).toMatchObject([{ verdict: "met" }, { verdict: "inconclusive" }]);
});

test("without etcd, the ledgers alone meet an RPO", () => {
  const started = at(2, "probes.started", {
    rows: rows.slice(0, 1).map((each) => each.row),
    sentinel: null,
  });
  const record = fold({}, [RPO_0], { rows: [], data: null, more: [started, dataLedgerChecked()] });
  expect(record).toMatchObject({ outcome: "passed", ledgers: [{ probe: "rows" }] });
});

test("the headline mentions lost rows", () => {
  expect(fold({ lost: 2 }, [rto(5000), mayLose(900)]).verdict).toMatch(/^Passed.*2 of 90/);
  expect(fold({ lost: 2, doubled: 1 }, []).verdict).toMatch(/^Failed.* 2 .*lost/);
});

test.each([
  ["1, 3, 5, 7, 9", ": 1, 3, 5, 7, 9."],
  ["1, 3, 5, 7, 9, 11", ": 1, 3, 5, 7, 9, …"],
])("of the rows %s, five are named", (doubled, shown) => {
  const numbers = { acked: "1-90", lost: "", doubled, reordered: "" };
  expect(fold({ doubled: 6, numbers }, []).reasons).toEqual(saying(shown));
});

test.each<[string, Partial<DataLedgerCheck>, Partial<typeof SENTINEL_OK>]>([
  ["etcd's revision went backwards", {}, { wentBackwards: true }],
  ["etcd lost writes too", {}, { lost: 4 }],
  ["another database replicates asynchronously", { lost: 1, replication: "asynchronous" }, {}],
])("a database's loss gets its own advice, although %s", (_name, other, inEtcd) => {
  const { findings } = fold({}, [mayLose(0, "rows"), mayLose(9, "other")], {
    data: { ...SENTINEL_OK, ...inEtcd },
    more: [dataLedgerChecked({ probe: "other", ...other }), dataLedgerChecked({ lost: 3 })],
  });
  expect(findings.map(({ next }) => next?.text)).toContainEqual(
    expect.stringContaining("Check how writes reach disks"),
  );
});
