// A playbook's objectives, as a run records them.

import type { RecoveryKind } from "./fields.ts";
import type { AlarmStage } from "./records/alarm.ts";

/**
 * Objectives judged by counting requests. Shares are between 0 and 1, percentiles between 0 and
 * 100.
 */
export type RequestThreshold =
  | { readonly kind: "availability"; readonly atLeast: number }
  | { readonly kind: "failed-requests"; readonly limit: number }
  | { readonly kind: "failed-share"; readonly atMost: number }
  | { readonly kind: "latency"; readonly limitMs: number; readonly percentile: number };

export function countsRequests(threshold: ObjectiveSpec["promise"]): threshold is RequestThreshold {
  return ["availability", "failed-requests", "failed-share", "latency"].includes(threshold.kind);
}

export interface ObjectiveSpec {
  readonly id: string;
  /** The goal, in milliseconds, writes, or a share between 0 and 1. */
  readonly promise:
    | { readonly kind: "rto"; readonly limitMs: number; readonly of: RecoveryKind }
    | { readonly kind: "rpo-writes"; readonly limit: number }
    | { readonly kind: "rpo-time"; readonly limitMs: number }
    | RequestThreshold
    /** The alarm `alert` must reach stage `of` within this time after the fault. */
    | {
        readonly kind: "detection";
        readonly limitMs: number;
        readonly of: AlarmStage;
        readonly alert: string;
      };
  /**
   * Ids of the probes to use; empty means every probe that represents clients (etcd-write first).
   */
  readonly probes: readonly string[];
  /** Name of the step that it applies to; null means every fault. */
  readonly step: string | null;
  readonly source: string | null;
  /** Left out of the verdict when its probes were skipped. */
  readonly optional?: true;
  /** This and the following come from a suite's `spec.workloads`, when the run is judged. */
  readonly workload?: string;
  /** Times, in ms since the run's start, in which requests may fail because something else is down. */
  readonly except?: readonly { readonly fromMs: number; readonly toMs: number }[];
  /** Known failures. A miss within one's bound doesn't fail the run. */
  readonly accept?: readonly {
    readonly bound: ObjectiveSpec["promise"] | "until-undo";
    readonly reason: string;
  }[];
}

export type ServiceRto = ObjectiveSpec & {
  readonly promise: { readonly kind: "rto"; readonly limitMs: number };
};

export function isServiceRto(spec: ObjectiveSpec): spec is ServiceRto {
  return spec.promise.kind === "rto" && spec.promise.of === "serviceRestored";
}
