// CI's drills on a real kind cluster. kubectl and the nodes confirm each effect and each undo.
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { eventsOfType } from "../e2e/support/cli.ts";
import { killAt } from "../e2e/support/killing.ts";
import { expectPassed } from "../e2e/support/playbooks.ts";
import { type KindLab, startKindLab, whyNoKind } from "../kind/support/lab.ts";
import { loadProbeImage, whyNoProbeImage } from "../pod/support/lab.ts";
import { killGuardians } from "../ssh/support/console.ts";
import { kubectl } from "../ssh/support/lab.ts";
import { playbookYaml, tourYaml } from "../support/drill-cases.ts";
import { needs } from "../support/needs.ts";
import { webService } from "../support/shop.ts";

const PATIENTLY = { timeout: 300_000, interval: 1000 };

describe("a control plane and a worker", needs((await whyNoKind()) ?? whyNoProbeImage()), () => {
  let lab: KindLab;
  let worker: string;
  let kubeconfig: string;
  const admin = (...args: readonly string[]): string => kubectl(kubeconfig, args).trim();
  const succeed = async (...args: readonly string[]): Promise<void> => {
    const { code, stdout, stderr } = await lab.cli.run(args, { cwd: lab.cli.dir });
    expect(code, stdout + stderr).toBe(0);
  };
  const run = (target: string, playbook: string, ...settings: readonly string[]) => {
    const flags = settings.flatMap((setting) => ["--set", setting]);
    return lab.cli.run(["run", "--target", target, ...flags, playbook], { cwd: lab.cli.dir });
  };

  beforeAll(async () => {
    lab = await startKindLab("ci-small");
    worker = `${lab.name}-worker`;
    kubeconfig = join(lab.cli.home, "kind", lab.name, "kubeconfig");
    const store = JSON.stringify({ apiVersion: "v1", kind: "List", items: webService("web", 2) });
    admin("create", "namespace", "store");
    kubectl(kubeconfig, ["-n", "store", "apply", "-f", "-"], store);
    loadProbeImage([worker]);
    admin("-n", "store", "rollout", "status", "deployment/web", "--timeout=5m");
    const access = ["--kubeconfig", kubeconfig, "--no-ssh"];
    await succeed("target", "add", "api", ...access, "--environment", "disposable");
    await lab.whole();
  });
  afterEach(async () => {
    await succeed("recover");
    await succeed("report", "verify", lab.cli.newestRun());
    await succeed("ledger", "verify");
    await lab.whole();
  });
  afterAll(() => lab?.[Symbol.asyncDispose]());

  test("a probing pod sees a Service fail without DNS, and come back", async () => {
    const ended = await run("cluster:api", "workloads/dns-outage", "service=store/web", "hold=20s");
    expectPassed(lab.cli, ended);
    const [store] = lab.cli.record().customers ?? [];
    expect(store?.outages[0]?.summary, ended.stdout).toContain("of requests to store/web failed");
    expect(admin("-n", "kube-system", "get", "deployment/coredns")).toContain("2/2");
    expect(admin("get", "pods", "-A", "-o", "name")).not.toContain("firedrill-client");
  });

  test("two runs in one process each kill a pod, which is replaced", async () => {
    const pods = (): string => admin("-n", "demo", "get", "pods", "-l", "app=web", "-o", "name");
    const before = pods();
    await succeed(
      "run",
      "-t",
      "cluster:api",
      "--repeat",
      "2",
      "--set",
      "service=none",
      "workloads/pod-loss",
    );
    expect(pods()).not.toBe(before);
    expect(admin("-n", "demo", "get", "deployment/web")).toContain("6/6");
  });

  test("a drain empties a node, which takes pods again afterwards", async () => {
    const nodesInUse = (): readonly string[] =>
      admin("-n", "demo", "get", "pods", "-l", "app=web", "-o", "jsonpath={..nodeName}").split(" ");
    expect(nodesInUse()).toContain(worker);
    // The pods need somewhere to go.
    admin("taint", "node", `${lab.name}-control-plane`, "node-role.kubernetes.io/control-plane-");
    expectPassed(
      lab.cli,
      await run(lab.target, "workloads/node-drain", `node=${worker}`, "service=none"),
    );
    expect(nodesInUse()).not.toContain(worker);
    expect(admin("get", "nodes")).not.toContain("SchedulingDisabled");
  });

  test("a worker is cut off and joined again, and no write is lost", async () => {
    const rules = (): string => lab.on(worker, "sh", "-c", "iptables-save; nft list tables");
    const playbook = tourYaml("cut", [
      { tour: "nodes", drill: "network-partition", how: "", with: `isolate: ${worker}` },
    ]).replace("hold: 0s", "hold: 15s");
    await Promise.all([
      run(lab.target, lab.cli.file("cut.yaml", playbook)).then((ended) =>
        expectPassed(lab.cli, ended),
      ),
      expect.poll(rules, PATIENTLY).toContain("firedrill"),
    ]);
    expect(rules()).not.toContain("firedrill");
    expect(lab.cli.record().data).toMatchObject({ complete: true, lost: 0 });
  });

  test("after kill -9, the node's own timer starts its kubelet", async () => {
    const kubelet = (): string => lab.on(worker, "systemctl", "is-active", "kubelet").trim();
    const step = `drill: kubelet-stop, with: { node: ${worker} }, hold: 30s, deadline: 45s`;
    const playbook = playbookYaml("timer", `    - { name: stop, ${step} }\n`);
    await killAt(lab.cli, ({ type }) => type === "step.injected", playbook, { target: lab.target });
    expect(killGuardians(lab.cli.home)).not.toContain(false);
    expect(kubelet()).toBe("inactive");
    await expect.poll(kubelet, PATIENTLY).toBe("active");
    await succeed("recover");
    const notes = eventsOfType(lab.cli.newestRun(), "note").map(({ data }) => data.text);
    expect(notes.join("\n")).toContain('auto-undo timer of "stop" fired');
  });
});
