// What must be true after a crash. Each check yields the rules that were broken.

import { isStop } from "../../src/core/target/needless-stops.ts";
import { listActive } from "../../src/runner/state.ts";
import { assessDeadRun } from "../../src/runner/undo/dead-run.ts";
import { sleep } from "../../src/util/clock.ts";
import {
  type Aftermath,
  type CrashPoint,
  crashAt,
  type RecordedRun,
  takePoint,
} from "./crash-points.ts";
import {
  DEGRADED,
  keepsOldData,
  LOST,
  listLeftovers,
  watchOutages,
  writeThroughout,
} from "./inspect.ts";
import { isElecting } from "./model/etcd.ts";
import { scanMachines } from "./model/residue.ts";
import { listWriters } from "./model/sites.ts";
import { awaitTimers, NEEDS_RECOVER, NEVER } from "./model/timers.ts";
import type { World } from "./model/world.ts";
import { finishRunbooks } from "./runbooks.ts";

/** Enough for Kubernetes to notice a lost node and move its pods. */
const SETTLE_MS = 120_000;

export const settle = ({ clock }: World) => clock.run(() => sleep(SETTLE_MS, NEVER));

/** Neither a timer nor `recover` lifts a fence, or overrules a repair that has begun. */
function mayNeedPeople({ sites, stepsTaken }: World): boolean {
  return sites.primary.isFenced || stepsTaken.size > 0;
}

/** The rollback of an unfinished upgrade goes back to its snapshot, and loses newer writes. */
function willRollBack({ clusters }: World, { hasOpenStep, procedure }: CrashPoint): boolean {
  const copies = clusters.flatMap((cluster) => [...scanMachines(cluster)]);
  return (
    hasOpenStep &&
    procedure?.direction !== "forward" &&
    copies.some(({ kind }) => kind === "upgrade-aside")
  );
}

/** Starts a client that writes from the crash on. The result lists what it must not have seen. */
function startClient(world: World, point: CrashPoint): () => string[] {
  const mayLose = willRollBack(world, point);
  const listProblems = writeThroughout(world, "/app/after-the-crash");
  return () => listProblems().filter((problem) => !(mayLose && problem === LOST));
}

export interface Checked {
  readonly problems: string[];
  /** Firedrill stopped and said so, and people finished their runbook. */
  readonly neededPeople: boolean;
}

/** `recover` runs at once. */
export async function checkRecover(run: RecordedRun, point: CrashPoint): Promise<Checked> {
  const aftermath = await crashAt(run, point);
  const listClientProblems = startClient(aftermath.world, point);
  // After a verified undo, pods may still be starting, and etcd electing.
  const hidden = run.listDamage(aftermath.world).find((damage) => damage !== DEGRADED);
  const isHidden =
    hidden !== undefined &&
    !aftermath.world.clusters.some(isElecting) &&
    (await givesAllClear(run, aftermath));
  const checked = await recoverAndInspect(run, aftermath, point);
  checked.problems.push(...listClientProblems());
  if (isHidden) checked.problems.push(`status hides that ${hidden}`);
  return checked;
}

/**
 * `recover` repairs the cluster, but dies before it can journal that. A second one must then take
 * nothing down, and neither may the timers that the first one left.
 */
export async function checkSecondRecover(run: RecordedRun, point: CrashPoint): Promise<Checked> {
  const first = await crashAt(run, point);
  const stage = { world: first.world, home: run.home, events: [] };
  let lastUndo: CrashPoint | undefined;
  let hasUndone = false;
  const left = await first.recover(({ type, data }) => {
    // An earlier step's undo, such as removing a snapshot, must not hide the last step's.
    if (type === "act" && /^(undo|recover)$/.test(data.phase) && !hasUndone)
      lastUndo = takePoint(stage, type);
    hasUndone ||= type === "step.undone" || type === "step.settled";
  });
  if (lastUndo === undefined || left.length > 0) return { problems: [], neededPeople: false };
  const problems: string[] = [];
  const hasStops = run.events.some(
    ({ type, data }) => type === "step.intent" && data.undo.some(isStop),
  );
  for (const way of hasStops ? ["recover", "timers"] : ["recover"]) {
    const { world, recover } = await crashAt(run, lastUndo);
    const outages = watchOutages(world);
    const listClientProblems = writeThroughout(world, "/app/after-the-repair");
    if (way === "timers") await world.clock.run(() => Promise.all(world.clusters.map(awaitTimers)));
    problems.push(...(await recover()).map((what) => `recover gave up: ${what}`));
    problems.push(...[...outages].map((what) => `${way} took ${what} down`));
    problems.push(...listClientProblems().map((problem) => `by ${way}, ${problem}`));
  }
  return { problems, neededPeople: false };
}

/** Only the timers run. A `recover` that comes much later must then do no harm. */
export async function checkTimers(run: RecordedRun, point: CrashPoint): Promise<Checked> {
  const aftermath = await crashAt(run, point);
  const { world } = aftermath;
  const hadTimers = world.clusters.some(({ state }) => state.timers.size > 0);
  const isTurning =
    point.procedure !== null &&
    ![...world.cluster().state.timers.keys()].some((id) =>
      id.endsWith(`/${point.procedure?.step}`),
    );
  const listClientProblems = startClient(world, point);
  await world.clock.run(() => Promise.all(world.clusters.map(awaitTimers)));
  await settle(world);
  const damage = run.listDamage(world);
  // No timer acts while a procedure turns, and none joins a server to a restored cluster.
  const mayStayDown = mayNeedPeople(world) || isTurning || servesWithoutAll(world);
  const problems = mayStayDown ? [] : [...damage];
  if (listWriters(world).length > 1) problems.push("both sites write");
  if (damage.length > 0 && (await givesAllClear(run, aftermath)))
    problems.push(`status hides that ${damage[0]}`);
  if (hadTimers) {
    const listLaterProblems = writeThroughout(world, "/app/after-the-timers");
    problems.push(
      ...(await recoverAndInspect(run, aftermath, point)).problems.map(
        (problem) => `after a late recover: ${problem}`,
      ),
    );
    problems.push(...listLaterProblems().map((problem) => `after the timers, ${problem}`));
  }
  problems.push(...listClientProblems());
  return { problems, neededPeople: damage.length > 0 };
}

function servesWithoutAll({ clusters }: World): boolean {
  return clusters.some(
    ({ etcd, state }) =>
      etcd.leader !== null &&
      [...state.timers.values()].some(({ timer }) => timer.detail.endsWith(NEEDS_RECOVER)),
  );
}

/** Whether `firedrill status` says that nothing is broken. */
export async function givesAllClear(
  { home }: RecordedRun,
  { world, target }: Aftermath,
): Promise<boolean> {
  const [open] = listActive(home);
  if (open === undefined) return true;
  const [view, residue, timers] = await world.clock.run(() =>
    Promise.all([target.readState(NEVER), target.residue([], NEVER), target.undoTimers(NEVER)]),
  );
  const { state } = assessDeadRun(open, { view, residue, timers });
  return state === "nothing-broken" || state === "undone-by-timer";
}

async function recoverAndInspect(
  run: RecordedRun,
  { world, recover }: Aftermath,
  point: CrashPoint,
): Promise<Checked> {
  let outcome: string | undefined;
  let left = await recover(({ type, data }) => {
    if (type === "run.finished") outcome = data.outcome;
  });
  const problems = listWriters(world).length > 1 ? ["both sites write"] : [];
  const neededPeople = left.length > 0 && mayNeedPeople(world);
  if (neededPeople) {
    finishRunbooks(world);
    await settle(world);
    left = await recover();
  }
  await settle(world);
  problems.push(
    ...left.map((what) => `recover gave up: ${what}`),
    ...run.listDamage(world),
    ...listLeftovers(world, true).map((what) => `left ${what}`),
  );
  if (point.procedure?.direction === "forward" && point.procedure.keeps && !keepsOldData(world))
    problems.push("the data from before the restore is gone");
  if (listActive(run.home).length > 0) problems.push("the run is still open");
  if (outcome === undefined) problems.push("the journal has no verdict");
  if (outcome === "passed" && !["run.finished", "run.sealed"].includes(point.after))
    problems.push("a run that was cut short passed");
  return { problems, neededPeople };
}

/** Checks each of a run's points in every way. */
export async function checkPoints(run: RecordedRun) {
  const failures: string[] = [];
  let neededPeople = 0;
  for (const [index, point] of run.points.entries()) {
    const checked = {
      recover: await checkRecover(run, point),
      timers: await checkTimers(run, point),
      ...(point.hasOpenStep && { "a second recover": await checkSecondRecover(run, point) }),
    };
    if (checked.recover.neededPeople || checked.timers.neededPeople) neededPeople += 1;
    for (const [way, { problems }] of Object.entries(checked))
      if (problems.length > 0)
        failures.push(`point ${index}, after ${point.after}, by ${way}: ${problems.join("; ")}`);
  }
  return { points: run.points.length, neededPeople, failures };
}
