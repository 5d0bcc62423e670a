import { expect, test } from "vitest";
import { type FakeKube, fakeKube } from "../../test/support/fake-kube.ts";
import { memoryTarget } from "../../test/support/memory-target.ts";
import { withValues } from "../../test/support/message-values.ts";
import { type CheckContext, type Finding, rememberAll } from "../core/assertion.ts";
import type { KubeClient, KubeView } from "../core/kube/client.ts";
import type { KubeEvent, Lease, Node, Pod, Workload } from "../core/kube/objects.ts";
import type { Target } from "../core/target/target.ts";
import { sleep } from "../util/clock.ts";
import type { Json } from "../util/json.ts";
import { assertions } from "./index.ts";

const { signal } = new AbortController();
const has = (phrase: string): unknown => expect.stringContaining(phrase);
const RUN = "20261121t060000-ab12";

function targetWith(kube: KubeClient | null, view: KubeView | null = null): Target {
  const target = memoryTarget();
  return { ...target, kube, readState: async (given) => ({ ...(await target.readState(given)), kube: view }) };
}

function context(kube: KubeClient | null, view: KubeView | null = null): CheckContext {
  return { target: targetWith(kube, view), signal, runId: RUN, baseline: null, output: () => undefined };
}

function runCheck(
  kube: KubeClient | null,
  id: string,
  params: Readonly<Record<string, unknown>> = {},
  more: Partial<CheckContext> = {},
): Promise<Finding> {
  const assertion = assertions.find((candidate) => candidate.id === id);
  if (assertion === undefined) throw new Error(`no assertion ${id}`);
  return assertion
    .bind(params)({ ...context(kube), ...more })
    .then(withValues);
}

async function start(kube: KubeClient, id: string, params: Readonly<Record<string, unknown>>): Promise<Json> {
  return { remembered: await rememberAll(assertions, [{ assertion: id, params }], context(kube)) };
}

const KUBE_IDS = assertions.filter(({ needs }) => needs.includes("kube")).map(({ id }) => id);
const PODS = { namespace: "shop", selector: "app=db" };
const REQUIRED: Record<string, Record<string, unknown>> = {
  "pod-command": { ...PODS, argv: ["true"] },
  "replicas-caught-up": PODS,
  "single-primary": PODS,
};

test.each(KUBE_IDS)("%s: an unreachable API or a target without Kubernetes yields a finding", { timeout: 30_000 }, async (id) => {
  const kube = fakeKube();
  for (const server of kube.servers) kube.down.add(server);
  const finding = await runCheck(kube, id, REQUIRED[id]);
  expect(finding.ok).toBe(false);
  // Only the latency check words it differently, as a count of failed GETs.
  expect(finding.observed).toMatch(/does not answer|100 failed/);
  expect(await runCheck(null, id, REQUIRED[id])).toMatchObject({ ok: false, observed: 'target "memory" has no Kubernetes' });
});

test("api-ready asks every server and names the checks that fail", async () => {
  const kube = fakeKube();
  expect(await runCheck(kube, "api-ready")).toMatchObject({ ok: true, values: [3, 3] });
  const body = "[+]ping ok\n[-]etcd failed: reason withheld\n[-]informer-sync failed: reason withheld\nreadyz check failed\n";
  const sick: KubeClient = {
    ...kube,
    raw: async (path, query, given) => (query.server === "apiserver-2" ? { status: 500, body } : kube.raw(path, query, given)),
  };
  expect(await runCheck(sick, "api-ready")).toMatchObject({
    ok: false,
    values: [2, 3, "apiserver-2", "etcd, informer-sync"],
    observed: has("not ready"),
  });
  expect(await runCheck(sick, "api-ready", { servers: 2 })).toMatchObject({ ok: true });
  expect(await runCheck(sick, "api-ready", { servers: "all-but-one" })).toMatchObject({ ok: true });
  kube.down.add("apiserver-1");
  expect(await runCheck(sick, "api-ready", { servers: "all-but-one" })).toMatchObject({ ok: false });
  expect((await runCheck(sick, "api-ready", { servers: 2 })).observed).toContain(
    "1 of 3 API servers are ready, 2 needed; apiserver-1 does not answer",
  );
});

test("api-latency checks quantiles and counts a failed GET as infinitely slow", { timeout: 20_000 }, async () => {
  const kube = fakeKube();
  kube.put("namespaces", { metadata: { name: "default" } });
  const samples = { shots: 10 };
  expect(await runCheck(kube, "api-latency", samples)).toMatchObject({
    ok: true,
    observed: expect.stringMatching(/^the front: p50 .*, p99 .*, max .* of 10 GETs$/) as string,
  });
  let calls = 0;
  const slow: KubeClient = {
    ...kube,
    get: async (...args) => {
      calls += 1;
      if (calls % 10 === 0) await sleep(150, signal);
      return kube.get(...args) as never;
    },
  };
  expect(await runCheck(slow, "api-latency", { ...samples, p50: "100ms" })).toMatchObject({ ok: true });
  calls = 0;
  expect(await runCheck(slow, "api-latency", { ...samples, p50: "100ms", max: "100ms" })).toMatchObject({
    ok: false,
    observed: expect.stringMatching(/max 1\d\d ms of 10 GETs, max at most 100 ms allowed$/) as string,
  });
  kube.down.add("apiserver-3");
  const each = await runCheck(kube, "api-latency", { ...samples, through: "servers" });
  expect(each).toMatchObject({
    ok: false,
    observed: expect.stringContaining(
      "apiserver-3: p50 never, p99 never, max never of 10 GETs, 10 failed, p99 at most 1 s allowed",
    ) as string,
  });
  expect(await runCheck(kube, "api-latency", { ...samples, through: "apiserver-9" })).toMatchObject({
    ok: false,
    values: ["apiserver-9", "apiserver-1, apiserver-2, apiserver-3"],
    observed: has("no API server"),
  });
});

test("api-latency sends on schedule even when a response hangs", async () => {
  const kube = fakeKube();
  const begun: number[] = [];
  const stuck: KubeClient = {
    ...kube,
    get: async () => {
      begun.push(begun.length);
      await sleep(begun.length === 1 ? 300 : 1, signal);
      return null;
    },
  };
  const finding = await runCheck(stuck, "api-latency", { shots: 5, p50: "200ms" });
  // If the requests were sequential, the slow one would have delayed all the others.
  expect(finding).toMatchObject({ ok: true });
});

const metrics = (startedAt: number, ok: number, failed: number): string =>
  [
    `process_start_time_seconds ${startedAt}`,
    `apiserver_request_total{code="200",component="apiserver",verb="GET"} ${ok}`,
    `apiserver_request_total{code="503",component="apiserver",verb="GET"} ${failed}`,
    'apiserver_request_duration_seconds_count{code="500"} 99999',
  ].join("\n");

function withMetrics(kube: FakeKube, texts: Record<string, string>): KubeClient {
  return {
    ...kube,
    raw: async (path, query, given) => {
      const answer = await kube.raw(path, query, given);
      return { ...answer, body: texts[query.server ?? ""] ?? "" };
    },
  };
}

test("api-error-rate counts 5xx since the run began; a restarted server counts from 0", async () => {
  const kube = fakeKube(["a", "b"]);
  const texts: Record<string, string> = { a: metrics(1000.5, 500, 50), b: metrics(1000.5, 500, 0) };
  const client = withMetrics(kube, texts);
  expect(await runCheck(client, "api-error-rate")).toMatchObject({
    ok: true,
    values: [1050],
    observed: has("so far"),
  });
  const baseline = await start(client, "api-error-rate", {});
  texts["a"] = metrics(1000.5, 900, 51);
  // The counter is higher than before, but it belongs to a new process, so nothing is subtracted.
  texts["b"] = metrics(2000, 599, 0);
  expect(await runCheck(client, "api-error-rate", {}, { baseline })).toMatchObject({
    ok: true,
    values: [1, 1000, "0.1", "a", 1, 401, "b"],
    observed: has("last start"),
  });
  texts["a"] = metrics(1000.5, 900, 71);
  expect(await runCheck(client, "api-error-rate", {}, { baseline })).toMatchObject({
    ok: false,
    values: [21, 1020, "2.06", "1 %", "a", 21, 421, "b"],
  });
  kube.down.add("b");
  expect((await runCheck(client, "api-error-rate", {}, { baseline })).observed).toMatch(
    /^the counters cannot be read: b: b does not answer/,
  );
  expect(await runCheck(client, "api-error-rate", {}, { baseline: {} })).toMatchObject({ ok: false });
});

test("api-error-rate with from: shots counts Firedrill's own GETs", { timeout: 20_000 }, async () => {
  const kube = fakeKube();
  let calls = 0;
  const flaky: KubeClient = {
    ...kube,
    get: async (resource, name, query, given) => {
      calls += 1;
      return kube.get(resource, name, calls % 50 === 0 ? { server: "apiserver-1" } : query, given);
    },
  };
  kube.down.add("apiserver-1");
  expect(await runCheck(flaky, "api-error-rate", { from: "shots", atMost: 2 })).toMatchObject({ ok: true });
  expect(await runCheck(flaky, "api-error-rate", { from: "shots" })).toMatchObject({
    ok: false,
    values: [2, 100, "2", "1 %"],
    observed: has("GETs"),
  });
});

const node = (n: number, status: "True" | "False" | "Unknown", change: Partial<NonNullable<Node["spec"]>> = {}): Node => ({
  metadata: { name: `node-${n}` },
  spec: change,
  status: { conditions: [{ type: "Ready", status, lastTransitionTime: "2026-11-21T10:00:00Z" }] },
});

test("nodes-ready names unready nodes with their transition time and taints", async () => {
  const kube = fakeKube();
  expect(await runCheck(kube, "nodes-ready")).toMatchObject({ ok: false, observed: "there is no node" });
  kube.put("nodes", node(1, "True", { unschedulable: true }));
  kube.put("nodes", node(2, "True"));
  expect(await runCheck(kube, "nodes-ready")).toMatchObject({ ok: true, values: [2, 2] });
  expect(await runCheck(kube, "nodes-ready", { unschedulable: false })).toMatchObject({
    ok: false,
    values: [1, 2, "node-1"],
    observed: has("cordoned"),
  });
  kube.put("nodes", node(3, "Unknown", { taints: [{ key: "node.kubernetes.io/unreachable", effect: "NoExecute" }] }));
  expect(await runCheck(kube, "nodes-ready")).toMatchObject({
    ok: false,
    values: [2, 3, "node-3", "2026-11-21T10:00:00Z", "node.kubernetes.io/unreachable:NoExecute"],
    observed: has("not heard"),
  });
  expect(await runCheck(kube, "nodes-ready", { atLeast: 2 })).toMatchObject({ ok: true });
  for (let n = 4; n < 12; n += 1) kube.put("nodes", node(n, "False"));
  expect((await runCheck(kube, "nodes-ready", { atLeast: 5 })).observed).toMatch(/^2 of 11 nodes are ready, 5 needed: .* and 4 more$/);
});

const web = (availableReplicas: number, namespace = "demo"): Workload => ({
  metadata: { name: "web", namespace, generation: 3 },
  spec: { replicas: 6 },
  status: { observedGeneration: 3, availableReplicas },
});

test("workloads-available requires the desired replicas at the observed generation, and fails if nothing matches", async () => {
  const kube = fakeKube();
  expect(await runCheck(kube, "workloads-available")).toMatchObject({
    ok: false,
    values: ["deployments, statefulsets, daemonsets"],
    observed: has("any namespace"),
  });
  kube.put("deployments", web(6));
  kube.put("deployments", web(0, "firedrill-ab12"));
  const agent = {
    metadata: { name: "agent", namespace: "demo", generation: 1 },
    status: { observedGeneration: 1, desiredNumberScheduled: 5, numberAvailable: 5 },
  };
  kube.put("daemonsets", agent);
  expect(await runCheck(kube, "workloads-available")).toMatchObject({ ok: true, values: [2, 11] });
  kube.put("deployments", web(4));
  expect(await runCheck(kube, "workloads-available")).toMatchObject({
    ok: false,
    values: [1, 2, "demo/web", 4, 6],
    observed: has("not available"),
  });
  expect(await runCheck(kube, "workloads-available", { kinds: ["daemonsets"] })).toMatchObject({ ok: true });
  expect(await runCheck(kube, "workloads-available", { name: "nobody", namespace: "demo" })).toMatchObject({
    ok: false,
    values: ["deployments, statefulsets, daemonsets", "demo", "nobody"],
    observed: has("there are no"),
  });
  kube.put("deployments", { ...web(6), metadata: { name: "web", namespace: "demo", generation: 4 } });
  expect(await runCheck(kube, "workloads-available")).toMatchObject({
    ok: false,
    values: [1, 2, "demo/web", 6, 6],
    observed: has("controller"),
  });
});

const pod = (
  name: string,
  ready: boolean,
  change: { readonly phase?: "Running" | "Pending" | "Succeeded"; readonly leaving?: boolean; readonly namespace?: string } = {},
): Pod => ({
  metadata: {
    name,
    namespace: change.namespace ?? "demo",
    labels: { app: "web" },
    ...(change.leaving === true ? { deletionTimestamp: "2026-11-21T10:00:00Z" } : {}),
  },
  status: {
    phase: change.phase ?? "Running",
    conditions: [{ type: "Ready", status: ready ? "True" : "False", ...(ready ? {} : { reason: "ContainersNotReady" }) }],
  },
});

test("pods-ready ignores completed, terminating and Firedrill's own pods", async () => {
  const kube = fakeKube();
  const web = { namespace: "demo", selector: "app=web" };
  expect(await runCheck(kube, "pods-ready", web)).toMatchObject({ ok: false, values: ["demo", "app=web"], observed: has("there are no") });
  kube.put("pods", pod("a", true));
  kube.put("pods", pod("job", false, { phase: "Succeeded" }));
  kube.put("pods", pod("old", true, { leaving: true }));
  kube.put("pods", pod("canary", false, { namespace: "firedrill-ab12" }));
  expect(await runCheck(kube, "pods-ready")).toMatchObject({ ok: true, values: [1, 1, 1], observed: has("terminating") });
  kube.put("pods", pod("b", false, { phase: "Pending" }));
  expect(await runCheck(kube, "pods-ready", web)).toMatchObject({
    ok: false,
    values: [1, 2, "demo", "app=web", "demo/b (Pending, ContainersNotReady)", 1],
    observed: has("terminating"),
  });
  expect(await runCheck(kube, "pods-ready", { ...web, atLeast: 1 })).toMatchObject({ ok: true });
  expect((await runCheck(kube, "pods-ready", { ...web, atLeast: 2 })).observed).toContain("are ready, 2 needed");
});

const lease = (name: string, renewTime: string, holderIdentity = "host_uuid"): Lease => ({
  metadata: { name, namespace: "kube-system" },
  spec: { holderIdentity, leaseDurationSeconds: 1, renewTime },
});

test("lease-held requires a renewal during the check and names the holder", { timeout: 20_000 }, async () => {
  const kube = fakeKube();
  const scheduler = { lease: "kube-scheduler" };
  expect(await runCheck(kube, "lease-held", scheduler)).toMatchObject({
    ok: false,
    observed: "there is no lease kube-system/kube-scheduler",
  });
  kube.put("leases", lease("kube-scheduler", "1"));
  expect((await runCheck(kube, "lease-held", scheduler)).observed).toMatch(/^"host_uuid" holds kube-scheduler, but did not renew it for 1/);
  const view: KubeView = {
    components: [],
    leases: [
      {
        name: "kube-scheduler",
        role: "scheduler",
        holderIdentity: "host_uuid",
        holder: "scheduler-2",
        transitions: 1,
        renewTime: null,
        durationMs: 1000,
      },
    ],
  };
  const renewing = runCheck(kube, "lease-held", scheduler, { target: targetWith(kube, view) });
  await sleep(100, signal);
  kube.put("leases", lease("kube-scheduler", "2"));
  expect(await renewing).toMatchObject({
    ok: true,
    observed: expect.stringMatching(/^scheduler-2 holds kube-scheduler and renewed it within/) as string,
  });
  kube.put("leases", lease("kube-scheduler", "3", ""));
  expect(await runCheck(kube, "lease-held", scheduler)).toMatchObject({ ok: false, observed: "the lease kube-scheduler has no holder" });
  expect((await runCheck(kube, "lease-held")).observed).toBe(
    "there is no lease kube-system/kube-controller-manager; the lease kube-scheduler has no holder",
  );
});

test("lease-held with unchanged requires the original holder, even if another now renews the lease", async () => {
  const kube = fakeKube();
  const params = { lease: "kube-scheduler", unchanged: true };
  kube.put("leases", lease("kube-scheduler", "1"));
  const baseline = await start(kube, "lease-held", params);
  kube.put("leases", lease("kube-scheduler", "2", "host_other"));
  expect(await runCheck(kube, "lease-held", params, { baseline })).toMatchObject({
    ok: false,
    values: ['"host_uuid"', "kube-scheduler"],
    observed: has("lost"),
  });
});

test("pod-schedulable passes once a node is assigned, and deletes its canary", { timeout: 30_000 }, async () => {
  const kube = fakeKube();
  kube.onChange = (type, resource, object) => {
    if (type === "ADDED" && resource === "namespaces")
      queueMicrotask(() => void kube.put("serviceaccounts", { metadata: { name: "default", namespace: object.metadata.name } }));
    if (type === "ADDED" && resource === "pods" && scheduling)
      queueMicrotask(() => void kube.put("pods", { ...object, spec: { nodeName: "node-4" } } as Pod));
  };
  let scheduling = true;
  expect(await runCheck(kube, "pod-schedulable")).toMatchObject({
    ok: true,
    observed: expect.stringMatching(/^node-4 got a new pod after/) as string,
  });
  expect(kube.all("pods")).toEqual([]);
  expect(kube.all("namespaces")).toMatchObject([{ metadata: { name: "firedrill-ab12", labels: { "firedrill.dev/run": RUN } } }]);
  scheduling = false;
  expect((await runCheck(kube, "pod-schedulable")).observed).toMatch(/^a new pod got no node within .*: no scheduler has looked at it$/);
  expect(kube.all("pods")).toEqual([]);
});

const event = (name: string, change: Partial<KubeEvent> = {}): KubeEvent => ({
  metadata: { name, namespace: "demo" },
  type: "Warning",
  reason: "FailedScheduling",
  message: "0/5 nodes are available",
  involvedObject: { kind: "Pod", name: "web-1" },
  ...change,
});

test("events counts what happened since the run began, growth of counts included", async () => {
  const kube = fakeKube();
  kube.put("events", event("before", { count: 3 }));
  const params = { reason: "FailedScheduling" };
  expect(await runCheck(kube, "events", params)).toMatchObject({ ok: true });
  const baseline = await start(kube, "events", params);
  expect(await runCheck(kube, "events", params, { baseline })).toMatchObject({
    ok: true,
    values: [0, "FailedScheduling"],
  });
  kube.put("events", event("before", { count: 5 }));
  kube.put("events", event("new", { series: { count: 4 } }));
  kube.put("events", event("other", { reason: "Killing" }));
  kube.put("events", event("ours", { metadata: { name: "ours", namespace: "firedrill-ab12" } }));
  expect(await runCheck(kube, "events", params, { baseline })).toMatchObject({
    ok: false,
    values: [6, "FailedScheduling", "0", "6 FailedScheduling (Pod web-1: 0/5 nodes are available)"],
    observed: has("at most"),
  });
  const atMost = { ...params, atMost: 6 };
  expect(await runCheck(kube, "events", atMost, { baseline: await start(kube, "events", atMost) })).toMatchObject({ ok: true });
  const atLeast = { reason: "Killing", atLeast: 2 };
  const later = await start(kube, "events", atLeast);
  expect(await runCheck(kube, "events", atLeast, { baseline: later })).toMatchObject({
    ok: false,
    values: [0, "Killing", 2],
    observed: has("at least"),
  });
  kube.put("events", event("k1", { reason: "Killing" }));
  kube.put("events", event("k2", { reason: "Killing" }));
  expect(await runCheck(kube, "events", atLeast, { baseline: later })).toMatchObject({ ok: true });
});

test("workloads-available gives the scheduler's reason for a pod without a node", async () => {
  const kube = fakeKube();
  const labels = { app: "db" };
  kube.put("statefulsets", { metadata: { name: "db", namespace: "demo" }, spec: { selector: { matchLabels: labels } } } as never);
  const status = { phase: "Pending", conditions: [{ type: "PodScheduled", status: "False", message: "0/2 nodes are available" }] };
  kube.put("pods", { metadata: { name: "db-0", namespace: "demo", labels }, status } as never);
  expect(await runCheck(kube, "workloads-available")).toMatchObject({
    ok: false,
    values: [1, 1, "demo/db", 0, 1, "demo/db-0", "0/2 nodes are available"],
    observed: has("scheduled"),
  });
});
