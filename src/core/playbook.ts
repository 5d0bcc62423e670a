// A playbook after parsing: every default filled in, every duration in milliseconds, every
// parameter valid.

import type { Message } from "../text/say.ts";
import type { Json } from "../util/json.ts";
import type { DeploySpec } from "./application/deploy.ts";
import type { ByWorkload, WorkloadSettings } from "./application/workload-settings.ts";
import type { Assertion } from "./assertion.ts";
import type { Drill } from "./drill.ts";
import type { FaultGoal } from "./fault-goal.ts";
import type { Lookup } from "./findable.ts";
import type { Acceptance } from "./harm.ts";
import type { CanarySpec } from "./kube/canary/spec.ts";
import type { ObjectiveSpec } from "./objective.ts";
import type { SuppliedPart, Watcher } from "./planning/supplied-part.ts";
import type { ProbeKind, ProbeSpec } from "./probe.ts";
import type { Alerting } from "./records/alarm.ts";
import type { SiteGoal } from "./records/site-effect.ts";
import type { Rise } from "./rise.ts";
import type { Runbook } from "./runbook/document.ts";
import type { Machines, Values } from "./runbook/settings.ts";
import type { SiteSpec } from "./sites/spec.ts";
import type { Environment } from "./target/environment.ts";

/**
 * The drills, assertions and probes that a playbook can name; see src/drills/index.ts,
 * src/assertions/index.ts, src/probes/index.ts.
 */
export interface Registry {
  readonly drills: readonly Drill[];
  readonly assertions: readonly Assertion[];
  readonly probes: readonly ProbeKind[];
}

export interface Expectation {
  readonly assertion: string;
  readonly site?: string;
  /** Raw parameters, as validated; `Assertion.bind` parses them. */
  readonly params: Readonly<Record<string, unknown>>;
  /** Polling timeout in ms; 0 checks once. */
  readonly withinMs: number;
}

export interface RunbookStepSettings {
  /** The step's number, title or Runme name. */
  readonly key: string;
  readonly on?: Machines | undefined;
  readonly timeoutMs?: number | undefined;
  readonly mayFail: boolean;
  readonly skip: boolean;
  readonly expect: readonly Expectation[];
}

export interface RunbookSpec {
  readonly kind: "runbook";
  readonly name: string;
  readonly site?: string;
  readonly becomes?: SiteGoal;
  /** As written in the playbook. */
  readonly file: string;
  /**
   * Absent until the playbook's files have been read. `assigned` are the variables that the runbook
   * sets itself.
   */
  readonly loaded?: {
    readonly path: string;
    readonly runbook: Runbook;
    readonly assigned: ReadonlySet<string>;
  };
  readonly by: "people" | "firedrill";
  readonly limitMs: number;
  readonly waitMs: number;
  readonly values: Values;
  readonly on: Machines | undefined;
  readonly steps: readonly RunbookStepSettings[];
  /** Null means the steady state and full redundancy. */
  readonly until: readonly Expectation[] | null;
  readonly allow: readonly string[];
  readonly showOutput: boolean;
}

export function stepExpectations(step: MethodStep): readonly Expectation[] {
  if (step.kind === "runbook")
    return [...(step.until ?? []), ...step.steps.flatMap(({ expect }) => expect)];
  return step.kind === "check" ? step.expect : [];
}

export type MethodStep =
  | RunbookSpec
  | {
      readonly kind: "drill";
      readonly name: string;
      readonly drill: string;
      readonly site?: string;
      readonly with: Readonly<Record<string, unknown>>;
      readonly holdMs: number;
      /**
       * `holdMs` is then the least. "auto" holds until recovered only on a disposable cluster, and
       * becomes "confirmed" elsewhere.
       */
      readonly holdUntil?: "auto" | "until-recovered" | "confirmed";
      /** Overrides the drill's. */
      readonly goal?: FaultGoal;
      /** Something else has to end the fault within `holdMs`. */
      readonly heals?: true;
      /** `holdMs` is then the least for each dose. */
      readonly rise?: Rise;
      readonly deadlineMs: number | null;
      /** The deadline is the step's `maxDuration`, so the timer may fire sooner. */
      readonly isDeadlineCap?: true;
    }
  | { readonly kind: "undo"; readonly name: string; readonly of: string }
  | { readonly kind: "hold"; readonly name: string; readonly holdMs: number }
  | { readonly kind: "check"; readonly name: string; readonly expect: readonly Expectation[] };

export type DrillStep = Extract<MethodStep, { kind: "drill" }>;

export interface LocalTargetSpec {
  readonly type: "local";
  /** 1, 3 or 5. */
  readonly members: number;
  /** etcd's --quota-backend-bytes; null leaves etcd's default (2 GiB). */
  readonly quotaBytes: number | null;
  /** Extra etcd arguments, e.g. ["--snapshot-count=1000"]. */
  readonly etcdArgs: readonly string[];
  /** Null: etcd only. */
  readonly kubernetes: LocalKubernetesSpec | null;
}

/** The Kubernetes layer of a local target. */
export interface LocalKubernetesSpec {
  /**
   * Number of KWOK nodes, from 0 to just over 1000. The first five have their own kubelet process.
   */
  readonly nodes: number;
  /**
   * "own" connects API server n to etcd member n, as kubeadm does; "all" connects each to every
   * member.
   */
  readonly etcd: "own" | "all";
  /** Whether to add sample workloads: namespace demo, and CoreDNS in kube-system. */
  readonly sample: boolean;
  /** Extra arguments as --name=value; the last occurrence wins. */
  readonly apiServerArgs: readonly string[];
  readonly controllerManagerArgs: readonly string[];
  readonly schedulerArgs: readonly string[];
}

export interface KindTargetSpec {
  readonly type: "kind";
  /** One of Firedrill's layouts by name ("ha"), or the path of a kind configuration file. */
  readonly config: string;
  /** Node image; null uses FIREDRILL_KIND_IMAGE, or else kind's default. */
  readonly image: string | null;
  /**
   * Name of a persistent cluster, created if it doesn't exist. Null creates one for this run only.
   */
  readonly name: string | null;
  readonly deploy?: DeploySpec | undefined;
}

export type TargetSpec = LocalTargetSpec | KindTargetSpec | { readonly type: "standalone" };

/** The watchers that a playbook gets if its target allows them. */
export interface Offered {
  readonly probes: readonly ProbeSpec[];
  readonly steadyState: readonly Expectation[];
  readonly expect: readonly Expectation[];
}

/**
 * Lists the offered probes that suit the cluster. `api-write` needs a namespace, which the policies
 * of a real cluster may refuse. Its reads go through etcd's quorum too.
 */
export function offeredProbes(
  offered: Offered | undefined,
  isDisposable: boolean,
): readonly ProbeSpec[] {
  return (offered?.probes ?? []).filter(({ type }) => isDisposable || type !== "api-write");
}

export interface Supplied {
  readonly parts: readonly SuppliedPart[];
  /** The ids of the standard probes, and of `client-paths`, that the playbook turns off. */
  readonly turnedOff?: readonly string[];
  /** Watchers that have nothing to watch on the target, each with the reason. */
  readonly unwatched: readonly { readonly watcher: Watcher; readonly withReason: Message }[];
}

export interface Playbook {
  /** Present until the target is known. */
  readonly offered?: Offered;
  readonly supplied: Supplied;
  readonly accept?: readonly Acceptance[];
  /** From its suite, if it judges workloads. */
  readonly workloads?: ByWorkload<WorkloadSettings>;
  readonly file: string;
  readonly sha256: string;
  /** The digest of the values under `spec`, which comments and formatting don't change. */
  readonly specDigest?: string;
  readonly name: string;
  readonly title: string;
  readonly description: string | null;
  readonly owner: string | null;
  readonly cadence: string | null;
  readonly controls: readonly string[];
  readonly parameters: Readonly<
    Record<
      string,
      {
        readonly type: string;
        readonly value: string | number | boolean;
        readonly default: Json;
        readonly description: string | null;
      }
    >
  >;
  /** Parameters with `find`, if any. */
  readonly lookups?: readonly Lookup[];
  /** The pods to kill, if the team didn't name them. Only known once it is fitted to a target. */
  readonly guessedPods?: { readonly namespace: string; readonly selector: string };
  readonly requires: {
    readonly members: { readonly op: ">=" | "="; readonly count: number } | null;
    readonly etcdVersion: string | null;
    readonly apiServers: { readonly op: ">=" | "="; readonly count: number } | null;
    readonly nodes: { readonly op: ">=" | "="; readonly count: number } | null;
  };
  /** Environments that it may be run in. */
  readonly environments: readonly Environment[];
  /** Set if the run stays in these namespaces. Empty until the team names them. */
  readonly namespaces?: readonly string[];
  /** On shared clusters, probe less often than the playbook specifies. */
  readonly gentle: boolean;
  readonly target: TargetSpec | null;
  /** Two, if any. */
  readonly sites?: readonly SiteSpec[];
  readonly objectives: readonly ObjectiveSpec[];
  /** Null if no alarm is tracked. */
  readonly alerting: Alerting | null;
  readonly probes: readonly ProbeSpec[];
  /** Probes of the services that people need for a repair. */
  readonly lifelines: readonly ProbeSpec[];
  /** The sentinel writer; null if disabled. */
  readonly sentinel: { readonly everyMs: number; readonly deadlineMs: number } | null;
  readonly steadyState: readonly Expectation[];
  readonly guards: {
    /** Null means the largest number that keeps quorum. */
    readonly maxUnavailableMembers: number | null;
    readonly allowQuorumLoss: boolean;
    readonly allowDataLoss: boolean;
    /** The playbook may take down every API server. */
    readonly allowApiOutage: boolean;
    readonly maxDurationMs: number;
    readonly stopWhen: readonly { readonly probe: string; readonly downForMs: number }[];
    /** The run is stopped as soon as one of these holds. */
    readonly stopWhenTrue: readonly Expectation[];
  };
  /** Settings for the objects that Firedrill creates in the cluster. */
  readonly canaries: CanarySpec;
  /** Set if pods check their tokens, Service routes and DNS. An empty image is the default one. */
  readonly clientPaths?: { readonly image: string };
  /** Time in ms that probes run before the first step. */
  readonly baselineMs: number;
  readonly method: readonly MethodStep[];
  readonly after: {
    /** The target must stay healthy for this long to count as recovered. */
    readonly recoveredForMs: number;
    /** Timeout for recovery. */
    readonly recoverWithinMs: number;
    readonly soakMs: number;
    readonly expect: readonly Expectation[];
  };
}

/**
 * One problem in a playbook, with its position. Lines and columns start at 1; the end is exclusive.
 */
export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endColumn: number;
  /** Stable, e.g. "unknown-key"; listed in docs/reference/errors.md. */
  readonly code: string;
  readonly message: string;
  readonly hint: string | null;
}
