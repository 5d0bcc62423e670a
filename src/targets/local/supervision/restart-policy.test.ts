import { expect, test } from "vitest";
import { endsBefore, restartDelayMs, STEADY_MS } from "./restart-policy.ts";

test("at once, then ever later, never later than ten seconds", () => {
  expect([0, 1, 2, 3, 4, 5, 50].map(restartDelayMs)).toEqual([0, 1_000, 2_000, 4_000, 8_000, 10_000, 10_000]);
});

test("a process that was up for a minute begins anew", () => {
  expect(endsBefore(4, STEADY_MS - 1)).toBe(4);
  expect(endsBefore(4, STEADY_MS)).toBe(0);
});
