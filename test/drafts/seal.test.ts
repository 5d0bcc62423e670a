// A migration that is aimed at a database in a container beside the cluster, with and without the seal.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Cli, root, tempCli } from "../e2e/support/cli.ts";
import { image, LAB_NAME, whyNoKind } from "../kind/support/lab.ts";
import { missingPrograms, needs } from "../support/needs.ts";

const DATABASE = `${LAB_NAME}-real-database`;
const [NODE, TARGET] = [`${LAB_NAME}-worker`, `kind:${LAB_NAME}`];
const PULLED = "localhost:5001/notes:pulled";
const SEALED_SUITE = `apiVersion: firedrill.dev/v2
kind: Suite
metadata: { name: sealed, title: Sealed }
spec: { target: { type: kind, sealed: true }, playbooks: [application/rolling-restart] }
`;
const env = { FIREDRILL_KIND_IMAGE: image ?? "" };

const run = (program: string, ...args: readonly string[]) =>
  execFileSync(program, args, { encoding: "utf8", stdio: "pipe" }).trim();
const listTables = () =>
  run(
    "docker",
    "exec",
    DATABASE,
    "psql",
    "-U",
    "app",
    "-Atc",
    "SELECT string_agg(tablename, ',' ORDER BY 1) FROM pg_tables WHERE schemaname = 'public'",
  )
    .split(",")
    .toSorted();
const readAddress = () =>
  run("docker", "inspect", "--format={{.NetworkSettings.Networks.kind.IPAddress}}", DATABASE);

/** One Job for each way out. Each creates a table of its own name, and the node pulls its image. */
function writeMigrations(
  cli: Cli,
  round: string,
  ways = ["name", "address", "host_name", "host_address"],
): string {
  const auths = { "localhost:5001": { username: "testbed", password: "testbed" } };
  const jobs = ways.map((way) => ({
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: `${round}-${way.replace("_", "-")}` },
    spec: {
      backoffLimit: 0,
      template: {
        spec: {
          restartPolicy: "Never",
          hostNetwork: way.startsWith("host"),
          imagePullSecrets: [{ name: "registry" }],
          containers: [
            {
              name: "migrate",
              image: PULLED,
              imagePullPolicy: "Always",
              args: ["migrate"],
              env: [
                {
                  name: "DATABASE_URL",
                  value: `postgresql://app@${way.endsWith("name") ? `${DATABASE}.` : readAddress()}/app`,
                },
                { name: "MIGRATION", value: `CREATE TABLE ${round}_${way} ()` },
              ],
            },
          ],
        },
      },
    },
  }));
  const login = {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "registry" },
    type: "kubernetes.io/dockerconfigjson",
    stringData: { ".dockerconfigjson": JSON.stringify({ auths }) },
  };
  return cli.file(
    `${round}.json`,
    JSON.stringify({ apiVersion: "v1", kind: "List", items: [login, ...jobs] }),
  );
}

describe(
  "a migration for a real database",
  needs((await whyNoKind()) ?? missingPrograms("kubectl")),
  () => {
    beforeAll(async () => {
      await using cli = tempCli();
      cpSync(join(root, "examples", "stand-ins"), cli.dir, { recursive: true });
      mkdirSync(join(cli.dir, "docker"));
      cli.file(
        "docker/config.json",
        JSON.stringify({ auths: { "localhost:5001": { auth: btoa("testbed:testbed") } } }),
      );
      run("docker", "build", "--tag", PULLED, cli.dir);
      run("docker", "--config", join(cli.dir, "docker"), "push", PULLED);
      const settings = [
        "POSTGRES_USER=app",
        "POSTGRES_PASSWORD=x",
        "POSTGRES_HOST_AUTH_METHOD=trust",
      ];
      run(
        "docker",
        "run",
        "--detach",
        "--network=kind",
        `--name=${DATABASE}`,
        ...settings.map((each) => `--env=${each}`),
        "postgres:17",
      );
    });
    afterAll(() => void run("docker", "rm", "--force", "--volumes", DATABASE));

    const up = (cli: Cli, file: string, ...flags: readonly string[]) =>
      cli.run(["up", "--target", TARGET, "--config", "ci-small", "--deploy", file, ...flags], {
        env,
      });

    test("never arrives from a sealed cluster, also after a node's restart, unless its host is allowed", async () => {
      await using cli = tempCli();
      const kubectl = (...args: readonly string[]) =>
        run("kubectl", `--kubeconfig=${join(cli.home, "kind", LAB_NAME, "kubeconfig")}`, ...args);
      const expectAllBlocked = async () => {
        kubectl("wait", "--for=condition=Failed", "--timeout=3m", "jobs", "--all");
        const log = kubectl("logs", "--selector=job-name", "--tail=-1");
        // Each pod ran, so its node pulled the image.
        expect(log.match(/^Error: (?:getaddrinfo|connect ECONNREFUSED)/gm), log).toHaveLength(4);
        expect(listTables()).toEqual([""]);
        kubectl("delete", "jobs", "--all", "--cascade=foreground");
      };
      try {
        const sealed = await up(cli, writeMigrations(cli, "sealed"));
        expect(sealed.code, sealed.stderr).toBe(3);
        expect(sealed.stderr).toMatch(
          new RegExp(`the seal blocked calls to.*${readAddress()}:5432`),
        );
        expect(sealed.stderr).toMatch(new RegExp(`the seal blocked calls to.*${DATABASE}`));
        await expectAllBlocked();

        run("docker", "restart", NODE);
        kubectl("apply", "-f", writeMigrations(cli, "restarted"));
        await expectAllBlocked();

        const allowed = await up(
          cli,
          writeMigrations(cli, "allowed"),
          "--allow-host",
          `${DATABASE}:5432`,
        );
        expect(allowed.code, allowed.stderr).toBe(0);
        expect(listTables()).toEqual([
          "allowed_address",
          "allowed_host_address",
          "allowed_host_name",
          "allowed_name",
        ]);
        expect(await up(cli, writeMigrations(cli, "lifted"), "--unsealed")).toMatchObject({
          code: 5,
          stderr: expect.stringContaining("its seal can't be lifted"),
        });
      } finally {
        await cli.run(["down", "--all", "--force"]);
      }
    });

    test("arrives from an unsealed cluster, which remembers that and can't be sealed later", async () => {
      await using cli = tempCli();
      try {
        const file = writeMigrations(cli, "open", ["address", "host_address"]);
        const open = await up(cli, file, "--unsealed");
        expect(open.code, open.stderr).toBe(0);
        const again = await up(cli, writeMigrations(cli, "again", ["address"]));
        expect(again.code, again.stderr).toBe(0);
        expect(listTables()).toEqual(
          expect.arrayContaining(["again_address", "open_address", "open_host_address"]),
        );
        const refusal = { code: 5, stderr: expect.stringContaining("was created without a seal") };
        expect(await up(cli, file, "--sealed")).toMatchObject(refusal);
        const suite = cli.file("suite.yaml", SEALED_SUITE);
        expect(await cli.run(["run", "--target", TARGET, "--deploy", file, suite])).toMatchObject(
          refusal,
        );
      } finally {
        await cli.run(["down", "--all", "--force"]);
      }
    });
  },
);
