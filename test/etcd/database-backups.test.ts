import { chmodSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Cli, processesNaming, tempCli } from "../e2e/support/cli.ts";
import { BIN, type Postgres, startPostgres, whyNoPostgres } from "../e2e/support/postgres.ts";
import { needs, needsPrograms } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";

const COUNT = ["--query", "SELECT count(*) FROM orders", "--prints", "42"];

describe("rehearse-backup of a database", needs(whyNoPostgres), () => {
  let live: Postgres;
  let scratch: string;
  beforeAll(async () => {
    live = await startPostgres();
    scratch = live.run("mktemp", "-d", "-p", live.dir);
  });
  afterAll(() => live[Symbol.dispose]());

  /** Sets all of the live server's variables, as on its own machine. */
  const liveOptions = (cli: Cli) => ({
    cwd: cli.dir,
    env: { ...live.env, PGHOSTADDR: "127.0.0.1", LANGUAGE: "de", TMPDIR: scratch },
  });
  const servers = (): readonly string[] =>
    readdirSync(scratch).filter((name) => name.startsWith("firedrill-postgres"));
  async function rehearse(
    cli: Cli,
    ...args: readonly string[]
  ): Promise<readonly [number | null, string]> {
    const { code, stdout, stderr } = await cli.run(["rehearse-backup", ...args], liveOptions(cli));
    expect(servers()).toEqual([]);
    return [code, (stdout + stderr).replace(/\s+/g, " ")];
  }
  function program(cli: Cli, script: string): string {
    chmodSync(cli.file("fetch", `#!/bin/sh\n${script}\n`), 0o755);
    return "command://fetch";
  }

  test.each([
    ["with its database, gzipped", () => gzipSync(live.run("pg_dump", "--create", "shop"))],
    [
      "in the custom format",
      () =>
        live.run("pg_dump", "-Fc", "-f", "custom", "shop") ||
        readFileSync(join(live.dir, "custom")),
    ],
  ])("a dump restores: %s", async (_how, dump) => {
    await using cli = tempCli();
    mkdirSync(join(cli.dir, "dumps"));
    cli.file("dumps/shop.dump", dump());
    expect(await rehearse(cli, ...COUNT, "dump://dumps")).toEqual([
      0,
      expect.stringMatching(/The backup restores.*returned "42"/),
    ]);
  });

  test.each([
    ["is cut short", (dump: string) => dump.slice(0, dump.indexOf("\n42\n")), 1, "truncated"],
    [
      "lacks a row",
      (dump: string) => dump.replace("\n42\n", "\n"),
      1,
      'returned "41", "42" expected',
    ],
    [
      "needs an absent extension",
      (dump: string) => `CREATE EXTENSION absent;\n${dump}`,
      3,
      'install the extension "absent"',
    ],
  ])("a dump that %s doesn't pass", async (_how, damage, code, message) => {
    await using cli = tempCli();
    cli.file("shop.sql", damage(live.run("pg_dump", "shop")));
    expect(await rehearse(cli, ...COUNT, "dump://shop.sql")).toEqual([
      code,
      expect.stringContaining(message),
    ]);
  });

  const alter = (change: string): string =>
    `DO $$ BEGIN EXECUTE format('ALTER DATABASE %I ${change}', current_database()); END $$;`;
  const JOBS = "CREATE TABLE public.jobs (id serial PRIMARY KEY); INSERT INTO public.jobs";
  test.each([
    [`${JOBS} DEFAULT VALUES;`, 0, /accepted a test write/],
    [alter("SET default_transaction_read_only = on"), 1, /rejects writes.*read_only on/],
    [`${JOBS} VALUES (1); ${alter("CONNECTION LIMIT 0")}`, 0, /limit of 0.*public\.jobs_id_seq/],
  ])("the copy is written to after: %s", async (sql, code, message) => {
    await using cli = tempCli();
    cli.file("shop.sql", `${sql}\n${live.run("pg_dump", "shop")}`);
    expect(await rehearse(cli, "dump://shop.sql")).toEqual([code, expect.stringMatching(message)]);
  });

  test("pgBackRest: the backup and the WAL after it are restored, and nothing is archived", async () => {
    await using cli = tempCli();
    expect(await rehearse(cli, "pgbackrest://shop")).toEqual([
      1,
      expect.stringContaining('"shop" has no backup'),
    ]);
    live.run("pgbackrest", "--stanza=shop", "backup");
    live.sql("CREATE TABLE later AS SELECT 'after the backup' AS note");
    live.run("pgbackrest", "--stanza=shop", "check");
    const asked = ["--query", "SELECT note FROM later", "--prints", "after the backup"];
    expect(await rehearse(cli, ...asked, "pgbackrest://shop")).toEqual([
      0,
      expect.stringContaining("43 rows"),
    ]);
    expect(await rehearse(cli, "--query", "SELECT 2 > 1, 1 > 2", "pgbackrest://shop")).toEqual([
      1,
      expect.stringContaining('returned "t|f"'),
    ]);
    expect(await rehearse(cli, "--query", "SELECT NULL > 2", "pgbackrest://shop")).toEqual([
      3,
      expect.stringContaining("returned NULL"),
    ]);
    expect(live.run("find", "repo", "-name", "00000002*")).toBe("");
  });

  test(
    "the documented rehearsals restore a folder's dump, a packed dump and pgBackRest's backup",
    needsPrograms("zstd"),
    async () => {
      await using cli = tempCli();
      using shop = await startPostgres();
      shop.sql("INSERT INTO orders SELECT generate_series(43, 1001)");
      shop.run("pgbackrest", "--stanza=shop", "backup");
      const reader = createReader(cli, shop.env);
      cli.file("shop.sql", shop.run("pg_dump", "shop"));
      await reader.shell(
        "mkdir -p backups/postgresql; zstd -q shop.sql -o backups/shop.sql.zst; cp shop.sql backups/postgresql",
      );
      const values = { "/var/backups": "backups" };
      const outputs = [
        await reader.shell("firedrill rehearse-backup backups"),
        await reader.runBlock("docs/guides/backups.md", "/var/backups/postgresql", { values }),
        await reader.runLine("docs/guides/database-backups.md", "shop.sql.zst", { values }),
        await reader.runLine("docs/guides/database-backups.md", "pgbackrest://shop"),
      ];
      for (const output of outputs) expect(output).toMatch(/1,?001\s+rows/);
      expect(await reader.shell("cat reports/*/report.md")).toMatch(/returned\s+"t"/);
    },
  );

  test("a custom program fills PGDATA, and a link to live files is refused", async () => {
    await using cli = tempCli();
    const fetch = `${BIN}/pg_basebackup -h ${live.dir} -p ${live.port} -U postgres -c fast -N -R -D "$PGDATA"`;
    expect(await rehearse(cli, ...COUNT, program(cli, fetch))).toEqual([
      0,
      expect.stringContaining('returned "42"'),
    ]);
    const linked = program(cli, `${fetch} && ln -s ${live.dir}/data "$PGDATA/pg_tblspc/1"`);
    expect(await rehearse(cli, linked)).toEqual([
      5,
      expect.stringContaining("is a link to files outside"),
    ]);
    expect(await rehearse(cli, program(cli, "echo no such bucket >&2; exit 1"))).toEqual([
      1,
      expect.stringContaining("no such bucket"),
    ]);
  });

  test("after kill -9, recover stops the server and deletes its data", async () => {
    await using cli = tempCli();
    cli.file("shop.sql", live.run("pg_dump", "shop"));
    const { child, ended } = cli.start(
      ["rehearse-backup", "--query", "SELECT pg_sleep(200)", "dump://shop.sql"],
      liveOptions(cli),
    );
    const pidFile = (): string =>
      readFileSync(join(scratch, servers()[0] ?? "", "data", "postmaster.pid"), "utf8");
    await expect.poll(pidFile, { timeout: 60_000 }).toContain("ready");
    const folder = join(scratch, servers()[0] ?? "");
    expect(processesNaming(folder)).not.toEqual([]);
    child.kill("SIGKILL");
    await ended;
    expect([(await cli.run(["recover"])).code, servers()]).toEqual([0, []]);
    await expect.poll(() => processesNaming(folder), { timeout: 30_000 }).toEqual([]);
  });
});
