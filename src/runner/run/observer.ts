// The interfaces through which a feature follows a run: it receives the journal's events, acts at
// fixed moments, and may referee the steps.

import type { Op } from "../../core/operations/index.ts";
import type { RunEvent } from "../../core/records/event.ts";
import type { SiteObserver } from "../../core/sites/context.ts";
import type { Journal } from "../../journal/journal.ts";
import type { Destinations } from "../../probes/service/find.ts";
import type { Placement } from "../../probes/service/place.ts";
import type { Message } from "../../text/say.ts";
import type { ResourceStack } from "../../util/resource-stack.ts";
import type { MeasuringOptions } from "../measuring/measuring.ts";
import type { RunOptions } from "../run-options.ts";
import type { ActiveRun } from "../state.ts";
import type { StepContext, StepObserver } from "../steps/context.ts";
import type { FaultWatch } from "../watch/faults.ts";
import type { StopConditions } from "../watch/stop-conditions.ts";

/** Called for every run, before its journal exists. Undefined if the run doesn't concern it. */
export type ObserveRun = (options: RunOptions, runId: string) => RunObserver | undefined;

export interface RunObserver {
  /** Stored with the open run, so that `recover` needs no playbook. */
  readonly keep?: () => Pick<ActiveRun, "sites">;
  /** Receives every event once it is journaled. */
  readonly onEvent?: (event: RunEvent) => void;
  /** Called after the first event. `resources` are disposed when the run is sealed. */
  readonly start: (run: StartedRun, resources: ResourceStack) => RunHooks;
}

export interface StartedRun {
  /** With the playbook's defaults and pace. */
  readonly options: RunOptions;
  readonly runId: string;
  readonly journal: Journal;
  readonly stop: StopConditions;
}

/** The moments at which a feature can act, in the order of a run. */
export interface RunHooks {
  /** May refuse the run by throwing. `instruments` are disposed before the cleanup. */
  readonly beforeGuards?: (instruments: ResourceStack) => Promise<void>;
  /** A `service` probe has its pods. */
  readonly onPlaced?: (destinations: Destinations, placement: Placement) => void;
  /** Called before the probes start. A run has at most one referee. */
  readonly referee?: (
    run: Pick<StepContext, "playbook" | "target" | "open">,
  ) => Promise<RunReferee>;
  /** The probes have started. */
  readonly beforeBaseline?: (instruments: ResourceStack) => Promise<void>;
  /** Spans one operation, but never an undo. Watches end in the reverse order of their start. */
  readonly watchOp?: (
    op: Op,
    step: string,
    live: StepContext["live"],
    signal: AbortSignal,
  ) => Promise<AsyncDisposable> | undefined;
  /** Finds the earlier result that a step's proof compares with. */
  readonly findHistory?: StepContext["findHistory"];
  /** Whether an inconclusive proof is final, so that the step stops polling. */
  readonly isFinalProof?: StepContext["isFinalProof"];
  /** Called after the undo, unless the run was cut short. A run has at most one such watch. */
  readonly watchRecovery?: (
    context: StepContext,
    isProbing: () => boolean,
  ) => RecoveryWatch | undefined;
  /** The recovery is measured. Not called if the run ended early or its target is gone. */
  readonly afterRecovery?: () => Promise<void>;
  /** Called however the run ended, while it still holds its claim on the cluster. */
  readonly afterCleanUp?: () => Promise<unknown>;
  /** The last chance to journal. Stop conditions have ended, so `signal` is the user's. */
  readonly beforeVerdict?: (signal: AbortSignal) => Promise<void>;
}

/** A feature's say in how long a run waits for its recovery. */
export interface RecoveryWatch extends Disposable {
  /** Null if there is nothing to wait for. */
  readonly findMissing: () => Message | null;
  /** Aborts, with the reason, once what is still down has been so for long enough to judge it. */
  readonly hopeless: AbortSignal;
  /** Journals its result. It may wait until `untilMs`, by the journal's clock. */
  readonly finish: (untilMs: number, signal: AbortSignal) => Promise<void>;
}

/** Keeps a run on several clusters safe. */
export interface RunReferee {
  /** Admits each step, and answers its questions about the clusters. */
  readonly steps: StepObserver & SiteObserver;
  /** Spreads the probes over the clusters. */
  readonly wrapProbes: MeasuringOptions["wrapProbes"];
  /** Replaces the watch of a single cluster's faults. */
  readonly watchFaults: () => FaultWatch | undefined;
  /** Vetoes an undo that would do harm. */
  readonly whyKeep: StepContext["whyKeep"];
}
