// A fault that ends before Kubernetes notices a silent node must not hide that node.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createError, type ErrorCode } from "../../src/core/errors.ts";
import type { KubeClient } from "../../src/core/kube/client.ts";
import type { KubeAccess } from "../../src/core/kube/permission.ts";
import { say } from "../../src/text/say.ts";
import { at, drill, listEvents } from "./drill.ts";
import type { Stage } from "./simulate.ts";

const REAL = { environment: "staging", isApproved: true, withKubernetes: true } as const;
const set = { server: "apiserver-cp-1" };
const TIED = { kubeletServers: { "w-1": "cp-1" } };
/** In the model, the pods of a silent kubelet give no answer either. */
const NO_PODS = { ...REAL, set: { clientPaths: "false" } };
const KUBEADM = { kubeletServers: { "cp-1": "cp-1", "cp-2": "cp-2", "cp-3": "cp-3" } };

const withoutLogins = ({ target }: Stage) => ({
  target: {
    ...target,
    machines: target.machines && { ...target.machines, kubeletServer: async () => null },
  },
});

function failLeaseLists({ target }: Stage, code: ErrorCode, fails = () => true) {
  const kube = target.kube as KubeClient;
  const list: KubeClient["list"] = (resource, ...rest) =>
    resource === "leases" && fails()
      ? Promise.reject(createError(code, say`nothing`))
      : kube.list(resource, ...rest);
  return { target: { ...target, kube: { ...kube, list } } };
}

test.each([
  ["kubernetes/apiserver-crash", { set }],
  ["kubernetes/apiserver-crash", { ...REAL, set }],
  ["etcd/leader-stop", REAL],
])(
  "%s fails for a worker that is tied to the victim, but not for its own kubelet",
  async (name, how) => {
    const healthy = await drill(name, { ...how, traits: KUBEADM });
    expect(healthy.outcome).toBe("passed");
    expect(listEvents(healthy, "leases.checked")).toEqual([
      { step: "s1", watched: expect.any(Number), isDue: name.includes("apiserver") || undefined },
    ]);
    const tied = await drill(name, { ...how, traits: TIED });
    expect(tied.outcome).toBe("failed");
    expect(tied.reasons[0]).toMatch(/^No heartbeat came from w-1 .* only the API server on cp-1/);
    expect(tied.world.cluster().kube.all("events")).toEqual([]);
  },
);

test("the default hold is long enough without the kubelet's settings", async () => {
  const run = await drill("kubernetes/apiserver-crash", {
    ...REAL,
    set,
    traits: TIED,
    before: withoutLogins,
  });
  expect(run.outcome).toBe("failed");
  expect(run.summary).toMatch(/^No heartbeat came from w-1/);
});

test.each([{}, REAL])("leaders whose standbys don't take over fail the run: %j", async (how) => {
  const run = await drill("kubernetes/apiserver-crash", {
    ...how,
    set,
    traits: { standbyMayLead: false },
  });
  expect(run.outcome).toBe("failed");
  expect(run.reasons[0]).toMatch(/^There was no leader of kube-controller-manager and kube-sch/);
});

test("a standby that may hang gets more time, and the suggested hold decides", async () => {
  const scenario = { ...REAL, traits: { standbyMayLead: false } };
  const short = await drill("etcd/leader-stop", scenario);
  expect(short.summary).toMatch(/too short to show whether a standby .* hold it for 80 s/);
  const long = await drill("etcd/leader-stop", { ...scenario, set: { hold: "80s" } });
  expect(long.summary).toContain("There was no leader");
});

test("a fixed hold that is too short says so", async () => {
  const run = await drill("etcd/leader-stop", { ...REAL, set: { hold: "9s" }, traits: TIED });
  expect(run.summary).toMatch(/too short to show whether .*w-1/);
});

test("a connection that may hang gets more time, and the suggested hold decides", async () => {
  const scenario = { ...NO_PODS, traits: TIED, before: withoutLogins };
  const short = await drill("etcd/leader-stop", scenario);
  expect(short.outcome).toBe("passed");
  expect(short.summary).toMatch(/too short to show whether w-1 .* hold it for 67 s/);
  const long = await drill("etcd/leader-stop", { ...scenario, set: { hold: "67s" } });
  expect(long.summary).toContain("No heartbeat came from w-1");
});

test.each([
  [45_000, "passed"],
  [Infinity, "failed"],
])("a kubelet that takes %d ms to return after a restore: %s", async (kubeletRetryMs, outcome) => {
  const run = await drill("kubernetes/restore", { traits: { kubeletRetryMs } });
  expect(run.outcome).toBe(outcome);
  expect(run.summary.includes("Heartbeats were still missing")).toBe(outcome === "failed");
});

test("a lease that stood still before the fault is ignored", async () => {
  const run = await drill("etcd/leader-stop", {
    ...NO_PODS,
    traits: { ...TIED, kubeletRetryMs: Infinity },
    before: ({ world }) => void world.cluster().state.lastRenewals.set("w-1", 0),
  });
  expect(run.outcome).toBe("passed");
  expect(run.summary).not.toContain("heartbeat");
});

test("a node that an autoscaler is removing is not judged", async () => {
  const onEvent = at("step.injected", ({ world }) => {
    const { kube } = world.cluster();
    const spec = { taints: [{ key: "ToBeDeletedByClusterAutoscaler", effect: "NoSchedule" }] };
    for (const node of kube.all("nodes"))
      if (node.metadata.name === "w-1") kube.put("nodes", Object.assign({}, node, { spec }));
  });
  const run = await drill("etcd/leader-stop", { ...NO_PODS, traits: TIED, onEvent });
  expect(run.outcome).toBe("passed");
  expect(run.summary).toContain("w-1 stopped sending heartbeats while being removed");
});

test("a playbook can accept it", async () => {
  const shipped = readFileSync("playbooks/etcd/leader-stop.yaml", "utf8");
  const text = `${shipped}  accept: [{ probe: node-leases, reason: retiring }]\n`;
  const run = await drill("etcd/leader-stop", { ...NO_PODS, text, traits: TIED });
  expect(run.outcome).toBe("passed");
  expect(run.summary).toContain("Accepted (retiring): no heartbeat");
});

test.each([
  [72_000, {}, "passed", /Accepted \(kubelets hang .*\): no heartbeat came from w-1/],
  [72_000, { heartbeatLoss: "30s" }, "failed", /^No heartbeat came from w-1/],
  [180_000, {}, "failed", /^No heartbeat came from w-1/],
])(
  "a kubelet that hangs for %d ms of an upgrade, with %j: %s",
  async (hangMs, set, outcome, text) => {
    const run = await drill("maintenance/upgrade-rehearsal", {
      set,
      traits: { kubeletRetryMs: hangMs },
      onEvent: at("step.injected", ({ world }) => {
        const { state, clock } = world.cluster();
        state.lastRenewals.set("w-1", clock.monoMs());
      }),
    });
    expect(run.summary).toMatch(text);
    expect(run.outcome).toBe(outcome);
  },
);

test("a role that may not list the leases refuses the run", async () => {
  const refused = async (accesses: readonly KubeAccess[]) =>
    accesses.filter(({ verb, namespace }) => verb === "list" && namespace === "kube-node-lease");
  const run = await drill("etcd/leader-stop", {
    ...REAL,
    before: ({ target }) => ({ target: { ...target, permissions: { own: [], refused } } }),
  });
  expect([run.outcome, listEvents(run, "step.intent")]).toEqual(["refused", []]);
  expect(run.summary).toContain("may not list leases in namespace kube-node-lease");
});

test("a list that is forbidden only after the guards refuses the run too", async () => {
  const run = await drill("etcd/leader-stop", {
    ...REAL,
    before: (stage) => failLeaseLists(stage, "KUBE_FORBIDDEN"),
  });
  expect([run.outcome, run.summary]).toEqual([
    "refused",
    expect.stringContaining("may not list leases"),
  ]);
});

test("leases that can't be read are neither lost nor fine", async () => {
  const run = await drill("etcd/leader-stop", {
    ...REAL,
    before: (stage) =>
      failLeaseLists(
        stage,
        "KUBE_UNREACHABLE",
        () => listEvents(stage, "step.injected").length > 0,
      ),
  });
  expect(run.outcome).toBe("inconclusive");
  expect(run.summary).toContain("could not check the heartbeats");
});
