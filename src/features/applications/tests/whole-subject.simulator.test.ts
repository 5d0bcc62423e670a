// Whatever a release changes is checked, or named as not checked.
import { expect, test } from "vitest";
import { drill } from "../../../../test/simulator/drill.ts";
import { addCart, workload } from "../../../../test/simulator/model/objects.ts";
import type { Traits } from "../../../../test/simulator/model/traits.ts";
import { type Scenario, SEED } from "../../../../test/simulator/simulate.ts";
import type { FakeKube } from "../../../../test/support/fake-kube.ts";
import { readReleaseChanged } from "../../../core/application/release.ts";
import type { KubeObject, Pod } from "../../../core/kube/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { renderSummary } from "../../../report/run/document.ts";
import { ENGLISH } from "../../../text/say.ts";
import { sleep } from "../../../util/clock.ts";
import { seededRandom } from "../../../util/random.ts";

type Release = Traits["releases"][string];

const CLUSTERS = "clusters.postgresql.cnpg.io";
const OWNER = { apiVersion: "postgresql.cnpg.io/v1", kind: "Cluster", name: "shop", uid: "shop" };

async function upgrade(
  release: Release,
  prepare: (kube: FakeKube) => void = () => undefined,
  { traits, ...scenario }: Scenario = {},
) {
  const run = await drill("application/upgrade", {
    ...scenario,
    traits: { ...traits, releases: { new: { replaces: ["web"], ...release } } },
    prepare: (world) => prepare(world.cluster().kube),
  });
  const record = printRecord(foldRun(run.events, { head: "", problem: null }));
  const screen = renderSummary(record, { width: 400, color: false, language: ENGLISH });
  const [changed] = record.steps.flatMap(({ acts }) =>
    acts.flatMap(({ evidence }) => readReleaseChanged(evidence) ?? []),
  );
  const line = /Not checked: .*/.exec(screen.replaceAll(/\s+/g, " "))?.[0] ?? "";
  return { ...run, record, line, changed };
}

function manifest(apiVersion: string, kind: string, name: string) {
  return { apiVersion, kind, metadata: { namespace: "demo", name } };
}

function putPod(kube: FakeKube, name: string, app: string, owner: object, spec: object = {}) {
  const ownerReferences = [{ ...owner, controller: true }];
  const metadata = { namespace: "demo", name, labels: { app }, ownerReferences };
  kube.put("pods", {
    metadata,
    spec: { containers: [{ image: "db:1" }], ...spec },
  } as unknown as Pod);
}

function putCluster(kube: FakeKube, imageName: string, status: object = {}) {
  const metadata = { namespace: "demo", name: OWNER.name, uid: OWNER.uid };
  kube.put(CLUSTERS, { metadata, spec: { imageName }, status } as KubeObject);
}

function addOperated(kube: FakeKube) {
  putCluster(kube, "db:1");
  putPod(kube, "shop-1", "shop", OWNER);
}

function replaceOperated(kube: FakeKube, status: object) {
  putCluster(kube, "db:2", status);
  kube.drop("pods", "demo", "shop-1");
  putPod(kube, "shop-2", "shop", OWNER);
}

const CLUSTER_CHANGE = [manifest(OWNER.apiVersion, "Cluster", "shop")];

/** Each adds one thing under a random name, which the result must then show. */
const UNKNOWNS: Record<string, (name: string) => Parameters<typeof upgrade>> = {
  kind: (name) => [{ changes: [manifest(`${name}.example/v1`, `K${name}`, "thing")] }],
  "built-in object": (name) => [{ changes: [manifest("v1", "LimitRange", name)] }],
  owner: (name) => [
    { changes: [manifest("operator.example/v1", "Fleet", name)] },
    (kube) =>
      putPod(kube, "ship-1", "ship", { apiVersion: "operator.example/v1", kind: "Fleet", name }),
  ],
  engine: (name) => {
    const owner = { apiVersion: "operator.example/v1", kind: "Engine", name };
    const spec = {
      volumes: [{ name: "data", emptyDir: {} }],
      containers: [{ image: name, volumeMounts: [{ name: "data", mountPath: `/srv/${name}` }] }],
    };
    const hook = (kube: FakeKube) => {
      kube.drop("pods", "demo", "engine-1");
      putPod(kube, "engine-2", "engine", owner, spec);
    };
    return [{ hook }, (kube) => putPod(kube, "engine-1", "engine", owner, spec)];
  },
};

test.each(Object.keys(UNKNOWNS))("an unknown %s is named, and stays green", async (what) => {
  const random = seededRandom(SEED);
  for (let round = 0; round < 3; round++) {
    const name = `x${Math.floor(random() * 36 ** 6).toString(36)}`;
    const [release = {}, prepare] = UNKNOWNS[what]?.(name) ?? [];
    const run = await upgrade(release, prepare);
    expect([run.outcome, run.line], run.summary).toEqual(["passed", expect.stringContaining(name)]);
    expect(JSON.stringify(run.record.notChecked)).toContain(name);
  }
});

test("a release whose changes all ran and were asked has no such line", async () => {
  const changes = [manifest("apps/v1", "Deployment", "web"), manifest("v1", "Service", "web")];
  const run = await upgrade({ changes });
  expect([run.outcome, run.record.notChecked]).toEqual(["passed", undefined]);
});

test.each([
  ["stay", false],
  ["are replaced", true],
])("a changed ConfigMap whose pods %s is checked: %s", async (_name, isReplaced) => {
  const spec = { volumes: [{ name: "flags", configMap: { name: "flags" } }] };
  const hook = (kube: FakeKube) => {
    if (!isReplaced) return;
    kube.drop("pods", "demo", "shop-1");
    putPod(kube, "shop-2", "shop", OWNER, spec);
  };
  const run = await upgrade({ hook, changes: [manifest("v1", "ConfigMap", "flags")] }, (kube) =>
    putPod(kube, "shop-1", "shop", OWNER, spec),
  );
  expect(run.line.includes("ConfigMap demo/flags")).toBe(!isReplaced);
});

test.each([
  [{ crashesAfterMs: 100 }, "failed"],
  [{ startMs: 40_000 }, "passed"],
])("an operator's ReplicaSet whose pod has %j has %s", async (habit, outcome) => {
  const hook = (kube: FakeKube) => {
    const set = { apiVersion: "apps/v1", kind: "ReplicaSet", name: "canary-2", uid: "set" };
    const metadata = { namespace: "demo", name: set.name, uid: set.uid };
    kube.put("replicasets", { metadata, spec: { replicas: 1 } } as KubeObject);
    putPod(kube, "canary-2-a", "canary", set);
  };
  const run = await upgrade({ hook }, undefined, { traits: { habits: { canary: habit } } });
  expect(run.outcome, run.summary).toBe(outcome);
  expect(run.changed?.tookMs).toBeGreaterThan(30_000);
});

test("an upgrade lasts until the resource that owns its pods is done", async () => {
  const hook = (kube: FakeKube) => {
    replaceOperated(kube, { phase: "Upgrading cluster" });
    void sleep(45_000, new AbortController().signal).then(() => putCluster(kube, "db:2"));
  };
  const run = await upgrade({ hook, changes: CLUSTER_CHANGE }, addOperated);
  expect([run.outcome, run.line], run.summary).toEqual([
    "passed",
    expect.stringMatching(/^Not checked: the work of demo\/shop, which got no request\. Next/),
  ]);
  expect(run.changed?.tookMs).toBeGreaterThan(45_000);
});

test.each([
  ["Waiting for user action", "inconclusive", "waits for a person"],
  ["Upgrading cluster", "inconclusive", "was not done after 60 s"],
  ["Cluster is unrecoverable", "failed", "reports a failure: Cluster is unrecoverable"],
])("a resource that stays at %j is %s", async (phase, outcome, words) => {
  const release = { hook: (kube: FakeKube) => replaceOperated(kube, { phase }) };
  const run = await upgrade(release, addOperated, { set: { upgradeWithin: "1m" } });
  expect([run.outcome, run.summary]).toEqual([outcome, expect.stringContaining(words)]);
});

test("a resource that owns no pods, or was never ready, is not waited for", async () => {
  const unready = { conditions: [{ type: "Ready", status: "False" }] };
  const podless = await upgrade({ hook: (kube) => putCluster(kube, "db:2", unready) });
  const neverReady = await upgrade({ hook: (kube) => replaceOperated(kube, unready) }, (kube) => {
    addOperated(kube);
    putCluster(kube, "db:1", unready);
  });
  expect([podless.outcome, neverReady.outcome]).toEqual(["passed", "passed"]);
});

test.each([
  ["all", "inconclusive"],
  ["all,-shop", "passed"],
])(
  "an operator that ignores its new image, with workloads=%s, is %s",
  async (workloads, outcome) => {
    const release = { hook: (kube: FakeKube) => putCluster(kube, "db:2"), changes: CLUSTER_CHANGE };
    const run = await upgrade(release, addOperated, { set: { workloads } });
    expect([run.outcome, run.line]).toEqual([
      outcome,
      expect.stringContaining("Cluster demo/shop"),
    ]);
  },
);

test.each([
  ["all", "inconclusive"],
  ["all,-idle", "passed"],
])("a changed workload without pods, with workloads=%s, is %s", async (workloads, outcome) => {
  const run = await upgrade(
    { replaces: ["web", "idle"] },
    (kube) => kube.put("deployments", workload("demo", "idle", { app: "idle" }, 0)),
    { set: { workloads } },
  );
  expect(run.outcome, run.summary).toBe(outcome);
});

test.each([
  [8000, "failed"],
  [60_000, "passed"],
])("a route whose controller stops answering %i ms after the apply has %s", async (ms, outcome) => {
  const hook = (kube: FakeKube) =>
    void sleep(ms, new AbortController().signal).then(() =>
      kube.put("services", {
        metadata: { namespace: "demo", name: "traefik" },
        spec: { selector: { app: "nothing" }, ports: [{ port: 80 }] },
      } as KubeObject),
    );
  const changes = [manifest("networking.k8s.io/v1", "Ingress", "web")];
  const run = await drill("application/upgrade", {
    traits: { releases: { new: { replaces: [], hook, changes } } },
    prepare: (world) => addCart(world.cluster(), "deployments", "traefik"),
  });
  expect(run.outcome, run.summary).toBe(outcome);
});
