import { expect, test } from "vitest";
import { defaultRepeat } from "./runs-once.ts";

function repeat(runsOnce: boolean, isCompared: boolean, hasPlan: boolean): number {
  const playbooks = [{ name: "p", method: [{ kind: "drill", drill: "d" }] }];
  const registry = { drills: [{ id: "d", runsOnce }] };
  return defaultRepeat({ playbooks, registry } as never, { isCompared, hasPlan });
}

test("a comparison repeats a drill five times, but neither a saved plan nor a change", () => {
  expect(repeat(false, true, false)).toBe(5);
  expect(repeat(true, false, false)).toBe(1);
  expect(repeat(false, true, true)).toBe(1);
  expect(() => repeat(true, true, false)).toThrow("--compare would repeat it");
});
