// The facts that define an operation. The runner, measurements and reports rely on these, never on
// an operation's name.

import { z } from "zod";
import type { Message } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { Disruption } from "../application/disruption.ts";
import type { Permission } from "../kube/permission.ts";
import type { Verdict } from "../outcome.ts";
import type { RunSurroundings, Surroundings } from "../target/surroundings.ts";
import type { EndCheck } from "./end-checks.ts";
import type { Hit } from "./harms.ts";
import type { UndoCheck } from "./undone.ts";

/** An etcd member, by name. */
export const member = z.string().min(1);
/** A Kubernetes node by name, and its machine. */
export const node = z.string().min(1);
/** Marks what a step leaves, so that it can be found without a journal: `fd-<run>-<step>`. */
export const tag = z.string().regex(/^fd-[a-z0-9-]+$/);

/** Cluster parts that the report index counts as drilled or never drilled. */
export type ClusterPart =
  | "etcd-member"
  | "etcd-network"
  | "etcd-data"
  | "etcd-membership"
  | "etcd-leadership"
  | "etcd-storage"
  | "backup"
  | "apiserver"
  | "controller-manager"
  | "scheduler"
  | "kubelet"
  | "machine"
  | "node-network"
  | "container"
  | "pods"
  | "nodes"
  | "certificates"
  | "upgrade";

export type Known<O> = { readonly [K in keyof O]?: O[K] | undefined };

/**
 * An operation's main role, mapped to the facts that its definition must then state, even if only
 * as null.
 */
interface RequiredByRole {
  /** Breaks something. */
  fault: "part" | "fault";
  /** Reverses a fault. */
  undo: "undone";
  /** Any other change to the cluster: preparing, maintaining, cleaning up. */
  change: "part";
  /** Works on copies, and leaves the cluster as it is. */
  offline: never;
  /** Only waits. An undo skips it once another operation has failed. */
  wait: never;
  /** Prompts a person. Counts as a fault only if the step names victims. */
  prompt: never;
}
type Role = keyof RequiredByRole;

export interface Facts<O> {
  readonly role: Role;
  /** Kubernetes API permissions that it needs. */
  readonly permissions: ((op: Known<O>) => readonly Permission[]) | null;
  /**
   * Fields that may differ between a plan and its run, although the fault is the same. A plan's
   * digest covers all others.
   */
  readonly liveFields?: readonly (keyof O & string)[];
  /** The part of a cluster that it drills. */
  readonly part?: ClusterPart | ((op: O) => ClusterPart | null) | null;
  /**
   * Its description in a report: a clause to follow "after", or a hit that is merged with others.
   * If null, the report names the step.
   */
  readonly fault?: ((op: O) => Message | Hit | null) | null;
  /**
   * A step that contains it, or a wait, is a procedure, so reports name the step instead of its
   * hits.
   */
  readonly procedure?: true;
  /**
   * Its step is a change that stays, not a fault. The step has no undo and no timer, and no retry
   * repeats it.
   */
  readonly stays?: true;
  /** Verifies an undo that contains it. Null if the operation's success is enough. */
  readonly undone?: UndoCheck<O> | null;
  /**
   * Safe as an undo at any time and on each node independently, so a timer may run it before its
   * deadline.
   */
  readonly anyTime?: true;
  /** As an undo it removes only what has its step's tag, so such undos need no order. */
  readonly anyOrder?: true;
  /** No timer may end this fault before its deadline, whatever its undo is. */
  readonly neverEarly?: true;
  /** It runs before the undos of later steps, which would hang without it. */
  readonly unblocks?: true;
  /** A result in its evidence that counts towards the run's outcome. */
  readonly finding?: (
    op: O,
    evidence: Json,
  ) => { readonly verdict: Verdict; readonly text: Message } | null;
  /** As an undo it runs as soon as the runner dies, instead of at its deadline. */
  readonly withRunner?: true;
  /**
   * Safe as an undo after people have worked on the cluster. With "checks-quorum", also if they
   * have built a new etcd cluster.
   */
  readonly afterRepair?: "harmless" | "checks-quorum";
  /** Processes that its step stopped earlier may start again without ending the fault. */
  readonly releasesHold?: true;
  /** For a fault that builds up: how long after its start it had provably not yet struck. */
  readonly harmlessForMs?: (evidence: Json) => number | null;
  /** Detects that its fault ended before the undo. */
  readonly ended?: EndCheck<O>;
  /**
   * Adjacent operations with the same name and batch run concurrently, each on a different subject.
   * Without a batch it runs alone.
   */
  readonly batch?: (op: O) => string | null;
  /** Its effect on the pods of workloads. `evidence` is null before it has run. */
  readonly disrupts?: (op: O, evidence: Json) => Disruption | null;
  /** It replaces an application's release, and its evidence is a `ReleaseChanged`. */
  readonly changesRelease?: true;
  /** The etcd member that it takes down, which can't lead from then on. */
  readonly downs?: (op: O) => string | null;
  /** As a fault it makes answers slow, so slow answers say nothing about the machine. */
  readonly slows?: (op: O) => boolean;
  /** The snapshot state that its success proves. */
  readonly snapshot?: "taken" | "verified" | "restored";
  /** It rewinds etcd to an older revision, which Kubernetes cannot follow. */
  readonly rewindsEtcd?: true;
  /** It takes the old data out of every undo's reach, at a procedure's point of no return. */
  readonly keepsOldData?: true;
  /** It puts back files that processes load as they start, so its undo also restarts those. */
  readonly needsRestart?: true;
  /** It stops a process. An undo leaves it out if the restart is no longer needed. */
  readonly stopsProcess?: true;
  /** The value to record in its `surroundings` field, if it runs a user's command. */
  readonly surroundings?: (op: O, run: RunSurroundings) => Surroundings | null;
}

type Schema<Name extends string, Data extends z.ZodRawShape> = z.ZodObject<
  { op: z.ZodLiteral<Name> } & Data,
  z.core.$strict
>;
type FactsAbout<Name extends string, Data extends z.ZodRawShape> = Facts<
  z.output<Schema<Name, Data>>
>;

export interface Operation<Name extends string, Data extends z.ZodRawShape> {
  readonly name: Name;
  readonly schema: Schema<Name, Data>;
  readonly facts: FactsAbout<Name, Data>;
}

/**
 * Defines an operation. Once released, its name and data never change, because journals and undo
 * timers on nodes store them.
 */
export function operation<Name extends string, Data extends z.ZodRawShape, R extends Role>(
  name: Name,
  definition: { readonly role: R; readonly data: Data } & NoInfer<
    FactsAbout<Name, Data> & Record<RequiredByRole[R], unknown>
  >,
): Operation<Name, Data> {
  return {
    name,
    schema: z.strictObject({ op: z.literal(name), ...definition.data }),
    facts: definition,
  };
}
