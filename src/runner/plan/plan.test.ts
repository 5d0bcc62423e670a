import { expect, test } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { loadRegistry } from "../../app/registry.ts";
import type { KubeObject } from "../../core/kube/objects.ts";
import type { Plan } from "../../core/plan.ts";
import { parsePlaybook } from "../../playbook/parse.ts";
import { renderPlan } from "../../report/plan-text.ts";
import { planDigest } from "./digest.ts";
import { makePlan } from "./plan.ts";

const DRAIN = `apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: drain, title: Drain }
spec:
  method: [{ name: Drain, drill: node-drain, with: { node: node-1 } }]
`;

test("a plan names the budget that blocks a drain, and its digest ignores the changing counts", async () => {
  const signal = new AbortController().signal;
  const registry = await loadRegistry();
  const parsed = parsePlaybook(DRAIN, "drain.yaml", registry, { set: {} });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const target = memoryTarget({ kubernetes: "own" });
  const planned = (): Promise<Plan> => makePlan(parsed.playbook, registry, target, 1, signal);
  const open = await planned();
  expect(open.steps[0]?.notes).toEqual([
    "PodDisruptionBudget demo/web allows 1 at a time: 6 pods are healthy, 5 must be",
  ]);

  const spec = { selector: { matchLabels: { app: "web" } }, maxUnavailable: 0 };
  target.plane?.kube.put("poddisruptionbudgets", {
    metadata: { name: "web", namespace: "demo" },
    spec,
  } as KubeObject);
  const blocked = await planned();
  const text = renderPlan(blocked, planDigest(blocked), [], await target.facts(signal));
  expect(text).toContain(
    "PodDisruptionBudget demo/web allows no disruption now: 6 pods are healthy, 6 must be",
  );
  expect(planDigest(blocked)).toBe(planDigest(open));
  expect(planDigest({ ...open, unwatched: ["reworded"] })).toBe(planDigest(open));
  expect(planDigest({ ...blocked, seed: 2 })).not.toBe(planDigest(open));
});

test("a step gets time for a large database, and one that grows a little keeps the plan's digest", async () => {
  const signal = new AbortController().signal;
  const registry = await loadRegistry();
  const method =
    "  method: [{ name: Save, drill: etcd-snapshot }, { name: Lose, drill: etcd-snapshot-restore, with: { from: Save } }]\n";
  const parsed = parsePlaybook(DRAIN.replace(/ {2}method:.*\n/, method), "save.yaml", registry, {
    set: {},
  });
  if (!("playbook" in parsed)) throw new Error(JSON.stringify(parsed));
  const target = memoryTarget();
  const planned = (dbSizeBytes: number): Promise<Plan> => {
    const look: typeof target.readState = async (inner) => {
      const view = await target.readState(inner);
      return { ...view, members: view.members.map((member) => ({ ...member, dbSizeBytes })) };
    };
    return makePlan(parsed.playbook, registry, { ...target, readState: look }, 1, signal);
  };
  const [small, large, grown] = [await planned(20e6), await planned(1e9), await planned(1.01e9)];
  for (const [index, step] of large.steps.entries()) {
    // 1 GB at 10 MB/s takes 100 s, and every drill reads it several times.
    expect(step.deadlineMs).toBeGreaterThan((small.steps[index]?.deadlineMs ?? 0) + 500_000);
  }
  expect(planDigest(grown)).toBe(planDigest(large));
  expect(small.steps.map(({ deadlineMs }) => deadlineMs)).toEqual([140_000, 80_000]);
});
