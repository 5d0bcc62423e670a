// The queries that read an application's tables from PostgreSQL and from MySQL.
import type { Query } from "../../clients/session.ts";
import type { StoreDatabase, StoreTable, StoreTables } from "../../core/store-tables.ts";

/** The schemas and databases of the writing pod, also those that a killed command left. */
export const OWN_PLACE = "^firedrill_[0-9a-f]+_[0-9]+$";
export const CATALOGUE_WITHIN_MS = 2000;
export const COUNT_WITHIN_MS = 1000;

/** The number of further tables and columns that a reading may hold. */
export interface Room {
  readonly tables: number;
  readonly columns: number;
}

/** One connection, on which every statement is read-only and has a time limit. */
export interface Catalogue extends Pick<StoreTables, "grants"> {
  readonly databases: readonly string[];
  /** A PostgreSQL connection reaches only one database. */
  readonly reaches: (database: string) => boolean;
  /** With `countsRows`, it adds the ids, and marks the tables that this login can't count. */
  readonly describe: (database: string, room: Room, countsRows: boolean) => Promise<StoreDatabase>;
  /** The table as a FROM clause has it. */
  readonly quote: (database: string, table: StoreTable) => string;
  readonly count: Query;
}

export type OpenCatalogue = (query: Query) => Promise<Catalogue>;
