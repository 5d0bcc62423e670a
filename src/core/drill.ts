// The contract of a drill: it reads the cluster, plans a fault and its undo, and proves the effect.
import type { z } from "zod";
import type { Message, Text } from "../text/say.ts";
import type { Json } from "../util/json.ts";
import type { ErrorCode, FailureCode } from "./errors.ts";
import type { Pair } from "./etcd/partition.ts";
import type { FaultGoal } from "./fault-goal.ts";
import type { Permission } from "./kube/permission.ts";
import type { NoReturn } from "./no-return.ts";
import type { Op } from "./operations/index.ts";
import type { NodeFault } from "./planning/node-fault.ts";
import type { ProbeSpec } from "./probe.ts";
import type { NodeData } from "./records/nodes/node-data.ts";
import type { FromMessage } from "./records/recorded.ts";
import type { SiteEffect } from "./records/site-effect.ts";
import type { DoseKind } from "./rise.ts";
import type { SiteContext } from "./sites/context.ts";
import type { AtRisk } from "./target/at-risk.ts";
import type { Capability, Target } from "./target/target.ts";

/** The kind of event that a drill rehearses, as `report clauses` groups them. */
export type Scenario =
  | "component"
  | "machine"
  | "site"
  | "power"
  | "network"
  | "data"
  | "backup"
  | "overload"
  | "dependency"
  | "change";

/** The share of the cluster that is down during the fault. Guards decide on this. */
export type BlastRadius = "none" | "member" | "minority" | "majority" | "cluster";

export interface ReadContext {
  readonly target: Target;
  readonly signal: AbortSignal;
  /** Seeded; used to break ties. */
  readonly random: () => number;
  readonly runId: string;
  /** `fd-<run>-<step>`, the tag on everything that this step leaves behind. */
  readonly tag: string;
  /** True during planning, when files written by earlier steps don't exist yet. */
  readonly ahead: boolean;
  /** The `workload-ready` probes, whose pods `node: one` prefers. */
  readonly watched?: readonly ProbeSpec[];
  /** Names of the playbook's parameters, for advice that suggests `--set`. */
  readonly settable?: readonly string[];
  /** Only in a playbook with two sites. `target` is then the step's own. */
  readonly site?: SiteContext | undefined;
  /**
   * Output of an earlier step (such as a snapshot path) by step name; undefined if there is no such
   * step.
   */
  readonly output: (step: string) => Json | undefined;
}

/** Everything that a step will do, known before it starts. */
export interface StepPlan {
  /** The fault operations, in order. */
  readonly breaks: readonly Op[];
  /** The recovery procedure being rehearsed; empty if the undo does the recovery. */
  readonly recovers: readonly Op[];
  /**
   * Applies if a runbook follows: `breaks` only makes these machines, the runbook builds on them,
   * and `checks` then gather the evidence.
   */
  readonly byRunbook?:
    | {
        readonly breaks: readonly Op[];
        readonly machines: readonly string[];
        readonly checks: readonly Op[];
      }
    | undefined;
  /**
   * The recorded inverse of `breaks`, in order. Idempotent, and safe to run as soon as it is
   * recorded.
   */
  readonly undo: readonly Op[];
  /** Set if `undo` would discard writes once a part of `recovers` has run. */
  readonly noReturn?: NoReturn;
  /** Undo timeout in ms. Defaults to three minutes (UNDO_BUDGET_MS in runner/undo/timer.ts). */
  readonly undoWithinMs?: number;
  /**
   * Minimum time budget in ms for `breaks` and `recovers`, excluding the hold. Defaults to the
   * usual step budget.
   */
  readonly recoverWithinMs?: number;
  /**
   * Database bytes that its operations read and write, over all passes. Extends the step's time
   * budget; absent if negligible.
   */
  readonly dataBytes?: number;
  /**
   * Removes what a *completed* procedure deliberately leaves (old data folders, snapshots). Runs at
   * the end of the run.
   */
  readonly cleanup: readonly Op[];
  /** Members that are down during the fault. */
  readonly membersDown: readonly string[];
  /**
   * Pairs of members that can't reach each other during the fault but still reach a quorum. Any
   * that are also in `membersDown` are cut off from the leader, and are down until a member they
   * can reach is elected.
   */
  readonly membersApart?: readonly Pair[];
  /** Members that are down one at a time. `membersDown` then holds only the first. */
  readonly membersInTurn?: readonly string[];
  /** Kubernetes components that are down during the fault. */
  readonly componentsDown?: readonly string[];
  /** Nodes that accept no pods during the fault. */
  readonly nodesDown?: readonly string[];
  /** State of those nodes, if all their pods become unready. */
  readonly nodesState?: "down" | "cut off";
  /** Nodes that may stop reporting, if they differ from `nodesDown`. Auto-repair acts on these. */
  readonly nodesSilent?: readonly string[];
  /** Side effects that no probe would show. Both the plan and the run print them. */
  readonly warnings?: readonly Message[];
  /**
   * Pods that it deletes or evicts without pacing, as "namespace/name". `namespace` is set if it
   * may only read that one. `paced` are those that a budget lets go only in turn.
   */
  readonly podsDown?: {
    readonly pods: readonly string[];
    readonly paced?: readonly string[];
    readonly namespace?: string;
  };
  /** Data that the pods it moves leave on their node. */
  readonly nodeData?: NodeData;
  /** Services with `externalTrafficPolicy: Local` whose pods it moves off their node. */
  readonly localServices?: readonly string[];
  /**
   * Predictions from the current state, one sentence each, such as a budget that allows no
   * disruption.
   */
  readonly notes?: readonly string[];
  /** Things that exist on the victims and, as far as the drill knows, nowhere else. */
  readonly stands?: readonly AtRisk[];
  /** Output that later steps can refer to. */
  readonly output?: Json;
}

/** Members, components and nodes that are down during a step's fault. */
export function planVictims(plan: StepPlan): readonly string[] {
  return [...plan.membersDown, ...(plan.componentsDown ?? []), ...(plan.nodesDown ?? [])];
}

export interface Proof extends FromMessage {
  readonly proved: boolean;
  /** One sentence naming what changed, or what should have and did not. */
  readonly because: string;
  /**
   * The procedure ran but did not complete. This is a finding about the cluster and fails the run;
   * it casts no doubt on the drill.
   */
  readonly failed?: boolean;
  /** What is in the way, which decides the next step if the procedure fails. */
  readonly code?: FailureCode;
  /**
   * The fault is in, and only the cluster's reaction is missing. The run fails if that
   * outlasts the RTO.
   */
  readonly awaitsCluster?: true;
}

export interface HoldReading {
  readonly atMs: number;
  /** A fingerprint. */
  readonly value: Json;
}

/** About one reading a second; those that failed are left out. */
interface Held {
  /** The hold is one dose of a rise. */
  readonly isDose: boolean;
  readonly holdMs: number;
  readonly readings: readonly HoldReading[];
}

export interface HoldProof extends Pick<Proof, "proved" | "because" | "message"> {
  /** The fault's strength over the hold, and the same figure without it. */
  readonly dose?: { readonly measured: number; readonly usual: number };
}

/**
 * Lets a step `rise`. The operations of a higher dose must replace those of the last, and one undo
 * must cover all.
 */
interface Dose {
  readonly kind: DoseKind;
  readonly params: (dose: number) => Readonly<Record<string, unknown>>;
  /** Replaces the drill's proof, if that asks for more than a low dose shows. */
  readonly prove?: (evidence: readonly Json[]) => Proof;
}

/** The feature that judges backups adds its verdict. */
export interface EarlierRehearsal {
  readonly run: string;
}

/** The series of backups that a step rehearses, and its last rehearsal that passed. */
export interface BackupHistory {
  readonly subject: string;
  readonly earlier: EarlierRehearsal | null;
}

const NO_HISTORY: BackupHistory = { subject: "", earlier: null };

/**
 * A drill, with its parameter and state types. `S` is plain JSON: it is journaled and must be
 * enough to undo from.
 */
export interface DrillSpec<P extends z.ZodObject, S extends Json> {
  readonly id: string;
  readonly title: string;
  /** One or two sentences on what it breaks and what it shows. */
  readonly summary: string;
  readonly needs: readonly Capability[];
  /**
   * Capabilities that only some parameters need. `prepare` refuses without them, and can name an
   * alternative.
   */
  readonly alsoNeeds?: (params: z.output<P>) => readonly Capability[];
  readonly blastRadius: BlastRadius;
  /**
   * Only for a fault that stays until its undo. No service is asked to survive the loss of quorum,
   * or of all API servers.
   */
  readonly goal?: FaultGoal | ((params: z.output<P>) => FaultGoal);
  /** Ids of the standard probes that Firedrill supplies for it, besides those of etcd and the API. */
  readonly watchers?: readonly string[];
  /** What `plan --predict` does to its `nodesDown`, which must stay that way until the undo. */
  readonly nodeFault?: NodeFault;
  /** Absent if the playbook decides what happens. */
  readonly scenario?: Scenario;
  /** Later steps may restore the snapshot that it takes: `output` names its `file`. */
  readonly takesSnapshot?: true;
  /** Errors of its fault's operations that the drill exists to find. They fail the run. */
  readonly findingCodes?: readonly ErrorCode[];
  /** It restores a backup, so a pass proves that the backup is restorable. */
  readonly restoresBackup?: true;
  /** It runs only after `--upgrade-from` has installed an old release. */
  readonly needsOldRelease?: true;
  /** Contents of that backup; defaults to etcd. */
  readonly backupOf?: "objects" | "database";
  /** Names the series of backups that it rehearses; `prove` then gets that series' history. */
  readonly backupSubject?: (params: z.output<P>) => string;
  /** It may create workloads or nodes that the plan can't see yet. */
  readonly addsObjects?: true;
  /** It deletes the team's objects, so a deletion meanwhile can't be credited to the application. */
  readonly deletesObjects?: true;
  /** It makes a change of the team's, which no retry or schedule may repeat. */
  readonly runsOnce?: true;
  /** It makes a database fail over, which can lose the application's rows. */
  readonly failsOver?: true;
  /** With these parameters it runs a program of the team's, although its `needs` don't say so. */
  readonly runsCommand?: (params: z.output<P>) => boolean;
  /** It finds its victims by lists of all namespaces, so a playbook's `namespaces` confine it. */
  readonly staysInNamespaces?: (params: z.output<P>) => boolean;
  readonly params: P;
  /** The evidence that the fault took effect, for the docs. */
  readonly effect: string;
  /** Description of the undo, for the docs. */
  readonly undoes: string;
  /** Inspects the cluster and picks victims. Read-only. */
  readonly prepare: (context: ReadContext, params: z.output<P>) => Promise<S>;
  /** Pure: the same state and parameters give the same operations. */
  readonly plan: (state: S, params: z.output<P>) => StepPlan;
  /**
   * Kubernetes API permissions for its reads and operations, as far as they follow from its
   * parameters.
   */
  readonly permissions?: (params: z.output<P>) => readonly Permission[];
  /** Captures the state that is compared before and after to prove the effect. */
  readonly fingerprint: (context: ReadContext, state: S, params: z.output<P>) => Promise<Json>;
  /** `before` and `after` are fingerprints; `evidence` holds the operations' results, in order. */
  readonly prove: (
    before: Json,
    after: Json,
    state: S,
    evidence: readonly Json[],
    params: z.output<P>,
    history: BackupHistory,
  ) => Proof;
  /**
   * "state": the proof reads what is true now, so it is repeated after the undo, and must no longer
   * hold. "event": it shows what happened, such as a new process id or an operation's result.
   */
  readonly proves: "state" | "event";
  /** Replaces the repeated proof, if that can't tell. Names what is left, or returns null. */
  readonly findRemains?: (before: Json, now: Json, state: S, params: z.output<P>) => Text | null;
  /**
   * For an undo that restarts members without putting files back: whether they still need that.
   * It may say no only on positive evidence.
   */
  readonly needsRestart?: (context: ReadContext, state: S, params: z.output<P>) => Promise<boolean>;
  /** Judges the step's hold. Null leaves the first proof standing. */
  readonly proveHold?: (
    held: Held,
    state: S,
    evidence: readonly Json[],
    params: z.output<P>,
  ) => HoldProof | null;
  /**
   * Tries a network cut again before its undo, within about a second. Names what gets past its
   * rules, or returns null.
   */
  readonly findLeak?: (context: ReadContext, state: S, params: z.output<P>) => Promise<Text | null>;
  readonly dose?: Dose;
  readonly siteEffect?: (params: z.output<P>) => SiteEffect;
  /**
   * "break": the effect is visible once the fault operations finish. "recover": only after the
   * recovery procedure.
   */
  readonly proveAfter: "break" | "recover";
  /**
   * Timeout in ms for the effect to appear; default 20 s. For example, a lease changes hands only
   * after it expires.
   */
  readonly effectWithinMs?: number;
}

/** A type-erased drill, so that different drills fit in one array. */
export interface Drill {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  readonly blastRadius: BlastRadius;
  readonly scenario: Scenario | null;
  readonly watchers: readonly string[];
  readonly takesSnapshot: boolean;
  readonly findingCodes: readonly ErrorCode[];
  readonly restoresBackup: boolean;
  readonly needsOldRelease: boolean;
  /** It restores a copy, and leaves the original alone. */
  readonly rehearsesBackup: boolean;
  readonly backupOf: "etcd" | "objects" | "database";
  readonly runsOnce: boolean;
  readonly failsOver: boolean;
  readonly addsObjects: boolean;
  readonly deletesObjects: boolean;
  readonly nodeFault: NodeFault | null;
  readonly params: z.ZodObject;
  readonly effect: string;
  readonly undoes: string;
  readonly proveAfter: "break" | "recover";
  readonly proves: "state" | "event";
  readonly effectWithinMs: number | undefined;
  readonly dose: Dose | null;
  readonly bind: (params: Readonly<Record<string, unknown>>) => BoundDrill;
}

/** A drill with its parameters parsed; states pass through as JSON. */
export interface BoundDrill {
  readonly goal: FaultGoal | undefined;
  readonly alsoNeeds: readonly Capability[];
  readonly permissions: readonly Permission[];
  readonly staysInNamespaces: boolean;
  readonly runsCommand: boolean;
  readonly backupSubject: string | null;
  readonly siteEffect: SiteEffect | undefined;
  readonly prepare: (context: ReadContext) => Promise<Json>;
  readonly plan: (state: Json) => StepPlan;
  readonly fingerprint: (context: ReadContext, state: Json) => Promise<Json>;
  readonly prove: (
    before: Json,
    after: Json,
    state: Json,
    evidence: readonly Json[],
    history?: BackupHistory,
  ) => Proof;
  readonly findRemains: (before: Json, now: Json, state: Json) => Text | null;
  readonly needsRestart: (context: ReadContext, state: Json) => Promise<boolean>;
  readonly findLeak: (context: ReadContext, state: Json) => Promise<Text | null>;
  readonly proveHold:
    | ((held: Held, state: Json, evidence: readonly Json[]) => HoldProof | null)
    | null;
}

/** Erases a spec's type parameters. Parameters are parsed exactly once, here. */
export function defineDrill<P extends z.ZodObject, S extends Json>(spec: DrillSpec<P, S>): Drill {
  return {
    id: spec.id,
    title: spec.title,
    summary: spec.summary,
    needs: spec.needs,
    blastRadius: spec.blastRadius,
    scenario: spec.scenario ?? null,
    watchers: spec.watchers ?? [],
    nodeFault: spec.nodeFault ?? null,
    takesSnapshot: spec.takesSnapshot === true,
    findingCodes: spec.findingCodes ?? [],
    restoresBackup: spec.restoresBackup === true,
    needsOldRelease: spec.needsOldRelease === true,
    rehearsesBackup: spec.backupSubject !== undefined,
    backupOf: spec.backupOf ?? "etcd",
    deletesObjects: spec.deletesObjects === true,
    addsObjects: spec.addsObjects === true,
    runsOnce: spec.runsOnce === true,
    failsOver: spec.failsOver === true,
    params: spec.params,
    effect: spec.effect,
    undoes: spec.undoes,
    proveAfter: spec.proveAfter,
    proves: spec.proves,
    effectWithinMs: spec.effectWithinMs,
    dose: spec.dose ?? null,
    bind: (raw) => {
      const { proveHold } = spec;
      const params = spec.params.parse(raw);
      // Every state passed in came from this drill's `prepare`.
      const own = (state: Json): S => state as S;
      return {
        goal: typeof spec.goal === "function" ? spec.goal(params) : spec.goal,
        alsoNeeds: spec.alsoNeeds?.(params) ?? [],
        permissions: spec.permissions?.(params) ?? [],
        staysInNamespaces: spec.staysInNamespaces?.(params) ?? false,
        runsCommand: spec.runsCommand?.(params) ?? false,
        backupSubject: spec.backupSubject?.(params) ?? null,
        siteEffect: spec.siteEffect?.(params),
        prepare: (context) => spec.prepare(context, params),
        plan: (state) => spec.plan(own(state), params),
        fingerprint: (context, state) => spec.fingerprint(context, own(state), params),
        prove: (before, after, state, evidence, history = NO_HISTORY) =>
          spec.prove(before, after, own(state), evidence, params, history),
        findRemains: (before, now, state) => {
          if (spec.proves === "event") return null;
          if (spec.findRemains) return spec.findRemains(before, now, own(state), params);
          const proof = spec.prove(before, now, own(state), [], params, NO_HISTORY);
          return proof.proved ? (proof.message ?? proof.because) : null;
        },
        needsRestart: async (context, state) =>
          (await spec.needsRestart?.(context, own(state), params)) ?? true,
        findLeak: async (context, state) =>
          (await spec.findLeak?.(context, own(state), params)) ?? null,
        proveHold:
          proveHold === undefined
            ? null
            : (held, state, evidence) => proveHold(held, own(state), evidence, params),
      };
    },
  };
}
