import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { attempt } from "../../../test/support/attempts.ts";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { readKubeconfig } from "../../clients/kube/config.ts";
import { buildKubeconfig } from "../../clients/kube/kubeconfig-text.ts";
import { type FleetCluster, listClusters } from "./clusters.ts";
import { fetchCredentials } from "./credentials.ts";
import { readFleet, resolveSettings } from "./settings.ts";
import { hasPassedAll, needsTry, roundExit } from "./tries.ts";
import { assignWaves } from "./waves.ts";

const { signal } = new AbortController();
const dir = mkdtempSync(join(tmpdir(), "fd-fleet-"));
afterAll(() => rmSync(dir, { recursive: true }));

function fleetWith(clusters: object, more: object = {}) {
  const spec = {
    name: "weekly",
    namespace: "drills",
    image: "firedrill",
    reports: "s3://b",
    clusters,
    playbooks: { run: ["pod-kill"] },
    deadlines: { clusterMinutes: 1, roundMinutes: 1 },
    overdueAfter: { drill: "8d", backup: "35d" },
    ...more,
  };
  writeFileSync(
    join(dir, "fleet.yaml"),
    JSON.stringify({ apiVersion: "firedrill.dev/v1", kind: "Fleet", spec }, null, 1),
  );
  return readFleet(join(dir, "fleet.yaml"));
}

function secret(
  name: string,
  labels: Record<string, string>,
  data: Record<string, string | Buffer>,
) {
  const encoded = Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, Buffer.from(value).toString("base64")]),
  );
  return { metadata: { name, namespace: "drills", labels }, data: encoded };
}
const at = (host: string, token = "t"): string =>
  buildKubeconfig({ server: `https://${host}:6443` }, { token });
const STAGING = { "firedrill.dev/environment": "staging" };
const ALL_SOURCES = {
  sources: [{ type: "kubeconfig" }, { type: "clusterApi" }, { type: "argocd" }],
};

async function listFromSecrets(
  secrets: readonly ReturnType<typeof secret>[],
  clusters: object = {},
) {
  const kube = fakeKube();
  for (const each of secrets) kube.put("secrets", each);
  const fleet = fleetWith({ ...ALL_SOURCES, ...clusters });
  const found = await listClusters(kube, fleet, signal);
  return {
    ...found,
    kube,
    fleet,
    names: found.clusters.map(({ name, environment }) => `${name} ${environment}`),
  };
}

test("all invalid values are reported at once", () => {
  expect(() =>
    fleetWith({ sources: [{ type: "flux" }] }, { reports: "/tmp", waves: [["A"]] }),
  ).toThrow(/has 3 problems/);
  for (const path of ["../x", "a/../../x", "/etc"])
    expect(() => fleetWith(ALL_SOURCES, { approvals: { folder: path } })).toThrow(
      "a folder inside the source",
    );
});

test("all three Secret types yield clusters, which default to production", async () => {
  const capi = { "cluster.x-k8s.io/cluster-name": "edge" };
  const { names } = await listFromSecrets(
    [
      secret("plain", { "firedrill.dev/cluster": "", ...STAGING }, { kubeconfig: at("a") }),
      secret("edge-kubeconfig", capi, { value: at("b") }),
      secret("edge-ca", capi, { "tls.key": "x" }),
      secret(
        "c-1",
        { "argocd.argoproj.io/secret-type": "cluster" },
        { name: "Shop.EU", server: "https://c", config: "{}" },
      ),
      secret(
        "typo",
        { "firedrill.dev/cluster": "", "firedrill.dev/environment": "stage" },
        { kubeconfig: at("d") },
      ),
      secret("old", { "firedrill.dev/cluster": "" }, { kubeconfig: at("e") }),
    ],
    { retired: ["old"], settings: { typo: { environment: "disposable" } } },
  );
  expect(names).toEqual([
    "edge production",
    "plain staging",
    "shop-eu production",
    "typo production",
  ]);
});

test("a duplicate cluster is drilled once with the stricter environment; a name shared by two clusters is dropped", async () => {
  const { names, notes, dropped } = await listFromSecrets([
    secret("a", { "firedrill.dev/cluster": "", ...STAGING }, { kubeconfig: at("same") }),
    secret("b", { "firedrill.dev/cluster": "" }, { kubeconfig: at("same") }),
    secret("c", { "firedrill.dev/cluster": "twin" }, { kubeconfig: at("one") }),
    secret("d", { "firedrill.dev/cluster": "twin" }, { kubeconfig: at("other") }),
  ]);
  expect([names, notes.length, [...dropped.keys()]]).toEqual([["a production"], 1, ["twin"]]);
});

test("a pod reads the current Secret when its turn comes", async () => {
  const argo = (token: string, labels: object) =>
    secret(
      "c",
      { "argocd.argoproj.io/secret-type": "cluster", ...labels },
      { server: "https://c", config: JSON.stringify({ bearerToken: token }) },
    );
  const { kube, fleet, clusters } = await listFromSecrets([argo("expired", STAGING)]);
  const places = { mounts: dir, playbooks: dir, credentials: join(dir, "credentials") };
  const fetch = () => fetchCredentials(kube, fleet, clusters[0] as FleetCluster, places, signal);
  kube.put("secrets", argo("renewed", {}));
  expect((await fetch()).environment).toBe("production");
  const kubeconfig = join(places.credentials, "kubeconfig");
  expect(
    (await (await readKubeconfig({ kubeconfig, context: null })).security()).authorization,
  ).toBe("Bearer renewed");
  expect([
    statSync(kubeconfig).mode & 0o777,
    readFileSync(kubeconfig, "utf8").includes("expired"),
  ]).toEqual([0o600, false]);
  await kube.remove("secrets", "c", { namespace: "drills" }, signal);
  await expect(fetch()).rejects.toThrow('the Secret "drills/c" is gone');
});

const named = (name: string) => ({ "firedrill.dev/cluster": name });

test("one kubeconfig serves two clusters through contexts; without contexts, the second is dropped", async () => {
  const hosts = ["east", "west"];
  const kubeconfig = JSON.stringify({
    "current-context": "east",
    contexts: hosts.map((name) => ({ name, context: { cluster: name } })),
    clusters: hosts.map((name) => ({ name, cluster: { server: `https://${name}` } })),
  });
  const secrets = hosts.map((name) => secret(name, named(name), { kubeconfig }));
  const apart = await listFromSecrets(secrets, { settings: { west: { context: "west" } } });
  expect([apart.names.length, apart.dropped.size]).toEqual([2, 0]);
  const together = await listFromSecrets(secrets, {
    settings: { north: {}, south: {} },
    retired: ["south"],
  });
  expect([together.names, [...together.dropped.keys()]]).toEqual([
    ["east production"],
    ["west", "north"],
  ]);
});

test.each(["certificate-authority-data", "proxy-url", "tls-server-name"])(
  "clusters at one address are told apart by %s",
  async (key) => {
    const behind = (value: string) =>
      secret(value, named(""), {
        kubeconfig: buildKubeconfig({ server: "https://gate", [key]: value }, {}),
      });
    expect((await listFromSecrets([behind("aaaa"), behind("bbbb")])).names).toHaveLength(2);
  },
);

async function fetchFromSecrets(
  secrets: Parameters<typeof listFromSecrets>[0],
  clusters: object = {},
) {
  const { kube, fleet, clusters: found, names } = await listFromSecrets(secrets, clusters);
  const credentials = mkdtempSync(join(dir, "pod-"));
  await fetchCredentials(
    kube,
    fleet,
    found[0] as FleetCluster,
    { mounts: dir, playbooks: dir, credentials },
    signal,
  );
  return { names, read: (file: string) => readFileSync(join(credentials, file), "utf8") };
}

test("Cluster API's user kubeconfig is preferred if its plugin is installed, and is not listed as a separate cluster", async () => {
  const pair = (command: string, host = "eks") => [
    secret(
      "eks-kubeconfig",
      { "cluster.x-k8s.io/cluster-name": "eks", ...STAGING },
      { value: at("eks", "short") },
    ),
    secret(
      "eks-user-kubeconfig",
      { "cluster.x-k8s.io/cluster-name": "eks-user" },
      { value: buildKubeconfig({ server: `https://${host}:6443` }, { exec: { command } }) },
    ),
  ];
  const { names, read } = await fetchFromSecrets(pair("sh"));
  expect([names, read("kubeconfig").includes("exec")]).toEqual([["eks staging"], true]);
  expect((await fetchFromSecrets(pair("not-installed"))).read("kubeconfig")).toContain("short");
  const other = await fetchFromSecrets(pair("sh", "other"));
  expect([other.names.length, other.read("kubeconfig").includes("short")]).toEqual([2, true]);
  expect((await listFromSecrets(pair("sh"), { retired: ["eks"] })).names).toEqual([]);
});

test("Secrets that were saved on Windows work, and Argo CD's AWS profile is passed on", async () => {
  const config = Buffer.from(
    `\uFEFF${JSON.stringify({ awsAuthConfig: { clusterName: "c", profile: "ops" } })}\r\n`,
    "utf16le",
  );
  const { names, read } = await fetchFromSecrets(
    [
      secret(
        "c",
        { "argocd.argoproj.io/secret-type": "cluster" },
        { name: "shop\n", server: "\uFEFFhttps://c\r\n", config },
      ),
      secret("ssh", {}, { "ssh-privatekey": "\uFEFFbegin\r\nend" }),
    ],
    { defaults: { sshSecret: "ssh" } },
  );
  expect([names, read("ssh-privatekey")]).toEqual([["shop production"], "begin\nend\n"]);
  expect(read("kubeconfig")).toMatch(/"server":"https:\/\/c".*"--profile","ops"/);
});

test("an in-cluster backup adds a playbook with its own values; a bucket backup is restored by the pod", () => {
  const settings = {
    a: { backup: { from: "velero://schedule/nightly", maxAge: "2d" } },
    b: { backup: "s3://b/etcd/" },
  };
  const fleet = fleetWith(
    { ...ALL_SOURCES, settings },
    { playbooks: { run: ["pod-kill"], set: { "pod-kill": { namespace: "shop" } } } },
  );
  expect(resolveSettings(fleet, "a")).toMatchObject({
    playbooks: ["pod-kill", "firedrill/playbooks/data/velero-restore"],
    set: {
      "pod-kill.namespace": "shop",
      "velero-restore.backup": "velero://schedule/nightly",
      "velero-restore.maxAge": "2d",
    },
    hasBackup: true,
    snapshot: null,
  });
  expect(resolveSettings(fleet, "b")).toMatchObject({
    playbooks: ["pod-kill"],
    snapshot: { from: "s3://b/etcd/" },
  });
  expect(() => fleetWith({ ...ALL_SOURCES, settings: { a: { backup: "dump:///x" } } })).toThrow(
    "velero://",
  );
});

test("a round passes only on its own runs, and never without any", () => {
  const attempts = [attempt("2026-12-21", "passed", { round: "first", playbook: "pod-kill" })];
  expect(hasPassedAll(attempts, "first", ["pod-kill"])).toBe(true);
  expect([
    hasPassedAll(attempts, "second", ["pod-kill"]),
    hasPassedAll(attempts, "first", []),
  ]).toEqual([false, false]);
});

test("a cluster joins the first wave that names it", () => {
  const clusters = ["canary", "prod", "staging-1", "staging-2"].map(
    (name) => ({ name }) as FleetCluster,
  );
  const waves = assignWaves(clusters, [["staging-2", "can"], ["staging-*"], ["none"]]);
  expect(waves.map((wave) => wave.map(({ name }) => name))).toEqual([
    ["staging-2"],
    ["staging-1"],
    [],
    ["canary", "prod"],
  ]);
});

const tries = (...outcomes: readonly string[]) =>
  outcomes.map((outcome) => attempt("2026-12-21", outcome));

test.each([
  [[["passed"]], 0],
  [[["failed"]], 1],
  [[["refused"]], 5],
  [[["inconclusive"]], 3],
  [[["aborted"]], 3],
  [[["inconclusive", "passed"]], 0],
  [[["inconclusive", "inconclusive"]], 6],
  [[["failed"], ["inconclusive"]], 3],
  [[["failed"], ["inconclusive", "passed"]], 1],
])("after the tries %j the pod exits with %i", (outcomes, code) => {
  expect(
    roundExit(
      outcomes.map((each) => tries(...each)),
      true,
    ),
  ).toBe(code);
});

test("a failed run or a spent approval is never retried, and a broken cluster takes precedence", () => {
  expect(needsTry([attempt("2026-12-21", "failed", { exitCode: 130 })])).toBe(false);
  expect(roundExit([tries("inconclusive")], false)).toBe(6);
  const harmed = tries("inconclusive").map((each) => ({ ...each, sawHarm: true }));
  expect([roundExit([tries("inconclusive")], true), roundExit([harmed], true)]).toEqual([3, 6]);
  expect(
    roundExit([tries("inconclusive"), [attempt("2026-12-21", "error", { exitCode: 4 })]], true),
  ).toBe(4);
});
