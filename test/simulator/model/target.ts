// A simulated cluster behind the interface that the runner knows.
import type { DiskReader } from "../../../src/core/target/disks.ts";
import {
  CAPABILITIES,
  type Capability,
  type EtcdReader,
  type Target,
} from "../../../src/core/target/target.ts";
import { sha256 } from "../../../src/util/digest.ts";
import { planeView } from "../../support/fake-components.ts";
import { machineReader, machineViews } from "../../support/fake-machines.ts";
import { fakeDisks } from "../../support/fake-operations/disks.ts";
import { etcdReader, memoryTarget } from "../../support/memory-target.ts";
import { openApi, readRenewTime } from "./api.ts";
import type { Cluster } from "./cluster.ts";
import { awaitElection, readPeers, USUAL_SYNC_MS, viewEtcd } from "./etcd.ts";
import { scanCluster } from "./residue.ts";
import { restartReader } from "./restarts.ts";

const QUOTA_BYTES = 16 * 1024 ** 2;

/** The reading half of a target. The world adds operations and timers. */
export function readingTarget(cluster: Cluster): Target {
  const { name, etcd, plane, kube, machines, hasKubernetes } = cluster;
  const members = [...etcd.members.keys()];
  const servers = kube.servers.map((server) => ({ name: server, url: "" }));
  return {
    ...memoryTarget(),
    name,
    fingerprint: sha256(name),
    throwAway: false,
    capabilities: new Set(
      (Object.keys(CAPABILITIES) as Capability[]).filter(
        (each) => hasKubernetes || !each.startsWith("kube"),
      ),
    ),
    readState: async () => {
      if (!hasKubernetes) return viewEtcd(cluster);
      const { components, leases } = planeView(plane, etcd);
      const timed = components.map((each) =>
        each.ready === null
          ? each
          : { ...each, ready: !kube.down.has(each.name) && !kube.expired.has(each.name) },
      );
      return {
        ...viewEtcd(cluster),
        kube: {
          components: timed,
          leases: leases.map((each) => ({ ...each, renewTime: readRenewTime(cluster, each.role) })),
        },
        machines: machineViews(machines),
      };
    },
    etcd: patientReader(cluster),
    kube: hasKubernetes ? openApi(cluster) : null,
    machines: hasKubernetes
      ? {
          ...machineReader({ machines, plane, cluster: etcd }),
          kubeletServer: async (node) => readKubeletServer(cluster, node),
        }
      : null,
    readPeers: async (peers) =>
      readPeers(
        cluster,
        peers.map((peer) => peer.name),
      ),
    disks: diskReader(cluster),
    metrics: async (component) =>
      component === "etcd" ? members.map((member) => readMetrics(cluster, member)) : [],
    connection: () => ({
      members: members.map((member) => ({ name: member, clientUrl: "" })),
      tls: null,
      // Probes find their cluster by `front`.
      kube: hasKubernetes ? { kubeconfig: "", context: null, servers, front: name } : null,
    }),
    ...(cluster.traits.restoresByReset && {
      restoresByReset: true,
      restoreRaises: async () => false,
    }),
    restarts: restartReader(cluster),
    describe: ({ op }) => op,
    residue: (_ignoreTags, signal) => scanCluster(cluster, signal),
  };
}

function readKubeletServer({ machines, traits }: Cluster, node: string) {
  const server = machineViews(machines).find(({ name }) => name === traits.kubeletServers[node]);
  const host = server?.address ?? "127.0.0.1";
  return { host, port: 6443, addresses: [host] };
}

/** etcd holds a request during an election. */
function patientReader(cluster: Cluster): EtcdReader {
  const reader = etcdReader(cluster.etcd, QUOTA_BYTES);
  return {
    ...reader,
    quotaBytes: async (member) => cluster.state.quotas.get(member) ?? QUOTA_BYTES,
    range: (prefix, signal) =>
      awaitElection(cluster, signal).then(() => reader.range(prefix, signal)),
    canary: (signal) => awaitElection(cluster, signal).then(() => reader.canary(signal)),
  };
}

/** Each member syncs ten times a second. */
function countSyncs({ state, clock }: Cluster, member: string) {
  const count = Math.floor(clock.monoMs() / 100);
  return { count, totalMs: count * (state.disks.get(member)?.syncMs ?? USUAL_SYNC_MS) };
}

function diskReader(cluster: Cluster): DiskReader {
  return {
    ...fakeDisks,
    countSyncs: async () =>
      Object.fromEntries(
        [...cluster.etcd.members.keys()].map((member) => [member, countSyncs(cluster, member)]),
      ),
    readFault: async (_tag, { node }) => (cluster.state.disks.has(node) ? "active" : "lifted"),
  };
}

function readMetrics(cluster: Cluster, process: string) {
  if (cluster.etcd.members.get(process)?.running !== true)
    return { process, text: null, why: "connection refused" };
  const { count, totalMs } = countSyncs(cluster, process);
  const lines = ["wal_fsync", "backend_commit"].flatMap((what) => {
    const metric = `etcd_disk_${what}_duration_seconds`;
    const buckets = [1, 4, 16, 64, 256, 1024].map(
      (ms) => `${metric}_bucket{le="${ms / 1000}"} ${totalMs <= ms * count ? count : 0}`,
    );
    return [
      `# TYPE ${metric} histogram`,
      ...buckets,
      `${metric}_bucket{le="+Inf"} ${count}`,
      `${metric}_count ${count}`,
    ];
  });
  return { process, text: `${lines.join("\n")}\nprocess_start_time_seconds 1\n`, why: null };
}
