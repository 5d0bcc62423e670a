import { expect, test } from "vitest";
import { some } from "../../../test/support/run-facts.ts";
import { sawHarm } from "./saw-harm.ts";

test.each<[string, object, boolean]>([
  ["a doubt alone", { findings: [{ verdict: "inconclusive" }] }, false],
  ["a missed limit", { findings: [{ verdict: "missed" }] }, true],
  ["harm without a limit", { harms: [{ status: "not-judged" }] }, true],
  ["harm that no limit allows", { harms: [{ status: "failed" }] }, true],
  ["an outage with a limit", { harms: [{ status: "judged" }] }, false],
  ["one that only the undo ended", { harms: [{ status: "judged", untilUndo: true }] }, true],
  ["accepted harm", { harms: [{ status: "accepted", untilUndo: true }] }, false],
])("%s", (_name, record, expected) => {
  expect(sawHarm(some({ findings: [], ...record }))).toBe(expected);
});
