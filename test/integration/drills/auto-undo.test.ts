// Lists what undoes each drill on real machines when the runner is gone.
// docs/reference/auto-undo.md has the same list for users.
import { expect, test } from "vitest";
import type { AutoUndo, Plan, PlannedStep } from "../../../src/core/plan.ts";
import { renderPlan } from "../../../src/report/plan-text.ts";
import { planDigest } from "../../../src/runner/plan/digest.ts";
import { clusterUndoTimers } from "../../../src/targets/cluster/undo-timers/undo-timers.ts";
import { ABANDONED_RUNS } from "../../support/abandoned-runs.ts";
import { kubeadmPlaces, operationsOn } from "../../support/cluster-places.ts";
import { CONTRACT_CASES, type ContractCase, makeTarget } from "../../support/contract-cases.ts";
import { fakeNode } from "../../support/fake-node.ts";
import { contextFor, memoryTarget } from "../../support/memory-target.ts";

const never = new AbortController().signal;

async function undoMechanism(its: ContractCase): Promise<string> {
  const target = await makeTarget(its);
  const bound = its.drill.bind(its.params);
  const { undo } = bound.plan(await bound.prepare(contextFor(target)));
  const machines = ((await target.readState(never)).machines ?? []).map(({ name, controlPlane }) =>
    fakeNode(name, { controlPlane }),
  );
  const { nodes, guardian } = await clusterUndoTimers(
    { ...kubeadmPlaces(machines), dir: "" },
    operationsOn(machines),
    null,
  ).who(undo, never);
  if (guardian.length === 0) return nodes.length === 0 ? "nothing to undo on the cluster" : "nodes";
  return nodes.length === 0 ? "not the nodes" : "nodes in part";
}

test("each drill is auto-undone by the expected mechanism", async () => {
  const found: Record<string, string[]> = {};
  for (const [, each] of CONTRACT_CASES.filter(
    ([, { kubernetes, before }]) => kubernetes === "kubeadm" && before.length === 0,
  )) {
    const who = await undoMechanism(each);
    found[who] = [...new Set([...(found[who] ?? []), each.drill.id])];
  }
  // The test on real machines only omits drills that need a person, an add-on or a disk, and those
  // in runbooks.test.ts.
  const abandoned = new Set(
    ABANDONED_RUNS.flatMap(({ faults }) => faults.map(({ drill }) => drill)),
  );
  const withUndo = [...(found["nodes"] ?? []), ...(found["not the nodes"] ?? [])];
  expect(withUndo.filter((drill) => !abandoned.has(drill)).toSorted()).toEqual([
    "cnpg-restore",
    "disk-full",
    "disk-stall",
    "etcd-cluster-damage",
    "etcd-member-damage",
    "gitops-rebuild",
    "manual",
    "velero-restore",
  ]);
  expect(found).toMatchInlineSnapshot(`
    {
      "nodes": [
        "api-overload",
        "apiserver-kill",
        "apiserver-pause",
        "certificate-expiry",
        "certificate-renewal",
        "controller-manager-failover",
        "coredns-outage",
        "dependency-outage",
        "disk-full",
        "disk-slow",
        "disk-stall",
        "etcd-corrupt-member",
        "etcd-delay",
        "etcd-force-new-cluster",
        "etcd-member-crash",
        "etcd-member-pause",
        "etcd-member-replace",
        "etcd-member-stop",
        "etcd-nospace",
        "etcd-partition",
        "etcd-quorum-loss",
        "etcd-snapshot-restore",
        "kubelet-stop",
        "network-partition",
        "network-service-restart",
        "node-command",
        "node-drain",
        "node-label-remove",
        "node-offline",
        "scheduler-failover",
        "server-lost",
        "webhook-outage",
      ],
      "nodes in part": [
        "node-lost-with-volumes",
      ],
      "not the nodes": [
        "certificate-expiry",
        "cnpg-restore",
        "cold-start",
        "command",
        "etcd-cluster-damage",
        "etcd-member-damage",
        "gitops-rebuild",
        "manual",
        "namespace-delete",
        "node-lost-with-volumes",
        "node-offline",
        "node-reboot",
        "upgrade-rehearsal",
        "velero-restore",
      ],
      "nothing to undo on the cluster": [
        "backup-rehearsal",
        "change",
        "cluster-rebuild",
        "container-kill",
        "database-restore",
        "etcd-compact",
        "etcd-defrag",
        "etcd-leader-move",
        "etcd-snapshot",
        "pod-eviction",
        "pod-kill",
        "primary-lost",
        "release-change",
        "rolling-restart",
      ],
    }
  `);
});

function planWith(autoUndo?: AutoUndo): Plan {
  const step: PlannedStep = {
    id: "s1",
    name: "a",
    kind: "drill",
    drill: "a",
    with: null,
    victims: [],
    holdMs: 0,
    deadlineMs: 1000,
    breaks: [],
    recovers: [],
    undo: ["back"],
    undoes: null,
    blastRadius: "none",
    ...(autoUndo && { autoUndo }),
  };
  const target = { type: "cluster", fingerprint: "f", throwAway: false, members: [] };
  return { playbook: { name: "a", sha256: "" }, parameters: {}, target, seed: 1, steps: [step] };
}

test("the plan names the auto-undo mechanism without changing its digest", async () => {
  const facts = await memoryTarget().facts(never);
  const [byNodes, byGuardian] = [
    planWith({ nodes: ["cp-1"], guardian: [] }),
    planWith({ nodes: [], guardian: ["node.power"] }),
  ];
  expect(renderPlan(byNodes, "", [], facts)).toContain(
    "a timer on cp-1 undoes it at the deadline, without this machine",
  );
  expect(renderPlan(byGuardian, "", [], facts)).toContain(
    "NEEDS THIS MACHINE: a guardian process here runs node.power",
  );
  expect(planDigest(byNodes)).toBe(planDigest(planWith()));
});

test("the plan shows every word of a custom command", async () => {
  const command = `cp /var/lib/app/state /var/tmp/state; ${"echo starting; ".repeat(9)}systemctl stop kubelet`;
  const plan = planWith();
  const steps = plan.steps.map((step) => ({
    ...step,
    with: { argv: ["sh", "-c", command] },
    breaks: [command],
  }));
  expect(renderPlan({ ...plan, steps }, "", [], await memoryTarget().facts(never))).toContain(
    command,
  );
});

test.each([
  [{ nodes: ["w1"], guardian: [] }, false, "no sooner:"],
  [{ nodes: [], guardian: ["node.power"] }, false, "no sooner:"],
  [{ nodes: ["w1"], guardian: [], throughApi: true }, true, "can't reach the Kubernetes API,"],
  [{ nodes: [], guardian: [], podIn: "undo" }, true, "if this machine dies too,"],
] as const)("the plan says how long a fault can last with %j", async (who, isEarly, when) => {
  const plan = planWith(who);
  const steps = plan.steps.map((step) => ({ ...step, ...(isEarly && { undoesEarly: isEarly }) }));
  expect(renderPlan({ ...plan, steps }, "", [], await memoryTarget().facts(never))).toContain(
    `${when} the fault can last up to 1 s`,
  );
});
