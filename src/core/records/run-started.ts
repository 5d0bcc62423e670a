// The first line of a journal: what is run, where, by whom, and under which rules.

import type { Message } from "../../text/say.ts";
import type { Json } from "../../util/json.ts";
import type { Acceptance } from "../harm.ts";
import type { ObjectiveSpec } from "../objective.ts";
import type { Environment } from "../target/environment.ts";
import type { PartOfExercise } from "./approval.ts";
import type { Invocation } from "./invocation.ts";
import type { Rules } from "./rules.ts";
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
  };
  readonly parameters: Readonly<Record<string, Json>>;
  /**
   * The backup, database or service that is drilled (`subject.ts`). Absent without one, and up to
   * 0.3.
   */
  readonly subject?: string;
  /** The run only restores copies of backups, and injects no fault. Absent up to 0.3. */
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
    /** Absent up to 0.1.0. */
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
    /** Absent up to 0.4. */
    readonly arch?: string;
    readonly cpus: number;
    readonly pid: number;
    readonly startTime: string;
    readonly bootId: string;
  };
  readonly operator: string;
  /** Absent up to 0.5. */
  readonly invocation?: Invocation;
  /** Absent outside CI, and up to 0.4. */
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
  readonly rules: Rules;
  /** The time limits at which a guard stops the run. Absent in older journals. */
  readonly stops?: {
    readonly maxDurationMs: number;
    readonly stopWhen: readonly { readonly probe: string; readonly downForMs: number }[];
  };
  /** Absent for a v1 playbook. */
  readonly apiVersion?: "v2";
  readonly accept?: readonly Acceptance[];
  /** Supplied watchers that had to be left out, each with the reason. */
  readonly unwatched?: readonly Message[];
}

/** Whether redundancy, elections and cluster settings are relevant to a run. */
export function measuresCluster({
  copyOnly,
  target,
}: Pick<RunStarted, "copyOnly" | "target">): boolean {
  return copyOnly !== true && target.type !== "standalone" && target.type !== "sites";
}
