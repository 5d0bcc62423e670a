// Runs suites/managed as its guide does: one exercise, with only the roles that `firedrill rbac`
// prints for it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startDependency } from "../ssh/support/dependency.ts";
import { offerVolume } from "../ssh/support/lab.ts";
import { needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import {
  admin,
  KUBECONFIG,
  provideDefaultImage,
  startPodLab,
  whyNoCluster,
} from "./support/lab.ts";

test("suites/managed passes as one exercise", {
  ...needs(whyNoCluster),
  timeout: 2_400_000,
}, async () => {
  await using lab = await startPodLab();
  const { workers } = lab;
  provideDefaultImage();
  for (const [index, node] of workers.entries())
    admin("label", "node", node, `topology.kubernetes.io/zone=zone-${index}`, "--overwrite");
  // Earlier tests may have emptied the zone, and cutting off an empty zone is inconclusive.
  admin("-n", "demo", "rollout", "restart", "deployment/web");
  admin("-n", "demo", "rollout", "status", "deployment/web", "--timeout=180s");
  using registry = startDependency(workers[0] ?? "", 443);
  using _volume = offerVolume({ kubeconfig: KUBECONFIG, workers });
  // The guide starts without the lab's target and roles.
  const reader = createReader(lab.cli);
  reader.useCluster(KUBECONFIG, "admin");
  await reader.shell(
    "rm firedrill.config.yaml; firedrill rbac --nodes-by pod --service-account firedrill/runner all.yaml | kubectl delete -f -",
  );
  // This cluster has no policy engine, and only a disposable one may go without.
  const values = {
    ZONE: "zone-1",
    REGISTRY_HOST: registry.address,
    "NAMESPACE/NAME": '""',
    staging: "disposable",
  };
  await reader.runBlock("docs/guides/managed.md", "firedrill run --plan", { values });
  expect(
    readFileSync(join(lab.cli.reports, "ledger.jsonl"), "utf8").match(/"outcome":"passed"/g),
  ).toHaveLength(7);
  await lab.whole();
});
