import { expect, test } from "vitest";
import type { Plan, PlannedStep } from "../../src/core/plan.ts";
import { renderApprovable } from "../../src/report/plan-text.ts";
import {
  PLAN_FIELDS,
  planDigest,
  RUNBOOK_FIELDS,
  STEP_FIELDS,
} from "../../src/runner/plan/digest.ts";
import { findPlanChanges } from "../../src/runner/plan/plan-changes.ts";
import { ruleDigest } from "../../src/runner/plan/rule.ts";
import { messageText } from "../../src/text/say.ts";
import { at, drill, listEvents } from "./drill.ts";
import type { Scenario } from "./simulate.ts";

async function plan(name: string, scenario: Scenario = {}): Promise<Plan> {
  const onEvent = at("plan.resolved", ({ interrupt }) => interrupt());
  return listEvents(await drill(name, { ...scenario, onEvent }), "plan.resolved")[0]?.plan as Plan;
}

function editSteps(saved: Plan, edit: (step: PlannedStep) => object): Plan {
  return { ...saved, steps: saved.steps.map((step) => ({ ...step, ...edit(step) })) };
}

function reword(saved: Plan): Plan {
  return editSteps({ ...saved, supplied: ["harmless"] }, ({ name, undoes, runbook }) => ({
    ...(runbook && { runbook: { ...runbook, outside: ["harmless"] } }),
    name: `${name}!`,
    undoes: undoes && `${undoes}!`,
    breaks: ["harmless"],
    recovers: ["harmless"],
    undo: ["harmless"],
    blastRadius: "harmless",
  }));
}

test.each([
  "etcd/leader-crash",
  "workloads/node-drain",
  "kubernetes/restore",
  "runbooks/lost-quorum",
])("each field in the plan of %s is covered or display", async (name) => {
  const saved = await plan(name);
  const undeclared = (value: object, roles: object) =>
    Object.keys(value).filter((field) => !(field in roles));
  expect([
    ...undeclared(saved, PLAN_FIELDS),
    ...saved.steps.flatMap((step) => undeclared(step, STEP_FIELDS)),
    ...saved.steps.flatMap(({ runbook }) => undeclared(runbook ?? {}, RUNBOOK_FIELDS)),
  ]).toEqual([]);
  expect(planDigest(reword(saved))).toBe(planDigest(saved));
  expect(ruleDigest(reword(saved))).toBe(ruleDigest(saved));
  expect(findPlanChanges(reword(saved), saved)).toEqual([]);
});

test("the digest covers what is broken, for how long, and how it is undone", async () => {
  const saved = await plan("etcd/leader-crash");
  const edited = [
    ...["playbook", "parameters", "target", "seed", "suppliedParts", "accept"].map((field) => ({
      ...saved,
      [field]: "other",
    })),
    ...[
      "drill",
      "site",
      "with",
      "victims",
      "impact",
      "holdMs",
      "goal",
      "maxHoldMs",
      "heals",
      "rise",
      "deadlineMs",
      "undoes",
      "runbookListings",
    ].map((field) => editSteps(saved, () => ({ [field]: "other" }))),
    ...["breaks", "recovers", "undo", "cleanup"].map((phase) =>
      editSteps(saved, ({ operations }) => ({
        operations: operations && { ...operations, [phase]: [{ op: "other" }] },
      })),
    ),
    ...["sha256", "by", "limitMs", "steps"].map((field) =>
      editSteps(saved, () => ({ runbook: { [field]: "other" } })),
    ),
    editSteps(saved, () => ({ runbook: {} })),
  ];
  expect(new Set([saved, ...edited].map(planDigest)).size).toBe(edited.length + 1);
});

test("a changed operation is named, even if its words are the same", async () => {
  const saved = await plan("etcd/leader-crash");
  const now = JSON.parse(JSON.stringify(saved).replace('"how":"kill"', '"how":"term"')) as Plan;
  expect(findPlanChanges(saved, now).map((change) => messageText(change))).toEqual([
    expect.stringMatching(/was .*how="kill".* is now .*how="term"/),
  ]);
});

test("edited sentences can't deceive an approver", async () => {
  const [signed] = renderApprovable(reword(await plan("etcd/quorum-loss")), "", null).split(
    "As the planner saw it",
  );
  expect(signed).toMatch(/quorum \(2\) LOST.*member\.stop.* how="kill"/s);
  expect(signed).not.toContain("harmless");
});

test("an approver sees the clean-up as signed, and a runbook's warnings as not verified", async () => {
  const show = async (name: string) =>
    renderApprovable(reword(await plan(name)), "", null).split("As the planner saw it");
  expect((await show("kubernetes/restore"))[0]).toMatch(/Clean-up:\n {2}Step \d: \w+\./);
  const [signed, unsigned] = await show("runbooks/lost-quorum");
  expect(signed).not.toContain("harmless");
  expect(unsigned).toContain("MAY REACH BEYOND THE TARGET: harmless");
});

test("a plan matches in another folder, and with another PATH", async () => {
  const method = [{ drill: "command", with: { argv: ["true"], undo: ["true"] } }];
  const text = JSON.stringify({
    apiVersion: "firedrill.dev/v2",
    kind: "Playbook",
    metadata: { name: "own" },
    spec: { objectives: [{ rto: "5s" }], method },
  });
  const digestIn = async (cwd: string) =>
    planDigest(await plan("own", { text, before: () => ({ shell: { cwd, env: { PATH: cwd } } }) }));
  expect(await digestIn("/one")).toBe(await digestIn("/other"));
});
