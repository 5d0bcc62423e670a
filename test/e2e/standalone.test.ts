// A database outside any cluster: guards, undo and backups, on a machine without etcd.

import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { type Cli, root, tempCli } from "./support/cli.ts";
import { PASSWORD, type Postgres, startPostgres, whyNoPostgres } from "./support/postgres.ts";

const CLUSTER_WORDS = /etcd|quorum|election|redundancy|disposable/i;

function failover(probes: string, hold: string): string {
  return withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: failover, title: The database stops }
spec:
  environments: [disposable, staging, production]
  parameters: { allowDataLoss: { type: boolean, default: false } }
  guards: { allowDataLoss: "\${{ parameters.allowDataLoss }}" }
  baseline: 1s
${probes}
  method:
    - name: Stop it
      drill: command
      with: { argv: [touch, stopped], undo: [rm, -f, stopped], effect: { argv: [test, -e, stopped] } }
      hold: ${hold}
  after: { recoveredFor: 1s, soak: 0s }
`);
}

/** Fails any attempt to start an etcd. */
function withoutEtcd(cli: Cli) {
  const options = {
    cwd: cli.dir,
    env: { FIREDRILL_ASSETS: join(cli.dir, "none"), SHOP_PASSWORD: PASSWORD },
  };
  return { options, run: (...args: string[]) => cli.run(args, options) };
}

const report = (cli: Cli): string => readFileSync(join(cli.newestRun(), "report.md"), "utf8");

test("a production target needs a plan, and recover undoes a killed run from another folder", async () => {
  await using cli = tempCli();
  const { run, options } = withoutEtcd(cli);
  cli.file("failover.yaml", failover("", "60s"));
  expect((await run("target", "add", "orders", "--standalone")).code).toBe(0);
  const target = ["--target", "standalone:orders"];
  expect((await run("run", "failover.yaml")).code).toBe(2);
  expect((await run("run", ...target, "failover.yaml")).code).toBe(5);
  expect((await run("run", ...target, "etcd/leader-crash")).code).toBe(5);
  expect((await run("run", "--target", "cluster:orders", "failover.yaml")).stderr).toContain(
    "--target standalone:orders",
  );
  expect(existsSync(join(cli.dir, "stopped"))).toBe(false);

  expect((await run("plan", ...target, "--out", "plan.json", "failover.yaml")).code).toBe(0);
  const earlier = cli.newestRun();
  const { child, ended } = cli.start(
    ["run", ...target, "--plan", "plan.json", "failover.yaml"],
    options,
  );
  await expect.poll(() => existsSync(join(cli.dir, "stopped"))).toBe(true);
  child.kill("SIGKILL");
  await ended;
  expect((await cli.run(["status"])).code).toBe(4);
  expect((await cli.run(["recover"])).code).toBe(0);
  expect(existsSync(join(cli.dir, "stopped"))).toBe(false);
  expect((await cli.run(["status"])).code).toBe(0);
  expect(cli.newestRun()).not.toBe(earlier);
});

describe("with PostgreSQL", needs(whyNoPostgres), () => {
  let live: Postgres;
  beforeAll(async () => void (live = await startPostgres()));
  afterAll(() => live[Symbol.dispose]());

  function dump(cli: Cli, name: string, ...more: string[]): void {
    mkdirSync(join(cli.dir, "dumps"), { recursive: true });
    cli.file(`dumps/${name}`, `${live.run("pg_dump", ...more, "shop")}\n`);
  }

  function withDataLedger(): string {
    const probe = `{ type: postgres-ledger, host: localhost, port: ${live.port}, database: shop, user: app, passwordVariable: SHOP_PASSWORD, ${WIDE_PROBE} }`;
    return failover(
      `  probes: { rows: ${probe} }\n  objectives: [{ id: kept, rpo: 0 writes, probes: [rows] }]`,
      "1s",
    );
  }

  test("a ledger on a standalone host starts no etcd, and its report mentions none", async () => {
    await using cli = tempCli();
    cli.file("failover.yaml", withDataLedger());
    const ran = await withoutEtcd(cli).run("run", "--target", "standalone", "failover.yaml");
    expect(ran.code, ran.stdout + ran.stderr).toBe(0);
    expect(cli.record()).toMatchObject({
      run: { target: { type: "standalone" } },
      data: null,
      ledgers: [{ lost: 0, complete: true }],
    });
    expect(report(cli)).not.toMatch(CLUSTER_WORDS);
  });

  test("the guide's commands drill a database without a cluster", async () => {
    await using cli = tempCli();
    cli.file("database-failover.yaml", withDataLedger());
    await createReader(cli, withoutEtcd(cli).options.env).runBlock(
      "docs/guides/data.md",
      "--standalone",
    );
    expect(cli.record()).toMatchObject({
      run: { target: { name: "orders" } },
      ledgers: [{ lost: 0, complete: true }],
    });
  });

  test("a table missing since the last rehearsal fails every later one until it is ignored", async () => {
    await using cli = tempCli();
    const { run } = withoutEtcd(cli);
    live.sql("CREATE TABLE IF NOT EXISTS invoices AS SELECT generate_series(1, 500) AS id");
    dump(cli, "shop.sql");
    expect((await run("rehearse-backup", "dumps")).code).toBe(0);
    expect(report(cli)).not.toMatch(/\bfault/i);
    expect(report(cli)).not.toMatch(CLUSTER_WORDS);
    dump(cli, "shop.sql", "--exclude-table-data=invoices");
    const codes = [];
    for (const more of [[], [], ["--ignore", "public.invoices"]])
      codes.push((await run("rehearse-backup", ...more, "dumps")).code);
    expect(codes).toEqual([1, 1, 0]);

    live.sql("DELETE FROM invoices WHERE id > 200");
    for (const name of ["whole", "shrunk"]) {
      if (name === "shrunk") live.sql("DELETE FROM invoices WHERE id > 50");
      dump(cli, "shop.sql");
      await run("rehearse-backup", "dumps");
    }
    await run("rehearse-backup", "dumps");
    expect(cli.record().verdict).toContain("the last rehearsal had 200 rows");
  });

  test("a rehearsal runs directly on staging, and the commands printed for production work unchanged", async () => {
    await using cli = tempCli();
    const { run } = withoutEtcd(cli);
    dump(cli, "shop.sql");
    await run("target", "add", "test", "--standalone", "--environment", "staging");
    await run("target", "add", "live", "--standalone");
    const query = [
      "--query",
      "SELECT count(*) || ' orders' FROM orders",
      "--prints",
      "42 orders",
      "dumps",
    ];
    expect((await run("rehearse-backup", "--target", "standalone:test", ...query)).code).toBe(0);
    const refused = await run("rehearse-backup", "--target", "standalone:live", ...query);
    const commands = refused.stdout
      .split("\n")
      .filter((line) => /^ {2}firedrill (plan|run) /.test(line));
    expect([refused.code, commands.length]).toEqual([5, 2]);
    const script = `firedrill() { "${process.execPath}" "${root}bin/firedrill.js" "$@"; }\n${commands.join("\n")}`;
    execFileSync("sh", ["-ec", script], { cwd: cli.dir, env: cli.env, stdio: "pipe" });
    expect(cli.record()).toMatchObject({
      outcome: "passed",
      run: { target: { name: "live" }, parameters: { prints: "42 orders" } },
    });
  });
});
