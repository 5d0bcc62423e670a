// Types for the writer: a pod that writes numbered rows to a deployed application's stores (its
// databases and caches) over all runs of one command, to count lost writes.
import type { DataLedgerCheck } from "../../../core/data/data-ledger.ts";
import type { StoreTables, TablesRequest } from "./store-tables.ts";

/** The kinds of store that Firedrill can write to. `mysql` includes MariaDB, and `redis` Valkey. */
export type StoreEngine = "postgres" | "mysql" | "redis";

export interface StoreLogin {
  readonly user: string | null;
  readonly password: string | null;
  readonly database: string | null;
}

/** The address and logins of a store. It holds passwords, so it must never be stored or printed. */
export interface StoreAccess {
  readonly engine: StoreEngine;
  /** The Service's cluster IP, because a name could come to point elsewhere. Null if headless. */
  readonly clusterIp: string | null;
  readonly port: number;
  /** The store's own pods. Nothing is written to a server that doesn't show that it is one. */
  readonly pods: readonly { readonly name: string; readonly ip: string }[];
  /** Tried in order. */
  readonly logins: readonly StoreLogin[];
  /** Side effects that the team allows, as in a ledger probe. */
  readonly accept: readonly string[];
}

/**
 * Writes numbered rows to stores, and counts the lost ones. `store` is a name of the caller's
 * choice.
 */
export interface StoreWriter extends AsyncDisposable {
  /** Writes the first rows, and then goes on writing. Throws if it can't or may not. */
  readonly start: (store: string, access: StoreAccess, signal: AbortSignal) => Promise<void>;
  /** Follows a store's new pods, Service or password. Null stops its writes until the next call. */
  readonly update: (
    store: string,
    access: StoreAccess | null,
    signal: AbortSignal,
  ) => Promise<void>;
  /**
   * Reads back every row since `start`. Rows that an earlier check found lost are left out, so
   * that each loss is counted once.
   */
  readonly check: (store: string, signal: AbortSignal) => Promise<DataLedgerCheck>;
  /** Reads the application's own tables in a SQL store. Throws if the store can't be reached. */
  readonly readTables: (
    store: string,
    request: TablesRequest,
    signal: AbortSignal,
  ) => Promise<StoreTables>;
}
