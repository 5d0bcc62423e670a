// Tests of probes that watch cluster state, including how they handle stale data.
import { describe, expect, it } from "vitest";
import { type FakeKube, fakeKube } from "../../../test/support/fake-kube.ts";
import {
  fakeOpener,
  RUN_NAMESPACE,
  sampleContext,
  watchedOpener,
} from "../../../test/support/kube-samples.ts";
import type { Lease } from "../../core/kube/objects.ts";
import { isFullyAvailable, readWorkloadStatus } from "../../core/kube/workload-status.ts";
import { SAMPLE } from "../../core/probe.ts";
import { monoMs, sleep } from "../../util/clock.ts";
import { isRedundant, kubeRedundancyProber } from "./kube-redundancy.ts";
import { isLeaseHeld, noteLease } from "./lease-clock.ts";
import { workloadReadyProber } from "./workload-ready.ts";

const SHORT_MS = 60;
const on = new AbortController().signal;

function deployment(
  name: string,
  available: number,
  options: { readonly namespace?: string; readonly observed?: number } = {},
) {
  const { namespace = "demo", observed = 1 } = options;
  return {
    metadata: { name, namespace, generation: 1 },
    spec: { replicas: 2 },
    status: { observedGeneration: observed, availableReplicas: available },
  };
}

describe("isWhole", () => {
  it.each([
    ["all available", "deployments", deployment("web", 2), true],
    ["one short", "deployments", deployment("web", 1), false],
    [
      "its controller has not seen the spec",
      "deployments",
      deployment("web", 2, { observed: 0 }),
      false,
    ],
    ["no status yet", "statefulsets", { metadata: { name: "db", generation: 1 } }, false],
    [
      "one replica unless it says how many",
      "statefulsets",
      { metadata: { name: "db" }, status: { availableReplicas: 1 } },
      true,
    ],
    ["none of that one", "statefulsets", { metadata: { name: "db" }, status: {} }, false],
    [
      "scaled down by a drill: what it had is what it should have",
      "deployments",
      {
        metadata: { name: "dns", annotations: { "firedrill.dev/replicas": "2" } },
        spec: { replicas: 0 },
        status: {},
      },
      false,
    ],
    ["nothing wanted", "deployments", { metadata: { name: "off" }, spec: { replicas: 0 } }, true],
    [
      "a node's pod missing",
      "daemonsets",
      { metadata: { name: "agent" }, status: { desiredNumberScheduled: 3, numberAvailable: 2 } },
      false,
    ],
    [
      "a pod on each node",
      "daemonsets",
      { metadata: { name: "agent" }, status: { desiredNumberScheduled: 3, numberAvailable: 3 } },
      true,
    ],
  ] as const)("%s", (_what, kind, object, expected) => {
    expect(isFullyAvailable(readWorkloadStatus(kind, object))).toBe(expected);
  });
});

describe("workload-ready", () => {
  it("follows the selected workloads and ignores the run's own", async () => {
    const fake = fakeKube();
    fake.put("deployments", deployment("web", 2));
    fake.put("deployments", deployment("probe-3", 0, { namespace: RUN_NAMESPACE }));
    fake.put("deployments", deployment("api", 2));
    using all = workloadReadyProber(sampleContext(), fakeOpener(fake));
    using web = workloadReadyProber(
      sampleContext({ params: { namespace: "demo", name: "web", kind: "deployments" } }),
      fakeOpener(fake),
    );
    expect(await Promise.all([all.sample(0), web.sample(0)])).toEqual([SAMPLE.ok, SAMPLE.ok]);
    fake.put("deployments", deployment("api", 1));
    expect(await Promise.all([all.sample(1), web.sample(1)])).toEqual([SAMPLE.other, SAMPLE.ok]);
    fake.put("deployments", deployment("api", 2));
    fake.put("deployments", deployment("web", 1));
    expect(await Promise.all([all.sample(2), web.sample(2)])).toEqual([SAMPLE.other, SAMPLE.other]);
    fake.drop("deployments", "demo", "web");
    expect(await Promise.all([all.sample(3), web.sample(3)])).toEqual([SAMPLE.ok, SAMPLE.other]);
  });

  it("counts a new workload once it has been ready, and a recreated one at once", async () => {
    const fake = fakeKube();
    fake.put("deployments", deployment("web", 2));
    using samples = workloadReadyProber(sampleContext(), fakeOpener(fake));
    const after = (name: string, available: number) => {
      fake.put("deployments", deployment(name, available));
      return samples.sample(0);
    };
    expect(await samples.sample(0)).toBe(SAMPLE.ok);
    expect(await after("preview", 0)).toBe(SAMPLE.ok);
    expect(await after("preview", 2)).toBe(SAMPLE.ok);
    expect(await after("preview", 1)).toBe(SAMPLE.other);
    fake.drop("deployments", "demo", "preview");
    expect(await samples.sample(0)).toBe(SAMPLE.ok);
    expect(await after("preview", 0)).toBe(SAMPLE.other);
  });

  it("fails when nothing is selected", async () => {
    using samples = workloadReadyProber(
      sampleContext({ params: { kind: "all" } }),
      fakeOpener(fakeKube()),
    );
    expect(await samples.sample(0)).toBe(SAMPLE.other);
  });

  it("replaces its state with each new list", async () => {
    const fake = fakeKube();
    fake.put("deployments", deployment("web", 2));
    const { open, watches } = watchedOpener(fake);
    using samples = workloadReadyProber(sampleContext({ params: { kind: "deployments" } }), open);
    fake.put("deployments", deployment("gone", 1));
    expect(await samples.sample(0)).toBe(SAMPLE.other);
    watches[0]?.handlers.onSync?.({ items: [deployment("web", 2)], resourceVersion: "9" });
    expect(await samples.sample(1)).toBe(SAMPLE.ok);
  });

  it("fails once a watch has been lost for longer than the deadline, and not before", async () => {
    const fake = fakeKube();
    fake.put("deployments", deployment("web", 2));
    const { open, watches } = watchedOpener(fake);
    using samples = workloadReadyProber(
      sampleContext({ params: { kind: "deployments" }, deadlineMs: 200 }),
      open,
    );
    expect(await samples.sample(0)).toBe(SAMPLE.ok);
    watches[0]?.handlers.onState?.("lost", "connection reset");
    expect(await samples.sample(1)).toBe(SAMPLE.ok);
    await sleep(250, on);
    expect(await samples.sample(2)).toBe(SAMPLE.deadline);
    watches[0]?.handlers.onState?.("connected", "connected");
    expect(await samples.sample(3)).toBe(SAMPLE.ok);
  });

  it("waits for its first list until the deadline", async () => {
    const fake = fakeKube();
    const watch = (): Disposable => ({ [Symbol.dispose]: () => undefined });
    using samples = workloadReadyProber(
      sampleContext({ deadlineMs: SHORT_MS }),
      fakeOpener({ ...fake, watch }),
    );
    expect(await samples.sample(0)).toBe(SAMPLE.deadline);
  });

  it("replaces a silent watch, and fails until the new one is ready", async () => {
    const fake = fakeKube();
    fake.put("deployments", deployment("web", 2));
    const { open, watches } = watchedOpener(fake);
    const context = sampleContext({ params: { kind: "deployments" }, deadlineMs: 20 });
    using samples = workloadReadyProber(context, open, 40);
    expect(await samples.sample(0)).toBe(SAMPLE.ok);
    // The server hangs: the connection stays open but delivers nothing.
    for (const watch of watches) watch.mute = true;
    fake.put("deployments", deployment("web", 1));
    await sleep(100, on);
    expect(await samples.sample(1)).toBe(SAMPLE.deadline);
    await expect.poll(() => watches[0]?.disposed).toBe(true);
    expect(await samples.sample(2)).toBe(SAMPLE.other);
    expect(watches.filter(({ disposed }) => !disposed)).toHaveLength(1);
  });
});

describe("leases", () => {
  const lease = (renewTime: string, holderIdentity = "a", leaseDurationSeconds = 15) => ({
    metadata: { name: "kube-scheduler" },
    spec: { renewTime, holderIdentity, leaseDurationSeconds },
  });

  it.each([
    ["02", 10_000],
    ["26", 78_000],
    ["00.1", 137_000],
  ])("that are long, and were renewed after %s s, count as held for %i ms", (seconds, heldMs) => {
    const first = noteLease(undefined, lease("2001-01-01T00:00:00Z", "a", 137), 0);
    const seen = noteLease(first, lease(`2001-01-01T00:00:${seconds}Z`, "a", 137), 0);
    expect([isLeaseHeld(seen, heldMs), isLeaseHeld(seen, heldMs + 1)]).toEqual([true, false]);
  });

  it("expire by the time we saw them change, regardless of the holder's clock", () => {
    let seen = noteLease(undefined, lease("2001-01-01T00:00:00.000000Z"), 1000);
    expect(isLeaseHeld(seen, 16_000)).toBe(true);
    expect(isLeaseHeld(seen, 16_001)).toBe(false);
    // A relist that shows the same renewTime is not a renewal.
    seen = noteLease(seen, lease("2001-01-01T00:00:00.000000Z"), 15_000);
    expect(isLeaseHeld(seen, 16_001)).toBe(false);
    seen = noteLease(seen, lease("2001-01-01T00:00:02.000000Z"), 17_000);
    expect([isLeaseHeld(seen, 27_000), isLeaseHeld(seen, 27_001)]).toEqual([true, false]);
  });

  it("are not held when missing or without a holder", () => {
    expect(isLeaseHeld(undefined, 0)).toBe(false);
    expect(isLeaseHeld(noteLease(undefined, lease("2001-01-01T00:00:00Z", ""), 0), 0)).toBe(false);
  });
});

describe("kube-redundancy", () => {
  const whole = {
    serversReady: [true, true],
    leasesHeld: [true, true],
    nodesReady: 5,
    nodesExpected: 5,
    workloadsHealthy: [true],
  };
  it.each([
    ["all there", {}, true],
    ["a server not ready", { serversReady: [true, false] }, false],
    ["a lease not renewed", { leasesHeld: [false, true] }, false],
    ["a node short", { nodesReady: 4 }, false],
    ["a node more", { nodesReady: 6 }, true],
    ["a workload short", { workloadsHealthy: [true, false] }, false],
    ["no workloads", { workloadsHealthy: [] }, true],
  ])("judges: %s", (_what, change, expected) => {
    expect(isRedundant({ ...whole, ...change })).toBe(expected);
  });

  function node(name: string, ready: boolean) {
    return {
      metadata: { name },
      status: {
        conditions: [{ type: "Ready", status: ready ? ("True" as const) : ("Unknown" as const) }],
      },
    };
  }

  function healthy(): FakeKube {
    const fake = fakeKube();
    for (const name of ["kube-controller-manager", "kube-scheduler"]) {
      const spec = {
        holderIdentity: "host_1",
        leaseDurationSeconds: 15,
        renewTime: "2026-01-01T00:00:00.000000Z",
      };
      const lease: Lease = { metadata: { name, namespace: "kube-system" }, spec };
      fake.put("leases", lease);
    }
    fake.put("nodes", node("node-1", true));
    fake.put("nodes", node("node-2", true));
    fake.put("deployments", deployment("web", 2));
    return fake;
  }

  it("detects each kind of lost redundancy", async () => {
    const fake = healthy();
    const ready = new Set(fake.servers);
    const raw: FakeKube["raw"] = async (path, query, signal) =>
      ready.has(query.server ?? "")
        ? await fake.raw(path, query, signal)
        : { status: 500, body: "etcd failed" };
    using samples = kubeRedundancyProber(sampleContext({ endpoint: "-" }), () => ({
      ...fake,
      raw,
      [Symbol.dispose]: () => undefined,
    }));
    expect(await samples.sample(-1)).toBe(SAMPLE.ok);
    ready.delete("apiserver-2");
    expect(await samples.sample(0)).toBe(SAMPLE.other);
    ready.add("apiserver-2");
    fake.down.add("apiserver-3");
    expect(await samples.sample(1)).toBe(SAMPLE.refused);
    fake.down.clear();
    expect(await samples.sample(2)).toBe(SAMPLE.ok);
    fake.put("nodes", node("node-2", false));
    expect(await samples.sample(3)).toBe(SAMPLE.other);
    fake.drop("nodes", undefined, "node-2");
    expect(await samples.sample(4)).toBe(SAMPLE.other);
    fake.put("nodes", node("node-3", true));
    expect(await samples.sample(5)).toBe(SAMPLE.ok);
    fake.put("deployments", deployment("web", 1));
    expect(await samples.sample(6)).toBe(SAMPLE.other);
    fake.put("deployments", deployment("web", 2));
    fake.drop("leases", "kube-system", "kube-scheduler");
    expect(await samples.sample(7)).toBe(SAMPLE.other);
  });

  it("times out when a watch is lost for longer than the deadline", async () => {
    const fake = healthy();
    const { open, watches } = watchedOpener(fake);
    using samples = kubeRedundancyProber(sampleContext({ endpoint: "-", deadlineMs: 100 }), open);
    expect(await samples.sample(-1)).toBe(SAMPLE.ok);
    const lostAtMs = monoMs();
    watches
      .find(({ resource }) => resource === "nodes")
      ?.handlers.onState?.("lost", "connection reset");
    await sleep(150 - (monoMs() - lostAtMs), on);
    expect(await samples.sample(0)).toBe(SAMPLE.deadline);
  });
});
