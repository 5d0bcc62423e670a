// What the definition of an operation says. The runner, the measurements and the reports ask these facts, never an operation's name.
import { z } from "zod";
import type { Message } from "../../text/say.ts";
import type { Permission } from "../kube/permission.ts";
import type { RunSurroundings, Surroundings } from "../target/surroundings.ts";
import type { Hit } from "./harms.ts";
import type { EndCheck } from "./lasting.ts";
import type { UndoCheck } from "./undone.ts";

/** An etcd member, by name. */
export const member = z.string().min(1);
/** A Kubernetes node by name, and its machine. */
export const node = z.string().min(1);
/** Marks what a step leaves, so that it can be found without a journal: `fd-<run>-<step>`. */
export const tag = z.string().regex(/^fd-[a-z0-9-]+$/);

/** What the index of reports counts as drilled, or as never drilled. */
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

/** What an operation is mainly for, and the facts that its definition must then state, if only as null. */
interface RequiredByRole {
  /** Breaks something. */
  fault: "part" | "fault";
  /** Puts something back. */
  undo: "undone";
  /** Any other change to the cluster: preparing, maintaining, cleaning up. */
  change: "part";
  /** Works on copies, and leaves the cluster as it is. */
  offline: never;
  /** Only waits. An undo skips it once another operation has failed. */
  wait: never;
  /** Asks a person, who breaks nothing unless the step names victims. */
  prompt: never;
}
type Role = keyof RequiredByRole;

export interface Facts<O> {
  readonly role: Role;
  /** What it asks of the Kubernetes API. */
  readonly permissions: ((op: Known<O>) => readonly Permission[]) | null;
  /** The part of a cluster that it drills. */
  readonly part?: ClusterPart | ((op: O) => ClusterPart | null) | null;
  /** What a report calls it: a sentence to follow "after", or a hit that adds up with others. Null: the report names the step. */
  readonly fault?: ((op: O) => Message | Hit | null) | null;
  /** A step that holds it, or a wait, is a procedure: a report names the step instead of its hits. */
  readonly procedure?: true;
  /** How to verify an undo that holds it. Null: its own success is enough. */
  readonly undone?: UndoCheck<O> | null;
  /** As an undo it is safe at any moment, on each node by itself, so a timer may run it before its deadline. */
  readonly anyTime?: true;
  /** How to notice that its fault has ended before the undo. */
  readonly ended?: EndCheck<O>;
  /** Neighbours in a plan with the same name and batch run at once, each on another subject. Without a batch it runs alone. */
  readonly batch?: (op: O) => string | null;
  /** The etcd member that it takes down, and that cannot lead from then on. */
  readonly downs?: (op: O) => string | null;
  /** What its success shows about a snapshot. */
  readonly snapshot?: "taken" | "verified" | "restored";
  /** It takes etcd back to an older revision, which Kubernetes cannot follow. */
  readonly rewindsEtcd?: true;
  /** What to record in its field `surroundings`, when it runs a user's command. */
  readonly surroundings?: (op: O, run: RunSurroundings) => Surroundings | null;
}

type Schema<Name extends string, Data extends z.ZodRawShape> = z.ZodObject<{ op: z.ZodLiteral<Name> } & Data, z.core.$strict>;
type FactsAbout<Name extends string, Data extends z.ZodRawShape> = Facts<z.output<Schema<Name, Data>>>;

export interface Operation<Name extends string, Data extends z.ZodRawShape> {
  readonly name: Name;
  readonly schema: Schema<Name, Data>;
  readonly facts: FactsAbout<Name, Data>;
}

/** Defines an operation. Once released, its name and data never change: journals and dead-men on nodes hold them. */
export function operation<Name extends string, Data extends z.ZodRawShape, R extends Role>(
  name: Name,
  definition: { readonly role: R; readonly data: Data } & NoInfer<FactsAbout<Name, Data> & Record<RequiredByRole[R], unknown>>,
): Operation<Name, Data> {
  return { name, schema: z.strictObject({ op: z.literal(name), ...definition.data }), facts: definition };
}
