// Sets up a fleet with the commands and values of its guide.
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse, stringify } from "yaml";
import { root } from "../e2e/support/cli.ts";
import { readFences } from "../support/documented-commands.ts";
import { needs } from "../support/needs.ts";
import { NO_METADATA } from "../support/no-metadata.ts";
import { createReader } from "../support/reader.ts";
import {
  DOCKER_LOGIN,
  deployDemoWorkloads,
  fleetLab,
  IMAGE,
  KEYS,
  kindKubeconfig,
  kubectlOn,
  program,
  whyNoFleet,
} from "./support/fleet.ts";

/** The guide's values.yaml, with this test's registry, bucket and application. */
function chartValues(repository: string, url: string): string {
  const [text = ""] = readFences("docs/guides/fleet.md", /yaml/);
  const written = parse(
    text.replace("REGISTRY/firedrill", repository).replace("front", "demo"),
  ) as { reports: object };
  return stringify({
    ...written,
    reports: { ...written.reports, url, endpoint: "http://s3:9000" },
    suspend: true,
    env: Object.entries(NO_METADATA).map(([name, value]) => ({ name, value })),
    resources: { requests: { cpu: "50m" } },
  });
}

test(
  "the guide's first round passes, and helm test fails once a playbook's roles are missing",
  needs(whyNoFleet),
  async () => {
    await deployDemoWorkloads();
    await using lab = await fleetLab();
    onTestFinished(
      async () =>
        void (await kubectlOn("fleet", ["delete", "namespace", "drills", "--ignore-not-found"])),
    );
    const { dir, file } = lab.cli;
    const [registry = ""] = IMAGE.split("/");
    const reader = createReader(lab.cli, { REGISTRY: registry });
    symlinkSync(join(root, "charts"), join(dir, "charts"));
    await reader.shell(
      `docker tag ${IMAGE} "$REGISTRY/firedrill:$(sed -n 's/^appVersion: //p' charts/firedrill/Chart.yaml)"`,
    );
    await reader.runLine("docs/guides/fleet.md", "docker push");

    // Both this machine and the fleet's pods reach the node's own address.
    const node = "fleet-a-control-plane";
    const address = await program("docker", [
      "inspect",
      "-f",
      "{{.NetworkSettings.Networks.kind.IPAddress}}",
      node,
    ]);
    reader.useCluster(
      file("admin", (await kindKubeconfig("fleet-a")).replace(node, address)),
      "shop",
    );
    await reader.shell(`mkdir -p ~/.docker; mv ${file("config.json", DOCKER_LOGIN)} ~/.docker`);
    await reader.runBlock("docs/guides/fleet.md", "firedrill rbac", { values: { front: "demo" } });

    reader.useCluster(join(dir, "management"), "management");
    file(
      "bucket.env",
      Object.entries(KEYS)
        .map((pair) => `${pair.join("=")}\n`)
        .join(""),
    );
    await reader.runBlock("docs/guides/fleet.md", "kubectl create namespace");
    file("values.yaml", chartValues(`${registry}/firedrill`, lab.url));
    const output = await reader.runBlock("docs/guides/fleet.md", "helm install");
    expect(output).toContain("✓ 1 of 1 cluster");
    const passed = (await lab.attempts("shop"))
      .filter(({ outcome }) => outcome === "passed")
      .map(({ playbook }) => playbook);
    expect(passed.toSorted(), output).toEqual(["coredns-outage", "pod-kill"]);
    expect(await reader.runBlock("docs/guides/overdue-drills.md", "helm template")).toContain(
      "alert: FiredrillDrillOverdue",
    );

    await reader.shell(
      "firedrill rbac workloads/pod-loss --service-account firedrill/runner | kubectl --kubeconfig admin apply -f -",
    );
    const refused = await reader.runLine("docs/guides/fleet.md", "helm test", { code: 1 });
    expect(refused).toMatch(/✗ shop \(staging\): workloads\/dns-outage: .*deployments/);
  },
);
