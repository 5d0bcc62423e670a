// The result of the search for stores: an application's databases, caches and brokers. Firedrill
// writes numbered test rows to them, and counts those that a drill loses.

import type { Text } from "../../../text/say.ts";
import type { StoreAccess } from "../../databases/core/store-writer.ts";

/** The Service and the logins through which a store gets its rows. */
export interface StoreRoute {
  readonly service: string;
  readonly access: StoreAccess;
  /**
   * What each other workload names: "host" for the store, and "/NAME" for a database in it. The
   * names may come from Secrets, so they are only compared.
   */
  readonly uses: ReadonlyMap<string, readonly string[]>;
}

/** A deployed store, and the way to write to it or the reason that there is none. */
export type FoundStore = {
  /** As "NAMESPACE/NAME". The first takes the writes; the others hold its replicas. */
  readonly workloads: readonly [string, ...string[]];
} & (
  | StoreRoute
  /** `advice` names the setting to add. Unless it is exempt from the count, it refuses the run. */
  | { readonly unchecked: Text; readonly advice: Text; readonly isExempt?: true }
);
