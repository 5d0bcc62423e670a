import { expect, test } from "vitest";
import { kubernetes, planStep } from "../../../test/support/drill-steps.ts";
import { pod } from "../../../test/support/fake-components.ts";
import { createError } from "../../core/errors.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { KubeObject, Pod } from "../../core/kube/objects.ts";
import { say } from "../../text/say.ts";

interface Scene {
  readonly volume: object;
  readonly mount?: object;
  readonly owner?: string;
  readonly persistent?: object;
  readonly isForbidden?: true;
}

async function findLeft({ volume, mount, owner = "ReplicaSet", persistent, isForbidden }: Scene) {
  const target = kubernetes("kubeadm");
  const { kube } = target.plane ?? expect.unreachable();
  const base: Pod = pod("demo", "notes-1", {}, owner, "agent", "w-1");
  const containers = [{ volumeMounts: [{ name: "data", mountPath: "/data", ...mount }] }];
  const spec = { ...base.spec, containers, volumes: [{ name: "data", ...volume }] };
  kube.put("pods", { ...base, spec } as Pod);
  kube.put("persistentvolumes", {
    metadata: { name: "pv" },
    spec: { claimRef: { namespace: "demo", name: "notes" }, ...persistent },
  } as KubeObject);
  const list: KubeClient["list"] = (resource, ...rest) =>
    isForbidden && resource === "persistentvolumes"
      ? Promise.reject(createError("KUBE_FORBIDDEN", say`forbidden`))
      : kube.list(resource, ...rest);
  return (await planStep({ ...target, kube: { ...kube, list } }, "node-drain", { node: "w-1" }))
    .nodeData;
}

const host = (path: string, type?: string) => ({ hostPath: { path, type } });
const CLAIM = { persistentVolumeClaim: { claimName: "notes" } };
const only = (key: string, value: string) => ({
  nodeAffinity: {
    required: {
      nodeSelectorTerms: [{ matchExpressions: [{ key, operator: "In", values: [value] }] }],
    },
  },
});

test.each<[string, Scene, string]>([
  ["a hostPath", { volume: host("/var/notes") }, "/var/notes"],
  ["a folder that only begins like /run", { volume: host("/runs") }, "/runs"],
  ["a raw disk", { volume: host("/dev/sdb", "BlockDevice") }, "/dev/sdb"],
  ["a claim on a hostPath", { volume: CLAIM, persistent: host("/mnt/a") }, "pvc/notes"],
  ["a local volume", { volume: CLAIM, persistent: { local: { path: "/mnt" } } }, "pvc/notes"],
  [
    "a CSI driver's local disk",
    { volume: CLAIM, persistent: only("lvm/node", "w-1") },
    "pvc/notes",
  ],
])("%s stays behind", async (_name, scene, place) => {
  expect(await findLeft(scene)).toEqual({
    node: "w-1",
    writers: [{ pod: "demo/notes-1", places: [place] }],
  });
});

test.each<[string, Scene]>([
  ["a read-only mount", { volume: host("/var/notes"), mount: { readOnly: true } }],
  ["a volume that nothing mounts", { volume: host("/var/notes"), mount: { name: "other" } }],
  ["a socket by its type", { volume: host("/opt/agent", "Socket") }],
  ["a socket by its name", { volume: host("/opt/agent.sock") }],
  ["the kernel's files", { volume: host("/sys/fs/cgroup") }],
  ["the time zone", { volume: host("/etc/localtime") }],
  ["a DaemonSet's pod", { volume: host("/var/notes"), owner: "DaemonSet" }],
  ["a zone's disk", { volume: CLAIM, persistent: only("zone", "a") }],
])("%s is not named", async (_name, scene) => {
  expect(await findLeft(scene)).toBeUndefined();
});

test("without the right to list volumes, claims are not checked, and the drain goes ahead", async () => {
  expect(await findLeft({ volume: CLAIM, isForbidden: true })).toMatchObject({
    writers: [],
    unchecked: expect.arrayContaining(["demo/notes-1"]),
  });
});
