// The objects of a lost cluster, as a rebuild reads them from its snapshot.
import type { AnyObject } from "../../src/core/kube/api-signs.ts";
import { matchKit } from "../../src/features/backups/kit/kit-files.ts";
import {
  emptyOriginal,
  findDistribution,
  recordObject,
} from "../../src/features/backups/kit/original.ts";

export const KEYS = [
  "ca.crt",
  "ca.key",
  "front-proxy-ca.crt",
  "front-proxy-ca.key",
  "etcd/ca.crt",
  "etcd/ca.key",
  "sa.key",
  "sa.pub",
];
export const READY = { conditions: [{ type: "Ready", status: "True" }] };
export const kitOf = (names: readonly string[], more: Record<string, string> = {}) =>
  new Map(
    [...names.map((name) => [name, "x"] as const), ...Object.entries(more)].map(([name, text]) => [
      name,
      Buffer.from(text),
    ]),
  );
export const node = (name: string, kubeletVersion = "v1.34.4", annotations = {}) => ({
  metadata: {
    name,
    uid: name,
    annotations,
    labels: { "node-role.kubernetes.io/control-plane": "" },
  },
  status: {
    ...READY,
    addresses: [{ address: "10.0.0.5" }],
    nodeInfo: { kubeletVersion, machineID: `id-${name}` },
  },
});
export const pod = (kind: string, name: string, spec: object = {}, status: object = READY) => ({
  metadata: {
    name,
    namespace: "kube-system",
    labels: { component: name },
    ownerReferences: [{ kind, name, controller: true }],
  },
  spec,
  status,
});

export function originalOf(objects: Record<string, readonly AnyObject[]>) {
  const original = emptyOriginal();
  for (const [kind, all] of Object.entries(objects))
    for (const object of all) recordObject(original, { kind, path: "", object, isDerived: false });
  return original;
}

export async function kubeadm(
  flags: readonly string[],
  kit = kitOf(KEYS),
  pods: readonly AnyObject[] = [],
) {
  const data = {
    ClusterConfiguration: "kubernetesVersion: v1.34.4\ncontrolPlaneEndpoint: api.shop.test:443",
  };
  const containers = [
    { command: ["kube-apiserver", ...flags], volumeMounts: [{ name: "site", mountPath: "/site" }] },
  ];
  const original = originalOf({
    nodes: [node("old")],
    configmaps: [{ metadata: { namespace: "kube-system", name: "kubeadm-config" }, data }],
    pods: [
      pod("Node", "kube-apiserver", {
        containers,
        volumes: [{ name: "site", hostPath: { path: "/etc/site" } }],
      }),
      ...pods,
    ],
  });
  const distribution = await findDistribution(original);
  return { original, distribution, kit, ...(await matchKit(distribution.blueprint.files, kit)) };
}
