import { expect, test } from "vitest";
import {
  type Change,
  explain,
  listIds,
  ONE,
  onNodes,
  type Story,
  TOGETHER,
} from "../../../../../test/support/failure-stories.ts";
import { SAMPLE } from "../../../../core/probe.ts";

const { refused, deadline, status5xx } = SAMPLE;
const OUTAGE: Change[] = [
  [10, 0, "gone"],
  [25, 1, "ready"],
];
const DOWN: Story = { changes: OUTAGE };
const STORE: Story = { changes: OUTAGE, traits: { isStore: true } };
const ROLLOUT: Change[] = [
  [2, 2, "starting"],
  [10, 2, "ready"],
  [10, 0, "terminating"],
  [16, 0, "gone"],
];
const USES = { uses: ["shop/other"] };
/** Both pods turn unready with the other workload, and come back with it. */
const STALL: Change[] = [0, 1].flatMap((pod): Change[] => [
  [12, pod, "unready"],
  [26, pod, "ready"],
]);

test.each<[string, string, Story, Story]>([
  ["a workload that nothing links it to", "", {}, DOWN],
  ["a workload in its settings", "other-workload", { diagnosis: USES }, DOWN],
  ["a store beside it", "other-workload", {}, STORE],
  ["a store in another namespace", "", {}, { ...STORE, traits: { isStore: true, name: "a/db" } }],
])("error pages in the outage of %s give the cause %j", (_name, ids, story, other) => {
  expect(listIds({ changes: ROLLOUT, errors: [status5xx, 10, 25], ...story }, {}, other)).toBe(ids);
});

test("a dependency is named although it explains less than 80 % of the failures", () => {
  const story: Story = { changes: [], errors: [deadline, 2, 25], diagnosis: USES };
  expect(listIds(story, {}, DOWN)).toBe("other-workload");
});

test("pods that turn unready with a dependency don't get their manifest blamed", () => {
  const traits = { ...TOGETHER, budgets: [], hasPreStop: false };
  const story: Story = { traits, changes: STALL, errors: [refused, 12, 26] };
  const drain = { disruption: { type: "eviction" } } as const;
  expect(listIds(story, drain, DOWN)).toBe("other-workload");
  expect(listIds(story, drain)).toBe("no-budget");
});

test("a workload that only stalled after this one is not its cause", () => {
  const story: Story = { changes: STALL, errors: [refused, 12, 26] };
  expect(listIds(story, {}, { changes: STALL.filter(([, pod]) => pod === 0) })).toBe("");
});

test("an only pod that the fault took is its own cause, whatever else was down", () => {
  const story: Story = { traits: ONE, changes: OUTAGE, errors: [refused, 10, 25], diagnosis: USES };
  expect(listIds(story, { disruption: { type: "eviction" } }, STORE)).toBe("one-replica");
});

test("a dependency comes before the manifest, which still answers for the rest", () => {
  const story: Story = {
    traits: { hasPreStop: false },
    changes: [[2, 0, "terminating"], [3, 0, "gone"], ...STALL.filter(([, pod]) => pod === 1)],
    errors: [refused, 2, 26],
  };
  expect(listIds(story, {}, DOWN)).toBe("other-workload,no-time-to-drain");
});

test("a database on a lost node is down before Kubernetes says so", () => {
  const op = { op: "node.power", node: "a", how: "stop" };
  const story: Story = {
    traits: { pods: onNodes("b", "b") },
    changes: [],
    errors: [deadline, 1, 50],
    events: [{ type: "act", data: { ok: true, phase: "break", op, evidence: null } }],
  };
  const late: Change[] = [
    [45, 0, "unready"],
    [50, 0, "ready"],
  ];
  const { causes } = explain(story, { disruption: undefined }, { changes: late });
  expect(causes).toMatchObject([{ id: "other-workload", blames: ["shop/other"] }]);
});

test("a crash loop is put down to a dependency only while that is still down", () => {
  const story: Story = {
    changes: [[12, 0, "starting", { reason: "CrashLoopBackOff", restarts: 3 }]],
    status: "crash-looping",
    diagnosis: USES,
  };
  expect(listIds(story, {}, { changes: [[10, 0, "gone"]] })).toBe("other-workload,crash-loop");
  expect(listIds(story, {}, DOWN)).toBe("crash-loop");
});

test("a pod that the fault killed did not stall, even if its status was late to say so", () => {
  const changes: Change[] = [
    [11, 0, "ready", { restarts: 1 }],
    [11, 0, "starting", { restarts: 1 }],
    [25, 0, "ready", { restarts: 1 }],
  ];
  const story: Story = { traits: ONE, changes, errors: [refused, 11, 25] };
  const crash = { disruption: { type: "crash", pods: ["shop/web-0"] } } as const;
  expect(listIds(story, crash, STORE)).toBe("one-replica");
});
