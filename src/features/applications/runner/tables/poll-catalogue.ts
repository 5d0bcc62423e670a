// Reads a store's catalogue throughout an upgrade or rollback, to see which pods still served when
// a table or column vanished. It counts nothing, and so locks no table.

import { bestEffort, orUnknown } from "../../../../util/attempt.ts";
import { monoMs, sleep } from "../../../../util/clock.ts";
import type { StoreTables } from "../../../databases/core/store-tables.ts";
import type { SqlStore } from "../stores/sql-stores.ts";
import { listVanished, nameKey, type Sighting } from "./vanished-names.ts";

const PAUSE_MS = 500;
/** A large catalogue is read less often, so that the store spends at most a fifth of its time on it. */
const PAUSE_FACTOR = 4;
const MAX_PAUSE_MS = 5000;

export interface CataloguePoll extends Disposable {
  /** Notes what a reading lacks, and which pods served after it. */
  readonly note: (now: StoreTables, signal: AbortSignal) => Promise<void>;
  /** By `nameKey`. */
  readonly sightings: ReadonlyMap<string, Sighting>;
}

export function pollCatalogue(
  store: Pick<SqlStore, "read">,
  before: StoreTables,
  listOldPods: (signal: AbortSignal) => Promise<readonly string[]>,
): CataloguePoll {
  const ended = new AbortController();
  const sightings = new Map<string, Sighting>();
  const only = before.databases.flatMap(({ name, tables }) => (tables.length > 0 ? name : []));
  const note: CataloguePoll["note"] = async (now, signal) => {
    const vanished = listVanished(before, now);
    const isNews = vanished.some((name) => !sightings.has(nameKey(name)));
    // A pod that is ready after the reading was running when the name was gone.
    const oldPods = isNews ? await listOldPods(signal) : [];
    for (const name of vanished) {
      const seen = sightings.get(nameKey(name));
      sightings.set(nameKey(name), { ...name, oldPods, ...seen, isRepeated: seen !== undefined });
    }
  };
  const keepPolling = async (signal: AbortSignal): Promise<void> => {
    for (let tookMs = 0; ;) {
      await sleep(Math.min(MAX_PAUSE_MS, Math.max(PAUSE_MS, PAUSE_FACTOR * tookMs)), signal);
      const startedMs = monoMs();
      const now = await orUnknown(store.read({ countsRows: false, only }, signal));
      tookMs = now === null ? 0 : monoMs() - startedMs;
      if (now !== null) await bestEffort(note(now, signal));
    }
  };
  if (only.length > 0) void bestEffort(keepPolling(ended.signal));
  return { note, sightings, [Symbol.dispose]: () => ended.abort() };
}
