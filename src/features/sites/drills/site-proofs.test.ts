// The evidence that the drills of a switch need. A promotion relies on the fence's proof.
import { expect, test } from "vitest";
import { bound } from "../../../../test/support/drill-steps.ts";

const argv = ["true"];
const state = { site: "a", cut: { site: "a" } };

test.each([
  ["holds", 1, { exitCode: 0, writes: null }, true],
  ["passed its check before", 0, { exitCode: 0, writes: null }, false],
  ["fails its check", 1, { exitCode: 1, writes: null }, false],
  ["can't be checked", 1, { exitCode: null, writes: null }, false],
  ["lets writes through", 1, { exitCode: 0, writes: "a still writes" }, false],
])("a fence that %s", (_name, exitCode, after, proved) => {
  expect(
    bound("site-fence", { argv, check: argv, lift: argv }).prove({ exitCode }, after, state, [])
      .proved,
  ).toBe(proved);
});

test.each([
  [{}, true],
  [{ open: ["w-1"] }, false],
  [{ leak: "a row got across" }, false],
  [{ packets: 0 }, false],
] as const)("a cut with %j", (seen, proved) => {
  expect(
    bound("site-outage").prove(null, { open: [], packets: 1, leak: null, ...seen }, state, [])
      .proved,
  ).toBe(proved);
});

test.each([
  [null, 1500, [true, undefined]],
  ["a doesn't write", 1500, [false, undefined]],
  ["a doesn't write", 1501, [false, true]],
])("a switch that has until 1500, and lacks %j at %i", (missing, atMs, expected) => {
  const { proved, failed } = bound("site-switch", { within: "1s" }).prove(
    { atMs: 500 },
    { missing, atMs },
    state,
    [],
  );
  expect([proved, failed]).toEqual(expected);
});
