// The default drain goes where the team's pods are, and says so if it moved none.
import { expect, test } from "vitest";
import type { Pod, Service } from "../../src/core/kube/objects.ts";
import { proposeMovingData } from "../../src/measure/reach.ts";
import { planDigest } from "../../src/runner/plan/digest.ts";
import { makePlan } from "../../src/runner/plan/plan.ts";
import { pod } from "../support/fake-components.ts";
import { memoryTarget } from "../support/memory-target.ts";
import { printedRun } from "../support/printed-run.ts";
import { drill, listEvents } from "./drill.ts";
import { addCart } from "./model/objects.ts";
import { NEVER } from "./model/timers.ts";
import { loadShipped, registry } from "./playbooks.ts";
import { failHalfFor, HOST_PATH, markNew } from "./weaknesses.ts";

/** w-1 has the most pods, and w-2 most of the team's. */
function lopsidedTarget(volumes: NonNullable<NonNullable<Pod["spec"]>["volumes"]> = []) {
  const target = memoryTarget({ kubernetes: "kubeadm" });
  const kube = target.plane?.kube;
  for (let n = 0; n < 12; n++)
    kube?.put("pods", pod("kube-system", `addon-${n}`, {}, "ReplicaSet", "addon", "w-1"));
  for (let n = 0; n < 5; n++) {
    const cart: Pod = pod("shop", `cart-${n}`, {}, "ReplicaSet", "cart", "w-2");
    kube?.put("pods", { ...cart, spec: { ...cart.spec, volumes } } as Pod);
  }
  return target;
}

test("a drain prefers the team's pods", async () => {
  const [playbook, target] = [await loadShipped("workloads/node-drain"), lopsidedTarget()];
  const { steps } = await makePlan(playbook, registry, target, 1, NEVER);
  expect(steps[0]?.nodesDown).toEqual(["w-2"]);
});

test("a refusal for an emptyDir names a --set that works", async () => {
  const target = lopsidedTarget([{ name: "tmp", emptyDir: {} }]);
  const plan = async (set = {}) =>
    makePlan(
      await loadShipped("workloads/node-drain", { node: "w-2", ...set }),
      registry,
      target,
      1,
      NEVER,
    );
  await expect(plan()).rejects.toMatchObject({
    hint: expect.stringContaining("--set deleteEmptyDirData=true"),
  });
  expect((await plan({ deleteEmptyDirData: "true" })).steps[0]?.nodesDown).toEqual(["w-2"]);
});

test.each([true, false])("with applications: %s, the result tells if none was hit", async (has) => {
  const { events } = await drill("workloads/node-drain", {
    prepare: (world) => {
      if (has) return;
      const { kube } = world.cluster();
      for (const kind of [
        "deployments",
        "statefulsets",
        "pods",
        "services",
        "poddisruptionbudgets",
      ] as const)
        for (const { metadata } of kube.all(kind))
          if (metadata.namespace !== "kube-system")
            kube.drop(kind, metadata.namespace, metadata.name);
    },
  });
  const { outcome, verdict } = printedRun(events, { head: "", problem: null });
  expect([outcome, verdict.includes("evicted no application pod")]).toEqual(["passed", !has]);
  expect(JSON.stringify(listEvents({ events }, "plan.resolved")).includes("evicts NO POD")).toBe(
    !has,
  );
});

test("data left on the node is in the plan and the result, but not in the digest", async () => {
  const { events, outcome } = await drill("workloads/node-drain", HOST_PATH);
  const [{ plan, digest } = expect.unreachable()] = listEvents({ events }, "plan.resolved");
  expect(plan.steps[0]?.notes?.join()).toMatch(/LEAVES DATA .*demo\/notes-\d+ \(\/var\/notes\)/);
  expect(JSON.stringify(plan.steps.map(({ notes: _notes, ...step }) => step))).not.toContain(
    "/var/notes",
  );
  expect(planDigest({ ...plan, steps: plan.steps.map((step) => ({ ...step, notes: [] })) })).toBe(
    digest,
  );
  const record = printedRun(events, { head: "", problem: null });
  expect([outcome, record.verdict]).toEqual(["passed", expect.stringContaining("/var/notes")]);
  expect(proposeMovingData(record)).toHaveLength(1);
});

test.each([
  ["Local", "w-1", true],
  ["Local", "w-2", false],
  ["Cluster", "w-1", false],
])(
  "a Service with the policy %s and a pod on w-1, when %s is drained",
  async (externalTrafficPolicy, node, isNamed) => {
    const run = await drill("workloads/node-drain", {
      set: { node },
      prepare: (world) => {
        addCart(world.cluster(), "deployments");
        for (const { metadata, spec = {} } of world.cluster().kube.all<Service>("services"))
          if (metadata.name === "cart") Object.assign(spec, { externalTrafficPolicy });
      },
    });
    const { findings } = printedRun(run.events, { head: "", problem: null });
    const notes = listEvents(run, "plan.resolved")[0]?.plan.steps[0]?.notes ?? [];
    expect([
      findings.some(({ what }) => what.includes("traffic from outside to demo/cart")),
      notes.some((note) => note.includes("port of Service demo/cart")),
    ]).toEqual([isNamed, isNamed]);
  },
);

test.each([
  ["web", /requests to demo\/web failed while its pods stopped/, /preStop/],
  ["cart", /requests to demo\/cart failed, because the drain took all/, /second ready replica/],
])("a drain that passes still names the requests that %s failed", async (name, what, advice) => {
  const run = await drill("workloads/node-drain", {
    set: { node: "w-1" },
    prepare: (world) => name === "cart" && addCart(world.cluster(), "deployments"),
    onEvent: ({ type }, { world }) => {
      if (type === "step.injected" && name === "web") failHalfFor(world, name, 2000);
      if (type === "step.undone") markNew(world, name);
    },
  });
  const { outcome, findings } = printedRun(run.events, { head: "", problem: null });
  const note = findings.find(({ isAlwaysShown }) => isAlwaysShown);
  expect([outcome, note?.what, note?.next?.text]).toEqual([
    "passed",
    expect.stringMatching(what),
    expect.stringMatching(advice),
  ]);
});

test("a drain fails if it ends a Job, and says how to keep the Job alive", async () => {
  const metadata = { namespace: "demo", name: "billing" };
  const run = await drill("workloads/node-drain", {
    set: { node: "w-1" },
    before: ({ world }) =>
      void world.cluster().kube.put("pods", pod("demo", "billing-x", {}, "Job", "billing", "w-1")),
    onEvent: ({ type }, { world }) => {
      const status = { conditions: [{ type: "Failed", status: "True" }] };
      if (type === "step.injected") world.cluster().kube.put("jobs", { metadata, status } as Pod);
    },
  });
  const { outcome, findings } = printedRun(run.events, { head: "", problem: null });
  expect([outcome, findings[0]?.what, findings[0]?.next?.text]).toEqual([
    "failed",
    expect.stringMatching(/made Job demo\/billing fail for good\.$/),
    expect.stringMatching(/^Run the Job again/),
  ]);
});

test("a drain has no verdict if a Job that it evicted is gone", async () => {
  const run = await drill("workloads/node-drain", {
    set: { node: "w-1" },
    before: ({ world }) =>
      void world.cluster().kube.put("pods", pod("demo", "billing-x", {}, "Job", "billing", "w-1")),
  });
  expect(printedRun(run.events, { head: "", problem: null })).toMatchObject({
    outcome: "inconclusive",
    verdict: expect.stringContaining("demo/billing is gone"),
  });
});
