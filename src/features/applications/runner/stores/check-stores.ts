// Reads Firedrill's numbered test rows back from each store (a database or the like) after a drill.
// A store is `counted` if that worked, `unread` if it has rows but does not return them, and
// `unchecked` if anything else prevented the count, such as a missing login.

import { findRole } from "../../../../core/application/roles.ts";
import { matchesEntry, withoutKind } from "../../../../core/application/selection.ts";
import { type AppWorkload, listDeployedWorkloads } from "../../../../core/application/workloads.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { objectName } from "../../../../core/kube/objects.ts";
import { listWorkloads, WORKLOAD_KINDS } from "../../../../core/kube/workload-status.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { abbreviateList } from "../../../../text/lists.ts";
import { say, type Text } from "../../../../text/say.ts";
import { holdsWithin } from "../../../../util/poll.ts";
import type { CountSettings } from "../../core/count-settings.ts";
import type { FoundStore } from "../../core/found-store.ts";
import {
  type Obstacle,
  recordError,
  recordObstacle,
  type StoreResult,
} from "../../core/store-records.ts";
import { splitList } from "../../probes/stores/store-settings.ts";
import { findMove } from "./find-move.ts";
import {
  findSuccessor,
  isWritable,
  mayShareEngine,
  sharesWorkload,
  type TrackedStore,
  type WritableStore,
} from "./match-stores.ts";
import { compareStore } from "./store-signs.ts";
import type { StoreTracker } from "./track-stores.ts";

/**
 * The wait for a store to be reachable again. A run that ended early has not waited for its pods.
 */
const BACK_WITHIN_MS = 15_000;

interface BeforeDrill {
  readonly settings: CountSettings;
  /** The cluster's workloads. */
  readonly present: readonly AppWorkload[];
  /** The stores that have test rows, each with its state at that time. */
  readonly stores: ReadonlyMap<TrackedStore, WritableStore>;
  /** The stores that got no rows. */
  readonly obstacles: ReadonlyMap<FoundStore, Obstacle>;
}

/** Returns a result for each store, including caches and those that a release added or removed. */
export async function checkStores(
  kube: KubeClient,
  tracker: StoreTracker,
  before: BeforeDrill,
  signal: AbortSignal,
): Promise<readonly StoreResult[]> {
  const { choice, rules } = before.settings;
  const isCache = (name: string): boolean =>
    splitList(choice.caches).some((entry) => matchesEntry(entry, name));
  const withoutRows = [
    ...before.present
      .filter(({ name }) => isCache(name))
      .map(({ name }): StoreResult => ({ workload: name, kind: "cache" })),
    ...[...before.obstacles].map(
      ([{ workloads }, obstacle]): StoreResult => ({
        workload: workloads[0],
        kind: "unchecked",
        ...obstacle,
      }),
    ),
  ];
  if (before.stores.size === 0 && !rules.changesRelease) return withoutRows;

  const { gone, added } = await followRelease(kube, tracker, before, signal);
  // One playbook of a command may leave out a store that another wrote to.
  const toCheck = [...before.stores].filter(
    ([{ current }, { workloads }]) =>
      current !== undefined ||
      !(workloads.some(isCache) || findRole(choice, workloads[0]) === "left-out"),
  );
  const isSettled = (): boolean =>
    toCheck.every(([store]) => gone.includes(store) || isWritable(store.current));
  await holdsWithin(BACK_WITHIN_MS, isSettled, signal);
  const present = await retryRead(() => listDeployedWorkloads(kube, signal), signal);
  const withRows = await Promise.all(
    toCheck.map(async ([store, storeBefore]): Promise<StoreResult> => {
      if (gone.includes(store)) {
        tracker.forget(store);
        return describeGone(store, added);
      }
      const move = rules.changesRelease
        ? findMove(storeBefore, store.lastWritable, added)
        : undefined;
      const result = voidIfDataMoved(await readRows(tracker, store, signal), move);
      const [formerly] = storeBefore.workloads;
      const signs = compareStore(
        { store: storeBefore, present: before.present },
        { store: store.lastWritable, present },
      );
      return {
        ...result,
        ...(formerly !== result.workload && { formerly }),
        ...(result.kind === "counted" && result.check.lost > 0 && signs && { signs }),
      };
    }),
  );
  return [
    ...withRows,
    ...withoutRows,
    ...added.map(({ workloads }): StoreResult => ({ workload: workloads[0], kind: "added" })),
  ];
}

/**
 * Withholds a clean count if the release may have moved the application's data elsewhere. The rows
 * were counted, and Firedrill can't follow such a move, so that alone decides nothing.
 */
function voidIfDataMoved(result: StoreResult, move: Text | undefined): StoreResult {
  if (move === undefined || result.kind !== "counted" || result.check.lost > 0) return result;
  const advice = say`check that the release copies your data, such as with a command-ledger probe that writes through the application`;
  return {
    workload: result.workload,
    kind: "unchecked",
    ...recordObstacle(move, advice),
    isExempt: true,
  };
}

/** Points each renamed store at its successor, and returns the others that went or came. */
async function followRelease(
  kube: KubeClient,
  tracker: StoreTracker,
  before: BeforeDrill,
  signal: AbortSignal,
): Promise<{ readonly gone: readonly TrackedStore[]; readonly added: readonly FoundStore[] }> {
  const known = [...before.obstacles.keys(), ...before.stores.values()];
  const syncAndListAdded = async (): Promise<readonly FoundStore[]> =>
    (await tracker.sync(signal)).filter(
      (store) => !known.some((each) => sharesWorkload(each, store)),
    );
  const added = await syncAndListAdded();
  if (!before.settings.rules.changesRelease) return { gone: [], added: [] };
  const missing = [...tracker.stores].filter(({ current }) => !isWritable(current));
  if (missing.length === 0) return { gone: [], added };
  // A workload without pods is only down, and the pods of a removed one may still be stopping.
  const [controllers, present] = await retryRead(
    () =>
      Promise.all([
        listWorkloads(kube, { kinds: WORKLOAD_KINDS }, signal),
        listDeployedWorkloads(kube, signal),
      ]),
    signal,
  );
  const names = new Set([
    ...controllers.map(({ object }) => objectName(object)),
    ...present.map(({ name }) => name),
  ]);
  const gone = missing.filter(
    ({ lastWritable }) => !lastWritable.workloads.some((name) => names.has(withoutKind(name))),
  );
  for (const store of gone)
    store.lastWritable = findSuccessor(store, gone, added) ?? store.lastWritable;
  const others = await syncAndListAdded();
  return { gone: gone.filter(({ current }) => !isWritable(current)), added: others };
}

/** Reports a store that a release removed, or `unread` if a new store may have taken its place. */
function describeGone({ lastWritable }: TrackedStore, added: readonly FoundStore[]): StoreResult {
  const [workload] = lastWritable.workloads;
  const names = added
    .filter((each) => mayShareEngine(lastWritable, each))
    .map(({ workloads }) => workloads[0]);
  if (names.length === 0) return { workload, kind: "removed" };
  return {
    workload,
    kind: "unread",
    ...recordObstacle(
      say`it is gone, and may have become ${abbreviateList(names)}`,
      say`keep the name of its Service, or leave it out with --set workloads=all,-${workload}, which leaves its data unchecked`,
    ),
  };
}

/** Reads one store's test rows back, and counts those that are missing. */
async function readRows(
  tracker: StoreTracker,
  store: TrackedStore,
  signal: AbortSignal,
): Promise<StoreResult> {
  const { current, lastWritable, drillsSinceRead } = store;
  const [workload] = (current ?? lastWritable).workloads;
  const describeUnread = (
    why: Text,
    advice: Text = say`check its pods, its Service and its password`,
  ): StoreResult => ({
    workload,
    kind: "unread",
    ...recordObstacle(why, advice),
  });
  if (current === undefined) return describeUnread(say`no Service leads to a running pod of it`);
  if (!isWritable(current)) return describeUnread(current.unchecked, current.advice);
  try {
    const check = await tracker.check(store, signal);
    if (!check.complete)
      return describeUnread(check.message ?? check.problem ?? say`no reason given`);
    store.drillsSinceRead = 0;
    if (check.acked === 0)
      return describeUnread(say`it has acknowledged no write since its last loss`);
    return {
      workload,
      kind: "counted",
      check: { ...check, probe: workload },
      // An earlier drill ended without a count, so a loss may be from that drill.
      ...(drillsSinceRead > 1 && { followsGap: true }),
    };
  } catch (error) {
    signal.throwIfAborted();
    return { workload, kind: "unchecked", ...recordError(error) };
  }
}
