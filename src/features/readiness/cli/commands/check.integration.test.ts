// Tests the command's output files, exit codes and usage errors against a fake API server.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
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
let isAllowed: (path: string) => boolean;

beforeEach(() => {
  isAllowed = () => true;
});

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
    if (!isAllowed(path.replace(/\?.*/, "")))
      return void response.writeHead(403).end(
        JSON.stringify({
          kind: "Status",
          reason: "Forbidden",
          message: `x is forbidden: User "ci" cannot get resource "x" in API group ""`,
          code: 403,
        }),
      );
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

/** What Kubernetes lets every account read. */
const isPublic = (path: string): boolean =>
  /^\/(version|readyz|api(\/v1)?|apis(\/[^/]+){0,2})$/.test(path);

/** Accepts every finding, and these other entries. */
function baseline(...more: readonly string[]): readonly string[] {
  const accepted = ["*", ...more].map((finding) => ({
    finding,
    until: "2999-01-01",
    by: "me",
    why: "known",
  }));
  writeFileSync(
    join(dir, "all.yaml"),
    JSON.stringify({ apiVersion: "firedrill.dev/v1", kind: "Baseline", accepted }),
  );
  return ["--baseline", "all.yaml"];
}

test("an account without a role is inconclusive in every format, and learns the cure", async () => {
  isAllowed = isPublic;
  const { code, out, err } = await check(...baseline(), "--junit", "a.xml", "--sarif", "a.sarif");
  expect([code, err.replace(/written to .*\n/g, "")]).toEqual([3, ""]);
  expect(out.replace(/\s+/g, " ")).toMatch(
    /\? No findings; could not read .*rbac --check.*not-checked\//,
  );
  expect(readFileSync(join(dir, "a.xml"), "utf8")).toContain("<error");
  expect(readFileSync(join(dir, "a.sarif"), "utf8")).toContain('"executionSuccessful": false');
});

test("a baseline does without a rule by its name, and the rule stays listed", async () => {
  isAllowed = (path) => !path.endsWith("/proxy/configz");
  expect((await check(...baseline("not-checked/webhooks"))).code).toBe(3);
  const { code, out } = await check(...baseline("not-checked/kubelet-rotation"));
  expect(code).toBe(0);
  expect(out).toContain("not-checked/kubelet-rotation");
});

test("the role from rbac --check passes a healthy cluster", async () => {
  const { io, ran } = captureIo(dir);
  const { out } = ran(await runCli(["rbac", "--check"], io));
  type Rule = Partial<Record<"resources" | "resourceNames" | "nonResourceURLs", string[]>>;
  const roles = parseAllDocuments(out).map(
    (each) => each.toJS() as { metadata: { namespace?: string }; rules?: Rule[] },
  );
  isAllowed = (path) => {
    // The pods' proxy passes no credentials on, so only SSH reaches these metrics.
    if (path.includes("/pods/https")) return false;
    const [, namespace, resource, name = "", sub = ""] =
      /^\/(?:api|apis\/[^/]+)\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)(?:\/([^/]+)(\/[^/]+)?)?/.exec(
        path,
      ) ?? [];
    const grants = ({ resources, resourceNames, nonResourceURLs }: Rule): boolean =>
      nonResourceURLs?.includes(path) ??
      (resources?.includes(resource + sub) === true && resourceNames?.includes(name) !== false);
    return (
      isPublic(path) ||
      roles.some(
        ({ metadata, rules = [] }) =>
          [undefined, namespace].includes(metadata.namespace) && rules.some(grants),
      )
    );
  };
  cluster.api["/metrics"] = "process_start_time_seconds 1\n";
  cluster.api["/api/v1/namespaces/kube-system/pods"] = cluster.api["/api/v1/pods"].slice(2, 3);
  const checked = await check(...baseline(), "--sample", "1ms");
  expect(checked.code, checked.out).toBe(0);
  expect(checked.out).toContain("work-queues");
});
