// Data ledger probes on local stores. The fault is on etcd, and lasts while the test tampers with
// the store.
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { playbookYaml } from "../support/drill-cases.ts";
import { needs } from "../support/needs.ts";
import { reservePort } from "../support/ports.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { type Cli, tempCli } from "./support/cli.ts";
import { PASSWORD, type Postgres, startPostgres, whyNoPostgres } from "./support/postgres.ts";

async function drill(cli: Cli, probe: string, meddle: () => unknown = () => undefined) {
  const method =
    "    - { name: fault, drill: etcd-member-pause, with: { member: follower }, hold: 3s }\n";
  const rest = `  probes: { rows: { ${probe}, ${WIDE_PROBE} } }\n  objectives: [{ id: kept, rpo: 0 writes, probes: [rows] }]\n`;
  cli.file(
    "rows.yaml",
    playbookYaml("rows", method, "recoveredFor: 1s, soak: 0s", rest).replace(
      / {2}requires: .*\n/,
      "",
    ),
  );
  const { ended, child } = cli.start(["run", "--target", "local", "rows.yaml"], {
    cwd: cli.dir,
    env: { SHOP_PASSWORD: PASSWORD },
  });
  await cli
    .untilEvent(({ type }) => type === "step.injected", { runner: child })
    .then(meddle, () => undefined);
  const { code, stdout, stderr } = await ended;
  return { code, said: (stdout + stderr).replace(/\s+/g, " "), ledger: cli.record().ledgers?.[0] };
}

test("command-ledger reports a removed number as lost and a duplicated one as doubled", async () => {
  await using cli = tempCli();
  const file = cli.file("numbers", "");
  const probe = `type: command-ledger, write: [sh, -c, 'echo "$0" >> numbers'], list: [sh, -c, "cat numbers extra | grep -vxFf gone | cat"], clean: [rm, numbers]`;
  cli.file("extra", "");
  cli.file("gone", "0\n");
  const ran = await drill(cli, probe, () => [cli.file("gone", "2\n"), cli.file("extra", "4\n")]);
  expect(ran).toMatchObject({
    code: 1,
    ledger: { lost: 1, doubled: 1, numbers: { lost: "2", doubled: "4" } },
  });
  expect(() => readFileSync(file)).toThrow("ENOENT");
});

describe("postgres-ledger", needs(whyNoPostgres), () => {
  let live: Postgres;
  beforeAll(async () => void (live = await startPostgres()));
  afterAll(() => live[Symbol.dispose]());
  const probe = (port: number, more: string): string =>
    `type: postgres-ledger, host: localhost, port: ${port}, database: shop, user: app, passwordVariable: SHOP_PASSWORD, ${more}`;

  test("a self-signed certificate is accepted with caFile and refused without", async () => {
    await using cli = tempCli();
    expect(await drill(cli, probe(live.port, "tls: verify-full"))).toMatchObject({
      code: 3,
      said: expect.stringContaining("self-signed") as string,
    });
    await using trusting = tempCli();
    trusting.file("ca.crt", readFileSync(join(live.dir, "data", "server.crt")));
    expect(await drill(trusting, probe(live.port, "caFile: ca.crt"))).toMatchObject({
      code: 0,
      ledger: { complete: true, lost: 0 },
    });
  });

  test("writes to a given table through PgBouncer in transaction mode", async () => {
    await using cli = tempCli();
    const port = await reservePort();
    const settings = `listen_addr=127.0.0.1\nlisten_port=${port}\nunix_socket_dir=\nauth_type=any\npool_mode=transaction\npidfile=pooler.pid\nlogfile=pooler.log`;
    writeFileSync(
      join(live.dir, "pooler.ini"),
      `[databases]\nshop=host=${live.dir} port=${live.port} user=app\n[pgbouncer]\n${settings}\n`,
    );
    live.run("pgbouncer", "-d", "pooler.ini");
    onTestFinished(
      () => void process.kill(Number(readFileSync(join(live.dir, "pooler.pid"), "utf8"))),
    );
    live.sql(
      "SET ROLE app; CREATE TABLE drill_rows (id bigserial, run text, n int); INSERT INTO drill_rows (run, n) VALUES ('other', 1)",
    );
    expect(await drill(cli, probe(port, "table: drill_rows"))).toMatchObject({
      code: 0,
      ledger: { complete: true, lost: 0, doubled: 0 },
    });
    expect(live.sql("SELECT run FROM drill_rows")).toBe("other");
  });

  test("a row whose connection is cut during commit counts as unknown, not lost", async () => {
    await using cli = tempCli();
    const cuts: ("before" | "after")[] = [];
    const relay = createServer((client) => {
      const server = connect(live.port, "127.0.0.1");
      for (const socket of [client, server])
        socket.on("error", () => undefined).on("close", () => [client.destroy(), server.end()]);
      server.on("data", (answer) => client.write(answer));
      client.on("data", (request) => {
        const cut = request.includes("INSERT") ? cuts.pop() : undefined;
        if (cut !== "before") server.write(request);
        if (cut !== undefined) client.destroy();
      });
    }).listen(0, "127.0.0.1");
    await once(relay, "listening");
    onTestFinished(() => void relay.close());
    const ran = await drill(cli, probe((relay.address() as AddressInfo).port, "tls: disable"), () =>
      cuts.push("before", "after"),
    );
    expect(ran).toMatchObject({ code: 0, ledger: { indeterminate: 2, landed: 1, lost: 0 } });
  });
});
