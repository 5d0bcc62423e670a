// Builds the `StepContext` that every step of a run is given, once the probes and watches have
// started.
import { sleep } from "../../util/clock.ts";
import { resourceStack } from "../../util/resource-stack.ts";
import { makeConcludeRecovery } from "../conclude.ts";
import { holdBetween } from "../settle.ts";
import type { StepContext } from "../steps/context.ts";
import { withWatcher } from "../steps/watched.ts";
import { HURRIED_WAIT_MS } from "../undo/effect-gone.ts";
import { watchFaults } from "../watch/faults.ts";
import type { RunHooks, StartedRun } from "./observer.ts";
import type { Probing } from "./start-probing.ts";
import type { Watches } from "./start-watches.ts";

/** Gathers what the steps of a run share. It starts nothing. */
export function createStepContext(
  { options, runId, journal, stop: { signal } }: StartedRun,
  hooks: readonly RunHooks[],
  probing: Probing,
  { watch, watcher }: Watches,
): StepContext {
  const { registry, adapters } = options;
  const { playbook, target, plan, residue, shell, open } = probing;
  const { nodeLeases, clientPaths, measure, referee, attention } = probing;
  const { kube, machines, disks } = target;
  const outputs: StepContext["outputs"] = new Map();
  const onAct = (): void => {
    measure.sampleAtFullRate();
    attention.dispatchEvent(new Event("changed"));
  };
  return {
    home: options.home,
    journal,
    target,
    runId,
    playbook,
    registry,
    plan,
    seed: plan.seed,
    residueBefore: residue,
    outputs,
    watch,
    nodeLeases,
    clientPaths,
    live: measure.live,
    shell,
    adapters,
    isBlind: options.isBlind,
    offsite: options.offsite,
    onAct,
    askEveryEndpoint: async (within) => {
      onAct();
      await sleep(measure.roundLeftMs(), within);
    },
    faults:
      referee?.watchFaults() ??
      watchFaults({ journal, kube, machines, disks, lastView: watch.lastView }),
    heartbeats: new Map(),
    effects: {
      registry,
      waitMs: () =>
        Math.min(playbook.after.recoverWithinMs, signal.aborted ? HURRIED_WAIT_MS : Infinity),
      hasOtherFaults: (intent) => open.some((other) => other !== intent),
      postponed: [],
    },
    proved: new Set(),
    open,
    observer: withWatcher(referee?.steps, watcher, target),
    siteObserver: referee?.steps,
    whyKeep: referee?.whyKeep,
    watchOp: (op, step, within) =>
      hooks.some((each) => each.watchOp)
        ? startOpWatches(hooks, op, step, measure.live, within)
        : undefined,
    findHistory: hooks.find((each) => each.findHistory)?.findHistory,
    isFinalProof: (proof) => hooks.some((each) => each.isFinalProof?.(proof) === true),
    settled: [],
    holdEarlier: (steps, within) =>
      holdBetween({ playbook, watch, live: measure.live, journal, aborted: false }, steps, within),
    concludeRecovery: makeConcludeRecovery({ playbook, watch, journal, target }, measure),
    keyFollowers: measure.keyFollowers,
    checkContext: (expectation) => measure.checkContext(expectation, outputs),
  };
}

async function startOpWatches(
  hooks: readonly RunHooks[],
  ...args: Parameters<NonNullable<RunHooks["watchOp"]>>
): Promise<AsyncDisposable> {
  await using watches = resourceStack();
  for (const each of hooks) {
    const watch = await each.watchOp?.(...args);
    if (watch !== undefined) watches.use(watch);
  }
  return { [Symbol.asyncDispose]: watches.keep() };
}
