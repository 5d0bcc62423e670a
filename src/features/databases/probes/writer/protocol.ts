// Messages between the runner and the pod that writes numbered test rows to a deployed
// application's databases. Each question may be sent twice.
import type { DataLedgerCheck } from "../../../../core/data/data-ledger.ts";
import type { ErrorCode } from "../../../../core/errors.ts";
import type { Message, Text } from "../../../../text/say.ts";
import type { StoreTables, TablesRequest } from "../../core/store-tables.ts";
import type { StoreAccess } from "../../core/store-writer.ts";

export const CHECK_WITHIN_MS = 15_000;

/** Questions travel on separate connections, so `id` gives their order. */
interface AboutStore {
  readonly store: string;
  readonly id: number;
}

export type Question =
  | { readonly op: "ping" }
  | (AboutStore & { readonly op: "start"; readonly access: StoreAccess })
  | (AboutStore & { readonly op: "update"; readonly access: StoreAccess | null })
  /** `received` is the last check whose reply arrived. A loss is repeated until one does. */
  | (AboutStore & { readonly op: "check"; readonly received: number | null })
  | (AboutStore & { readonly op: "tables"; readonly request: TablesRequest })
  | { readonly op: "clean" };

export interface Load {
  readonly op: "load";
  readonly source: string;
}

export interface Reply {
  readonly check?: DataLedgerCheck;
  readonly tables?: StoreTables;
  readonly error?: {
    readonly code: ErrorCode;
    readonly said: Message;
    readonly advice: Text | undefined;
  };
}

export type Answer = (question: Question) => Promise<Reply>;
