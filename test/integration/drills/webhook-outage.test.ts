// Runs the drill's real operations against a policy engine on an in-memory API that enforces its
// webhooks. The undo must work from any point.
import { beforeEach, expect, test } from "vitest";
import type { StepPlan } from "../../../src/core/drill.ts";
import { STEP_LABEL, WEBHOOKS_ANNOTATION } from "../../../src/core/kube/client.ts";
import type { EndpointSlice, KubeObject, Workload } from "../../../src/core/kube/objects.ts";
import { coversAccess, formatAccess, splitPermission } from "../../../src/core/kube/permission.ts";
import { DEAD_WEBHOOK, type WebhookConfiguration } from "../../../src/core/kube/webhooks.ts";
import type { Op } from "../../../src/core/operations/index.ts";
import { webhookOutage } from "../../../src/drills/webhook-outage/index.ts";
import type { KubeOp } from "../../../src/operations/kube/calls.ts";
import { performKubeOp } from "../../../src/operations/kube/ops.ts";
import { findKubeResidue } from "../../../src/operations/kube/residue/residue.ts";
import { undoProblems } from "../../../src/runner/undo/verify-undone.ts";
import { type FakeKube, fakeKube } from "../../support/fake-kube.ts";
import { contextFor, memoryTarget } from "../../support/memory-target.ts";

const { signal } = new AbortController();
const RESOURCE = "validatingwebhookconfigurations";
const VIEW = { clusterId: null, leader: null, members: [], links: [], kube: null };
let kube: FakeKube;

/**
 * A policy engine in its own namespace, with realistic webhooks. Its pods follow its replica count,
 * but only while pods are admitted.
 */
function policyEngine(): FakeKube {
  const api = fakeKube();
  const labels = { app: "engine" };
  const spec = {
    replicas: 2,
    selector: { matchLabels: labels },
    template: { metadata: { labels: { ...labels, part: "admission" } } },
  };
  api.put("deployments", {
    metadata: { name: "engine", namespace: "policy" },
    spec,
    status: { readyReplicas: 2 },
  } as Workload);
  api.put("services", {
    metadata: { name: "engine-svc", namespace: "policy" },
    spec: { selector: { part: "admission" } },
  } as KubeObject);
  api.put("services", {
    metadata: { name: "other", namespace: "policy" },
    spec: { selector: { part: "reports" } },
  } as KubeObject);
  const webhook = (name: string, service: string, more: object) => ({
    name,
    rules: [{ resources: ["*/*"] }],
    clientConfig: { service: { namespace: "policy", name: service }, caBundle: "Q0E=" },
    ...more,
  });
  const webhooks = [
    webhook("fail.engine.io", "engine-svc", { failurePolicy: "Fail", timeoutSeconds: 25 }),
    webhook("ignore.engine.io", "engine-svc", { failurePolicy: "Ignore", timeoutSeconds: 1 }),
  ];
  api.put(RESOURCE, {
    metadata: { name: "engine", labels: { by: "engine" } },
    webhooks,
  } as KubeObject);
  return api;
}

/** Simulates the controllers for the engine's Deployment. */
async function settle(): Promise<void> {
  const replicas = kube.all<Workload>("deployments")[0]?.spec?.replicas ?? 0;
  const slice = (count: number): EndpointSlice => ({
    metadata: {
      name: "engine-svc-1",
      namespace: "policy",
      labels: { "kubernetes.io/service-name": "engine-svc" },
    },
    endpoints: Array.from({ length: count }, () => ({
      addresses: ["10.0.0.1"],
      conditions: { ready: true },
    })),
  });
  if (replicas === 0) kube.put("endpointslices", slice(0));
  const pod = { metadata: { name: "engine-1", namespace: "policy" } };
  const admitted = await kube
    .create("pods", pod, { namespace: "policy", dryRun: true }, signal)
    .then(
      () => true,
      () => false,
    );
  if (replicas > 0 && admitted) kube.put("endpointslices", slice(replicas));
}

async function perform(ops: readonly Op[]): Promise<void> {
  for (const op of ops) {
    await performKubeOp(op as KubeOp, { kube }, signal);
    await settle();
  }
}

const restorableState = (): unknown => [
  kube
    .all<WebhookConfiguration>(RESOURCE)
    .map(({ metadata: { labels, annotations }, webhooks }) => ({ labels, annotations, webhooks })),
  kube.all<Workload>("deployments").map(({ metadata: { labels, annotations }, spec }) => ({
    labels,
    annotations,
    replicas: spec?.replicas,
  })),
];
/** Treats empty labels and annotations as absent. */
const normalize = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value).replaceAll(/"(labels|annotations)":\{\},?/g, ""));

const drill = webhookOutage.bind({ engine: "policy/engine" });
const context = () => contextFor({ ...memoryTarget({ environment: "production" }), kube });
async function planDrill(): Promise<StepPlan> {
  return drill.plan(await drill.prepare(context()));
}

beforeEach(async () => {
  kube = policyEngine();
  kube.put("endpointslices", {
    metadata: {
      name: "engine-svc-1",
      namespace: "policy",
      labels: { "kubernetes.io/service-name": "engine-svc" },
    },
    endpoints: [{ addresses: ["10.0.0.1"], conditions: { ready: true } }],
  } as EndpointSlice);
});

test("without its pods the engine's webhook refuses every pod, and is named", async () => {
  const state = await drill.prepare(context());
  const before = await drill.fingerprint(context(), state);
  expect(drill.prove(before, before, state, [])).toMatchObject({ proved: false });
  await perform(drill.plan(state).breaks);
  const proof = drill.prove(before, await drill.fingerprint(context(), state), state, []);
  expect(proof).toMatchObject({ proved: true });
  expect(proof.because).toBe(
    'no pod can be created in default: the API server cannot call fail.engine.io, which fails closed (service "engine-svc" not found)',
  );
  expect(kube.all("pods")).toEqual([]);
});

test("scaling back alone doesn't revive the engine, but the undo restores everything from any point", async () => {
  const { breaks, undo } = await planDrill();
  const before = normalize(restorableState());
  await perform(breaks);
  await perform(undo.filter(({ op }) => op === "kube.scale"));
  expect((kube.all<EndpointSlice>("endpointslices")[0]?.endpoints ?? []).length).toBe(0);
  for (let done = 0; done < undo.length; done++) {
    kube = policyEngine();
    await settle();
    await perform([...breaks, ...undo.slice(0, done), ...undo, ...undo]);
    expect(normalize(restorableState()), `after ${done} operations`).toEqual(before);
    expect(undoProblems(undo, VIEW, await findKubeResidue(kube, [], signal))).toEqual([]);
  }
});

test("leftovers are found and repaired without a journal", async () => {
  const { breaks, undo } = await planDrill();
  const before = normalize(restorableState());
  for (let done = 0; done < undo.length; done++) {
    kube = policyEngine();
    await settle();
    await perform([...breaks, ...undo.slice(0, done)]);
    const residue = await findKubeResidue(kube, [], signal);
    expect(residue.length, `after ${done} operations`).toBeGreaterThan(0);
    expect(undoProblems(undo, VIEW, residue).length).toBeGreaterThan(0);
    await perform(residue.flatMap(({ fix }) => fix));
    expect(normalize(restorableState()), `after ${done} operations`).toEqual(before);
    expect(await findKubeResidue(kube, [], signal)).toEqual([]);
  }
});

test("an engine that rewrote its webhooks on restart keeps its version", async () => {
  const { breaks, undo } = await planDrill();
  await perform([...breaks, ...undo.slice(0, 2)]);
  const [found] = kube.all<WebhookConfiguration>(RESOURCE);
  const webhooks = found?.webhooks?.map((webhook) => ({
    ...webhook,
    failurePolicy: "Fail",
    timeoutSeconds: 7,
  }));
  kube.put(RESOURCE, { ...found, webhooks } as KubeObject);
  await perform(undo.slice(2));
  const [closed] = kube.all<WebhookConfiguration>(RESOURCE);
  expect(closed?.webhooks?.map(({ timeoutSeconds }) => timeoutSeconds)).toEqual([7, 7]);
  expect([
    closed?.metadata.labels?.[STEP_LABEL],
    closed?.metadata.annotations?.[WEBHOOKS_ANNOTATION],
  ]).toEqual([undefined, undefined]);
});

test("webhooks stay open until their service has endpoints, or they would refuse their own pods", async () => {
  const { breaks, undo } = await planDrill();
  await perform([...breaks, ...undo.slice(0, 1)]);
  const policies = () =>
    kube
      .all<WebhookConfiguration>(RESOURCE)[0]
      ?.webhooks?.map(({ failurePolicy }) => failurePolicy);
  const closing = performKubeOp(
    { op: "kube.closeWebhooks", resource: RESOURCE, name: "engine" },
    { kube },
    signal,
  );
  // It has checked once and will poll again.
  await expect.poll(() => kube.calls.at(-1)).toBe("list endpointslices");
  expect(policies()).toEqual(["Ignore", "Ignore"]);
  await perform(undo.filter(({ op }) => op === "kube.scale"));
  await closing;
  expect(policies()).toEqual(["Fail", "Ignore"]);
});

test("a webhook of Firedrill's own is named, found without a journal, and gone after its undo or its repair", async () => {
  const own = webhookOutage.bind({});
  const disposable = () => contextFor({ ...memoryTarget(), kube });
  const state = await own.prepare(disposable());
  const before = await own.fingerprint(disposable(), state);
  const { breaks, undo } = own.plan(state);
  const essential = normalize(restorableState());
  for (const repair of [
    async () => undo,
    async () => (await findKubeResidue(kube, [], signal)).flatMap(({ fix }) => fix),
  ]) {
    await perform([...breaks, ...breaks]);
    expect(
      own.prove(before, await own.fingerprint(disposable(), state), state, []).because,
    ).toContain(DEAD_WEBHOOK);
    expect(undoProblems(undo, VIEW, await findKubeResidue(kube, [], signal))).toHaveLength(1);
    expect(await findKubeResidue(kube, ["fd-ab12"], signal)).toEqual([]);
    await perform(await repair());
    await perform(undo);
    expect(normalize(restorableState())).toEqual(essential);
  }
});

test("the drill makes exactly the calls it declares", async () => {
  const state = await drill.prepare(context());
  await drill.fingerprint(context(), state);
  const { breaks, undo } = drill.plan(state);
  for (const op of [...breaks, ...undo]) {
    await performKubeOp(op as KubeOp, { kube }, signal);
    if (op.op === "kube.scale" && op.tag === null)
      kube.put("endpointslices", { ...kube.all("endpointslices")[0] } as KubeObject);
  }
  const declared = drill.permissions.flatMap(splitPermission);
  expect(
    kube.accesses
      .filter((access) => !declared.some((each) => coversAccess(each, access)))
      .map(formatAccess),
  ).toEqual([]);
  const unused = declared
    .filter((access) => !kube.accesses.some((each) => coversAccess(access, each)))
    .map(formatAccess);
  // This engine has no mutating webhook.
  expect(unused.filter((each) => !each.includes("mutatingwebhookconfigurations"))).toEqual([]);
});

test("the drill refuses what it cannot do, and suggests a fix", async () => {
  const failing = (params: object) => webhookOutage.bind({ ...params }).prepare(context());
  await expect(failing({})).rejects.toMatchObject({ code: "GUARD_REFUSED" });
  await expect(failing({ engine: "policy/none" })).rejects.toMatchObject({
    code: "NOTHING_PICKED",
  });
  kube.put("deployments", {
    ...kube.all<Workload>("deployments")[0],
    status: { readyReplicas: 0 },
  } as Workload);
  await expect(failing({ engine: "policy/engine" })).rejects.toThrow("no ready pod");
  kube = policyEngine();
  kube.drop(RESOURCE, undefined, "engine");
  await expect(failing({ engine: "policy/engine" })).rejects.toThrow(
    'does not serve any webhook whose failurePolicy is "Fail"',
  );
  expect(() => webhookOutage.bind({ engine: "kyverno" })).toThrow("NAMESPACE/NAME");
});
