import { expect, test, vi } from "vitest";
import { z } from "zod";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { smallRegistry } from "../../test/support/small-registry.ts";
import { defineAssertion, type Finding } from "../core/assertion.ts";
import type { AssertionChecked } from "../core/records/event.ts";
import { checkExpectation } from "./check.ts";

vi.mock("../util/clock.ts", async (original) => {
  const clock = await original<typeof import("../util/clock.ts")>();
  return { ...clock, sleep: async (_ms: number, signal: AbortSignal) => clock.sleep(1, signal) };
});

const bad: Finding = { ok: false, observed: "m2 does not answer" };
const good: Finding = { ok: true, observed: "all answer" };

/** Checks what gives these findings one after the other, without a `within`; how many were asked for. */
async function check(...findings: readonly (Finding | Error)[]): Promise<readonly [AssertionChecked["ok"], string, number]> {
  let looks = 0;
  const assertion = defineAssertion({
    id: "seen",
    title: "Seen",
    summary: "",
    needs: [],
    params: z.strictObject({}),
    check: async () => {
      const finding = findings[looks++] ?? bad;
      if (finding instanceof Error) throw finding;
      return finding;
    },
  });
  const context = { target: memoryTarget(), runId: "r", baseline: null, output: () => undefined };
  const expectation = { assertion: "seen", params: {}, withinMs: 0 };
  const registry = { ...smallRegistry, assertions: [assertion] };
  const checked = await checkExpectation(registry, expectation, context, "after", null, new AbortController().signal);
  return [checked.ok, checked.observed, looks];
}

test("what holds is looked at once; what does not, once more, and then it counts", async () => {
  expect(await check(good)).toEqual([true, good.observed, 1]);
  expect(await check(bad, good)).toEqual([true, good.observed, 2]);
  expect(await check(new Error("timed out"), good)).toEqual([true, good.observed, 2]);
  expect(await check(bad, bad, good)).toEqual([false, bad.observed, 2]);
});

test("what was seen to happen needs no second look", async () => {
  expect(await check({ ...bad, certain: true }, good)).toEqual([false, bad.observed, 1]);
});
