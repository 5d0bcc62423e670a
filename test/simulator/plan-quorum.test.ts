// Each step of a plan says of the quorum what the guard says.
import { expect, test } from "vitest";
import type { Plan } from "../../src/core/plan.ts";
import { renderApprovable, renderStep } from "../../src/report/plan-text.ts";
import { at, drill, listEvents } from "./drill.ts";
import { ownPlaybook } from "./results.ts";

function crash(name: string, member: string) {
  return { name, drill: "etcd-member-crash", with: { member } };
}
const FIRST = crash("First", "cp-2");
const SECOND = crash("Second", "cp-3");
const CUT = { name: "Cut", drill: "etcd-partition", with: { isolate: "cp-3", from: "leader" } };
const OFFLINE = { name: "Offline", drill: "node-offline", with: { node: "cp-3", how: "poweroff" } };

function overlap(first: { readonly name: string }, second: object): readonly object[] {
  return [first, second, { undo: first.name }];
}

async function plan(method: readonly object[]) {
  const text = ownPlaybook({ objectives: [{ rto: "60s" }], method });
  const onEvent = at("probes.started", ({ interrupt }) => interrupt());
  const run = await drill("ours", { text, onEvent });
  return {
    plan: listEvents(run, "plan.resolved")[0]?.plan as Plan,
    isAllowed: listEvents(run, "guard.checked").find(({ guard }) => guard === "quorum")?.ok,
  };
}

function listClaims(text: string): string {
  return [...text.matchAll(/quorum (?:\(\d\)|is) (kept|LOST)/g)].map(([, word]) => word).join(" ");
}

function render({ steps }: Plan): string {
  return steps.flatMap((step, index) => renderStep(step, index, (same) => same, [])).join("\n");
}

test.each([
  ["two crashes", overlap(FIRST, SECOND), "kept LOST"],
  ["two crashes in turn", [FIRST, { undo: "First" }, SECOND], "kept kept"],
  ["a crash, then a cut", overlap(FIRST, CUT), "kept LOST"],
  ["a cut, then a crash", overlap(CUT, FIRST), "kept LOST"],
  ["a crash, then a node", overlap(FIRST, OFFLINE), "kept LOST"],
  ["a crash, then its own node", overlap(SECOND, OFFLINE), "kept kept"],
])("%s", async (_name, method, claims) => {
  const planned = await plan(method);
  expect(listClaims(render(planned.plan))).toBe(claims);
  expect(listClaims(renderApprovable(planned.plan, "", null))).toBe(claims);
  expect(planned.isAllowed).toBe(!claims.includes("LOST"));
});

test("a step's blast radius counts the other faults that are in", async () => {
  const { plan: live } = await plan(overlap(FIRST, SECOND));
  expect(live.steps[1]?.blastRadius).toBe(
    "1 of 3 voting members down, 1 more already out of service, 1 left, quorum (2) LOST",
  );
});
