// The names under which shipped playbooks were released. A playbook that moves keeps its
// metadata.name, the stored name, which is what history, findings and metrics go by. It must not move
// into a released folder, whose files a user's shell may list for `run`.
import { SHIPPED_PREFIX } from "../util/files/package-files.ts";

/**
 * Each playbook's former names by its current one, the latest first. The folder kind/ was split up
 * before 0.4.
 */
export const FORMER_NAMES: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    "custom/command": ["command"],
    "custom/manual": ["manual"],
    "etcd/backup-rehearsal": ["backup-rehearsal"],
    "etcd/compact": ["etcd-compact"],
    "etcd/defrag": ["etcd-defrag"],
    "etcd/demo": ["demo"],
    "etcd/follower-crash": ["etcd-member-crash"],
    "etcd/force-new-cluster": ["etcd-force-new-cluster"],
    "etcd/leader-crash": ["leader-crash"],
    "etcd/leader-freeze": ["etcd-member-pause"],
    "etcd/leader-move": ["etcd-leader-move"],
    "etcd/leader-partition": ["etcd-partition"],
    "etcd/leader-stop": ["etcd-member-stop"],
    "etcd/majority-stop": ["quorum-lost-and-back"],
    "etcd/member-corruption": ["etcd-corrupt-member"],
    "etcd/member-loss": ["etcd-member-replace"],
    "etcd/quorum-loss": ["etcd-quorum-loss"],
    "etcd/quota-full": ["etcd-nospace"],
    "etcd/slow-network": ["etcd-delay"],
    "etcd/snapshot": ["etcd-snapshot"],
    "etcd/snapshot-restore": ["etcd-snapshot-restore"],
    "etcd/total-loss": ["total-loss-restore"],
    "kubernetes/api-outage": ["apiserver-all-lost"],
    "kubernetes/api-overload": ["api-overload"],
    "kubernetes/apiserver-crash": ["apiserver-kill"],
    "kubernetes/apiserver-freeze": ["apiserver-pause"],
    "kubernetes/control-plane-node-loss": [
      "control-plane/control-plane-node-lost",
      "kind/control-plane-node-lost",
    ],
    "kubernetes/controller-manager-crash": ["controller-manager-failover"],
    "kubernetes/quorum-loss": ["api-quorum-loss"],
    "kubernetes/quota-full": ["api-nospace"],
    "kubernetes/rebuild": ["cluster-rebuild"],
    "kubernetes/restore": ["control-plane-restore"],
    "kubernetes/scheduler-crash": ["scheduler-failover"],
    "kubernetes/server-crash": ["server-lost"],
    "maintenance/backup-and-certificates": ["kind/backup-and-certificates"],
    "maintenance/certificate-renewal": ["kind/certificate-renewal"],
    "maintenance/upgrade-rehearsal": ["kind/upgrade-rehearsal"],
    "managed/volume-node-partition": ["managed/volume-node-lost"],
    "managed/worker-partition": ["managed/worker-lost"],
    "managed/zone-partition": ["managed/zone-cut-off"],
    "monitoring/alarm-delivery": ["alarm-reaches-somebody"],
    "monitoring/etcd-metrics": ["metrics-after-crash"],
    "network/all-workers-partition": ["network/workers-cut-off", "kind/workers-cut-off"],
    "network/control-plane-partition": [
      "network/control-planes-apart",
      "kind/control-planes-apart",
    ],
    "network/leader-partition": ["network/network-partition", "kind/network-partition"],
    "network/network-service-restart": ["kind/network-service-restart"],
    "nodes/cold-start": ["kind/cold-start"],
    "nodes/container-crash": ["nodes/container-kill", "kind/container-kill"],
    "nodes/kubelet-stop": ["kind/kubelet-stop"],
    "nodes/node-command": ["kind/node-command"],
    "nodes/node-freeze": ["nodes/node-lost", "kind/node-lost"],
    "nodes/node-reboot": ["kind/node-reboot"],
    "nodes/power-loss": ["nodes/worker-poweroff", "kind/worker-poweroff"],
    "nodes/volume-node-loss": ["nodes/node-lost-with-volumes", "kind/node-lost-with-volumes"],
    "nodes/zone-loss": ["nodes/zone-lost", "kind/zone-lost"],
    "static-pods/apiserver-crash": ["control-plane/apiserver-crashed", "kind/apiserver-crashed"],
    "static-pods/apiserver-freeze": ["control-plane/apiserver-frozen", "kind/apiserver-frozen"],
    "static-pods/apiserver-stop": ["control-plane/apiserver-stopped", "kind/apiserver-stopped"],
    "static-pods/etcd-leader-crash": [
      "control-plane/etcd-leader-crashed",
      "kind/etcd-leader-crashed",
    ],
    "static-pods/etcd-leader-freeze": [
      "control-plane/etcd-leader-frozen",
      "kind/etcd-leader-frozen",
    ],
    "static-pods/etcd-leader-stop": [
      "control-plane/etcd-leader-stopped",
      "kind/etcd-leader-stopped",
    ],
    "static-pods/quorum-loss": ["control-plane/etcd-quorum-lost", "kind/etcd-quorum-lost"],
    "workloads/dns-outage": ["coredns-outage"],
    "workloads/node-drain": ["node-drain"],
    "workloads/node-loss": ["node-offline"],
    "workloads/pod-loss": ["pod-kill"],
  }),
);

/** Playbooks that were first shipped after 0.5. */
const ADDED_NAMES: ReadonlySet<string> = new Set([
  "application/rollback",
  "application/store-crash",
  "application/upgrade",
  "custom/change",
  "own-cluster/deploy",
  "own-cluster/pod-eviction",
  "own-cluster/replica-crash",
]);

/** Turns kind/node-lost into nodes/node-freeze, and leaves other names alone. */
export function currentName(name: string): string {
  return [...FORMER_NAMES].find(([, former]) => former.includes(name))?.[0] ?? name;
}

/** The name that a playbook had in 0.4 and 0.5. */
export function releasedName(name: string): string {
  return FORMER_NAMES.get(name)?.find((former) => !former.startsWith("kind/")) ?? name;
}

/** Turns AREA/NAME into its metadata.name, and leaves a metadata.name alone. */
export function storedName(name: string): string {
  return releasedName(name).replace(/.*\//, "");
}

/** Where `init --from` writes: a copy overrides its name, but names up to 0.5 lose their area. */
export function copyPath(name: string): string {
  const isNew = ADDED_NAMES.has(name) || releasedName(name) !== name;
  return `playbooks/${isNew ? name : name.replace(/.*\//, "")}.yaml`;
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

/** AREA/NAME for a shipped playbook. A copy, and a run from before a move, keep the stored name. */
export function displayName({
  name,
  file,
}: {
  readonly name: string;
  readonly file: string;
}): string {
  const shipped = shippedName(file);
  return shipped !== null && shipped === currentName(shipped) ? shipped : name;
}
