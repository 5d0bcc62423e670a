// Writes numbered test rows to a deployed MySQL or MariaDB, in a database of our own. A table in
// the application's would stop the first migration of Flyway or Prisma, and tools that sync a
// schema would drop it.
import { say } from "../../../../text/say.ts";
import { onCode } from "../../../../util/attempt.ts";
import { mysql } from "../../clients/mysql.ts";
import { driverErrorCode } from "../../clients/session.ts";
import type { RunSql } from "../ledger/dialect.ts";
import { mysqlDialect as dialect } from "../ledger/mysql-dialect.ts";
import { type Identity, UNVERIFIED_TLS, type WriterEngine } from "./engine.ts";
import { type OwnTable, sqlRows } from "./sql-rows.ts";

const MAY_NEED_TLS = new Set<unknown>([
  // A user with REQUIRE SSL gets the same error as for a wrong password.
  "ER_ACCESS_DENIED_ERROR",
  "ER_SECURE_TRANSPORT_REQUIRED",
  // With MySQL 8's default plugin, each user's first login after a start needs TLS or the server's key.
  "PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED",
]);

export function mysqlEngine(id: string): WriterEngine {
  const rowsOn = sqlRows(id);
  return {
    mayNeedTls: (error) => MAY_NEED_TLS.has(driverErrorCode(error)),
    lacksTls: (error) => mysql.meaning(error) === "noTls",
    slowLoginAdvice: say`start the server with --skip-name-resolve if DNS is slow, because it looks up every client`,
    isRefusal: (error) => mysql.meaning(error) !== null,
    logIn: async (dial, { user, password, database }, hasTls) => {
      const { query: ask, logOut } = await mysql.logIn(await dial(), {
        user: user ?? "root",
        password: password ?? "",
        // The login must work after the database is gone.
        database: "",
        host: "localhost",
        tls: hasTls ? UNVERIFIED_TLS : null,
      });
      const rows = rowsOn({
        ask,
        dialect,
        database: database ?? "",
        missing: ["ER_NO_SUCH_TABLE", "ER_BAD_DB_ERROR"],
        running: "SELECT info FROM information_schema.processlist",
        inspect: (name) => dialect.inspect(ask, `${name}.ledger`, false),
        create: (name) => createTable(ask, name),
      });
      return {
        ...rows,
        query: ask,
        logOut,
        identify: () => identify(ask),
        prepare: async (accept) => {
          const write = await rows.prepare(accept);
          // read_only doesn't stop an administrator, and a switchover may have set it since.
          return async (n) => {
            if (await isReadOnly(ask))
              throw Object.assign(new Error("read_only is set"), {
                code: "ER_OPTION_PREVENTS_STATEMENT",
              });
            return write(n);
          };
        },
      };
    },
  };
}

async function isReadOnly(ask: RunSql): Promise<boolean> {
  return !isOff((await ask("SELECT @@global.read_only"))[0]?.[0]);
}

function isOff(value: unknown): boolean {
  return ["0", "OFF"].includes(String(value));
}

async function identify(ask: RunSql): Promise<Identity> {
  const [[server, client] = []] = await ask(
    "SELECT @@hostname, host FROM information_schema.processlist WHERE id = connection_id()",
  );
  const groups = [
    ...(await ask("SHOW GLOBAL STATUS LIKE 'wsrep_cluster_state_uuid'")),
    ...(await ask("SHOW GLOBAL VARIABLES LIKE 'group_replication_group_name'")),
  ];
  return {
    server: String(server),
    client: String(client),
    isPrimary: !((await isReadOnly(ask)) || (await isReplicating(ask))),
    group: groups.map(([, value]) => String(value)).find((uuid) => /[1-9a-f]/.test(uuid)) ?? null,
  };
}

/** Many charts leave their replicas writable. MySQL 8 tells only a privileged user. */
async function isReplicating(ask: RunSql): Promise<boolean> {
  const threads = await ask(
    "SHOW GLOBAL STATUS WHERE Variable_name IN ('Slave_running', 'Slaves_running')",
  );
  if (threads.length > 0) return threads.some(([, value]) => !isOff(value));
  const channels = await ask("SHOW REPLICA STATUS").catch(
    onCode(["ER_SPECIFIC_ACCESS_DENIED_ERROR", "ER_PARSE_ERROR"], []),
  );
  const sqlRunningColumn = 11;
  return channels.some((row) => row[sqlRunningColumn] === "Yes");
}

async function createTable(ask: RunSql, own: string): Promise<OwnTable> {
  const name = `${own}.ledger`;
  await ask(`CREATE DATABASE IF NOT EXISTS ${own}`);
  // Replication filters judge DDL by the default database, and rows without a table stop a replica.
  await ask(`USE ${own}`);
  await ask(`CREATE TABLE IF NOT EXISTS ${name} ${dialect.columns}`);
  return { name, drop: `DROP DATABASE IF EXISTS ${own}` };
}
