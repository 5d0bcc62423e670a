import { withoutDefaults } from "./without-defaults.ts";

// Every drill that can run on a cluster of machines, with its test parameters.

/**
 * Drills run in groups, so a run's overhead is paid once per group. "workers" needs no access to
 * etcd.
 */
export const TOURS = ["etcd", "nodes", "workers"] as const;

/** An observable trace that a fault leaves on a machine. */
export type Mark = "manifest" | "paused process" | "rule" | "stopped kubelet";

export interface DrillCase {
  readonly tour: (typeof TOURS)[number];
  readonly drill: string;
  /** Distinguishes several cases of the same drill. */
  readonly how: string;
  /** Parameters, as YAML in braces. */
  readonly with: string;
  /** Steps that must precede it in a method. */
  readonly before?: string;
  /** The trace it leaves. The marked cases are also injected all at once. */
  readonly mark?: Mark;
  /**
   * Undo timer deadline, for faults that take over ten seconds to inject or to find. The timer must
   * not fire before a sweep has seen the fault.
   */
  readonly deadline?: string;
  /** Has no undo, so no undo timer and nothing to recover. */
  readonly leavesNothing?: boolean;
}

const FLAG_FILE =
  "argv: [touch, /run/drill], undo: [rm, -f, /run/drill], effect: { argv: [test, -e, /run/drill] }";
const SNAPSHOT = "    - { name: backup, drill: etcd-snapshot }\n";
/** A sweep waits for a silent API before it looks at the machines, and then takes 25 s. */
const API_DOWN = { deadline: "60s" } as const;

export const DRILL_CASES: readonly DrillCase[] = [
  {
    tour: "etcd",
    drill: "etcd-member-stop",
    how: "a follower",
    with: "member: follower",
    deadline: "40s",
  },
  {
    tour: "etcd",
    drill: "etcd-member-crash",
    how: "the leader",
    with: "member: leader",
    mark: "manifest",
  },
  { tour: "etcd", drill: "etcd-member-pause", how: "the leader", with: "member: leader" },
  { tour: "etcd", drill: "etcd-leader-move", how: "", with: "", leavesNothing: true },
  { tour: "etcd", drill: "etcd-partition", how: "the leader", with: "isolate: leader" },
  {
    tour: "etcd",
    drill: "etcd-partition",
    how: "the leader from one follower",
    with: "isolate: leader, from: follower",
  },
  {
    tour: "etcd",
    drill: "etcd-partition",
    how: "a follower that cannot hear the leader",
    with: "isolate: follower, from: leader, direction: outgoing",
  },
  {
    tour: "etcd",
    drill: "etcd-delay",
    how: "the leader's links",
    with: "between: leader, delay: 60ms, jitter: 10ms",
  },
  {
    tour: "etcd",
    drill: "disk-slow",
    how: "a follower",
    with: "member: follower",
    deadline: "120s",
  },
  { tour: "etcd", drill: "etcd-quorum-loss", how: "", with: "", ...API_DOWN },
  { tour: "etcd", drill: "etcd-snapshot", how: "", with: "" },
  { tour: "etcd", drill: "etcd-defrag", how: "", with: "", leavesNothing: true },
  { tour: "etcd", drill: "etcd-compact", how: "", with: "", leavesNothing: true },
  {
    tour: "etcd",
    drill: "etcd-corrupt-member",
    how: "a follower",
    with: "member: follower",
    deadline: "50s",
  },
  { tour: "etcd", drill: "etcd-member-replace", how: "a follower", with: "member: follower" },
  { tour: "etcd", drill: "etcd-nospace", how: "by the cluster's own quota", with: "" },
  {
    tour: "etcd",
    drill: "etcd-nospace",
    how: "by a quota for the drill",
    with: "quota: 24MiB",
    deadline: "120s",
  },
  { tour: "nodes", drill: "node-offline", how: "frozen", with: "node: one, how: freeze" },
  { tour: "nodes", drill: "node-offline", how: "powered off", with: "node: one, how: poweroff" },
  { tour: "nodes", drill: "node-offline", how: "cut off", with: "node: one, how: cut" },
  { tour: "nodes", drill: "network-service-restart", how: "its routes", with: "how: routes" },
  {
    tour: "nodes",
    drill: "node-offline",
    how: "a zone powered off",
    with: "selector: topology.kubernetes.io/zone=b, how: poweroff",
    deadline: "90s",
  },
  { tour: "nodes", drill: "node-reboot", how: "a worker", with: "node: one", leavesNothing: true },
  { tour: "nodes", drill: "certificate-expiry", how: "", with: "", deadline: "240s" },
  { tour: "nodes", drill: "certificate-renewal", how: "", with: "", deadline: "120s" },
  {
    tour: "nodes",
    drill: "etcd-snapshot-restore",
    how: "under the control plane",
    with: "from: backup",
    before: SNAPSHOT,
    ...API_DOWN,
  },
  {
    tour: "nodes",
    drill: "namespace-delete",
    how: "from a snapshot",
    with: "namespace: demo, from: objects",
    before: "    - { name: objects, drill: etcd-snapshot }\n",
    deadline: "120s",
  },
  { tour: "nodes", drill: "cold-start", how: "", with: "within: 5m", deadline: "300s" },
  {
    tour: "nodes",
    drill: "node-label-remove",
    how: "of control planes",
    with: "label: node-role.kubernetes.io/control-plane",
  },
  { tour: "nodes", drill: "etcd-force-new-cluster", how: "", with: "", ...API_DOWN },
  { tour: "nodes", drill: "server-lost", how: "", with: "", deadline: "40s" },
  { tour: "nodes", drill: "apiserver-kill", how: "one", with: "server: one" },
  { tour: "nodes", drill: "apiserver-kill", how: "all", with: "server: all", ...API_DOWN },
  {
    tour: "nodes",
    drill: "apiserver-pause",
    how: "one",
    with: "server: one",
    mark: "paused process",
    ...API_DOWN,
  },
  { tour: "nodes", drill: "controller-manager-failover", how: "", with: "" },
  { tour: "nodes", drill: "scheduler-failover", how: "", with: "" },
  {
    tour: "nodes",
    drill: "pod-kill",
    how: "one",
    with: "namespace: demo, selector: app=web",
    leavesNothing: true,
  },
  {
    tour: "nodes",
    drill: "container-kill",
    how: "a pod's",
    with: "namespace: demo, selector: app=web",
    leavesNothing: true,
  },
  { tour: "nodes", drill: "coredns-outage", how: "", with: "" },
  { tour: "nodes", drill: "webhook-outage", how: "a webhook of its own", with: "" },
  { tour: "nodes", drill: "node-command", how: "a worker", with: FLAG_FILE },
  { tour: "nodes", drill: "node-drain", how: "a worker", with: "node: one", deadline: "60s" },
  {
    tour: "nodes",
    drill: "kubelet-stop",
    how: "a worker",
    with: "node: one",
    mark: "stopped kubelet",
  },
  {
    tour: "nodes",
    drill: "network-partition",
    how: "a worker",
    with: "isolate: one-worker",
    mark: "rule",
  },
  {
    tour: "nodes",
    drill: "network-partition",
    how: "two control planes",
    with: "isolate: etcd-leader, from: one-control-plane",
  },
  {
    tour: "nodes",
    drill: "network-partition",
    how: "a kubelet that nobody can dial",
    with: "isolate: one-worker, ports: [10250], direction: incoming",
  },
];

export const K3S_CASES: readonly DrillCase[] = [
  { tour: "nodes", drill: "server-lost", how: "", with: "", mark: "manifest" },
  {
    tour: "nodes",
    drill: "disk-slow",
    how: "a follower",
    with: "member: follower",
    deadline: "120s",
  },
  { tour: "nodes", drill: "etcd-member-pause", how: "a follower", with: "member: follower" },
  { tour: "nodes", drill: "etcd-partition", how: "a follower", with: "isolate: follower" },
  {
    tour: "nodes",
    drill: "container-kill",
    how: "",
    with: "namespace: demo, selector: app=web",
    leavesNothing: true,
  },
  { tour: "nodes", drill: "certificate-renewal", how: "", with: "" },
];

const ON_WORKERS = { tour: "workers", deadline: "45s" } as const;
export const POD_CASES: readonly DrillCase[] = [
  {
    ...ON_WORKERS,
    drill: "container-kill",
    how: "",
    with: "namespace: demo, selector: app=web",
    leavesNothing: true,
  },
  { ...ON_WORKERS, drill: "node-command", how: "", with: FLAG_FILE },
  { ...ON_WORKERS, drill: "network-service-restart", how: "", with: "how: routes" },
  {
    ...ON_WORKERS,
    drill: "network-partition",
    how: "all workers",
    with: "isolate: workers",
    mark: "rule",
  },
  { ...ON_WORKERS, drill: "kubelet-stop", how: "", with: "node: one", mark: "stopped kubelet" },
  { ...ON_WORKERS, drill: "node-offline", how: "cut off", with: "node: one, how: cut" },
  { ...ON_WORKERS, drill: "node-reboot", how: "", with: "node: one", leavesNothing: true },
];

/** Drills that the test clusters cannot run, with the reason. */
export const NOT_HERE: Readonly<Record<string, string>> = {
  "api-overload": "takes the CPUs that everything else is measured on; has tests on a local target",
  "cluster-rebuild": "makes its own nodes: test/rebuild",
  "backup-rehearsal": "boots a backup where no cluster is",
  change: "runs on the runner's machine, and has no undo: test/e2e",
  command: "runs on the runner's machine, whatever the target",
  "dependency-outage": "needs a server beside the cluster; has a test of its own",
  "site-fence": "needs two clusters: test/sites",
  "site-outage": "needs two clusters: test/sites",
  "site-switch": "needs two clusters: test/sites",
  "disk-full": "needs a disk of its own: test/disks",
  "disk-stall": "needs a disk of its own: test/disks",
  "etcd-cluster-damage": "is tested with the runbooks that repair it",
  "etcd-member-damage": "is tested with the runbook that repairs it",
  manual: "needs a person",
  "node-lost-with-volumes": "needs volumes that another node can attach; has a test of its own",
  "pod-eviction": "needs a Service: test/kind/own-cluster.test.ts",
  "primary-lost": "needs a database; has a test of its own",
  "release-change": "needs two releases on kind: test/kind",
  "rolling-restart": "needs a Service: test/kind/application.test.ts",
  "cnpg-restore": "needs CloudNativePG; has a test of its own",
  "database-restore": "needs a database's backup; has a test of its own",
  "gitops-rebuild": "needs Argo CD or Flux; has a test of its own",
  "velero-restore": "needs Velero; has a test of its own",
  "upgrade-rehearsal": "needs an older cluster; has a test of its own",
};

/** Its step's name in a tour. */
export function caseTitle({ drill, how }: DrillCase): string {
  return `${drill} ${how}`.trim();
}

const GUARDS =
  "  guards: { allowQuorumLoss: true, allowDataLoss: true, allowApiOutage: true, maxUnavailableMembers: 3, maxDuration: 1h }\n";

/** A playbook without objectives around a method. */
export function playbookYaml(
  name: string,
  method: string,
  after = "recoveredFor: 2s, soak: 1s",
  more = "",
): string {
  return withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: ${name} }
spec:
  requires: { kubernetes: { apiServers: ">=1" } }
  baseline: 1s
${GUARDS}${more}  after: { ${after} }
  method:
${method}`);
}

/** One drill as a step called "fault". `fields` are extra step fields, such as "hold: 1s". */
function faultYaml(each: DrillCase, fields: string): string {
  return `${each.before ?? ""}    - { name: fault, drill: ${each.drill}, with: { ${each.with} }, ${fields} }\n`;
}

/**
 * A method with several simultaneous faults, each in its place; a single fault keeps its case's
 * parameters. `fieldsOf` gives a step's extra fields from the number of steps after it.
 */
export function methodYaml(
  cases: readonly DrillCase[],
  places: Readonly<Record<Mark, string>>,
  fieldsOf: (later: number) => string,
): string {
  const [only] = cases;
  if (cases.length === 1 && only !== undefined) return faultYaml(only, fieldsOf(0));
  const marks = Object.keys(places) as readonly Mark[];
  const marked = marks.flatMap((mark) =>
    cases.filter((each) => each.mark === mark).map((each) => ({ mark, each })),
  );
  return marked
    .map(({ mark, each }, index) => {
      const fields = fieldsOf(marked.length - 1 - index);
      return `    - { name: "${mark}", drill: ${each.drill}, with: { ${places[mark]} }, ${fields} }\n`;
    })
    .join("");
}

const ETCD_HEALTHY = "        - etcd-healthy: {}\n          within: 5m\n";
/**
 * Includes workloads, because a node that just returned has no ready pod for the next drill to
 * pick.
 */
const KUBERNETES_HEALTHY = `        - api-ready: {}
          within: 5m
        - nodes-ready: {}
          within: 5m
        - workloads-available: { namespace: demo }
          within: 5m
`;

/**
 * One playbook that runs several drills in turn, undoing each and waiting for a healthy cluster
 * before the next.
 */
export function tourYaml(name: string, cases: readonly DrillCase[]): string {
  const steps = cases.map((each) => {
    const title = caseTitle(each);
    const undo =
      each.leavesNothing === true ? "" : `    - { name: "undo ${title}", undo: "${title}" }\n`;
    return `${each.before ?? ""}    - { name: "${title}", drill: ${each.drill}, with: { ${each.with} }, hold: 0s }\n${undo}    - name: "whole after ${title}"
      check:
${each.tour === "workers" ? "" : ETCD_HEALTHY}${each.tour === "etcd" ? "" : KUBERNETES_HEALTHY}`;
  });
  // Checked only at the end, because waiting for a renewal takes over a second. Each drill's undo
  // checks its own lease.
  const leases = `    - name: all is well\n      check:\n${KUBERNETES_HEALTHY}        - lease-held: {}\n          within: 5m\n`;
  // Snapshot restores lose writes, which makes a run inconclusive unless it has an RPO.
  const objectives = "  objectives: [{ id: since-the-snapshot, rpo: 10m, source: test }]\n";
  return playbookYaml(
    name,
    `${steps.join("")}${leases}`,
    "recoveredFor: 2s, recoverWithin: 3m, soak: 1s",
    cases.some(({ tour }) => tour === "workers") ? "" : objectives,
  );
}
