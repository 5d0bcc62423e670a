// The runs that test/ssh/runner-gone.test.ts abandons. Faults that don't hide each other share a
// run, with the slowest proof last.
import type { Op } from "../../src/core/operations/index.ts";
import { playbookYaml } from "./drill-cases.ts";

interface Fault {
  readonly drill: string;
  readonly with?: string;
  /**
   * Prefix of a `readState` line that the fault changes. Absent if the change may be over before it
   * can be read.
   */
  readonly changes?: string;
  /**
   * Seconds from arming its timer until the next one is armed or the runner is killed, on a busy
   * machine.
   */
  readonly takesS: number;
}

export interface AbandonedRun {
  readonly faults: readonly Fault[];
  /**
   * The runner dies after this operation of the last drill's recovery. Absent: as soon as the last
   * fault is in.
   */
  readonly after?: Op["op"];
  /** That is past the drill's point of no return. */
  readonly goesForward?: true;
  /** The test then runs `recover` before any timer fires. */
  readonly recovered?: true;
  /** The playbook's probes, in YAML. */
  readonly probes?: string;
  /** The plan must state that the nodes can't undo it. */
  readonly needsRunner?: true;
  /** Its undo restores a snapshot, which gives etcd a new id. */
  readonly restoresSnapshot?: true;
  /** A folder that the nodes must have. */
  readonly needsFolder?: string;
}

const DNS: Fault = { drill: "coredns-outage", changes: "replicas coredns", takesS: 15 };
const REPLACE: Fault = { drill: "etcd-member-replace", changes: "data", takesS: 10 };
const FORCE: Fault = {
  drill: "etcd-force-new-cluster",
  with: "survivor: FIRST-MEMBER",
  changes: "data",
  takesS: 35,
};

export const SHORT_RUN: AbandonedRun = { faults: [{ ...DNS, takesS: 10 }] };

export const ABANDONED_RUNS: readonly AbandonedRun[] = [
  { faults: [{ drill: "etcd-nospace", with: "quota: 24MiB", changes: "keys /fill", takesS: 105 }] },
  {
    faults: [
      { drill: "etcd-member-crash", with: "member: follower", changes: "etcd runs", takesS: 15 },
      { drill: "apiserver-kill", with: "server: one", changes: "kube-apiserver runs", takesS: 15 },
      { drill: "node-offline", with: "how: pause", changes: "kubelet frozen", takesS: 5 },
    ],
  },
  {
    faults: [
      { drill: "etcd-partition", with: "isolate: follower", changes: "rules", takesS: 25 },
      {
        drill: "apiserver-pause",
        with: "server: one",
        changes: "kube-apiserver frozen",
        takesS: 15,
      },
      { drill: "kubelet-stop", changes: "kubelet runs", takesS: 5 },
    ],
  },
  {
    faults: [
      { drill: "scheduler-failover", changes: "kube-scheduler runs", takesS: 30 },
      { drill: "controller-manager-failover", changes: "kube-controller runs", takesS: 30 },
      { drill: "etcd-member-pause", with: "member: follower", changes: "etcd frozen", takesS: 15 },
      { drill: "network-partition", with: "isolate: one-worker", changes: "rules", takesS: 5 },
    ],
  },
  {
    faults: [
      { drill: "etcd-delay", with: "between: follower, delay: 60ms", changes: "rules", takesS: 25 },
      { drill: "etcd-quorum-loss", changes: "etcd runs", takesS: 10 },
    ],
  },
  {
    faults: [
      { drill: "etcd-member-stop", with: "member: follower", changes: "etcd runs", takesS: 35 },
      { drill: "network-service-restart", with: "how: routes", takesS: 5 },
    ],
  },
  { faults: [{ drill: "certificate-expiry", changes: "certificates", takesS: 45 }] },
  { faults: [{ drill: "certificate-renewal", changes: "certificates", takesS: 90 }] },
  {
    faults: [{ drill: "etcd-snapshot-restore", with: "from: backup", changes: "data", takesS: 25 }],
  },
  { faults: [{ drill: "etcd-corrupt-member", changes: "keys /corrupt", takesS: 35 }] },
  {
    faults: [{ drill: "disk-slow", with: "member: follower", changes: "disk limit", takesS: 100 }],
  },
  { faults: [REPLACE] },
  { faults: [{ ...REPLACE, changes: "members", takesS: 20 }], after: "etcd.memberRemove" },
  { faults: [FORCE] },
  {
    faults: [{ ...FORCE, changes: "members", takesS: 60 }],
    after: "etcd.memberAdd",
    goesForward: true,
  },
  {
    faults: [
      {
        drill: "namespace-delete",
        with: "namespace: demo, from: backup",
        changes: "replicas web",
        takesS: 90,
      },
    ],
    needsRunner: true,
  },
  {
    faults: [
      {
        drill: "command",
        with: "argv: [kubectl, label, nodes, --all, drill=yes], undo: [kubectl, label, nodes, --all, drill-]",
        changes: "labels",
        takesS: 60,
      },
      { drill: "node-offline", with: "how: poweroff", changes: "power", takesS: 60 },
    ],
    needsRunner: true,
  },
  {
    faults: [
      {
        drill: "node-lost-with-volumes",
        with: "node: ledger, fence: none",
        changes: "power",
        takesS: 60,
      },
    ],
    probes: 'volume: { type: volume-ledger, image: "busybox:1.35", every: 1s, deadline: 3s }',
    needsRunner: true,
  },
  { faults: [{ drill: "node-reboot", takesS: 90 }], needsRunner: true },
  {
    faults: [
      {
        drill: "upgrade-rehearsal",
        with: "version: v1.34.4, nodes: first, ignorePreflightErrors: [CreateJob]",
        changes: "certificates",
        takesS: 900,
      },
    ],
    after: "upgrade.node",
    needsRunner: true,
    restoresSnapshot: true,
    needsFolder: "/usr/local/lib/v1.34.4",
  },
  { faults: [{ drill: "cold-start", changes: "power", takesS: 120 }], needsRunner: true },
  {
    faults: [
      { drill: "api-overload", with: "clients: 8", changes: "ClusterRoleBinding", takesS: 30 },
    ],
  },
  {
    faults: [
      DNS,
      {
        drill: "node-label-remove",
        with: "label: node-role.kubernetes.io/control-plane",
        changes: "labels",
        takesS: 15,
      },
      { drill: "webhook-outage", changes: "ValidatingWebhookConfiguration", takesS: 10 },
    ],
  },
  {
    faults: [
      {
        drill: "node-command",
        with: "argv: [systemctl, stop, kubelet], undo: [systemctl, start, kubelet], effect: { argv: [systemctl, is-active, kubelet], exitCode: 3 }",
        changes: "kubelet runs",
        takesS: 10,
      },
    ],
  },
  { faults: [{ drill: "node-drain", changes: "cordons", takesS: 30 }] },
  {
    faults: [
      {
        drill: "dependency-outage",
        with: "address: DEPENDENCY, ports: [5432], node: workers",
        changes: "rules",
        takesS: 30,
      },
      { drill: "server-lost", changes: "etcd runs", takesS: 15 },
    ],
  },
];

const RESET: Fault = {
  drill: "etcd-snapshot-restore",
  with: "from: backup",
  changes: "data",
  takesS: 60,
};

export const ABANDONED_ON_K3S: readonly AbandonedRun[] = [
  // The first server has its own quorum on the restored data, and the other two would have one on
  // the old data.
  { faults: [RESET], after: "wait.answers", goesForward: true },
  { faults: [{ ...RESET, takesS: 400 }], after: "data.rejoin", goesForward: true, recovered: true },
  {
    faults: [
      { ...DNS, takesS: 30 },
      { drill: "server-lost", changes: "k3s-server runs", takesS: 15 },
    ],
  },
  { faults: [{ drill: "certificate-renewal", changes: "certificates", takesS: 75 }] },
];

/** Time for the test to observe the faults before the first timer fires. */
const OBSERVE_S = 15;

export function runTitle({ faults, after }: AbandonedRun): string {
  return `${faults.map(({ drill }) => drill).join(", ")}${after ? ` after ${after}` : ""}`;
}

/** Steps are named after their drills, and their deadlines end at about the same time. */
export function abandonedPlaybook(
  { faults, after, probes }: AbandonedRun,
  firstMember: string,
  dependency = "",
): string {
  const steps = faults.map(({ drill, with: params = "" }, index) => {
    const deadlineS = faults.slice(index).reduce((sum, { takesS }) => sum + takesS, OBSERVE_S);
    const holdS = index === faults.length - 1 && after === undefined ? OBSERVE_S : 0;
    const backup = params.includes("from: backup")
      ? "    - { name: backup, drill: etcd-snapshot }\n"
      : "";
    return `${backup}    - { name: ${drill}, drill: ${drill}, with: { ${params} }, deadline: ${deadlineS}s, hold: ${holdS}s }\n`;
  });
  return playbookYaml(
    "abandoned",
    steps.join("").replace("FIRST-MEMBER", firstMember).replace("DEPENDENCY", dependency),
    undefined,
    probes === undefined ? "" : `  probes: { ${probes} }\n`,
  );
}
