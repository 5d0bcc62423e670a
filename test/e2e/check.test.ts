// `firedrill check` on a real control plane: first healthy, then with a dozen faults at once.
import { execFileSync } from "node:child_process";
import { utimesSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test, vi } from "vitest";
import { findMember } from "../../src/core/target/view.ts";
import type { ReadinessReport } from "../../src/features/readiness/core/records.ts";
import { findProgram } from "../../src/system/assets/etcd-probe.ts";
import { signalExactly } from "../../src/util/process-identity.ts";
import { needs } from "../support/needs.ts";
import type { Cli } from "./support/cli.ts";
import { startKubeLab, whyNoKubernetes } from "./support/kube-lab.ts";
import { readLabState } from "./support/read-state.ts";

/** Two nodes without kubelets, badly configured workloads, and leftovers of add-ons. */
const FAULTS: readonly object[] = [
  ghostNode("old", [condition("Ready", "True"), condition("MemoryPressure", "True")], "v1.28.0"),
  ghostNode("dead", [condition("Ready", "False")], "v1.34.4"),
  deployment("alone", 1, {}),
  {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "alone" },
    spec: { selector: { app: "alone" }, ports: [{ port: 80 }] },
  },
  deployment("pair", 2, { "kubernetes.io/hostname": "node-1" }),
  budget("strict", "pair", 2),
  deployment("twice", 2, {}),
  budget("one", "twice", 1),
  budget("other", "twice", 1),
  {
    apiVersion: "admissionregistration.k8s.io/v1",
    kind: "ValidatingWebhookConfiguration",
    metadata: { name: "left" },
    webhooks: [
      {
        name: "left.example.com",
        failurePolicy: "Fail",
        sideEffects: "None",
        admissionReviewVersions: ["v1"],
        clientConfig: { service: { namespace: "default", name: "left" } },
        rules: [
          {
            apiGroups: ["none.example.com"],
            apiVersions: ["v1"],
            operations: ["CREATE"],
            resources: ["nothings"],
          },
        ],
      },
    ],
  },
  {
    apiVersion: "apiregistration.k8s.io/v1",
    kind: "APIService",
    metadata: { name: "v1.left.example.com" },
    spec: {
      group: "left.example.com",
      version: "v1",
      groupPriorityMinimum: 100,
      versionPriority: 100,
      insecureSkipTLSVerify: true,
      service: { namespace: "default", name: "left" },
    },
  },
];

const IN_CLUSTER = [
  "high webhooks/left/left.example.com",
  "low nodes/old/cordoned",
  "medium aggregated-apis/v1.left.example.com",
  "medium disruption-budgets/default/one+other",
  "medium disruption-budgets/default/strict",
  "medium nodes/dead",
  "medium nodes/old/MemoryPressure",
  "medium same-node/default/deployment/pair",
  "medium single-replica/default/deployment/alone",
  "medium version-skew/v1.28.0",
];

const missing =
  (await whyNoKubernetes()) ??
  ((await findProgram((process.env["PATH"] ?? "").split(":"), "kubectl")) === null
    ? "kubectl is not on PATH"
    : null);

test(
  "a check finds nothing on a healthy lab, and each of a dozen faults on a broken one",
  needs(missing),
  async () => {
    // The nodes without a kubelet must keep the conditions they are given.
    await using lab = await startKubeLab([
      "--nodes",
      "3",
      "--controller-manager-arg=--node-monitor-grace-period=10m",
    ]);
    // Pods scheduled while only one node was ready all run on that node.
    for (const verb of ["restart", "status"])
      execFileSync("kubectl", [
        "--kubeconfig",
        lab.connection.kubeconfig,
        "-n",
        "demo",
        "rollout",
        verb,
        "deployment/web",
      ]);
    const healthy = await lab.cli.run(["check", "--target", "local:lab", "--sample", "0s"]);
    expect(healthy.stdout).toContain("✓ No findings\n");
    expect(healthy.code).toBe(0);

    const { kubeconfig } = lab.connection;
    const kubectl = (args: string, input = "") =>
      execFileSync("kubectl", ["--kubeconfig", kubeconfig, ...args.split(" ")], { input });
    const apply = (items: readonly object[]) =>
      kubectl(
        "apply --validate=false -f -",
        JSON.stringify({ apiVersion: "v1", kind: "List", items }),
      );
    // Pods must be ready first: a change to a pod updates only one of its budgets, and the member's
    // crash may interrupt a pod's start.
    apply(FAULTS.filter((object) => "kind" in object && object.kind === "Deployment"));
    kubectl("-n default rollout status deployment --timeout 5m");
    apply(FAULTS);
    const view = await readLabState(lab.cli.home, AbortSignal.timeout(10_000));
    const member = view === null ? undefined : findMember(view, "m3");
    signalExactly(member?.pid ?? 0, member?.startTime ?? "", "SIGKILL");
    const backup = lab.cli.file("etcd.db", "a snapshot of last year");
    utimesSync(backup, 0, 0);

    const withEtcd = ["check", "--target", "local:lab", "--backups", dirname(backup)];
    await vi.waitFor(
      async () =>
        expect(await runForFindings(lab.cli, withEtcd)).toEqual([
          "high backup-age",
          "high etcd-health/m3",
          ...IN_CLUSTER,
        ]),
      WAIT,
    );
    // A kubeconfig alone shows every in-cluster finding, but does not mark the cluster as
    // disposable.
    const alone = await runForFindings(lab.cli, ["check"], { KUBECONFIG: kubeconfig });
    expect(alone).toEqual(
      ["high backup-age", ...IN_CLUSTER, "medium restore-drill", "low recovery-kit"].toSorted(),
    );
  },
);

/** Time for pods to be scheduled and for controllers to notice. */
const WAIT = { timeout: 180_000, interval: 1000 };

async function runForFindings(
  cli: Cli,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<readonly string[]> {
  const { code, stdout, stderr } = await cli.run([...args, "--sample", "0s", "--json"], { env });
  expect(code, stderr).toBe(1);
  const { findings } = JSON.parse(stdout) as ReadinessReport;
  return findings.map(({ id, severity }) => `${severity} ${id}`).toSorted();
}

function condition(type: string, status: string): object {
  return { type, status, lastHeartbeatTime: new Date().toISOString() };
}

/** The node is cordoned, so that no pod gets stuck on it. */
function ghostNode(name: string, conditions: readonly object[], kubeletVersion: string): object {
  const status = { conditions, nodeInfo: { kubeletVersion } };
  return {
    apiVersion: "v1",
    kind: "Node",
    metadata: { name },
    spec: { unschedulable: true },
    status,
  };
}

function deployment(
  name: string,
  replicas: number,
  nodeSelector: Readonly<Record<string, string>>,
): object {
  const labels = { app: name };
  const spec = { nodeSelector, containers: [{ name: "main", image: "none" }] };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, namespace: "default" },
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}

function budget(name: string, app: string, minAvailable: number): object {
  return {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name, namespace: "default" },
    spec: { minAvailable, selector: { matchLabels: { app } } },
  };
}
