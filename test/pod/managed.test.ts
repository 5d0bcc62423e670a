// Runs suites/managed as a team would: one exercise, with only the roles that `firedrill rbac` prints for it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { DEPENDENCY_PORT, startDependency } from "../ssh/support/dependency.ts";
import { offerVolume } from "../ssh/support/lab.ts";
import { needs } from "../support/needs.ts";
import { admin, KUBECONFIG, nodesWith, startPodLab, whyNoCluster } from "./support/lab.ts";

const whyNotEnabled = process.env["FIREDRILL_KIND_ALL"] === "1" ? null : "the whole suite takes 15 min: .ci/turn pod --all managed";

test("suites/managed passes as one exercise", { ...needs(whyNoCluster ?? whyNotEnabled), timeout: 2_400_000 }, async () => {
  const workers = nodesWith("!node-role.kubernetes.io/control-plane");
  for (const [index, node] of workers.entries()) admin("label", "node", node, `topology.kubernetes.io/zone=zone-${index}`, "--overwrite");
  // Earlier tests may have emptied the zone, and cutting off an empty zone is inconclusive.
  admin("-n", "demo", "rollout", "restart", "deployment/web");
  admin("-n", "demo", "rollout", "status", "deployment/web", "--timeout=180s");
  using registry = startDependency(workers[0] ?? "");
  using _volume = offerVolume({ kubeconfig: KUBECONFIG, workers });
  const values = ["zone=zone-1", `address=${registry.address}`, `port=${DEPENDENCY_PORT}`, "hold=5s"];
  const suite = [...values.flatMap((value) => ["--set", value]), "suites/managed"];
  await using lab = await startPodLab(suite);
  for (const args of [
    ["plan", "--target", lab.target, "--out", "exercise.json", ...suite],
    ["run", "--plan", "exercise.json"],
  ]) {
    const { code, stdout, stderr } = await lab.cli.run(args);
    expect(code, stdout + stderr).toBe(0);
  }
  expect(readFileSync(join(lab.cli.reports, "ledger.jsonl"), "utf8").match(/"outcome":"passed"/g)).toHaveLength(7);
  await lab.whole();
});
