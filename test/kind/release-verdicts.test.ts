// A team's suite around real upgrades: its limits, its login, its tables and its CronJob.
import { readFileSync } from "node:fs";
import { globSync } from "tinyglobby";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Cli, tempCli } from "../e2e/support/cli.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { whyNoKind } from "./support/lab.ts";
import { createOrdersCluster, type Releases, startWitness, upgradeArgs } from "./support/orders.ts";
import { useShippedLimits } from "./support/shipped-limits.ts";

const REQUESTS = `login: { path: /login, form: { pin: { env: PIN } } },
  requests: [{ path: /orders, expectText: Your orders }, { method: POST, path: /orders }]`;

describe("a suite", needs((await whyNoKind()) ?? missingPrograms("helm", "kubectl")), () => {
  let cli: Cli;
  let upgrades = 0;

  beforeAll(async () => {
    useShippedLimits();
    cli = tempCli();
    await createOrdersCluster(cli);
  });
  afterAll(async () => {
    await cli.run(["down", "--all", "--force"]);
    await cli[Symbol.asyncDispose]();
  });

  async function upgrade(expectedCode: number, releases: Omit<Releases, "part">, workloads = "") {
    const namespace = `suite-${++upgrades}`;
    const suite = cli.file(
      "suite.yaml",
      `{ apiVersion: firedrill.dev/v2, kind: Suite, metadata: { name: s, title: S }, spec: {
         workloads: { ${workloads} }, playbooks: [application/upgrade] } }`,
    );
    using witness = startWitness(cli, namespace, "web");
    const args = [...upgradeArgs(namespace, { part: "web", ...releases }).slice(0, -1), suite];
    const { code, stdout, stderr } = await cli.run(args, { env: { PIN: "opensesame-2" } });
    const witnessed = witness.count();
    const output = (stdout + stderr).replaceAll(/\s+/g, " ");
    expect(code, stdout + stderr).toBe(expectedCode);
    const stored = globSync("**", { cwd: cli.newestRun(), absolute: true }).map((file) =>
      readFileSync(file, "utf8"),
    );
    expect(output + stored.join()).not.toMatch(/opensesame|signed-with/);
    const record = cli.record();
    const row = (name: string) => record.workloads?.find((each) => each.name.endsWith(`/${name}`));
    const causes = (name: string) => row(name)?.causes.map(({ id }) => id);
    return { output, witnessed, record, row, causes };
  }

  test("fails while its database restarts, and passes with the limit that Firedrill offers", async () => {
    const both = "postgres.restarts=true";
    const red = await upgrade(1, { both }, `web: { ${REQUESTS} }`);
    expect(red.output).toMatch(/db: \{ downFor: 60s \}.*suite\.yaml/);
    const limits = `db: { downFor: 60s, rpo: 0s }, web: { dependsOn: [db], ${REQUESTS} }`;
    const green = await upgrade(0, { both }, limits);
    expect(green.witnessed).toBeGreaterThan(0);
    expect(green.row("db")).toMatchObject({ limit: "60 s", writes: { lost: 0 } });
  });

  test("fails if a release logs its users out, although the front page works", async () => {
    const { causes, witnessed } = await upgrade(
      1,
      { next: "web.sessionKey=second" },
      `web: { ${REQUESTS} }`,
    );
    expect([causes("web"), witnessed]).toEqual([["session-lost"], 0]);
  });

  test("fails if a migration deletes all rows, although its own requests add new ones", async () => {
    const { causes, witnessed } = await upgrade(
      1,
      { next: "web.migration=wipe" },
      `web: { ${REQUESTS} }`,
    );
    expect([causes("db"), witnessed]).toEqual([["rows-deleted"], 0]);
  });

  test("fails soon if a migration does, and shows its SQL error", async () => {
    const { output } = await upgrade(1, { next: "web.migration=fail" });
    expect(output).toMatch(/SQL error: .*contains null values/);
    expect(output).toContain("3 pods of Job");
  });

  test.each([
    ["title", 0, "met"],
    ["titel", 1, "missed"],
  ])("runs a changed CronJob that selects %s", async (column, code, verdict) => {
    const both = "web.report=SELECT count(name) FROM orders";
    const next = `web.report=SELECT count(${column}) FROM orders`;
    const { row } = await upgrade(code, { both, next });
    expect(row("report")?.verdict).toBe(verdict);
  });
});
