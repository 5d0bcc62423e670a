// Everything outside the runner: one cluster or two sites, on one clock.
import { ProgramFailedError } from "../../../src/core/errors.ts";
import type { Op } from "../../../src/core/operations/index.ts";
import type { Playbook } from "../../../src/core/playbook.ts";
import type { Environment } from "../../../src/core/target/environment.ts";
import type { Target } from "../../../src/core/target/target.ts";
import { openSites } from "../../../src/features/sites/targets/open.ts";
import { say } from "../../../src/text/say.ts";
import type { Json } from "../../../src/util/json.ts";
import { type VirtualClock, virtualClock } from "../../support/virtual-clock.ts";
import { type Cluster, createCluster, saveCluster } from "./cluster.ts";
import { runCommand } from "./commands.ts";
import { type Perform, performOn } from "./operations.ts";
import { initialSites, SITES, type Sites } from "./sites.ts";
import { readingTarget } from "./target.ts";
import { startTimers } from "./timers.ts";
import type { Traits } from "./traits.ts";

export interface WorldOptions {
  readonly playbook: Playbook;
  readonly seed: number;
  readonly traits: Traits;
  readonly hasKubernetes: boolean;
  readonly environment: Environment;
}

export interface World extends WorldOptions {
  readonly clock: VirtualClock;
  readonly clusters: readonly Cluster[];
  /** The cluster of a site; without a name, the only one. */
  readonly cluster: (site?: string) => Cluster;
  readonly sites: Sites;
  /** The runbook steps that have been taken, as "file:number". */
  readonly stepsTaken: Set<string>;
  /** Called after each operation, and each change to a timer. */
  onChange: (what: string) => void;
  /** Makes operations go wrong: throw, or return evidence in place of their effect. */
  intercept: (op: Op) => Json | undefined;
}

export type SavedWorld = ReturnType<typeof saveWorld>;

export function saveWorld({ clock, clusters, sites, stepsTaken }: World) {
  return {
    nowMs: clock.monoMs(),
    clusters: clusters.map(saveCluster),
    ...structuredClone({ sites, stepsTaken }),
  };
}

export function createWorld(options: WorldOptions, saved?: SavedWorld): World {
  const { playbook, seed, traits, hasKubernetes, environment } = options;
  const clock = virtualClock(saved?.nowMs);
  const [names, members] = playbook.sites === undefined ? [["model"], 3] : [SITES, 1];
  const clusters = names.map((name, index) =>
    createCluster(
      { name, members, hasKubernetes, network: `10.${index}.0`, clock, seed, traits },
      saved?.clusters[index],
    ),
  );
  return {
    playbook,
    seed,
    traits,
    hasKubernetes,
    environment,
    clock,
    clusters,
    cluster: (site = "model") => {
      const found = clusters.find(({ name }) => name === site);
      if (found === undefined) throw new Error(`the model has no cluster "${site}"`);
      return found;
    },
    sites: structuredClone(saved?.sites) ?? initialSites(),
    stepsTaken: new Set(saved?.stepsTaken),
    onChange: () => undefined,
    intercept: () => undefined,
  };
}

/** Call it once for a world, because it starts the timers. */
export async function openTarget(world: World): Promise<Target> {
  if (world.playbook.sites === undefined) return clusterTarget(world, world.cluster());
  const openers = SITES.map((site) => ({
    site,
    open: async () => clusterTarget(world, world.cluster(site)),
  }));
  return await openSites("", "model", openers, async () => ({
    contexts: new Map(SITES.map((site) => [site, [site]])),
    forSwitch: (target) => ({ target, listUsed: () => [] }),
    [Symbol.asyncDispose]: async () => undefined,
  }));
}

function clusterTarget(world: World, cluster: Cluster): Target {
  const act: Perform = async (op, signal) => {
    if (op.op !== "command.run")
      return await performOn(op, { cluster, signal, perform: (part) => perform(part, signal) });
    if (runCommand(world, cluster, op.argv)) return { argv: op.argv, exitCode: 0 };
    throw new ProgramFailedError(1, say`the program ended with exit code 1`);
  };
  const perform: Perform = async (op, signal) => {
    signal.throwIfAborted();
    const evidence = world.intercept(op) ?? (await act(op, signal));
    world.onChange(op.op);
    return evidence;
  };
  const timers = startTimers(cluster, perform, (what) => world.onChange(what));
  return { ...readingTarget(cluster), environment: world.environment, perform, ...timers };
}
