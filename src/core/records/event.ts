// Journal events, one per line. The journal is the only source of truth for a run.

import type { Message, Text } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { DataLedgerCheck } from "../data/data-ledger.ts";
import type { HoldProof } from "../drill.ts";
import type { ErrorCode, FailureCode } from "../errors.ts";
import type { FaultGoal } from "../fault-goal.ts";
import type { Direction, NoReturn } from "../no-return.ts";
import type { Op } from "../operations/index.ts";
import type { Outcome, Verdict } from "../outcome.ts";
import type { Plan, PlannedStep } from "../plan.ts";
import type { Rise } from "../rise.ts";
import type { FixedFacts } from "../target/restarts.ts";
import type { Residue, TargetFacts } from "../target/target.ts";
import type { AlarmSeen } from "./alarm.ts";
import type { UsedApproval } from "./approval.ts";
import type { PathsChecked } from "./client-paths.ts";
import type { ProbeClock, ProbePlaced, ProbeSkipped } from "./customers.ts";
import type { AlreadyDown, Shortfall, StillDown } from "./down.ts";
import type { Eviction } from "./eviction.ts";
import type { LeasesChecked } from "./nodes/node-leases.ts";
import type { PodFate } from "./pod-fates.ts";
import type { PressureReading } from "./pressure.ts";
import type { ProbeError } from "./probe-error.ts";
import type { Reach } from "./reach.ts";
import type { FromMessage, FromReason } from "./recorded.ts";
import type { Remark } from "./remark.ts";
import type { RunStarted } from "./run-started.ts";
import type { SiteEffect } from "./site-effect.ts";

export interface ProbeRow {
  /** Index in samples; dense from 0. */
  readonly row: number;
  readonly probe: string;
  /** Probe type, prefixed with "lifeline:" for a lifeline. */
  readonly type: string;
  /** Member name, or "-" for a probe without endpoints. */
  readonly endpoint: string;
  readonly everyMs: number;
  readonly deadlineMs: number;
  /**
   * Scheduled start of sample 0, in ms since the run's start. Sample n was due at t0Ms + n ×
   * everyMs.
   */
  readonly t0Ms: number;
  /**
   * While the target is healthy, as few as one sample in this many is sent; the gaps are
   * deliberate. Absent if every sample is sent.
   */
  readonly oneIn?: number;
  /**
   * Its requests go through an API server, so they prove nothing while that is down.
   */
  readonly throughApi?: true;
  /** A pod on this node keeps the schedule, although the runner usually does for this type. */
  readonly podNode?: string;
}

/**
 * [sample number, SampleCode, latency from the scheduled start in ms with 1 decimal]. For a
 * failure, the latency is the time to detect it.
 */
export type Sample = readonly [n: number, code: number, latencyMs: number, counts?: RequestCounts];
/**
 * Counts for a `command` probe, whose program may send many requests per interval. The sample gets
 * a failed request's code and the longest latency.
 */
export type RequestCounts = readonly [ok: number, failed: number, notSampled: number];
/**
 * [sequence number, WriteCode, revision or 0, ms since run start sent, ms since run start
 * answered].
 */
export type SentinelWrite = readonly [
  seq: number,
  code: number,
  revision: number,
  sentMs: number,
  doneMs: number,
];

export type ActPhase = "break" | "recover" | "undo" | "cleanup" | "dead-man";

export interface SentinelCheck extends FromMessage {
  /** Whether the check finished; if not, `problem` has the reason. */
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
  /**
   * From the oldest lost acknowledgement to the newest, plus one interval; 0 when nothing was lost.
   * ms.
   */
  readonly lostMs: number;
  /**
   * Acknowledgement time of the first lost write, in ms since the run's start. Absent if none was
   * lost.
   */
  readonly lostFromMs?: number;
  /**
   * The first acknowledged write was lost, so `lost` and `lostMs` are only lower bounds.
   */
  readonly firstLost?: true;
  /** Present with another value or a revision lower than acknowledged. */
  readonly mismatched: number;
  /** Not acknowledged but present. Informational only. */
  readonly landed: number;
  /** Highest revision acknowledged to the writer, and the cluster's revision at the check. */
  readonly highestAckedRevision: number;
  readonly revisionNow: number;
  /**
   * The cluster's revision went below one it had acknowledged: watch caches cannot notice the
   * change.
   */
  readonly wentBackwards: boolean;
  /** HashKV of each member at one revision, and whether they agree. */
  readonly hashes: Readonly<Record<string, string>>;
  readonly hashesAgree: boolean;
}

/** Each feature adds the union of its events, by declaration merging. */
export interface EventsByOwner {
  readonly core: CoreEvent;
}

export type EventBody = EventsByOwner[keyof EventsByOwner];

type CoreEvent =
  | { readonly type: "run.started"; readonly data: RunStarted }
  | {
      readonly type: "plan.resolved";
      readonly data: { readonly plan: Plan; readonly digest: string };
    }
  | { readonly type: "target.facts"; readonly data: TargetFacts }
  /**
   * A second person approved this run. Recorded once, before the first fault, which uses up the
   * approval.
   */
  | { readonly type: "approval.used"; readonly data: UsedApproval }
  | { readonly type: "guard.checked"; readonly data: GuardChecked }
  | { readonly type: "assertion.checked"; readonly data: AssertionChecked }
  | {
      readonly type: "probes.started";
      readonly data: {
        readonly rows: readonly ProbeRow[];
        /** The least time until the first step. */
        readonly baselineMs?: number;
        readonly sentinel: {
          readonly prefix: string;
          readonly everyMs: number;
          readonly deadlineMs: number;
        } | null;
      };
    }
  | { readonly type: "probe.placed"; readonly data: ProbePlaced }
  | { readonly type: "probe.clock"; readonly data: ProbeClock }
  /** Its destination was removed on purpose, so its samples count only until `atMs`. */
  | {
      readonly type: "probe.retired";
      readonly data: { readonly probe: string; readonly atMs: number };
    }
  /** Written when an error is first seen, and with its total when the probes stop. */
  | { readonly type: "probe.error"; readonly data: ProbeError }
  | { readonly type: "probe.skipped"; readonly data: ProbeSkipped }
  | {
      readonly type: "samples";
      readonly data: { readonly row: number; readonly shots: readonly Sample[] };
    }
  | { readonly type: "sentinel"; readonly data: { readonly writes: readonly SentinelWrite[] } }
  /**
   * Firedrill itself or its relay stalled, and sampled nothing in this interval. Times are ms since
   * run start.
   */
  | {
      readonly type: "stalled";
      readonly data: { readonly fromMs: number; readonly toMs: number; readonly by?: "relay" };
    }
  /** The relay to the target dropped its connections. */
  | { readonly type: "relay.failed"; readonly data: FromMessage & { readonly reason: string } }
  | { readonly type: "cpu.pressure"; readonly data: PressureReading }
  | { readonly type: "probes.stopped"; readonly data: { readonly atMs: number } }
  | {
      readonly type: "step.started";
      readonly data: {
        readonly step: string;
        readonly name: string;
        readonly kind: PlannedStep["kind"];
        readonly drill: string | null;
        /** For a check, each assertion's time limit, in order. */
        readonly withinMs?: readonly number[];
      };
    }
  | { readonly type: "step.intent"; readonly data: StepIntent }
  | {
      readonly type: "deadman.armed";
      readonly data: { readonly step: string; readonly id: string; readonly afterMs: number };
    }
  /**
   * The timer fired, or may have, while the runner was alive and assumed that its fault was still
   * active.
   */
  | { readonly type: "deadman.lapsed"; readonly data: { readonly step: string } }
  | {
      readonly type: "deadman.disarmed";
      readonly data: { readonly step: string; readonly id: string; readonly hadFired: boolean };
    }
  | { readonly type: "act"; readonly data: Act }
  | {
      readonly type: "step.injected";
      readonly data: { readonly step: string; readonly faultAtMs: number };
    }
  /** Something else ended the fault before its undo; `atMs` is when that was first seen. */
  | {
      readonly type: "fault.ended";
      readonly data: FromMessage & {
        readonly step: string;
        readonly atMs: number;
        readonly because: string;
        readonly expected?: true;
      };
    }
  | {
      readonly type: "effect.checked";
      readonly data: FromReason & CheckedEffect & { readonly step: string };
    }
  | { readonly type: "hold"; readonly data: { readonly step: string; readonly plannedMs: number } }
  | { readonly type: "step.held"; readonly data: StepHeld }
  | {
      readonly type: "step.recovered";
      readonly data: { readonly step: string; readonly startedAtMs: number };
    }
  | {
      readonly type: "step.undone";
      readonly data: FromMessage & {
        readonly step: string;
        readonly verified: boolean;
        readonly because: string;
        /** The first problem alone, without its advice. */
        readonly summary?: Text;
        readonly startedAtMs: number;
      };
    }
  /** The procedure completed, so it needs its cleanup but no longer its undo. */
  | { readonly type: "step.settled"; readonly data: { readonly step: string } }
  /**
   * The playbook undoes a completed procedure. Until `step.undone`, it needs its undo again instead
   * of its cleanup.
   */
  | { readonly type: "step.reopened"; readonly data: { readonly step: string } }
  /**
   * "forward" is a procedure's point of no return. "back" follows only once a living runner has
   * stopped all that the procedure started.
   */
  | {
      readonly type: "step.turned";
      readonly data: { readonly step: string; readonly direction: Direction };
    }
  /** A guard stopped the run after a team's change began. "begun" precedes the rollback. */
  | {
      readonly type: "change.rollback";
      readonly data: {
        readonly step: string;
        readonly status: "none" | "begun" | "done" | "failed";
        readonly why?: Message;
      };
    }
  | { readonly type: "step.cleaned"; readonly data: { readonly step: string } }
  | {
      readonly type: "step.finished";
      readonly data: FromMessage & {
        readonly step: string;
        readonly ok: boolean;
        readonly problem: string | null;
      };
    }
  /** A condition that recovery depends on was observed for the first time since the fault. */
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
   * The observed etcd leader ("etcd") or holder of a role's lease, recorded at the first poll, at
   * each change, and when polling ends. `holder` is null if there is no agreed leader or the read
   * failed. `term` is the raft term, or the lease's transitions.
   */
  | {
      readonly type: "leader.seen";
      readonly data: {
        readonly of: string;
        readonly holder: string | null;
        readonly term: number | null;
        /** The etcd members that answered, and knew no leader. */
        readonly leaderless?: readonly string[];
        readonly atMs: number;
      };
    }
  | { readonly type: "leases.checked"; readonly data: LeasesChecked }
  | { readonly type: "paths.checked"; readonly data: PathsChecked }
  /** Paths of the cluster's own clients that are left out before the fault, with the reason. */
  | { readonly type: "paths.skipped"; readonly data: FromMessage & { readonly what: string } }
  | { readonly type: "alarm.seen"; readonly data: AlarmSeen }
  | { readonly type: "data.checked"; readonly data: SentinelCheck }
  | { readonly type: "ledger.checked"; readonly data: DataLedgerCheck }
  /** Nodes come first. A long list is cut. */
  | { readonly type: "down.before"; readonly data: { readonly found: readonly AlreadyDown[] } }
  | { readonly type: "down.checked"; readonly data: StillDown }
  | { readonly type: "pods.explained"; readonly data: { readonly found: readonly PodFate[] } }
  | { readonly type: "residue.scanned"; readonly data: { readonly found: readonly Residue[] } }
  | {
      readonly type: "aborted";
      /** `voidsResult`: a real failure or a suspend spoiled the measurement. */
      readonly data: FromReason & {
        readonly by: "signal" | "stop" | "guard" | "error";
        /** Set if an expected error ended the run. */
        readonly code?: ErrorCode;
        readonly reason: string;
        readonly voidsResult?: true;
      };
    }
  | { readonly type: "note"; readonly data: Note }
  | { readonly type: "remark"; readonly data: Remark }
  /** `recover` rebuilt a damaged journal from the lines that were certain. */
  | {
      readonly type: "journal.salvaged";
      readonly data: FromMessage & {
        readonly problem: string;
        /** The file beside the journal that holds its damaged content; null if it had none. */
        readonly keptAs: string | null;
        readonly unknown: readonly UnknownStep[];
      };
    }
  | {
      readonly type: "recover.started";
      readonly data: FromMessage & { readonly by: string; readonly reason: string };
    }
  | {
      readonly type: "run.finished";
      readonly data: {
        readonly outcome: Outcome;
        readonly leftBroken: boolean;
        readonly reasons: readonly string[];
        readonly verdicts: Readonly<Record<string, Verdict>>;
      };
    }
  /** Last line of a complete journal. */
  | {
      readonly type: "run.sealed";
      readonly data: {
        /** The number of lines before this one. */
        readonly events: number;
        /** The version that judged the run. If absent, it is the one that started the run. */
        readonly sealedBy?: string;
        /** Redaction never changes this line, so the digest binds a redacted copy's result. */
        readonly resultDigest?: string;
      };
    };

/** A step whose state lost lines may hide. `name` is null if the plan is lost too. */
export interface UnknownStep {
  readonly step: string;
  readonly name: string | null;
}

interface StepHeld extends HoldProof {
  readonly step: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** Only in a rise. */
  readonly asked?: { readonly dose: number; readonly raisedAtMs: number };
}

export interface CheckedEffect {
  readonly proved: boolean;
  readonly because: string;
  /**
   * The procedure ran but did not complete, which is a finding rather than an inconclusive result.
   */
  readonly failed?: boolean;
  /** Why it did not complete, if that is known. */
  readonly code?: FailureCode;
  readonly before: Json;
  readonly after: Json;
}

interface Note extends FromMessage {
  readonly kind: "deviation" | "warning" | "evidence";
  readonly text: string;
  /** Set if the auto-undo timer of the step with this name fired and did all of its work. */
  readonly undoneByTimer?: { readonly name: string; readonly at: string };
  /** The service has had its time to recover, although `recoverWithin` has not passed. */
  readonly hasWaitedEnough?: true;
  /** Something that the run had to measure was not measured, so the run can't pass. */
  readonly isUnmeasured?: true;
  /** Of a command that has just started, and would outlive the runner. */
  readonly processGroup?: number;
}

export interface GuardChecked extends FromReason {
  readonly guard: string;
  readonly ok: boolean;
  readonly detail: string;
  /** The playbook's setting that would lift this refusal. */
  readonly allowedBy?: "environments" | "allowQuorumLoss" | "allowDataLoss" | "allowApiOutage";
  /** The figures behind `detail`. */
  readonly evidence?: Json;
}

export interface AssertionChecked extends FromReason {
  readonly phase: "before" | "during" | "after";
  readonly step: string | null;
  readonly assertion: string;
  readonly title: string;
  /** Structured form of the title, if it isn't the assertion's default. */
  readonly titleMessage?: Message;
  readonly params: Json;
  readonly ok: boolean;
  readonly observed: string;
  /** The result could not be determined. */
  readonly unclear?: true;
  readonly shortfall?: Shortfall;
  /** The figures behind `observed`. */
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
  readonly site?: string;
  readonly siteEffect?: SiteEffect;
  /** Absent if no fault waits for an undo. */
  readonly goal?: FaultGoal;
  /** It is part of the recovery from an earlier step, whose measurement goes on. */
  readonly continues?: true;
  readonly victims: readonly string[];
  /** Absent if the step takes down no pods. */
  readonly reach?: Reach;
  /** Only if the step takes nodes down. */
  readonly evictions?: readonly Eviction[];
  readonly state: Json;
  /** The drill's parameters and first fingerprint, if its proof is repeated after the undo. */
  readonly recheck?: { readonly params: Readonly<Record<string, unknown>>; readonly before: Json };
  /** For `recover`. No plan's digest covers it. */
  readonly fixed?: FixedFacts;
  readonly breaks: readonly Op[];
  readonly recovers: readonly Op[];
  readonly undo: readonly Op[];
  readonly noReturn?: NoReturn;
  readonly cleanup: readonly Op[];
  readonly deadlineMs: number;
  /** The deadline on the journal's clock, for a fault that auto-repair could react to. */
  readonly dueAtMs?: number;
  /** Undo timeout; absent if the drill sets none. */
  readonly undoWithinMs?: number;
  /** Something else has to end the fault within this time. */
  readonly healsWithinMs?: number;
  /** `breaks` then lists every dose, tried or not. */
  readonly rise?: Rise;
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
  /** The observed result, or the error line on failure. */
  readonly evidence: Json;
}

/**
 * One journal line. `prev` is the SHA-256 of the previous line's bytes without its newline; 64
 * zeros in the first.
 */
export type RunEvent = {
  readonly seq: number;
  readonly ts: string;
  readonly atMs: number;
  readonly prev: string;
  /** 16 random hex digits, which prevent guessing a line's contents from its digest. */
  readonly salt?: string;
} & EventBody;

export type EventType = EventBody["type"];

export type EventData<T extends EventType> = Extract<EventBody, { type: T }>["data"];

/** An event of one type, for tables that hold a handler for each type. */
export interface EventOf<T extends EventType> extends Pick<RunEvent, "ts" | "atMs"> {
  readonly type: T;
  readonly data: EventData<T>;
}

/** Raw measurements, which are too many for a stream of progress. */
export function isRawMeasurement({ type }: Pick<RunEvent, "type">): boolean {
  return type === "samples" || type === "sentinel" || type === "cpu.pressure";
}
