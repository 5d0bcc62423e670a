// Starts a run's measurements before its first fault: the probes, and the sentinel, which writes
// numbered keys so that lost writes can be counted.
import type { StepIntent } from "../../core/records/event.ts";
import type { ResourceStack } from "../../util/resource-stack.ts";
import { watchClientPaths } from "../client-paths/watch.ts";
import { keepProbingPods } from "../measuring/late-samples.ts";
import { type Measuring, startMeasuring } from "../measuring/measuring.ts";
import { placeProgramPods } from "../measuring/program-pods.ts";
import { placeServiceProbes } from "../measuring/service-probes.ts";
import { watchNodeLeases } from "../node-leases/watch.ts";
import type { Prepared } from "../prepare.ts";
import type { StepContext } from "../steps/context.ts";
import { resolveSurroundings } from "../surroundings.ts";
import type { RunHooks, RunReferee, StartedRun } from "./observer.ts";
import { listPlannedRemovals, withoutRemoved } from "./planned-removals.ts";

export interface Probing
  extends Prepared,
    Pick<StepContext, "playbook" | "shell" | "open" | "nodeLeases" | "clientPaths"> {
  readonly measure: Measuring;
  readonly referee: RunReferee | undefined;
  /** Emits "changed" when the cluster is acted on or seen to change. */
  readonly attention: EventTarget;
}

/** Places the probes, and starts them and the sentinel. They run until `instruments` is disposed. */
export async function startProbing(
  { options, runId, journal, stop }: StartedRun,
  hooks: readonly RunHooks[],
  prepared: Prepared,
  instruments: ResourceStack,
): Promise<Probing> {
  const { registry, adapters } = options;
  const { plan } = prepared;
  const leaving = listPlannedRemovals(plan);
  const target = withoutRemoved(prepared.target, leaving);
  const { signal } = stop;
  const nodeLeases = watchNodeLeases(options.playbook, registry, target, journal);
  if (nodeLeases !== undefined) instruments.use(nodeLeases);
  const shell = {
    surroundings: resolveSurroundings(options, runId).own,
    env: { ...options.shell?.env },
  };
  const shared = { registry, target, runId, journal, shell, adapters };
  const onPlaced: RunHooks["onPlaced"] = (destinations, placement) => {
    for (const each of hooks) each.onPlaced?.(destinations, placement);
  };
  const placed = await placeProgramPods({ ...shared, playbook: options.playbook, plan }, signal);
  const playbook = await placeServiceProbes(
    { ...shared, playbook: placed, plan, onPlaced },
    signal,
  );
  keepProbingPods(options.home, runId, playbook.probes);
  const clientPaths = await watchClientPaths({ ...shared, playbook, plan }, instruments, signal);
  await nodeLeases?.baseline(signal);
  const open: StepIntent[] = [];
  const referee = await hooks.find((each) => each.referee)?.referee?.({ playbook, target, open });
  const attention = new EventTarget();
  const measure = await startMeasuring(
    {
      ...shared,
      playbook,
      leaving,
      before: prepared.before,
      wrapProbes: referee?.wrapProbes,
      onLive: stop.live,
      onChange: () => void attention.dispatchEvent(new Event("changed")),
    },
    signal,
  );
  instruments.use(measure);
  return {
    ...prepared,
    target,
    playbook,
    shell,
    open,
    nodeLeases,
    clientPaths,
    measure,
    referee,
    attention,
  };
}
