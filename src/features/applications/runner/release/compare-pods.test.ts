import { expect, test } from "vitest";
import { listEdits } from "./compare-pods.ts";
import type { Snapshot } from "./read-snapshot.ts";

function pod(uid: string, container: object = {}, name = uid, claimName = "data") {
  const volumes = [
    { name: `token-${uid}`, projected: {} },
    { name: "settings", configMap: { name: "settings" } },
    { name: "data", persistentVolumeClaim: { claimName } },
  ];
  const volumeMounts = volumes.map((each, at) => ({ name: each.name, mountPath: `/${at}` }));
  const env = [{ name: "QUEUE", value: "mail" }];
  return {
    metadata: { name, namespace: "shop", uid },
    spec: { volumes, containers: [{ name: "app", image: "a:1", env, volumeMounts, ...container }] },
  };
}

function snapshot(pods: object[], storage = "/data") {
  return {
    workloads: new Map([["shop/web", { pods }]]),
    configMaps: new Map([["shop/settings", { data: { storage } }]]),
  } as unknown as Snapshot;
}

const NONE = {
  hasNewImage: false,
  hasNewCommand: false,
  variables: [],
  configMaps: [],
  mounts: [],
};

test.each<[Snapshot, object]>([
  [snapshot([pod("b", { image: "a:2" })]), { hasNewImage: true }],
  [snapshot([pod("b", { args: ["swordfish"] })]), { hasNewCommand: true }],
  [
    snapshot([pod("b", { env: [{ name: "KEY", value: "swordfish" }] })]),
    { variables: ["KEY", "QUEUE"] },
  ],
  [snapshot([pod("b")], "swordfish"), { configMaps: ["shop/settings"] }],
  [snapshot([pod("a")], "swordfish"), { configMaps: ["shop/settings"] }],
  [snapshot([pod("b", {}, "b", "other")]), { mounts: ["/2"] }],
])("a release's edit is recorded without values (%#)", (after, edit) => {
  expect(listEdits(snapshot([pod("a")]), after)).toEqual([
    { workload: "shop/web", ...NONE, ...edit },
  ]);
});

test("restarting or scaling a StatefulSet edits nothing", () => {
  const member = (uid: string, at: number) => pod(uid, {}, `web-${at}`, `data-${at}`);
  const before = snapshot([member("a", 0), member("b", 1)]);
  expect(listEdits(before, snapshot([member("d", 1), member("c", 0)]))).toEqual([]);
  expect(listEdits(before, snapshot([member("e", 2), member("a", 0), member("b", 1)]))).toEqual([]);
});
