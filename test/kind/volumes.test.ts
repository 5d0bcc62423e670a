// Loses a node whose volumes another node can attach. The cluster has one control plane, two
// workers and our own CSI driver.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { eventsOfType, packageDir } from "../e2e/support/cli.ts";
import { isHolding, killAt } from "../e2e/support/killing.ts";
import { needs } from "../support/needs.ts";
import { type KindLab, startKindLab, whyNoKind } from "./support/lab.ts";
import { type MovingVolumes, movingVolumes } from "./support/moving-volumes.ts";

const missing = await whyNoKind();
const BOOK = join(packageDir, "playbooks", "nodes", "volume-node-loss.yaml");

/** Nodes count as lost after 10 s instead of 50. */
const QUICK = `kubeadmConfigPatches:
  - |
    kind: ClusterConfiguration
    controllerManager: { extraArgs: { node-monitor-grace-period: 10s, node-monitor-period: 2s } }
  - |
    kind: KubeletConfiguration
    nodeStatusUpdateFrequency: 4s
    nodeLeaseDurationSeconds: 8
`;

describe("a node that is lost with its volumes", needs(missing), () => {
  let volumes: MovingVolumes;
  let lab: KindLab;
  beforeAll(async () => {
    volumes = movingVolumes(QUICK);
    lab = await startKindLab(volumes.config);
    volumes.start(lab.name);
    await lab.whole();
  });
  afterAll(async () => {
    await lab?.[Symbol.asyncDispose]();
    volumes?.[Symbol.dispose]();
  });

  const run = async (...more: readonly string[]) =>
    lab.cli.run([
      "run",
      BOOK,
      "--target",
      lab.target,
      "--set",
      `storageClass=${volumes.storageClass}`,
      ...more,
    ]);
  const taints = (): string =>
    lab.on(
      `${lab.name}-control-plane`,
      ...KUBECTL,
      "get",
      "nodes",
      "-o",
      "jsonpath={.items[*].spec.taints[*].key}",
    );
  /** The latest result of the volume check. */
  const lastVolumeCheck = () =>
    eventsOfType(lab.cli.newestRun(), "assertion.checked").findLast(
      ({ data }) => data.assertion === "volume-intact",
    )?.data;

  test("with fencing, a pod on another node keeps writing, nothing is lost, and the old pod stays silent", async () => {
    const ended = await run();
    expect(ended.code, ended.stdout + ended.stderr).toBe(0);
    expect(lastVolumeCheck()).toMatchObject({
      ok: true,
      evidence: { lost: 0, together: 0, disordered: 0 },
    });
    const { nodes = [] } = (lastVolumeCheck()?.evidence ?? {}) as {
      readonly nodes?: readonly string[];
    };
    expect(new Set(nodes).size).toBe(2);
    expect(taints()).not.toContain("out-of-service");
  });

  test("without fencing, nothing replaces the pod while the node is off", async () => {
    const ended = await run("--set", "fence=none", "--set", "within=90s");
    expect(ended.code, ended.stdout + ended.stderr).toBe(1);
    const checks = eventsOfType(lab.cli.newestRun(), "assertion.checked").filter(
      ({ data }) => data.assertion === "volume-intact",
    );
    expect(checks.map(({ data }) => data.ok)).toEqual([false, true]);
    expect(lastVolumeCheck()).toMatchObject({ evidence: { lost: 0, together: 0 } });
  });

  test("after the runner is killed, recover starts the node and removes the taint", async () => {
    const text = readFileSync(BOOK, "utf8")
      .replace("default: standard", `default: ${volumes.storageClass}`)
      .replace("default: until-recovered", "default: 2m");
    await killAt(lab.cli, isHolding, text, { target: lab.target, timeoutMs: 300_000 });
    expect(taints()).toContain("out-of-service");
    const recovered = await lab.cli.run(["recover"]);
    expect(recovered.code, recovered.stdout + recovered.stderr).toBe(0);
    expect(taints()).not.toContain("out-of-service");
    await lab.whole();
  });
});

const KUBECTL = ["kubectl", "--kubeconfig", "/etc/kubernetes/admin.conf"];
