// Runs a shipped playbook with the real runner, journal and verdict against the model.

import { deepStrictEqual } from "node:assert";
import { accessSync, constants, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fitToTarget } from "../../src/app/playbooks/load-playbooks.ts";
import type { Playbook } from "../../src/core/playbook.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import type { Environment } from "../../src/core/target/environment.ts";
import { requiredCapabilities } from "../../src/core/target/playbook-needs.ts";
import type { Target } from "../../src/core/target/target.ts";
import { RunAborted } from "../../src/runner/abort.ts";
import type { Adapters } from "../../src/runner/adapters.ts";
import { planDigest } from "../../src/runner/plan/digest.ts";
import { previewRun } from "../../src/runner/plan/preview.ts";
import type { RunOptions } from "../../src/runner/run-options.ts";
import { type RunResult, runPlaybook } from "../../src/runner/run-playbook.ts";
import { sleep } from "../../src/util/clock.ts";
import { startModelClientPod } from "./model/client-pods.ts";
import { openDatabase, type SiteName } from "./model/sites.ts";
import { NEVER } from "./model/timers.ts";
import { HEALTHY, type Traits } from "./model/traits.ts";
import { createWorld, openTarget, type World } from "./model/world.ts";
import { listContradictions } from "./one-story.ts";
import { type Assess, followRunbooks, type Script } from "./people.ts";
import { loadShipped, PREPARED, registry, type Values } from "./playbooks.ts";
import { placeModelProbe, startModelProbes } from "./probes.ts";

/** Decides the victims, the moment of the first fault, and how long elections take. */
export const SEED = Number(process.env["FIREDRILL_SEED"] ?? 1);

/** CI reads every run's report too. That takes a tenth longer, so the edit loop leaves it out. */
const CHECKS_REPORTS = process.env["FIREDRILL_TEST_STRICT"] === "1" && "VITEST" in process.env;

const START_UP_MS = 60_000;

export interface Scenario {
  readonly set?: Values;
  /** Replaces the shipped file. */
  readonly text?: string;
  /** Gives the cluster Kubernetes, even if the playbook needs none. */
  readonly withKubernetes?: true;
  /** Changes what has no parameter. */
  readonly edit?: (playbook: Playbook) => Playbook;
  readonly seed?: number;
  /** Weaknesses. They begin once the cluster is up. */
  readonly traits?: Partial<Traits>;
  /** Changes the cluster once it is up, and gives it time to settle. */
  readonly prepare?: (world: World) => void;
  readonly environment?: Environment;
  /** Plans the run first, as a real cluster demands. */
  readonly isApproved?: true;
  readonly script?: Script;
  readonly assess?: Assess;
  /** Called right before the run. It may return options for the runner, such as another target. */
  readonly before?: (stage: Stage) => Partial<RunOptions> | void;
  readonly onEvent?: (event: RunEvent, stage: Stage) => void;
}

export interface Stage {
  readonly world: World;
  readonly target: Target;
  /** Firedrill's home, which also holds the reports. */
  readonly home: string;
  readonly events: readonly RunEvent[];
  /** Ctrl-C. */
  readonly interrupt: (reason?: RunAborted) => void;
}

/** Disposing of it deletes its home. */
export interface SimulatedRun extends Stage, RunResult, Disposable {}

export async function simulate(name: string, scenario: Scenario = {}): Promise<SimulatedRun> {
  const { seed = SEED, environment = "disposable", edit = (same) => same } = scenario;
  const loaded = await loadShipped(name, scenario.set, scenario.text);
  const traits = { ...HEALTHY };
  const world = createWorld({
    playbook: edit(loaded),
    seed,
    traits,
    environment,
    hasKubernetes: scenario.withKubernetes ?? needsKubernetes(loaded),
  });
  await world.clock.run(() => sleep(START_UP_MS, NEVER));
  const { prepare = PREPARED[name] } = scenario;
  if (prepare !== undefined) {
    prepare(world);
    await world.clock.run(() => sleep(START_UP_MS, NEVER));
  }
  Object.assign(traits, scenario.traits);
  const target = await openTarget(world);
  const playbook = edit(await fitToTarget(loaded, target, () => undefined, NEVER));

  const home = mkdtempSync(join(findFastFolder(), "firedrill-simulator-"));
  const events: RunEvent[] = [];
  const terminal = new AbortController();
  const stage = {
    world,
    target,
    home,
    events,
    interrupt: (reason = new RunAborted("signal", "SIGINT")) => terminal.abort(reason),
  };
  const followers = followRunbooks(world, home, scenario.script, scenario.assess);
  const options: RunOptions = {
    playbook,
    registry,
    target,
    home,
    seed,
    reportsDir: join(home, "reports"),
    operator: "simulator",
    version: "simulated",
    approvedPlan: null,
    repeat: null,
    adapters: { ...modelAdapters(world), runBlock: followers.runBlock },
    onEvent: (event) => {
      events.push(event);
      followers.onEvent(event);
      scenario.onEvent?.(event, stage);
    },
    ...scenario.before?.(stage),
  };
  const removeHome = () => rmSync(home, { recursive: true, force: true });
  try {
    const result = await world.clock.run(async () =>
      runPlaybook(scenario.isApproved ? await approve(options) : options, terminal.signal),
    );
    if (CHECKS_REPORTS && events.length > 0) deepStrictEqual(listContradictions(events), []);
    return { ...stage, ...result, [Symbol.dispose]: removeHome };
  } catch (cause) {
    removeHome();
    throw new Error(`${name} threw; replay it with FIREDRILL_SEED=${seed}`, { cause });
  }
}

async function approve(options: RunOptions): Promise<RunOptions> {
  const { plan } = await previewRun(options, await options.target.facts(NEVER), NEVER);
  return { ...options, approvedPlan: plan && planDigest(plan) };
}

export function modelAdapters(world: World): Adapters {
  return {
    startProbes: (...args) => startModelProbes(world, ...args),
    placeProbe: (placing) => placeModelProbe(world.cluster(placing.connection.front), placing),
    startClientPod: (request, signal) =>
      startModelClientPod(world.cluster(request.connection.front), request, signal),
    // The model's probes die with their runner.
    drainProbe: async function* () {
      yield* [];
    },
    openSitePool: async (_engine, _database, { kube }) =>
      openDatabase(world, kube?.front as SiteName),
    readCpuWaitMs: () => null,
    findCommit: async () => null,
    endBlocks: async () => undefined,
  };
}

function needsKubernetes(playbook: Playbook): boolean {
  return (
    playbook.sites !== undefined ||
    requiredCapabilities(playbook, registry).some(({ needs }) => needs.includes("kube"))
  );
}

/** The journal syncs a dozen times a run, which costs nothing in memory. */
function findFastFolder(): string {
  try {
    accessSync("/dev/shm", constants.W_OK);
    return "/dev/shm";
  } catch {
    return tmpdir();
  }
}
