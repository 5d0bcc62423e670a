// One journal line is one event. The journal is the truth: a fact that is not an event did not happen.

import type { Message } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { BackupVerdict } from "../backup/verdict.ts";
import type { LedgerCheck } from "../data/data-ledger.ts";
import type { ObjectiveSpec } from "../objective.ts";
import type { Op } from "../operations/index.ts";
import type { Outcome, Verdict } from "../outcome.ts";
import type { Plan, PlannedStep } from "../plan.ts";
import type { Environment } from "../target/environment.ts";
import type { Residue, TargetFacts } from "../target/target.ts";
import type { AlarmSeen } from "./alarm.ts";
import type { UsedApproval } from "./approval.ts";
import type { ProbeClock, ProbePlaced, ProbeSkipped } from "./customers.ts";
import type { PartOfExercise } from "./exercise.ts";
import type { Reach } from "./reach.ts";
import type { FromMessage } from "./recorded.ts";

export interface ProbeRow {
  /** Index in samples; dense from 0. */
  readonly row: number;
  readonly probe: string;
  /** Kind of probe; of a lifeline with "lifeline:" before it. */
  readonly type: string;
  /** Member name, or "-" for a probe without endpoints. */
  readonly endpoint: string;
  readonly everyMs: number;
  readonly deadlineMs: number;
  /** Intended start of shot 0, ms since the run's start. Shot n was due at t0Ms + n × everyMs. */
  readonly t0Ms: number;
  /** While all is well only one shot in up to so many is fired, and the others are missing on purpose. Absent: every shot is fired. */
  readonly oneIn?: number;
  /** Its requests pass an API server, so they show nothing while that is out. Absent up to 0.3. */
  readonly throughApi?: true;
}

/** [shot number, SampleCode, latency from intended start in ms with 1 decimal]; for a failure: until it was known. */
export type Sample = readonly [n: number, code: number, latencyMs: number, counts?: RequestCounts];
/** Of a `command` probe, whose program may send many requests in one interval. The shot has the code of a failed one, and the longest latency. */
export type RequestCounts = readonly [ok: number, failed: number, notSampled: number];
/** [sequence number, WriteCode, revision or 0, ms since run start sent, ms since run start answered]. */
export type SentinelWrite = readonly [seq: number, code: number, revision: number, sentMs: number, doneMs: number];

export type ActPhase = "break" | "recover" | "undo" | "cleanup" | "dead-man";

export interface SentinelCheck extends FromMessage {
  /** Ran to the end; false: why is in `problem`. */
  readonly complete: boolean;
  readonly problem: string | null;
  readonly acked: number;
  readonly failed: number;
  readonly indeterminate: number;
  readonly present: number;
  /** Acknowledged and absent. */
  readonly lost: number;
  /** Up to 20 sequence numbers of lost writes. */
  readonly lostExamples: readonly number[];
  /** From the oldest lost acknowledgement to the newest, plus one interval; 0 when nothing was lost. ms. */
  readonly lostMs: number;
  /** When the first of them was acknowledged, ms since the run's start. Absent when none was lost, and up to 0.1.0. */
  readonly lostFromMs?: number;
  /** The first acknowledged write is among them, so `lost` and `lostMs` are only lower bounds. Absent up to 0.3. */
  readonly firstLost?: true;
  /** Present with another value or a revision lower than acknowledged. */
  readonly mismatched: number;
  /** Not acknowledged but present; information, no fault. */
  readonly landed: number;
  /** Highest revision acknowledged to the writer, and the cluster's revision at the check. */
  readonly highestAckedRevision: number;
  readonly revisionNow: number;
  /** The cluster's revision went below one it had acknowledged: watch caches cannot notice the change. */
  readonly wentBackwards: boolean;
  /** HashKV of each member at one revision; equal or not. */
  readonly hashes: Readonly<Record<string, string>>;
  readonly hashesAgree: boolean;
}

export type EventBody =
  | { readonly type: "run.started"; readonly data: RunStarted }
  | { readonly type: "plan.resolved"; readonly data: { readonly plan: Plan; readonly digest: string } }
  | { readonly type: "target.facts"; readonly data: TargetFacts }
  /** Somebody else than the operator approved this run. Written before the first fault, and once: the approval is used up. */
  | { readonly type: "approval.used"; readonly data: UsedApproval }
  | { readonly type: "guard.checked"; readonly data: GuardChecked }
  | { readonly type: "assertion.checked"; readonly data: AssertionChecked }
  | {
      readonly type: "probes.started";
      readonly data: {
        readonly rows: readonly ProbeRow[];
        readonly sentinel: { readonly prefix: string; readonly everyMs: number; readonly deadlineMs: number } | null;
      };
    }
  | { readonly type: "probe.placed"; readonly data: ProbePlaced }
  | { readonly type: "probe.clock"; readonly data: ProbeClock }
  | { readonly type: "probe.skipped"; readonly data: ProbeSkipped }
  | { readonly type: "samples"; readonly data: { readonly row: number; readonly shots: readonly Sample[] } }
  | { readonly type: "sentinel"; readonly data: { readonly writes: readonly SentinelWrite[] } }
  /** Our own process stood still: nothing was sampled between these. ms since run start. */
  | { readonly type: "stalled"; readonly data: { readonly fromMs: number; readonly toMs: number } }
  | { readonly type: "probes.stopped"; readonly data: { readonly atMs: number } }
  | {
      readonly type: "step.started";
      readonly data: { readonly step: string; readonly name: string; readonly kind: PlannedStep["kind"]; readonly drill: string | null };
    }
  | { readonly type: "step.intent"; readonly data: StepIntent }
  | { readonly type: "deadman.armed"; readonly data: { readonly step: string; readonly id: string; readonly afterMs: number } }
  /** The timer fired, or may have, while the runner lived and took its fault to be in place. */
  | { readonly type: "deadman.lapsed"; readonly data: { readonly step: string } }
  | { readonly type: "deadman.disarmed"; readonly data: { readonly step: string; readonly id: string; readonly hadFired: boolean } }
  | { readonly type: "act"; readonly data: Act }
  | { readonly type: "step.injected"; readonly data: { readonly step: string; readonly faultAtMs: number } }
  /** Something else ended the fault before its undo; `atMs` is when that was first seen. */
  | {
      readonly type: "fault.ended";
      readonly data: FromMessage & { readonly step: string; readonly atMs: number; readonly because: string; readonly expected?: true };
    }
  | {
      readonly type: "effect.checked";
      readonly data: FromMessage & {
        readonly step: string;
        readonly proved: boolean;
        readonly because: string;
        /** Carried out, and did not get to its end. */
        readonly failed?: boolean;
        /** Of a rehearsal; absent up to 0.3.0. */
        readonly backup?: BackupVerdict;
        readonly before: Json;
        readonly after: Json;
      };
    }
  | { readonly type: "hold"; readonly data: { readonly step: string; readonly plannedMs: number } }
  | { readonly type: "step.recovered"; readonly data: { readonly step: string; readonly startedAtMs: number } }
  | {
      readonly type: "step.undone";
      readonly data: FromMessage & {
        readonly step: string;
        readonly verified: boolean;
        readonly because: string;
        readonly startedAtMs: number;
      };
    }
  /** The procedure completed: its undo is no longer wanted, only its cleanup. */
  | { readonly type: "step.settled"; readonly data: { readonly step: string } }
  /** The playbook undoes a procedure that had completed: until `step.undone` its undo is wanted again, and its cleanup is not. */
  | { readonly type: "step.reopened"; readonly data: { readonly step: string } }
  | { readonly type: "step.cleaned"; readonly data: { readonly step: string } }
  | {
      readonly type: "step.finished";
      readonly data: FromMessage & { readonly step: string; readonly ok: boolean; readonly problem: string | null };
    }
  /** Something a recovery depends on was seen to be so, for the first time since the fault. */
  | {
      readonly type: "observed";
      readonly data: FromMessage & {
        readonly what: "dataVerified" | "redundancyRestored" | "normalRestored" | "redundancyLost";
        readonly ok: boolean;
        readonly detail: string;
        readonly resolutionMs: number;
        readonly atMs: number;
      };
    }
  /**
   * Who leads etcd ("etcd"), or holds the lease of a role, as a look saw it: written at the first look, at each change, and when looking ends.
   * `holder` null: nobody that all agree on, or nobody could look. `term`: raft term, or transitions of the lease.
   */
  | {
      readonly type: "leader.seen";
      readonly data: { readonly of: string; readonly holder: string | null; readonly term: number | null; readonly atMs: number };
    }
  | { readonly type: "alarm.seen"; readonly data: AlarmSeen }
  | { readonly type: "data.checked"; readonly data: SentinelCheck }
  | { readonly type: "ledger.checked"; readonly data: LedgerCheck }
  | { readonly type: "residue.scanned"; readonly data: { readonly found: readonly Residue[] } }
  | {
      readonly type: "aborted";
      /** `voidsResult`: a real failure or a suspend spoiled the measurement. */
      readonly data: FromMessage & {
        readonly by: "signal" | "stop" | "guard" | "error";
        readonly reason: string;
        readonly voidsResult?: true;
      };
    }
  | { readonly type: "note"; readonly data: Note }
  | { readonly type: "recover.started"; readonly data: FromMessage & { readonly by: string; readonly reason: string } }
  | {
      readonly type: "run.finished";
      readonly data: {
        readonly outcome: Outcome;
        readonly leftBroken: boolean;
        readonly reasons: readonly string[];
        readonly verdicts: Readonly<Record<string, Verdict>>;
      };
    }
  /** Last line of a complete journal. `events` counts the lines before this one. */
  | { readonly type: "run.sealed"; readonly data: { readonly events: number } };

export interface RunStarted {
  readonly run: string;
  readonly tool: { readonly name: "firedrill"; readonly version: string; readonly node: string };
  readonly playbook: {
    readonly name: string;
    readonly title: string;
    readonly description: string | null;
    readonly owner: string | null;
    readonly cadence: string | null;
    readonly controls: readonly string[];
    readonly file: string;
    readonly sha256: string;
  };
  readonly parameters: Readonly<Record<string, Json>>;
  /** The backup, database or service that is drilled (`subject.ts`). Absent without one, and up to 0.3. */
  readonly subject?: string;
  /** It only restores copies of backups, and injects no fault. Absent up to 0.3. */
  readonly copyOnly?: true;
  readonly objectives: readonly ObjectiveSpec[];
  readonly target: {
    readonly type: string;
    readonly name: string;
    readonly fingerprint: string;
    readonly disposable: boolean;
    /** Absent up to 0.1.0. */
    readonly environment?: Environment;
    readonly throwAway: boolean;
  };
  /** `pid` and `startTime` tell whether the runner still lives; `bootId` whether the machine was restarted since. */
  readonly host: {
    readonly name: string;
    readonly os: string;
    readonly cpus: number;
    readonly pid: number;
    readonly startTime: string;
    readonly bootId: string;
  };
  readonly operator: string;
  /** Digest of the plan that somebody has seen; absent where the run was started without one. */
  readonly approvedPlan?: string;
  /** In an exercise, `approvedPlan` is the digest of the exercise's plan. */
  readonly exercise?: PartOfExercise;
  readonly seed: number;
  readonly repeat: { readonly index: number; readonly of: number } | null;
  /** Where the monotonic clock stood at `atMs` 0, so that another process of this boot can compare. */
  readonly monoAnchorMs: number;
  readonly ledgerHead: string;
  /** Where the playbook wants canaries; absent where the run has a namespace of its own. */
  readonly canaryNamespace?: string;
  /** How recovery is judged. */
  readonly rules: {
    readonly recoveredForMs: number;
    readonly recoverWithinMs: number;
    readonly soakMs: number;
    /** An availability is met only by enough requests. Absent up to 0.2, whose runs keep the verdicts that their ledgers and attestations hold. */
    readonly enoughRequests?: true;
    /** The lower bound of a recovery allows for the first good request's own duration. Absent up to 0.2. */
    readonly requestTime?: true;
    /** An objective that only pod status judges needs a node fault that hit those pods. Absent up to 0.3. */
    readonly watchedPodsHit?: true;
    /** A loss that includes the first test write is only a lower bound. Absent up to 0.3. */
    readonly lossBounds?: true;
    /** Successes that come by chance don't end a partial outage. Absent up to 0.3. */
    readonly partialOutages?: true;
  };
}

/** Whether redundancy, elections and a cluster's settings bear on a run. */
export function measuresCluster({ copyOnly, target }: Pick<RunStarted, "copyOnly" | "target">): boolean {
  return copyOnly !== true && target.type !== "standalone";
}

interface Note extends FromMessage {
  readonly kind: "deviation" | "warning" | "evidence";
  readonly text: string;
}

export interface GuardChecked extends FromMessage {
  readonly guard: string;
  readonly ok: boolean;
  readonly detail: string;
  /** The figures that `detail` rests on. */
  readonly evidence?: Json;
}

export interface AssertionChecked extends FromMessage {
  readonly phase: "before" | "during" | "after";
  readonly step: string | null;
  readonly assertion: string;
  readonly title: string;
  /** What the title was made from, where it is no assertion's own. Absent up to 0.1.0. */
  readonly titleMessage?: Message;
  readonly params: Json;
  readonly ok: boolean;
  readonly observed: string;
  /** Nobody could tell whether it holds. */
  readonly unclear?: true;
  /** The figures that `observed` rests on. */
  readonly evidence?: Json;
  /** Time until the check passed, ms; null when it never did, or when that time is unknown. */
  readonly tookMs: number | null;
  readonly withinMs: number;
}

export interface StepIntent {
  readonly step: string;
  readonly name: string;
  readonly drill: string;
  readonly tag: string;
  readonly victims: readonly string[];
  /** Absent where the step takes no pods, and up to 0.3. */
  readonly reach?: Reach;
  readonly state: Json;
  readonly breaks: readonly Op[];
  readonly recovers: readonly Op[];
  readonly undo: readonly Op[];
  readonly cleanup: readonly Op[];
  readonly deadlineMs: number;
  /** Longest the undo may take; absent where its drill says nothing. */
  readonly undoWithinMs?: number;
  /** Something else has to end the fault within this time. */
  readonly healsWithinMs?: number;
}

export interface Act extends FromMessage {
  readonly step: string;
  readonly phase: ActPhase;
  readonly index: number;
  readonly op: Op;
  /** The exact command or API call. */
  readonly exact: string;
  readonly startedAtMs: number;
  readonly tookMs: number;
  readonly ok: boolean;
  /** What was observed; for a failure the error's line. */
  readonly evidence: Json;
}

/** One journal line. `prev` is the SHA-256 of the previous line's bytes without its newline; 64 zeros in the first. */
export type RunEvent = {
  readonly seq: number;
  readonly ts: string;
  readonly atMs: number;
  readonly prev: string;
  /** Random, 16 hex digits: without it nobody finds out by trying what stood in a line of which only the digest was handed on. */
  readonly salt?: string;
} & EventBody;
