import { describe, expect, it, vi } from "vitest";
import { type FakeKube, fakeKube } from "../../../test/support/fake-kube.ts";
import { opens, opensWatched, RUN_NAMESPACE, shotContext } from "../../../test/support/kube-shots.ts";
import type { Pod, Workload } from "../../core/kube/objects.ts";
import { KubeError } from "../../core/kube/status.ts";
import { SHOT } from "../../core/probe.ts";
import { say } from "../../text/say.ts";
import { sleep } from "../../util/clock.ts";
import { apiReadShots } from "./api-read.ts";
import { apiWriteShots } from "./api-write.ts";
import { controllerReconcileShots } from "./controller-reconcile.ts";
import { podNetworkShots } from "./pod-network.ts";
import { podSchedulableShots } from "./pod-schedulable.ts";
import { watchDeliveryShots } from "./watch-delivery.ts";

const SHORT_MS = 60;

/** The fake as a real API counts generations: a patch of the spec makes a new one. */
function counting(fake: FakeKube): FakeKube {
  return {
    ...fake,
    patch: async (resource, name, patch, query, signal) => {
      const before = await fake.get(resource, name, query, signal);
      const generation = (before?.metadata.generation ?? 0) + 1;
      return await fake.patch(resource, name, "spec" in patch ? { ...patch, metadata: { generation } } : patch, query, signal);
    },
  };
}

describe("pod-network", () => {
  it("is up while an API server gets through to a pod", async () => {
    const fake = fakeKube();
    const raw = vi.spyOn(fake, "raw");
    const params = { service: "kube-system/kube-dns:metrics", path: "/metrics" };
    using shots = podNetworkShots(shotContext({ endpoint: "apiserver-1", params }), opens(fake));
    expect(await shots.fire(0)).toBe(SHOT.ok);
    expect(raw.mock.calls[0]?.[0]).toBe("/api/v1/namespaces/kube-system/services/kube-dns:metrics/proxy/metrics");
    raw.mockResolvedValueOnce({ status: 503, body: "no route to host" });
    expect(await shots.fire(1)).toBe(SHOT.status503);
    fake.down.add("apiserver-1");
    expect(await shots.fire(2)).toBe(SHOT.refused);
  });
});

describe("api-read", () => {
  it("asks the server of its row, and only that", async () => {
    const fake = fakeKube();
    fake.put("namespaces", { metadata: { name: "default" } });
    using one = apiReadShots(shotContext({ endpoint: "apiserver-1" }), opens(fake));
    using front = apiReadShots(shotContext(), opens(fake));
    fake.down.add("apiserver-1");
    expect(await one.fire(0)).toBe(SHOT.refused);
    expect(await front.fire(0)).toBe(SHOT.ok);
  });

  it("reads through quorum unless told to read the cache", async () => {
    const fake = fakeKube();
    fake.put("namespaces", { metadata: { name: "default" } });
    const get = vi.spyOn(fake, "get");
    using quorum = apiReadShots(shotContext({ params: { cached: false } }), opens(fake));
    using cached = apiReadShots(shotContext({ params: { cached: true } }), opens(fake));
    await quorum.fire(0);
    await cached.fire(0);
    expect(get.mock.calls.map(([, , query]) => query.cached)).toEqual([false, true]);
  });

  it("asks as another user for what everybody may read", async () => {
    const fake = fakeKube();
    const raw = vi.spyOn(fake, "raw");
    using shots = apiReadShots(shotContext({ params: { as: "somebody" } }), opens(fake));
    expect(await shots.fire(0)).toBe(SHOT.ok);
    expect(raw.mock.calls.map(([path, { as }]) => [path, as])).toEqual([["/api", "somebody"]]);
    raw.mockResolvedValue({ status: 429, body: "" });
    expect(await shots.fire(0)).toBe(SHOT.status429);
  });

  it("settles at its deadline even if the client does not", async () => {
    const fake = fakeKube();
    const get = async (): Promise<never> => await new Promise(() => undefined);
    using shots = apiReadShots(shotContext({ deadlineMs: SHORT_MS }), opens({ ...fake, get }));
    expect(await shots.fire(0)).toBe(SHOT.deadline);
  });

  it("is refused on a target without Kubernetes", () => {
    expect(() => apiReadShots(shotContext({ connection: { members: [], tls: null, kube: null } }), opens(fakeKube()))).toThrow(
      /has no Kubernetes/,
    );
  });
});

describe("api-write", () => {
  it("makes its ConfigMap at the first shot, and again when it is gone", async () => {
    const fake = fakeKube();
    using shots = apiWriteShots(shotContext(), opens(fake));
    expect(await shots.fire(-1)).toBe(SHOT.ok);
    expect(await shots.fire(0)).toBe(SHOT.ok);
    expect(fake.all("configmaps")).toMatchObject([{ metadata: { name: "probe-0", namespace: RUN_NAMESPACE }, data: { n: "0" } }]);
    fake.drop("configmaps", RUN_NAMESPACE, "probe-0");
    expect(await shots.fire(1)).toBe(SHOT.ok);
    expect(fake.calls.map((call) => call.split(" ")[0])).toEqual(["patch", "create", "patch", "patch", "create"]);
  });

  it("counts a write that was refused as failed, and does not repeat it", async () => {
    const fake = fakeKube();
    using shots = apiWriteShots(shotContext(), opens(fake));
    await shots.fire(-1);
    fake.down.add("apiserver-1").add("apiserver-2").add("apiserver-3");
    const before = fake.calls.length;
    expect(await shots.fire(0)).toBe(SHOT.refused);
    expect(fake.calls.length - before).toBe(1);
  });

  it("loses the race to create and still writes", async () => {
    const fake = fakeKube();
    using shots = apiWriteShots(shotContext(), opens(fake));
    expect(await Promise.all([shots.fire(0), shots.fire(1), shots.fire(2)])).toEqual([SHOT.ok, SHOT.ok, SHOT.ok]);
  });
});

describe("watch-delivery", () => {
  it("is ok when the row's own server delivers, and a deadline when its watch is stale", async () => {
    const fake = fakeKube();
    using live = watchDeliveryShots(shotContext({ endpoint: "apiserver-1", name: "probe-1", deadlineMs: SHORT_MS }), opens(fake));
    using stale = watchDeliveryShots(shotContext({ endpoint: "apiserver-2", name: "probe-2", deadlineMs: SHORT_MS }), opens(fake));
    expect(await Promise.all([live.fire(-1), stale.fire(-1)])).toEqual([SHOT.ok, SHOT.ok]);
    fake.deaf.add("apiserver-2");
    expect(await Promise.all([live.fire(0), stale.fire(0)])).toEqual([SHOT.ok, SHOT.deadline]);
    fake.deaf.clear();
    expect(await Promise.all([live.fire(1), stale.fire(1)])).toEqual([SHOT.ok, SHOT.ok]);
  });

  it("takes no list for a delivery", async () => {
    const fake = fakeKube();
    const { open, watches } = opensWatched(fake);
    using shots = watchDeliveryShots(shotContext({ endpoint: "apiserver-1", deadlineMs: SHORT_MS }), open);
    await shots.fire(-1);
    fake.deaf.add("apiserver-1");
    const firing = shots.fire(0);
    await vi.waitFor(() => expect(fake.all("configmaps")).toMatchObject([{ data: { n: "0" } }]));
    watches[0]?.handlers.onSync?.(await fake.list("configmaps", {}, new AbortController().signal));
    expect(await firing).toBe(SHOT.deadline);
  });

  it("does not wait for one shot before it fires the next, and tells them apart", async () => {
    const fake = fakeKube();
    using shots = watchDeliveryShots(shotContext({ endpoint: "apiserver-1", deadlineMs: SHORT_MS }), opens(fake));
    await shots.fire(-1);
    fake.deaf.add("apiserver-1");
    const lost = shots.fire(0);
    await vi.waitFor(() => expect(fake.all("configmaps")).toMatchObject([{ data: { n: "0" } }]));
    fake.deaf.clear();
    expect(await shots.fire(1)).toBe(SHOT.ok);
    expect(await lost).toBe(SHOT.deadline);
  });

  it("writes where it is told, and fails as the write does", async () => {
    const fake = fakeKube();
    const params = { writer: "apiserver-3" };
    using shots = watchDeliveryShots(shotContext({ endpoint: "apiserver-1", params }), opens(fake));
    await shots.fire(-1);
    fake.down.add("apiserver-3");
    expect(await shots.fire(0)).toBe(SHOT.refused);
    expect(() => watchDeliveryShots(shotContext({ params: { writer: "m1" } }), opens(fake))).toThrow(/no API server "m1"/);
  });
});

describe("pod-schedulable", () => {
  /** Gives every pod a node as soon as it is there. */
  function withScheduler(fake: ReturnType<typeof fakeKube>): { on: boolean } {
    const scheduler = { on: true };
    fake.onChange = (type, resource, object) => {
      if (!scheduler.on || resource !== "pods" || type !== "ADDED") return;
      const { metadata } = object;
      queueMicrotask(() => {
        const placed: Pod = { ...object, spec: { nodeName: "node-1" } };
        if (fake.all("pods").some((pod) => pod.metadata.name === metadata.name)) fake.put("pods", placed);
      });
    };
    return scheduler;
  }

  it("is ok when a pod gets a node, a deadline when it does not, and leaves no pod behind", async () => {
    const fake = fakeKube();
    const scheduler = withScheduler(fake);
    using shots = podSchedulableShots(shotContext({ endpoint: "-", deadlineMs: SHORT_MS }), opens(fake));
    expect(await shots.fire(-1)).toBe(SHOT.ok);
    expect(await Promise.all([shots.fire(0), shots.fire(1)])).toEqual([SHOT.ok, SHOT.ok]);
    scheduler.on = false;
    expect(await Promise.all([shots.fire(2), shots.fire(3)])).toEqual([SHOT.deadline, SHOT.deadline]);
    await vi.waitFor(() => expect(fake.all("pods")).toEqual([]));
    scheduler.on = true;
    expect(await shots.fire(4)).toBe(SHOT.ok);
  });

  it("ends only when the last shot's pod is deleted", async () => {
    const fake = fakeKube();
    withScheduler(fake);
    const remove: FakeKube["remove"] = async (resource, name, query, signal) => {
      await sleep(20, signal);
      return await fake.remove(resource, name, query, signal);
    };
    using shots = podSchedulableShots(shotContext({ endpoint: "-" }), opens({ ...fake, remove }));
    expect(await shots.fire(0)).toBe(SHOT.ok);
    await shots.end?.("pods", 1000, () => undefined);
    expect(fake.all("pods")).toEqual([]);
  });

  it("removes a pod whose creation was acknowledged to nobody", async () => {
    const fake = fakeKube();
    using shots = podSchedulableShots(shotContext({ endpoint: "-", deadlineMs: SHORT_MS }), opens(fake));
    expect(await shots.fire(0)).toBe(SHOT.deadline);
    fake.put("pods", { metadata: { name: "probe-0-0", namespace: RUN_NAMESPACE, labels: { "firedrill.dev/probe": "probe-0" } } });
    await vi.waitFor(() => expect(fake.all("pods")).toEqual([]));
  });

  it("fails when the API refuses the pod", async () => {
    const fake = fakeKube();
    const create = async (): Promise<never> => {
      const message = "no service account";
      throw new KubeError("KUBE_FORBIDDEN", say`${message}`, { code: 403, reason: "Forbidden", message, retryAfterS: null, causes: [] });
    };
    using shots = podSchedulableShots(shotContext({ endpoint: "-" }), opens({ ...fake, create }));
    expect(await shots.fire(0)).toBe(SHOT.other);
  });
});

describe("controller-reconcile", () => {
  function withController(fake: ReturnType<typeof fakeKube>): { on: boolean } {
    const controller = { on: true };
    fake.onChange = (_type, resource, object) => {
      const { generation = 0 } = object.metadata;
      const { observedGeneration = 0 } = (object as { readonly status?: { readonly observedGeneration?: number } }).status ?? {};
      if (!controller.on || resource !== "deployments" || observedGeneration >= generation) return;
      const observed: Workload = { ...object, status: { observedGeneration: generation } };
      queueMicrotask(() => void fake.put("deployments", observed));
    };
    return controller;
  }

  it("is ok when the controller has seen the change, and a deadline when it only has its lease", async () => {
    const fake = fakeKube();
    const controller = withController(fake);
    using shots = controllerReconcileShots(shotContext({ endpoint: "-", deadlineMs: SHORT_MS }), opens(counting(fake)));
    expect(await shots.fire(-1)).toBe(SHOT.ok);
    expect(await Promise.all([shots.fire(0), shots.fire(1)])).toEqual([SHOT.ok, SHOT.ok]);
    controller.on = false;
    expect(await shots.fire(2)).toBe(SHOT.deadline);
  });

  it("changes the spec at every shot", async () => {
    const fake = fakeKube();
    using shots = controllerReconcileShots(shotContext({ endpoint: "-", deadlineMs: 20 }), opens(fake));
    const limits: unknown[] = [];
    for (const n of [-1, 0, 1, 999, 1000]) {
      await shots.fire(n);
      const [deployment] = fake.all<{ readonly metadata: { readonly name: string }; readonly spec: Readonly<Record<string, unknown>> }>(
        "deployments",
      );
      limits.push(deployment?.spec["revisionHistoryLimit"]);
    }
    expect(limits).toEqual([1000, 1, 2, 1000, 1]);
  });

  it("does not take an older, higher generation for an answer", async () => {
    const fake = fakeKube();
    const { open, watches } = opensWatched(fake);
    const metadata = { name: "probe-0", namespace: RUN_NAMESPACE, generation: 500 };
    const ancient = { metadata, status: { observedGeneration: 500 } };
    fake.put("deployments", ancient);
    using shots = controllerReconcileShots(shotContext({ endpoint: "-", deadlineMs: SHORT_MS }), open);
    await vi.waitFor(() => expect(watches).toHaveLength(1));
    await Promise.resolve();
    watches[0]?.handlers.onEvent?.("MODIFIED", ancient);
    // Restored: generations start again lower.
    fake.put("deployments", { metadata: { ...metadata, generation: 3 } });
    expect(await shots.fire(0)).toBe(SHOT.deadline);
  });
});
