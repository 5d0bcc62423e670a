// What a run records about the objects that an application's upgrade or rollback changed. All names
// are "NAMESPACE/NAME".

import type { WorkloadTraits } from "../../../core/application/workload-traits.ts";

/** A PersistentVolumeClaim that a release replaced, deleted or stopped using. */
export interface ClaimChange {
  readonly claim: string;
  /**
   * - `replaced`: the name now stands for another claim or volume, or its workload mounts `successor`.
   * - `orphaned`: it still exists, but no pod uses it any more.
   */
  readonly change: "replaced" | "deleted" | "orphaned";
  readonly successor?: string;
  /** Those that mounted it and run on without it, also under a new name. */
  readonly workloads: readonly string[];
}

/** The keys of a Secret whose values a release changed. It holds no value and no digest. */
export interface SecretChange {
  readonly secret: string;
  readonly keys: readonly string[];
  /** Those whose pods read one of these keys. */
  readonly workloads: readonly string[];
}

/** A port that a release removed from a Service. */
export interface ClosedPort {
  readonly service: string;
  readonly port: number;
  readonly atMs: number;
}

/** An Ingress or HTTPRoute whose rules a release changed or removed. */
export interface RouteChange {
  /** "Ingress shop/web" */
  readonly route: string;
  /** The paths that matched as a prefix, and now match only themselves. */
  readonly narrowed: readonly string[];
  /** The controller that served it before, if its class or Gateway no longer leads to that one. */
  readonly lostController?: string;
}

/** A NetworkPolicy that a release added or changed. */
export interface PolicyChange {
  readonly policy: string;
  /** Those whose pods it selects. */
  readonly workloads: readonly string[];
}

/** A workload with data of its own, whose pods a release replaced. */
export interface RestartedData {
  readonly workload: string;
  /** It runs a known database or broker. */
  readonly isStore: boolean;
  /** Its new pods mount the persistent volumes that the old ones had. */
  readonly keptVolume: boolean;
}

/** A release's changes to a workload's pods. It holds names, and no value. */
export interface WorkloadEdit {
  readonly workload: string;
  readonly hasNewImage: boolean;
  /** Its command or its arguments. */
  readonly hasNewCommand: boolean;
  /** The variables that were added, changed or removed. */
  readonly variables: readonly string[];
  /** Those that it reads, and that are new or have other content. */
  readonly configMaps: readonly string[];
  /** The paths at which a volume was added, changed or removed. */
  readonly mounts: readonly string[];
}

/** The differences in the cluster after a `release.change` operation has ended. */
export interface ReleaseCompared {
  readonly step: string;
  readonly claims: readonly ClaimChange[];
  readonly secrets: readonly SecretChange[];
  /** The workloads that have a ready pod afterwards. */
  readonly running?: readonly WorkloadTraits[];
  /** The watched workloads that are now removed, or scaled to zero. */
  readonly absent?: readonly string[];
  /** Services that were re-created, or turned away from the pods that served. */
  readonly switched?: readonly { readonly service: string; readonly atMs: number }[];
  /** Ports that a Service no longer has, also because it is gone. */
  readonly closed?: readonly ClosedPort[];
  readonly routes?: readonly RouteChange[];
  readonly policies?: readonly PolicyChange[];
  readonly restarted?: readonly RestartedData[];
  readonly edited?: readonly WorkloadEdit[];
  /** The cluster could not be read, so the empty lists show nothing. */
  readonly isUnread?: true;
}

/** The claims, Secrets and routes that an upgrade (to "new") or a rollback (to "old") changed. */
export interface ReleaseChanges extends Pick<ReleaseCompared, "claims" | "secrets" | "routes"> {
  readonly to: "new" | "old";
}

declare module "../../../core/records/record.ts" {
  interface RunRecord<Words> {
    /** One for each change of release that could be compared. */
    readonly releaseChanges?: readonly ReleaseChanges[];
  }
}

declare module "../../../core/records/event.ts" {
  interface EventsByOwner {
    readonly releases: { readonly type: "release.compared"; readonly data: ReleaseCompared };
  }
}
