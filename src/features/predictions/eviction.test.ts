import { expect, test } from "vitest";
import { messageText } from "../../text/say.ts";
import type { SourceNode } from "./cluster.ts";
import { readTimers, timeTaints } from "./eviction.ts";
import { listScenarios } from "./scenarios.ts";

function zone(name: string | null, size: number): SourceNode[] {
  return Array.from({ length: size }, (_, at) => ({
    name: `${name}-${at}`,
    labels: name === null ? {} : { "topology.kubernetes.io/zone": name },
    addresses: [],
    taints: [],
    isCordoned: false,
    isReady: true,
    allocatable: {},
    version: "",
    attached: [],
  }));
}

test.each([
  [1, 5, [40_000, 65_000]],
  [2, 3, [40_000, 75_000]],
  [3, 6, [40_000, 85_000]],
  [3, 5, null],
  [30, 30, [40_000, 355_000]],
  [30, 50, null],
  [30, 51, [40_000, 2_965_000]],
])("%i lost of a zone's %i nodes are tainted in %j ms", (lost, size, expected) => {
  const own = zone("a", size);
  const times = timeTaints(
    own.slice(0, lost),
    [...own, ...zone("b", 1)],
    readTimers({}, "v1.34.0"),
    false,
  );
  expect(times.get("a-0")).toEqual(expected);
});

test("the grace period is the cluster's own, or its release's", () => {
  expect(readTimers({}, "v1.31.9-eks-1").graceMs).toBe(40_000);
  expect(readTimers({ "node-monitor-grace-period": "20s" }, "v1.34.0").graceMs).toBe(20_000);
});

test("nodes without a zone are named, and a cluster without zones is told what to do", () => {
  const question = [{ how: "lose", what: "zone" }] as const;
  const { scenarios, gaps } = listScenarios(question, [...zone("a", 2), ...zone(null, 1)]);
  expect(scenarios.map(({ name, nodes }) => [name, nodes.length])).toEqual([["a", 2]]);
  expect(gaps.map((gap) => messageText(gap))).toEqual([
    "--lose zone leaves out 1 node without that label: null-0",
  ]);
  expect(() => listScenarios(question, zone(null, 3))).toThrow('"--lose zone" matches no node');
});
