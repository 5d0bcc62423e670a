// What a run will do, resolved against the live target: printed, approved, and recorded before anything happens.
import type { Json } from "../util/json.ts";
import type { Pair } from "./etcd/partition.ts";
import type { AtRisk } from "./target/at-risk.ts";
import type { Need } from "./target/need.ts";

/** Who undoes a step at its deadline when the runner is gone. */
export interface AutoUndo {
  /** Machines with a timer of their own. */
  readonly nodes: readonly string[];
  /** The namespace of a pod that holds a timer. */
  readonly podIn?: string;
  /** Names of the operations that only the guardian, a process on the runner's machine, can do. */
  readonly guardian: readonly string[];
  /** What the nodes lack to do these themselves; absent where no node could. */
  readonly lacks?: string;
}

export interface PlannedStep {
  readonly id: string;
  readonly name: string;
  readonly kind: "drill" | "undo" | "hold" | "check";
  readonly drill: string | null;
  /** The playbook's own `with`, after expressions. */
  readonly with: Json;
  /** Members, processes and nodes picked when the plan was made. */
  readonly victims: readonly string[];
  readonly holdMs: number;
  /** The hold ends when something else ends the fault, and the run fails if nothing does. */
  readonly heals?: true;
  /** Dead-man deadline, from the start of the step. */
  readonly deadlineMs: number;
  readonly breaks: readonly string[];
  readonly recovers: readonly string[];
  readonly undo: readonly string[];
  /** Absent without an undo, and in older plans. No part of the digest. */
  readonly autoUndo?: AutoUndo | "supervisor" | "person";
  /** Its timers also fire as soon as the runner is gone. No part of the digest. */
  readonly undoesEarly?: true;
  /** Of an undo step: the step it undoes. */
  readonly undoes: string | null;
  /** e.g. "1 of 3 members down, quorum (2) kept". */
  readonly blastRadius: string;
  /** Nodes that it takes out of service; absent where it takes none. No part of the digest, which older plans have without it. */
  readonly nodesDown?: readonly string[];
  /** Members that it keeps from reaching each other while both reach a quorum; absent where there are none, and no part of the digest either. */
  readonly membersApart?: readonly Pair[];
  /** What its drill foretells of the state now. No part of the plan's digest: numbers change while the plan stays the same. */
  readonly notes?: readonly string[];
  /** What the cluster has on these nodes and nowhere else. No part of the digest either. */
  readonly stands?: readonly AtRisk[];
}

export interface Plan {
  readonly playbook: { readonly name: string; readonly sha256: string };
  readonly parameters: Readonly<Record<string, Json>>;
  readonly target: {
    readonly type: string;
    readonly fingerprint: string;
    readonly throwAway: boolean;
    readonly members: readonly { readonly name: string; readonly id: string | null }[];
    /** Processes of the Kubernetes layer; absent where there is none. */
    readonly components?: readonly string[];
  };
  readonly seed: number;
  /** `node: one` prefers nodes with watched pods. Absent in older plans, and no part of the digest, which holds the picks. */
  readonly prefersWatched?: true;
  readonly steps: readonly PlannedStep[];
  /** Longest the run may take with its undo. Absent in older plans, and no part of the digest. */
  readonly longestMs?: number;
  /** What the operations take besides the target. Absent in older plans. No part of the digest: free space changes. */
  readonly needs?: readonly Need[];
  /** What commands of the playbook's find around them; absent when there are none. No part of the digest: files are elsewhere on another machine. */
  readonly commands?:
    | {
        readonly folder: string;
        readonly variables: Readonly<Record<string, string>>;
        /** The kubeconfig of those that inherit it. */
        readonly shellKubeconfig?: string;
        /** The `argv` of each `command` probe, by id. */
        readonly probes?: Readonly<Record<string, readonly string[]>>;
      }
    | undefined;
}
