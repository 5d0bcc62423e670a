import { describe, expect, test } from "vitest";
import { type Cleaning, cleanObject } from "./allowed.ts";
import type { SavedObject, SavedSpec } from "./contents.ts";
import { diskIds } from "./fence.ts";
import type { SavedVolume } from "./files.ts";
import { modifierRules } from "./rules.ts";
import { planStorage, type StorageClass, type StorageFacts } from "./storage.ts";

const saved = (kind: string, spec: SavedSpec, metadata: object = {}): SavedObject => ({
  kind,
  resource: `${kind.toLowerCase()}s`,
  metadata: { name: "data", namespace: "shop", ...metadata },
  spec,
});
const running: Cleaning = {
  idleImage: null,
  selected: new Set(["tier", "app.kubernetes.io/instance"]),
  claims: new Map(),
  planClaim: () => ({ method: "files", storageClass: "fresh" }),
};

describe("cleaning a copy's objects", () => {
  test.each([
    "nfs",
    "csi",
    "iscsi",
    "cephfs",
    "azureFile",
    "hostPath",
    "ephemeral",
    "typeOfNextYear",
  ])("%s becomes an emptyDir", (type) => {
    const spec = { volumes: [{ name: "share", [type]: {} }] };
    const volumes = [{ name: "share", emptyDir: {} }];
    expect(
      cleanObject(saved("Pod", spec), { ...running, idleImage: "busybox" }).spec,
    ).toMatchObject({ volumes });
    expect(
      cleanObject(saved("StatefulSet", { template: { spec } }), running).spec?.template?.spec,
    ).toEqual({ volumes });
    expect(
      cleanObject(saved("CronJob", { jobTemplate: { spec: { template: { spec } } } }), running)
        .spec,
    ).toMatchObject({
      suspend: true,
      jobTemplate: { spec: { template: { spec: { volumes } } } },
    });
  });

  test("a pod keeps only listed fields, labels and annotations", () => {
    const spec = {
      dnsPolicy: "Default",
      hostPID: true,
      priorityClassName: "high",
      fieldOfNextYear: 1,
      affinity: { podAntiAffinity: {} },
    };
    const labels = {
      app: "web",
      tier: "front",
      "app.kubernetes.io/instance": "shop",
      "example.org/tracked-by": "shop",
    };
    const annotations = {
      "post.hook.restore.velero.io/command": "",
      "k8s.v1.cni.cncf.io/networks": "",
    };
    expect(cleanObject(saved("Pod", spec, { labels, annotations }), running)).toEqual({
      metadata: {
        labels: {
          app: "web",
          tier: "front",
          "firedrill.dev/instance": "shop",
          "firedrill.dev/cleaned": "true",
        },
        annotations: {},
      },
      spec: { dnsPolicy: "Default", affinity: {} },
    });
  });

  test("a Service is reachable only inside the cluster, and a claim names no volume", () => {
    const service = {
      type: "LoadBalancer",
      externalIPs: ["192.0.2.1"],
      ports: [{ port: 80, nodePort: 30_080 }],
    };
    expect(cleanObject(saved("Service", service), running).spec).toEqual({
      type: "ClusterIP",
      ports: [{ port: 80 }],
    });
    const claim = {
      volumeName: "live",
      selector: {},
      dataSourceRef: {},
      storageClassName: "",
      volumeMode: "Block",
    };
    expect(cleanObject(saved("PersistentVolumeClaim", claim), running).spec).toEqual({
      storageClassName: "fresh",
      volumeMode: "Block",
    });
  });

  test("a Deployment can still distinguish its current ReplicaSet from one before a restart", () => {
    const template = (restartedAt: string, labels = {}): unknown =>
      cleanObject(
        saved("ReplicaSet", { template: { metadata: { labels, annotations: { restartedAt } } } }),
        running,
      ).spec?.template?.metadata?.annotations;
    expect(template("monday", { "pod-template-hash": "a" })).toEqual(template("monday"));
    expect(template("sunday")).not.toEqual(template("monday"));
  });

  test("the rules never contain a container's environment", () => {
    const containers = [
      { env: [{ name: "PASSWORD", value: "hunter2" }], ports: [{ hostPort: 80 }] },
    ];
    const objects = [
      saved("Pod", { containers }),
      {
        ...saved("Deployment", { template: { spec: { containers } } }),
        resource: "deployments.apps",
      },
    ];
    const storage = planStorage({
      claims: [],
      volumes: [],
      classes: [],
      existing: [],
      requestedClass: undefined,
    });
    const rules = JSON.stringify(modifierRules({ objects, volumes: [], storage, idleImage: null }));
    expect([
      rules.includes("hunter2"),
      rules.match(/containers\/0\/ports\/0\/hostPort/g)?.length,
    ]).toEqual([false, 2]);
  });
});

test.each([
  { csi: { volumeHandle: "d" } },
  { awsElasticBlockStore: { volumeID: "d" } },
  { gcePersistentDisk: { pdName: "d" } },
])("the fence identifies the original's disk in %j", (spec) => {
  expect(diskIds(saved("PersistentVolume", spec))).toEqual(["d"]);
});

describe("the storage class of a copy's claim", () => {
  const storageClass = (name: string, provisioner: string, parameters = {}): StorageClass => ({
    metadata: { name },
    provisioner,
    parameters,
  });
  const fallback = {
    metadata: {
      name: "gp3",
      annotations: { "storageclass.kubernetes.io/is-default-class": "true" },
    },
    provisioner: "ebs.csi.aws.com",
  };
  const classes = [
    storageClass("share", "nfs.csi.k8s.io", { server: "nas", share: "/k8s" }),
    storageClass("by-name", "nfs.csi.k8s.io", { server: "nas", subDir: "orders" }),
    storageClass("manual", "kubernetes.io/no-provisioner"),
    storageClass("stocked", "ebs.csi.aws.com"),
    storageClass("exotic", "example.org/disks"),
  ];
  const existing = [{ metadata: { name: "old-orders" }, spec: { storageClassName: "stocked" } }];
  function plan(own: string, more: Partial<StorageFacts> = {}): string | undefined {
    const claim = saved("PersistentVolumeClaim", { storageClassName: own });
    const { problems, planClaim } = planStorage({
      claims: [claim],
      volumes: [],
      classes,
      existing,
      requestedClass: undefined,
      ...more,
    });
    return problems[0]?.note ?? planClaim("shop", claim).storageClass;
  }

  test("a class that provisions new volumes is kept", () => {
    expect(plan("share", { classes: [...classes, fallback] })).toBe("share");
  });

  test.each([
    ["by-name", 'the parameter "subDir"'],
    ["manual", "doesn't provision volumes"],
    ["stocked", 'the existing volume "old-orders"'],
    ["exotic", "doesn't know the provisioner"],
    ["absent", "has no storage class"],
    ["", "the PVC has no storage class"],
  ])('"%s" falls back to the default class, and without one nothing is restored', (own, why) => {
    expect([plan(own, { classes: [...classes, fallback] }), plan(own)]).toEqual([
      "gp3",
      expect.stringContaining(why),
    ]);
  });

  test("the user can vouch for a provisioner, but not for a fixed folder", () => {
    expect([
      plan("", { requestedClass: "exotic" }),
      plan("", { requestedClass: "by-name" }),
    ]).toEqual(["exotic", expect.stringContaining("subDir")]);
  });

  test("a claim from the cloud's snapshot isn't restored while the original's volume is free", () => {
    const from = (pvName: string): readonly SavedVolume[] => [
      { pvcNamespace: "shop", pvcName: "data", pvName, backupMethod: "NativeSnapshot" },
    ];
    expect(plan("stocked", { volumes: from("old-orders") })).toContain('"old-orders" is unclaimed');
    expect(plan("stocked", { volumes: from("gone") })).toBe("stocked");
  });

  test("a snapshot can't move to the default class", () => {
    const volumes: SavedVolume[] = [
      { pvcNamespace: "shop", pvcName: "data", backupMethod: "CSISnapshot" },
    ];
    expect(plan("by-name", { volumes, classes: [...classes, fallback] })).toContain("subDir");
  });
});
