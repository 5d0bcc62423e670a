import type { FromMessage } from "../records/recorded.ts";

/** What a cluster is for. Anything but a disposable one is broken only after the guards of `runner/guards/target-guards.ts`. */
export const ENVIRONMENTS = ["disposable", "staging", "production"] as const;
export type Environment = (typeof ENVIRONMENTS)[number];

/** Whether a target is the cluster that it was when it was added, and what was compared. */
export interface ClusterIdentity extends FromMessage {
  readonly ok: boolean;
  /** One sentence: what was compared, or what differs and what to do about it. */
  readonly detail: string;
}
