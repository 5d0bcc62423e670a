import { expect, test } from "vitest";
import { withValues } from "../../../test/support/message-values.ts";
import type { Plan, PlannedStep } from "../../core/plan.ts";
import type { Circumstances, Healer } from "../../core/target/precautions.ts";
import type { ClusterView, MemberView } from "../../core/target/view.ts";
import { apiOverload } from "../../drills/api-overload/index.ts";
import { etcdLeaderMove } from "../../drills/etcd-leader-move/index.ts";
import { nodeDrain } from "../../drills/node-drain/index.ts";
import { checkCircumstances as checkWith } from "./precaution-guards.ts";

const drills = [nodeDrain, apiOverload, etcdLeaderMove];
const checkCircumstances = (planned: Plan, on: ClusterView, found: Circumstances) =>
  checkWith(planned, on, found, { drills });

const quiet: Circumstances = { clocks: [], underWay: [], healers: [], notAsked: [] };
const member = (name: string, over: Partial<MemberView> = {}): MemberView => ({
  name,
  id: name,
  clientUrl: "",
  peerUrl: "",
  running: true,
  paused: false,
  pid: 1,
  startTime: "1",
  answers: true,
  learner: false,
  believesLeader: "m1",
  term: 2,
  raftIndex: 90_000,
  revision: 1,
  dbSizeBytes: 1,
  version: "3.6.0",
  alarms: [],
  ...over,
});
const view = (...members: readonly MemberView[]): ClusterView => ({
  clusterId: "c1",
  leader: "m1",
  members,
  links: [],
  kube: null,
});
const step = (name: string, holdMs: number, over: Partial<PlannedStep> = {}): PlannedStep => ({
  id: name,
  name,
  kind: "drill",
  drill: null,
  with: {},
  victims: [],
  holdMs,
  deadlineMs: 0,
  breaks: [],
  recovers: [],
  undo: [],
  undoes: null,
  blastRadius: "",
  ...over,
});
const plan = (...steps: readonly PlannedStep[]): Plan => ({
  playbook: { name: "x", sha256: "" },
  parameters: {},
  target: { type: "memory", fingerprint: "f1", throwAway: true, members: [] },
  seed: 1,
  steps,
});

function refusals(
  found: Partial<Circumstances>,
  on: ClusterView = view(member("m1"), member("m2")),
  planned: Plan = plan(),
) {
  return checkCircumstances(planned, on, { ...quiet, ...found })
    .filter(({ ok }) => !ok)
    .map(withValues);
}

test("a quiet cluster passes, and the findings are still reported", () => {
  const clocks = [{ node: "cp-1", offsetMs: -12, withinMs: 3 }];
  const findings = checkCircumstances(plan(), view(member("m1")), { ...quiet, clocks });
  expect(findings.map(withValues)).toMatchObject([
    { guard: "etcd members", ok: true, values: [1] },
    { guard: "clocks", ok: true, values: ["cp-1 −12 ms ± 3 ms"] },
    { guard: "changes under way", ok: true },
    { guard: "healers", ok: true },
  ]);
});

test.each<[Partial<MemberView>, readonly (string | number)[], RegExp]>([
  [{ answers: false }, ["m2"], /not answer.*repair/],
  [{ learner: true }, ["m2"], /learner.*repair/],
  [{ alarms: ["NOSPACE"] }, ["m2", "NOSPACE"], /alarm.*repair/],
  [{ raftIndex: 80_000 }, ["m2", 10_000], /behind.*repair/],
])("unhealthy etcd is refused: %j", (over, values, cause) => {
  expect(refusals({}, view(member("m1"), member("m2", over)))).toMatchObject([
    { guard: "etcd members", values, detail: expect.stringMatching(cause) },
  ]);
});

test("clocks ten minutes apart are refused, naming the wrong machine and the fix", () => {
  const clocks = [
    { node: "cp-1", offsetMs: 5, withinMs: 3 },
    { node: "cp-2", offsetMs: 600_000, withinMs: 3 },
  ];
  expect(refusals({ clocks })).toMatchObject([
    {
      guard: "clocks",
      values: ["cp-2", "10 min", "cp-1 +5 ms ± 3 ms, cp-2 +10 min ± 3 ms"],
      detail: expect.stringMatching(/ahead.*chronyc makestep/),
    },
  ]);
  const runner = refusals({ clocks: clocks.map((clock) => ({ ...clock, offsetMs: 600_000 })) });
  expect(runner).toMatchObject([
    {
      guard: "clocks",
      values: ["10 min", "cp-1 +10 min ± 3 ms, cp-2 +10 min ± 3 ms"],
      detail: expect.stringMatching(/this machine.*behind/),
    },
  ]);
});

test("all reasons to refuse are reported in one pass", () => {
  const clocks = [
    { node: "cp-1", offsetMs: 0, withinMs: 3 },
    { node: "cp-2", offsetMs: 600_000, withinMs: 3 },
  ];
  const refused = refusals(
    { clocks, underWay: ["x is being rolled out"] },
    view(member("m1", { learner: true })),
  );
  expect(refused.map(({ guard }) => guard)).toEqual([
    "etcd members",
    "clocks",
    "changes under way",
  ]);
});

const healer: Healer = {
  name: "MachineHealthCheck x",
  actsOn: "silent-node",
  actsAfterMs: 300_000,
  deletes: true,
  pause: "pause it",
};
const off = step("off", 5000, { nodesDown: ["w-1"], deadlineMs: 300_000 });

test.each<[Partial<Healer>, Plan["parameters"], RegExp]>([
  [{}, {}, /w-1 .* 9 min.*after 5 min.*pause it.*"off" a maxDuration of 5m.* 3m$/],
  [{}, { undoAfter: 1, moveWithin: 1 }, /--set moveWithin=3m --set undoAfter=5m;/],
  [{ actsAfterMs: 123_000 }, { undoAfter: 1, hold: 1 }, /--set hold=3s --set undoAfter=123s;/],
  [{ actsAfterMs: 123_000 }, { undoAfter: 1 }, /maxDuration of 123s/],
  [{ actsAfterMs: 120_000 }, { undoAfter: 1 }, /pause it$/],
  [{ isAssumed: true }, {}, /pause it; then set "autoRepairAfter: never"/],
])("a refusal for %j with the parameters %j names advice", (over, parameters, advice) => {
  const planned = { ...plan(off, { ...off, deadlineMs: 540_000 }), parameters };
  expect(refusals({ healers: [{ ...healer, ...over }] }, view(), planned)[0]?.detail).toMatch(
    advice,
  );
});

test.each([true, false])(
  "a guard that could not read never reports an empty cluster (forbidden: %s)",
  (isForbidden) => {
    const failure = { why: "cannot list nodes", isForbidden };
    const findings = checkCircumstances(plan(), view(), {
      ...quiet,
      unread: { underWay: failure, healers: failure },
    });
    const unread = {
      ok: isForbidden,
      values: [failure.why],
      detail: expect.stringContaining(isForbidden ? "not checked" : "could not check"),
    };
    expect(findings.map(withValues)).toMatchObject([
      { guard: "changes under way", ...unread },
      { guard: "healers", ...unread },
    ]);
  },
);

test.each([
  [85_000, 0],
  [84_999, 1],
  [null, 0],
])("a member may be 5000 entries behind: at %s of 90000", (raftIndex, count) => {
  expect(refusals({}, view(member("m1"), member("m2", { raftIndex })))).toHaveLength(count);
});

test.each([true, false])("a member on an unknown machine must answer too (%s)", (answers) => {
  const strays = [{ name: "m4", id: "4", peerUrl: "", clientUrl: "", learner: false, answers }];
  expect(refusals({}, { ...view(member("m1")), strays })).toHaveLength(answers ? 0 : 1);
});

test.each([
  [60_500, 0],
  [60_501, 1],
  [-60_501, 1],
])("clocks may differ by a minute plus the reading's error: %i ms", (offsetMs, count) => {
  const clocks = [offsetMs, 0].map((each) => ({
    node: `at ${each}`,
    offsetMs: each,
    withinMs: 500,
  }));
  expect(refusals({ clocks })).toHaveLength(count);
});

test.each<[Partial<Healer>, Partial<PlannedStep>, boolean]>([
  [{}, {}, true],
  [{}, { bootsNodes: true }, false],
  [{ actsAfterMs: 299_999 }, {}, false],
  [{ actsAfterMs: null }, {}, false],
  [{ actsAfterMs: null }, { nodesDown: [] }, true],
  [{ actsAfterMs: null }, { nodesDown: [], nodesSilent: ["cp-1"] }, false],
  [{ actsAfterMs: 1 }, { nodesSilent: [] }, true],
  [{ drainedAfterMs: 1 }, { nodesSilent: [] }, false],
  [{ actsAfterMs: 1, actsOn: "drained-node" }, { nodesSilent: [] }, false],
  [{ actsAfterMs: 1, actsOn: "changed-workload" }, {}, true],
  [{ actsAfterMs: null, deletes: false }, {}, true],
])("a healer with %j, and a five-minute fault with %j: allowed %s", (over, fault, ok) => {
  const planned = plan({ ...off, ...fault }, step("crash", 0, { deadlineMs: 900_000 }));
  const healers = [{ ...healer, ...over }];
  const finding = checkCircumstances(planned, view(), { ...quiet, healers }).at(-1);
  expect(finding).toMatchObject({ ok, detail: expect.stringContaining("MachineHealthCheck x") });
});

test("what could not be asked is reported", () => {
  const findings = checkCircumstances(plan(), view(), { ...quiet, notAsked: ["the clock of w-1"] });
  expect(findings.at(-1)).toMatchObject({
    guard: "not asked",
    ok: true,
    detail: "the clock of w-1",
  });
});

const withMachines = (...members: readonly MemberView[]): ClusterView => ({
  ...view(...members),
  machines: ["m1", "m2", "w-1", "w-2"].map((name) => ({
    name,
    controlPlane: name.startsWith("m"),
    power: "running",
    boot: "1",
    address: null,
    cuts: [],
  })),
});
const drilling = (drill: string, node: string): Plan =>
  plan(step("fault", 0, { drill, nodesDown: [node] }));

test.each<[string, string, Partial<MemberView>, boolean]>([
  ["node-drain", "w-1", { answers: false }, true],
  ["node-drain", "w-1", { alarms: ["NOSPACE"] }, false],
  ["node-drain", "m1", { answers: false }, false],
  ["api-overload", "w-1", { answers: false }, false],
  ["etcd-leader-move", "w-1", { learner: true }, false],
])("%s of %s names a member with %j, and may run: %s", (drill, node, over, ok) => {
  const on = withMachines(member("m1"), member("m2", over));
  expect(checkCircumstances(drilling(drill, node), on, quiet)[0]).toMatchObject({
    ok,
    detail: expect.stringContaining("m2"),
  });
});

test.each([
  ["w-2", true],
  ["w-1", false],
  ["m2", false],
])("a drain of w-1 names the wrong clock of %s, and may run: %s", (node, ok) => {
  const clocks = ["m1", node].map((each) => ({
    node: each,
    offsetMs: each === node ? 600_000 : 0,
    withinMs: 3,
  }));
  const findings = checkCircumstances(drilling("node-drain", "w-1"), withMachines(), {
    ...quiet,
    clocks,
  });
  expect(findings[0]).toMatchObject({
    guard: "clocks",
    ok,
    detail: expect.stringContaining(`clock of ${node}`),
  });
});

test("a stuck rollout is named, and refuses nothing", () => {
  const [finding] = checkCircumstances(plan(), view(), { ...quiet, stuck: ["x is stuck"] });
  expect(finding).toMatchObject({ ok: true, detail: "x is stuck" });
});
