import type { z } from "zod";
import type { Json } from "../util/json.ts";
import type { BackupVerdict, EarlierRehearsal } from "./backup/verdict.ts";
import type { Pair } from "./etcd/partition.ts";
import type { Permission } from "./kube/permission.ts";
import type { Op } from "./operations/index.ts";
import type { ProbeSpec } from "./probe.ts";
import type { FromMessage } from "./records/recorded.ts";
import type { AtRisk } from "./target/at-risk.ts";
import type { Capability, Target } from "./target/target.ts";

/** The kind of event that a drill rehearses, as `report clauses` groups them. */
export type Scenario = "component" | "machine" | "power" | "network" | "data" | "backup" | "overload" | "dependency" | "change";

/** How much of the cluster is without service while the fault is in; what guards reason about. */
export type BlastRadius = "none" | "member" | "minority" | "majority" | "cluster";

export interface ReadContext {
  readonly target: Target;
  readonly signal: AbortSignal;
  /** Seeded; decides between equals. */
  readonly random: () => number;
  readonly runId: string;
  /** `fd-<run>-<step>`: what this step's leftovers are tagged with. */
  readonly tag: string;
  /** True while a plan is made: what earlier steps write to files is not there yet. */
  readonly ahead: boolean;
  /** The `workload-ready` probes, whose pods `node: one` prefers. Absent under a plan that an earlier version made. */
  readonly watched?: readonly ProbeSpec[];
  /** What an earlier step of this run produced (a snapshot's path), by step name; undefined when there is no such step. */
  readonly output: (step: string) => Json | undefined;
}

/** What a step will do, all of it known before any of it happens. */
export interface StepPlan {
  /** Breaks something; in this order. */
  readonly breaks: readonly Op[];
  /** The recovery procedure that is being rehearsed; empty when the undo is the way back. */
  readonly recovers: readonly Op[];
  /** The recorded inverse of `breaks`: legal from the moment it is recorded, idempotent, in this order. */
  readonly undo: readonly Op[];
  /** Longest the undo may take, ms; absent: three minutes (UNDO_BUDGET_MS in runner/undo/undo.ts). */
  readonly undoWithinMs?: number;
  /** Time that `breaks` and `recovers` get at least, besides the hold, ms. Absent: the allowance of any step. */
  readonly recoverWithinMs?: number;
  /** Bytes of the database that its operations read and write, each pass counted: a step with much to do gets time for it. Absent: next to none. */
  readonly dataBytes?: number;
  /** Removes what a *completed* procedure leaves on purpose (old data folders, snapshots); runs at the end of the run. */
  readonly cleanup: readonly Op[];
  /** Members without service while the fault is in. */
  readonly membersDown: readonly string[];
  /**
   * Members that do not reach each other while the fault is in, and still reach a quorum. Those among them that are in `membersDown` are cut off from the
   * leader: without service until somebody leads whom they reach. Absent: none.
   */
  readonly membersApart?: readonly Pair[];
  /** Processes of the Kubernetes layer without service while the fault is in. */
  readonly componentsDown?: readonly string[];
  /** Nodes that take no pods while the fault is in. */
  readonly nodesDown?: readonly string[];
  /** What becomes of those nodes, where all of their pods stop being ready. */
  readonly nodesState?: "down" | "cut off";
  /** Pods that it deletes or evicts with nothing to pace it, as "namespace/name"; `namespace` where it may look only there. */
  readonly podsDown?: { readonly pods: readonly string[]; readonly namespace?: string };
  /** What the plan foretells of the state now, one sentence each: a budget that allows nothing. */
  readonly notes?: readonly string[];
  /** What the cluster has there and, as far as the drill knows, nowhere else. */
  readonly stands?: readonly AtRisk[];
  /** What later steps may refer to. */
  readonly output?: Json;
}

/** Everything that is without service while a step's fault is in. */
export function victimsOf(plan: StepPlan): readonly string[] {
  return [...plan.membersDown, ...(plan.componentsDown ?? []), ...(plan.nodesDown ?? [])];
}

export interface Proof extends FromMessage {
  readonly proved: boolean;
  /** One sentence naming what changed, or what should have and did not. */
  readonly because: string;
  /** It was carried out and did not get to its end: a finding about the cluster, which fails the run, not a doubt about the drill. */
  readonly failed?: boolean;
  /** Of a rehearsal: the answers that `proved` and `failed` follow from. */
  readonly backup?: BackupVerdict;
}

/** The series of backups that a step rehearses, and its last rehearsal that passed. */
export interface BackupHistory {
  readonly subject: string;
  readonly earlier: EarlierRehearsal | null;
}

const NO_HISTORY: BackupHistory = { subject: "", earlier: null };

/** A drill, with its parameter and state types. `S` is plain JSON: it is journaled and must be enough to undo from. */
export interface DrillSpec<P extends z.ZodObject, S extends Json> {
  readonly id: string;
  readonly title: string;
  /** One or two sentences: what it breaks and what it shows. */
  readonly summary: string;
  readonly needs: readonly Capability[];
  readonly blastRadius: BlastRadius;
  /** Absent where the playbook decides what happens. */
  readonly scenario?: Scenario;
  /** Later steps may restore the snapshot that it takes: `output` names its `file`. */
  readonly takesSnapshot?: true;
  /** It restores a backup: passed, it shows that one can be. */
  readonly restoresBackup?: true;
  /** What that backup holds. Absent: etcd. */
  readonly backupOf?: "objects" | "database";
  /** Names the series of backups that it rehearses; `prove` then gets that series' history. */
  readonly backupSubject?: (params: z.output<P>) => string;
  /** It may bring workloads or nodes that the plan can't see yet. */
  readonly addsObjects?: true;
  readonly params: P;
  /** What counts as evidence that it happened, for the docs. */
  readonly effect: string;
  /** What puts it back, for the docs. */
  readonly undoes: string;
  /** Looks, picks victims, touches nothing. */
  readonly prepare: (context: ReadContext, params: z.output<P>) => Promise<S>;
  /** Pure: the same state and parameters give the same operations. */
  readonly plan: (state: S, params: z.output<P>) => StepPlan;
  /** What its looks and its operations ask of the Kubernetes API, as far as its parameters tell. Absent: nothing. */
  readonly permissions?: (params: z.output<P>) => readonly Permission[];
  /** What is compared before and after to prove the effect. */
  readonly fingerprint: (context: ReadContext, state: S, params: z.output<P>) => Promise<Json>;
  /** `before` and `after` are two fingerprints; `evidence` what the operations returned, in order. */
  readonly prove: (before: Json, after: Json, state: S, evidence: readonly Json[], params: z.output<P>, history: BackupHistory) => Proof;
  /** "break": the effect shows when the breaking operations are done; "recover": only after the recovery procedure. */
  readonly proveAfter: "break" | "recover";
  /** Longest the effect may take to show, ms; default 20 s. A lease is taken over only after it has run out. */
  readonly effectWithinMs?: number;
}

/** A drill whose types are hidden, so that drills of different shapes live in one array. */
export interface Drill {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly needs: readonly Capability[];
  readonly blastRadius: BlastRadius;
  readonly scenario: Scenario | null;
  readonly takesSnapshot: boolean;
  readonly restoresBackup: boolean;
  /** It restores a copy, and leaves the original alone. */
  readonly rehearsesBackup: boolean;
  readonly backupOf: "etcd" | "objects" | "database";
  readonly addsObjects: boolean;
  readonly params: z.ZodObject;
  readonly effect: string;
  readonly undoes: string;
  readonly proveAfter: "break" | "recover";
  readonly effectWithinMs: number | undefined;
  readonly bind: (params: Readonly<Record<string, unknown>>) => BoundDrill;
}

/** A drill with its parameters parsed; states pass through as JSON. */
export interface BoundDrill {
  readonly permissions: readonly Permission[];
  readonly backupSubject: string | null;
  readonly prepare: (context: ReadContext) => Promise<Json>;
  readonly plan: (state: Json) => StepPlan;
  readonly fingerprint: (context: ReadContext, state: Json) => Promise<Json>;
  readonly prove: (before: Json, after: Json, state: Json, evidence: readonly Json[], history?: BackupHistory) => Proof;
}

/** Hides a spec's type parameters; parameters are parsed exactly once, here. */
export function defineDrill<P extends z.ZodObject, S extends Json>(spec: DrillSpec<P, S>): Drill {
  return {
    id: spec.id,
    title: spec.title,
    summary: spec.summary,
    needs: spec.needs,
    blastRadius: spec.blastRadius,
    scenario: spec.scenario ?? null,
    takesSnapshot: spec.takesSnapshot === true,
    restoresBackup: spec.restoresBackup === true,
    rehearsesBackup: spec.backupSubject !== undefined,
    backupOf: spec.backupOf ?? "etcd",
    addsObjects: spec.addsObjects === true,
    params: spec.params,
    effect: spec.effect,
    undoes: spec.undoes,
    proveAfter: spec.proveAfter,
    effectWithinMs: spec.effectWithinMs,
    bind: (raw) => {
      const params = spec.params.parse(raw);
      // The only states that come back in are the ones this drill's `prepare` gave out.
      const own = (state: Json): S => state as S;
      return {
        permissions: spec.permissions?.(params) ?? [],
        backupSubject: spec.backupSubject?.(params) ?? null,
        prepare: (context) => spec.prepare(context, params),
        plan: (state) => spec.plan(own(state), params),
        fingerprint: (context, state) => spec.fingerprint(context, own(state), params),
        prove: (before, after, state, evidence, history = NO_HISTORY) => spec.prove(before, after, own(state), evidence, params, history),
      };
    },
  };
}
