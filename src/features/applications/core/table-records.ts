// A run's records of the application's own tables around an upgrade or rollback. It holds
// names and counts, never values. Constants are named `kind`, which redaction leaves alone.

import type { UnreadReason } from "../../databases/core/store-tables.ts";

/** The change to one table, or to one of its columns. */
export interface TableChange {
  /**
   * - `missing`: dropped or renamed; the engine doesn't say which.
   * - `shrunk`: it lost more than half of its rows.
   * - `interrupted`: it was gone for a while, and is back.
   */
  readonly kind: "dropped" | "renamed" | "missing" | "emptied" | "shrunk" | "interrupted";
  /** "DATABASE.TABLE", or "DATABASE.SCHEMA.TABLE" outside the schema `public`. */
  readonly table: string;
  readonly column?: string;
  readonly newName?: string;
  readonly rowsBefore?: number;
  readonly rowsAfter?: number;
  /** The workloads whose earlier pods were still ready when its name was gone. */
  readonly oldPods?: readonly string[];
}

/** Tables of one database that lost the application's rows, without the team's acceptance. */
export interface DatabaseLoss {
  /** `moved`: other tables gained about as many. `unknown`: those could not be counted. */
  readonly kind: "lost" | "moved" | "unknown";
  /** It is `unknown`, because the team's own requests may have written the rows that are left. */
  readonly mayBeOurs?: true;
  readonly database: string;
  /** The first few, the largest first. */
  readonly tables: readonly string[];
  readonly tableCount: number;
  readonly rowsBefore: number;
  readonly rowsAfter: number;
}

export interface UncheckedTables {
  /** `job`: a hook or Job was running, so no rows were counted. */
  readonly kind: UnreadReason | "job";
  /** The first few, with "DATABASE.*" for a database. Empty for the whole store. */
  readonly names: readonly string[];
  readonly count: number;
  /** They had none of the application's rows to lose, or the team has accepted them. */
  readonly isExempt?: true;
}

export interface TablesComparison {
  /** The number of tables that were counted before, and counted or gone afterwards. */
  readonly compared: number;
  /** The number of those that had rows before. */
  readonly withRows: number;
  /** The first few, the most serious first. */
  readonly changes: readonly TableChange[];
  readonly changeCount: number;
  readonly losses: readonly DatabaseLoss[];
  readonly unchecked: readonly UncheckedTables[];
}

/** One store's tables around one upgrade (to "new") or rollback (to "old"). */
export interface TablesCompared extends TablesComparison {
  readonly to: "new" | "old";
  /** As "NAMESPACE/NAME". */
  readonly workload: string;
}

declare module "../../../core/records/record.ts" {
  interface RunRecord<Words> {
    /** One for each SQL store and change of release. */
    readonly tables?: readonly TablesCompared[];
  }
}

declare module "../../../core/records/event.ts" {
  interface EventsByOwner {
    readonly tables: { readonly type: "tables.compared"; readonly data: TablesCompared };
  }
}
