// Keeps numbered test rows in the application's stores, such as its databases, for one command. The
// rows are written from its first drill on, and read back after each to count lost writes.

import type { Deployed } from "../../../../core/application/deploy.ts";
import { withoutKind } from "../../../../core/application/selection.ts";
import { listDeployedWorkloads } from "../../../../core/application/workloads.ts";
import { createError, FiredrillError } from "../../../../core/errors.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { retryRead } from "../../../../core/patient-read.ts";
import { distinctTexts, joinTexts } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { CountSettings } from "../../core/count-settings.ts";
import type { FoundStore } from "../../core/found-store.ts";
import {
  type Obstacle,
  readObstacle,
  recordError,
  recordObstacle,
  type StoreResult,
} from "../../core/store-records.ts";
import { findStores } from "../../probes/stores/find-stores.ts";
import { splitList } from "../../probes/stores/store-settings.ts";
import { checkStores } from "./check-stores.ts";
import { isWritable } from "./match-stores.ts";
import { vetOwnership } from "./own-workloads.ts";
import { listSqlStores, type SqlStore } from "./sql-stores.ts";
import { type OpenWriter, trackStores } from "./track-stores.ts";

export interface StoresOfRun {
  /** The workloads of the stores that get test rows. */
  readonly workloads: readonly string[];
  readonly check: (signal: AbortSignal) => Promise<readonly StoreResult[]>;
}

export interface StoreSession extends AsyncDisposable {
  /**
   * Writes the first rows to each store that has none. Refuses the run if a store that should get
   * them takes none.
   */
  readonly begin: (
    settings: CountSettings,
    deployed: Deployed,
    signal: AbortSignal,
  ) => Promise<StoresOfRun>;
  /** A run has begun its method, whether or not it will check the rows. */
  readonly noteDrill: () => void;
  /** The SQL stores that have rows, as of the latest search. */
  readonly listSqlStores: () => readonly SqlStore[];
}

export function openStoreSession(kube: KubeClient, openWriter: OpenWriter): StoreSession {
  const ownWorkloads = new Set<string>();
  let find = async (_signal: AbortSignal): Promise<readonly FoundStore[]> => [];
  const tracker = trackStores(kube, (signal) => find(signal), openWriter);
  return {
    begin: async (settings, deployed, signal) => {
      const { choice, image, rules } = settings;
      const present = await retryRead(() => listDeployedWorkloads(kube, signal), signal);
      const vet = vetOwnership(ownWorkloads, deployed, present, rules.changesRelease);
      find = async (within) => (await findStores(kube, choice, within)).map(vet);
      const obstacles = new Map<FoundStore, Obstacle>();
      const withoutRows = await tracker.sync(signal);
      await Promise.all(
        withoutRows.map(async (store) =>
          isWritable(store)
            ? await tracker
                .start(store, image, signal)
                .catch((error: unknown) => obstacles.set(store, recordStartError(error)))
            : obstacles.set(store, {
                ...recordObstacle(store.unchecked, store.advice),
                ...(store.isExempt && { isExempt: true }),
              }),
        ),
      );
      signal.throwIfAborted();
      exemptStandIns(obstacles, deployed);
      refuseUncounted(obstacles, choice.caches);
      const stores = new Map([...tracker.stores].map((store) => [store, store.lastWritable]));
      const workloads = [...tracker.stores].flatMap(({ current }) =>
        isWritable(current) ? current.workloads[0] : [],
      );
      const check: StoresOfRun["check"] = async (within) => {
        try {
          return await checkStores(kube, tracker, { settings, present, stores, obstacles }, within);
        } catch (error) {
          within.throwIfAborted();
          const all = [...workloads, ...[...obstacles.keys()].map((store) => store.workloads[0])];
          return all.map((workload) => ({ workload, kind: "unchecked", ...recordError(error) }));
        }
      };
      return { workloads, check };
    },
    noteDrill: () => {
      for (const store of tracker.stores) store.drillsSinceRead += 1;
    },
    listSqlStores: () => listSqlStores(tracker),
    [Symbol.asyncDispose]: tracker[Symbol.asyncDispose],
  };
}

/** Records why a store got no first rows. Some can't have any, such as a Redis in cluster mode. */
function recordStartError(error: unknown): Obstacle {
  const isExempt = error instanceof FiredrillError && error.code === "TARGET_LACKS_CAPABILITY";
  return { ...recordError(error), ...(isExempt && { isExempt }) };
}

/** A stand-in is not the team's store, and every result lists it as not checked. */
function exemptStandIns(obstacles: Map<FoundStore, Obstacle>, { sources }: Deployed): void {
  const names = new Set(
    sources.flatMap(({ standsInFor, podOwners = [] }) => (standsInFor ? podOwners : [])),
  );
  for (const [store, obstacle] of obstacles)
    if (names.has(withoutKind(store.workloads[0])))
      obstacles.set(store, { ...obstacle, isExempt: true });
}

function refuseUncounted(obstacles: ReadonlyMap<FoundStore, Obstacle>, caches: string): void {
  const blocked = [...obstacles]
    .filter(([, { isExempt }]) => isExempt !== true)
    .map(([{ workloads }, obstacle]) => ({ name: workloads[0], ...readObstacle(obstacle) }));
  if (blocked.length === 0) return;
  const problems = blocked.map(
    ({ name, why }) => say`Firedrill can't count the lost writes of ${name}: ${why}`,
  );
  const cures = joinTexts(distinctTexts(blocked.map(({ advice }) => advice)), ";");
  const names = [...splitList(caches), ...blocked.map(({ name }) => name)];
  throw createError(
    "GUARD_REFUSED",
    say`${joinTexts(problems, ";")}`,
    say`${cures}; to drill without that count, add ${`--set caches=${names.join(",")}`}`,
  );
}
