import { expect, test } from "vitest";
import type { ObjectiveResult } from "../../../core/records/record.ts";
import { objectiveBounds } from "./objective-bounds.ts";

const OBJECTIVE: ObjectiveResult = {
  spec: {
    id: "o1",
    promise: { kind: "rpo-time", limitMs: 60_000 },
    probes: [],
    step: null,
    source: null,
  },
  verdict: "inconclusive",
  promise: "RPO ≤ 60 s",
  measured: "10.05 s ± 50 ms",
  measuredValue: 10_050,
  because: "",
};

test.each([
  [
    "the writer's interval, as it was judged with",
    { ...OBJECTIVE, resolution: 50 },
    2,
    { low: 10_000, high: 10_100 },
  ],
  [
    "of a record without it, the mean distance of what was lost",
    OBJECTIVE,
    2,
    { low: 5025, high: 15_075 },
  ],
  [
    "never below nothing",
    { ...OBJECTIVE, measuredValue: 20, resolution: 50 },
    1,
    { low: 0, high: 70 },
  ],
  [
    "nothing lost is known as it is",
    { ...OBJECTIVE, measuredValue: 0, resolution: 0 },
    0,
    { low: 0, high: 0 },
  ],
])("the bounds of lost time are accurate to %s", (_what, objective, lost, bounds) => {
  expect(objectiveBounds(objective, { steps: [] }, lost)).toEqual(bounds);
});
