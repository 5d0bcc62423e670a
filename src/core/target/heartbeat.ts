// How an auto-undo timer learns before its deadline that the runner is gone.
import type { PlannedStep } from "../plan.ts";

/** A node fires its timer after this long without a heartbeat. Busy machines stall for seconds. */
export const MAX_SILENCE_MS = 20_000;

/** One heartbeat to one node. False when its timer is no longer armed. */
export type Beat = (signal: AbortSignal) => Promise<boolean>;

export interface RunnerWatch {
  /** Whether every holder of such a timer can watch the runner. */
  readonly covers: (holders: NonNullable<PlannedStep["autoUndo"]>, signal: AbortSignal) => Promise<boolean>;
  /**
   * Has an armed timer fire once this process is gone, until it is armed again. Holders on this machine watch the pid. A node counts silence
   * from its first beat on, so the caller has to keep sending the beats that this returns.
   */
  readonly start: (id: string, signal: AbortSignal) => Promise<readonly Beat[]>;
}
