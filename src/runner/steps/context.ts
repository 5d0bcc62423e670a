// What the steps of a run share, and what each step is given.

import type { CheckContext } from "../../core/assertion.ts";
import type { BackupHistory, Proof } from "../../core/drill.ts";
import type { Plan } from "../../core/plan.ts";
import type { Expectation, MethodStep, Playbook, Registry } from "../../core/playbook.ts";
import type { StepIntent } from "../../core/records/event.ts";
import type { SiteObserver } from "../../core/sites/context.ts";
import type { Surroundings } from "../../core/target/surroundings.ts";
import type { Residue, Target } from "../../core/target/target.ts";
import type { Json } from "../../util/json.ts";
import type { ActContext } from "../acts.ts";
import type { Adapters } from "../adapters.ts";
import type { PathWatch } from "../client-paths/watch.ts";
import type { Live } from "../live.ts";
import type { KeyFollower } from "../measuring/follow-keys.ts";
import type { LeaseWatch } from "../node-leases/watch.ts";
import type { OffsiteCopy } from "../offsite.ts";
import type { FaultWatch } from "../watch/faults.ts";
import type { Watch } from "../watch/watch.ts";

export interface StepContext extends ActContext {
  /** Always the target of the whole run. A step acts on the target of its `Turn`. */
  readonly target: Target;
  readonly adapters?: Adapters | undefined;
  readonly home: string;
  readonly runId: string;
  readonly playbook: Playbook;
  readonly registry: Registry;
  readonly plan: Plan;
  readonly seed: number;
  /** What the scan found before the run. */
  readonly residueBefore?: readonly Residue[];
  readonly outputs: Map<string, Json>;
  readonly watch: Watch;
  readonly keyFollowers?: readonly KeyFollower[];
  readonly nodeLeases?: LeaseWatch | undefined;
  readonly clientPaths?: PathWatch | undefined;
  readonly live: Live;
  readonly shell: {
    readonly surroundings: Surroundings;
    readonly env: Readonly<Record<string, string | undefined>>;
  };
  readonly isBlind?: boolean | undefined;
  readonly offsite?: OffsiteCopy | undefined;
  readonly faults: FaultWatch;
  readonly observer?: StepObserver | undefined;
  /** Answers drills' and runbooks' questions about the two sites, if the run has them. */
  readonly siteObserver?: SiteObserver | undefined;
  /** Finds the last result for `subject`, which a step's proof compares with. */
  readonly findHistory?:
    | ((
        target: Target,
        subject: string,
        evidence: readonly Json[],
        signal: AbortSignal,
      ) => Promise<BackupHistory>)
    | undefined;
  readonly isFinalProof?: (proof: Proof) => boolean;
  readonly checkContext: (expectation: Expectation) => Omit<CheckContext, "signal">;
  /** Switches probes to full rate and waits until each endpoint has been probed once. */
  readonly askEveryEndpoint?: (signal: AbortSignal) => Promise<void>;
  /** Ids of the steps whose effect was shown. */
  readonly proved?: Set<string>;
  /** Open faults, oldest first. */
  readonly open: StepIntent[];
  /** Settled steps whose leftovers are removed at the end of the run. */
  readonly settled: StepIntent[];
  /** Finishes measuring the objectives bound to these earlier steps, before the next fault. */
  readonly holdEarlier?: (steps: readonly string[], signal: AbortSignal) => Promise<void>;
  /**
   * Finishes measuring a completed procedure before it is undone. Call the returned function after
   * the undo.
   */
  readonly concludeRecovery: (signal: AbortSignal) => Promise<() => void>;
}

/** A step that may begin. */
export interface Turn<Step extends MethodStep> {
  readonly step: Step;
  /** Position in the method. */
  readonly index: number;
  /** The cluster that the step acts on: the run's target, or one of its sites. */
  readonly target: Target;
}

/** Follows the steps that act on a cluster, and may delay or stop them. */
export interface StepObserver {
  /**
   * Waits until the step may begin, or throws. Returns the target that it acts on; dispose of the
   * result when the step has ended.
   */
  readonly admit: (
    step: MethodStep,
    signal: AbortSignal,
  ) => Promise<Disposable & { readonly target: Target }>;
  readonly beforeFault: () => void;
  readonly onInjected: (intent: StepIntent) => void;
  readonly onProof: (intent: StepIntent, proof: Proof) => void;
  /** Whether the next step continues an outage that an earlier step began. */
  readonly continuesOutage: () => boolean;
  /** False once a step that later ones rely on was not shown to work. */
  readonly mayGoOn: () => boolean;
}

/** Proves a drill whose work a later step does. Its checks run only if that step finished. */
export type DeferredProof = (isFinished: boolean) => Promise<Proof>;
