// Lists an application's tables in MySQL 5.7, MariaDB 10.1 or newer. Their catalogue hides what the
// user may not read, which would look like a dropped table.
import { orUnknown } from "../../../../util/attempt.ts";
import { sha256 } from "../../../../util/digest.ts";
import type { Query } from "../../clients/session.ts";
import type { StoreTable, StoreTables } from "../../core/store-tables.ts";
import { TABLE_PREFIX } from "../ledger/dialect.ts";
import {
  CATALOGUE_WITHIN_MS,
  COUNT_WITHIN_MS,
  type OpenCatalogue,
  OWN_PLACE,
} from "./catalogue.ts";

/** MariaDB lists any folder in its data directory, such as a volume's lost+found. */
const NOT_THE_APPLICATIONS = new RegExp(
  `^(?:mysql|sys|information_schema|performance_schema|mysql_innodb_cluster_metadata)$|^#mysql50#|${OWN_PLACE}`,
);
const REMOTE_ENGINE = /^(?:FEDERATED|CONNECT|SPIDER|SPHINX|S3)$/i;
const READS_EVERYTHING = /^GRANT (?:ALL PRIVILEGES|SELECT)\b[A-Z_, ]* ON \*\.\* TO /;

export const openMysqlCatalogue: OpenCatalogue = async (query) => {
  const isMariaDb = String((await query("SELECT version()"))[0]?.[0]).includes("MariaDB");
  await query("SET SESSION TRANSACTION READ ONLY");
  await query("SET SESSION lock_wait_timeout = 1");
  const within =
    (ms: number): Query =>
    (select) =>
      query(
        isMariaDb
          ? `SET STATEMENT max_statement_time = ${ms / 1000} FOR ${select}`
          : select.replace("SELECT", `SELECT /*+ MAX_EXECUTION_TIME(${ms}) */`),
      );
  const ask = within(CATALOGUE_WITHIN_MS);
  const names = await ask("SELECT schema_name FROM information_schema.schemata ORDER BY 1");
  return {
    ...(await readGrants(query)),
    databases: names
      .map(([name]) => String(name))
      .filter((name) => !NOT_THE_APPLICATIONS.test(name)),
    reaches: () => true,
    describe: async (name, room, countsRows) => {
      const inDatabase = `WHERE table_schema = ${literal(name)}`;
      const tables = await ask(
        `SELECT table_name, table_type, engine FROM information_schema.tables ${inDatabase} LIMIT ${room.tables + 1}`,
      );
      if (tables.length > room.tables) return { name, tables: [], unread: "too-many" };
      const columns = await ask(
        `SELECT table_name, column_name FROM information_schema.columns ${inDatabase} LIMIT ${room.columns + 1}`,
      );
      if (columns.length > room.columns) return { name, tables: [], unread: "too-many" };
      const byTable = Map.groupBy(columns, ([table]) => String(table));
      const ids = countsRows ? await readIds(ask, name, isMariaDb) : undefined;
      const readTable = ([table, type, engine]: readonly unknown[]): StoreTable => {
        const id = ids?.get(`${name}/${String(table)}`);
        return {
          schema: "",
          name: String(table),
          columns: (byTable.get(String(table)) ?? []).map(([, column]) => String(column)),
          ...(id !== undefined && { id, file: id }),
          isView: /VIEW|SEQUENCE/.test(String(type)) || REMOTE_ENGINE.test(String(engine)),
        };
      };
      return {
        name,
        tables: tables
          .map(readTable)
          .filter(
            (table) => !(table.name.startsWith(TABLE_PREFIX) || table.name.startsWith("#sql")),
          )
          .toSorted((a, b) => (a.name < b.name ? -1 : 1)),
      };
    },
    quote: (database, { name }) => `${quoteName(database)}.${quoteName(name)}`,
    count: within(COUNT_WITHIN_MS),
  };
};

/** MariaDB's grants hold a password's hash, which is cut off. */
async function readGrants(query: Query): Promise<Pick<StoreTables, "grants">> {
  const lines = (await query("SHOW GRANTS")).map(([line]) => String(line));
  const seesAll =
    lines.some((line) => READS_EVERYTHING.test(line)) &&
    !lines.some((line) => line.startsWith("REVOKE"));
  return seesAll
    ? {}
    : { grants: lines.map((line) => sha256(line.replace(/ IDENTIFIED .*/s, ""))) };
}

/** Reads InnoDB's ids by "DATABASE/TABLE". Without the PROCESS privilege there are none. */
async function readIds(
  ask: Query,
  database: string,
  isMariaDb: boolean,
): Promise<ReadonlyMap<string, string>> {
  const rows = await orUnknown(
    ask(
      `SELECT name, table_id FROM information_schema.${isMariaDb ? "innodb_sys_tables" : "innodb_tables"}
         WHERE substring_index(name, '/', 1) = ${literal(database)}`,
    ),
  );
  return new Map(rows?.map(([name, id]) => [String(name), String(id)]));
}

function quoteName(name: string): string {
  return `\`${name.replaceAll("`", "``")}\``;
}

/** The login has set an sql_mode in which a backslash escapes. */
function literal(text: string): string {
  return `'${text.replace(/['\\]/g, "$&$&")}'`;
}
