// Rebuilds a k3s cluster. The authorities are inside the snapshot, encrypted with the server's
// token.

import { type AnyObject, getPath, getString } from "../../../../core/kube/api-signs.ts";
import { CONTROL_PLANE_LABEL } from "../../../../core/kube/node-roles.ts";
import { readScript } from "../../../../system/read-script.ts";
import { type Message, say } from "../../../../text/say.ts";
import { parseJson } from "../../../../util/json.ts";
import { type Flag, parseFlags } from "../../../../util/os/flags.ts";
import type {
  Blueprint,
  ClusterSetup,
  KitFile,
  PlacedFile,
  RebuildProcedures,
} from "./blueprint.ts";
import { nodeAddresses } from "./blueprint.ts";
import {
  findFlagFiles,
  installFiles,
  isPortable,
  scriptPart,
  toApiSettings,
  writeYaml,
} from "./steps.ts";

const DATA = "/var/lib/rancher/k3s";
const CONFIG = "/etc/rancher/k3s/config.yaml";
/** A file of its own, because an agent exits on a server's setting in config.yaml.d. */
const AGENT_CONFIG = "/etc/rancher/k3s/agent.yaml";
const MACHINE_KUBELET_ARG = /\/|provider|node-|hostname|reserved|cpu-manager/;
/**
 * Settings of the whole cluster. All others are left out: they describe a machine, or reach
 * outside, as the snapshots' bucket does.
 */
const CLUSTER_FLAG =
  /^(cluster-(cidr|dns|domain)|service-(cidr|node-port-range)|flannel-backend|disable(-(network-policy|kube-proxy|helm-controller))?|secrets-encryption(-provider)?|egress-selector-mode|(etcd|kubelet|kube-(apiserver|controller-manager|scheduler))-arg|tls-san|system-default-registry|default-local-storage-path|servicelb-namespace)$/;
/** k3s's own flags that configure its API server. */
const API_FLAG = /^(service-(cidr|node-port-range)|secrets-encryption(-provider)?)$/;
const API_MACHINE_FLAG = /^(advertise|bind)-address$/;
const REPLACED_FLAG =
  /^(token(-file)?|server|cluster-init|node-(ip|name)|advertise-address|data-dir|[tsd])$/;

export function k3sRebuild(dataDir: string): RebuildProcedures {
  return {
    title: "k3s",
    blueprint: (setup) => blueprint(setup, dataDir),
    readApiSettings: (_words, node) => toApiSettings(apiFlags(nodeFlags(node))),
    nodeImages: null,
    needsEtcdutl: false,
    prerequisites: [
      "Install k3s on each machine with `INSTALL_K3S_SKIP_START=true`. A first start would create a token and authorities of its own.",
    ],
    nodeFunctions: readScript(import.meta.url, "k3s-node.sh"),
  };
}

function blueprint({ nodes }: ClusterSetup, dataDir: string): Blueprint {
  const server = nodes.find(
    (node) => getPath(node, "metadata", "labels", CONTROL_PLANE_LABEL) !== undefined,
  );
  const all = nodeFlags(server);
  const variables =
    getString(server, "metadata", "annotations", "k3s.io/node-env").match(/K3S_\w+(?=":)/g) ?? [];
  const oldAddresses = new Set(nodeAddresses(nodes));
  const flags = all.filter(
    (flag) =>
      CLUSTER_FLAG.test(flag.name) &&
      isPortable(flag, oldAddresses) &&
      !(flag.name === "kubelet-arg" && MACHINE_KUBELET_ARG.test(flag.value)),
  );
  const values = (wanted: string): readonly string[] =>
    flags.filter(({ name }) => name === wanted).map(({ value }) => value);
  const ranges = (name: string, byDefault: string): readonly string[] =>
    (values(name).join() || byDefault).split(",");
  const networks = [
    ...ranges("cluster-cidr", "10.42.0.0/16"),
    ...ranges("service-cidr", "10.43.0.0/16"),
  ];
  const inData = (path: string): Pick<KitFile, "path" | "source"> => ({
    path: `${DATA}/${path}`,
    source: `${dataDir}/${path}`,
  });
  const named = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].flatMap((program) =>
    findFlagFiles(program, programFlags(flags, program), (path) => path),
  );
  const encryption: KitFile = {
    ...inData("server/cred/encryption-config.json"),
    why: say`needed to decrypt the Secrets in a restore rehearsal`,
    isOptional: true,
  };
  const version = getString(server, "status", "nodeInfo", "kubeletVersion");
  return {
    version,
    files: [
      {
        ...inData("server/token"),
        why: say`the token that decrypts the CA keys in the snapshot`,
        isForWorkers: true,
      },
      ...named.filter(({ path }) => !path.startsWith(`${DATA}/server/tls/`)),
      ...(values("secrets-encryption").at(-1) === "true" ? [encryption] : []),
      { path: CONFIG, why: say`the server's settings`, isOptional: true },
      {
        path: "/etc/rancher/k3s/registries.yaml",
        why: say`registry mirrors and credentials`,
        isOptional: true,
      },
    ],
    networks,
    dnsDomain: values("cluster-domain").at(-1) ?? "cluster.local",
    apiHosts: values("tls-san"),
    apiSettings: toApiSettings(apiFlags(all), (flag) => isPortable(flag, oldAddresses)),
    leftOut: [
      ...all
        .filter((flag) => !flags.includes(flag) && !REPLACED_FLAG.test(flag.name))
        .map(({ name }) => `--${name}`),
      ...variables.filter((name) => !/^K3S_(TOKEN|URL|DATA_DIR|NODE_NAME)/.test(name)),
    ],
    obstacle: findObstacle(server !== undefined, networks),
    fitArguments: [version],
    fitNote:
      Number(version.split(".")[1]) < 35
        ? null
        : say`because the nodes were containers, Firedrill let the kubelet run on cgroup v1`,
    steps: (files) => steps(flags, files),
  };
}

/** The annotation includes the configuration files, with secrets masked. */
function nodeFlags(node: AnyObject | undefined): readonly Flag[] {
  return parseFlags(
    [parseJson(getString(node, "metadata", "annotations", "k3s.io/node-args"))].flat(),
  );
}

function programFlags(flags: readonly Flag[], program: string): readonly Flag[] {
  const given = flags.filter(({ name }) => name === `${program}-arg`);
  return parseFlags(given.map(({ value }) => value.replace(/^-*/, "--")));
}

function apiFlags(flags: readonly Flag[]): readonly Flag[] {
  return [
    ...flags.filter(({ name }) => API_FLAG.test(name)),
    ...programFlags(flags, "kube-apiserver").filter(({ name }) => !API_MACHINE_FLAG.test(name)),
  ];
}

function steps(
  flags: readonly Flag[],
  files: readonly PlacedFile[],
): ReturnType<Blueprint["steps"]> {
  const part = (name: string, file = CONFIG): string =>
    scriptPart(readScript(import.meta.url, "k3s-steps.sh", { CONFIG: file }), name);
  const tokenFile = "/etc/rancher/k3s/token";
  const placed = files.map((file) => (file.isForWorkers ? { ...file, path: tokenFile } : file));
  const settings = [...Map.groupBy(flags, ({ name }) => name)].map(
    ([name, each]) =>
      [name, each.length === 1 ? each[0]?.value : each.map(({ value }) => value)] as const,
  );
  const configure = (own: readonly PlacedFile[], more: typeof settings, file = CONFIG): string =>
    [
      part("empty"),
      installFiles(own),
      writeYaml(file, [{ "token-file": tokenFile, ...Object.fromEntries(more) }]),
      part("address", file),
    ].join("\n");
  return {
    restore: [
      {
        title: "Put the token and settings in place",
        on: ["new-cp-1", "new-cp-2"],
        prose: "The token must be the one from when the snapshot was taken.",
        code: configure(placed, settings),
      },
      {
        title: "Restore and start the first server",
        on: ["new-cp-1"],
        prose:
          "Never delete `server/db` on this machine afterwards: k3s would come up healthy and empty.",
        code: part("restore"),
      },
    ],
    join: [
      {
        title: "Join the worker",
        on: ["new-worker"],
        prose: "Repeat this for each worker.",
        code: [
          configure(
            placed.filter(({ isForWorkers }) => isForWorkers),
            settings.filter(([name]) => name === "kubelet-arg"),
            AGENT_CONFIG,
          ),
          part("agent", AGENT_CONFIG),
          part("join", AGENT_CONFIG),
        ].join("\n"),
      },
      {
        title: "Join the second control plane",
        on: ["new-cp-2"],
        prose: "Add a third in the same way: two etcd members survive no failure.",
        code: part("join"),
      },
    ],
  };
}

function findObstacle(hasServerNode: boolean, networks: readonly string[]): Message | null {
  if (!hasServerNode)
    return say`the server settings are unknown, because no k3s server is registered as a node`;
  if (networks.some((range) => range.includes(":")))
    return say`the cluster needs IPv6, but the new nodes have only IPv4`;
  return null;
}
