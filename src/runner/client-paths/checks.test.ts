import { expect, test } from "vitest";
import type { ClientPath } from "../../core/records/client-paths.ts";
import { type PathCheck, summarizeChecks } from "./checks.ts";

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
