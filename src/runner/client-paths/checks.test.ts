import { expect, test } from "vitest";
import type { ClientPath } from "../../core/records/client-paths.ts";
import type { PathState } from "../../probes/client-paths/protocol.ts";
import {
  needsLongerHold,
  noteReading,
  type PathCheck,
  resetCheck,
  summarizeChecks,
} from "./checks.ts";

function broken(path: ClientPath, node: string, brokenMs: number): PathCheck {
  return { path, node, subject: node, state: "broken", brokenMs };
}

test("a node that is one reading behind is named with the others of its path", () => {
  const checks = [
    broken("route", "a", 26_000),
    broken("route", "b", 24_000),
    broken("dns", "a", 3000),
  ];
  expect(summarizeChecks(checks, 25_000, "fault")).toMatchObject({
    broken: [{ path: "route", names: ["a", "b"] }],
    undecided: [{ path: "dns", names: ["a"] }],
  });
});

test("a path that recovered too late still counts", () => {
  const checks = [{ ...broken("route", "a", 26_000), state: "ok" as const }];
  expect(summarizeChecks(checks, 25_000, "fault")).toMatchObject({
    broken: [{ names: ["a"], isStillBroken: false }],
    working: [],
  });
});

test("slow readings between good ones don't add up, and a single one changes nothing", () => {
  const check = resetCheck(broken("route", "a", 0));
  const read = (...states: PathState[]) => {
    for (const state of states) noteReading(check, state, 2000);
    return [check.state, check.brokenMs];
  };
  expect(read("ok", "broken")).toEqual(["ok", 0]);
  expect(read("broken")).toEqual(["broken", 4000]);
  expect(read("ok", "broken", "broken", "ok")).toEqual(["ok", 4000]);
});

test("after a slow failover, the fault stays in until a frozen route is decided", () => {
  const frozen = (forMs: number) => [broken("route", "a", forMs)];
  expect(needsLongerHold(frozen(20_000), 40_000)).toBe(true);
  expect(needsLongerHold(frozen(25_000), 45_000)).toBe(false);
  expect(needsLongerHold(frozen(0).map(resetCheck), 40_000)).toBe(false);
});
