// What a playbook promises, as a run records it.

import type { RecoveryKind } from "./fields.ts";
import type { AlarmStage } from "./records/alarm.ts";

/** Promises that are judged by counting requests. Shares lie between 0 and 1, a percentile between 0 and 100. */
export type RequestPromise =
  | { readonly kind: "availability"; readonly atLeast: number }
  | { readonly kind: "failed-requests"; readonly limit: number }
  | { readonly kind: "failed-share"; readonly atMost: number }
  | { readonly kind: "latency"; readonly limitMs: number; readonly percentile: number };

export function countsRequests(promise: ObjectiveSpec["promise"]): promise is RequestPromise {
  return ["availability", "failed-requests", "failed-share", "latency"].includes(promise.kind);
}

export interface ObjectiveSpec {
  readonly id: string;
  /** What is promised. Milliseconds; writes; a share between 0 and 1. */
  readonly promise:
    | { readonly kind: "rto"; readonly limitMs: number; readonly of: RecoveryKind }
    | { readonly kind: "rpo-writes"; readonly limit: number }
    | { readonly kind: "rpo-time"; readonly limitMs: number }
    | RequestPromise
    /** The alarm `alert` gets as far as `of` within this time of the fault. */
    | { readonly kind: "detection"; readonly limitMs: number; readonly of: AlarmStage; readonly alert: string };
  /** Probe ids it looks at; empty: every probe that stands for clients (etcd-write first). */
  readonly probes: readonly string[];
  /** Name of the step it binds to; null: the first fault of the run. */
  readonly step: string | null;
  readonly source: string | null;
  /** Left out of the verdict when its probes were skipped. */
  readonly optional?: true;
}
