// run.json, computed from a journal. Every report is derived from it and adds no facts.

import type { Advised } from "../../text/advised.ts";
import type { Text } from "../../text/say.ts";
import type { DataLedgerCheck } from "../data/data-ledger.ts";
import type { FaultGoal } from "../fault-goal.ts";
import type { RecoveryKind } from "../fields.ts";
import type { SettledHarm } from "../harm.ts";
import type { ObjectiveSpec } from "../objective.ts";
import type { Outcome, Verdict } from "../outcome.ts";
import type { Plan } from "../plan.ts";
import type { Margin } from "../rise.ts";
import type { Residue, TargetFacts } from "../target/target.ts";
import type { AlarmSeen } from "./alarm.ts";
import type { UsedApproval } from "./approval.ts";
import type { ProbePlaced } from "./customers.ts";
import type { Act, AssertionChecked, CheckedEffect, GuardChecked, SentinelCheck } from "./event.ts";
import type { FaultImpact } from "./fault-impact.ts";
import type { Finding, Remedy } from "./finding.ts";
import type { NotChecked } from "./not-checked.ts";
import type { PressureSummary } from "./pressure.ts";
import type { ProbeError } from "./probe-error.ts";
import type { Reach } from "./reach.ts";
import type { Remark } from "./remark.ts";
import type { RunStarted } from "./run-started.ts";

/** A measured duration. Objectives are judged on `highMs`. */
export interface Measured {
  readonly valueMs: number;
  readonly lowMs: number;
  readonly highMs: number;
  /** Half-width to print after ±. */
  readonly resolutionMs: number;
}

/**
 * The measured subject, if "service" would be misleading: pod status, the Kubernetes API, or some
 * of several probes.
 */
export type MeasuredSubject = "replicas" | "api" | "probes";

/**
 * The cause of a recovery: the system by itself, the team's runbook, or Firedrill's procedure or
 * undo.
 */
export type Recoverer = "system" | "runbook" | "procedure" | "undo";

export interface Recovery<Words = string> {
  /** Absent if nothing was interrupted, or it didn't recover. */
  readonly by?: Recoverer;
  readonly kind: RecoveryKind;
  readonly subject?: MeasuredSubject;
  /**
   * Time from the fault to the final recovery. Null if it didn't recover in time or wasn't
   * measured; `why` explains which.
   */
  readonly measured: Measured | null;
  /**
   * The longest interruption, which is what an objective limits. Absent if the only one began with
   * the fault.
   */
  readonly longest?: Measured;
  /** No outage was seen, so the value is an upper bound on one that could have been missed. */
  readonly neverLost: boolean;
  readonly why: Words;
  /**
   * The same moment measured from the start of the undo or recovery procedure; null if it came
   * earlier.
   */
  readonly sinceRepairMs: number | null;
}

export interface Gap {
  /**
   * Last success before the gap and first one after, in ms since run start; null if it never ended.
   */
  readonly fromMs: number;
  readonly toMs: number | null;
  readonly durationMs: number;
  /** Unsampled time within the gap. */
  readonly notSampledMs: number;
  readonly failedShots: number;
}

/** "late": the request stalled during an interruption and completed when it ended. */
export type StripState = "ok" | "late" | "failed" | "notSampled";
/** Run-length coded availability; ms since run start. */
export interface StripSegment {
  readonly fromMs: number;
  readonly toMs: number;
  readonly state: StripState;
}

export interface ProbeSummary {
  readonly probe: string;
  readonly type: string;
  /** Member name, "-" without endpoints, "any" for the row that is up when any endpoint is. */
  readonly endpoint: string;
  readonly everyMs: number;
  readonly deadlineMs: number;
  readonly shots: number;
  readonly ok: number;
  readonly failed: number;
  readonly notSampled: number;
  readonly failuresBy: Readonly<Record<string, number>>;
  readonly firstFailureMs: number | null;
  readonly lastFailureMs: number | null;
  readonly firstSuccessAfterMs: number | null;
  /** Its longest outage after a fault, timed as objectives are. Only if all of them ended. */
  readonly outageMs?: number;
  /** Longest time without a success. null without two successes. */
  readonly longestGap:
    | (Measured & {
        readonly fromMs: number;
        readonly toMs: number | null;
        readonly notSampledMs: number;
      })
    | null;
  /** Gaps with at least one failed sample, at most 100, longest first. */
  readonly gaps: readonly Gap[];
  /** Sum over gaps with failures. */
  readonly failedMs: number;
  /** ok / (ok + failed); null without either. */
  readonly availability: number | null;
  readonly latencyMs: { readonly p50: number; readonly p99: number; readonly max: number } | null;
  /** At most 2000 segments; neighbours are merged beyond that, failures never dropped. */
  readonly strip: readonly StripSegment[];
}

export interface RequestBucket {
  /** ms since run start. */
  readonly fromMs: number;
  readonly ok: number;
  readonly notSampled: number;
  readonly failuresBy: Readonly<Record<string, number>>;
}

/**
 * The period after one fault in which most requests failed, from the first failure to the last, in
 * ms since run start.
 */
export interface CustomerOutage<Words = string> {
  /** Id of the step. */
  readonly step: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly failed: number;
  readonly sampled: number;
  readonly failuresBy: Readonly<Record<string, number>>;
  /**
   * Time from the first failed request until pod status showed a missing replica. Null if it never
   * did; absent if unknown or if there was no delay.
   */
  readonly noticedAfterMs?: number | null;
  readonly summary: Words;
}

/**
 * Results of one application probe. Only `service` probes have a subject, a request and a
 * connection type.
 */
export interface CustomerView<Words = string>
  extends Partial<Pick<ProbePlaced, "subject" | "request" | "connection">> {
  readonly probe: string;
  readonly bucketMs: number;
  /** At most 120. */
  readonly buckets: readonly RequestBucket[];
  /** Its requests from the first fault on. Absent without a fault. */
  readonly sinceFault?: { readonly ok: number; readonly failed: number };
  readonly outages: readonly CustomerOutage<Words>[];
}

export interface StepResult<Words = string> {
  readonly id: string;
  readonly name: string;
  readonly kind: "drill" | "undo" | "hold" | "check" | "runbook";
  readonly drill: string | null;
  readonly victims: readonly string[];
  readonly goal?: FaultGoal;
  /** A change that stays. `faultAtMs` and `repairedAtMs` are then its start and its end. */
  readonly stays?: true;
  /** Impact on workloads; absent if it takes down no pods. */
  readonly reach?: Reach;
  readonly startedAtMs: number;
  readonly endedAtMs: number | null;
  /** Start of the fault injection. */
  readonly faultAtMs: number | null;
  readonly repairStartedAtMs: number | null;
  /** Time that it was undone or settled. */
  readonly repairedAtMs: number | null;
  /** Time that something else ended the fault, if that happened. */
  readonly endedEarlyAtMs?: number;
  /** The step expected that early end. */
  readonly healed?: true;
  /** `atMs` is the time of the check, in ms since run start. */
  readonly effect: (CheckedEffect & { readonly atMs?: number }) | null;
  readonly undo: { readonly verified: boolean; readonly because: Words } | null;
  readonly acts: readonly Act[];
  readonly recoveries: readonly Recovery<Words>[];
  readonly problem: Words | null;
}

/**
 * A span of consecutive observations of one holder with no fault between them, in ms since run
 * start.
 */
export interface LeaderSpan {
  readonly holder: string;
  /** Raft term, or transitions of the lease; null if not reported. */
  readonly term: number | null;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * History of a leader or lease holder. Between spans there was no holder, or it could not be read.
 */
export interface LeaderLine {
  /** "etcd", or the role that a lease is for. */
  readonly of: string;
  readonly spans: readonly LeaderSpan[];
}

export interface ObjectiveResult<Words = string> {
  readonly spec: ObjectiveSpec;
  readonly verdict: Verdict;
  /** The team's reason for living with this miss, which then has no part in the outcome. */
  readonly accepted?: string;
  /** e.g. "RTO ≤ 5 s". */
  readonly promise: Words;
  /** e.g. "1.24 s ± 20 ms"; "14 writes". */
  readonly measured: Words;
  readonly measuredValue: number | null;
  readonly subject?: MeasuredSubject;
  /** For an RTO that saw an interruption end. */
  readonly recoveredBy?: Recoverer;
  /** Error bounds of `measuredValue`, if no step's recovery has them. */
  readonly bounds?: { readonly low: number; readonly high: number };
  /** No interruption was seen: `measuredValue` is the longest that may have gone unseen. */
  readonly unseen?: true;
  /**
   * For a span of lost writes, the ± error of `measuredValue` in its unit. For an alarm, how much
   * earlier it may have arrived.
   */
  readonly resolution?: number;
  /** Unsampled time in ms, if that made the result inconclusive. */
  readonly lostMs?: number;
  /**
   * Set if a rising fault tested it. `measured` is then its value at the dose that decided the
   * verdict.
   */
  readonly margin?: Margin<Words>;
  /** The fault that was measured, in a run with several. */
  readonly fault?: Words;
  /** The change that would settle a doubt. Only findings read it, so it is not stored. */
  readonly remedy?: Remedy;
  /** The halves of a `because` that ends with advice. It is not stored either. */
  readonly parts?: Advised;
  /** The sentence that says who ended the outage, until it is added to `because`. Not stored. */
  readonly credit?: Text;
  /** `because` without that sentence, which a fault's line replaces. Not stored. */
  readonly fact?: Text;
  /** The reason for the verdict, in one sentence. */
  readonly because: Words;
}

/**
 * All that is known about one run. `Words` is `Text` when computed from the journal, and `string`
 * once rendered in a language. Features add optional fields by declaration merging.
 */
export interface RunRecord<Words = string> extends CoreRecord<Words> {}

export interface CoreRecord<Words> {
  readonly schema: "firedrill.dev/run/v1";
  readonly run: RunStarted;
  readonly startedAt: string;
  readonly finishedAt: string | null;
  readonly durationMs: number;
  /** The journal is sealed and its hash chain is intact. */
  readonly complete: boolean;
  readonly journal: {
    readonly events: number;
    readonly head: string;
    readonly problem: Words | null;
    /**
     * The first line's salt, which every report shows. A redacted copy has the reports' digests but
     * not this, so the digests confirm no guess of what the reports say.
     */
    readonly salt?: string;
  };
  readonly plan: Plan | null;
  readonly planDigest: string | null;
  readonly facts: TargetFacts | null;
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  readonly exitCode: number;
  /** Reasons for the outcome, most important first. */
  readonly reasons: readonly Words[];
  /** The verdict in one sentence with the worst number. */
  readonly verdict: Words;
  /** `verdict` without the outcome that it starts with. */
  readonly headline: Words;
  /** The result as data, most important first. */
  readonly findings: readonly Finding<Words>[];
  /** The approver and operator; absent if no approval was needed. */
  readonly approval?: UsedApproval;
  readonly guards: readonly GuardChecked[];
  readonly assertions: readonly AssertionChecked[];
  readonly objectives: readonly ObjectiveResult<Words>[];
  readonly steps: readonly StepResult<Words>[];
  /** What each fault did to the service. Absent without a fault. */
  readonly faults?: readonly FaultImpact[];
  /** Absent if the run saw none. */
  readonly harms?: readonly SettledHarm<Words>[];
  /** Participants' notes and decisions; absent without any. */
  readonly remarks?: readonly (Remark & { readonly atMs: number })[];
  readonly probes: readonly ProbeSummary[];
  /** The most frequent first. Absent if no server gave an error. */
  readonly probeErrors?: readonly ProbeError[];
  /** Absent if there was no application probe. */
  readonly customers?: readonly CustomerView<Words>[];
  /** Leaders and lease holders, as recorded in the journal. */
  readonly leaders: readonly LeaderLine[];
  /** Alarm stages in time order; absent if no objective tracks an alarm. */
  readonly alarms?: readonly AlarmSeen[];
  /**
   * Prefix of the sentinel's keys, which are named by sequence number; null if none was written.
   */
  readonly sentinelPrefix: string | null;
  readonly data: SentinelCheck | null;
  /** Absent without data ledger probes. */
  readonly ledgers?: readonly DataLedgerCheck[];
  readonly stalls: readonly {
    readonly fromMs: number;
    readonly toMs: number;
    readonly by?: "relay";
  }[];
  /** Set where the cluster shares the runner's machine; null if its system doesn't report it. */
  readonly cpuPressure?: PressureSummary | null;
  readonly residue: readonly Residue[] | null;
  readonly aborted: {
    readonly by: string;
    readonly reason: string;
    readonly voidsResult?: true;
  } | null;
  /** Recovery by another process after the runner died. */
  readonly recoveredLater: boolean;
  readonly notes: readonly { readonly kind: string; readonly text: string }[];
  /** The parts of its subject that nothing checked. Absent if there are none. */
  readonly notChecked?: readonly NotChecked[];
  /** Limitations of this run's evidence. */
  readonly notShown: readonly Words[];
}
