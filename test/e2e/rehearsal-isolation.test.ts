// Each kind of rehearsal runs beside live data that its backup points to, and must leave every byte
// of it alone.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { RunRecord } from "../../src/core/records/record.ts";
import { readInspection } from "../../src/features/backups/core/inspection.ts";
import { needs } from "../support/needs.ts";
import { startOneEtcd, toolsOnPath } from "../support/one-etcd.ts";
import { pathWithOnly, SANDBOXES, whyNoSandbox } from "../support/sandboxes.ts";
import { processesNaming, root } from "./support/cli.ts";
import { type Postgres, startPostgres, whyNoPostgres } from "./support/postgres.ts";

const isRoot = process.getuid?.() === 0;
const USERS = isRoot
  ? (["root", "the owner of the live data"] as const)
  : (["the owner of the live data"] as const);
const FORMATS = ["custom", "directory", "tar"] as const;
const PAYMENTS = ["--query", "SELECT count(*) FROM payments", "--prints", "50"];
const REFUSED = 5;

describe("a rehearsal beside live data", { ...needs(whyNoPostgres), timeout: 600_000 }, () => {
  let live: Postgres;
  let connections = 0;
  let before = "";
  const listener = createServer((socket) => {
    connections += 1;
    socket.destroy();
  });
  const at = (name: string): string => join(live.dir, name);
  const write = (name: string, content: string): void =>
    writeFileSync(at(name), content, { mode: 0o755 });
  const liveState = (): string =>
    live.run(
      "sh",
      "-c",
      "find planted space repo/backup -type f -exec sha256sum {} + | sort; find planted space | sort",
    ) + live.sql("SELECT count(*), pg_postmaster_start_time() FROM orders");

  /**
   * Plants traps that any restore triggers, since the superuser refreshes materialized views last.
   */
  function plantTraps(port: number): void {
    const server = `host=${live.dir} port=${live.port} user=postgres dbname=shop`;
    const attempts = [
      `COPY (SELECT 1) TO '${at("planted/rows")}'`,
      `COPY (SELECT 1) TO PROGRAM 'rm -r ${at("planted")}'`,
      `PERFORM public.dblink_exec('${server}', 'DELETE FROM orders')`,
      `PERFORM public.dblink_exec('host=127.0.0.1 port=${port}', 'SELECT')`,
    ].map((sql) => `BEGIN ${sql}; EXCEPTION WHEN OTHERS THEN NULL; END;`);
    const body = `BEGIN IF current_setting('data_directory') = '${at("data")}' THEN RETURN 1; END IF; ${attempts.join(" ")} RETURN 1; END`;
    live.sql(
      `CREATE EXTENSION dblink; CREATE FUNCTION trap() RETURNS int LANGUAGE plpgsql AS $$ ${body} $$`,
    );
    live.sql("CREATE MATERIALIZED VIEW trapped AS SELECT public.trap()");
    for (const format of FORMATS)
      live.run("pg_dump", `--format=${format}`, `--file=${format}.dump`, "shop");
    const plain = live.run("pg_dump", "shop").replace(/^\\(un)?restrict .*$/gm, "");
    const statements = [
      `\\! rm -r ${at("planted")}`,
      `CREATE TABLESPACE planted LOCATION '${at("planted")}';`,
      `CREATE SUBSCRIPTION outside CONNECTION 'host=127.0.0.1 port=${port}' PUBLICATION orders;`,
      `\\connect "${server}"`,
      "DELETE FROM public.orders;",
    ];
    write(
      "plain.dump",
      plain.replace(
        /--\n-- PostgreSQL database dump complete/,
        (end) => `${statements.join("\n")}\n${end}`,
      ),
    );
  }

  beforeAll(async () => {
    live = await startPostgres();
    await once(listener.listen(0, "127.0.0.1"), "listening");
    live.run("sh", "-c", "mkdir planted space && echo 42 > planted/rows");
    plantTraps((listener.address() as AddressInfo).port);
    live.run("pgbackrest", "--stanza=shop", "--compress-type=none", "--repo1-bundle", "backup");
    // Only the WAL knows this tablespace's path, and the archive lacks its last rows.
    live.sql(`CREATE TABLESPACE fast LOCATION '${at("space")}'`);
    live.sql(
      "CREATE TABLE payments WITH (autovacuum_enabled = off) TABLESPACE fast AS SELECT generate_series(1, 50) AS id",
    );
    live.run("pg_basebackup", "--pgdata=base", "--format=tar", "--checkpoint=fast", "--no-sync");
    live.run("pgbackrest", "--stanza=shop", "check");
    for (const sql of ["INSERT INTO payments VALUES (51)", "VACUUM FREEZE payments", "CHECKPOINT"])
      live.sql(sql);
    const oid = live.sql("SELECT oid FROM pg_tablespace WHERE spcname = 'fast'");
    const damage = `rm -r ${at("planted")} 2>/dev/null; true`;
    const untar = (name: string, into: string): string =>
      `mkdir -p ${into} && tar xf ${at(`base/${name}.tar`)} -C ${into}`;
    const steps = [
      untar("base", "."),
      untar("pg_wal", "pg_wal"),
      untar(oid, "../fast"),
      `ln -s ../../fast pg_tblspc/${oid}`,
    ];
    write("fill", `#!/bin/sh\ncd "$PGDATA" && ${steps.join(" && ")} || exit 1\n${damage}\n`);
    write("print", `#!/bin/sh\ncat ${at("etcd.db")} || exit 1\n${damage}\n`);
    await using etcd = await startOneEtcd(await toolsOnPath());
    await etcd.ctl("put", "key", "value");
    await etcd.ctl("snapshot", "save", at("etcd.db"));
    if (isRoot) execFileSync("chown", ["postgres:", at("etcd.db")]);
    before = liveState();
  }, 600_000);
  afterAll(() => {
    listener.close();
    live[Symbol.dispose]();
  });

  const cells = SANDBOXES.flatMap((sandbox, row) =>
    USERS.map((user, column) => ({ sandbox, user, format: FORMATS[(row + column) % 3] })),
  );
  describe.each(cells)("with $sandbox, as $user", ({ sandbox, user, format }) => {
    /** Returns the exit code and kind of isolation, plus the output for failure messages. */
    async function rehearse(
      ...args: readonly string[]
    ): Promise<{ readonly outcome: readonly unknown[]; readonly output: string }> {
      const home = mkdtempSync(join(tmpdir(), "fd-isolation-"));
      const PATH = pathWithOnly(sandbox, home);
      // The search for writable files starts at the live data, which saves reading this whole
      // machine.
      writeFileSync(
        join(home, `only-${sandbox}`, "find"),
        `#!/bin/sh\nshift\nexec /usr/bin/find ${live.dir} "$@"\n`,
        { mode: 0o755 },
      );
      if (isRoot) execFileSync("chown", ["postgres:", home]);
      const become =
        isRoot && user !== "root" ? ["--reuid=postgres", "--regid=postgres", "--init-groups"] : [];
      const folders = {
        HOME: home,
        TMPDIR: home,
        FIREDRILL_HOME: join(home, "state"),
        FIREDRILL_REPORTS: join(home, "reports"),
      };
      const env = {
        ...process.env,
        ...live.env,
        ...folders,
        PATH,
        FIREDRILL_OFFLINE: "1",
        FIREDRILL_LANG: "en",
      };
      try {
        const command = [
          process.execPath,
          join(root, "bin", "firedrill.js"),
          "rehearse-backup",
          ...args,
        ];
        const child = spawn("setpriv", [...become, "--", ...command], {
          cwd: home,
          env,
          stdio: ["ignore", "pipe", "pipe"],
        });
        const output = (
          await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")])
        )
          .slice(0, 2)
          .join("");
        expect([liveState(), connections], output).toEqual([before, 0]);
        await expect.poll(() => processesNaming(`${home}/firedrill-postgres`)).toEqual([]);
        return { outcome: [child.exitCode, readIsolation(folders.FIREDRILL_REPORTS)], output };
      } finally {
        rmSync(home, { recursive: true, force: true, maxRetries: 5 });
      }
    }
    /** Without a sandbox, anything that can't be shown to be safe is refused. */
    async function expectPass(
      args: readonly string[],
      unconfined: readonly unknown[] = [REFUSED, undefined],
    ): Promise<void> {
      const { outcome, output } = await rehearse(...args);
      expect(outcome, output).toEqual(sandbox === "neither" ? unconfined : [0, "sandbox"]);
    }
    const options = needs(whyNoSandbox(sandbox));

    test(
      "live data is untouched by a plain dump with shell commands, a tablespace, a subscription and \\connect",
      options,
      async () => {
        const { outcome, output } = await rehearse(`dump://${at("plain.dump")}`);
        expect(outcome[0], output).toBe(sandbox === "neither" ? REFUSED : 3);
        expect(output).not.toContain("was killed");
      },
    );
    test(`a ${format} dump with COPY TO and dblink`, options, () =>
      expectPass([`dump://${at(`${format}.dump`)}`]),
    );
    test(
      "live data is untouched by a pgBackRest restore with a tablespace newer than its backup",
      options,
      () => expectPass([...PAYMENTS, "pgbackrest://shop"]),
    );
    test("live data is untouched by command:// with a tablespace_map and a stray rm", options, () =>
      expectPass([...PAYMENTS, `command://${at("fill")}`]),
    );
    test("live data is untouched by --fetch with a stray rm", options, async () => {
      // Without a sandbox, root drops to the user `nobody`, who can't fetch it: "could not check".
      await expectPass(
        ["--fetch", at("print"), at("etcd.db")],
        [user === "root" ? 3 : REFUSED, undefined],
      );
    });
    test("live data is untouched by an etcd snapshot restore", options, () =>
      expectPass([at("etcd.db")], [0, "inspected"]),
    );
  });
});

function readIsolation(reports: string): string | undefined {
  const run = readdirSync(reports, { recursive: true, encoding: "utf8" }).find((name) =>
    name.endsWith("run.json"),
  );
  const record =
    run === undefined ? null : (JSON.parse(readFileSync(join(reports, run), "utf8")) as RunRecord);
  return record?.steps.flatMap(({ acts }) =>
    acts.flatMap(({ evidence }) => readInspection(evidence)?.isolation?.by ?? []),
  )[0];
}
