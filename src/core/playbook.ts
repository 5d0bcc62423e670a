// A playbook after parsing: every default filled in, every duration in milliseconds, every parameter valid.
import type { Json } from "../util/json.ts";
import type { Assertion } from "./assertion.ts";
import type { Drill } from "./drill.ts";
import type { Lookup } from "./findable.ts";
import type { CanarySpec } from "./kube/canaries.ts";
import type { ObjectiveSpec } from "./objective.ts";
import type { ProbeKind, ProbeSpec } from "./probe.ts";
import type { Alerting } from "./records/alarm.ts";
import type { Environment } from "./target/environment.ts";

/** What a playbook may name. One array each; see src/drills/index.ts, src/assertions/index.ts, src/probes/index.ts. */
export interface Registry {
  readonly drills: readonly Drill[];
  readonly assertions: readonly Assertion[];
  readonly probes: readonly ProbeKind[];
}

export interface Expectation {
  readonly assertion: string;
  /** Raw parameters, as validated; `Assertion.bind` parses them. */
  readonly params: Readonly<Record<string, unknown>>;
  /** Polled until true or this long, ms; 0 looks once. */
  readonly withinMs: number;
}

export type MethodStep =
  | {
      readonly kind: "drill";
      readonly name: string;
      readonly drill: string;
      readonly with: Readonly<Record<string, unknown>>;
      readonly holdMs: number;
      /** Something else has to end the fault within `holdMs`. */
      readonly heals?: true;
      readonly deadlineMs: number | null;
    }
  | { readonly kind: "undo"; readonly name: string; readonly of: string }
  | { readonly kind: "hold"; readonly name: string; readonly holdMs: number }
  | { readonly kind: "check"; readonly name: string; readonly expect: readonly Expectation[] };

export interface LocalTargetSpec {
  readonly type: "local";
  /** 1, 3 or 5. */
  readonly members: number;
  /** etcd's --quota-backend-bytes; null leaves etcd's default (2 GiB). */
  readonly quotaBytes: number | null;
  /** Further etcd arguments, e.g. ["--snapshot-count=1000"]. */
  readonly etcdArgs: readonly string[];
  /** Null: etcd only. */
  readonly kubernetes: LocalKubernetesSpec | null;
}

/** The Kubernetes layer of a local target. */
export interface LocalKubernetesSpec {
  /** KWOK nodes, 0 to 1000 and a bit; the first five have a kubelet process of their own. */
  readonly nodes: number;
  /** "own": API server n is bound to etcd member n, as kubeadm does it; "all": each to every member. */
  readonly etcd: "own" | "all";
  /** Workloads to drill with: namespace demo, and CoreDNS in kube-system. */
  readonly sample: boolean;
  /** Further arguments, --name=value each; the last one counts. */
  readonly apiServerArgs: readonly string[];
  readonly controllerManagerArgs: readonly string[];
  readonly schedulerArgs: readonly string[];
}

/** A kind cluster. */
export interface KindTargetSpec {
  readonly type: "kind";
  /** One of Firedrill's layouts by name ("ha"), or the path of a kind configuration file. */
  readonly config: string;
  /** Node image; null takes FIREDRILL_KIND_IMAGE, else kind's own. */
  readonly image: string | null;
  /** A cluster that stays: used when it is there, else made. Null: one for this run alone. */
  readonly name: string | null;
}

/** What a playbook's target is made of. */
export type TargetSpec = LocalTargetSpec | KindTargetSpec | { readonly type: "standalone" };

export interface Playbook {
  readonly file: string;
  readonly sha256: string;
  readonly name: string;
  readonly title: string;
  readonly description: string | null;
  readonly owner: string | null;
  readonly cadence: string | null;
  readonly controls: readonly string[];
  readonly parameters: Readonly<
    Record<
      string,
      { readonly type: string; readonly value: string | number | boolean; readonly default: Json; readonly description: string | null }
    >
  >;
  /** Parameters with `find`; absent where there are none. */
  readonly lookups?: readonly Lookup[];
  readonly requires: {
    readonly members: { readonly op: ">=" | "="; readonly count: number } | null;
    readonly etcdVersion: string | null;
    readonly apiServers: { readonly op: ">=" | "="; readonly count: number } | null;
    readonly nodes: { readonly op: ">=" | "="; readonly count: number } | null;
  };
  /** Environments that it may be run in. */
  readonly environments: readonly Environment[];
  /** Clusters that others use are asked less often than it says. */
  readonly gentle: boolean;
  readonly target: TargetSpec | null;
  readonly objectives: readonly ObjectiveSpec[];
  /** Null: no alarm is followed. */
  readonly alerting: Alerting | null;
  readonly probes: readonly ProbeSpec[];
  /** What people need for a repair. */
  readonly lifelines: readonly ProbeSpec[];
  /** Sentinel writer; null turned off. */
  readonly sentinel: { readonly everyMs: number; readonly deadlineMs: number } | null;
  readonly steadyState: readonly Expectation[];
  readonly guards: {
    /** null: the largest number that keeps quorum. */
    readonly maxUnavailableMembers: number | null;
    readonly allowQuorumLoss: boolean;
    readonly allowDataLoss: boolean;
    /** The playbook may leave no API server. */
    readonly allowApiOutage: boolean;
    readonly maxDurationMs: number;
    readonly stopWhen: readonly { readonly probe: string; readonly downForMs: number }[];
    /** The run is stopped as soon as one of these holds. */
    readonly stopWhenTrue: readonly Expectation[];
  };
  /** What Firedrill's own objects in the cluster look like. */
  readonly canaries: CanarySpec;
  /** How long probes run before the first step, ms. */
  readonly baselineMs: number;
  readonly method: readonly MethodStep[];
  readonly after: {
    /** Hold window: recovered means good for this long. */
    readonly recoveredForMs: number;
    /** Longest wait for recovery. */
    readonly recoverWithinMs: number;
    readonly soakMs: number;
    readonly expect: readonly Expectation[];
  };
}

/** One thing wrong with a playbook, with its place. Lines and columns from 1; end is exclusive. */
export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endColumn: number;
  /** Stable, e.g. "unknown-key"; listed in docs/errors.md. */
  readonly code: string;
  readonly message: string;
  readonly hint: string | null;
}
