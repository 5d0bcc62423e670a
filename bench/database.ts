// Compares a database rehearsal, which reads every table, with a bare restore of the same backup.
// FIREDRILL_BENCH_MB sets the size.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { BIN, type Postgres, startPostgres, whyNoPostgres } from "../test/e2e/support/postgres.ts";
import { compare, type Group, measure, type Point, type Result } from "./compare.ts";

const SIZE_MB = Number(process.env["FIREDRILL_BENCH_MB"] ?? 1024);
const ROUNDS = { warmUp: 0, kept: 3 };
/** A row and its index entry take about 200 bytes. */
const ROWS_PER_MB = 5200;
const child = fileURLToPath(new URL("database-child.ts", import.meta.url));
/** Uses the same settings as a rehearsal, so that fsync doesn't slow down the peer. */
const START =
  "pg_ctl start -D copy -l copy.log -t 3600 -o '-p 1024 -c listen_addresses= -c fsync=off -c hot_standby=off -c archive_mode=off";
const NEW_SERVER = `initdb -D copy -U postgres --no-sync; ${START} -k '$PWD' -c wal_level=minimal -c max_wal_senders=0 -c full_page_writes=off'`;

const KINDS = [
  {
    name: "plain dump",
    from: "dump://DIR/shop.sql",
    peer: "initdb and psql",
    bare: `${NEW_SERVER}; psql -p 1024 -qf shop.sql`,
  },
  {
    name: "custom dump",
    from: "dump://DIR/shop.dump",
    peer: "initdb and pg_restore",
    bare: `${NEW_SERVER}; pg_restore -p 1024 -O -d postgres shop.dump`,
  },
  {
    name: "pgBackRest backup",
    from: "pgbackrest://shop",
    peer: "pgbackrest restore and recovery",
    bare: `pgbackrest --stanza=shop --pg1-path=$PWD/copy restore; ${START}'; while pg_isready -p 1024; [ $? = 1 ]; do sleep 0.1; done`,
  },
];

/** Two sizes show whether Firedrill's memory use grows with the backup. */
export const databaseGroup: Group = {
  name: "database",
  unable: async () => whyNoPostgres,
  run: async (progress) => {
    using live = await startPostgres();
    live.sql(
      "CREATE TABLE items (id bigserial PRIMARY KEY, at timestamptz DEFAULT now(), note text)",
    );
    const results: Result[] = [];
    let filledMb = 0;
    for (const sizeMb of [Math.round(SIZE_MB / 4), SIZE_MB]) {
      const rows = (sizeMb - filledMb) * ROWS_PER_MB;
      live.sql(
        `INSERT INTO items (note) SELECT repeat(md5(random()::text), 4) FROM generate_series(1, ${rows})`,
      );
      live.sql("VACUUM ANALYZE");
      filledMb = sizeMb;
      live.run("sh", "-ec", "pg_dump -f shop.sql shop; pg_dump -Fc -Z1 -f shop.dump shop");
      live.run("pgbackrest", "--stanza=shop", "--type=full", "--archive-timeout=1200", "backup");
      const notes = [
        `the database takes ${live.sql("SELECT pg_size_pretty(pg_database_size('shop'))")}`,
      ];
      for (const { name, from, peer, bare } of KINDS) {
        const what = {
          group: "database",
          name: `${name} of ${sizeMb} MB`,
          ours: "restore and read every table",
          peer,
          notes,
        };
        const ours = (): Point => rehearse(live, from.replace("DIR", live.dir));
        const theirs = (): Point =>
          measure(
            () =>
              void live.run("sh", "-ec", `${bare}; pg_ctl stop -D copy -m immediate; rm -rf copy`),
          );
        results.push(await compare(what, ROUNDS, ours, theirs, progress));
      }
    }
    return results;
  },
};

function rehearse(live: Postgres, from: string): Point {
  const env = { ...process.env, ...live.env, PATH: `${BIN}:${process.env["PATH"]}` };
  return JSON.parse(
    execFileSync(process.execPath, [child, from, join(live.dir, "note")], {
      env,
      encoding: "utf8",
    }),
  ) as Point;
}
