import { expect, test } from "vitest";
import { say } from "../../text/say.ts";
import { RUN_LABEL } from "./client.ts";
import { type DrainFilterOptions, drainFilter } from "./drain-filter.ts";
import type { KubeMeta, Pod } from "./objects.ts";

const none: DrainFilterOptions = { ignoreDaemonSets: false, deleteEmptyDirData: false, force: false };
const all: DrainFilterOptions = { ignoreDaemonSets: true, deleteEmptyDirData: true, force: true };
const only = (name: keyof DrainFilterOptions): DrainFilterOptions => ({ ...none, [name]: true });

function pod(
  owner: string | null,
  rest: { readonly meta?: Partial<KubeMeta>; readonly emptyDir?: boolean; readonly phase?: "Running" | "Succeeded" | "Failed" } = {},
): Pod {
  const ownerReferences = owner === null ? [] : [{ apiVersion: "apps/v1", kind: owner, name: "x", uid: "1", controller: true }];
  return {
    metadata: { name: "p", namespace: "n", ownerReferences, ...rest.meta },
    spec: { volumes: rest.emptyDir === true ? [{ name: "scratch", emptyDir: {} }] : [{ name: "config" }] },
    status: { phase: rest.phase ?? "Running" },
  };
}

test("a pod that a controller recreates goes without consent", () => {
  for (const owner of ["ReplicaSet", "StatefulSet", "Job"]) expect(drainFilter(pod(owner), none)).toEqual({ action: "evict" });
});

test("an owner that is no controller does not count", () => {
  const owned = { apiVersion: "v1", kind: "ConfigMap", name: "x", uid: "1" };
  expect(drainFilter(pod(null, { meta: { ownerReferences: [owned] } }), none)).toMatchObject({ action: "refuse", consent: "force" });
});

test("a pod without a controller needs force, and nothing else helps", () => {
  expect(drainFilter(pod(null), { ...all, force: false })).toMatchObject({ action: "refuse", consent: "force" });
  expect(drainFilter(pod(null), only("force"))).toEqual({ action: "evict" });
});

test("an emptyDir needs its consent, which is asked before that for having no controller", () => {
  expect(drainFilter(pod("ReplicaSet", { emptyDir: true }), { ...all, deleteEmptyDirData: false })).toEqual({
    action: "refuse",
    why: say`keeps data in the emptyDir volume "${"scratch"}"`,
    consent: "deleteEmptyDirData",
  });
  expect(drainFilter(pod(null, { emptyDir: true }), none)).toMatchObject({ consent: "deleteEmptyDirData" });
  expect(drainFilter(pod("ReplicaSet", { emptyDir: true }), only("deleteEmptyDirData"))).toEqual({ action: "evict" });
});

test("a DaemonSet's pod is refused or left, never evicted, even with force", () => {
  expect(drainFilter(pod("DaemonSet"), { ...all, ignoreDaemonSets: false })).toMatchObject({
    action: "refuse",
    consent: "ignoreDaemonSets",
  });
  expect(drainFilter(pod("DaemonSet", { emptyDir: true }), only("ignoreDaemonSets"))).toMatchObject({ action: "skip" });
});

test("a DaemonSet's pod whose DaemonSet is gone goes with force alone", () => {
  const orphan = { daemonSetExists: () => false };
  expect(drainFilter(pod("DaemonSet"), { ...all, ...orphan, force: false })).toMatchObject({ action: "refuse", consent: "force" });
  expect(drainFilter(pod("DaemonSet"), { ...only("force"), ...orphan })).toEqual({ action: "evict" });
});

test("a static pod's mirror is left, whoever owns it", () => {
  const meta = { annotations: { "kubernetes.io/config.mirror": "abc" } };
  expect(drainFilter(pod("Node", { meta }), none)).toMatchObject({ action: "skip" });
  expect(drainFilter(pod(null, { meta, emptyDir: true }), all)).toMatchObject({ action: "skip" });
});

test("a finished pod always goes", () => {
  for (const phase of ["Succeeded", "Failed"] as const) {
    expect(drainFilter(pod(null, { phase, emptyDir: true }), none)).toEqual({ action: "evict" });
    expect(drainFilter(pod("DaemonSet", { phase }), none)).toEqual({ action: "evict" });
  }
});

test("what Firedrill itself made needs no consent", () => {
  expect(drainFilter(pod(null, { meta: { labels: { [RUN_LABEL]: "r" } } }), none)).toEqual({ action: "evict" });
});
