// `kill -9` at every point of a run. A killed process leaves only its files and the world, so one
// run yields all crashes: each point copies both, and is later continued without the runner.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Direction, listKeeps } from "../../src/core/no-return.ts";
import type { Playbook } from "../../src/core/playbook.ts";
import type { RunEvent } from "../../src/core/records/event.ts";
import { findDirection, openIntents } from "../../src/core/records/open-intents.ts";
import type { Target } from "../../src/core/target/target.ts";
import type { Adapters } from "../../src/runner/adapters.ts";
import { listActive } from "../../src/runner/state.ts";
import { recoverRun } from "../../src/runner/undo/recover.ts";
import { messageText, type Text } from "../../src/text/say.ts";
import { watchDamage } from "./inspect.ts";
import { createWorld, openTarget, type SavedWorld, saveWorld, type World } from "./model/world.ts";
import { registry } from "./playbooks.ts";
import {
  modelAdapters,
  type Scenario,
  type SimulatedRun,
  type Stage,
  simulate,
} from "./simulate.ts";

/** Events that neither follow nor announce a change, and that `recover` doesn't act on. */
const ONLY_OBSERVE: ReadonlySet<RunEvent["type"]> = new Set([
  "samples",
  "sentinel",
  "cpu.pressure",
  "probe.error",
  "site.answered",
  "guard.checked",
] as const);

/** Each `recover` reads all samples again, and none of them decides an undo. */
const MIN_SAMPLE_MS = 250;

export interface CrashPoint {
  /** The last journal event or operation. */
  readonly after: string;
  /** The journal has a step that is neither undone nor complete. */
  readonly hasOpenStep: boolean;
  /** The open step that has a point of no return, and the direction in which it has to end. */
  readonly procedure: {
    readonly step: string;
    readonly direction: Direction | null;
    readonly keeps: boolean;
  } | null;
  readonly world: SavedWorld;
  readonly files: ReadonlyMap<string, Buffer>;
}

export interface RecordedRun extends SimulatedRun {
  readonly points: readonly CrashPoint[];
  readonly listDamage: (world: World) => string[];
}

export function takePoint(
  { world, home, events }: Pick<Stage, "world" | "home" | "events">,
  after: string,
): CrashPoint {
  // The kernel releases a dead process's locks.
  const paths = readdirSync(home, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !/\.(lock|reserve)$/.test(entry.name))
    .map(({ parentPath, name }) => join(parentPath, name));
  const open = openIntents(events);
  const [procedure = null] = open.flatMap(({ step, noReturn }) =>
    noReturn
      ? [{ step, direction: findDirection(events, step), keeps: listKeeps(noReturn).length > 0 }]
      : [],
  );
  return {
    after,
    hasOpenStep: open.length > 0,
    procedure,
    world: saveWorld(world),
    files: new Map(paths.map((path) => [path, readFileSync(path)])),
  };
}

export async function recordCrashPoints(
  name: string,
  scenario: Scenario = {},
): Promise<RecordedRun> {
  const points: CrashPoint[] = [];
  let listDamage: RecordedRun["listDamage"] = () => ["the run did not begin"];
  const run = await simulate(name, {
    ...scenario,
    edit: (playbook) => sampleRarely(scenario.edit?.(playbook) ?? playbook),
    before: (stage) => {
      const { world } = stage;
      listDamage = watchDamage(world);
      world.onChange = (what) => points.push(takePoint(stage, what));
      return scenario.before?.(stage);
    },
    onEvent: (event, stage) => {
      if (!ONLY_OBSERVE.has(event.type)) points.push(takePoint(stage, event.type));
      scenario.onEvent?.(event, stage);
    },
  });
  return { ...run, points, listDamage };
}

export function sampleRarely(playbook: Playbook): Playbook {
  const slower = <T extends { everyMs: number }>(each: T) => ({
    ...each,
    everyMs: Math.max(each.everyMs, MIN_SAMPLE_MS),
  });
  return {
    ...playbook,
    probes: playbook.probes.map(slower),
    sentinel: playbook.sentinel && slower(playbook.sentinel),
  };
}

export interface Aftermath {
  readonly world: World;
  readonly target: Target;
  /** The progress lines of `recover`. */
  readonly printed: readonly string[];
  /** `firedrill recover`. Returns what it says is left. */
  readonly recover: (onEvent?: (event: RunEvent) => void) => Promise<string[]>;
}

/** Puts the world and the run's home back to a point. */
export async function crashAt(
  { home, world: original }: SimulatedRun,
  point: CrashPoint,
  adapters: Adapters = {},
): Promise<Aftermath> {
  for (const entry of readdirSync(home)) rmSync(join(home, entry), { recursive: true });
  for (const [path, content] of point.files) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
  const world = createWorld(original, point.world);
  const target = await openTarget(world);
  const printed: string[] = [];
  const recover: Aftermath["recover"] = async (onEvent = () => undefined) => {
    const [open] = listActive(home);
    if (open === undefined) return [];
    const options = {
      home,
      registry,
      operator: "simulator",
      onEvent,
      onProgress: (text: Text) => printed.push(messageText(text)),
      adapters: { ...modelAdapters(world), ...adapters },
    };
    const { left } = await world.clock.run(() => recoverRun(open, target, options));
    return left.map((text) => messageText(text));
  };
  return { world, target, printed, recover };
}
