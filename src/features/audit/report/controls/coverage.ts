// Finds what was never drilled, which passing results alone would hide.

import type { Drill } from "../../../../core/drill.ts";
import type { ClusterPart } from "../../../../core/operations/define.ts";
import { type Message, messageText, say } from "../../../../text/say.ts";
import type { RunSummary } from "../history/summary.ts";

const THRESHOLD_TEXT = {
  "rto:serviceRestored": say`time until service restored`,
  "rto:dataVerified": say`time until data checked`,
  "rto:redundancyRestored": say`time until redundancy restored`,
  "rto:normalRestored": say`time until normal restored`,
  "rpo-writes": say`acknowledged writes lost`,
  "rpo-time": say`time span of lost writes`,
  "detection:pending": say`time until an alerting rule detected the outage`,
  "detection:firing": say`time until the alarm fired`,
  "detection:received": say`time until the alarm was delivered`,
  "detection:acknowledged": say`time until the alarm was acknowledged`,
  availability: say`share of requests answered`,
  "failed-requests": say`failed requests`,
  "failed-share": say`share of requests that failed`,
  latency: say`latency`,
  replicas: say`ready replicas`,
};

const COMPONENT_TEXT: Readonly<Record<ClusterPart, Message>> = {
  "etcd-member": say`etcd members' processes`,
  "etcd-network": say`the network between etcd members`,
  "etcd-data": say`etcd's data on disk`,
  "etcd-membership": say`etcd's member list`,
  "etcd-leadership": say`etcd's leadership`,
  "etcd-storage": say`etcd's storage: quota, history, fragmentation`,
  backup: say`snapshots and restoring from them`,
  apiserver: say`API servers`,
  "controller-manager": say`controller managers`,
  scheduler: say`schedulers`,
  kubelet: say`kubelets`,
  machine: say`nodes' machines`,
  "node-network": say`the network between nodes`,
  container: say`containers on their node`,
  pods: say`pods and workloads`,
  nodes: say`node scheduling: cordon and drain`,
  certificates: say`certificates`,
  upgrade: say`Kubernetes upgrades`,
};

/** The registry's description of an available drill. */
export type KnownDrill = Pick<Drill, "id" | "title"> &
  Partial<Pick<Drill, "scenario" | "restoresBackup">>;

export interface CoverageRow {
  readonly id: string;
  /** English, as index.json has it. */
  readonly title: string;
  /** Runs that executed it with a confirmed effect, or in which it failed. */
  readonly runs: number;
  /** Start of the last such run, ISO time. */
  readonly last: string | null;
  /** Runs that executed it without a confirmed effect. */
  readonly unproved: number;
}

export interface Coverage {
  readonly drills: readonly CoverageRow[];
  readonly components: readonly CoverageRow[];
  /** Kinds of objectives, and whether any run measured one. */
  readonly objectives: readonly CoverageRow[];
  /** Objectives that a playbook sets but none of its runs ever measured. */
  readonly neverMeasured: readonly { readonly playbook: string; readonly objective: string }[];
}

/**
 * Coverage over all runs, regardless of outcome. A drill that missed its objectives still counts.
 */
export function computeCoverage(
  runs: readonly RunSummary[],
  drills: readonly KnownDrill[],
): Coverage {
  const byDrill = new Counter();
  const byComponent = new Counter();
  const byThreshold = new Counter();
  const measuredByObjective = new Map<string, boolean>();
  for (const run of runs) {
    for (const { drill, proved, failed } of run.drills) byDrill.add(drill, run, proved || failed);
    for (const component of run.components) byComponent.add(component, run, true);
    for (const { id, kind, of, value, isReplicas } of run.objectives) {
      const thresholdKind = of === null ? kind : `${kind}:${of}`;
      byThreshold.add(isReplicas === true ? "replicas" : thresholdKind, run, value !== null);
      const key = JSON.stringify([run.playbook.name, id]);
      measuredByObjective.set(key, measuredByObjective.get(key) === true || value !== null);
    }
  }
  return {
    drills: drills.map(({ id, title }) => byDrill.row(id, title)),
    components: Object.entries(COMPONENT_TEXT).map(([id, title]) =>
      byComponent.row(id, messageText(title)),
    ),
    objectives: Object.entries(THRESHOLD_TEXT).map(([id, title]) =>
      byThreshold.row(id, messageText(title)),
    ),
    neverMeasured: [...measuredByObjective]
      .filter(([, measured]) => !measured)
      .map(([key]) => {
        const [playbook, objective] = JSON.parse(key) as [string, string];
        return { playbook, objective };
      }),
  };
}

/** Counts distinct runs per ID. */
class Counter {
  readonly #proved = new Map<string, Set<string>>();
  readonly #tried = new Map<string, Set<string>>();
  readonly #last = new Map<string, string>();

  add(id: string, run: RunSummary, proved: boolean): void {
    const runs = proved ? this.#proved : this.#tried;
    const known = runs.get(id) ?? new Set();
    runs.set(id, known.add(run.run));
    if (proved && run.startedAt > (this.#last.get(id) ?? "")) this.#last.set(id, run.startedAt);
  }

  row(id: string, title: string): CoverageRow {
    const proved = this.#proved.get(id) ?? new Set();
    const unproved = [...(this.#tried.get(id) ?? [])].filter((run) => !proved.has(run)).length;
    return { id, title, runs: proved.size, last: this.#last.get(id) ?? null, unproved };
  }
}
