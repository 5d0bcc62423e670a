// The recovery of a dead runner's run, and how a feature takes part in it.

import type { ProbeRow, RunEvent, StepIntent } from "../../core/records/event.ts";
import type { RunStarted } from "../../core/records/run-started.ts";
import type { Target } from "../../core/target/target.ts";
import type { Journal } from "../../journal/journal.ts";
import type { Message, Text } from "../../text/say.ts";
import type { ActContext } from "../acts.ts";
import type { ActiveRun } from "../state.ts";
import type { RecoverOptions } from "./sweep.ts";

export interface Recovery {
  readonly run: ActiveRun;
  /** As it was first opened. The undo may reopen it. */
  readonly target: Target;
  readonly journal: Journal;
  /** The journal as the dead runner left it. */
  readonly events: readonly RunEvent[];
  readonly options: RecoverOptions;
  /** Collects what was repaired. */
  readonly restored: Text[];
  /** Collects what is still broken. */
  readonly left: Text[];
}

/**
 * The moments at which a feature can act, in the order of a recovery. Each may be called again,
 * because `recover` can be killed.
 */
export interface RecoveryHooks {
  /** What the hooks would do, from the journal alone. */
  readonly describePending?: (events: readonly RunEvent[]) => readonly Message[];
  /** Ends work of the dead runner that could interfere with the undo. */
  readonly beforeUndo?: (recovery: Recovery) => Promise<void>;
  /** Vetoes an undo that would do harm. */
  readonly whyKeep?: (recovery: Recovery, intent: StepIntent) => Promise<Text | null>;
  /** Whatever it adds to `left` keeps the run open. `context` has the reopened target. */
  readonly afterCleanUp?: (recovery: Recovery, context: ActContext) => Promise<void>;
  /** What the user must remove after a probe that did not finish, if anything. */
  readonly describeLeftRows?: (probe: ProbeRow, events: readonly RunEvent[]) => Message | null;
}

export function findRunStarted(events: readonly RunEvent[]): RunStarted | null {
  const first = events[0];
  return first?.type === "run.started" ? first.data : null;
}
