// The probes and checks that Firedrill supplies, written as an author would write them.
import type { Drill } from "../../core/drill.ts";
import type { Expectation } from "../../core/playbook.ts";

export type Raw = Readonly<Record<string, unknown>>;

/**
 * The standard probes, by id. Naming one in an objective, a stop condition or `accept` is enough to
 * get it.
 */
export const STANDARD_PROBES: Readonly<Record<string, Raw>> = {
  "etcd-write": { type: "etcd-write", every: "20ms", deadline: "1s" },
  "etcd-read": { type: "etcd-read", every: "50ms", deadline: "1s" },
  "api-read": { type: "api-read", every: "200ms", deadline: "2s" },
  "api-write": { type: "api-write", every: "250ms", deadline: "5s" },
  "api-connect": { type: "api-read", connection: "new", every: "500ms", deadline: "3s" },
  watch: { type: "watch-delivery", every: "500ms", deadline: "2s" },
  scheduling: { type: "pod-schedulable", every: "1s", deadline: "3s" },
  reconcile: { type: "controller-reconcile", every: "500ms", deadline: "2s" },
  // DaemonSets and StatefulSets wait for their node.
  workloads: { type: "workload-ready", kind: "deployments", every: "1s", deadline: "3s" },
  customers: { type: "service", every: "200ms", deadline: "2s" },
};

export const API_PROBES = ["api-read", "api-write", "api-connect"] as const;

function check(assertion: string, withinS: number, params: Raw = {}): Expectation {
  return { assertion, params, withinMs: 1000 * withinS };
}

/**
 * Lists the checks that suit these drills. etcd drills leave nodes and workloads alone, so they
 * needn't wait for those to settle.
 */
export function standardChecks(
  drills: readonly Drill[],
  hasRunbook: boolean,
): readonly Expectation[] {
  const hitsEtcd = drills.some(({ needs }) => needs.includes("etcd"));
  // A change may add nodes or workloads that never become ready.
  const hitsKubernetes = drills.some(({ needs, runsOnce }) => needs.includes("kube") || runsOnce);
  return [
    check("etcd-healthy", 30),
    ...(hitsEtcd ? [check("etcd-members", 30, { healthy: "all" })] : []),
    // A runbook checks the steady state every second, which is too often to hash all data.
    ...(hitsEtcd && !hasRunbook ? [check("etcd-consistent", 30)] : []),
    check("api-ready", 60),
    ...(hitsKubernetes
      ? [
          check("lease-held", 60),
          check("nodes-ready", 120, { asBefore: true }),
          check("workloads-available", 120, { asBefore: true }),
        ]
      : []),
  ];
}

export const KEYS_KEPT: Expectation = check("keys-kept", 30);
