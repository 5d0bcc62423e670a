import { expect, test } from "vitest";
import type { Answer } from "../core/records.ts";
import { markPredictions, type TimedPredictionEvent } from "./mark-predictions.ts";

const AFTER: Partial<Record<Answer, number>> = { down: 0, rescheduled: 1, unknown: 1 };

interface Circumstances {
  readonly endS?: number;
  readonly isCertain?: boolean;
  readonly links?: readonly (readonly [number, boolean])[];
  readonly victims?: readonly string[];
}

/** The fault lasts from 10 s until `endS`, and the one pod is due to be replaced by 70 s. */
function mark(
  answer: Answer | null,
  changes: number[][],
  { endS = 100, isCertain = true, links = [[0, true]], victims = ["n1"] }: Circumstances = {},
) {
  const ready = { before: 1, lowest: 0, after: AFTER[answer ?? "down"] };
  const workloads =
    answer === null
      ? []
      : [
          {
            workload: "web",
            answer,
            isCertain,
            ready,
            dueMs: [40_000, 60_000],
            because: "",
            cures: [],
          },
        ];
  const events = [
    {
      type: "prediction.made",
      atMs: 5000,
      data: { stepName: "Lose", loss: { nodes: ["n1"], workloads }, ready: { web: 1 } },
    },
    {
      type: "replicas.counted",
      atMs: 200_000,
      data: { links, changes: changes.map(([s = 0, count]) => [1000 * s, "web", count]) },
    },
  ] as unknown as TimedPredictionEvent[];
  const step = { name: "Lose", victims, faultAtMs: 10_000, repairStartedAtMs: 1000 * endS };
  return markPredictions(events, [step])[0]?.workloads[0];
}

const FALLS = [[50, 0]];
const RETURNS = [...FALLS, [72, 1]];

// biome-ignore format: one row a line
test.each([
  ["down", FALLS, {}, "confirmed"],
  ["rescheduled", RETURNS, {}, "confirmed"],
  ["down", RETURNS, {}, "wrong"],
  ["rescheduled", FALLS, {}, "wrong"],
  [null, FALLS, {}, "wrong"],
  ["down", RETURNS, { isCertain: false }, "open"],
  ["unknown", FALLS, {}, "open"],
  ["down", FALLS, { endS: 80 }, "untested"],
  ["down", FALLS, { links: [[0, true], [60_000, false]] }, "untested"],
  ["down", FALLS, { victims: ["n2"] }, "untested"],
] as const)("%s, with the counts %j and %j, is %s", (answer, changes, options, expected) => {
  expect(mark(answer, changes, options)?.mark).toBe(expected);
});

test("a pod that the undo brings back confirms no replacement", () => {
  expect(mark("rescheduled", [...FALLS, [101, 1]])).toMatchObject({ mark: "wrong", backMs: null });
  expect(mark("rescheduled", RETURNS)?.backMs).toBe(62_000);
});
