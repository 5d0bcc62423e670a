// Every shipped playbook, planned and run as a user would on a staging cluster that has no
// namespace "demo". Pick some with -t.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SHIPPED_PLAYBOOKS } from "../../src/app/playbooks/load-playbooks.ts";
import { EXIT } from "../../src/core/outcome.ts";
import { deployment } from "../../src/operations/kube/sample-workloads.ts";
import { shippedNames } from "../../src/playbook/shipped.ts";
import type { DrillLab } from "../support/drill-controls.ts";
import { doesNotApply } from "../support/needs.ts";
import { DEPENDENCY_PORT, startDependency } from "./support/dependency.ts";
import {
  clusters,
  kubectl,
  type Machines,
  offerVolume,
  startSshLab,
  whyNoMachines,
} from "./support/lab.ts";

const NAMESPACE = "shop";
const ZONE = "topology.kubernetes.io/zone";
const LONGEST_MS = 20 * 60_000;

/** Expected `plan` refusals of playbooks that can't run on these machines. */
const REFUSED: Readonly<Record<string, string>> = {
  "kubernetes/quota-full": "quota is 2 GiB",
  "application/pod-crash": "disposable",
  "application/rollback": "disposable",
  "application/rolling-restart": "disposable",
  "application/upgrade": "disposable",
  "application/store-crash": "disposable",
  "application/worker-drain": "disposable",
  "application/worker-loss": "disposable",
  "custom/change": "has no command",
  "kubernetes/rebuild": "can't target an existing cluster",
  "disks/disk-full": "shares its file system",
  "disks/disk-stall": "shares its file system",
  "outages/patroni-2026": "shares its file system",
  "etcd/quota-full": "quota is 2 GiB",
  "nodes/node-freeze": "can be frozen",
  "nodes/volume-node-loss": "power.isOff",
  "maintenance/upgrade-rehearsal": "cannot be upgraded",
  "outages/grafana-2020": "can be frozen",
  "outages/policy-reports-2023": "quota is 2 GiB",
  "outages/spotify-2018": "can't target an existing cluster",
  "own-cluster/deploy": "names no namespace",
  "own-cluster/pod-eviction": "names no namespace",
  "own-cluster/replica-crash": "names no namespace",
};
const ONLY_DISPOSABLE = new Set([
  "kubernetes/api-overload",
  "outages/jetstack-2019",
  "outages/skyscanner-2021",
]);
/** These need a person, an Alertmanager or a stored backup, which test/e2e supplies. */
const IN_E2E = new Set(["monitoring/alarm-delivery", "etcd/backup-rehearsal", "custom/manual"]);
const SETTINGS: Readonly<Record<string, readonly string[]>> = {
  // The flood stops growing once it is felt, and 8 clients aren't always enough for that.
  "kubernetes/api-overload": ["clients=64", "hold=2s"],
  "managed/volume-node-partition": ["hold=5s"],
  "managed/zone-partition": ["zone=site-0"],
  // No probe watches customers here, so only a fixed hold lasts until the pods have moved.
  "nodes/power-loss": ["hold=2m"],
  "nodes/zone-loss": ["hold=2m"],
  "outages/reddit-2023": ["hold=5s"],
  "outages/skyscanner-2021": [`namespace=${NAMESPACE}`],
  "outages/zalando-2019": ["hold=5s"],
};

/** A failure of these may leave no cluster for the others. */
const isRisky = (name: string): boolean =>
  /restore|total-loss|demo|new-cluster|certificate/.test(name);
// Playbooks about the user's data run in the suite "data", and runbooks and sites in theirs.
const names = (await shippedNames(SHIPPED_PLAYBOOKS))
  .filter((name) => !/^(suites|data|databases|runbooks|sites)\//.test(name))
  .filter((name) => !IN_E2E.has(name))
  .toSorted((a, b) => Number(isRisky(a)) - Number(isRisky(b)));

/** Gives the cluster zones and an application, named unlike the playbooks' defaults. */
function prepareCluster({ kubeconfig, planes, workers }: Machines): void {
  kubectl(kubeconfig, ["delete", "namespace", "demo"]);
  for (const nodes of [planes, workers])
    for (const [index, node] of nodes.entries())
      kubectl(kubeconfig, ["label", "node", node, `${ZONE}=site-${index}`, "--overwrite"]);
  const items = [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE } },
    deployment(
      NAMESPACE,
      "cart",
      planes.length + workers.length,
      { app: "cart" },
      "registry.k8s.io/pause:3.10",
      true,
    ).object,
  ];
  kubectl(
    kubeconfig,
    ["apply", "-f", "-"],
    JSON.stringify({ apiVersion: "v1", kind: "List", items }),
  );
}

/** Pods stay where an earlier drill moved them, and a drill of an empty worker shows nothing. */
function spreadPods({ kubeconfig, workers }: Machines): void {
  const inShop = (...args: readonly string[]): string =>
    kubectl(kubeconfig, ["-n", NAMESPACE, ...args]);
  if (
    workers.some(
      (node) =>
        !inShop("get", "pods", "--field-selector", `spec.nodeName=${node}`).includes("Running"),
    )
  )
    inShop("rollout", "restart", "deployment/cart");
  inShop("rollout", "status", "deployment/cart", "--timeout=180s");
}

/** Lets new pods run on a control plane, since the cluster has only one worker. */
function openControlPlane({ kubeconfig, planes: [node = ""] }: Machines): Disposable {
  const taint = "node-role.kubernetes.io/control-plane:NoSchedule";
  kubectl(kubeconfig, ["taint", "node", node, `${taint}-`]);
  return { [Symbol.dispose]: () => void kubectl(kubeconfig, ["taint", "node", node, taint]) };
}

function sweep(machines: Machines): void {
  let lab: DrillLab;
  let dependency: ReturnType<typeof startDependency>;
  beforeAll(async () => {
    dependency = startDependency(machines.workers[0] ?? "");
    lab = await startSshLab(machines, "staging");
    prepareCluster(machines);
  });
  afterAll(async () => {
    dependency[Symbol.dispose]();
    kubectl(machines.kubeconfig, ["delete", "namespace", NAMESPACE, "--ignore-not-found"]);
    kubectl(machines.kubeconfig, ["label", "nodes", "--all", `${ZONE}-`]);
    await lab[Symbol.asyncDispose]();
  });

  test.each(names)("%s", { timeout: LONGEST_MS }, async (name) => {
    const { cli, target } = lab;
    const firedrill = async (args: readonly string[], expected: number): Promise<string> => {
      const outage = name.startsWith("dependencies/")
        ? [`address=${dependency.address}`, `port=${DEPENDENCY_PORT}`]
        : [];
      const hold = outage.length > 0 && !name.includes("registry") ? ["hold=5s"] : [];
      const settings = [...outage, ...hold, ...(SETTINGS[name] ?? [])].flatMap((setting) => [
        "--set",
        setting,
      ]);
      const { code, stdout, stderr } = await cli.run([
        ...args,
        "--target",
        target,
        ...settings,
        name,
      ]);
      expect(code, stdout + stderr).toBe(expected);
      return stdout + stderr;
    };
    await lab.whole();
    spreadPods(machines);
    using _volume = name === "managed/volume-node-partition" ? offerVolume(machines) : null;
    using _room = name === "workloads/node-loss" ? openControlPlane(machines) : null;
    if (name in REFUSED) expect(await firedrill(["plan"], EXIT.refused)).toContain(REFUSED[name]);
    else if (ONLY_DISPOSABLE.has(name)) {
      expect(await firedrill(["plan"], EXIT.refused)).toMatch(/disposable|staging/);
      const profile = readFileSync(join(cli.dir, "firedrill.config.yaml"), "utf8").replace(
        "environment: staging",
        "environment: disposable",
      );
      await firedrill(["run", "--config-file", cli.file("disposable.yaml", profile)], EXIT.passed);
    } else {
      await firedrill(["plan", "--out", "plan.json"], EXIT.passed);
      await firedrill(["run", "--plan", "plan.json"], EXIT.passed);
    }
  });
}

const stacked = clusters.find(
  ({ planes, workers, stores }) => planes.length >= 3 && workers.length > 0 && stores.length === 0,
);
const whyNoCluster =
  stacked === undefined
    ? "FIREDRILL_MACHINES names no cluster with stacked etcd, three control planes and a worker"
    : null;

describe("shipped playbooks over ssh", doesNotApply(whyNoMachines ?? whyNoCluster), () => {
  if (stacked === undefined) test("every playbook", () => undefined);
  else sweep(stacked);
});
