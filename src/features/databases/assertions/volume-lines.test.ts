import { expect, test } from "vitest";
import type { DataLedgerLine } from "../core/volume-ledger.ts";
import { dataLedgerOutcome } from "./volume-lines.ts";

const by = (writer: string, ...numbers: readonly number[]): readonly DataLedgerLine[] =>
  numbers.map((number) => ({ number, writer, node: `on-${writer}` }));
const INTACT = { lost: 0, together: 0, disordered: 0 };

test("no lines are lost when a pod continues where the previous one stopped", () => {
  const lines = [...by("a", 1, 2, 3), ...by("b", 4, 5)];
  expect(dataLedgerOutcome(lines, { a: { from: 1, to: 3 }, b: { from: 4, to: 5 } })).toEqual({
    ...INTACT,
    nodes: ["on-a", "on-b"],
  });
});

test("synced lines that are missing count as lost, whether at the end, in the middle or all of them", () => {
  const again = [...by("a", 1, 2), ...by("b", 3, 4)];
  expect(dataLedgerOutcome(again, { a: { from: 1, to: 5 } })).toMatchObject({ ...INTACT, lost: 3 });
  expect(dataLedgerOutcome(by("a", 1, 4), {})).toMatchObject({ ...INTACT, lost: 2 });
  expect(dataLedgerOutcome(by("b", 1, 2), { a: { from: 11, to: 20 } })).toMatchObject({
    ...INTACT,
    lost: 10,
  });
  expect(dataLedgerOutcome([], { a: { from: 1, to: 2 } })).toMatchObject({ ...INTACT, lost: 2 });
});

test("overlapping writers and out-of-order lines are reported", () => {
  const lines = [...by("a", 1, 2), ...by("b", 3), ...by("a", 3), ...by("b", 4), ...by("a", 4)];
  expect(dataLedgerOutcome(lines, {})).toMatchObject({ ...INTACT, together: 2 });
  expect(dataLedgerOutcome(by("a", 1, 3, 2), {})).toMatchObject({ ...INTACT, disordered: 1 });
  // A duplicate line is a retry after a failed sync.
  expect(dataLedgerOutcome(by("a", 1, 2, 2, 3), {})).toMatchObject(INTACT);
});
