// Counts the rows of every SQL store's tables at a moment when no hook or Job runs.

import { orUnknown } from "../../../../util/attempt.ts";
import { monoMs, sleep } from "../../../../util/clock.ts";
import type { StoreTables } from "../../../databases/core/store-tables.ts";
import type { SqlStore } from "../stores/sql-stores.ts";

const RETRY_MS = 500;
/** The wait for a Job to end, or for a store to answer. */
const PATIENCE_MS = 15_000;

/** Null for a store that could not be reached. */
export type Census = ReadonlyMap<SqlStore, StoreTables | null>;

/** Without `isPatient` it tries once, so that a failed release is reported without delay. */
export type TakeCensus = (isPatient: boolean, signal: AbortSignal) => Promise<Census>;

export function createCensusTaker(
  stores: readonly SqlStore[],
  listJobs: (signal: AbortSignal) => Promise<readonly string[]>,
): TakeCensus {
  /** Jobs that have outlasted one wait, and get no other. */
  const endless = new Set<string>();
  const readAll = async (countsRows: boolean, signal: AbortSignal): Promise<Census> => {
    const read = async (store: SqlStore) =>
      [store, await orUnknown(store.read({ countsRows }, signal))] as const;
    return new Map(await Promise.all(stores.map(read)));
  };
  return async (isPatient, signal) => {
    const untilMs = monoMs() + (isPatient ? PATIENCE_MS : 0);
    for (;;) {
      const earlier = await orUnknown(listJobs(signal));
      const census = earlier?.length === 0 ? await readAll(true, signal) : undefined;
      // A CronJob may have started one meanwhile.
      const jobs = census === undefined ? earlier : await orUnknown(listJobs(signal));
      const isLate = monoMs() >= untilMs;
      if (census !== undefined && jobs?.length === 0) {
        if (isLate || ![...census.values()].includes(null)) return census;
      } else if (isLate || jobs?.some((job) => endless.has(job)) === true) {
        for (const job of jobs ?? []) endless.add(job);
        return await readAll(false, signal);
      }
      await sleep(RETRY_MS, signal);
    }
  };
}
