// Three kind clusters beside a registry, an S3 server and Prometheus, as `.ci/full fleet` makes
// them: "fleet" manages "fleet-a" and "fleet-b".
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFailed } from "vitest";
import { parse, stringify } from "yaml";
import { openBucket } from "../../../src/features/buckets/clients/bucket.ts";
import type { Attempt } from "../../../src/features/offsite/core/records/bucket-records.ts";
import { readAttempts } from "../../../src/features/offsite/records.ts";
import { demoWorkloads } from "../../../src/operations/kube/sample-workloads.ts";
import { type Cli, type Ended, packageDir, root, tempCli } from "../../e2e/support/cli.ts";
import { NO_METADATA } from "../../support/no-metadata.ts";

export const IMAGE: string = process.env["FIREDRILL_FLEET_IMAGE"] ?? "";
/** Prometheus reads its rules from this folder. */
const RULES = process.env["FIREDRILL_FLEET_RULES"] ?? "";
export const whyNoFleet: string | null =
  IMAGE === "" ? "it needs clusters of its own: .ci/full fleet" : null;
export const PATIENTLY = { timeout: 420_000, interval: 2000 };
const CHART = join(root, "charts", "firedrill");
export const KEYS = { AWS_ACCESS_KEY_ID: "testbed", AWS_SECRET_ACCESS_KEY: "testbed-secret" };

const BUCKET = { ...KEYS, AWS_ENDPOINT_URL_S3: "http://127.0.0.1:9000" };

export async function program(file: string, args: readonly string[], input = ""): Promise<string> {
  const running = promisify(execFile)(file, args, { maxBuffer: 1 << 26 });
  running.child.stdin?.on("error", () => undefined).end(input);
  const { stdout } = await running.catch((error: Error & { stdout?: string }) => {
    throw new Error(`${error.message}${error.stdout ?? ""}`);
  });
  return stdout.trim();
}

export function kindKubeconfig(cluster: string, from: "pods" | "here" = "pods"): Promise<string> {
  return program("kind", [
    "get",
    "kubeconfig",
    "--name",
    cluster,
    ...(from === "pods" ? ["--internal"] : []),
  ]);
}

export function kubectlOn(
  cluster: string,
  args: readonly string[],
  input?: string,
): Promise<string> {
  return program(
    "docker",
    [
      "exec",
      "-i",
      `${cluster}-control-plane`,
      "kubectl",
      "--kubeconfig",
      "/etc/kubernetes/admin.conf",
      ...args,
    ],
    input,
  );
}

export async function apply(
  cluster: string,
  namespace: string | null,
  ...items: readonly object[]
): Promise<void> {
  const list = JSON.stringify({ apiVersion: "v1", kind: "List", items });
  await kubectlOn(
    cluster,
    ["apply", ...(namespace === null ? [] : ["-n", namespace]), "-f", "-"],
    list,
  );
}

export function secret(
  name: string,
  stringData: object,
  labels: object = {},
  type = "Opaque",
): object {
  return { apiVersion: "v1", kind: "Secret", metadata: { name, labels }, type, stringData };
}

export function clusterSecret(name: string, kubeconfig: string, environment = "staging"): object {
  return secret(
    name,
    { kubeconfig },
    { "firedrill.dev/cluster": name, "firedrill.dev/environment": environment },
  );
}

const login = { username: "testbed", password: "testbed" };
export const DOCKER_LOGIN: string = JSON.stringify({
  auths: { "localhost:5001": login, "registry:5001": login },
});
export const PULL_SECRET = secret(
  "registry",
  { ".dockerconfigjson": DOCKER_LOGIN },
  {},
  "kubernetes.io/dockerconfigjson",
);

export async function deployDemoWorkloads(): Promise<void> {
  for (const cluster of ["fleet-a", "fleet-b"]) {
    await apply(
      cluster,
      null,
      ...demoWorkloads("registry.k8s.io/pause:3.10", true).map(({ object }) => object),
    );
    await kubectlOn(cluster, [
      "-n",
      "demo",
      "rollout",
      "status",
      "deployment/web",
      "--timeout=180s",
    ]);
  }
}

export interface FleetLab extends AsyncDisposable {
  readonly name: string;
  readonly cli: Cli;
  readonly url: string;
  readonly kubectl: (...args: readonly string[]) => Promise<string>;
  readonly helm: (...args: readonly string[]) => Promise<string>;
  /** Runs the CLI against the fleet's bucket. */
  readonly firedrill: (...args: readonly string[]) => Promise<Ended>;
  readonly install: (values: object) => Promise<void>;
  readonly start: (job?: string) => Promise<void>;
  readonly ended: (job?: string) => Promise<void>;
  readonly attempts: (cluster: string) => Promise<readonly Attempt[]>;
  readonly outcomes: (cluster: string) => Promise<readonly (string | null)[]>;
  /** Pushes the metrics with the chart's own Job. */
  readonly push: () => Promise<void>;
  /** "ALERT TARGET" for each of the chart's rules that fires in Prometheus. */
  readonly alarms: () => Promise<readonly string[]>;
}

/**
 * Creates a namespace with restricted Pod Security and `objects` in it, and its own prefix in the
 * bucket.
 */
export async function fleetLab(...objects: readonly object[]): Promise<FleetLab> {
  const cli = tempCli();
  let logs = "";
  onTestFailed(() => console.log(logs));
  const name = `firedrill-${Date.now().toString(36)}`;
  const url = `s3://reports/${name}`;
  const env = { ...BUCKET, FIREDRILL_REPORTS: url };
  const kubeconfig = cli.file("management", await kindKubeconfig("fleet", "here"));
  const kubectl: FleetLab["kubectl"] = (...args) => kubectlOn("fleet", ["-n", name, ...args]);
  const helm: FleetLab["helm"] = (...args) =>
    program("helm", ["--kubeconfig", kubeconfig, "-n", name, ...args]);
  const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
  await apply(
    "fleet",
    name,
    { apiVersion: "v1", kind: "Namespace", metadata: { name, labels } },
    PULL_SECRET,
    secret("bucket", KEYS),
    ...objects,
  );
  const [, repository, tag] = /^(.*):(.*)$/.exec(IMAGE) ?? [];
  const common = cli.file(
    "common.json",
    JSON.stringify({
      image: { repository, tag },
      imagePullSecrets: [{ name: "registry" }],
      suspend: true,
      env: Object.entries(NO_METADATA).map(([variable, value]) => ({ name: variable, value })),
      reports: { url, endpoint: "http://s3:9000", secret: "bucket" },
      alarms: { pushgateway: "http://pushgateway:9091", pushSchedule: "0 0 29 2 *", for: "1s" },
      resources: { requests: { cpu: "50m" } },
    }),
  );
  const attempts: FleetLab["attempts"] = async (cluster) => {
    using bucket = openBucket(url, env);
    return await readAttempts(bucket, cluster, AbortSignal.timeout(60_000));
  };
  const ended: FleetLab["ended"] = async (job = "round") => {
    const conditions = (): Promise<string> =>
      kubectl("get", "job", job, "-o", "jsonpath={.status.conditions[*].type}");
    await expect.poll(conditions, { ...PATIENTLY, timeout: 900_000 }).toMatch(/Complete|Failed/);
  };
  const prometheus = (path: string, method = "GET"): Promise<Response> =>
    fetch(`http://127.0.0.1:9090${path}`, { method });
  return {
    name,
    cli,
    url,
    kubectl,
    helm,
    firedrill: (...args) => cli.run(args, { cwd: cli.dir, env }),
    install: async (values) => {
      const files = ["-f", common, "-f", cli.file("values.json", JSON.stringify(values))];
      await helm("lint", CHART, ...files);
      await helm("upgrade", "--install", name, CHART, ...files);
      const rule = await helm(
        "template",
        name,
        CHART,
        ...files,
        "--set",
        "alarms.operator=true",
        "-s",
        "templates/rules.yaml",
      );
      writeFileSync(
        join(RULES, "firedrill.yml"),
        stringify((parse(rule) as { spec: object }).spec),
      );
      expect((await prometheus("/-/reload", "POST")).status).toBe(200);
    },
    start: async (job = "round") =>
      void (await kubectl("create", "job", "--from", `cronjob/${name}`, job)),
    ended,
    attempts,
    outcomes: async (cluster) => (await attempts(cluster)).map(({ outcome }) => outcome),
    push: async () => {
      const job = `push-${Date.now().toString(36)}`;
      await kubectl("create", "job", "--from", `cronjob/${name}-overdue`, job);
      await ended(job);
    },
    alarms: async () => {
      const { data } = (await (await prometheus("/api/v1/alerts")).json()) as {
        data: { alerts: { state: string; labels: Record<string, string> }[] };
      };
      return data.alerts
        .filter(({ state }) => state === "firing")
        .map((each) => `${each.labels["alertname"]} ${each.labels["target"] ?? ""}`.trim());
    },
    [Symbol.asyncDispose]: async () => {
      const all = [
        "-l",
        "app.kubernetes.io/name=firedrill",
        "--all-containers",
        "--prefix",
        "--tail=40",
        "--ignore-errors",
      ];
      logs = await kubectl("logs", ...all).catch(String);
      await fetch(`http://127.0.0.1:9091/metrics/job/${name}`, { method: "DELETE" });
      await kubectlOn("fleet", ["delete", "namespace", name, "--wait=false"]);
      await cli[Symbol.asyncDispose]();
    },
  };
}

/** Prepares these clusters for auto-undo pods that restore DNS, and returns the chart's setting. */
export async function prepareAutoUndo(
  lab: FleetLab,
  ...clusters: readonly string[]
): Promise<object> {
  const account = ["--auto-undo", "undo", "--service-account", "undo/runner"];
  const roles = await lab.firedrill("rbac", "workloads/dns-outage", ...account);
  for (const cluster of clusters) {
    await kubectlOn(cluster, ["apply", "-f", "-"], roles.stdout);
    await apply(cluster, "undo", PULL_SECRET);
  }
  return { autoUndo: { namespace: "undo", serviceAccount: "runner", pullSecret: "registry" } };
}

/** Uploads a fresh snapshot of the cluster's etcd and returns the URL of its prefix. */
export async function pushSnapshot({ cli, url }: FleetLab, cluster: string): Promise<string> {
  const tls = ["cacert=ca.crt", "cert=server.crt", "key=server.key"].map(
    (pair) => `--${pair.replace("=", "=/etc/kubernetes/pki/etcd/")}`,
  );
  const [node, file] = [`${cluster}-control-plane`, "/var/lib/etcd/backup.db"];
  await kubectlOn(cluster, [
    "-n",
    "kube-system",
    "exec",
    `etcd-${node}`,
    "--",
    "etcdctl",
    ...tls,
    "snapshot",
    "save",
    file,
  ]);
  await program("docker", ["cp", `${node}:${file}`, cli.dir]);
  using bucket = openBucket(`${url}-backups`, BUCKET);
  await bucket.put(
    "etcd.db",
    readFileSync(join(cli.dir, "backup.db")),
    {},
    AbortSignal.timeout(60_000),
  );
  return `${bucket.url}/`;
}

export function playbooks(data: Readonly<Record<string, string>>): object {
  return { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "drills" }, data };
}

/** A shipped playbook that may run on production, too. */
export function forProduction(name: string): string {
  return readFileSync(join(packageDir, "playbooks", `${name}.yaml`), "utf8").replace(
    "\nspec:\n",
    "\nspec:\n  environments: [staging, production]\n",
  );
}

/** Kills the runner inside the management node, where only the fleet's pods match. */
export async function killRunner(): Promise<void> {
  await program("docker", [
    "exec",
    "fleet-control-plane",
    "pkill",
    "-KILL",
    "-f",
    "^node .*firedrill fleet drill",
  ]);
}

export function dnsReplicas(cluster: string): Promise<string> {
  return kubectlOn(cluster, [
    "-n",
    "kube-system",
    "get",
    "deployment",
    "coredns",
    "-o",
    "jsonpath={.spec.replicas}",
  ]);
}
