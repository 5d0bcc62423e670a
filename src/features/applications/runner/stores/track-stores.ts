// Keeps the writer, a pod that writes numbered test rows, pointed at each store (a database or the
// like) while its pods, Service or password change. The writer starts with the first store.

import type { DataLedgerCheck } from "../../../../core/data/data-ledger.ts";
import type { KubeClient } from "../../../../core/kube/client.ts";
import { say } from "../../../../text/say.ts";
import { bestEffort } from "../../../../util/attempt.ts";
import { deadline } from "../../../../util/clock.ts";
import { stableStringify } from "../../../../util/json.ts";
import { serialQueue } from "../../../../util/serial.ts";
import type { StoreTables, TablesRequest } from "../../../databases/core/store-tables.ts";
import type { StoreAccess, StoreWriter } from "../../../databases/core/store-writer.ts";
import type { FoundStore } from "../../core/found-store.ts";
import { followChanges } from "./follow-changes.ts";
import {
  isWritable,
  matchStores,
  storeNamespace,
  type TrackedStore,
  type WritableStore,
} from "./match-stores.ts";

/** A writer that hangs must not use up the time that the run may take. */
const CALL_WITHIN_MS = 90_000;
const UPDATE_WITHIN_MS = 10_000;

export type OpenWriter = (image: string, signal: AbortSignal) => Promise<StoreWriter>;

export interface StoreTracker extends AsyncDisposable {
  readonly stores: ReadonlySet<TrackedStore>;
  /** Finds the stores again, and tells the writer. Returns those that have no rows. */
  readonly sync: (signal: AbortSignal) => Promise<readonly FoundStore[]>;
  readonly start: (store: WritableStore, image: string, signal: AbortSignal) => Promise<void>;
  /** Throws if the writer itself fails. */
  readonly check: (store: TrackedStore, signal: AbortSignal) => Promise<DataLedgerCheck>;
  /** Throws if the store can't be reached. */
  readonly readTables: (
    store: TrackedStore,
    request: TablesRequest,
    signal: AbortSignal,
  ) => Promise<StoreTables>;
  readonly forget: (store: TrackedStore) => void;
}

export function trackStores(
  kube: KubeClient,
  find: (signal: AbortSignal) => Promise<readonly FoundStore[]>,
  openWriter: OpenWriter,
): StoreTracker {
  const stores = new Set<TrackedStore>();
  const sentAccess = new Map<string, string>();
  const inTurn = serialQueue();
  let writerPromise: Promise<StoreWriter> | undefined;
  let changeWatch: Disposable | undefined;
  let startedCount = 0;

  const update = async ({ key, current }: TrackedStore, signal: AbortSignal): Promise<void> => {
    const access: StoreAccess | null = isWritable(current) ? current.access : null;
    if (sentAccess.get(key) === stableStringify(access)) return;
    sentAccess.delete(key);
    using limit = deadline(say`waiting for the writing pod`, UPDATE_WITHIN_MS, signal);
    await (await writerPromise)?.update(key, access, limit.signal);
    sentAccess.set(key, stableStringify(access));
  };
  const apply = async (found: readonly FoundStore[], signal: AbortSignal) => {
    const matches = matchStores([...stores], found);
    for (const store of stores) {
      store.current = matches.get(store);
      if (isWritable(store.current)) store.lastWritable = store.current;
    }
    // `check` repeats an update that failed, and reports it.
    await Promise.allSettled([...stores].map((store) => update(store, signal)));
    return found.filter((each) => ![...matches.values()].includes(each));
  };
  const sync: StoreTracker["sync"] = (signal) =>
    inTurn(async () => {
      try {
        return await apply(await find(signal), signal);
      } catch (error) {
        // Nothing shows that the Services still lead to the stores.
        await apply([], signal);
        throw error;
      }
    });
  const hasStore = (namespace: string | undefined): boolean =>
    [...stores].some(({ lastWritable }) => storeNamespace(lastWritable) === namespace);

  return {
    stores,
    sync,
    start: async (store, image, signal) => {
      using limit = deadline(say`waiting for the writing pod`, CALL_WITHIN_MS, signal);
      writerPromise ??= openWriter(image, limit.signal);
      startedCount += 1;
      const key = `${store.workloads[0]}-${startedCount}`;
      await (await writerPromise).start(key, store.access, limit.signal);
      sentAccess.set(key, stableStringify(store.access));
      stores.add({ key, lastWritable: store, current: store, drillsSinceRead: 0 });
      changeWatch ??= followChanges(kube, hasStore, sync);
    },
    check: async (store, signal) => {
      if (writerPromise === undefined) throw new Error("no store was started");
      await inTurn(() => update(store, signal));
      using limit = deadline(say`waiting for the writing pod`, CALL_WITHIN_MS, signal);
      return await (await writerPromise).check(store.key, limit.signal);
    },
    readTables: async (store, request, signal) => {
      if (writerPromise === undefined) throw new Error("no store was started");
      // A count can't be taken again later, so it first waits for the store's latest address.
      if (request.countsRows) await inTurn(() => update(store, signal));
      using limit = deadline(say`waiting for the writing pod`, CALL_WITHIN_MS, signal);
      return await (await writerPromise).readTables(store.key, request, limit.signal);
    },
    forget: (store) => void stores.delete(store),
    [Symbol.asyncDispose]: async () => {
      changeWatch?.[Symbol.dispose]();
      await bestEffort(writerPromise?.then((writer) => writer[Symbol.asyncDispose]()));
    },
  };
}
