// A cluster's versions and settings, from actual process arguments and the kubelet's configuration.

import type { EtcdClients } from "../../../clients/etcd/client.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { joinLimits, toLimits } from "../../../core/limits.ts";
import type { TargetFacts } from "../../../core/target/target.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import type { Layout } from "../../../nodes/layouts/layout.ts";
import type { ControlPlaneRole } from "../../../nodes/layouts/processes.ts";
import { controlPlaneConstants, duration, etcdConstants } from "../../../system/constants.ts";
import type { Text } from "../../../text/say.ts";
import { orUnknown } from "../../../util/attempt.ts";
import { isObject, parseJson } from "../../../util/json.ts";
import { flagValue } from "../../../util/os/flags.ts";
import type { ClusterMember } from "../context.ts";
import { rotationConstants } from "./certificates.ts";
import { type NodeFacts, parseKubeletSettings, readNodeFacts } from "./facts-node.ts";
import { nodeSetup } from "./scan.ts";

const CALL_MS = 2000;

export interface FactsOptions {
  readonly layout: Layout;
  readonly machines: readonly NodeMachine[];
  readonly members: readonly ClusterMember[];
  readonly clients: EtcdClients;
  readonly kube: KubeClient | null;
  /** Limits found while opening the target. */
  readonly limits: readonly Text[];
  /** Facts specific to the target type, such as its node image; merged last. */
  readonly extra: Partial<TargetFacts>;
}

/**
 * Queries every node once. Unavailable facts are omitted, so it works on a cluster that is down.
 */
export async function clusterFacts(
  { layout, machines, members, clients, kube, limits, extra }: FactsOptions,
  signal: AbortSignal,
): Promise<TargetFacts> {
  const [nodes, etcd, kubernetes] = await Promise.all([
    Promise.all(
      machines.map(async (machine) =>
        readNodeFacts(machine, nodeSetup(machine, layout, members), signal),
      ),
    ),
    etcdVersions(clients),
    serverVersion(kube, signal),
  ]);
  const found = nodes.filter((node) => node !== null);
  const nodeNames = new Set(machines.filter(({ isNode }) => isNode).map(({ name }) => name));
  const onNodes = found.filter(({ node }) => nodeNames.has(node));
  const kubelet = versions(onNodes.map((node) => node.kubelet));
  const version =
    kubernetes ??
    versions(found.flatMap((node) => node.image("apiserver")?.split(":v").at(-1) ?? []));
  const facts: TargetFacts = {
    versions: omitUndefined({
      kubernetes: version,
      etcd,
      kubelet,
      containerd: versions(onNodes.map((node) => node.containerd)),
      "cri-o": versions(onNodes.map((node) => node.crio)),
    }),
    constants: nodeConstants(found, {
      kubernetes: kube === null ? null : (version ?? kubelet ?? ""),
      etcd: etcd ?? "",
    }),
    ...toLimits(...limits),
    sources: omitUndefined({
      kubernetes: imageSource(found, layout, "apiserver"),
      etcd: imageSource(found, layout, "etcd"),
    }),
  };
  const pauseImage = commonPauseImage(found);
  return {
    ...(pauseImage === undefined ? {} : { pauseImage }),
    versions: { ...facts.versions, ...extra.versions },
    constants: { ...facts.constants, ...extra.constants },
    ...joinLimits(facts, extra),
    sources: { ...facts.sources, ...extra.sources },
  };
}

/** An image that pods can use without a pull; undefined if no node reports one. */
export async function readPauseImage(
  machines: readonly NodeMachine[],
  layout: Layout,
  signal: AbortSignal,
): Promise<string | undefined> {
  const nodes = await Promise.all(
    machines.map(async (machine) => readNodeFacts(machine, nodeSetup(machine, layout, []), signal)),
  );
  return commonPauseImage(nodes.filter((node) => node !== null));
}

/** The most common pause image, since nodes differ mid-upgrade. */
function commonPauseImage(nodes: readonly Pick<NodeFacts, "pauseImage">[]): string | undefined {
  const images = nodes.flatMap((node) => node.pauseImage ?? []);
  const count = (image: string): number => images.filter((each) => each === image).length;
  return [...new Set(images)].toSorted((a, b) => count(b) - count(a))[0];
}

/** Constants of the nodes that responded. */
export function nodeConstants(
  nodes: readonly NodeFacts[],
  running: { readonly kubernetes: string | null; readonly etcd: string },
): TargetFacts["constants"] {
  // kubeadm gives all control plane nodes the same settings, so use the first with the role.
  const args = (role: ControlPlaneRole): readonly string[] =>
    nodes.map((node) => node.args(role)).find((each) => each.length > 0) ?? [];
  const etcdArgs = args("etcd");
  const servers = (flagValue(args("apiserver"), "etcd-servers") ?? "")
    .split(",")
    .filter((url) => url !== "");
  const kubelet = nodes.find(({ kubeletConfig }) => kubeletConfig !== "")?.kubeletConfig;
  return {
    ...(etcdArgs.length === 0 ? {} : etcdConstants(etcdArgs, running.etcd)),
    ...(running.kubernetes === null
      ? {}
      : controlPlaneConstants({
          version: running.kubernetes,
          apiServer: args("apiserver"),
          controllerManager: args("controller-manager"),
          scheduler: args("scheduler"),
          maxEtcd: servers.length,
        })),
    ...(servers.length === 1 && !/\b(localhost|127\.0\.0\.1)\b|\[::1\]/.test(servers[0] ?? "")
      ? { "API server binding": servers[0] ?? "" }
      : {}),
    ...(kubelet === undefined ? {} : kubeletConstants(kubelet)),
  };
}

/** Defaults from pkg/kubelet/apis/config/v1beta1/defaults.go. */
function kubeletConstants(text: string): TargetFacts["constants"] {
  const config = parseKubeletSettings(text);
  return {
    "node lease duration": `${config.get("nodeLeaseDurationSeconds") ?? 40} s`,
    "kubelet status update frequency": duration(config.get("nodeStatusUpdateFrequency"), "10s"),
    "kubelet file check frequency": duration(config.get("fileCheckFrequency"), "20s"),
    "kubelet static pod path": config.get("staticPodPath") ?? "none",
    ...rotationConstants(text),
  };
}

function imageSource(
  nodes: readonly NodeFacts[],
  { paths }: Layout,
  role: ControlPlaneRole,
): string | undefined {
  const image = nodes.map((node) => node.image(role)).find((each) => each !== undefined);
  return image === undefined ? undefined : `${image} (${paths.manifests})`;
}

async function etcdVersions(clients: EtcdClients): Promise<string | undefined> {
  const replies = await Promise.all(
    clients.names.map(async (name) => orUnknown(clients.of(name).status(CALL_MS))),
  );
  return versions(replies.map((status) => status?.version));
}

async function serverVersion(
  kube: KubeClient | null,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (kube === null) return undefined;
  const replies = await Promise.all(
    kube.servers.map(async (server) => {
      const answer = await orUnknown(kube.raw("/version", { server, deadlineMs: CALL_MS }, signal));
      const body = answer === null ? null : parseJson(answer.body);
      return isObject(body) && typeof body["gitVersion"] === "string"
        ? body["gitVersion"].replace(/^v/, "")
        : undefined;
    }),
  );
  signal.throwIfAborted();
  return versions(replies);
}

/** Joins the distinct versions; there are several mid-upgrade. */
function versions(found: readonly (string | undefined)[]): string | undefined {
  const all = [
    ...new Set(found.flatMap((each) => (each === undefined || each === "" ? [] : [each]))),
  ].toSorted((a, b) => a.localeCompare(b));
  return all.length === 0 ? undefined : all.join(", ");
}

function omitUndefined(
  record: Readonly<Record<string, string | undefined>>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(record).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, value] as const],
    ),
  );
}
