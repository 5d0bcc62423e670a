// Shipped playbooks that drill the same failure share one name, and the parameter `variant` picks
// among them. Each variant is a file with its own limits and metadata.name, so a run of one never
// counts for another.

export const VARIANT = "variant";

/** The first variant is the default. */
export const VARIANTS: ReadonlyMap<string, ReadonlyMap<string, string>> = new Map(
  Object.entries({
    "apiserver-lost": {
      killed: "kubernetes/apiserver-crash",
      frozen: "kubernetes/apiserver-freeze",
      "pod-crashed": "static-pods/apiserver-crash",
      "pod-frozen": "static-pods/apiserver-freeze",
      "pod-stopped": "static-pods/apiserver-stop",
    },
    "etcd-leader-lost": {
      crashed: "etcd/leader-crash",
      frozen: "etcd/leader-freeze",
      stopped: "etcd/leader-stop",
      "pod-crashed": "static-pods/etcd-leader-crash",
      "pod-frozen": "static-pods/etcd-leader-freeze",
      "pod-stopped": "static-pods/etcd-leader-stop",
    },
    "quorum-lost": {
      crashed: "etcd/quorum-loss",
      stopped: "etcd/majority-stop",
      "api-clients": "kubernetes/quorum-loss",
      "pod-crashed": "static-pods/quorum-loss",
    },
    "node-down": {
      silent: "workloads/node-loss",
      "cut-off": "managed/worker-partition",
      frozen: "nodes/node-freeze",
      "powered-off": "nodes/power-loss",
    },
    "zone-down": { "powered-off": "nodes/zone-loss", "cut-off": "managed/zone-partition" },
    "database-failover": {
      "cloudnative-pg": "databases/cloudnative-pg",
      patroni: "databases/patroni",
      percona: "databases/percona",
    },
    "dependency-lost": {
      database: "dependencies/database-outage",
      registry: "dependencies/registry-outage",
      login: "dependencies/login-outage",
      metadata: "dependencies/metadata-outage",
      dns: "dependencies/upstream-dns-outage",
    },
  }).map(([name, variants]) => [name, new Map(Object.entries(variants))]),
);

/** The shipped file that a name stands for when no variant is set, without its extension. */
export function defaultFile(name: string): string {
  const [first] = VARIANTS.get(name)?.values() ?? [];
  return first ?? name;
}
