// Kubernetes assertions on real binaries: all pass on a healthy control plane, and those that are
// cheap to break fail when broken.
import { afterAll, beforeAll, expect, test } from "vitest";
import { assertions } from "../../src/assertions/index.ts";
import {
  type AssertionWatch,
  type CheckContext,
  type Finding,
  rememberAll,
} from "../../src/core/assertion.ts";
import type { KubeClient } from "../../src/core/kube/client.ts";
import type { Pod } from "../../src/core/kube/objects.ts";
import type { Op } from "../../src/core/operations/index.ts";
import type { Target } from "../../src/core/target/target.ts";
import { openLocal } from "../../src/targets/local/open.ts";
import { poll } from "../../src/util/poll.ts";
import { needs } from "../support/needs.ts";
import { pause } from "./support/cli.ts";
import { type KubeLab, startKubeLab, whyNoKubernetes } from "./support/kube-lab.ts";

const RUN = "20261121t060000-e2e1";
const SERVERS = ["apiserver-1", "apiserver-2", "apiserver-3"];
const SCHEDULERS = ["scheduler-1", "scheduler-2"];
const MEMBERS = ["m1", "m2", "m3"];
const signal = AbortSignal.timeout(600_000);
/** Relaxed limits, since a fresh cluster emits many events and test machines are slow. */
const RELAXED_PARAMS: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  events: { atMost: 10_000 },
  "api-latency": { p99: "30s" },
  "drain-complete": { from: "Drain" },
};
/** The output of a drain that moved web's pods away from a node. */
const DRAINED = { node: "emptied", uids: [], owners: ["demo/web"], jobs: [] };
const missing = await whyNoKubernetes();
let lab: KubeLab;
let target: Target;
let kube: KubeClient;

beforeAll(async () => {
  if (missing !== null) return;
  lab = await startKubeLab();
  target = await openLocal({ home: lab.cli.home, name: "lab" }, signal);
  if (target.kube === null) throw new Error("the target has no Kubernetes");
  kube = target.kube;
});

afterAll(async () => {
  await target?.[Symbol.asyncDispose]();
  await lab?.[Symbol.asyncDispose]();
});

function context(target: Target, more: Partial<CheckContext> = {}): CheckContext {
  return { target, signal, runId: RUN, baseline: null, output: () => undefined, ...more };
}
const assertion = (id: string) => {
  const found = assertions.find((candidate) => candidate.id === id);
  if (found === undefined) throw new Error(`no assertion ${id}`);
  return found;
};
const runCheck = (
  target: Target,
  id: string,
  params: Readonly<Record<string, unknown>> = {},
  more: Partial<CheckContext> = {},
): Promise<Finding> => assertion(id).bind(params)(context(target, more));
const follow = (target: Target, id: string): Promise<AssertionWatch> => {
  const following = assertion(id).follow?.({})(context(target));
  if (following === undefined) throw new Error(`${id} follows nothing`);
  return following;
};
/** Retries an assertion, as the runner does with `within`. */
const eventually = (
  target: Target,
  id: string,
  params: Readonly<Record<string, unknown>> = {},
): Promise<Finding> =>
  poll(
    async () => {
      const finding = await runCheck(target, id, params);
      return finding.ok ? finding : undefined;
    },
    { everyMs: 300, signal },
  );
async function perform(target: Target, ...ops: readonly Op[]): Promise<void> {
  for (const op of ops) await target.perform(op, signal);
}
const webPods = async (kube: KubeClient): Promise<readonly Pod[]> =>
  (await kube.list<Pod>("pods", { namespace: "demo", labelSelector: "app=web" }, signal)).items;

test("all Kubernetes assertions pass on a healthy control plane", {
  timeout: 120_000,
  ...needs(missing),
}, async () => {
  // These exec into pods, which only run on real nodes.
  const inPods = new Set(["pod-command", "replicas-caught-up", "single-primary", "volume-intact"]);
  const ofKube = assertions.filter(({ id, needs }) => needs.includes("kube") && !inPods.has(id));
  expect(ofKube.length).toBeGreaterThanOrEqual(11);
  for (const { id, follow: follows } of ofKube) {
    const params = RELAXED_PARAMS[id] ?? {};
    const baseline = {
      remembered: await rememberAll(assertions, [{ assertion: id, params }], context(target)),
    };
    const following = await follows?.(params)(context(target));
    // The canary is written once a second; wait for the first write.
    if (id === "watch-fresh") {
      await poll(
        async () => JSON.stringify(following?.seen()).includes('"written":2') || undefined,
        { everyMs: 100, signal },
      );
    }
    // Retry as for a steady state, since a fresh cluster is still settling.
    let finding: Finding = { ok: false, observed: "not looked at" };
    for (let tries = 0; tries < 60 && !finding.ok; tries++) {
      if (tries > 0) await pause(250);
      finding = await runCheck(target, id, params, {
        baseline,
        output: () => DRAINED,
        ...(following === undefined ? {} : { followed: following.seen() }),
      });
    }
    expect(finding, id).toMatchObject({ ok: true });
    await following?.[Symbol.asyncDispose]();
  }
});

test("metrics are read from every process of every component", {
  timeout: 60_000,
  ...needs(missing),
}, async () => {
  const counted = {
    etcd: ["etcd_disk_wal_fsync_duration_seconds", MEMBERS],
    apiserver: ["apiserver_request_duration_seconds", SERVERS],
    "controller-manager": [
      "workqueue_queue_duration_seconds",
      ["controller-manager-1", "controller-manager-2"],
    ],
    scheduler: ["scheduler_scheduling_attempt_duration_seconds", ["scheduler-1", "scheduler-2"]],
  } as const;
  for (const [component, [metric, processes]] of Object.entries(counted)) {
    const params = { component, metric, quantile: 0.99, below: "1h" };
    expect(await runCheck(target, "metric", params), component).toMatchObject({
      ok: true,
      observed: `p99 of ${metric} can be read (${processes.join(", ")}); only values from the run itself will be evaluated`,
    });
  }
});

test("deleting pods instead of evicting them breaks the budget; evicting one does not", {
  timeout: 120_000,
  ...needs(missing),
}, async () => {
  const events = { reason: "Killing", namespace: "demo", atMost: 0 };
  const replaced = { reason: "SuccessfulCreate", namespace: "demo", atMost: 0 };
  const baseline = {
    remembered: await rememberAll(
      assertions,
      [events, replaced].map((params) => ({ assertion: "events", params })),
      context(target),
    ),
  };
  {
    await using following = await follow(target, "pdb-respected");
    const [pod] = await webPods(kube);
    const { namespace = "", name = "", uid = "" } = pod?.metadata ?? {};
    expect(await kube.evict({ namespace, name, uid }, {}, signal)).toBe(true);
    await eventually(target, "workloads-available");
    expect(
      await runCheck(target, "pdb-respected", {}, { followed: following.seen() }),
    ).toMatchObject({
      ok: true,
      observed: "demo/web: at least 5 of 6 pods were healthy throughout (5 needed)",
    });
  }
  await using following = await follow(target, "pdb-respected");
  const pods = (await webPods(kube)).slice(0, 3);
  // A simulated replacement can be ready before the third pod is deleted.
  await perform(
    target,
    ...SCHEDULERS.map((component): Op => ({ op: "component.pause", component })),
  );
  await Promise.all(
    pods.map(({ metadata: { name } }) => kube.remove("pods", name, { namespace: "demo" }, signal)),
  );
  await perform(
    target,
    ...SCHEDULERS.map((component): Op => ({ op: "component.resume", component })),
  );
  await eventually(target, "workloads-available");
  await eventually(target, "pods-ready", { namespace: "demo" });
  const finding = await runCheck(target, "pdb-respected", {}, { followed: following.seen() });
  expect(finding.ok).toBe(false);
  expect(finding.observed).toMatch(
    /^demo\/web: as few as 3 of 6 pods were healthy \(5 needed\); the budget was violated once, for .*; pods deleted or terminating during the violation: demo\/web-/,
  );
  // The budget's status lags its pods slightly.
  expect(await eventually(target, "pdb-respected")).toMatchObject({ ok: true });
  expect(await runCheck(target, "events", replaced, { baseline })).toMatchObject({
    ok: false,
    observed: expect.stringMatching(
      /^4 SuccessfulCreate events in namespace "demo" since the run began, at most 0 allowed/,
    ) as string,
  });
});

test("assertions that query every server name a paused API server", {
  timeout: 120_000,
  ...needs(missing),
}, async () => {
  await perform(target, { op: "component.pause", component: "apiserver-2" });
  try {
    const ready = await runCheck(target, "api-ready");
    expect(ready).toMatchObject({ ok: false });
    expect(ready.observed).toMatch(/^2 of 3 API servers are ready; apiserver-2 does not answer/);
    expect(await runCheck(target, "api-ready", { servers: 2 })).toMatchObject({ ok: true });
    const latency = await runCheck(target, "api-latency", { through: "servers", shots: 20 });
    expect(latency).toMatchObject({ ok: false });
    expect(latency.observed).toContain("apiserver-2: p50 never");
    const fresh = await runCheck(target, "watch-fresh", { resources: ["nodes"] });
    expect(fresh).toMatchObject({ ok: false });
    expect(fresh.observed).toContain("apiserver-2: cannot list nodes");
    const rate = await runCheck(target, "api-error-rate");
    expect(rate).toMatchObject({ ok: false });
    expect(rate.observed).toMatch(/^the API servers' request counters cannot be read: apiserver-2/);
  } finally {
    await perform(target, { op: "component.resume", component: "apiserver-2" });
  }
  await eventually(target, "api-ready");
  await eventually(target, "watch-fresh");
});

test("without a scheduler nothing is scheduled and its lease is not renewed", {
  timeout: 120_000,
  ...needs(missing),
}, async () => {
  await perform(
    target,
    ...SCHEDULERS.map((component): Op => ({ op: "component.stop", component, how: "kill" })),
  );
  const [canary, lease] = await Promise.all([
    runCheck(target, "pod-schedulable"),
    runCheck(target, "lease-held"),
  ]);
  expect(canary).toMatchObject({ ok: false });
  expect(canary.observed).toMatch(/^a new pod was not scheduled within /);
  expect(lease).toMatchObject({ ok: false });
  expect(lease.observed).toMatch(
    /^controller-manager-[12] holds the lease kube-controller-manager and renewed it .*; .* holds the lease kube-scheduler, but did not renew it/,
  );
  await perform(
    target,
    ...SCHEDULERS.map((component): Op => ({ op: "component.start", component })),
  );
  await eventually(target, "lease-held");
  await eventually(target, "pod-schedulable");
});

test("watch-fresh detects a restore without a revision bump, even long afterwards", {
  timeout: 170_000,
  ...needs(missing),
}, async () => {
  await using following = await follow(target, "watch-fresh");
  const put = (name: string) =>
    kube.create("configmaps", { metadata: { name } }, { namespace: "demo" }, signal);
  await put("kept");
  const file = `${target.snapshotDir}/kube-assertions.db`;
  await perform(target, { op: "snapshot.save", member: "m1", file });
  await kube.remove("configmaps", "kept", { namespace: "demo" }, signal);
  for (let n = 0; n < 20; n += 1) await put(`phantom-${n}`);
  const tag = "fd-e2e1-1";
  const each = (op: (member: string) => Op): Op[] => MEMBERS.map(op);
  await perform(
    target,
    ...each((member) => ({ op: "member.stop", member, how: "kill" })),
    ...each((member) => ({ op: "data.setAside", member, tag })),
    ...each((member) => ({
      op: "data.restore",
      member,
      members: MEMBERS,
      snapshot: file,
      token: tag,
      bumpRevision: 0,
      markCompacted: false,
    })),
    ...each((member) => ({ op: "member.start", member })),
    { op: "wait.answers", members: MEMBERS, withLeader: true },
  );
  const stale =
    /20 objects are in the watch cache but not in etcd: configmaps demo\/phantom-0, .*1 object is in etcd but not in the watch cache: configmaps demo\/kept/;
  expect(
    (await runCheck(target, "watch-fresh", {}, { followed: following.seen() })).observed,
  ).toMatch(stale);
  // Every server reports ready throughout.
  await eventually(target, "api-ready");
  // Once etcd has written as much as was lost, watches deliver again. The caches stay wrong.
  await poll(
    async () =>
      JSON.stringify(following.seen()).match(/"apiserver-\d":0[,}]/g)?.length === SERVERS.length ||
      undefined,
    {
      everyMs: 500,
      signal,
    },
  );
  const later = await runCheck(target, "watch-fresh", {}, { followed: following.seen() });
  expect(later).toMatchObject({ ok: false });
  expect(later.observed).toMatch(stale);
  await perform(
    target,
    ...SERVERS.map((component): Op => ({ op: "component.stop", component, how: "kill" })),
    ...SERVERS.map((component): Op => ({ op: "component.start", component })),
  );
  await eventually(target, "watch-fresh");
  await perform(target, ...each((member) => ({ op: "data.discardAside", member, tag })));
});
