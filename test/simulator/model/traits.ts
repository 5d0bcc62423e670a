// How the model behaves. A test plants a weakness by changing one of these.

import type { Pair } from "../../../src/core/etcd/partition.ts";
import type { ManifestObject } from "../../../src/features/applications/deploy/documents.ts";
import type { FakeKube } from "../../support/fake-kube.ts";

/** A provider is whatever `dependency.cut` cuts off: a database, a registry, a login service. */
export type Need = "nothing" | "api" | "provider";

export interface Habit {
  readonly startMs?: number;
  /** A quota refuses the new pod of a rollout, so the old ones stay. */
  readonly hasNoRoomToSurge?: true;
  /** Every container that starts from now on crashes after this long. */
  readonly crashesAfterMs?: number;
  /** The app that it depends on. It answers with errors while that has no ready pod. */
  readonly needs?: string;
  /** Its requests hang for this long after that app is back. */
  readonly reconnectMs?: number;
  readonly without?: "exits" | "never-reconnects";
}

interface Release {
  /** The Deployments and StatefulSets that get another template; all by default. */
  readonly replaces?: readonly string[];
  /** Runs first, and may change any object. */
  readonly hook?: (kube: FakeKube, signal: AbortSignal) => unknown;
  /** The objects that differ in its manifests. Only `hook` changes the cluster. */
  readonly changes?: readonly ManifestObject[];
  /** helm's error. */
  readonly rejection?: string;
  /** Of the pods that it starts, by the label `app`. */
  readonly habits?: Readonly<Record<string, Habit>>;
}

/** The defaults of etcd and Kubernetes, where they have one. */
export const HEALTHY = {
  /** An election takes one to two of these. */
  electionTimeoutMs: 1000,
  /** Whether SIGTERM reaches a leader, which then hands over. */
  handsOver: true,
  /** Members between which a firewall drops etcd's peer traffic. */
  brokenLinks: [] as readonly Pair[],
  /** Until the members that bring a quorum back have loaded their data. */
  replayMs: 0,
  /** How long one member takes to restore a snapshot. */
  restoreMs: 0,
  /** Acknowledged writes that a member's disk loses with its power. */
  unsyncedWrites: 0,
  apiStartMs: 3000,
  /** Until an API server notices that its etcd is back. */
  apiReconnectMs: 0,
  /** Until the balancer takes a failing API server out. */
  balancerCheckMs: 2000,
  /** The only API server that the balancer knows, if it lacks the others. */
  onlyBackend: null as string | null,
  /** The balancer's limit on connections is reached as soon as it has one server less. */
  isBalancerTight: false,
  /** A TCP check passes as long as the process exists. */
  balancerChecks: "readyz" as "readyz" | "tcp",
  /** Until the Service "kubernetes" drops an API server that is down. */
  dropEndpointMs: 15_000,
  leaseMs: 15_000,
  standbyMayLead: true,
  /** By node, the only control plane whose API server its kubelet knows. */
  kubeletServers: {} as Readonly<Record<string, string>>,
  /** Until the kubelet of w-1 renews its lease again, once it could. */
  kubeletRetryMs: 0,
  /** By a node's kube-proxy or "dns", the only control plane whose API server it knows. */
  watcherServers: {} as Readonly<Record<string, string>>,
  /** Those of them that see no change to a Service. */
  stuckWatchers: [] as readonly string[],
  /** Control planes whose API server rejects pods' tokens. */
  serversWithOtherKey: [] as readonly string[],
  /** Control planes whose API server pods can't reach. */
  serversClosedToPods: [] as readonly string[],
  /** Control planes that sign new tokens with a key that no API server accepts. */
  serversSigningWrongly: [] as readonly string[],
  /** Nodes whose pods reach no other node's, and are reached by none. */
  nodesWithoutForwarding: [] as readonly string[],
  /** Nodes that can't start a pod of Firedrill's. */
  nodesWithoutImage: [] as readonly string[],
  /** As on k3s: one server restores, the others join it, and no node's timer can join a server. */
  restoresByReset: false,
  podsPerNode: 110,
  nodeGraceMs: 40_000,
  /** Until pods leave a lost node. The shipped limits assume less than Kubernetes' 5 min. */
  tolerationMs: 30_000,
  podStartMs: 2000,
  /** By the label `app`. */
  habits: {} as Readonly<Record<string, Habit>>,
  /** What an upgrade ("new") and a rollback ("old") install. */
  releases: {} as Readonly<Record<string, Release>>,
  /** What any new container needs. */
  startNeeds: "nothing" as Need,
  /** What the application needs to pass its probes, and to answer customers. */
  livenessNeeds: "nothing" as Need,
  readinessNeeds: "nothing" as Need,
  requestsNeed: "nothing" as Need,
  /** Services that answer every other request with an error. */
  halfFailing: [] as readonly string[],
  /** Until a database's operator promotes a replica. */
  promotionMs: 10_000,
  /** Rows younger than this are lost with their primary. */
  replicationLagMs: 0,
};

export type Traits = Readonly<typeof HEALTHY>;
