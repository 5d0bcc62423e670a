// Tests the command's output files, exit codes and usage errors against a fake API server.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { databaseFile, snapshotBytes } from "../../../../../test/support/backup-files.ts";
import {
  type FakeApiServer,
  fakeApiServer,
  type TestPki,
  testPki,
} from "../../../../../test/support/fake-apiserver.ts";
import {
  type ReadyCluster,
  readOnlyKube,
  readyCluster,
} from "../../../../../test/support/ready-cluster.ts";
import { type CliResult, captureIo } from "../../../../../test/support/run-cli.ts";
import { runCli } from "../../../../cli/main.ts";
import type { ReadinessReport } from "../../core/records.ts";

let pki: TestPki;
let server: FakeApiServer;
let cluster: ReadyCluster;
let dir: string;

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), "firedrill-check-"));
  pki = await testPki();
  server = await fakeApiServer(pki);
  cluster = readyCluster();
  for (const lease of cluster.api["/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"])
    lease.spec.renewTime = new Date().toISOString();
  const kube = readOnlyKube(cluster);
  server.answer = ({ method, path }, response) => {
    if (method !== "GET") throw new Error(`a check only reads: ${method} ${path}`);
    void kube
      .raw(path, {}, new AbortController().signal)
      .then(({ status, body }) => response.writeHead(status).end(body));
  };
});

afterAll(async () => {
  await server[Symbol.asyncDispose]();
  pki[Symbol.dispose]();
  rmSync(dir, { recursive: true, force: true });
});

async function check(...args: readonly string[]): Promise<CliResult> {
  const { kubeconfig } = pki.connection([server]);
  const { io, ran } = captureIo(dir, { env: { KUBECONFIG: kubeconfig } });
  return ran(
    await runCli(["check", ...(args.includes("--sample") ? [] : ["--sample", "0s"]), ...args], io),
  );
}

test("check needs only a kubeconfig, and a baseline lets accepted findings pass", async () => {
  writeFileSync(join(dir, "etcd.db"), snapshotBytes(databaseFile()));
  const found = await check(
    "--backups",
    "etcd.db",
    "--json",
    "--write-baseline",
    "accepted.yaml",
    "--junit",
    "check.xml",
    "--sarif",
    "check.sarif",
  );
  expect(found.code, found.err).toBe(1);
  const { findings, target } = JSON.parse(found.out) as ReadinessReport;
  expect(findings.map(({ id }) => id)).toEqual(["restore-drill", "recovery-kit"]);
  expect(target).toMatchObject({
    type: "cluster",
    name: "test",
    environment: "production",
    kubernetes: "v1.34.4",
  });
  expect(readFileSync(join(dir, "check.xml"), "utf8")).toContain("<failure");
  expect(JSON.parse(readFileSync(join(dir, "check.sarif"), "utf8"))).toMatchObject({
    version: "2.1.0",
  });
  const accepted = await check(
    "--backups",
    "etcd.db",
    "--baseline",
    "accepted.yaml",
    "--html",
    "check.html",
    "--sarif",
    "open.sarif",
    "--sarif-skip-accepted",
  );
  expect(JSON.parse(readFileSync(join(dir, "open.sarif"), "utf8"))).toMatchObject({
    runs: [{ results: [] }],
  });
  expect(accepted.code, accepted.err).toBe(0);
  expect(accepted.out).toContain("Accepted by the baseline");
  expect(readFileSync(join(dir, "check.html"), "utf8")).toContain("Readiness of cluster:test");
  // The baseline may have been edited by hand.
  expect(await check("--write-baseline", "accepted.yaml")).toMatchObject({
    code: 2,
    err: expect.stringContaining("already exists"),
  });
});

test.each([
  [["--fail-on", "worst"], '--fail-on "worst" is not a severity'],
  [["--sample", "2d"], '--sample "2d" must be a duration'],
  [["--baseline", "none.yaml"], '"none.yaml" does not exist'],
  [["--backups", "none"], 'there is no file or folder "none"'],
  [["--backups", "/none"], 'there is no file or folder "/none"'],
  [["--backups", "pvc://backups/etcd/"], "must start a pod"],
  [["--context", "other"], 'has no context "other"'],
  [["--target", "local"], "is missing a cluster name"],
])("check rejects %j and names the problem", async (args, said) => {
  const { code, err } = await check(...args);
  expect(err).toContain(said);
  expect([2, 3]).toContain(code);
});

test("an invalid baseline reports each problem with its line", async () => {
  writeFileSync(
    join(dir, "bad.yaml"),
    "apiVersion: firedrill.dev/v1\nkind: Baseline\naccepted:\n  - finding: nodes\n    until: soon\n",
  );
  const { code, err } = await check("--baseline", "bad.yaml");
  expect(code).toBe(2);
  for (const place of ["bad.yaml:4", "bad.yaml:5"]) expect(err).toContain(place);
});

test("check exits 3 if the cluster is unreachable", async () => {
  await server.kill();
  expect(await check()).toMatchObject({ code: 3, out: "" });
  await server.start();
});

test.each([
  ["", "findings"],
  ["upload failed", "findings"],
  ["Salted__12345678", "notChecked"],
] as const)("a fresh file that holds %j does not pass as a backup", async (content, list) => {
  writeFileSync(join(dir, "fresh.db"), content);
  const report = JSON.parse(
    (await check("--backups", "fresh.db", "--json")).out,
  ) as ReadinessReport;
  expect(report[list].map(({ rule }) => rule)).toContain("backup-age");
});
