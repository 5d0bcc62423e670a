// The events that a run journals about each workload of a team's application, and the result that
// its record holds for each.
import type { Fragility } from "../../../core/application/fragile.ts";
import type { Role } from "../../../core/application/roles.ts";

import type { WorkloadLimits } from "../../../core/application/workload-settings.ts";
import type { WorkloadTraits } from "../../../core/application/workload-traits.ts";
import type { Verdict } from "../../../core/outcome.ts";
import type { FromMessage } from "../../../core/records/recorded.ts";
import type { ErrorKind } from "./error-kinds.ts";
import type { PodSigns } from "./pod-signs.ts";

/** A workload that a `service` probe was to ask, recorded before the first sample. */
export interface WorkloadWatched extends FromMessage {
  /** Its name, settings and pods. */
  readonly traits: WorkloadTraits;
  /** The probes that ask its Services. */
  readonly probes: readonly string[];
  /** The reason that none does. */
  readonly unasked?: string;
  /** Another run tests it, so this one's fault need not reach it. */
  readonly isBystander?: boolean;
  /** Only for a probe with `others`, whose runs also record the pods of each workload. */
  readonly role?: Role;
  /** The reason that it is an onlooker, although the selection includes it. */
  readonly sparedFor?: Fragility;
  /** It has no Service for clients, so only its replicas are judged. */
  readonly isWorker?: boolean;
  /** A release brought it after the probes had started, so it counts as a worker. */
  readonly isAdded?: true;
  /** It is a store or may use other workloads, and the team named no page that tests that. */
  readonly needsPage?: boolean;
  /** Routes and pages that could not be asked. They change no verdict. */
  readonly untested?: readonly UntestedRequest[];
  /** From the suite: with only this drill's known failures, and the full names of what it needs. */
  readonly limits?: WorkloadLimits;
}

/** A route or page that the run could not ask, and the reason. */
export interface UntestedRequest extends FromMessage {
  /** Such as "Ingress shop/web". */
  readonly subject: string;
  readonly why: string;
  /** It is a route that answered before this command's upgrade, and no longer does. That fails. */
  readonly hasDied?: true;
}

/**
 * The stage of a pod's life. A `starting` pod has not been ready since its container last started;
 * an `unready` one has.
 */
export type PodState = "starting" | "ready" | "unready" | "terminating" | "gone";

/** A pod as it was just after its state changed. */
export interface PodChange {
  /** "shop/web" */
  readonly workload: string;
  /** Without the namespace. A StatefulSet's pod returns under the same name. */
  readonly pod: string;
  readonly node: string;
  readonly state: PodState;
  /** The time at which the runner saw it, in ms since the run's start. */
  readonly atMs: number;
  /** Of all its containers. */
  readonly restarts: number;
  /** Such as "CrashLoopBackOff", "Unschedulable" or "OOMKilled". */
  readonly reason?: string;
  /** Of the container that stopped last. */
  readonly exitCode?: number;
}

/**
 * A batch of changes to pods. The first of these events lists every pod of every watched workload,
 * before the fault.
 */
export interface PodsChanged {
  readonly changes: readonly PodChange[];
}

/** A workload's replicas when the run stopped waiting for them. */
export interface WorkloadSettled {
  readonly workload: string;
  /** `steady`: all are ready, and have stayed so. `unknown`: not read, or not waited for. */
  readonly status: "steady" | "crash-looping" | "missing" | "unknown";
  readonly ready: number;
  readonly desired: number;
}

/** An error line that a container logged since the fault, and no pod of its workload before. */
export interface NewError {
  readonly container: string;
  /** The first line of its shape, masked. */
  readonly line: string;
  readonly count: number;
  /** The greater, the more the line says about a cause. */
  readonly weight: number;
}

/** The events and last log lines of one pod of a failed workload. */
export interface PodDiagnosis extends PodSigns {
  readonly pod: string;
  /** It was deleted, and a StatefulSet's next pod may have its name. */
  readonly isGone?: true;
  /** The time of the first kill by a probe, in ms since the run's start. It may be 1 s early. */
  readonly killedAtMs?: number;
  /** Masked, like `podLog`. Redacted copies of a run drop both, by these names. */
  readonly podEvents: readonly string[];
  /** Empty unless the cluster is disposable. */
  readonly podLog: readonly string[];
  /** The most telling first. Absent if no log from before the fault was read. Dropped like `podLog`. */
  readonly podErrors?: readonly NewError[];
  /** The well-known kind of a new error that it keeps logging. Redacted copies keep this. */
  readonly errorKind?: ErrorKind;
  readonly container?: string;
  /** The log is from before the container's last restart. */
  readonly isPrevious?: boolean;
  /** The other workloads that errors in its log name. */
  readonly mentions: readonly string[];
  /** The other workloads whose address is in its variables, arguments or mounted files. */
  readonly uses?: readonly string[];
}

/** The diagnoses of a failed workload's pods. */
export interface WorkloadDiagnosed {
  readonly workload: string;
  readonly pods: readonly PodDiagnosis[];
}

export type CauseId =
  | "one-replica"
  | "no-readiness-probe"
  | "no-time-to-drain"
  | "rollout-stops-all"
  | "one-node"
  | "no-budget"
  | "blocking-budget"
  | "ready-too-early"
  | "unready-endpoints"
  | "cut-at-sigterm"
  | "killed-while-serving"
  | "killed-by-probe"
  | "out-of-memory"
  | "crash-loop"
  | "never-ready"
  | "missing-object"
  | "no-image"
  | "network-policy"
  | "not-listening"
  | "short-of-cpu"
  | "majority-lost"
  | "unschedulable"
  | "migration-breaks-old"
  | "schema-mismatch"
  | "new-release-fails"
  | "secret-changed"
  | "session-lost"
  | "no-way-back"
  | "service-switched"
  | "port-removed"
  | "workload-removed"
  | "route-changed"
  | "route-controller"
  | "no-volume"
  | "no-persistence"
  | "two-servers"
  | "outside-volume"
  | "asynchronous-replica"
  | "claim-replaced"
  | "rows-deleted"
  | "no-reconnect"
  | "changed-dependency"
  | "other-workload";

/** An explanation that fits what the run saw, and the change that removes it. */
export interface LikelyCause<Words = string> {
  readonly id: CauseId;
  /** The cause, followed by what to do. */
  readonly text: Words;
  /** The cause alone. */
  readonly what?: Words;
  /** The other workloads whose failure led to this one. */
  readonly blames?: readonly string[];
  /** How long requests went on failing after those were back. */
  readonly outlastedMs?: number;
  /** A strategic merge patch in YAML, or a whole object that is missing. Empty if there is none. */
  readonly patch: string;
}

/** Something that the run saw of a failed workload. */
export interface Observation<Words = string> {
  readonly text: Words;
  /** The cluster's own words, with secrets masked: events or log lines. */
  readonly output?: readonly string[];
}

/** The writes that a store acknowledged and lost. It has figures only if it is `counted`. */
export interface StoreWrites {
  readonly status: "counted" | "unchecked" | "unread" | "cache" | "added" | "removed";
  /** Since the command's first drill, less those that an earlier drill lost. */
  readonly acknowledged?: number;
  readonly lost?: number;
  /** The time span of the lost writes. */
  readonly lostMs?: number;
  /** Such as "1-40, 52". */
  readonly lostRows?: string;
}

/** One workload's verdict in one run, with its measurement and likely causes. */
export interface WorkloadResult<Words = string> {
  readonly name: string;
  readonly kind: string;
  readonly verdict: Verdict;
  /** It passed on less than full evidence, such as bare connections or its replicas alone. */
  readonly isPartial?: true;
  /** The way to test the rest. */
  readonly advice?: Words;
  /** It is inconclusive, but that has no part in the run's outcome. */
  readonly isAdvisory?: true;
  /** The team's reason for living with this miss, which then has no part in the outcome. */
  readonly accepted?: string;
  /** A sentence for each route or page that could not be asked. */
  readonly untested?: readonly Words[];
  /** For a table: "0 requests", "3.1 s". */
  readonly measured: Words;
  /** Absent if no limit applied to it. */
  readonly limit?: string;
  /** From 0 to 1, and 0.5 at the limit. It only orders workloads. Set if an objective judged it. */
  readonly strain?: number;
  /** How long its requests failed, in all. Only if the verdict is "missed". */
  readonly failedForMs?: number;
  readonly because: Words;
  /** Such as "GET http://web.shop.svc:80/". */
  readonly requests: readonly string[];
  /** Only for a store. */
  readonly writes?: StoreWrites;
  /** Empty unless the verdict is "missed", or writes were lost. */
  readonly causes: readonly LikelyCause<Words>[];
  /** Only if the verdict is "missed", and the run recorded its pods. */
  readonly evidence?: readonly Observation<Words>[];
}

declare module "../../../core/records/event.ts" {
  interface EventsByOwner {
    readonly applications:
      | { readonly type: "workload.watched"; readonly data: WorkloadWatched }
      | { readonly type: "workload.diagnosed"; readonly data: WorkloadDiagnosed }
      | { readonly type: "pods.changed"; readonly data: PodsChanged }
      | { readonly type: "workload.settled"; readonly data: WorkloadSettled };
  }
}

declare module "../../../core/records/record.ts" {
  interface RunRecord<Words> {
    /** Absent unless a probe watched an application's workloads through a fault. */
    readonly workloads?: readonly WorkloadResult<Words>[];
  }
}
