// Rebuilds a kubeadm cluster: keys first, then etcd, then `kubeadm init` on the restored data.

import { getPath, getString } from "../../../../core/kube/api-signs.ts";
import { PKI } from "../../../../nodes/layouts/kubeadm/paths.ts";
import { readScript } from "../../../../system/read-script.ts";
import { type Message, say, type Text } from "../../../../text/say.ts";
import { parseFlags } from "../../../../util/os/flags.ts";
import { shellWords } from "../../../../util/shell-words.ts";
import type {
  Blueprint,
  ClusterSetup,
  KitFile,
  PlacedFile,
  RebuildProcedures,
} from "./blueprint.ts";
import {
  deriveConfig,
  isClusterFlag,
  isDefaultFlag,
  type KubeadmConfig,
} from "./kubeadm-config.ts";
import { installFiles, scriptPart, toApiSettings, writeYaml } from "./steps.ts";

/** The preflight checks that a container may fail. */
const IGNORED_CHECKS = [
  "SystemVerification",
  "Swap",
  "NumCPU",
  "FileContent--proc-sys-net-bridge-bridge-nf-call-iptables",
];

const PATCHES = "/etc/kubernetes/rebuild-patches";

export const kubeadmRebuild: RebuildProcedures = {
  title: "kubeadm",
  blueprint,
  readApiSettings: (words) =>
    words.length === 0
      ? null
      : toApiSettings(parseFlags(words).filter(isClusterFlag)).map((setting) => ({
          ...setting,
          isDefault: isDefaultFlag(setting),
        })),
  nodeImages: "kindest/node",
  needsEtcdutl: true,
  prerequisites: [
    "Install containerd, kubeadm, the kubelet and kubectl on each machine, and etcdutl and etcdctl on new-cp-1.",
    "Save the output of `kubeadm token generate` in a private file, copy it to each machine, and export its path as `JOIN_FILE`.",
  ],
  nodeFunctions: readScript(import.meta.url, "kubeadm-node.sh", { CHECKS: IGNORED_CHECKS.join() }),
};

function blueprint(setup: ClusterSetup): Blueprint {
  const config = deriveConfig(setup);
  const { original, leftOut } = config;
  const version = getString(original, "kubernetesVersion");
  const pki = getString(original, "certificatesDir") || PKI;
  const keys = (why: Text, ...names: readonly string[]): readonly KitFile[] =>
    names.map((name) => ({
      path: `${PKI}/${name}`,
      why,
      ...(name === "ca.crt" && { isForWorkers: true }),
    }));
  const files = [
    ...keys(say`the cluster's certificate authority`, "ca.crt", "ca.key"),
    ...keys(say`the CA for aggregated APIs`, "front-proxy-ca.crt", "front-proxy-ca.key"),
    ...(getPath(original, "etcd", "external") === undefined
      ? keys(say`etcd's certificate authority`, "etcd/ca.crt", "etcd/ca.key")
      : []),
    ...keys(say`the key pair that signs service account tokens`, "sa.key", "sa.pub"),
    ...config.files,
  ];
  const [podRange, serviceRange] = [
    getString(original, "networking", "podSubnet"),
    getString(original, "networking", "serviceSubnet"),
  ];
  return {
    version,
    files: files.map((file) => ({ ...file, source: file.path.replace(`${PKI}/`, `${pki}/`) })),
    networks: `${podRange},${serviceRange}`.split(","),
    dnsDomain: getString(original, "networking", "dnsDomain") || "cluster.local",
    apiHosts: [getString(original, "controlPlaneEndpoint").replace(/:\d+$/, "")],
    apiSettings: config.apiSettings,
    leftOut,
    obstacle: findObstacle(version, serviceRange),
    fitArguments: [version, getString(original, "imageRepository") || "registry.k8s.io"],
    fitNote: say`because the nodes were containers, Firedrill made kubeadm ignore the preflight checks ${IGNORED_CHECKS.join(", ")}, overrode the kubelet's settings for cgroups, swap, eviction, reserved resources, DNS and its certificate, and kept kube-proxy from raising the connection limit`,
    steps: (placed) => steps(config, placed, setup.fullAtBytes !== null),
  };
}

function steps(
  { original, documents, repeats }: KubeadmConfig,
  files: readonly PlacedFile[],
  wasFull: boolean,
): ReturnType<Blueprint["steps"]> {
  const api = getString(original, "apiVersion").endsWith("v1beta3") ? "v1beta3" : "v1beta4";
  const script = readScript(import.meta.url, "kubeadm-steps.sh", { API: `kubeadm.k8s.io/${api}` });
  const part = (name: string): string => scriptPart(script, name);
  const lines = (...parts: readonly string[]): string => parts.join("\n");
  const patches = writePatches(repeats);
  const hasNewEtcdAuthority = !files.some(({ path }) => path === `${PKI}/etcd/ca.key`);
  return {
    restore: [
      {
        title: "Put the keys in place",
        on: ["new-cp-1", "new-cp-2"],
        prose:
          "Copy exactly these files. kubeadm silently replaces a missing key, and keeps any certificate of an old machine.",
        code: lines(part("empty"), installFiles(files)),
      },
      {
        title: "Restore etcd",
        on: ["new-cp-1"],
        prose: "The member needs its real peer URL, or no second control plane can join.",
        code: part("restore"),
      },
      {
        title: "Start the control plane",
        on: ["new-cp-1"],
        prose: lines(
          "These are the old cluster's settings. For lasting use, make `controlPlaneEndpoint` a load balancer.",
          ...(repeats.size > 0
            ? [
                `Patches keep repeated flags in order. Give \`kubeadm upgrade\` \`--patches ${PATCHES}\` too, or it drops them.`,
              ]
            : []),
          ...(wasFull
            ? ["etcd was full, so this also raises its quota and clears its alarm with etcdctl."]
            : []),
        ),
        code: lines(
          writeYaml("/etc/kubernetes/rebuild.yaml", documents),
          ...(wasFull ? [part("disarm")] : []),
          part("configure"),
          ...patches,
          part("init"),
          ...(hasNewEtcdAuthority ? [part("share")] : []),
        ),
      },
      {
        title: "Give kube-proxy the new address",
        on: ["new-cp-1"],
        prose: "It still names the old API server.",
        code: part("proxy"),
      },
    ],
    join: [
      {
        title: "Join the worker",
        on: ["new-worker"],
        prose: "Repeat this for each worker. A worker needs no other file of the kit.",
        code: lines(
          part("empty"),
          `authority="$KIT"/${shellWords(files.flatMap(({ isForWorkers, inKit }) => (isForWorkers ? inKit : [])))}`,
          part("discover"),
          part("join"),
        ),
      },
      {
        title: "Join the second control plane",
        on: ["new-cp-2"],
        prose: "Add a third in the same way: two etcd members survive no failure.",
        code: lines(
          `authority=${PKI}/ca.crt`,
          part("discover"),
          part(hasNewEtcdAuthority ? "fetch" : "second"),
          ...patches,
          part("join"),
        ),
      },
    ],
  };
}

/** The last document of rebuild.yaml must be the InitConfiguration or JoinConfiguration. */
function writePatches(repeats: KubeadmConfig["repeats"]): readonly string[] {
  if (repeats.size === 0) return [];
  const files = [...repeats].map(([program, flags]) => {
    const patch = flags.map(({ name, value }) => ({
      op: "add",
      path: "/spec/containers/0/command/-",
      value: `--${name}=${value}`,
    }));
    return writeYaml(`${PATCHES}/${program}+json.yaml`, [patch]);
  });
  return [
    `mkdir -p ${PATCHES}`,
    ...files,
    `echo "patches: { directory: ${PATCHES} }" >>/etc/kubernetes/rebuild.yaml`,
  ];
}

function findObstacle(version: string, serviceRange: string): Message | null {
  if (version === "")
    return say`the cluster was not created by kubeadm or k3s: it has no ConfigMap kube-system/kubeadm-config`;
  if (/^[^,]*:/.test(serviceRange))
    return say`the cluster needs IPv6, but the new nodes have only IPv4`;
  return null;
}
