// The rows, causes and warnings of an upgrade and a rollback.
import { expect, test } from "vitest";
import { drill } from "../../../../test/simulator/drill.ts";
import type { Cluster } from "../../../../test/simulator/model/cluster.ts";
import {
  addCart,
  addWorker,
  recreateOnRollout,
  workload,
} from "../../../../test/simulator/model/objects.ts";
import type { Traits } from "../../../../test/simulator/model/traits.ts";
import type { KubeResource, Pod } from "../../../core/kube/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { documentText } from "../../../report/document/text.ts";
import { renderHtml, renderMarkdown, renderSummary } from "../../../report/run/document.ts";
import { suiteDocument, toSuite } from "../../../report/run/suite.ts";
import { ENGLISH } from "../../../text/say.ts";
import { sleep } from "../../../util/clock.ts";

type Kube = Cluster["kube"];
type Release = Traits["releases"][string];

interface Setting {
  readonly prepare?: (cluster: Cluster) => void;
  readonly habits?: Traits["habits"];
  readonly set?: Record<string, string>;
  /** Makes it a rollback. */
  readonly old?: Release;
}

const TERMINAL = { width: 80, color: false, language: ENGLISH };
const NEEDS_SCHEMA = { web: { needs: "schema" } };

async function release(next: Release, { prepare, habits = {}, set = {}, old }: Setting = {}) {
  const { events, outcome } = await drill(old ? "application/rollback" : "application/upgrade", {
    set,
    traits: {
      habits,
      releases: { new: { replaces: ["web"], ...next }, old: { replaces: ["web"], ...old } },
    },
    prepare: (world) => {
      const cluster = world.cluster();
      addCart(cluster, "deployments");
      // This pod stands for the old schema, and gets no row.
      cluster.kube.put("deployments", workload("kube-system", "schema", { app: "schema" }, 1));
      prepare?.(cluster);
    },
  });
  const record = printRecord(foldRun(events, { head: "", problem: null }));
  const screen = renderSummary(record, TERMINAL);
  const row = (name: string) => record.workloads?.find((each) => each.name === `demo/${name}`);
  const causes = (name: string) => row(name)?.causes.map(({ id }) => id);
  return { events, outcome, record, screen, row, causes };
}

function put(kube: Kube, resource: KubeResource, name: string, fields: object = {}) {
  const old = kube.all(resource).find(({ metadata }) => metadata.name === name);
  kube.put(resource, { metadata: { namespace: "demo", name }, ...old, ...fields });
}

function deploy(kube: Kube, name: string, replicas: number, claimName?: string) {
  const { spec } = workload("demo", name, { app: name }, replicas);
  const volumes = claimName === undefined ? [] : [{ persistentVolumeClaim: { claimName } }];
  put(kube, "deployments", name, { spec: { ...spec, template: { spec: { volumes } } } });
}

function remove(kube: Kube, name: string, namespace = "demo") {
  kube.drop("deployments", namespace, name);
  kube.drop("statefulsets", namespace, name);
  for (const { metadata } of kube.all("pods"))
    if (metadata.labels?.["app"] === name) kube.drop("pods", namespace, metadata.name);
}

function serve(kube: Kube, name: string, app = name, port = 80) {
  put(kube, "services", name, { spec: { selector: { app }, ports: [{ port }] } });
}

function route(kube: Kube, name: string) {
  const paths = [{ path: "/", backend: { service: { name: "web", port: { number: 80 } } } }];
  put(kube, "ingresses", name, {
    spec: { ingressClassName: "traefik", rules: [{ host: "shop.test", http: { paths } }] },
  });
}

function dropCart(kube: Kube) {
  kube.drop("services", "demo", "cart");
  remove(kube, "cart");
}

async function migrate(kube: Kube, signal: AbortSignal) {
  put(kube, "jobs", "migrate", { status: {} });
  await sleep(1000, signal);
  remove(kube, "schema", "kube-system");
  await sleep(3000, signal);
  put(kube, "jobs", "migrate", {
    status: { succeeded: 1, conditions: [{ type: "Complete", status: "True" }] },
  });
}

function mountClaim({ kube }: Cluster) {
  put(kube, "persistentvolumeclaims", "data", { spec: { volumeName: "one" } });
  deploy(kube, "cart", 1, "data");
}

function readPassword({ kube }: Cluster) {
  put(kube, "secrets", "login", { data: { password: "b2xkLXZhbHVl", other: "YQ==" } });
  put(kube, "secrets", "helm", { type: "helm.sh/release.v1", data: { release: "YQ==" } });
  const env = [{ name: "P", valueFrom: { secretKeyRef: { name: "login", key: "password" } } }];
  for (const { metadata, spec } of kube.all<Pod>("pods"))
    if (metadata.labels?.["app"] === "web")
      put(kube, "pods", metadata.name, { spec: { ...spec, containers: [{ env }] } });
}

function changeKey(key: string) {
  return (kube: Kube) => {
    put(kube, "secrets", "login", {
      data: { password: "b2xkLXZhbHVl", other: "YQ==", [key]: "bmV3LXZhbHVl" },
    });
    put(kube, "secrets", "helm", { data: { release: "Yg==" } });
  };
}

test("a workload that keeps its pods and its claim earns its tick by requests", async () => {
  const { outcome, row, record } = await release({}, { prepare: mountClaim });
  expect([outcome, row("cart")?.measured]).toEqual(["passed", "0 requests failed"]);
  expect(record.releaseChanges).toEqual([{ to: "new", claims: [], secrets: [] }]);
});

test.each([[["web"]], [[]]])("a migration breaks the old pods; replaced: %j", async (replaces) => {
  const run = await release(
    { replaces, hook: migrate, habits: { web: {} } },
    { habits: NEEDS_SCHEMA },
  );
  expect([run.outcome, run.causes("web")]).toEqual(["failed", ["migration-breaks-old"]]);
});

test("a Job that runs beside the rollout breaks the old pods too", async () => {
  const hook = (kube: Kube) => {
    const { signal } = new AbortController();
    void sleep(2500, signal).then(() => migrate(kube, signal));
  };
  const run = await release({ hook, habits: { web: {} } }, { habits: NEEDS_SCHEMA });
  expect(run.causes("web")).toEqual(["migration-breaks-old"]);
});

test("old pods fail when a Service that they call is removed", async () => {
  const run = await release(
    { hook: dropCart, habits: { web: {} } },
    { habits: { web: { needs: "cart" } } },
  );
  expect([run.outcome, run.causes("web")]).toEqual(["failed", ["port-removed"]]);
});

test("a broken new release is decided quickly, and not blamed on its harmless migration", async () => {
  const run = await release({ hook: migrate, habits: NEEDS_SCHEMA });
  expect([run.row("web")?.measured, run.causes("web")]).toEqual([
    "did not recover",
    ["new-release-fails"],
  ]);
  expect(run.record.durationMs).toBeLessThan(60_000);
});

test("a generous limit accepts an outage, but not a release that stays broken", async () => {
  const set = { failedRequests: "100000" };
  const outage = await release({ hook: (kube) => recreateOnRollout({ kube } as Cluster) }, { set });
  const broken = await release({ hook: migrate, habits: NEEDS_SCHEMA }, { set });
  expect([outage.outcome, broken.outcome]).toEqual(["passed", "failed"]);
});

test.each([
  ['Deployment "web" is invalid: spec.selector: field is immutable', "Keep that field as it is"],
  ['ConfigMap "immutable" is invalid: data: too long', "Fix that object"],
])("the rejection %s is answered with: %s", async (rejection, advice) => {
  expect((await release({ rejection })).screen).toContain(advice);
});

test("a rejected upgrade shows no tick", async () => {
  const { outcome, screen } = await release({ rejection: "spec.selector: field is immutable" });
  expect(outcome).toBe("failed");
  expect(screen).not.toMatch(/[✓○]/);
  expect(screen).toMatch(/Release +rejected.*Next: Keep that field/s);
});

test("a stuck upgrade names the crash, and does not wait for a recovery", async () => {
  const run = await release({ habits: { web: { crashesAfterMs: 500 } } });
  expect([run.causes("web"), run.row("cart")?.measured]).toEqual([["crash-loop"], "not tested"]);
  expect(run.screen).not.toContain("✓");
});

test("the new release's strategy explains an outage", async () => {
  const run = await release({ hook: (kube) => recreateOnRollout({ kube } as Cluster) });
  expect(run.causes("web")).toEqual(["rollout-stops-all"]);
});

test.each<[string, (kube: Kube) => void, string, string]>([
  [
    "adds a workload",
    (kube) => deploy(kube, "till", 2),
    "till",
    "2 of 2 ready (new, replicas only)",
  ],
  ["removes a workload", dropCart, "cart", "removed"],
  ["scales down", (kube) => deploy(kube, "web", 2), "web", "0 requests failed"],
  ["scales to zero", (kube) => deploy(kube, "cart", 0), "cart", "scaled to 0"],
  [
    "removes a Service",
    (kube) => kube.drop("services", "demo", "cart"),
    "cart",
    "1 of 1 ready (replicas only)",
  ],
  [
    "changes a port",
    (kube) => serve(kube, "cart", "cart", 81),
    "cart",
    "1 of 1 ready (replicas only)",
  ],
])("a release that %s passes", async (_name, hook, name, measured) => {
  const { outcome, row, record } = await release({ hook });
  expect([outcome, row(name)?.measured, record.harms]).toEqual(["passed", measured, undefined]);
});

test.each([
  ["renamed", false],
  ["removed", true],
])("a route that is %s stops counting: %s", async (_how, isRetired) => {
  const hook = (kube: Kube) => {
    if (!isRetired) route(kube, "shop");
    kube.drop("ingresses", "demo", "web");
  };
  const prepare = (cluster: Cluster) => {
    route(cluster.kube, "web");
    addCart(cluster, "deployments", "traefik");
  };
  const { outcome, row } = await release({ hook }, { prepare });
  expect([outcome, row("web")?.measured.includes("without Ingress")]).toEqual([
    "passed",
    isRetired,
  ]);
});

test("failures from before a Service's removal still count", async () => {
  const hook = (kube: Kube, signal: AbortSignal) =>
    migrate(kube, signal).then(() => dropCart(kube));
  const run = await release({ hook }, { habits: { cart: { needs: "schema" } } });
  expect([run.outcome, run.causes("cart")]).toEqual(["failed", ["migration-breaks-old"]]);
});

test("a release that withdraws everything that was asked can't pass", async () => {
  const run = await release(
    { hook: (kube) => serve(kube, "web", "web", 81) },
    { set: { workloads: "web" } },
  );
  expect(run.outcome).toBe("inconclusive");
});

test("a Service that outlives its workload fails", async () => {
  const run = await release({ hook: (kube) => remove(kube, "cart") });
  expect([run.outcome, run.causes("cart")]).toEqual(["failed", ["workload-removed"]]);
});

test.each([
  [0, "failed", ["service-switched"]],
  [20_000, "passed", []],
])("a renamed workload that takes over after %i ms has %s", async (ms, outcome, causes) => {
  const hook = async (kube: Kube, signal: AbortSignal) => {
    deploy(kube, "basket", 1, "fresh");
    await sleep(ms, signal);
    serve(kube, "cart", "basket");
    remove(kube, "cart");
  };
  const run = await release({ hook }, { prepare: mountClaim });
  expect([run.outcome, run.causes("cart")]).toEqual([outcome, causes]);
  expect(run.row("basket")?.measured).toContain("lost its volume claim");
});

test.each([
  ["its restart", {}, "inconclusive"],
  ["a migration before that", { hook: migrate }, "failed"],
])("with a left-out store, failures from %s", async (_name, next, outcome) => {
  const run = await release(
    { ...next, replaces: ["web", "store"], habits: { web: {} } },
    {
      set: { workloads: "all,-store" },
      prepare: (cluster) => addCart(cluster, "statefulsets", "store"),
      habits: { ...NEEDS_SCHEMA, cart: { needs: "store" } },
    },
  );
  expect([run.outcome, run.row("cart")?.verdict]).toEqual([outcome, "inconclusive"]);
});

test.each<[string, (kube: Kube) => void]>([
  ["replaced", (kube) => deploy(kube, "cart", 1, "fresh")],
  [
    "replaced",
    (kube) => put(kube, "persistentvolumeclaims", "data", { spec: { volumeName: "two" } }),
  ],
  ["deleted", (kube) => kube.drop("persistentvolumeclaims", "demo", "data")],
  ["orphaned", (kube) => deploy(kube, "cart", 1)],
])("a claim that is %s is named, and costs the full tick", async (change, hook) => {
  const { outcome, row, screen } = await release(
    { hook, replaces: ["cart"] },
    { prepare: mountClaim, set: { failedRequests: "1000" } },
  );
  expect([outcome, row("cart")?.isPartial]).toEqual(["passed", true]);
  expect(screen).toMatch(new RegExp(`Claim demo/data +${change}`));
});

test("a changed Secret is named in every format, without its value", async () => {
  const { outcome, record, screen, events } = await release(
    { hook: changeKey("password") },
    { prepare: readPassword },
  );
  expect(outcome).toBe("passed");
  expect(record.releaseChanges?.[0]?.secrets).toEqual([
    { secret: "demo/login", keys: ["password"], workloads: ["demo/web"] },
  ]);
  const suite = documentText(
    { ...suiteDocument(toSuite([record]), ENGLISH), sections: [] },
    TERMINAL,
  );
  for (const text of [screen, suite, renderMarkdown(record), renderHtml(record, {})])
    expect(text).toContain("Secret demo/login");
  expect(JSON.stringify(events)).not.toMatch(/LXZhbHVl|(old|new)-value/);
});

test.each([
  ["password", ["secret-changed"]],
  ["other", ["new-release-fails"]],
])("errors after the key %s changed have the causes %j", async (key, causes) => {
  const run = await release(
    { hook: changeKey(key), habits: { web: { needs: "login" } } },
    { prepare: readPassword },
  );
  expect([run.outcome, run.causes("web")]).toEqual(["failed", causes]);
});

test.each([
  [{ needs: "column" }, ["no-way-back"]],
  [{ crashesAfterMs: 500 }, ["no-way-back", "crash-loop"]],
])("an old release that fails after the rollback: %j", async (web, causes) => {
  const run = await release({ hook: migrate }, { old: { habits: { web } } });
  expect([run.outcome, run.causes("web")]).toEqual(["failed", causes]);
});

test("a rollback passes although each release has a workload of its own", async () => {
  const back = (kube: Kube) => {
    dropCart(kube);
    addWorker({ kube } as Cluster);
  };
  const forward = (kube: Kube) => {
    addCart({ kube } as Cluster, "deployments");
    remove(kube, "worker");
  };
  const { outcome, row, record } = await release({ hook: forward }, { old: { hook: back } });
  expect([outcome, row("cart")?.isPartial, row("worker")?.measured]).toEqual([
    "passed",
    true,
    "removed",
  ]);
  expect(record.releaseChanges?.map(({ to }) => to)).toEqual(["old", "new"]);
});

test("a pass names a rolled-out worker as not checked, and points to the team's check", async () => {
  const { outcome, screen } = await release({ replaces: ["worker"] }, { prepare: addWorker });
  expect(outcome).toBe("passed");
  expect(screen.replaceAll(/\s+/g, " ")).toMatch(
    /Not checked: the work of demo\/worker.* Next: .*demo\/worker.*--set check=/,
  );
});
