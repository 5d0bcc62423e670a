// The two names of a shipped playbook. Commands take AREA/NAME. History, findings and metrics go by
// its metadata.name, the stored name, which stays when the playbook moves.
import { SHIPPED_PREFIX } from "../util/files/package-files.ts";

/** The stored names that are not the last part of AREA/NAME. */
export const STORED_NAMES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    "etcd/compact": "etcd-compact",
    "etcd/defrag": "etcd-defrag",
    "etcd/follower-crash": "etcd-member-crash",
    "etcd/force-new-cluster": "etcd-force-new-cluster",
    "etcd/leader-freeze": "etcd-member-pause",
    "etcd/leader-move": "etcd-leader-move",
    "etcd/leader-partition": "etcd-partition",
    "etcd/leader-stop": "etcd-member-stop",
    "etcd/majority-stop": "quorum-lost-and-back",
    "etcd/member-corruption": "etcd-corrupt-member",
    "etcd/member-loss": "etcd-member-replace",
    "etcd/quorum-loss": "etcd-quorum-loss",
    "etcd/quota-full": "etcd-nospace",
    "etcd/slow-network": "etcd-delay",
    "etcd/snapshot": "etcd-snapshot",
    "etcd/snapshot-restore": "etcd-snapshot-restore",
    "etcd/total-loss": "total-loss-restore",
    "kubernetes/api-outage": "apiserver-all-lost",
    "kubernetes/apiserver-crash": "apiserver-kill",
    "kubernetes/apiserver-freeze": "apiserver-pause",
    "kubernetes/control-plane-node-loss": "control-plane-node-lost",
    "kubernetes/controller-manager-crash": "controller-manager-failover",
    "kubernetes/quorum-loss": "api-quorum-loss",
    "kubernetes/quota-full": "api-nospace",
    "kubernetes/rebuild": "cluster-rebuild",
    "kubernetes/restore": "control-plane-restore",
    "kubernetes/scheduler-crash": "scheduler-failover",
    "kubernetes/server-crash": "server-lost",
    "managed/volume-node-partition": "volume-node-lost",
    "managed/worker-partition": "worker-lost",
    "managed/zone-partition": "zone-cut-off",
    "monitoring/alarm-delivery": "alarm-reaches-somebody",
    "monitoring/etcd-metrics": "metrics-after-crash",
    "network/all-workers-partition": "workers-cut-off",
    "network/control-plane-partition": "control-planes-apart",
    "network/leader-partition": "network-partition",
    "nodes/container-crash": "container-kill",
    "nodes/node-freeze": "node-lost",
    "nodes/power-loss": "worker-poweroff",
    "nodes/volume-node-loss": "node-lost-with-volumes",
    "nodes/zone-loss": "zone-lost",
    "static-pods/apiserver-crash": "apiserver-crashed",
    "static-pods/apiserver-freeze": "apiserver-frozen",
    "static-pods/apiserver-stop": "apiserver-stopped",
    "static-pods/etcd-leader-crash": "etcd-leader-crashed",
    "static-pods/etcd-leader-freeze": "etcd-leader-frozen",
    "static-pods/etcd-leader-stop": "etcd-leader-stopped",
    "static-pods/quorum-loss": "etcd-quorum-lost",
    "workloads/dns-outage": "coredns-outage",
    "workloads/node-loss": "node-offline",
    "workloads/pod-loss": "pod-kill",
  }),
);

/** Playbooks whose copies the docs show directly in playbooks/. */
const FLAT_COPY =
  /^(?:(?:data|databases|dependencies|disks|maintenance|outages|runbooks|sites)\/|application\/(?:pod-crash|rolling-restart|worker-)|network\/network-service-restart|nodes\/(?:cold-start|kubelet-stop|node-command|node-reboot))/;

/** Turns AREA/NAME into its metadata.name, and leaves a metadata.name alone. */
export function storedName(name: string): string {
  return STORED_NAMES.get(name) ?? name.replace(/.*\//, "");
}

/** Where `init --from` writes. A copy that keeps its area overrides the shipped playbook. */
export function copyPath(name: string): string {
  return `playbooks/${FLAT_COPY.test(name) ? storedName(name) : name}.yaml`;
}

/** Turns the key AREA/NAME.parameter of --set into one with the stored name. */
export function storedKey(key: string): string {
  return key.replace(/^[^.]+(?=\.)/, storedName);
}

/** The name in a shipped playbook's file. Null for the user's own playbook. */
export function shippedName(file: string): string | null {
  return file.startsWith(SHIPPED_PREFIX)
    ? file.slice(SHIPPED_PREFIX.length).replace(/\.yaml$/, "")
    : null;
}

/** AREA/NAME for a shipped playbook, and the stored name for the user's own. */
export function displayName({
  name,
  file,
}: {
  readonly name: string;
  readonly file: string;
}): string {
  return shippedName(file) ?? name;
}
