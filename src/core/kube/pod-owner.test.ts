import { expect, test } from "vitest";
import { workloadName } from "../../features/backups/kit/workload.ts";
import { findPodOwner, ownerKey, podOwnerName, recordedOwner } from "./pod-owner.ts";

test.each([
  {
    workload: { kind: "Rollout", name: "web" },
    owner: { kind: "ReplicaSet", name: "web-6d4f" },
    labels: { "rollouts-pod-template-hash": "6d4f" },
    stored: ["shop/web-6d4f", "shop/rollout/web", "ReplicaSet shop/web-6d4f"],
  },
  {
    workload: { kind: "Deployment", name: "web" },
    owner: { kind: "ReplicaSet", name: "web-6d4f" },
    labels: { "pod-template-hash": "6d4f" },
    stored: ["shop/web", "shop/deployment/web", "Deployment shop/web"],
  },
  {
    workload: { kind: "ReplicaSet", name: "web" },
    owner: { kind: "ReplicaSet", name: "web" },
    labels: { "pod-template-hash": "6d4f" },
    stored: ["shop/web", "shop/replicaset/web", "ReplicaSet shop/web"],
  },
  {
    workload: { kind: "CronJob", name: "mail" },
    owner: { kind: "Job", name: "mail-29000000" },
    labels: {},
    stored: ["shop/mail-29000000", "shop/cronjob/mail", "Job shop/mail-29000000"],
  },
  {
    workload: { kind: "Pod", name: "p" },
    owner: null,
    labels: {},
    stored: ["shop/p", "shop/pod/p", "Pod shop/p"],
  },
])("finds the $workload.kind that owns a pod, and keeps its stored spellings", (each) => {
  const { workload, owner, labels, stored } = each;
  const named = { namespace: "shop", name: "p", labels: labels as Record<string, string> };
  const ownerReferences =
    owner === null ? [] : [{ ...owner, apiVersion: "v1", uid: "1", controller: true }];
  const pod = { metadata: { ...named, ownerReferences } };
  expect(findPodOwner({ ...named, owner })).toEqual(workload);
  expect([podOwnerName(pod), ownerKey({ ...named, owner }), workloadName(pod)]).toEqual(stored);
});

test("a custom controller's recorded name lacks the template's hash", () => {
  const owner = { kind: "CloneSet", name: "web-6d4f" };
  const pod = { name: "web-6d4f-x", labels: { "pod-template-hash": "6d4f" }, owner };
  expect(recordedOwner(pod).name).toBe("web");
});
