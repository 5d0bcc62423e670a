// An upgrade restores etcd only if kubeadm has changed something. One control plane and a worker.

import { execFileSync, spawnSync } from "node:child_process";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type Cli, eventsOfType, tempCli } from "../e2e/support/cli.ts";
import { needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { whyNoKind } from "./support/lab.ts";

const FROM = process.env["FIREDRILL_KIND_UPGRADE_IMAGE"] ?? "kindest/node:v1.33.13";
const TO = "v1.34.4";
const REAL = `/usr/local/lib/${TO}`;
const NAME = `fdu-${process.pid}`;
const TARGET = `kind:${NAME}`;
const FIRST = `${NAME}-control-plane`;
const WORKER = `${NAME}-worker`;
const KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf";
const PATIENTLY = { timeout: 600_000, interval: 2000 };
const FAILED_CHECK = /ERROR\s+SystemVerification/;
const CLUSTER = `kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes: [{ role: control-plane }, { role: worker }]
`;

const on = (node: string, script: string, input = ""): string =>
  execFileSync("docker", ["exec", "-i", node, "sh", "-ec", script], { encoding: "utf8", input });
const write = (name: string): string => `${KUBECTL} create configmap ${name}`;
const written = (): string => on(FIRST, `${KUBECTL} get configmaps -o name`);

/** Makes the node's new kubeadm run `script` first, whenever it is called as `upgrade VERB`. */
function interceptKubeadm(node: string, verb: string, script: string): void {
  const wrapper = `#!/bin/sh -e\nif [ "$2" = ${verb} ] && [ "$2 $3" != "apply phase" ]; then ${script}; fi\nexec ${REAL}/kubeadm "$@"\n`;
  on(node, "cat > /new/kubeadm; chmod +x /new/kubeadm", wrapper);
}

const playbook = (deadline: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: upgrade, title: Upgrade }
spec:
  baseline: 1s
  objectives: [{ id: loss, rpo: 30m }]
  probes: { write: { type: etcd-write, every: 1s, deadline: 10s } }
  steadyState: [{ nodes-ready: {}, within: 3m }]
  guards: { allowDataLoss: true, allowQuorumLoss: true, allowApiOutage: true, maxDuration: 60m }
  method:
    - name: Upgrade
      drill: upgrade-rehearsal
      with: { version: ${TO}, binaries: /new, afterwards: rollBack, ignorePreflightErrors: [CreateJob], gateTimeout: 6m }
      deadline: ${deadline}
  after: { recoveredFor: 2s, recoverWithin: 6m, soak: 0s }
`);

const hasImage = spawnSync("docker", ["image", "inspect", FROM]).status === 0;
const missing = (await whyNoKind()) ?? (hasImage ? null : `the image ${FROM} is not here`);

describe("an upgrade's rollback", { ...needs(missing), timeout: 1_800_000 }, () => {
  let cli: Cli;
  const start = (deadline = "25m") =>
    cli.start(["run", "--target", TARGET, cli.file("upgrade.yaml", playbook(deadline))]);

  async function run(code: number): Promise<string> {
    const { ended, output } = start();
    expect((await ended).code, output()).toBe(code);
    return output();
  }

  async function killBeforeFirstChange(name: string, deadline?: string): Promise<void> {
    interceptKubeadm(FIRST, "apply", `${write(name)}; while :; do sleep 1; done`);
    const { child, ended } = start(deadline);
    await expect.poll(written, PATIENTLY).toContain(name);
    child.kill("SIGKILL");
    await ended;
  }

  beforeAll(async () => {
    cli = tempCli();
    const up = await cli.run([
      "up",
      "--target",
      TARGET,
      "--config",
      cli.file("kind.yaml", CLUSTER),
      "--image",
      FROM,
    ]);
    if (up.code !== 0) throw new Error(up.stdout + up.stderr);
    // Their budget would block the only worker's drain.
    on(FIRST, `${KUBECTL} --namespace demo delete pdb,deployments,daemonsets --all`);
    for (const node of [FIRST, WORKER]) {
      on(node, `mkdir /new; ln -s ${REAL}/kubelet ${REAL}/kubectl /new`);
      // As under Ubuntu, kubeadm can't read the kernel's configuration.
      on(node, "if [ -e /proc/config.gz ]; then mount --bind /dev/null /proc/config.gz; fi");
      interceptKubeadm(node, "node", ":");
    }
  }, 900_000);
  afterEach(() => {
    for (const node of [FIRST, WORKER]) interceptKubeadm(node, "node", ":");
  });
  afterAll(async () => {
    await cli.run(["down", TARGET, "--force"]);
    await cli[Symbol.asyncDispose]();
  });

  test("a failed preflight of kubeadm upgrade apply loses no write", async () => {
    interceptKubeadm(FIRST, "apply", `${write("failed")}; set -- upgrade apply ${TO} --yes`);
    expect(await run(1)).toMatch(FAILED_CHECK);
    expect(written()).toContain("failed");
    expect(cli.record().steps[0]?.undo?.verified).toBe(true);
  });

  test("a worker's failed preflight ends the run before any node is upgraded", async () => {
    interceptKubeadm(WORKER, "node", "set -- upgrade node phase preflight");
    expect(await run(3)).toMatch(FAILED_CHECK);
    const acts = eventsOfType(cli.newestRun(), "act").map(({ data }) => data.op.op);
    expect(acts).not.toContain("upgrade.node");
  });

  test("a missing image ends the run before any node is upgraded", async () => {
    const images = "ctr --namespace k8s.io images";
    const name = `registry.k8s.io/kube-scheduler:${TO}`;
    // The pull must fail on the node itself.
    on(
      FIRST,
      `echo "127.0.0.1 registry.k8s.io" >> /etc/hosts; ${images} tag ${name} hidden.test/scheduler:1; ${images} rm ${name}`,
    );
    onTestFinished(() => void on(FIRST, `${images} tag hidden.test/scheduler:1 ${name}`));
    expect(await run(3)).toContain("kube-scheduler");
    expect(eventsOfType(cli.newestRun(), "act").map(({ data }) => data.op.op)).not.toContain(
      "upgrade.node",
    );
  });

  test("recover loses no write if kubeadm had changed nothing", async () => {
    await killBeforeFirstChange("recovered");
    expect(await cli.run(["recover"])).toMatchObject({ code: 0 });
    expect(written()).toContain("recovered");
  });

  test("both nodes are upgraded without SystemVerification, and then etcd is restored", async () => {
    interceptKubeadm(FIRST, "apply", write("upgraded"));
    await run(0);
    expect(written()).not.toContain("upgraded");
    expect(on(FIRST, `${KUBECTL} get nodes`)).not.toContain(TO);
  });

  test("the undo timer loses no write if kubeadm had changed nothing", async () => {
    await killBeforeFirstChange("timed", "4m");
    await expect.poll(() => on(FIRST, "find /var/lib/firedrill -name begun"), PATIENTLY).toBe("");
    expect(written()).toContain("timed");
    expect(await cli.run(["recover"])).toMatchObject({ code: 0 });
  });
});
