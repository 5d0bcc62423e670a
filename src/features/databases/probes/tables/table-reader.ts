// Reads the application's own tables in one deployed PostgreSQL or MySQL, from the writing pod.
import { say } from "../../../../text/say.ts";
import { orUnknown } from "../../../../util/attempt.ts";
import { deadline, monoMs } from "../../../../util/clock.ts";
import type { StoreDatabase, StoreTables, TablesRequest } from "../../core/store-tables.ts";
import type { StoreAccess, StoreLogin } from "../../core/store-writer.ts";
import { mysqlEngine } from "../writer/mysql-engine.ts";
import { postgresEngine } from "../writer/postgres-engine.ts";
import { followPrimary, type Primary } from "../writer/primary.ts";
import { createVisitor } from "../writer/visit.ts";
import type { Catalogue } from "./catalogue.ts";
import { countRows, findUnreadReason } from "./count-rows.ts";
import { openMysqlCatalogue } from "./mysql-catalogue.ts";
import { openPostgresCatalogue } from "./postgres-catalogue.ts";

const MAX_DATABASES = 20;
const MAX_TABLES = 5000;
const MAX_COLUMNS = 100_000;
/** The time for all counts of one reading, and for all of it. */
const COUNTS_WITHIN_MS = 4000;
const READING_WITHIN_MS = 12_000;
const SUPERUSER = /^(?:postgres|root)$/;

/** Throws if no login reaches the store. */
export type ReadTables = (
  access: StoreAccess,
  request: TablesRequest,
  signal: AbortSignal,
) => Promise<StoreTables>;

export function createTableReader(): ReadTables {
  /** By database, because each remembers the login that worked. Null is the login's own. */
  const primaries = new Map<string | null, Primary>();
  const visit = <T>(
    access: StoreAccess,
    database: string | null,
    work: (catalogue: Catalogue) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> => {
    const isMysql = access.engine === "mysql";
    const primary =
      primaries.get(database) ??
      followPrimary(
        createVisitor(isMysql ? mysqlEngine("") : postgresEngine("", database)),
        READING_WITHIN_MS,
      );
    primaries.set(database, primary);
    const open = isMysql ? openMysqlCatalogue : openPostgresCatalogue;
    return primary.use(
      { ...access, logins: widestFirst(access.logins, database) },
      async ({ query }) => {
        if (query === undefined) throw new Error("this store has no tables");
        return await work(await open(query));
      },
      signal,
    );
  };
  return async (access, { countsRows, only }, signal) => {
    using limit = deadline(say`reading the application's tables`, READING_WITHIN_MS, signal);
    const { read, done } = startReading(countsRows);
    const isNamed = (name: string): number =>
      Number(access.logins.some(({ database }) => database === name));
    const readReachable = async (catalogue: Catalogue) => {
      const { databases, reaches, grants } = catalogue;
      const names = databases
        .filter((name) => only?.includes(name) ?? true)
        .toSorted((a, b) => isNamed(b) - isNamed(a));
      for (const name of names.slice(0, MAX_DATABASES).filter(reaches)) await read(catalogue, name);
      return { names, grants };
    };
    const { names, grants } = await visit(access, null, readReachable, limit.signal);
    for (const name of names.slice(0, MAX_DATABASES).filter((each) => !done.has(each)))
      await orUnknown(visit(access, name, (catalogue) => read(catalogue, name), limit.signal));
    const databases = names.map(
      (name, index): StoreDatabase =>
        done.get(name) ?? {
          name,
          tables: [],
          unread: index < MAX_DATABASES ? "unreachable" : "too-many",
        },
    );
    return { databases, ...(grants && { grants }) };
  };
}

/** Shares the limits of time and size between a store's databases. */
function startReading(countsRows: boolean) {
  const done = new Map<string, StoreDatabase>();
  let countingMs = 0;
  const describe = async (catalogue: Catalogue, name: string): Promise<StoreDatabase> => {
    const tables = [...done.values()].flatMap((database) => database.tables);
    const room = {
      tables: MAX_TABLES - tables.length,
      columns: tables.reduce((left, { columns }) => left - columns.length, MAX_COLUMNS),
    };
    const database = await catalogue.describe(name, room, countsRows);
    if (!countsRows) return database;
    const startedMs = monoMs();
    const counted = await countRows(catalogue, database, startedMs + COUNTS_WITHIN_MS - countingMs);
    countingMs += monoMs() - startedMs;
    return counted;
  };
  const read = async (catalogue: Catalogue, name: string): Promise<void> => {
    try {
      done.set(name, await describe(catalogue, name));
    } catch (error) {
      done.set(name, { name, tables: [], unread: findUnreadReason(error) });
    }
  };
  return { read, done };
}

/** Puts the superuser first, which may count every table, and then the database's own users. */
function widestFirst(logins: readonly StoreLogin[], wanted: string | null): readonly StoreLogin[] {
  const rank = ({ user, password, database }: StoreLogin): number =>
    password === null ? 0 : 2 * Number(SUPERUSER.test(user ?? "")) + Number(database === wanted);
  return logins.toSorted((a, b) => rank(b) - rank(a));
}
