// A kubeadm cluster with no findings, as its API and machines show it: three control plane nodes,
// two workers and a shop. Tests break it.

import { durabilityFromSettings } from "../../src/core/etcd/durability.ts";
import type { Pair } from "../../src/core/etcd/partition.ts";
import type { KubeClient } from "../../src/core/kube/client.ts";
import type { MetricComponent, MetricsPage } from "../../src/core/target/metrics.ts";
import type { ClockOffset, Healer } from "../../src/core/target/precautions.ts";
import type { ReadSettings } from "../../src/core/target/process-settings.ts";
import type { NodeCertificate, Target } from "../../src/core/target/target.ts";
import type { ClusterView, MemberView } from "../../src/core/target/view.ts";
import { collect, type OutsideCluster } from "../../src/features/readiness/collect.ts";
import type { Acceptance, ReadinessReport } from "../../src/features/readiness/core/records.ts";
import { judge } from "../../src/features/readiness/judge.ts";
import { rules } from "../../src/features/readiness/rules/index.ts";
import { ENGLISH, type Language } from "../../src/text/say.ts";
import { fakePeers } from "./fake-peers.ts";
import { fakeTraffic } from "./fake-traffic.ts";
import { memoryTarget } from "./memory-target.ts";
import { inVirtualTime } from "./virtual-clock.ts";

// oxlint-disable-next-line typescript/no-explicit-any -- tests reach into objects as the API serves them
type ApiObject = any;

export const NOW = new Date("2026-12-22T12:00:00Z");
export const ago = (minutes: number): string =>
  new Date(NOW.getTime() - minutes * 60_000).toISOString();

export interface ReadyCluster {
  /** By path of the API: the items of a list, or one document. */
  readonly api: Record<string, ApiObject>;
  /** HTTP status of paths that are refused. */
  readonly refused: Record<string, number>;
  readonly members: MemberView[];
  leader: string | null;
  /** Members that are in the member list but run nowhere. */
  readonly lost: string[];
  /** Directions in which one member can't connect to another. */
  readonly blocked: Pair[];
  /** Members whose peer certificate is for another host. */
  readonly misnamed: string[];
  quotaBytes: number;
  /** Those of cp-1. */
  readonly etcdSettings: Map<string, string>;
  /** By node, the addresses that its kubelet dials instead of a local balancer. */
  readonly kubeletServers: Map<string, readonly string[]>;
  resolve?: (node: string, name: string) => Promise<readonly string[]>;
  settings: ReadSettings;
  readonly certificates: NodeCertificate[];
  readonly clocks: ClockOffset[];
  readonly healers: Healer[];
  /**
   * Metrics that each component counts between two scrapes, as lines of the second one. A name
   * without a value is a histogram of 100 seconds each.
   */
  readonly counts: Record<MetricComponent, string[]>;
  outside: OutsideCluster;
  /** False if it is reachable only by kubeconfig. */
  reachable: boolean;
  /** Every requested path. */
  readonly asked: string[];
  /** Processes whose metrics were already scraped once. */
  readonly looked: Set<string>;
}

const PLANES = ["cp-1", "cp-2", "cp-3"];
const WORKERS = ["w-1", "w-2"];

export function readyCluster(): ReadyCluster {
  const pods = [
    ...PLANES.flatMap((node) =>
      ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"].map((name) =>
        staticPod(name, node),
      ),
    ),
    ...WORKERS.map((node, index) =>
      pod(
        "shop",
        `cart-7d9c-${index}`,
        node,
        { app: "cart", "pod-template-hash": "7d9c" },
        "ReplicaSet",
        "cart-7d9c",
      ),
    ),
    ...WORKERS.map((node, index) =>
      pod("policy", `guard-${index}`, node, { app: "guard" }, "StatefulSet", "guard"),
    ),
  ];
  return {
    api: {
      "/version": { gitVersion: "v1.34.4" },
      "/readyz": "ok",
      "/api/v1/namespaces/kube-system": { metadata: { name: "kube-system", uid: "u1" } },
      "/api/v1/nodes": [...PLANES, ...WORKERS].map(nodeObject),
      "/api/v1/pods": pods,
      "/apis/apps/v1/deployments": [workload("shop", "cart", { app: "cart" })],
      "/apis/apps/v1/daemonsets": [],
      "/apis/apps/v1/statefulsets": [workload("policy", "guard", { app: "guard" })],
      "/apis/policy/v1/poddisruptionbudgets": [
        {
          metadata: { namespace: "shop", name: "cart" },
          spec: { maxUnavailable: 1, selector: { matchLabels: { app: "cart" } } },
          status: { expectedPods: 2, desiredHealthy: 1, currentHealthy: 2, disruptionsAllowed: 1 },
        },
      ],
      "/api/v1/services": [
        { metadata: { namespace: "shop", name: "cart" }, spec: { selector: { app: "cart" } } },
        { metadata: { namespace: "policy", name: "guard" }, spec: { selector: { app: "guard" } } },
      ],
      "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations": [
        {
          metadata: { name: "guard" },
          webhooks: [
            {
              name: "pods.guard",
              failurePolicy: "Fail",
              clientConfig: { service: { namespace: "policy", name: "guard" } },
            },
          ],
        },
      ],
      "/apis/apiregistration.k8s.io/v1/apiservices": [
        {
          metadata: { name: "v1beta1.metrics.k8s.io" },
          status: { conditions: [{ type: "Available", status: "True" }] },
        },
      ],
      "/apis/metrics.k8s.io/v1beta1/nodes": [...PLANES, ...WORKERS].map((name) => ({
        metadata: { name },
        usage: { memory: "3000Mi" },
      })),
      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases": [
        "kube-controller-manager",
        "kube-scheduler",
      ].map((name) => ({
        metadata: { namespace: "kube-system", name },
        spec: { holderIdentity: "cp-1_7f", leaseDurationSeconds: 15, renewTime: ago(0.05) },
      })),
      ...Object.fromEntries(
        [...PLANES, ...WORKERS].map((node) => [
          `/api/v1/nodes/${node}/proxy/configz`,
          { kubeletconfig: { rotateCertificates: true } },
        ]),
      ),
    },
    refused: {},
    members: PLANES.map(memberView),
    leader: "cp-1",
    lost: [],
    blocked: [],
    misnamed: [],
    quotaBytes: 2 ** 31,
    etcdSettings: new Map(),
    kubeletServers: new Map(PLANES.map((node) => [node, [`address-of-${node}`]])),
    settings: fakeSettings(),
    certificates: [certificate("apiserver", 300, false), certificate("ca", 3000, true)],
    clocks: PLANES.map((node) => ({ node, offsetMs: 20, withinMs: 5 })),
    healers: [],
    counts: {
      etcd: [
        histogram("etcd_disk_wal_fsync_duration_seconds", 0.002),
        histogram("etcd_disk_backend_commit_duration_seconds", 0.008),
      ],
      apiserver: [
        histogram("apiserver_request_sli_duration_seconds", 0.1, 'verb="POST",subresource="",'),
        histogram("apiserver_request_sli_duration_seconds", 30, 'verb="LIST",subresource="",'),
        'apiserver_request_total{code="200",subresource=""} 900',
        'apiserver_request_total{code="503",subresource="proxy"} 90',
        histogram("apiserver_client_certificate_expiration_seconds", 2_592_000),
      ],
      "controller-manager": ['workqueue_depth{name="deployment"} 2'],
      scheduler: [histogram("scheduler_pod_scheduling_sli_duration_seconds", 0.1)],
      kubelet: [histogram("kubelet_pleg_relist_duration_seconds", 0.01)],
    },
    outside: {
      backups: [{ where: "/backups/etcd.db", newestAt: ago(120), offCluster: null }],
      restores: [{ run: "R1", playbook: "total-loss-restore", at: ago(60 * 24 * 20) }],
      kitChecks: [{ run: "R1", fits: true, at: ago(60 * 24 * 20) }],
    },
    reachable: true,
    asked: [],
    looked: new Set(),
  };
}

/** Every control plane has the defaults, except for these flags of cp-3's API server. */
export function fakeSettings(third: Readonly<Record<string, string>> = {}): ReadSettings {
  const toFlags = (flags: typeof third) =>
    new Map(Object.entries(flags).map(([flag, value]) => [flag, [value]]));
  const local = toFlags({ kubeconfig: "https://127.0.0.1:6443" });
  const usual = { "etcd-servers": "https://127.0.0.1:2379", "service-account-issuer": "a" };
  return async (node) =>
    new Map([
      ["apiserver", toFlags({ ...usual, ...(node === "cp-3" && third) })],
      ["controller-manager", local],
      ["scheduler", local],
      ["etcd", new Map()],
    ]);
}

/** A histogram of a hundred observations of exactly this many seconds. */
export function histogram(name: string, seconds: number, labels = ""): string {
  return [seconds / 2, seconds, seconds * 2, "+Inf"]
    .map((le, index) => `${name}_bucket{${labels}le="${le}"} ${index === 0 ? 0 : 100}`)
    .join("\n");
}

/** Runs the full check, from the API's answers to the report. */
export async function checkReady(
  cluster: ReadyCluster,
  {
    accepted = [],
    language = ENGLISH,
  }: { readonly accepted?: readonly Acceptance[]; readonly language?: Language } = {},
): Promise<ReadinessReport> {
  const signal = new AbortController().signal;
  const target = readyTarget(cluster);
  const state = await inVirtualTime(async () =>
    collect(
      { target, view: await target.readState(signal), outside: cluster.outside, sampleMs: 1 },
      signal,
    ),
  );
  const named = {
    type: "cluster",
    name: "prod",
    environment: "production",
    fingerprint: "f1",
    kubernetes: "v1.34.4",
  } as const;
  return judge({ cluster: state, rules, accepted, target: named, at: NOW }, language);
}

/** Severity and ID of each finding. */
export async function findingIds(cluster: ReadyCluster): Promise<readonly string[]> {
  return (await checkReady(cluster)).findings.map(({ id, severity }) => `${severity} ${id}`);
}

function readyTarget(cluster: ReadyCluster): Target {
  const { members, leader, reachable, clocks, healers } = cluster;
  const machines = [...PLANES, ...WORKERS].map((name) => ({
    name,
    controlPlane: PLANES.includes(name),
    power: "running" as const,
    boot: "1",
    address: null,
    cuts: [],
  }));
  const view: ClusterView = {
    clusterId: "c",
    leader: reachable ? leader : null,
    members: reachable ? members : [],
    strays: cluster.lost.map((name) => ({
      name,
      id: name,
      peerUrl: "",
      clientUrl: "",
      learner: false,
      answers: false,
    })),
    links: [],
    kube: null,
    machines: reachable ? machines : [],
  };
  const base = memoryTarget({ environment: "production" });
  return {
    ...base,
    type: "cluster",
    readState: async () => view,
    kube: readOnlyKube(cluster),
    capabilities: new Set(reachable ? ["etcd", "certificates", "kube"] : ["kube"]),
    machines: reachable
      ? {
          containers: async () => [],
          traffic: {
            ...fakeTraffic(() => ({ cuts: [], containers: [] })),
            ...(cluster.resolve && { resolve: cluster.resolve }),
          },
          kubeletServer: async (node) => ({
            host: "api",
            port: 6443,
            addresses: cluster.kubeletServers.get(node) ?? ["127.0.0.1"],
          }),
          settings: cluster.settings,
          reaches: async () => true,
          commandEffect: async () => null,
          networkService: async () => null,
          reachesPods: async () => [],
          certificates: async (node) => (node === "cp-1" ? cluster.certificates : []),
        }
      : null,
    etcd: {
      ...base.etcd,
      quotaBytes: async () => cluster.quotaBytes,
    },
    readPeers: fakePeers(cluster.blocked, (from) =>
      cluster.misnamed.includes(from) ? { certificate: "other-host" } : {},
    ),
    etcdDurability: async (member) =>
      durabilityFromSettings(member === "cp-1" ? cluster.etcdSettings : new Map()),
    metrics: async (component) => scrapeMetrics(cluster, component),
    precautions: {
      claim: async () => Promise.reject(new Error("a check claims nothing")),
      findings: async () => ({
        clocks: reachable ? clocks : [],
        healers,
        underWay: [],
        notAsked: [],
      }),
    },
  };
}

/** Counters are zero on a process's first scrape; gauges are set on both. */
function scrapeMetrics(
  { counts, looked, reachable }: ReadyCluster,
  component: MetricComponent,
  process: string = component,
): readonly MetricsPage[] {
  if (component === "etcd" && !reachable) return [];
  const first = !looked.has(process);
  looked.add(process);
  const lines = counts[component].join("\n");
  const text = first ? lines.replace(/^((?!workqueue|\S*deprecated).*) \d+$/gm, "$1 0") : lines;
  return [{ process: `${component}-1`, text: `process_start_time_seconds 1\n${text}`, why: null }];
}

/** Answers GETs in pages of `limit` items. Any other call is a bug in the caller. */
export function readOnlyKube(cluster: ReadyCluster): KubeClient {
  const { api, refused, asked } = cluster;
  const refuse = (): never => {
    throw new Error("a check only reads");
  };
  return {
    servers: ["front"],
    list: refuse,
    get: refuse,
    create: refuse,
    patch: refuse,
    remove: refuse,
    evict: refuse,
    exec: refuse,
    watch: refuse,
    allows: async () => true,
    raw: async (path) => {
      asked.push(path);
      const url = new URL(path, "https://api");
      const status = refused[url.pathname];
      if (status === undefined && url.pathname.endsWith("/proxy/metrics"))
        return {
          status: 200,
          body: scrapeMetrics(cluster, "kubelet", url.pathname)[0]?.text ?? "",
        };
      const found = api[url.pathname];
      if (status !== undefined || found === undefined) return { status: status ?? 404, body: "{}" };
      if (typeof found === "string") return { status: 200, body: found };
      if (!Array.isArray(found)) return { status: 200, body: JSON.stringify(found) };
      const limit = Number(url.searchParams.get("limit") ?? found.length);
      const from = Number(url.searchParams.get("continue") ?? 0);
      const next = from + limit < found.length ? String(from + limit) : "";
      return {
        status: 200,
        body: JSON.stringify({
          metadata: { continue: next },
          items: found.slice(from, from + limit),
        }),
      };
    },
  };
}

function nodeObject(name: string, index: number): ApiObject {
  const isPlane = name.startsWith("cp");
  return {
    metadata: {
      name,
      labels: {
        "topology.kubernetes.io/zone": `zone-${index % 3}`,
        ...(isPlane && { "node-role.kubernetes.io/control-plane": "" }),
      },
    },
    spec: isPlane
      ? { taints: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }] }
      : {},
    status: {
      conditions: [{ type: "Ready", status: "True" }],
      addresses: [{ type: "InternalIP", address: `address-of-${name}` }],
      nodeInfo: { kubeletVersion: "v1.34.4" },
      capacity: { memory: "8Gi" },
      images: [{ names: ["large"] }],
    },
  };
}

function staticPod(component: string, node: string): ApiObject {
  const made = pod(
    "kube-system",
    `${component}-${node}`,
    node,
    { component, tier: "control-plane" },
    "Node",
    node,
  );
  made.metadata.annotations = { "kubernetes.io/config.mirror": "1" };
  made.spec.containers[0].image =
    component === "etcd" ? "registry.k8s.io/etcd:3.6.16-0" : `registry.k8s.io/${component}:v1.34.4`;
  made.spec.containers[0].command = [component, "--leader-elect=true"];
  return made;
}

export function pod(
  namespace: string,
  name: string,
  node: string | undefined,
  labels: Readonly<Record<string, string>>,
  kind: string,
  owner: string,
): ApiObject {
  return {
    metadata: {
      namespace,
      name,
      labels,
      creationTimestamp: ago(600),
      ownerReferences: [{ kind, name: owner, controller: true }],
    },
    spec: {
      nodeName: node,
      containers: [{ name: "main", image: "shop:1", resources: { requests: { cpu: "100m" } } }],
    },
    status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] },
  };
}

function workload(
  namespace: string,
  name: string,
  labels: Readonly<Record<string, string>>,
): ApiObject {
  return {
    metadata: { namespace, name },
    spec: { replicas: 2, selector: { matchLabels: labels } },
    status: { readyReplicas: 2 },
  };
}

function memberView(name: string): MemberView {
  return {
    name,
    id: name,
    clientUrl: "",
    peerUrl: "",
    machine: name,
    running: true,
    paused: false,
    pid: 1,
    startTime: "1",
    answers: true,
    learner: false,
    believesLeader: "cp-1",
    term: 2,
    raftIndex: 90_000,
    revision: 80_000,
    dbSizeBytes: 2 ** 27,
    version: "3.6.16",
    alarms: [],
  };
}

function certificate(name: string, days: number, authority: boolean): NodeCertificate {
  const notAfter = new Date(NOW.getTime() + days * 86_400_000 + 3_600_000).toISOString();
  return {
    name,
    file: `/etc/kubernetes/pki/${name}.crt`,
    notAfter,
    serial: "1",
    authority,
    servedSerial: null,
    servedNotAfter: null,
  };
}
