// A run's records of the CronJobs that an upgrade changed. All names are "NAMESPACE/NAME".

import type { ChangedObject } from "../../../core/application/release.ts";
import type { FromMessage } from "../../../core/records/recorded.ts";
import type { Message } from "../../../text/say.ts";

/** A CronJob whose spec differs after an upgrade, or a ConfigMap or Secret that it uses. */
export interface CronJobChanged {
  readonly cronJob: string;
  readonly change: "added" | "changed" | "removed";
  /** The reason that its new version is not run. */
  readonly skipped?: "removed" | "suspended" | "left-out" | "not-allowed" | "not-in-place";
  /** The changed ConfigMaps and Secrets that it uses, and no running pod does. */
  readonly inputs: readonly ChangedObject[];
  /** Its old version was suspended, and so was not run. */
  readonly wasSuspended?: true;
}

/** A Job that the run is about to create from a CronJob. `recover` removes it. */
export interface CronJobStarting {
  readonly cronJob: string;
  readonly release: "old" | "new";
  /** Its name in the CronJob's namespace. */
  readonly job: string;
  readonly limitMs: number;
}

/** The end of such a Job. */
export interface JobEnding {
  /** `unjudged`: it could not be run or followed, which says nothing about the release. */
  readonly status: "succeeded" | "failed" | "timed-out" | "unjudged";
  readonly tookMs: number;
  /** Masked. Absent if it succeeded. */
  readonly problem?: Message;
  /** A sentence with the database's error in its log. */
  readonly sqlError?: Message;
}

export interface CronJobRan extends Omit<CronJobStarting, "job">, JobEnding {
  /** The calls that the seal blocked, or null if unknown. Only for a new version in trouble. */
  readonly blocked?: readonly string[] | null;
}

declare module "../../../core/records/event.ts" {
  interface EventsByOwner {
    readonly cronJobs:
      | { readonly type: "cronjob.changed"; readonly data: CronJobChanged }
      /** The CronJobs could not be read after the upgrade. */
      | { readonly type: "cronjobs.unread"; readonly data: FromMessage & { readonly why: string } }
      | { readonly type: "cronjob.starting"; readonly data: CronJobStarting }
      | { readonly type: "cronjob.ran"; readonly data: CronJobRan };
  }
}
