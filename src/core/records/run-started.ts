// The first line of a journal: what is run, where, by whom, and under which rules.

import type { Message } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { Acceptance } from "../harm.ts";
import type { ObjectiveSpec } from "../objective.ts";
import type { Environment } from "../target/environment.ts";
import type { PartOfExercise } from "./approval.ts";
import type { Invocation } from "./invocation.ts";
import type { Source } from "./source.ts";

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
    /** See `Playbook`. Absent in the runs of 0.7.0 and earlier. */
    readonly specDigest?: string;
  };
  readonly parameters: Readonly<Record<string, Json>>;
  /**
   * The backup, database or service that is drilled (`subject.ts`). Absent without one.
   */
  readonly subject?: string;
  /** The run only restores copies of backups, and injects no fault. */
  readonly copyOnly?: true;
  /** Names of the playbook's two sites. */
  readonly sites?: readonly string[];
  /** Participants aren't told what broke until the runbook has ended. */
  readonly blind?: true;
  readonly objectives: readonly ObjectiveSpec[];
  readonly target: {
    readonly type: string;
    readonly name: string;
    readonly fingerprint: string;
    readonly disposable: boolean;
    readonly environment?: Environment;
    readonly throwAway: boolean;
    /** Set if requests went through a relay. */
    readonly relayed?: true;
  };
  /**
   * `pid` and `startTime` show whether the runner is still alive, `bootId` whether the machine has
   * rebooted.
   */
  readonly host: {
    readonly name: string;
    readonly os: string;
    readonly arch?: string;
    readonly cpus: number;
    readonly pid: number;
    readonly startTime: string;
    readonly bootId: string;
  };
  readonly operator: string;
  readonly invocation?: Invocation;
  /** Absent outside CI. */
  readonly source?: Source;
  /** Digest of the reviewed plan; absent if the run was started without one. */
  readonly approvedPlan?: string;
  /** In an exercise, `approvedPlan` is the digest of the exercise's plan. */
  readonly exercise?: PartOfExercise;
  readonly seed: number;
  readonly repeat: { readonly index: number; readonly of: number } | null;
  /**
   * Monotonic clock reading at `atMs` 0, so that another process in the same boot can compare
   * times.
   */
  readonly monoAnchorMs: number;
  readonly ledgerHead: string;
  /** The playbook's canary namespace; absent if the run creates its own. */
  readonly canaryNamespace?: string;
  /** The playbook's `namespaces`, which `recover` stays in too. */
  readonly namespaces?: readonly string[];
  /** Namespaces that probes name for their pods, which `recover` removes. */
  readonly podNamespaces?: readonly { readonly namespace: string; readonly site?: string }[];
  readonly rules: {
    readonly recoveredForMs: number;
    readonly recoverWithinMs: number;
    readonly soakMs: number;
  };
  /** The time limits at which a guard stops the run. */
  readonly stops?: {
    readonly maxDurationMs: number;
    readonly stopWhen: readonly { readonly probe: string; readonly downForMs: number }[];
  };
  readonly apiVersion?: "v2";
  readonly accept?: readonly Acceptance[];
  /** The standard probes and checks that the playbook turned off by name. */
  readonly turnedOff?: readonly string[];
  /** Supplied watchers that were left out, each with the reason. */
  readonly unwatched?: readonly Message[];
}

/** Whether redundancy, elections and cluster settings are relevant to a run. */
export function measuresCluster({
  copyOnly,
  target,
}: Pick<RunStarted, "copyOnly" | "target">): boolean {
  return copyOnly !== true && target.type !== "standalone" && target.type !== "sites";
}
