import { expect, test } from "vitest";
import { contextFor, memoryTarget } from "../../../test/support/memory-target.ts";
import { change } from "./index.ts";

test.each([
  ["./migrate | tee log", true],
  ["./migrate || ./repair", false],
])("%s runs with pipefail: %s", (command, hasPipefail) => {
  const { breaks } = change.bind({ command }).plan({});
  expect(JSON.stringify(breaks).includes("pipefail")).toBe(hasPipefail);
});

const NO_UNDO = { recovers: [], undo: [], cleanup: [], membersDown: [] };

test("a change has no undo, and a blank check or rollback means none", () => {
  const planned = change.bind({ command: "./up", check: " ", rollback: "" }).plan({});
  expect(planned).toEqual({
    ...NO_UNDO,
    breaks: [
      { op: "change.run", argv: ["sh", "-ec", "./up"], timeoutMs: 1_200_000, rollback: null },
    ],
  });
});

test.each([
  [{}, 120_000],
  [{ rollbackTimeout: "5s" }, 5000],
])("its rollback has a time of its own, which the run's budget includes: %j", (more, timeoutMs) => {
  const params = {
    command: "a | b",
    timeout: "2m",
    check: ["ok"],
    rollback: ["down"],
    removes: "m1",
  };
  expect(change.bind({ ...params, ...more }).plan({})).toEqual({
    ...NO_UNDO,
    undoWithinMs: timeoutMs,
    breaks: [
      {
        op: "change.run",
        argv: ["bash", "-o", "pipefail", "-ec", "a | b"],
        timeoutMs: 120_000,
        rollback: { argv: ["down"], timeoutMs },
        removes: ["m1"],
      },
      { op: "change.check", argv: ["ok"], timeoutMs: 60_000 },
    ],
  });
});

test.each([
  [["command"], "--set"],
  [undefined, '"with"'],
])("a blank command is refused, with advice for the settable %j", async (settable, advice) => {
  const context = { ...contextFor(memoryTarget()), ...(settable && { settable }) };
  expect(await change.bind({ command: "./up" }).prepare(context)).toEqual({});
  await expect(change.bind({ command: " " }).prepare(context)).rejects.toMatchObject({
    code: "NOTHING_PICKED",
    advice: expect.objectContaining({ say: expect.stringContaining(advice) }),
  });
});

test.each<[number[], string, object]>([
  [[0], "", { proved: true, because: expect.stringContaining("no check") }],
  [[0, 0], "m9", { proved: true, because: expect.stringContaining("check passed") }],
  [[], "", { proved: false }],
  [[0, 1], "", { proved: false }],
  [[0], "m1", { proved: false, failed: true }],
])("the exit codes %j, with '%s' to remove, give %j", async (codes, removes, expected) => {
  const bound = change.bind({ command: "./up", removes });
  const after = await bound.fingerprint(contextFor(memoryTarget()), {});
  expect(after === null).toBe(removes === "");
  const evidence = codes.map((exitCode) => ({ exitCode }));
  expect(bound.prove(null, after, {}, evidence)).toMatchObject(expected);
});

test("a change needs only a command, is never repeated, and may add objects", () => {
  expect(change).toMatchObject({
    needs: ["command"],
    blastRadius: "minority",
    runsOnce: true,
    addsObjects: true,
    findingCodes: ["NOT_ACCOMPLISHED"],
    proveAfter: "break",
    proves: "event",
  });
});
