// The stores in which the application's own tables can be read: each PostgreSQL and MySQL that has
// Firedrill's test rows. A cache, or a store that the playbook leaves out, has none.

import type { StoreTables, TablesRequest } from "../../../databases/core/store-tables.ts";
import { isWritable, storeNamespace, type WritableStore } from "./match-stores.ts";
import type { StoreTracker } from "./track-stores.ts";

/** A store as it was before a change of release. `read` follows it through that change. */
export interface SqlStore extends Pick<WritableStore, "workloads" | "uses"> {
  /** Its own, and those of the workloads that name it. */
  readonly namespaces: readonly string[];
  /** Its `accept` settings, which name the tables that may lose their rows. */
  readonly accept: readonly string[];
  /** Throws if the store can't be reached. */
  readonly read: (request: TablesRequest, signal: AbortSignal) => Promise<StoreTables>;
  /** Returns the reading from before the command's first change, which is the first one given. */
  readonly rememberFirst: (tables: StoreTables | null) => StoreTables | null;
}

export function listSqlStores(tracker: StoreTracker): readonly SqlStore[] {
  return [...tracker.stores].flatMap((store): SqlStore | [] => {
    const { current } = store;
    if (!isWritable(current) || current.access.engine === "redis") return [];
    const clients = [...current.uses].flatMap(([name, uses]) => (uses.length > 0 ? name : []));
    return {
      workloads: current.workloads,
      uses: current.uses,
      accept: current.access.accept,
      namespaces: [storeNamespace(current), ...clients.map((name) => name.split("/")[0] ?? "")],
      read: (request, signal) => tracker.readTables(store, request, signal),
      rememberFirst: (tables) => {
        if (store.firstTables === undefined) store.firstTables = tables;
        return store.firstTables;
      },
    };
  });
}
