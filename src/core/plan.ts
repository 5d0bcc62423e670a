// A run's plan, resolved against the live target. It is printed, approved and recorded before
// anything happens. runner/plan/digest.ts lists the fields that an approval covers.

import type { Json } from "../util/json.ts";
import type { Pair } from "./etcd/partition.ts";
import type { FaultGoal } from "./fault-goal.ts";
import type { Acceptance } from "./harm.ts";
import type { Impact } from "./planning/impact.ts";
import type { PlannedOperations } from "./planning/operations.ts";
import type { SuppliedPart } from "./planning/supplied-part.ts";
import type { Rise } from "./rise.ts";
import type { AtRisk } from "./target/at-risk.ts";
import type { Need } from "./target/need.ts";

/** The timers that undo a step at its deadline if the runner is gone. */
export interface AutoUndo {
  /** Machines with a timer of their own. */
  readonly nodes: readonly string[];
  /** These machines hear from the runner only through the Kubernetes API. */
  readonly throughApi?: true;
  /** The namespace of a pod that holds a timer. */
  readonly podIn?: string;
  /** Names of the operations that only the guardian, a process on the runner's machine, can run. */
  readonly guardian: readonly string[];
  /** The prerequisite that the nodes lack to run these themselves; absent if no node ever could. */
  readonly lacks?: string;
}

export interface PlannedRunbook {
  readonly file: string;
  readonly sha256: string;
  readonly by: "people" | "firedrill";
  readonly limitMs: number;
  readonly steps: readonly {
    readonly title: string;
    readonly on: readonly string[];
    readonly commands: readonly string[];
  }[];
  /** Places where it names a host, context or kubeconfig that may not be the target's. */
  readonly outside: readonly string[];
  /** Places where it names the context of a site that is cut off by then. */
  readonly needsLost?: readonly { readonly site: string; readonly by: string }[];
  /** Which blocks don't run, and why. */
  readonly leftOut?: readonly string[];
}

/** A command or listing that people are shown, besides the blocks that Firedrill could run. */
export interface PlannedListing {
  /** The number of its step, or else the heading above it. */
  readonly under: number | string;
  /** How many of that step's `commands` come before it. */
  readonly after: number;
  readonly line: number;
  readonly code: string;
  readonly isInline: boolean;
}

export interface PlannedStep {
  readonly id: string;
  readonly name: string;
  readonly kind: "drill" | "undo" | "hold" | "check" | "runbook";
  readonly drill: string | null;
  readonly site?: string;
  /** The playbook's `with`, with expressions evaluated. */
  readonly with: Json;
  /** Members, processes and nodes picked when the plan was made. */
  readonly victims: readonly string[];
  readonly holdMs: number;
  /** Absent if the step leaves no fault in place. */
  readonly goal?: FaultGoal;
  /** The undo waits for the service to recover, until this long after the fault began. */
  readonly maxHoldMs?: number;
  /** The hold ends when something else ends the fault, and the run fails if nothing does. */
  readonly heals?: true;
  /** `holdMs` is then for each dose. */
  readonly rise?: Rise;
  /** The longest that the fault can last. Its timer fires then, and guards count this figure. */
  readonly deadlineMs: number;
  /** Only for drills. The next three fields put them in words. */
  readonly operations?: PlannedOperations;
  readonly breaks: readonly string[];
  readonly recovers: readonly string[];
  readonly undo: readonly string[];
  /** Absent without an undo. Not part of the digest. */
  readonly autoUndo?: AutoUndo | "supervisor" | "person";
  /** Its timers also fire as soon as the runner is gone. Not part of the digest. */
  readonly undoesEarly?: true;
  /** For an undo step, the step that it undoes. */
  readonly undoes: string | null;
  /** Only for drills. */
  readonly impact?: Impact;
  /** The impact in words, e.g. "1 of 3 members down, quorum (2) kept". */
  readonly blastRadius: string;
  /**
   * Nodes that it takes out of service, if any. Not part of the digest.
   */
  readonly nodesDown?: readonly string[];
  /** The workloads whose ready pods it takes, if any. Not part of the digest. */
  readonly workloadsHit?: readonly string[];
  /** Nodes that may stop reporting. Empty for a drain. */
  readonly nodesSilent?: readonly string[];
  /** Its machines have to boot before they report again. */
  readonly bootsNodes?: true;
  /**
   * Pairs of members that it cuts off from each other while both still reach a quorum, if any. Not
   * part of the digest.
   */
  readonly membersApart?: readonly Pair[];
  /** Members that it takes down one at a time, if any. Not part of the digest. */
  readonly membersInTurn?: readonly string[];
  /**
   * The drill's predictions from the current state. Not part of the digest, since the numbers
   * change while the plan doesn't.
   */
  readonly notes?: readonly string[];
  /** Things that exist only on these nodes. Not part of the digest. */
  readonly stands?: readonly AtRisk[];
  readonly runbook?: PlannedRunbook;
  /** Set if people follow it. */
  readonly runbookListings?: readonly PlannedListing[];
  /** Where a reader may see other steps than Firedrill does. Not part of the digest. */
  readonly runbookDoubts?: readonly string[];
  /** The titles of its steps with their strike-through, if any has one. Not part of the digest. */
  readonly runbookTitles?: readonly string[];
  /** What `validate` finds in the runbook, for the target's versions. Not part of the digest. */
  readonly runbookProblems?: readonly {
    readonly line: number;
    readonly code: string;
    readonly message: string;
  }[];
}

/** Whether the step takes down a node that has no API server. */
export function hitsWorker({ nodesDown = [], victims }: PlannedStep): boolean {
  return nodesDown.some((node) => !victims.includes(`apiserver-${node}`));
}

export const DIGEST_VERSION = 2;

export interface Plan {
  readonly digestVersion?: typeof DIGEST_VERSION;
  readonly playbook: { readonly name: string; readonly sha256: string };
  readonly parameters: Readonly<Record<string, Json>>;
  /** A slow digest of the parameters' real values, if one of them is masked. */
  readonly secretsDigest?: string;
  readonly target: {
    readonly type: string;
    readonly fingerprint: string;
    readonly throwAway: boolean;
    readonly members: readonly { readonly name: string; readonly id: string | null }[];
    /** Kubernetes processes; absent without Kubernetes. */
    readonly components?: readonly string[];
  };
  /** The machine of each etcd member that has another name. Not part of the digest. */
  readonly memberMachines?: Readonly<Record<string, string>>;
  readonly seed: number;
  /** The defaults that Firedrill added to the playbook, or had to leave out. */
  readonly suppliedParts?: readonly SuppliedPart[];
  /** The same in words. A stored plan may have only these. */
  readonly supplied?: readonly string[];
  /** What the run promises to measure. It follows from the playbook, so it is not in the digest. */
  readonly measures?: readonly string[];
  /** Why defaults were left out. Not part of the digest, so that the reasons can be reworded. */
  readonly unwatched?: readonly string[];
  readonly accept?: readonly Acceptance[];
  /** The digest of its suite's `spec.workloads`, whose requests may hold text that is not to be shown. */
  readonly workloadsDigest?: string;
  readonly steps: readonly PlannedStep[];
  /**
   * Maximum duration of the run, including its undo. Not part of the digest.
   */
  readonly longestMs?: number;
  /**
   * Prerequisites of the operations besides the target. Not part of the
   * digest, since free space changes.
   */
  readonly needs?: readonly Need[];
  /**
   * Execution context of the playbook's commands, if it has any. Not part of the digest, since
   * paths differ between machines.
   */
  readonly commands?:
    | {
        readonly folder: string;
        readonly variables: Readonly<Record<string, string>>;
        /** The kubeconfig for commands that inherit it. */
        readonly shellKubeconfig?: string;
        /** The `argv` of each `command` probe, by id. */
        readonly probes?: Readonly<Record<string, readonly string[]>>;
      }
    | undefined;
}
