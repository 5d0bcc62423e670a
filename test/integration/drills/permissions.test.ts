// Checks that each component's declared Kubernetes permissions exactly match the calls it makes.

import { describe, expect, test } from "vitest";
import { assertions } from "../../../src/assertions/index.ts";
import type { Pod } from "../../../src/core/kube/objects.ts";
import {
  CANARY_NAMESPACE,
  coversAccess,
  formatAccess,
  type KubeAccess,
  type Permission,
  splitPermission,
} from "../../../src/core/kube/permission.ts";
import { type Op, opPermissions } from "../../../src/core/operations/index.ts";
import { drills } from "../../../src/drills/index.ts";
import { kubeadm } from "../../../src/nodes/layouts/kubeadm/index.ts";
import type { KubeOp } from "../../../src/operations/kube/calls.ts";
import { performKubeOp } from "../../../src/operations/kube/ops.ts";
import { probes } from "../../../src/probes/index.ts";
import { prepareKube } from "../../../src/probes/prepare-kube.ts";
import { probers } from "../../../src/probes/probers/index.ts";
import type { PlannedRow } from "../../../src/probes/rows.ts";
import { clusterMetrics } from "../../../src/targets/cluster/inspect/metrics.ts";
import { waitNodesReady } from "../../../src/targets/cluster/operations/power/wait-ready.ts";
import { say } from "../../../src/text/say.ts";
import { CONTRACT_CASES, makeTarget } from "../../support/contract-cases.ts";
import { type FakeKube, fakeKube } from "../../support/fake-kube.ts";
import { fakeNode } from "../../support/fake-node.ts";
import { fakeOpener, RUN_NAMESPACE, sampleContext } from "../../support/kube-samples.ts";
import { contextFor, memoryTarget } from "../../support/memory-target.ts";
import { probeParams } from "../../support/probe-params.ts";

const { signal } = new AbortController();
/** Requested by every run, and open to every user. */
const PUBLIC = new Set(["/readyz", "/version"]);

function compare(
  declared: readonly Permission[],
  asked: readonly KubeAccess[],
): { readonly undeclared: string[]; readonly unused: string[] } {
  const has = declared.flatMap(splitPermission);
  const isAsked = (access: KubeAccess): boolean => asked.some((each) => coversAccess(access, each));
  return {
    undeclared: listed(
      asked.filter(
        (access) => !PUBLIC.has(access.on) && !has.some((each) => coversAccess(each, access)),
      ),
    ),
    unused: listed(
      declared
        .filter(({ optional }) => optional === undefined)
        .flatMap(splitPermission)
        .filter((access) => !isAsked(access)),
    ),
  };
}
const listed = (accesses: readonly KubeAccess[]): string[] => [
  ...new Set(accesses.map(formatAccess)),
];
const EXACT = { undeclared: [], unused: [] };

test("undeclared calls and unused declarations are both reported", () => {
  const declared: Permission[] = [
    { verbs: ["list"], on: "pods", namespace: "demo", purpose: say`x` },
  ];
  expect(compare(declared, [{ verb: "list", on: "pods" }])).toEqual({
    undeclared: ["list pods in every namespace"],
    unused: ["list pods in namespace demo"],
  });
});

describe("operations", () => {
  const pod = {
    metadata: {
      name: "web-1",
      namespace: "demo",
      uid: "u1",
      ownerReferences: [owner("DaemonSet")],
    },
    spec: { nodeName: "n" },
  };
  const evicted = {
    metadata: {
      name: "web-2",
      namespace: "demo",
      uid: "u2",
      ownerReferences: [owner("ReplicaSet")],
    },
    spec: { nodeName: "n" },
  };
  const drain = {
    op: "kube.drain",
    node: "n",
    ignoreDaemonSets: true,
    deleteEmptyDirData: false,
    force: false,
    gracePeriodSeconds: null,
    timeoutMs: 5000,
  } as const;
  const scale = {
    op: "kube.scale",
    resource: "statefulsets",
    namespace: "demo",
    name: "db",
    replicas: 0,
    tag: "fd-a-1",
  } as const;
  const canary = {
    metadata: { name: "c", namespace: "drills", labels: { "firedrill.dev/run": "r" } },
  };
  test.each<KubeOp>([
    { op: "kube.cordon", node: "n", unschedulable: true, tag: "fd-a-1" },
    { ...drain, disableEviction: false },
    { ...drain, disableEviction: true },
    {
      op: "kube.deletePods",
      namespace: "demo",
      pods: [{ name: "web-1", uid: "u1" }],
      gracePeriodSeconds: 0,
    },
    scale,
    { op: "kube.deleteNamespace", name: "firedrill-ab12" },
    { op: "kube.deleteCanaries", namespace: "drills", run: "r" },
    { op: "wait.apiReady", components: ["apiserver-1"] },
  ])("$op makes exactly the calls it declares", async (op) => {
    const kube = fakeKube();
    kube.put("nodes", { metadata: { name: "n" } });
    kube.put("pods", pod);
    kube.put("pods", evicted);
    kube.put("daemonsets", { metadata: { name: "o", namespace: "demo" } });
    kube.put("statefulsets", { metadata: { name: "db", namespace: "demo" } });
    kube.put("namespaces", {
      metadata: { name: "firedrill-ab12", labels: { "firedrill.dev/run": "r" } },
    });
    for (const resource of ["pods", "deployments", "configmaps"] as const)
      kube.put(resource, canary);
    await performKubeOp(op, { kube }, signal);
    expect(compare(opPermissions(op), kube.accesses)).toEqual(EXACT);
  });

  test("wait.nodesReady makes exactly the calls it declares", async () => {
    const kube = fakeKube(["apiserver-1"]);
    const node = fakeNode("w-1");
    node.onScript = () => "1100 1000";
    kube.put("nodes", {
      metadata: { name: "w-1" },
      status: { conditions: [{ type: "Ready", status: "True" }] },
    } as never);
    const spec = { renewTime: new Date(1_090_000).toISOString(), leaseDurationSeconds: 40 };
    kube.put("leases", { metadata: { name: "w-1", namespace: "kube-node-lease" }, spec } as never);
    const scan = async () => ({
      processes: [{ role: "kubelet", pid: 2, startTime: "1", stopped: false }],
    });
    const op = { op: "wait.nodesReady", nodes: ["w-1"] } as const;
    await waitNodesReady({ ...op, nodes: ["w-1"] }, { kube, scan } as never, () => node, signal);
    expect(compare(opPermissions({ op: op.op }), kube.accesses)).toEqual(EXACT);
  });
});

function owner(kind: string) {
  return { apiVersion: "apps/v1", kind, name: "o", uid: "o", controller: true };
}

test("every drill's reads and operations match its declared permissions, with any parameters", async () => {
  const found = new Map<string, { readonly undeclared: string[]; readonly unused: Set<string> }>();
  for (const [name, its] of CONTRACT_CASES) {
    const { drill, params } = its;
    const target = await makeTarget(its);
    const bound = drill.bind(params);
    const look = contextFor(target);
    const state = await bound.prepare(look);
    await bound.fingerprint(look, state);
    const { breaks, recovers, undo, cleanup } = bound.plan(state);
    const ops: readonly Op[] = [...breaks, ...recovers, ...undo, ...cleanup];
    const asked = [
      ...(target.plane?.kube.accesses ?? []),
      ...ops.flatMap((op) => opPermissions(op).flatMap(splitPermission)),
    ];
    const { undeclared, unused } = compare(inRunNamespace(bound.permissions), asked);
    const known = found.get(drill.id);
    // A permission is unused only if no parameter set uses it.
    const still = new Set(
      known === undefined ? unused : unused.filter((each) => known.unused.has(each)),
    );
    found.set(drill.id, {
      undeclared: [...(known?.undeclared ?? []), ...undeclared.map((each) => `${name}: ${each}`)],
      unused: still,
    });
  }
  expect([...found].flatMap(([, { undeclared }]) => undeclared)).toEqual([]);
  expect(
    [...found].flatMap(([id, { unused }]) => [...unused].map((each) => `${id}: ${each}`)),
  ).toEqual([]);
  expect(found.size).toBe(drills.filter(({ id }) => !id.startsWith("site-")).length);
});

/** Moves canary permissions to the namespace that these tests use. */
function inRunNamespace(permissions: readonly Permission[]): readonly Permission[] {
  return permissions.map((each) =>
    each.namespace === CANARY_NAMESPACE ? { ...each, namespace: RUN_NAMESPACE } : each,
  );
}
/** Every run may create its own namespace. */
const NAMESPACES: readonly Permission[] = [
  { verbs: ["get", "create"], on: "namespaces", purpose: say`` },
];
const withoutNamespaces = (accesses: readonly KubeAccess[]): readonly KubeAccess[] =>
  accesses.filter(
    (access) =>
      !NAMESPACES.flatMap(splitPermission).some((each) => coversAccess(each, access)) ||
      access.name === "default",
  );

function workingKube(): FakeKube {
  const kube = fakeKube();
  kube.onExec = () => "1 uid w-1\n";
  kube.put("namespaces", { metadata: { name: "default" } });
  kube.put("namespaces", { metadata: { name: RUN_NAMESPACE } });
  kube.put("serviceaccounts", { metadata: { name: "default", namespace: RUN_NAMESPACE } });
  kube.put("pods", { metadata: { name: "web", namespace: "demo" } });
  kube.put("pods", {
    metadata: { name: "db", namespace: "demo", labels: { app: "db" } },
    status: { phase: "Running" },
  } as Pod);
  kube.put("nodes", { metadata: { name: "w-1" } });
  kube.put("pods", {
    metadata: {
      name: "kube-scheduler-cp-1",
      namespace: "kube-system",
      labels: { component: "kube-scheduler" },
    },
  });
  return kube;
}

describe("assertions", () => {
  const GIVEN: Readonly<Record<string, readonly Readonly<Record<string, unknown>>[]>> = {
    "api-latency": [{ shots: 1 }],
    "drain-complete": [{ from: "Drain it" }],
    "lease-held": [{}, { lease: "demo/own" }],
    metric: ["apiserver", "kubelet", "scheduler"].map((component) => ({
      component,
      metric: "up",
      below: 1,
    })),
    "pod-command": [{ namespace: "demo", selector: "app=db", argv: ["true"] }],
    "replicas-caught-up": [{ namespace: "demo", selector: "app=db" }],
    "single-primary": [{ namespace: "demo", selector: "app=db" }],
    "pdb-respected": [{}, { namespace: "demo" }],
    "watch-fresh": [{ resources: ["pods"] }],
    "workloads-available": [{}, { namespace: "demo", kinds: ["deployments"] }],
  };
  /** Calls that this cluster gives no occasion for. */
  const RARE_CALLS: Readonly<Record<string, readonly string[]>> = {
    // Only if an evicted pod is back on its node.
    "drain-complete": ["list services in every namespace"],
    // Only after a fault.
    "workloads-available": ["list pods in namespace demo"],
    // Only if the watch stays silent, which takes seconds to notice.
    "pod-schedulable": [`get pods in namespace ${RUN_NAMESPACE}`],
  };
  const cases = assertions.flatMap((assertion) =>
    (GIVEN[assertion.id] ?? [{}]).map((params) => [assertion.id, params, assertion] as const),
  );
  test.each(cases.filter(([id, , { needs }]) => needs.includes("kube") || GIVEN[id] !== undefined))(
    "%s %j makes exactly the calls it declares",
    async (id, params, assertion) => {
      const kube = workingKube();
      kube.onChange = (type, resource, object) => {
        if (type === "ADDED" && resource === "pods")
          kube.put("pods", { ...object, spec: { nodeName: "n" } } as Pod);
      };
      const metrics = clusterMetrics({
        layout: kubeadm,
        machines: [],
        clients: { names: [] } as never,
        kube,
      });
      const target = { ...memoryTarget({ lacks: ["etcd"] }), kube, metrics };
      const context = {
        target,
        signal,
        runId: sampleContext().runId,
        baseline: null,
        output: () => ({ node: "w-1", uids: [], owners: ["demo/back"], jobs: ["demo/billing"] }),
      };
      if (id === "drain-complete")
        kube.put("pods", {
          metadata: { namespace: "demo", name: "back" },
          spec: { nodeName: "w-1" },
        } as Pod);
      await assertion.remember?.(params)(context);
      const following = await assertion.follow?.(params)(context);
      await assertion.bind(params)(context);
      await following?.[Symbol.asyncDispose]();
      const { undeclared, unused } = compare(
        inRunNamespace(assertion.permissions(params)),
        withoutNamespaces(kube.accesses),
      );
      expect(undeclared).toEqual([]);
      expect(unused.filter((call) => RARE_CALLS[id]?.includes(call) !== true)).toEqual([]);
    },
  );
});

describe("probes", () => {
  // A feed needs a real pod, so test/pod/customers.test.ts runs it with the printed roles.
  const ids = probes
    .filter(({ needs, traits }) => needs.includes("kube") && traits.sampledBy !== "feed")
    .map(({ id }) => id);
  test("every probe that needs the API is covered", () => {
    expect(ids.filter((id) => probers[id] === undefined)).toEqual([]);
  });

  test.each(ids)("%s makes exactly the calls it declares", async (id) => {
    const kube = workingKube();
    const context = sampleContext({ deadlineMs: 100, params: probeParams(id, "up") });
    const row = { type: id, params: context.params } as PlannedRow;
    // Canaries get a trial run before the first sample.
    await prepareKube(
      [row],
      { connection: context.connection, runId: context.runId, open: fakeOpener(kube) },
      signal,
    );
    const prober = probers[id]?.open(context, fakeOpener(kube));
    await prober?.sample(1);
    prober?.[Symbol.dispose]();
    const declared = probes.find((each) => each.id === id)?.permissions?.(context.params) ?? [];
    expect(compare(inRunNamespace(declared), withoutNamespaces(kube.accesses))).toEqual(EXACT);
  });
});
