import { expect, test } from "vitest";
import type { Plan, PlannedStep } from "../../core/plan.ts";
import type { Circumstances, Healer } from "../../core/target/precautions.ts";
import type { ClusterView, MemberView } from "../../core/target/view.ts";
import { checkCircumstances, longestNodeOutage } from "./precaution-guards.ts";

const quiet: Circumstances = { clocks: [], underWay: [], healers: [], notAsked: [] };
const member = (name: string, over: Partial<MemberView> = {}): MemberView =>
  ({ name, answers: true, learner: false, alarms: [], raftIndex: 90_000, ...over }) as unknown as MemberView;
const view = (...members: readonly MemberView[]): ClusterView => ({ members }) as unknown as ClusterView;
const step = (name: string, holdMs: number, over: Partial<PlannedStep> = {}): PlannedStep =>
  ({ name, holdMs, recovers: [], undoes: null, ...over }) as unknown as PlannedStep;
const plan = (...steps: readonly PlannedStep[]): Plan => ({ steps }) as unknown as Plan;

function refusals(
  found: Partial<Circumstances>,
  on: ClusterView = view(member("m1"), member("m2")),
  planned: Plan = plan(),
): readonly string[] {
  return checkCircumstances(planned, on, { ...quiet, ...found }).flatMap(({ ok, detail }) => (ok ? [] : [detail]));
}

test("a quiet cluster passes, and the findings are still reported", () => {
  const clocks = [{ node: "cp-1", offsetMs: -12, withinMs: 3 }];
  const findings = checkCircumstances(plan(), view(member("m1")), { ...quiet, clocks });
  expect(findings.map(({ ok }) => ok)).not.toContain(false);
  expect(findings.map(({ detail }) => detail)).toContain("clocks against this machine's: cp-1 −12 ms ± 3 ms");
});

test.each([
  [{ answers: false }, "m2 does not answer"],
  [{ learner: true }, "m2 is a learner"],
  [{ alarms: ["NOSPACE"] }, "m2 has the alarm NOSPACE"],
  [{ raftIndex: 80_000 }, "m2 is 10000 entries behind"],
])("unhealthy etcd is refused: %j", (over, told) => {
  expect(refusals({}, view(member("m1"), member("m2", over as Partial<MemberView>)))).toEqual([`${told}; repair etcd before you drill it`]);
});

test("clocks ten minutes apart are refused, naming the wrong machine and the fix", () => {
  const clocks = [
    { node: "cp-1", offsetMs: 5, withinMs: 3 },
    { node: "cp-2", offsetMs: 600_000, withinMs: 3 },
  ];
  const [told = ""] = refusals({ clocks });
  expect(told).toContain("the clock of cp-2 is 10 min ahead; set it there (chronyc makestep");
  const runner = refusals({ clocks: clocks.map((clock) => ({ ...clock, offsetMs: 600_000 })) });
  expect(runner[0]).toContain("the clock of this machine is 10 min behind");
});

test("all reasons to refuse are reported in one pass", () => {
  const clocks = [
    { node: "cp-1", offsetMs: 0, withinMs: 3 },
    { node: "cp-2", offsetMs: 600_000, withinMs: 3 },
  ];
  expect(refusals({ clocks, underWay: ["x is being rolled out"] }, view(member("m1", { learner: true })))).toHaveLength(3);
});

const healer: Healer = { name: "MachineHealthCheck x", actsOn: "silent-node", actsAfterMs: 300_000, deletes: true, pause: "pause it" };
const off = step("off", 240_000, { nodesDown: ["w-1"] });

test("a healer that deletes a silent machine within the longest hold refuses the plan, and a slower one is only named", () => {
  const long = plan(off, step("wait", 60_000), step("on", 0, { undoes: "off" }));
  expect(refusals({ healers: [healer] }, view(), long)).toEqual([
    "the plan keeps w-1 down for 5 min, and nothing can be undone on a machine that is deleted. MachineHealthCheck x deletes such a machine after 5 min: pause it; or hold for a shorter time",
  ]);
  const short = plan(off, step("on", 0, { undoes: "off" }), step("wait", 60_000));
  expect(refusals({ healers: [healer] }, view(), short)).toEqual([]);
  expect(checkCircumstances(short, view(), { ...quiet, healers: [healer] }).at(-1)?.detail).toBe(
    "may step in: MachineHealthCheck x (deletes after 5 min)",
  );
  expect(refusals({ healers: [{ ...healer, deletes: false }] }, view(), long)).toEqual([]);
  expect(refusals({ healers: [healer] }, view(), plan(step("crash", 900_000)))).toEqual([]);
});

test("an outage lasts until it is undone, or as long as a procedure holds", () => {
  expect(longestNodeOutage(plan(off, step("wait", 1000)))).toEqual({ nodes: ["w-1"], ms: 241_000 });
  expect(longestNodeOutage(plan({ ...off, recovers: ["x"] }, step("wait", 1000)))?.ms).toBe(240_000);
  expect(longestNodeOutage(plan(step("crash", 1000)))).toBeNull();
});

test("a timer that fires later than a healer acts is named", () => {
  const detail = (deadlineMs: number) =>
    checkCircumstances(plan(step("off", 1000, { nodesDown: ["w1"], deadlineMs })), view(), { ...quiet, healers: [healer] }).at(-1)?.detail;
  expect(detail(600_000)).toContain("The auto-undo timer fires only after 10 min");
  expect(detail(240_000)).not.toContain("timer");
});

test.each([true, false])("a guard that could not read never reports an empty cluster (forbidden: %s)", (isForbidden) => {
  const failure = { why: "cannot list nodes", isForbidden };
  const findings = checkCircumstances(plan(), view(), { ...quiet, unread: { underWay: failure, healers: failure } });
  expect(findings.map(({ ok }) => ok)).toEqual([isForbidden, isForbidden]);
  for (const { detail } of findings) expect(detail).toMatch(/^(not checked|could not check).*cannot list nodes/);
});
