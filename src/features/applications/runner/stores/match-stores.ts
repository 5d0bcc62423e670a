// Recognizes a store (a database or the like) that holds Firedrill's test rows among those that the
// cluster has now. A failover or a release may have changed its pods or its name.

import { withoutKind } from "../../../../core/application/selection.ts";
import type { StoreTables } from "../../../databases/core/store-tables.ts";
import type { FoundStore } from "../../core/found-store.ts";

/** A store that Firedrill has a way to write to. */
export type WritableStore = Extract<FoundStore, { readonly service: string }>;

/** A store that has test rows, followed over the drills of a command. */
export interface TrackedStore {
  /** Its name for the writer, which outlasts a rename. */
  readonly key: string;
  /** The store as it was when Firedrill last had a way to write to it. */
  lastWritable: WritableStore;
  /** The store as the latest search found it. Undefined if that search did not. */
  current: FoundStore | undefined;
  /** The number of drills since its test rows were last read back. */
  drillsSinceRead: number;
  /** The application's tables before the command's first change of release. Null if unread. */
  firstTables?: StoreTables | null;
}

export function isWritable(store: FoundStore | undefined): store is WritableStore {
  return store !== undefined && "access" in store;
}

export function storeNamespace({ workloads: [name] }: FoundStore): string {
  return name.slice(0, name.indexOf("/"));
}

export function sharesWorkload(one: FoundStore, other: FoundStore): boolean {
  const names = new Set(one.workloads.map(withoutKind));
  return other.workloads.some((name) => names.has(withoutKind(name)));
}

/** Whether two stores may run the same engine. That of a store without access is unknown. */
export function mayShareEngine({ access }: WritableStore, other: FoundStore): boolean {
  return !isWritable(other) || other.access.engine === access.engine;
}

function sharesService(one: WritableStore, other: FoundStore): boolean {
  return isWritable(other) && other.service === one.service;
}

/**
 * Pairs each tracked store with one that was just found, by Service or else by workload. The
 * Service decides first, because the application looks for its data there.
 */
export function matchStores(
  tracked: readonly TrackedStore[],
  found: readonly FoundStore[],
): ReadonlyMap<TrackedStore, FoundStore> {
  const matches = new Map<TrackedStore, FoundStore>();
  const free = new Set(found);
  for (const isSame of [sharesService, sharesWorkload])
    for (const store of tracked.filter((each) => !matches.has(each))) {
      const { lastWritable } = store;
      const match = [...free].find(
        (each) => mayShareEngine(lastWritable, each) && isSame(lastWritable, each),
      );
      if (match === undefined) continue;
      matches.set(store, match);
      free.delete(match);
    }
  return matches;
}

/**
 * Finds the new store that took a gone one's place. Undefined unless exactly one store of its
 * engine went, and one came.
 */
export function findSuccessor(
  { lastWritable }: TrackedStore,
  gone: readonly TrackedStore[],
  added: readonly FoundStore[],
): WritableStore | undefined {
  const went = gone.filter((each) => mayShareEngine(lastWritable, each.lastWritable));
  const came = added.filter(isWritable).filter((each) => mayShareEngine(lastWritable, each));
  return went.length === 1 && came.length === 1 ? came[0] : undefined;
}
