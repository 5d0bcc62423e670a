// Reads credentials from a responding control plane node into a private folder that is removed with
// the target. Key material never appears in arguments, logs or errors.

import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { readKubeconfig } from "../../../clients/kube/config.ts";
import { kubeconfigText } from "../../../clients/kube/kubeconfig-text.ts";
import { createError } from "../../../core/errors.ts";
import type { KubeConnection } from "../../../core/kube/client.ts";
import { componentName } from "../../../core/kube/client.ts";
import type { ApiPort } from "../../../core/target/restarts.ts";
import type { Connection } from "../../../core/target/target.ts";
import type { NodeMachine } from "../../../nodes/access/node-access.ts";
import type { FoundEtcd, Layout } from "../../../nodes/layouts/layout.ts";
import { openScratchFolder } from "../../../system/scratch-folder.ts";
import { say, type Text } from "../../../text/say.ts";
import { sha256 } from "../../../util/digest.ts";
import { writeFileAtomic } from "../../../util/files/atomic-file.ts";
import { savedBytes } from "../../../util/files/decode-text.ts";
import { type RelayedPorts, relayedUrl } from "../../../util/net/relayed.ts";
import type { ClusterMember, LocatedMember } from "../context.ts";
import { apiUrl } from "../places.ts";
import { withSettings } from "./control-planes.ts";
import { type EtcdEndpoints, etcdAccess, parseCertificate } from "./etcd-access.ts";
import { type NodeFiles, openNodeFiles } from "./node-files.ts";

/** A cluster's credentials and discovered topology. */
export interface ClusterAccess extends AsyncDisposable {
  readonly connection: Connection;
  /** Includes the settings of control plane nodes. */
  readonly machines: readonly NodeMachine[];
  /**
   * Members on reachable machines, and all members. If there are none, `limitations` says why.
   */
  readonly members: readonly ClusterMember[];
  readonly allMembers: readonly LocatedMember[];
  /** Digest of the cluster's CA certificate: the same from any runner. */
  readonly fingerprint: string;
  readonly limitations: readonly Text[];
}

/** Settings for reaching the Kubernetes API from this machine. */
export interface KubeEndpoint {
  /** The URL that clients use: a load balancer, or the only API server. */
  readonly front: string;
  /** Null reads the distribution's admin kubeconfig from a control plane node. */
  readonly kubeconfig: string | null;
  /** Null uses the kubeconfig's current context. */
  readonly context: string | null;
  /** The name in the front's certificate, for the admin kubeconfig. */
  readonly serverName?: string | null;
}

export interface ClusterAccessOptions {
  readonly name: string;
  readonly layout: Layout;
  readonly machines: readonly NodeMachine[];
  /** Null for standalone etcd. */
  readonly kube: KubeEndpoint | null;
  /** If absent, etcd is discovered on the machines. */
  readonly etcd?: EtcdEndpoints;
  readonly relayed?: RelayedPorts | undefined;
  readonly apiPorts?: readonly ApiPort[] | undefined;
  /** Private parent of the keys folder. */
  readonly dir: string;
}

/**
 * Reads from responding control plane nodes, or from a stopped one if none responds. Throws
 * TARGET_UNREACHABLE if nothing can be read.
 */
export async function connectCluster(
  options: ClusterAccessOptions,
  signal: AbortSignal,
): Promise<ClusterAccess> {
  await mkdir(options.dir, { recursive: true, mode: 0o700 });
  const scratch = await openScratchFolder(join(options.dir, "keys"));
  try {
    const etcdByRespondingMachine = await discoverEtcd(options, signal);
    const machines = await withSettings(
      options,
      ({ name }) => etcdByRespondingMachine.has(name),
      signal,
    );
    const controlPlanes = machines.filter(({ controlPlane }) => controlPlane);
    const files =
      controlPlanes.length === 0
        ? null
        : openNodeFiles(
            controlPlanes,
            ({ name }) => etcdByRespondingMachine.has(name),
            scratch.path,
          );
    const kube =
      options.kube === null
        ? null
        : await kubeConnection(options, options.kube, controlPlanes, files, scratch.path, signal);
    const { dir, layout, relayed, etcd: etcdEndpoints } = options;
    // With a given kubeconfig, external etcd can be repaired even while every control plane node is
    // off.
    const useFallbackFingerprint =
      files === null ||
      (options.kube?.kubeconfig != null &&
        !controlPlanes.some(({ name }) => etcdByRespondingMachine.has(name)));
    const fingerprint = useFallbackFingerprint
      ? await fallbackFingerprint(kube, etcdEndpoints, etcdByRespondingMachine, machines, signal)
      : await caFingerprint(files, layout, signal);
    const etcd = await etcdAccess(
      { layout, machines, etcdByRespondingMachine, etcdEndpoints, dir, folder: scratch.path },
      signal,
    );
    return {
      connection: {
        members: etcd.allMembers.map(({ name, clientUrl }) => ({
          name,
          clientUrl: relayedUrl(clientUrl, relayed),
        })),
        tls: etcd.tls,
        kube,
        ...(relayed !== undefined && { relayed }),
      },
      machines,
      members: etcd.members,
      allMembers: etcd.allMembers,
      fingerprint,
      limitations: etcd.limitations,
      [Symbol.asyncDispose]: async () => scratch[Symbol.asyncDispose](),
    };
  } catch (error) {
    await scratch[Symbol.asyncDispose]();
    throw error;
  }
}

/** The etcd on each responding machine. */
async function discoverEtcd(
  { layout, machines }: ClusterAccessOptions,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, FoundEtcd | null>> {
  const etcdByRespondingMachine = new Map<string, FoundEtcd | null>();
  await Promise.all(
    machines.map(async (machine) => {
      if (machine.access.onDemand !== undefined || machine.wasSilent === true) return;
      try {
        etcdByRespondingMachine.set(machine.name, await layout.etcd.find(machine, signal));
      } catch {
        // A powered-off machine must not block opening, since it may be the one to repair.
        signal.throwIfAborted();
      }
    }),
  );
  return etcdByRespondingMachine;
}

async function kubeConnection(
  options: ClusterAccessOptions,
  { front, kubeconfig, context }: KubeEndpoint,
  controlPlanes: readonly NodeMachine[],
  files: NodeFiles | null,
  folder: string,
  signal: AbortSignal,
): Promise<KubeConnection> {
  const clusterApiUrl = relayedUrl(front, options.relayed);
  // Without access to a control plane node, the cluster's API URL is the only known server.
  const servers =
    controlPlanes.length === 0
      ? [{ name: "apiserver", url: clusterApiUrl }]
      : controlPlanes.map((machine) => ({
          name: componentName("apiserver", machine.name),
          url: relayedUrl(apiUrl(machine), options.relayed),
        }));
  if (kubeconfig !== null) return { kubeconfig, context, servers, front: clusterApiUrl };
  if (files !== null)
    return {
      kubeconfig: await adminKubeconfig(options, clusterApiUrl, files, folder, signal),
      context,
      servers,
      front: clusterApiUrl,
    };
  throw createError(
    "KUBECONFIG_INVALID",
    say`there is no kubeconfig for cluster "${options.name}"`,
    say`set "kubeconfig" in the cluster's profile, because Firedrill has no control plane node to read a kubeconfig from`,
  );
}

/** Fingerprint without control plane access: the kubeconfig's CA, or etcd's. */
async function fallbackFingerprint(
  kube: KubeConnection | null,
  etcd: EtcdEndpoints | undefined,
  etcdByRespondingMachine: ReadonlyMap<string, FoundEtcd | null>,
  machines: readonly NodeMachine[],
  signal: AbortSignal,
): Promise<string> {
  if (kube !== null) {
    const ca = await (await readKubeconfig(kube)).authority();
    // Without its own CA the server is publicly trusted, so its address identifies it.
    return ca === null ? sha256(kube.front) : sha256(parseCertificate(ca, kube.kubeconfig).raw);
  }
  if (etcd?.caFile !== undefined)
    return sha256(parseCertificate(savedBytes(await readFile(etcd.caFile)), etcd.caFile).raw);
  // A restore changes etcd's cluster id, so without TLS only its addresses identify it.
  if (etcd !== undefined) return sha256(etcd.endpoints.toSorted().join(","));
  for (const { name, access } of machines) {
    const file = etcdByRespondingMachine.get(name)?.settings.get("trusted-ca-file");
    if (file !== undefined)
      return sha256(parseCertificate(await access.readFile(file, signal), file).raw);
  }
  const reachable = machines.filter(({ name }) => etcdByRespondingMachine.has(name));
  if (reachable.length > 0) {
    const nodes = reachable.map(({ name }) => `"${name}"`).join(", ");
    throw createError(
      "TARGET_UNREACHABLE",
      say`cannot identify the cluster: none of the reachable machines (${nodes}) runs etcd with "trusted-ca-file" set`,
      say`list etcd's client URLs under etcd.endpoints in the profile`,
    );
  }
  if (machines.length > 0) {
    const nodes = machines.map(({ name }) => `"${name}"`).join(", ");
    throw createError(
      "TARGET_UNREACHABLE",
      say`none of etcd's machines answers (${nodes})`,
      say`start one of them`,
    );
  }
  throw createError(
    "TARGET_UNREACHABLE",
    say`the target has no kubeconfig, machine or etcd endpoint`,
    say`add a kubeconfig, a machine or an etcd endpoint to the target's profile`,
  );
}

async function caFingerprint(
  files: NodeFiles,
  { paths }: Layout,
  signal: AbortSignal,
): Promise<string> {
  const file = `${paths.keyPairs.authority}.crt`;
  const ca = await files.first([file], signal);
  if (ca === null) {
    throw createError(
      "TARGET_UNREACHABLE",
      say`"${file}" was not found on any reachable control plane node`,
      say`node access requires a cluster made by kubeadm, k3s or RKE2`,
    );
  }
  return sha256(parseCertificate(ca, file).raw);
}

async function adminKubeconfig(
  { name, kube, relayed, layout: { paths } }: ClusterAccessOptions,
  clusterApiUrl: string,
  files: NodeFiles,
  folder: string,
  signal: AbortSignal,
): Promise<string> {
  const text = (await files.first(paths.adminKubeconfigs, signal))?.toString("utf8") ?? "";
  // kubeadm writes each on a line of its own, as base64.
  const part = (name: string): string | undefined =>
    new RegExp(`^\\s*${name}: ["']?([A-Za-z0-9+/=]+)["']?\\s*$`, "m").exec(text)?.[1];
  const [ca, cert, key] = [
    part("certificate-authority-data"),
    part("client-certificate-data"),
    part("client-key-data"),
  ];
  if (ca !== undefined && cert !== undefined && key !== undefined) {
    const file = join(folder, "admin.kubeconfig");
    // Only kind is relayed, whose certificates name localhost but not always 127.0.0.1.
    const serverName = relayed === undefined ? kube?.serverName : "localhost";
    const alias = serverName == null ? {} : { serverName };
    writeFileAtomic(file, kubeconfigText({ name, server: clusterApiUrl, ca, cert, key, ...alias }));
    return file;
  }
  throw createError(
    "KUBECONFIG_INVALID",
    say`"${paths.adminKubeconfigs[0]}" on the control plane nodes holds no client certificate`,
    say`regenerate the kubeconfig with "kubeadm kubeconfig user" or "kubeadm init phase kubeconfig admin"`,
  );
}
