// The error bounds of a loss, and the verdict on each side of them.
import { describe, expect, test } from "vitest";
import {
  act,
  at,
  firstIntent,
  judgeOne,
  objective,
  otherFault,
} from "../../test/support/judged-run.ts";
import { RPO_0, SENTINEL_OK, type Timed } from "../../test/support/synthetic-run.ts";
import type { Op } from "../core/operations/index.ts";
import type { SentinelCheck } from "../core/records/event.ts";

/** One second of writes, give or take the writer's 50 ms. */
const LOST = { ...SENTINEL_OK, lost: 20, lostMs: 1000, lostFromMs: 9000 };
const VERIFYING = act(
  9000,
  { op: "snapshot.verify", file: "/f", sentinelPrefix: null },
  { tookMs: 400 },
);
const within = (limitMs: number) => objective({ kind: "rpo-time", limitMs });

test.each<[number, Timed[], string, string]>([
  [1050, [], "met", "1 s of writes were lost, within"],
  [1049, [], "inconclusive", "1 s ± 50 ms of"],
  [950, [], "inconclusive", "1 s ± 50 ms of"],
  [949, [], "missed", "1 s of writes"],
  [650, [VERIFYING], "met", "the 400 ms that Firedrill spent verifying"],
  [649, [VERIFYING], "missed", "1 s of writes"],
  [
    650,
    [act(9000, { op: "member.start", member: "m1" }, { tookMs: 400 })],
    "missed",
    "1 s of writes",
  ],
])("a limit of %i ms (case %#)", (limitMs, more, verdict, because) => {
  const expected = {
    verdict,
    measuredValue: 1000,
    resolution: 50,
    because: expect.stringContaining(because),
  };
  expect(judgeOne(within(limitMs), { data: LOST, more })).toMatchObject(expected);
});

test("no loss is exact, and the time of a proof excuses no counted write", () => {
  expect(judgeOne(within(0))).toMatchObject({ verdict: "met", resolution: 0 });
  expect(judgeOne(RPO_0, { data: LOST, more: [VERIFYING] }).verdict).toBe("missed");
});

test.each<[Partial<SentinelCheck>, string]>([
  [{ wentBackwards: true }, "missed"],
  [{ mismatched: 1 }, "missed"],
  [{ complete: false }, "inconclusive"],
  [{ acked: 0 }, "inconclusive"],
  [{ ...LOST, firstLost: true }, "inconclusive"],
])("no limit is met with %j", (found, verdict) => {
  expect(judgeOne(within(999_000), { data: { ...SENTINEL_OK, ...found } }).verdict).toBe(verdict);
});

test("a data check from before the fault shows nothing", () => {
  expect(
    judgeOne(RPO_0, { data: null, more: [at(5000, "data.checked", SENTINEL_OK)] }).verdict,
  ).toBe("inconclusive");
});

describe("when the first write is lost too, the snapshot's age decides", () => {
  const START: Op = { op: "member.start", member: "m1" };
  const recovers = [{ op: "data.restore", member: "m1" } as Op, START];
  const restore = { state: { source: { file: "/f" } }, recovers };
  const save = (atMs: number, file: string, ok = true) =>
    act(atMs, { op: "snapshot.save", member: "m1", file }, { ok, tookMs: 1000 });
  const stop = (atMs: number, over = {}) =>
    act(
      atMs,
      { op: "member.stop", member: "m3", how: "kill" },
      { phase: "break", tookMs: 500, ...over },
    );
  const recovered = (step: string) => at(33_000, "step.recovered", { step, startedAtMs: 32_000 });
  // Saved from 2 to 3 s, and stopped from 10 to 11 s: between 7 and 9 s old.
  const acts = [
    save(100, "/f", false),
    save(200, "/other"),
    save(2000, "/f"),
    stop(10_500),
    stop(12_000, { phase: "recover" }),
  ];
  const base = [...acts, act(13_000, START, { phase: "break" }), firstIntent(restore)];
  const judge = (limitMs: number, more: readonly Timed[]) =>
    judgeOne(within(limitMs), { data: { ...LOST, firstLost: true }, more: [...base, ...more] });

  test.each([
    [9000, "met"],
    [8999, "inconclusive"],
    [7000, "inconclusive"],
    [6999, "missed"],
  ])("a limit of %i ms is %s", (limitMs, verdict) => {
    expect(judge(limitMs, [recovered("s1")])).toMatchObject({
      verdict,
      measuredValue: 9000,
      resolution: 2000,
    });
  });

  test.each<[string, number, readonly Timed[], string]>([
    ["another fault changes nothing", 9000, otherFault(30_000), "met"],
    ["a proof of the snapshot is not held against it", 6999, [VERIFYING], "inconclusive"],
    [
      "the oldest restore counts",
      9000,
      [...otherFault(30_000, restore), stop(30_000, { step: "s9" }), recovered("s9")],
      "missed",
    ],
    [
      "a command may have restored anything",
      9000,
      otherFault(30_000, { drill: "command" }),
      "inconclusive",
    ],
    ["so may a person", 9000, otherFault(30_000, { drill: "manual" }), "inconclusive"],
    [
      "so may a node's command",
      9000,
      otherFault(30_000, { drill: "node-command" }),
      "inconclusive",
    ],
    [
      "so may a runbook",
      9000,
      [at(30_000, "step.started", { step: "s2", name: "r", kind: "runbook", drill: null })],
      "inconclusive",
    ],
    ["a restore of an unknown file has no age", 9000, [firstIntent({ recovers })], "inconclusive"],
    [
      "another procedure has no age",
      9000,
      [firstIntent({ ...restore, recovers: [START] })],
      "inconclusive",
    ],
  ])("%s", (_name, limitMs, more, verdict) => {
    expect(judge(limitMs, [recovered("s1"), ...more]).verdict).toBe(verdict);
  });

  test("a restore that never ran has no age", () => {
    expect(judge(9000, []).verdict).toBe("inconclusive");
  });
});
