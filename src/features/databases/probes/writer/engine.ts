// What the writer, a pod that counts lost writes with numbered test rows, needs from each kind of
// store: PostgreSQL, MySQL or Redis.
import type { Socket } from "node:net";
import type { Replication } from "../../../../core/data/data-ledger.ts";
import type { Text } from "../../../../text/say.ts";
import type { Query } from "../../clients/session.ts";
import type { StoreLogin } from "../../core/store-writer.ts";

/** What a server says about itself and this connection. */
export interface Identity {
  /** Its IP address or host name. */
  readonly server: string;
  /** ADDRESS:PORT of the client that it sees. */
  readonly client: string;
  readonly isPrimary: boolean;
  /** Shared by primaries that hold the same data, as in Galera. */
  readonly group: string | null;
}

export interface StoreSession {
  /** Absent unless the store speaks SQL. */
  readonly query?: Query;
  readonly identify: () => Promise<Identity>;
  readonly replication: () => Promise<Replication>;
  /** Applies the refusals, creates our place if it is missing, and returns how to write a row. */
  readonly prepare: (accept: readonly string[]) => Promise<(n: number) => Promise<unknown>>;
  /** True if none of the writer's tables or keys is left. Later rows may then go to another database. */
  readonly confirmEmptied: () => Promise<boolean>;
  readonly list: () => Promise<readonly number[]>;
  readonly clean: () => Promise<unknown>;
  readonly logOut: () => Promise<unknown>;
}

/** One for each store, because it remembers where the rows are. */
export interface WriterEngine {
  readonly logIn: (
    dial: () => Promise<Socket>,
    login: StoreLogin,
    hasTls: boolean,
  ) => Promise<StoreSession>;
  readonly mayNeedTls: (loginError: unknown) => boolean;
  readonly lacksTls: (loginError: unknown) => boolean;
  readonly slowLoginAdvice?: Text;
  /** The write certainly had no effect. */
  readonly isRefusal: (writeError: unknown) => boolean;
}

/** A chart's certificate is usually self-signed, and never names a cluster IP. */
export const UNVERIFIED_TLS = { rejectUnauthorized: false };
