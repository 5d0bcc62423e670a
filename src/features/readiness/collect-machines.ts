// Collects data about a cluster's machines: control plane placement, etcd, certificates and
// kubelets.

import { type Links, surveyLinks } from "../../core/etcd/links.ts";
import { getPath } from "../../core/kube/api-signs.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import { isNodeReady, isSimulated } from "../../core/kube/node-status.ts";
import type { Node } from "../../core/kube/objects.ts";
import type { KubeletServer } from "../../core/target/kubelet-server.ts";
import type { Target } from "../../core/target/target.ts";
import type { ClusterView } from "../../core/target/view.ts";
import { orUnknown } from "../../util/attempt.ts";
import { monoMs } from "../../util/clock.ts";
import { mapAtOnce } from "../../util/map-at-once.ts";
import { isFailure, type Read } from "../predictions/read/missing.ts";
import { attempt, missing, readOne } from "../predictions/read/read-list.ts";
import type { CertificateOnNode, Etcd, KubeletSettings, Planes, PodSummary } from "./seen.ts";

const ZONE = "topology.kubernetes.io/zone";
/** Kubelets of a role share their configuration, so a sample is enough. */
const MAX_KUBELETS = 20;
/** A kubelet's server is set when its node joins, so no sample will do. Each takes a login. */
const LOGINS = { atOnce: 8, maxNodes: 200, withinMs: 30_000 };

/** Whether a node has a control plane label, as set by kubeadm (before and since 1.24) or RKE2. */
export function isControlPlane({ metadata: { labels = {} } }: Node): boolean {
  return ["control-plane", "master", "controlplane"].some(
    (role) => labels[`node-role.kubernetes.io/${role}`] !== undefined,
  );
}

/** The control plane nodes. A local target has none, so its API servers stand in. */
export function collectPlanes(
  { kube, machines, members }: ClusterView,
  nodes: Read<readonly Node[]>,
  datastoreApart: boolean,
): Read<Planes> {
  if (machines === undefined) {
    const servers = (kube?.components ?? []).filter(({ role }) => role === "apiserver");
    const all = (servers.length > 0 ? servers : members).map(({ name }) => ({ name, zone: null }));
    return { value: { all, oneMachine: true, datastoreApart: false } };
  }
  if ("missing" in nodes) return nodes;
  const all = nodes.value
    .filter(isControlPlane)
    .map(({ metadata }) => ({ name: metadata.name, zone: metadata.labels?.[ZONE] ?? null }));
  return { value: { all, oneMachine: false, datastoreApart } };
}

/** Reads etcd's state from its members, or from its pods if it is unreachable. */
export async function collectEtcd(
  target: Target,
  view: ClusterView,
  pods: Read<readonly PodSummary[]>,
  signal: AbortSignal,
): Promise<Read<Etcd>> {
  if (view.members.length > 0) {
    const members = view.members.map(async (reported) => {
      const quota = reported.answers
        ? await attempt(
            async () => ({ value: await target.etcd.quotaBytes(reported.name, signal) }),
            signal,
          )
        : missing("failed");
      return {
        name: reported.name,
        version: reported.version,
        reported,
        quotaBytes: "value" in quota ? quota.value : null,
        durability:
          (await target.etcdDurability?.(reported.name, signal)) ??
          findEtcdPod(pods, reported.machine ?? reported.name)?.durability ??
          null,
      };
    });
    return {
      value: {
        members: await Promise.all(members),
        strays: view.strays ?? [],
        leader: view.leader,
      },
    };
  }
  if ("missing" in pods) return pods;
  const members = pods.value
    .filter(
      ({ namespace, labels }) => namespace === "kube-system" && labels["component"] === "etcd",
    )
    .map(({ name, images, durability = null }) => ({
      durability,
      name,
      version: /:v?(\d+\.\d+\.\d+)/.exec(images[0] ?? "")?.[1] ?? null,
      reported: null,
      quotaBytes: null,
    }));
  return members.length === 0
    ? missing("noEtcd")
    : { value: { members, strays: [], leader: null } };
}

export async function collectEtcdLinks(
  { readPeers }: Target,
  view: ClusterView,
  signal: AbortSignal,
): Promise<Read<Links>> {
  if (view.members.length === 0) return missing("noEtcdAccess");
  if (readPeers === undefined) return missing("oneMachine");
  return { value: await surveyLinks(readPeers, view, signal) };
}

function findEtcdPod(pods: Read<readonly PodSummary[]>, node: string): PodSummary | undefined {
  if ("missing" in pods) return undefined;
  return pods.value.find(
    ({ namespace, name }) => namespace === "kube-system" && name === `etcd-${node}`,
  );
}

/** The rule names the nodes that are missing from the result. */
export async function collectKubeletServers(
  { machines }: Target,
  view: ClusterView,
  signal: AbortSignal,
): Promise<Read<ReadonlyMap<string, KubeletServer>>> {
  if (view.machines === undefined) return missing("oneMachine");
  const read = machines?.kubeletServer;
  if (read === undefined) return missing("noNodes");
  const nodes = view.machines
    .filter(
      ({ isNode, closed, power }) => isNode !== false && closed !== true && power === "running",
    )
    .slice(0, LOGINS.maxNodes);
  const untilMs = monoMs() + LOGINS.withinMs;
  const found = await mapAtOnce(nodes, LOGINS.atOnce, async ({ name }) => {
    const server = monoMs() < untilMs ? await orUnknown(read(name, signal)) : null;
    signal.throwIfAborted();
    return server === null ? [] : [[name, server] as const];
  });
  return { value: new Map(found.flat()) };
}

/** Certificates of every control plane node that can be reached. */
export async function collectCertificates(
  { machines, capabilities }: Target,
  view: ClusterView,
  signal: AbortSignal,
): Promise<Read<readonly CertificateOnNode[]>> {
  if (view.machines === undefined) return missing("oneMachine");
  const nodes = view.machines.filter(
    ({ controlPlane, power }) => controlPlane && power === "running",
  );
  if (machines === null || !capabilities.has("certificates") || nodes.length === 0)
    return missing("noNodes");
  return attempt(async () => {
    const held = await Promise.all(
      nodes.map(async ({ name }) =>
        (await machines.certificates(name, signal)).map((certificate) => ({
          ...certificate,
          node: name,
        })),
      ),
    );
    return { value: held.flat() };
  }, signal);
}

/** The nodes whose kubelets are queried, control plane first. The rule `nodes` reports unready ones. */
export function sampleNodes(nodes: readonly Node[]): readonly Node[] {
  return nodes
    .filter((node) => isNodeReady(node) && !isSimulated(node))
    .toSorted((a, b) => Number(isControlPlane(b)) - Number(isControlPlane(a)))
    .slice(0, MAX_KUBELETS);
}

/** The running configuration of these nodes' kubelets. */
export async function collectKubelets(
  kube: KubeClient | null,
  asked: readonly Node[],
  signal: AbortSignal,
): Promise<Read<readonly KubeletSettings[]>> {
  const read = await Promise.all(
    asked.map(async ({ metadata: { name } }): Promise<Read<readonly KubeletSettings[]>> => {
      const answer = await readOne(
        kube,
        `/api/v1/nodes/${encodeURIComponent(name)}/proxy/configz`,
        signal,
      );
      if ("missing" in answer) return answer;
      const found = getPath(answer.value, "kubeletconfig");
      const rotatesCertificates = getPath(found, "rotateCertificates") === true;
      return { value: found === undefined ? [] : [{ node: name, rotatesCertificates }] };
    }),
  );
  return joinKubeletReads(read);
}

/** Joins the kubelets' answers. One that failed leaves a gap, and hides none of the others. */
export function joinKubeletReads<T>(reads: readonly Read<readonly T[]>[]): Read<readonly T[]> {
  const value = reads.flatMap((each) => ("value" in each ? each.value : []));
  const gap = reads.flatMap((each) => ("missing" in each ? [each.missing] : [])).find(isFailure);
  if (value.length > 0) return { value, ...(gap && { gap }) };
  return gap === undefined ? missing("notServed", "nodes/proxy") : { missing: gap };
}
