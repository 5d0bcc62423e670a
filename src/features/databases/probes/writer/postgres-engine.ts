// Writes numbered test rows to a deployed PostgreSQL, to count lost writes. They go into a schema
// of our own, in the application's database.
import { createError } from "../../../../core/errors.ts";
import { say } from "../../../../text/say.ts";
import { onCode } from "../../../../util/attempt.ts";
import { postgres } from "../../clients/postgres.ts";
import { driverErrorCode, type Session } from "../../clients/session.ts";
import type { RunSql } from "../ledger/dialect.ts";
import { postgresDialect as dialect, inspectNewSchema } from "../ledger/postgres-dialect.ts";
import { type Identity, type StoreSession, UNVERIFIED_TLS, type WriterEngine } from "./engine.ts";
import { type OwnTable, sqlRows } from "./sql-rows.ts";

/** SQLSTATEs, from appendix A of PostgreSQL's manual. */
const NO_DATABASE = "3D000";
const NO_HBA_ENTRY = "28000";
const NO_TABLE_OR_SCHEMA = ["42P01", "3F000"];

/** With `onlyDatabase`, a login goes to that database or fails. */
export function postgresEngine(id: string, onlyDatabase: string | null = null): WriterEngine {
  const rowsOn = sqlRows(id);
  /** The database that has the rows, whichever a later login names. */
  let home: string | null = null;
  const openSession = ({ query, logOut }: Session, database: string): StoreSession => {
    const ask: RunSql = (sql) => query(dialect.withOptions(sql));
    const rows = rowsOn({
      ask,
      dialect,
      database,
      missing: NO_TABLE_OR_SCHEMA,
      running:
        "SELECT query FROM pg_stat_activity WHERE state = 'active' AND application_name = 'firedrill'",
      inspect: (name) => inspectNewSchema(ask, name),
      create: (name) => createTable(ask, name),
    });
    return {
      ...rows,
      query,
      logOut,
      identify: () => identify(ask),
      prepare: async (accept) => {
        // A migration may be about to restore it, so only a check gives it up.
        if (home !== null && home !== database) throw missingDatabase(home);
        const write = await rows.prepare(accept);
        home = database;
        return write;
      },
      confirmEmptied: async () => {
        const isEmptied = await rows.confirmEmptied();
        if (home !== database) home = isEmptied ? null : database;
        return isEmptied;
      },
    };
  };
  return {
    mayNeedTls: (error) => driverErrorCode(error) === NO_HBA_ENTRY,
    lacksTls: (error) => postgres.meaning(error) === "noTls",
    isRefusal: (error) => postgres.meaning(error) !== null,
    logIn: async (dial, login, hasTls) => {
      const user = login.user ?? "postgres";
      const named = onlyDatabase ?? login.database ?? user;
      const common = {
        user,
        password: login.password ?? "",
        host: "localhost",
        tls: hasTls ? UNVERIFIED_TLS : null,
      };
      const databases = onlyDatabase === null ? [home ?? named, named, "postgres"] : [named];
      for (const database of new Set(databases)) {
        const session = await postgres
          .logIn(await dial(), { ...common, database })
          .catch(onCode([NO_DATABASE], null));
        if (session !== null) return openSession(session, database);
      }
      throw missingDatabase(named);
    },
  };
}

function missingDatabase(name: string): Error {
  return createError("TARGET_UNREACHABLE", say`database "${name}" does not exist`);
}

async function identify(ask: RunSql): Promise<Identity> {
  const [[server, client, readOnly] = []] = await ask(
    "SELECT coalesce(host(inet_server_addr()), 'localhost'), host(inet_client_addr()) || ':' || inet_client_port(), current_setting('transaction_read_only')",
  );
  return {
    server: String(server),
    client: String(client),
    isPrimary: readOnly === "off",
    group: null,
  };
}

async function createTable(ask: RunSql, schema: string): Promise<OwnTable> {
  const name = `${schema}.ledger`;
  // Without the grants, a migration's pg_dump under another user would fail on our schema.
  await ask(
    `CREATE SCHEMA IF NOT EXISTS ${schema}; CREATE TABLE IF NOT EXISTS ${name} ${dialect.columns};
       GRANT USAGE ON SCHEMA ${schema} TO PUBLIC; GRANT SELECT ON ${name}, ${name}_id_seq TO PUBLIC`,
  );
  return { name, drop: `DROP TABLE IF EXISTS ${name}; DROP SCHEMA IF EXISTS ${schema}` };
}
