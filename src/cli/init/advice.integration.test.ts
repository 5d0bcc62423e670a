import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { fakeKube } from "../../../test/support/fake-kube.ts";
import { pod } from "../../../test/support/ready-cluster.ts";
import { captureIo, invokeCli } from "../../../test/support/run-cli.ts";
import { healthyDeployment } from "../../../test/support/workloads.ts";
import { SHIPPED_PLAYBOOKS } from "../../app/playbooks/load-playbooks.ts";
import type { KubeClient } from "../../core/kube/client.ts";
import type { Node, Service } from "../../core/kube/objects.ts";
import {
  type Tailor,
  type Tailored,
  tailorDrain,
  tailorPodKill,
} from "../../features/exercises/cli/init/tailor.ts";
import { shippedNames } from "../../playbook/shipped.ts";
import { copyShippedPlaybook } from "./copy.ts";
import { describeNextSteps } from "./next-steps.ts";

function folder(): string {
  const cwd = mkdtempSync(join(tmpdir(), "fd-init-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  return cwd;
}

test.each([
  [
    "sites/cnpg-failover",
    /namespace: "shop".*plan .* --site primary=.* --site standby=.*run .* --site/s,
  ],
  ["database-failover", /cluster: "db".*run \S+ --target cluster:NAME/s],
  ["dependency-lost", /address: "".*run \S+ --target/s],
  ["managed/worker-partition", /run \S+ --target/],
  ["etcd/backup-rehearsal", /backup: ".*run \S+\n$/s],
  ["workloads/pod-loss", /run \S+\n.*disposable cluster/s],
])("init --from %s says what is missing and where it runs", async (name, expected) => {
  expect((await invokeCli(folder(), "init", "--from", name)).out).toMatch(expected);
});

test("a copy has no example owner, and its path is quoted", async () => {
  const cwd = folder();
  const { out } = await invokeCli(cwd, "init", "--from", "workloads/pod-loss", "my drills");
  expect(out).toContain("plan 'my drills/playbooks/workloads/pod-loss.yaml'");
  expect(
    readFileSync(join(cwd, "my drills/playbooks/workloads/pod-loss.yaml"), "utf8"),
  ).not.toMatch(/^ +owner:/m);
});

test("every shipped playbook has next steps", async () => {
  const { io } = captureIo(folder());
  const names = await shippedNames(SHIPPED_PLAYBOOKS);
  for (const name of names.filter((each) => !each.startsWith("suites/")))
    expect(await describeNextSteps(io, name, await copyShippedPlaybook(name, ""))).not.toEqual([]);
});

async function listVersions(tailor: Tailor, kube: KubeClient): Promise<readonly Tailored[]> {
  const text = await copyShippedPlaybook("workloads/pod-loss", "");
  const result = await tailor(text, { kube }, new AbortController().signal);
  return "versions" in result ? result.versions : [];
}

test("pod-kill never picks a pod that can't be spared", async () => {
  const kube = fakeKube();
  kube.put("deployments", healthyDeployment("demo", "web", 1));
  kube.put("deployments", healthyDeployment("kube-system", "dns"));
  const degraded = { ...healthyDeployment("a", "degraded"), status: { availableReplicas: 1 } };
  kube.put("deployments", degraded);
  kube.put("deployments", healthyDeployment("a", "shop"));
  kube.put("statefulsets", healthyDeployment("a", "db", 1, { app: "shop", tier: "db" }));
  expect(await listVersions(tailorPodKill, kube)).toEqual([]);
});

test("pod-kill prefers what customers use, and its copy names no sample", async () => {
  const kube = fakeKube();
  for (const [name, port] of Object.entries({ a: "metrics", b: "grpc", c: "http", d: "redis" })) {
    const service: Service = {
      metadata: { namespace: "team", name },
      spec: { selector: { app: name }, ports: [{ name: port, port: 1 }] },
    };
    kube.put("deployments", healthyDeployment("team", name));
    kube.put("services", service);
  }
  const versions = await listVersions(tailorPodKill, kube);
  expect(versions.map(({ set }) => set["selector"])).toEqual(["app=c", "app=b", "app=a"]);
  expect(versions[0]?.text).not.toMatch(/demo|app=web/);
  expect(versions[0]?.text).toMatch(/type: service\n +selector:/);
});

test.each([
  [0, [{}]],
  [1, [{ node: "b" }]],
  [2, []],
])("with pods pinned to %i of two nodes, the drain gets %j", async (pinned, sets) => {
  const kube = fakeKube();
  for (const [index, name] of ["a", "b"].entries()) {
    const node: Node = {
      metadata: { name, labels: { name } },
      status: { conditions: [{ type: "Ready", status: "True" }] },
    };
    const own = pod("team", name, name, {}, "ReplicaSet", name);
    if (index < pinned) own.spec.nodeSelector = { name };
    kube.put("nodes", node);
    kube.put("pods", own);
  }
  expect((await listVersions(tailorDrain, kube)).map(({ set }) => set)).toEqual(sets);
});
