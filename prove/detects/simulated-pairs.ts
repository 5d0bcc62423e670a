// Each playbook of the short list and each variant, at its shipped limits, with a weakness in the
// model.

import { createError } from "../../src/core/errors.ts";
import type { Op } from "../../src/core/operations/index.ts";
import { say } from "../../src/text/say.ts";
import type { Json } from "../../src/util/json.ts";
import { addPolicyEngine, setFailurePolicy } from "../../test/simulator/model/admission.ts";
import {
  addCart,
  forbidDisruptions,
  recreateOnRollout,
} from "../../test/simulator/model/objects.ts";
import type { Traits } from "../../test/simulator/model/traits.ts";
import type { Values } from "../../test/simulator/playbooks.ts";
import type { Scenario } from "../../test/simulator/simulate.ts";
import { KILLED_WITH_SERVER, STALE_MANIFEST } from "../../test/simulator/weaknesses.ts";
import { allBack } from "../../test/support/fake-operations/restores.ts";
import { goodInspection } from "../../test/support/inspections.ts";
import type { Pair } from "./pair.ts";

interface Weakness {
  readonly weakness: string;
  readonly weak: Scenario;
  /** Only if the healthy cluster differs from the model's usual one. */
  readonly healthy?: Scenario;
}

type SimulatedPair = Pair & Weakness;

const trait = (weakness: string, traits: Partial<Traits>): Weakness => ({
  weakness,
  weak: { traits },
});

/**
 * The model has no inside of a backup. Such a pair only shows that a bad result reaches the
 * verdict.
 */
function canned(weakness: string, name: Op["op"], result: () => Json): Weakness {
  const before: Scenario["before"] = ({ world }) => {
    world.intercept = ({ op }) => (op === name ? result() : undefined);
  };
  return { weakness: `${weakness} (**canned result**)`, weak: { before } };
}

function onlyPod(set: Values): Weakness {
  return {
    weakness: "A StatefulSet's only pod is on the lost node",
    healthy: { set, prepare: (world) => addCart(world.cluster(), "deployments") },
    weak: { set, prepare: (world) => addCart(world.cluster(), "statefulsets") },
  };
}

const SLOW_PODS = trait("A pod takes 90 s to start", { podStartMs: 90_000 });
const NO_ROOM = trait("The other nodes have no room", { podsPerNode: 4 });
const LONG_TOLERATION = trait("Pods tolerate a lost node for 5 min", { tolerationMs: 300_000 });
const STRICT_BUDGET: Weakness = {
  weakness: "A disruption budget allows no eviction",
  weak: { prepare: (world) => forbidDisruptions(world.cluster()) },
};
const policyEngine = (failurePolicy: "Fail" | "Ignore"): Scenario => ({
  set: { node: "w-1" },
  prepare: (world) => addPolicyEngine(world.cluster()),
  before: ({ world }) => setFailurePolicy(world.cluster(), failurePolicy),
});
const DEADLOCKED_WEBHOOK: Weakness = {
  weakness: "A webhook fails closed, and must admit its own only pod",
  healthy: policyEngine("Ignore"),
  weak: policyEngine("Fail"),
};
const RECREATE: Weakness = {
  weakness: "A rollout stops all pods first",
  weak: { prepare: (world) => recreateOnRollout(world.cluster()) },
};
const NEW_WEB = { releases: { new: { replaces: ["web"] } } };
const RECREATED_RELEASE: Weakness = {
  weakness: "A release stops all pods first",
  healthy: { traits: NEW_WEB },
  weak: { ...RECREATE.weak, traits: NEW_WEB },
};
const USUAL_PODS = { podStartMs: 8000, tolerationMs: 300_000 };
const ONE_REPLICA: Weakness = {
  weakness: "A workload has one replica",
  healthy: { traits: USUAL_PODS, set: { workloads: "web" } },
  weak: {
    traits: USUAL_PODS,
    set: { workloads: "cart" },
    prepare: (world) => addCart(world.cluster(), "deployments"),
  },
};
const LIVENESS_ON_DATABASE = trait("The liveness probe asks the database", {
  livenessNeeds: "provider",
});
const LIVENESS_ON_API = trait("The liveness probe asks the API", { livenessNeeds: "api" });
const REQUESTS_ON_API = trait("Every request asks the API", { requestsNeed: "api" });
const ALWAYS_PULLS = trait("Every start pulls its image", { startNeeds: "provider" });
const NO_CACHE = trait("Every request asks the provider", { requestsNeed: "provider" });
const READINESS = trait("The readiness probe asks the provider", { readinessNeeds: "provider" });
const PARTED_FOLLOWERS = trait("A firewall separates etcd's two followers", {
  brokenLinks: [["cp-2", "cp-3"]],
});
const NO_CHECKS = trait("The balancer has no health check", { balancerCheckMs: Infinity });
const ONE_BACKEND: Weakness = {
  weakness: "The balancer has only one backend",
  weak: { set: { server: "apiserver-cp-1" }, traits: { onlyBackend: "apiserver-cp-1" } },
};
const STALE_ENDPOINT = trait("The Service `kubernetes` keeps a dead API server", {
  dropEndpointMs: Infinity,
});
const TCP_CHECKS = trait("The balancer checks only TCP, so only new connections suffer", {
  balancerChecks: "tcp",
});
const SLOW_API = trait("The balancer has no health check, and a server takes 70 s to start", {
  balancerCheckMs: Infinity,
  apiStartMs: 70_000,
});
const TIED_KUBELET: Weakness = {
  weakness: "A worker's kubelet knows only one API server",
  healthy: { set: { server: "apiserver-cp-1" }, traits: { kubeletServers: { "cp-1": "cp-1" } } },
  weak: { set: { server: "apiserver-cp-1" }, traits: { kubeletServers: { "w-1": "cp-1" } } },
};
const TIED_PROXY: Weakness = {
  weakness: "A worker's kube-proxy knows only one API server",
  healthy: { set: { server: "apiserver-cp-1" }, traits: { watcherServers: { "cp-1": "cp-1" } } },
  weak: { set: { server: "apiserver-cp-1" }, traits: { watcherServers: { "w-1": "cp-1" } } },
};
const KILLED_PODS: Weakness = {
  weakness: "Stopping a server kills its node's pods (**scripted**)",
  healthy: { withKubernetes: true },
  weak: KILLED_WITH_SERVER,
};
const OLD_SELECTOR: Weakness = {
  weakness: "A restarted server applies a Service's old selector (**scripted**)",
  weak: STALE_MANIFEST,
};
const NO_STANDBY = trait("No standby may take the lease", { standbyMayLead: false });
const SLOW_ELECTION = trait("The election timeout is 8 s", { electionTimeoutMs: 8000 });
const NO_HANDOVER = trait("The leader doesn't hand over, and the election timeout is 2 s", {
  handsOver: false,
  electionTimeoutMs: 2000,
});
const slowReplay = (seconds: number) =>
  trait(`Members take ${seconds} s to load their data`, { replayMs: 1000 * seconds });
const SLOW_RECONNECT = trait("API servers take 80 s to reconnect to etcd", {
  apiReconnectMs: 80_000,
});
const SLOW_RESTORE = trait("Each member takes 310 s to restore", { restoreMs: 310_000 });
const LAGGING = trait("The replica lags by 2 s", { replicationLagMs: 2000 });
const NO_SYNC = trait("Disks acknowledge writes that they haven't stored", { unsyncedWrites: 20 });
const BAD_SNAPSHOT = canned("The snapshot doesn't restore", "snapshot.verify", () => {
  throw createError("SNAPSHOT_INVALID", say`the snapshot does not restore`);
});
const EMPTY_VOLUME = canned("A volume comes back empty", "kube.restoreVelero", () => ({
  ...allBack("backup"),
  inspection: goodInspection({
    kind: "velero",
    amounts: [
      { part: "Volume demo/logs", name: "demo/logs", unit: "files", count: 20, live: 20 },
      { part: "Volume demo/data", name: "demo/data", unit: "files", count: 0, live: 500 },
    ],
  }),
}));

const BY_UNDO = /until (?:just before )?Firedrill .* in all|recovered for good only after the undo/;
const NEW_CONNECTIONS = /^"api-connect" failed until/;

function pair(
  playbook: string,
  weakness: Weakness,
  says: RegExp,
  objective?: string,
): SimulatedPair {
  return { playbook, ...weakness, says, ...(objective !== undefined && { objective }) };
}

export const SIMULATED_PAIRS: readonly SimulatedPair[] = [
  pair("workloads/pod-loss", SLOW_PODS, /Replicas recovered/, "pod-back"),
  pair("workloads/node-drain", STRICT_BUDGET, /allows no disruption/),
  pair(
    "workloads/node-drain",
    DEADLOCKED_WEBHOOK,
    /policy\/engine is still down .* must pass webhook/,
  ),
  pair("application/rolling-restart", RECREATE, /stops all old pods/, "requests-served"),
  pair("application/upgrade", RECREATED_RELEASE, /stops all old pods/, "requests-served"),
  pair("application/pod-crash", ONE_REPLICA, /demo\/cart has one replica/, "requests-back"),
  pair("application/worker-loss", ONE_REPLICA, /demo\/cart has one replica/, "requests-back"),
  pair("application/worker-drain", STRICT_BUDGET, /budget "web" of demo\/web allows no eviction/),
  pair("workloads/node-loss", LONG_TOLERATION, /Replicas recovered/, "workloads-back"),
  pair("managed/worker-partition", onlyPod({ node: "w-1" }), BY_UNDO, "customers-back"),
  pair("nodes/node-freeze", NO_ROOM, BY_UNDO, "rescheduled"),
  pair("nodes/power-loss", NO_ROOM, BY_UNDO, "workloads-back"),
  pair("nodes/zone-loss", NO_ROOM, BY_UNDO, "rescheduled"),
  pair("managed/zone-partition", onlyPod({ zone: "a" }), BY_UNDO, "customers-back"),
  pair("workloads/dns-outage", SLOW_PODS, /recovered/, "dns-back"),
  pair("dependencies/database-outage", LIVENESS_ON_DATABASE, /web-\d+ restarted/),
  pair("dependencies/registry-outage", ALWAYS_PULLS, /workloads are not available/),
  pair("dependencies/login-outage", NO_CACHE, /requests to demo\/web failed/, "customers-served"),
  pair(
    "dependencies/metadata-outage",
    READINESS,
    /had all replicas ready [\d.]+ % of the time/,
    "workloads-stay-ready",
  ),
  pair(
    "dependencies/upstream-dns-outage",
    NO_CACHE,
    /requests to demo\/web failed/,
    "customers-served",
  ),
  pair("kubernetes/apiserver-crash", NO_CHECKS, BY_UNDO, "reads-through-the-front"),
  pair("kubernetes/apiserver-crash", ONE_BACKEND, BY_UNDO, "reads-through-the-front"),
  pair("kubernetes/apiserver-crash", STALE_ENDPOINT, /connections to the API failed/),
  pair("kubernetes/apiserver-crash", TIED_KUBELET, /No heartbeat came from w-1/),
  pair("kubernetes/apiserver-crash", TIED_PROXY, /Services were frozen on w-1/),
  pair("kubernetes/apiserver-freeze", TCP_CHECKS, NEW_CONNECTIONS, "new-connections-back"),
  pair("static-pods/apiserver-crash", SLOW_API, /recovered/, "through-the-front"),
  pair("static-pods/apiserver-freeze", TCP_CHECKS, NEW_CONNECTIONS, "through-the-front"),
  pair("static-pods/apiserver-stop", NO_CHECKS, BY_UNDO, "through-the-front"),
  pair("kubernetes/api-outage", LIVENESS_ON_API, /web-\d+ restarted/),
  ...[
    "kubernetes/api-outage",
    "outages/openai-2024",
    "static-pods/quorum-loss",
    "kubernetes/restore",
  ].map((playbook) =>
    pair(playbook, REQUESTS_ON_API, /requests to demo\/web failed/, "customers-served"),
  ),
  pair("kubernetes/scheduler-crash", NO_STANDBY, /but still holds the lease after .*limit/),
  pair("etcd/leader-crash", SLOW_ELECTION, /until Firedrill .* after etcd leader/, "writes-back"),
  pair("etcd/leader-freeze", SLOW_ELECTION, /until Firedrill .* after etcd leader/, "writes-back"),
  pair("kubernetes/server-crash", OLD_SELECTOR, /demo\/web has no pod left/),
  pair("etcd/leader-stop", KILLED_PODS, /requests to demo\/web failed/, "customers-served"),
  pair("etcd/leader-stop", NO_HANDOVER, /Writes recovered/, "writes-back"),
  {
    ...pair("etcd/leader-stop", PARTED_FOLLOWERS, /can't reach each other's peer port/),
    isRefused: true,
  },
  pair("static-pods/etcd-leader-crash", TCP_CHECKS, NEW_CONNECTIONS, "api-back"),
  pair("static-pods/etcd-leader-freeze", NO_CHECKS, BY_UNDO, "api-back"),
  pair("static-pods/etcd-leader-stop", TCP_CHECKS, NEW_CONNECTIONS, "api-back"),
  pair("etcd/quorum-loss", slowReplay(40), /Writes were down until Firedrill/, "writes-back"),
  pair("etcd/majority-stop", slowReplay(40), /Writes were down until Firedrill/, "writes-back"),
  pair("kubernetes/quorum-loss", SLOW_RECONNECT, /recovered/, "writes-back"),
  pair(
    "static-pods/quorum-loss",
    slowReplay(130),
    /Writes were down until Firedrill/,
    "writes-back",
  ),
  pair("network/leader-partition", TCP_CHECKS, NEW_CONNECTIONS, "api-back"),
  pair("etcd/snapshot", BAD_SNAPSHOT, /restore/),
  pair("kubernetes/restore", SLOW_RESTORE, /limit 5 min/, "api-back"),
  pair("data/velero-restore", EMPTY_VOLUME, /demo\/data/),
  pair(
    "databases/cloudnative-pg",
    LAGGING,
    /\d+ of \d+ acknowledged writes were lost/,
    "rows-kept",
  ),
  pair("databases/patroni", LAGGING, /\d+ of \d+ acknowledged writes were lost/, "rows-kept"),
  pair("databases/percona", LAGGING, /\d+ of \d+ acknowledged writes were lost/, "rows-kept"),
  pair("maintenance/certificate-renewal", SLOW_API, /recovered/, "api-back"),
  pair("maintenance/upgrade-rehearsal", STRICT_BUDGET, /is not drained/),
  pair("nodes/cold-start", NO_SYNC, /revision went back|writes were lost/, "nothing-lost"),
];
