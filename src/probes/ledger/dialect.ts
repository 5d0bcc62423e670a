// What a ledger needs to know of one kind of database.
import type { Replication } from "../../core/data/data-ledger.ts";
import type { Text } from "../../text/say.ts";

export type Ask = (sql: string) => Promise<readonly (readonly unknown[])[]>;

/** Followed by the second of the table's creation, and a random part. */
export const TABLE_PREFIX = "firedrill_ledger_";

/** Something besides the table that the ledger's statements would reach. */
export interface SideEffect {
  /** As `accept` names it: "publication feed". */
  readonly name: string;
  readonly harm: Text;
}

/** Where the rows go. */
export interface Place {
  /** Quoted, and with its schema, so that it means the same on every connection. */
  readonly table: string;
  /** Quoted. */
  readonly schema: string;
  readonly effects: readonly SideEffect[];
  /** Why rows in this table would prove nothing. */
  readonly unfit: Text | null;
}

export interface Dialect {
  readonly columns: string;
  /** Adds the options that a statement relies on, where the connection doesn't carry them. */
  readonly withOptions: (sql: string) => string;
  readonly replication: (ask: Ask) => Promise<Replication>;
  /** Reads the catalog only. `exists`: the user named the table, so it is neither created nor dropped. */
  readonly inspect: (ask: Ask, table: string, exists: boolean) => Promise<Place>;
  /** Names of the plain tables of a schema that have the prefix and exactly a ledger's columns. */
  readonly listLedgers: (schema: string) => string;
}
