// The writing pod's reading of an application's tables, on real servers.
import { once } from "node:events";
import { connect } from "node:net";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { compareTables } from "../../src/features/applications/runner/tables/compare-tables.ts";
import { mysql } from "../../src/features/databases/clients/mysql.ts";
import { postgres } from "../../src/features/databases/clients/postgres.ts";
import type { Driver } from "../../src/features/databases/clients/session.ts";
import type { StoreTables } from "../../src/features/databases/core/store-tables.ts";
import { needs } from "../support/needs.ts";
import { type MariaDb, startMariaDb, whyNoMariaDb } from "./support/mariadb.ts";
import { PASSWORD, type Postgres, startPostgres, whyNoPostgres } from "./support/postgres.ts";
import { localAccess, startWriter } from "./support/store-writer.ts";

const APP = { user: "app", password: PASSWORD, database: "shop" };

function listRows({ databases }: StoreTables, database: string): Record<string, unknown> {
  const { tables = [] } = databases.find(({ name }) => name === database) ?? {};
  return Object.fromEntries(tables.map(({ name, rows }) => [name, rows]));
}

function listChanges(before: StoreTables, after: StoreTables): readonly string[] {
  return compareTables({ before, after })
    .changes.map(({ kind, table, column, newName }) =>
      [kind, table, column, newName].filter(Boolean).join(" "),
    )
    .toSorted();
}

/** Another client, which holds its locks until the test ends. */
async function holdLock(driver: Driver, port: number, database: string, sql: string) {
  const socket = connect(port, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  await once(socket, "connect");
  const { query } = await driver.logIn(socket, { ...APP, database, host: "localhost", tls: null });
  await query(sql);
}

describe("an application's tables in PostgreSQL", needs(whyNoPostgres), () => {
  let pg: Postgres;
  beforeAll(async () => {
    pg = await startPostgres();
  });
  afterAll(() => pg[Symbol.dispose]());
  const start = () => startWriter(localAccess("postgres", pg.port, APP));
  const create = (database: string, sql: string) => {
    pg.sql(`CREATE DATABASE ${database} OWNER app`);
    onTestFinished(() => void pg.sql(`DROP DATABASE IF EXISTS ${database} WITH (FORCE)`));
    const run = (text: string) => pg.run("psql", "-XAtq", "-d", database, "-c", text);
    run(`SET ROLE app; ${sql}`);
    return run;
  };

  test("counts every database, under any name, but not the test rows", async () => {
    create(
      "billing",
      `CREATE SCHEMA "odd schema"; CREATE TABLE "odd schema"."a""; b" AS SELECT 'private-value' AS "select";
       CREATE TABLE large AS SELECT generate_series(1, 100001);
       CREATE TABLE parts (n int) PARTITION BY RANGE (n); CREATE TABLE part PARTITION OF parts DEFAULT;
       CREATE TABLE parent (n int); CREATE TABLE child () INHERITS (parent);
       INSERT INTO parts VALUES (1), (2); INSERT INTO child VALUES (1); CREATE VIEW failing AS SELECT 1 / 0`,
    );
    const read = await (await start()).readTables();
    expect(listRows(read, "shop")).toEqual({ orders: 42 });
    expect(listRows(read, "billing")).toEqual({
      'a"; b': 1,
      large: 100_000,
      parts: 2,
      parent: 0,
      child: 1,
      failing: undefined,
    });
    expect(JSON.stringify(read)).not.toMatch(/private-value|firedrill/);
  });

  test("tells renames from drops, and finds the tables that lost their rows", async () => {
    const tables = ["a", "b", "c", "schema_migrations"];
    const run = create(
      "billing",
      tables.map((name) => `CREATE TABLE ${name} AS SELECT 1 AS x, 2 AS y, 3 AS z`).join(";"),
    );
    const writer = await start();
    const before = await writer.readTables();
    run(`SET ROLE app; ALTER TABLE a RENAME TO a2; DROP TABLE b; CREATE TABLE b2 (x int, y int, z int);
         ALTER TABLE c RENAME x TO x2; ALTER TABLE c DROP y, ADD y2 int; TRUNCATE c`);
    const after = await writer.readTables();
    expect(listChanges(before, after)).toEqual([
      "dropped billing.b",
      "dropped billing.c y",
      "emptied billing.c",
      "renamed billing.a billing.a2",
      "renamed billing.c x x2",
    ]);
    expect(compareTables({ before, after }).losses).toMatchObject([
      { kind: "lost", tables: ["billing.b", "billing.c"] },
    ]);
    run("DELETE FROM a2");
    const { losses } = compareTables({ before, after: await writer.readTables() });
    expect(losses).toMatchObject([{ kind: "lost", database: "billing", rowsBefore: 3 }]);
  });

  test("gives a reason for what it can't count, and waits for no lock", async () => {
    create(
      "billing",
      `CREATE TABLE plain AS SELECT 1; CREATE TABLE locked AS SELECT 1; CREATE TABLE tenants AS SELECT 1;
       ALTER TABLE tenants ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
       RESET ROLE; CREATE TABLE closed AS SELECT 1`,
    );
    create("other", "REVOKE CONNECT ON DATABASE other FROM PUBLIC, app");
    await holdLock(postgres, pg.port, "billing", "BEGIN; LOCK TABLE locked");
    const writer = await start();
    const read = await writer.readTables();
    expect(listRows(read, "billing")).toEqual({
      plain: 1,
      locked: "timeout",
      tenants: "row-security",
      closed: "permission",
    });
    expect(read.databases).toContainEqual({ name: "other", tables: [], unread: "unreachable" });
    const listed = await writer.readTables({ countsRows: false, only: ["billing"] });
    expect(listed.databases).toMatchObject([{ name: "billing", tables: { length: 4 } }]);
    expect(JSON.stringify(listed)).not.toContain('"rows"');
  });

  test("reads thousands of tables, and gives up on more than its limit", async () => {
    const many = (from: number, to: number) =>
      `DO $$ BEGIN FOR n IN ${from}..${to} LOOP EXECUTE format('CREATE TABLE t%s (n int)', n); END LOOP; END $$`;
    const run = create("many", many(1, 2500));
    const writer = await start();
    expect(Object.keys(listRows(await writer.readTables(), "many"))).toHaveLength(2500);
    run(many(2501, 5001));
    const read = await writer.readTables();
    expect(read.databases).toContainEqual({ name: "many", tables: [], unread: "too-many" });
    expect(listRows(read, "shop")).toEqual({ orders: 42 });
  });
});

describe("an application's tables in MariaDB", needs(whyNoMariaDb), () => {
  let db: MariaDb;
  beforeAll(async () => {
    db = await startMariaDb();
    db.sql(`GRANT ALL ON shop.* TO app IDENTIFIED BY '${PASSWORD}'`);
    db.sql("GRANT ALL ON `firedrill%`.* TO app");
  });
  afterAll(() => db[Symbol.asyncDispose]());
  const start = (login = {}) => startWriter(localAccess("mysql", db.port, login));

  test("counts every database, and tells what it can about renames", async () => {
    db.sql("CREATE DATABASE `it's`; CREATE TABLE `it's`.`a``; b` AS SELECT 1 AS x");
    for (const name of ["a", "b", "c"]) db.sql(`CREATE TABLE ${name} AS SELECT 1 AS x, 2 AS y`);
    const writer = await start();
    const before = await writer.readTables();
    expect(before.databases.map(({ name }) => name)).toEqual(["it's", "shop"]);
    expect(listRows(before, "it's")).toEqual({ "a`; b": 1 });
    db.sql("RENAME TABLE a TO a2; DROP TABLE b; ALTER TABLE c CHANGE x x2 int; TRUNCATE c");
    expect(listChanges(before, await writer.readTables())).toEqual([
      "dropped shop.b",
      "emptied shop.c",
      "missing shop.c x",
      "renamed shop.a shop.a2",
    ]);
  });

  test("takes neither a lock nor a lost grant for an empty table", async () => {
    db.sql("CREATE TABLE locked AS SELECT 1 AS x; CREATE TABLE plain AS SELECT 1 AS x");
    db.sql("CREATE DATABASE billing; CREATE TABLE billing.invoices AS SELECT 1 AS x");
    db.sql("GRANT SELECT ON billing.* TO app");
    const writer = await start(APP);
    const before = await writer.readTables();
    db.sql("REVOKE SELECT ON billing.* FROM app");
    await holdLock(mysql, db.port, "shop", "LOCK TABLES locked WRITE");
    const after = await writer.readTables();
    expect(listRows(after, "shop")).toMatchObject({ locked: "timeout", plain: 1 });
    expect(compareTables({ before, after })).toMatchObject({
      changes: [],
      losses: [],
      unchecked: expect.arrayContaining([
        { kind: "permission", names: ["billing.invoices"], count: 1 },
      ]),
    });
  });
});
