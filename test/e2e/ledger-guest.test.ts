// The data ledger in databases that have non-default settings or feed other systems.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { Engine } from "../../src/features/databases/core/database.ts";
import type { Store } from "../../src/features/databases/probes/ledger/prober.ts";
import { sqlStore } from "../../src/features/databases/probes/ledger/sql-store.ts";
import type { SampleContext } from "../../src/probes/probers/prober.ts";
import { needs } from "../support/needs.ts";
import { reservePort } from "../support/ports.ts";
import { type MariaDb, startMariaDb, whyNoMariaDb } from "./support/mariadb.ts";
import { PASSWORD, type Postgres, startPostgres, whyNoPostgres } from "./support/postgres.ts";

const { signal } = new AbortController();
const OLD = "firedrill_ledger_1600000000_";
/** Node emits each warning only once, in whichever test comes first. */
const warnings: string[] = [];
process.on("warning", ({ message }) => warnings.push(message));

function open(engine: Engine, port: number, more: object = {}): Promise<Store> {
  const params = {
    host: "127.0.0.1",
    port,
    database: "shop",
    user: "app",
    passwordVariable: "PASSWORD",
    ...more,
  };
  const shell = { env: { PASSWORD }, surroundings: { folder: "." } };
  return sqlStore(
    engine,
    { params, connection: { kube: null }, shell } as unknown as SampleContext,
    signal,
  );
}

/**
 * Writes three rows, calls `inspect` while they exist, and returns what the data ledger reads back.
 */
async function use(
  opening: Promise<Store>,
  inspect: () => unknown = () => undefined,
): Promise<readonly number[]> {
  await using store = await opening;
  for (const n of [1, 2, 3]) await store.write(n, signal);
  inspect();
  const found = await store.list(signal);
  await store.clean(signal);
  return found;
}

describe("the ledger in PostgreSQL", needs(whyNoPostgres), () => {
  let live: Postgres;
  const dataLedger = (more?: object): Promise<Store> => open("postgres", live.port, more);
  const dataLedgers = (): string =>
    live.sql(
      "SELECT string_agg(tablename, ' ' ORDER BY tablename) FROM pg_tables WHERE tablename ~ '^firedrill'",
    );
  const given = (sql: string, undo: string): void => {
    live.sql(sql);
    onTestFinished(() => void live.sql(undo));
  };
  beforeAll(async () => {
    live = await startPostgres();
    live.sql("ALTER SYSTEM SET wal_level = logical");
    live.run("pg_ctl", "restart", "-D", "data", "-l", "log");
    live.sql(`SET ROLE app; CREATE TABLE parted (id bigserial, run text, n int) PARTITION BY RANGE (n);
      CREATE TABLE part PARTITION OF parted DEFAULT; CREATE VIEW seen AS TABLE part; CREATE UNLOGGED TABLE fleeting (LIKE part);
      CREATE FUNCTION on_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE FUNCTION on_ddl() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END'`);
  });
  afterAll(() => live[Symbol.dispose]());

  const slot = (plugin: string): string =>
    `SELECT pg_create_logical_replication_slot('feed', '${plugin}')`;
  const DROPS: Readonly<Record<string, string>> = {
    "publication feed": "DROP PUBLICATION feed",
    "slot feed": "SELECT pg_drop_replication_slot('feed')",
    "event trigger feed": "DROP EVENT TRIGGER feed",
    "trigger feed": "DROP TRIGGER feed ON part",
    "rule feed": "DROP RULE feed ON parted",
  };

  test.each([
    ["publication feed", "CREATE PUBLICATION feed FOR ALL TABLES", undefined],
    ["publication feed", "CREATE PUBLICATION feed FOR TABLES IN SCHEMA public", undefined],
    [
      "publication feed",
      "CREATE PUBLICATION feed FOR TABLE parted WITH (publish = insert)",
      "parted",
    ],
    [
      "publication feed",
      "CREATE PUBLICATION feed FOR TABLE parted WITH (publish = insert, publish_via_partition_root)",
      "part",
    ],
    ["slot feed", slot("test_decoding"), undefined],
    [
      "event trigger feed",
      "CREATE EVENT TRIGGER feed ON sql_drop EXECUTE FUNCTION on_ddl()",
      undefined,
    ],
    [
      "trigger feed",
      "CREATE TRIGGER feed AFTER INSERT ON part FOR EACH ROW EXECUTE FUNCTION on_row()",
      "parted",
    ],
    ["rule feed", "CREATE RULE feed AS ON INSERT TO parted DO ALSO NOTIFY feed", "public.parted"],
  ])("%s blocks the first write unless it is accepted: %s", async (name, sql, table) => {
    given(sql, DROPS[name] ?? "");
    await expect(dataLedger({ table })).rejects.toMatchObject({
      code: "GUARD_REFUSED",
      message: expect.stringContaining(`: ${name}: `) as string,
    });
    expect([dataLedgers(), live.sql("SELECT count(*) FROM part")]).toEqual(["", "0"]);
    expect(await use(dataLedger({ table, accept: [name] }))).toEqual([1, 2, 3]);
  });

  test.each([
    ["publication feed", "CREATE PUBLICATION feed FOR TABLE orders", undefined],
    ["slot feed", slot("pgoutput"), undefined],
    [
      "event trigger feed",
      "CREATE EVENT TRIGGER feed ON ddl_command_end WHEN TAG IN ('CREATE VIEW') EXECUTE FUNCTION on_ddl()",
      undefined,
    ],
    [
      "event trigger feed",
      "CREATE EVENT TRIGGER feed ON sql_drop EXECUTE FUNCTION on_ddl()",
      "parted",
    ],
  ])("%s that the ledger's rows don't reach does not block it: %s", async (name, sql, table) => {
    given(sql, DROPS[name] ?? "");
    expect(await use(dataLedger({ table }))).toEqual([1, 2, 3]);
  });

  test.each(["seen", "fleeting"])(
    "a table whose rows prove nothing is refused: %s",
    async (table) => {
      await expect(dataLedger({ table })).rejects.toThrow(
        "is a view, a foreign table or an unlogged table",
      );
    },
  );

  test("sets its own options through PgBouncer, keeps the user's durability, and leaks no settings to the next client", async () => {
    const options =
      "current_setting('transaction_isolation'), current_setting('lock_timeout'), current_setting('synchronous_commit')";
    given(
      `SET ROLE app; CREATE TABLE noted (id serial, run text, n int, options text DEFAULT concat_ws(' ', ${options}));
       ALTER ROLE app SET default_transaction_isolation = serializable; ALTER ROLE app SET lock_timeout = 1; ALTER ROLE app SET synchronous_commit = off`,
      "ALTER ROLE app RESET ALL",
    );
    const port = await reservePort();
    const settings = `listen_addr=127.0.0.1\nlisten_port=${port}\nunix_socket_dir=\nauth_type=any\npool_mode=statement\ndefault_pool_size=1`;
    const database = `shop=host=${live.dir} port=${live.port} user=app`;
    writeFileSync(
      join(live.dir, "pooler.ini"),
      `[databases]\n${database}\n[pgbouncer]\n${settings}\npidfile=pooler.pid\nlogfile=pooler.log\n`,
    );
    live.run("pgbouncer", "-d", "pooler.ini");
    onTestFinished(
      () => void process.kill(Number(readFileSync(join(live.dir, "pooler.pid"), "utf8"))),
    );
    const next = (): string =>
      live.run(
        "psql",
        "-XAt",
        "-h",
        "127.0.0.1",
        "-p",
        String(port),
        "shop",
        "-c",
        `SELECT ${options}`,
      );
    await expect.poll(async () => next()).toBe("serializable|1ms|off");
    await use(open("postgres", port, { table: "noted" }), () =>
      expect(live.sql("SELECT DISTINCT options FROM noted")).toBe("read committed 1min off"),
    );
    expect(next()).toBe("serializable|1ms|off");
  });

  test("drops the table of a killed run, but no lookalikes", async () => {
    const like = (suffix: string, run: string, more = ""): string =>
      `CREATE TABLE ${OLD}${suffix} AS SELECT 1 AS id, '${run}' AS run, 1 AS n ${more};`;
    live.sql(`SET ROLE app; ${like("00000a", "1600000000_00000a")} CREATE VIEW kept AS TABLE ${OLD}00000a;
      ${like("00000b", "mine")} ${like("00000c", "1600000000_00000c", ", 2 AS note")} ${like("00000d", "1600000000_00000d")}`);
    await use(dataLedger({ table: "parted" }));
    expect(dataLedgers()).toContain("00000d");
    await use(dataLedger());
    expect(dataLedgers()).toBe(`${OLD}00000a ${OLD}00000b ${OLD}00000c`);
  });

  test("does not send an IP address as the TLS server name, which newer Node versions reject", async () => {
    const caFile = join(live.dir, "data", "server.crt");
    await expect(dataLedger({ host: "127.0.0.1", caFile })).rejects.toThrow(
      "IP: 127.0.0.1 is not in the cert's list",
    );
    expect(warnings.join()).not.toContain("ServerName");
  });
});

describe("the ledger in MariaDB", needs(whyNoMariaDb), () => {
  let live: MariaDb;
  const dataLedger = (more?: object): Promise<Store> => open("mysql", live.port, more);
  const given = (sql: string, undo: string): void => {
    live.sql(sql);
    onTestFinished(() => void live.sql(undo));
  };
  beforeAll(async () => {
    live = await startMariaDb();
    live.sql(`CREATE TABLE drill_rows (id serial, run text, n int); CREATE TABLE fleeting (id serial, run char(40), n int) ENGINE=MEMORY;
      GRANT ALL ON shop.* TO app IDENTIFIED BY '${PASSWORD}'; GRANT ALL ON *.* TO boss IDENTIFIED BY '${PASSWORD}';
      GRANT SELECT, INSERT, DELETE ON shop.drill_rows TO clerk IDENTIFIED BY '${PASSWORD}'`);
  });
  afterAll(() => live[Symbol.asyncDispose]());

  test("commits, reads and removes its rows regardless of the server's defaults", async () => {
    given(
      "SET GLOBAL init_connect = 'SET autocommit = 0, sql_select_limit = 1, sql_safe_updates = 1'",
      "SET GLOBAL init_connect = ''",
    );
    const count = (): string => live.sql("SELECT count(*) FROM drill_rows");
    expect(await use(dataLedger({ table: "drill_rows" }), () => expect(count()).toBe("3"))).toEqual(
      [1, 2, 3],
    );
    expect(count()).toBe("0");
  });

  test.each(["app", "clerk"])(
    "a trigger on its table blocks the user %s unless it is accepted",
    async (user) => {
      given(
        "CREATE TRIGGER feed AFTER INSERT ON drill_rows FOR EACH ROW SET @seen = 1",
        "DROP TRIGGER feed",
      );
      await expect(dataLedger({ user, table: "shop.drill_rows" })).rejects.toThrow(
        "trigger feed: the trigger or rule runs",
      );
      expect(
        await use(dataLedger({ user, table: "drill_rows", accept: ["trigger feed"] })),
      ).toEqual([1, 2, 3]);
    },
  );

  test("an engine without transactions is refused, even if the server substitutes it for InnoDB", async () => {
    await expect(dataLedger({ table: "fleeting" })).rejects.toThrow(
      "its storage engine doesn't support transactions",
    );
    given(
      "SET GLOBAL enforce_storage_engine = MyISAM, sql_mode = ''",
      "SET GLOBAL enforce_storage_engine = NULL, sql_mode = DEFAULT",
    );
    await expect(dataLedger()).rejects.toThrow("can't create or use the probe's table");
  });

  test("does not write to a read-only server, even as an administrator", async () => {
    given("SET GLOBAL read_only = ON", "SET GLOBAL read_only = OFF");
    await expect(dataLedger({ user: "boss" })).rejects.toThrow("setting read_only");
  });

  test("drops the MariaDB table of a killed run, but no lookalikes", async () => {
    live.sql(
      `CREATE TABLE ${OLD}00000a AS SELECT 1 id, '1600000000_00000a' run, 1 n; CREATE TABLE ${OLD}00000b AS SELECT 1 id, 'mine' run, 1 n`,
    );
    await use(dataLedger());
    expect(live.sql("SHOW TABLES LIKE 'firedrill%'")).toBe(`${OLD}00000b`);
  });

  test("a certificate is checked against the address", async () => {
    expect(await use(dataLedger({ caFile: live.certificate }))).toEqual([1, 2, 3]);
    await expect(dataLedger({ host: "localhost", caFile: live.certificate })).rejects.toThrow(
      "altnames",
    );
  });
});
