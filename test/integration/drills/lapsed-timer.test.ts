import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Plan } from "../../../src/core/plan.ts";
import type { Target } from "../../../src/core/target/target.ts";
import { drills } from "../../../src/drills/index.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { planDigest } from "../../../src/runner/plan/digest.ts";
import { makePlan } from "../../../src/runner/plan/plan.ts";
import { runPlaybook } from "../../../src/runner/run-playbook.ts";
import { memoryTarget } from "../../support/memory-target.ts";
import { withoutDefaults } from "../../support/without-defaults.ts";

const { signal } = new AbortController();
const registry = {
  probes: [],
  assertions: [],
  drills: drills.map((drill) => ({ ...drill, needs: [] })),
};

function playbookWith(fields: string) {
  const text = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: lapsed, title: Lapsed }
spec:
  baseline: 0s
  after: { recoveredFor: 100ms, soak: 0s }
  method: [{ name: Kill, drill: etcd-member-crash, with: { member: m1 }, ${fields} }]
`);
  const parsed = parsePlaybook(text, "lapsed.yaml", registry, { set: {} });
  if ("problems" in parsed) throw new Error(JSON.stringify(parsed));
  return parsed.playbook;
}

/**
 * With `heartbeat`, the node's reply reports that the timer fired. With `list`, the target lists it
 * as fired.
 */
function targetWith(firedBy: string): Target {
  const target = memoryTarget({ lacks: ["etcd", "kube"] });
  return {
    ...target,
    runnerWatch: {
      covers: async () => true,
      start: async () => [async () => firedBy !== "heartbeat"],
    },
    undoTimers: async (within) =>
      (await target.undoTimers(within)).map((timer) =>
        firedBy === "list" ? { ...timer, state: "fired" } : timer,
      ),
  };
}

test.concurrent.for([
  ["hold: 0s", "nothing", "passed"],
  ["hold: 0s", "heartbeat", "inconclusive"],
  ["hold: 0s", "list", "inconclusive"],
  // It would have failed.
  ["healsWithin: 100ms", "heartbeat", "inconclusive"],
] as const)(
  "with %s and %s showing a fired timer, a run is %s",
  async ([fields, firedBy, outcome], context) => {
    const home = mkdtempSync(join(tmpdir(), "fd-lapsed-"));
    context.onTestFinished(() => rmSync(home, { recursive: true }));
    const options = {
      registry,
      home,
      reportsDir: home,
      operator: "test",
      version: "test",
      seed: 1,
      approvedPlan: null,
      repeat: null,
    };
    const result = await runPlaybook(
      {
        ...options,
        playbook: playbookWith(fields),
        target: targetWith(firedBy),
        onEvent: () => {},
      },
      signal,
    );
    expect([result.outcome, result.reasons[0]?.includes("auto-undo timer")]).toEqual([
      outcome,
      outcome === "inconclusive",
    ]);
  },
);

test("a plan notes that a timer fires early, without changing its digest", async () => {
  const plan = (target: Target): Promise<Plan> =>
    makePlan(playbookWith("hold: 1s"), registry, target, 1, signal);
  const { runnerWatch: _runnerWatch, ...deaf } = targetWith("nothing");
  const [early, late] = [await plan(targetWith("nothing")), await plan(deaf)];
  expect([early.steps[0]?.undoesEarly, late.steps[0]?.undoesEarly]).toEqual([true, undefined]);
  expect(planDigest(early)).toBe(planDigest(late));
});

test.each([
  ["maxDuration: 1m, deadline: 1m", "cannot have both deadline and maxDuration"],
  ["maxDuration: 1m, hold: 2m", "make the maxDuration longer than the hold"],
])("a step with %s is refused", (fields, problem) => {
  expect(() => playbookWith(fields)).toThrow(problem);
});
