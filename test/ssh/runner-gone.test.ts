// The runner's machine dies: runner and guardians are killed, and the nodes undo by themselves. kubectl is the judge, not Firedrill.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readGuardian } from "../../src/targets/cluster/dead-men/guardian.ts";
import { signalExactly } from "../../src/util/process-identity.ts";
import { eventsOfType } from "../e2e/support/cli.ts";
import { killAt } from "../e2e/support/killing.ts";
import { playbookOf } from "../support/drill-cases.ts";
import { needs } from "../support/needs.ts";
import { clusters, kubectl, startSshLab, whyNoMachines } from "./support/lab.ts";

const METHOD = "    - { name: dns, drill: coredns-outage, deadline: 25s, hold: 15s }\n";

function killGuardians(home: string): void {
  for (const file of readdirSync(home, { recursive: true, encoding: "utf8" }).filter((path) => /dead-men\/.*\.json$/.test(path))) {
    const holder = readGuardian(join(home, file))?.holder ?? null;
    if (holder !== null) expect(signalExactly(holder.pid, holder.startTime, "SIGKILL")).toBe(true);
  }
}

describe("the runner's machine is gone", needs(whyNoMachines), () => {
  test("a control plane node scales DNS back", async () => {
    const [machines] = clusters;
    if (machines === undefined) return;
    await using lab = await startSshLab(machines);
    const replicas = (): string =>
      kubectl(machines.kubeconfig, ["-n", "kube-system", "get", "deployment/coredns", "-o", "jsonpath={.spec.replicas}"]);
    const before = replicas();
    await killAt(lab.cli, ({ type }) => type === "step.injected", playbookOf("gone", METHOD), { target: lab.target, timeoutMs: 300_000 });
    try {
      killGuardians(lab.cli.home);
      expect(replicas()).toBe("0");
      await expect.poll(replicas, { timeout: 180_000, interval: 2000 }).toBe(before);
    } finally {
      await lab.cli.run(["recover"]);
    }
    expect(JSON.stringify(eventsOfType(lab.cli.newestRun(), "note"))).toContain("kube.scale: done");
    await lab.whole();
  });
});
