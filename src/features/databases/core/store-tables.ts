// The writing pod's readings of an application's own tables: names and counts, never values.

/** Counting stops here, so that a large table costs no more than a small one. */
export const MAX_COUNTED_ROWS = 100_000;

/** Why a table or a database was not read. It may hold any number of rows. */
export type UnreadReason = "permission" | "row-security" | "timeout" | "too-many" | "unreachable";

export interface StoreTable {
  /** Empty in MySQL. */
  readonly schema: string;
  readonly name: string;
  /** Empty if the server did not list them. */
  readonly columns: readonly string[];
  /** One for each column, which a rename keeps. Only PostgreSQL has them. */
  readonly columnIds?: readonly number[];
  /** A rename keeps it. */
  readonly id?: string;
  /** Changes when the table is truncated or rebuilt. */
  readonly file?: string;
  /** A view, or a table whose rows are on another server. It is never counted. */
  readonly isView: boolean;
  /** Absent unless rows were counted. */
  readonly rows?: number | UnreadReason;
  /** The number of rows ever deleted from it, by PostgreSQL's statistics. */
  readonly deleted?: number;
}

export interface StoreDatabase {
  readonly name: string;
  /** While this stays the same, a table keeps its `id` until it is dropped. */
  readonly instance?: string;
  readonly tables: readonly StoreTable[];
  /** Its tables are unknown. */
  readonly unread?: UnreadReason;
}

export interface StoreTables {
  readonly databases: readonly StoreDatabase[];
  /** Digests of the login's grants, if the catalogue shows only what they allow, as in MySQL. */
  readonly grants?: readonly string[];
}

export interface TablesRequest {
  /** Otherwise only the catalogue is read, which locks no table. */
  readonly countsRows: boolean;
  /** The databases to read. All by default. */
  readonly only?: readonly string[];
}
