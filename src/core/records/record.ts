// run.json: what a journal folds to. Every report is derived from this and holds no fact of its own.

import type { Json } from "../../util/json.ts";
import type { BackupVerdict } from "../backup/verdict.ts";
import type { LedgerCheck } from "../data/data-ledger.ts";
import type { RecoveryKind } from "../fields.ts";
import type { ObjectiveSpec } from "../objective.ts";
import type { Outcome, Verdict } from "../outcome.ts";
import type { Plan } from "../plan.ts";
import type { Residue, TargetFacts } from "../target/target.ts";
import type { AlarmSeen } from "./alarm.ts";
import type { UsedApproval } from "./approval.ts";
import type { ProbePlaced } from "./customers.ts";
import type { Act, AssertionChecked, GuardChecked, RunStarted, SentinelCheck } from "./event.ts";
import type { Reach } from "./reach.ts";

/** A measured duration. Objectives are judged on `highMs`. */
export interface Measured {
  readonly valueMs: number;
  readonly lowMs: number;
  readonly highMs: number;
  /** Half-width to print after ±. */
  readonly resolutionMs: number;
}

/** What was measured, where "service" would be the wrong word: pod status, the Kubernetes API, or some of several probes. */
export type MeasuredSubject = "replicas" | "api" | "probes";

export interface Recovery<Words = string> {
  readonly kind: RecoveryKind;
  readonly subject?: MeasuredSubject;
  /** From the fault to the last return. null: never seen within the time allowed, or not measured; `why` says which. */
  readonly measured: Measured | null;
  /** The longest interruption, which is what an objective limits; absent where the only one began with the fault. */
  readonly longest?: Measured;
  /** true: the thing was never lost, the value is an upper bound of what could have been missed. */
  readonly neverLost: boolean;
  readonly why: Words;
  /** The same moment counted from the start of undo or of the recovery procedure; null when it came before that. */
  readonly sinceRepairMs: number | null;
}

export interface Gap {
  /** ms since run start of the last success before and the first after; null: open end. */
  readonly fromMs: number;
  readonly toMs: number | null;
  readonly durationMs: number;
  /** ms within it that we did not sample. */
  readonly notSampledMs: number;
  readonly failedShots: number;
}

/** "late": held during an interruption, and answered at its end. */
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
  /** Longest time without a success: the primary number. null without two successes. */
  readonly longestGap: (Measured & { readonly fromMs: number; readonly toMs: number | null; readonly notSampledMs: number }) | null;
  /** Gaps with at least one failed shot, at most 100, longest first. */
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

/** The stretch after one fault in which most requests failed, from the first failure to the last; ms since run start. */
export interface CustomerOutage<Words = string> {
  /** Id of the step. */
  readonly step: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly failed: number;
  readonly sampled: number;
  readonly failuresBy: Readonly<Record<string, number>>;
  /** From the first failed request until pod status showed a missing replica. null: it showed none. Absent: unknown, or no later. */
  readonly noticedAfterMs?: number | null;
  readonly summary: Words;
}

/** What one probe of the application saw. Only `service` probes have a subject, a request and a kind of connection. */
export interface CustomerView<Words = string> extends Partial<Pick<ProbePlaced, "subject" | "request" | "connection">> {
  readonly probe: string;
  readonly bucketMs: number;
  /** At most 120. */
  readonly buckets: readonly RequestBucket[];
  readonly outages: readonly CustomerOutage<Words>[];
}

export interface StepResult<Words = string> {
  readonly id: string;
  readonly name: string;
  readonly kind: "drill" | "undo" | "hold" | "check";
  readonly drill: string | null;
  readonly victims: readonly string[];
  /** What it took from workloads; absent where it takes no pods, and up to 0.3. */
  readonly reach?: Reach;
  readonly startedAtMs: number;
  readonly endedAtMs: number | null;
  /** When the breaking started. */
  readonly faultAtMs: number | null;
  readonly repairStartedAtMs: number | null;
  /** When it was undone or settled. */
  readonly repairedAtMs: number | null;
  /** When something else ended the fault; absent where it lasted. */
  readonly endedEarlyAtMs?: number;
  /** That end is what the step waited for. */
  readonly healed?: true;
  /** `atMs`: when it was checked, ms since run start. */
  readonly effect: {
    readonly proved: boolean;
    readonly because: string;
    /** Carried out, and did not get to its end: a finding, not a doubt. */
    readonly failed?: boolean;
    /** Of a rehearsal; absent up to 0.3.0. */
    readonly backup?: BackupVerdict;
    readonly before: Json;
    readonly after: Json;
    readonly atMs?: number;
  } | null;
  readonly undo: { readonly verified: boolean; readonly because: Words } | null;
  readonly acts: readonly Act[];
  readonly recoveries: readonly Recovery<Words>[];
  readonly problem: Words | null;
}

/** From the first to the last of sightings of one holder in a row, without a fault between them; ms since run start. */
export interface LeaderSpan {
  readonly holder: string;
  /** Raft term, or transitions of the lease; null where it was not told. */
  readonly term: number | null;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Who led, or held a lease. Between two spans nobody did, or nobody could look. */
export interface LeaderLine {
  /** "etcd", or the role that a lease is for. */
  readonly of: string;
  readonly spans: readonly LeaderSpan[];
}

export interface ObjectiveResult<Words = string> {
  readonly spec: ObjectiveSpec;
  readonly verdict: Verdict;
  /** e.g. "RTO ≤ 5 s". */
  readonly promise: Words;
  /** e.g. "1.24 s ± 20 ms"; "14 writes". */
  readonly measured: Words;
  readonly measuredValue: number | null;
  readonly subject?: MeasuredSubject;
  /** Error bounds of `measuredValue`, where no step's recovery has them. */
  readonly bounds?: { readonly low: number; readonly high: number };
  /** No interruption was seen: `measuredValue` is the longest that may have gone unseen. */
  readonly unseen?: true;
  /** Of a span of lost writes: how far from `measuredValue` the truth may lie either way, in its unit. Of an alarm: how much earlier it may have come. */
  readonly resolution?: number;
  /** Of an inconclusive one: time that was not sampled, when that is why, ms. */
  readonly lostMs?: number;
  /** Of a run with several faults: the one that was measured. */
  readonly fault?: Words;
  /** Why this verdict, in one sentence. */
  readonly because: Words;
}

/** `Words` is `Text` as the fold gives it, and `string` once it is printed in a language. */
export interface RunRecord<Words = string> {
  readonly schema: "firedrill.dev/run/v1";
  readonly run: RunStarted;
  readonly startedAt: string;
  readonly finishedAt: string | null;
  readonly durationMs: number;
  /** The journal is sealed and its chain holds. */
  readonly complete: boolean;
  readonly journal: { readonly events: number; readonly head: string; readonly problem: Words | null };
  readonly plan: Plan | null;
  readonly planDigest: string | null;
  readonly facts: TargetFacts | null;
  readonly outcome: Outcome;
  readonly leftBroken: boolean;
  readonly exitCode: number;
  /** Why this outcome: most important first. */
  readonly reasons: readonly Words[];
  /** The verdict in one sentence with the worst number. */
  readonly verdict: Words;
  /** Who approved the run, and who ran it; absent where nobody had to. */
  readonly approval?: UsedApproval;
  readonly guards: readonly GuardChecked[];
  readonly assertions: readonly AssertionChecked[];
  readonly objectives: readonly ObjectiveResult<Words>[];
  readonly steps: readonly StepResult<Words>[];
  readonly probes: readonly ProbeSummary[];
  /** Absent where no probe asked the application. */
  readonly customers?: readonly CustomerView<Words>[];
  /** Leaders and lease holders, as far as the journal tells. */
  readonly leaders: readonly LeaderLine[];
  /** How far alarms got, in order of time; absent where no objective follows one. */
  readonly alarms?: readonly AlarmSeen[];
  /** Under it lay the sentinel's keys, named by their sequence number; null when none was written. */
  readonly sentinelPrefix: string | null;
  readonly data: SentinelCheck | null;
  /** Absent without ledger probes. */
  readonly ledgers?: readonly LedgerCheck[];
  readonly stalls: readonly { readonly fromMs: number; readonly toMs: number }[];
  readonly residue: readonly Residue[] | null;
  readonly aborted: { readonly by: string; readonly reason: string; readonly voidsResult?: true } | null;
  /** Recovery by another process after the runner died. */
  readonly recoveredLater: boolean;
  readonly notes: readonly { readonly kind: string; readonly text: string }[];
  /** What this run does not show. */
  readonly notShown: readonly Words[];
}
