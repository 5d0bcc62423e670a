// Follows the guide for a cluster that is reached by SSH.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { tempCli } from "../e2e/support/cli.ts";
import { doesNotApply } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { clusters, whyNoMachines } from "./support/lab.ts";

test(
  "the guide's commands add a cluster and crash its etcd leader",
  doesNotApply(whyNoMachines),
  async () => {
    for (const { kubeconfig, sshConfig, hosts, planes } of clusters) {
      await using cli = tempCli();
      const reader = createReader(cli);
      reader.useCluster(kubeconfig, "staging");
      reader.useSshConfig(sshConfig);
      await reader.runBlock("docs/guides/real-clusters.md", "target add staging");
      for (const host of hosts)
        expect(readFileSync(join(cli.dir, "firedrill.config.yaml"), "utf8")).toContain(host);
      expect(await reader.runBlock("docs/guides/real-clusters.md", "target inspect")).toContain(
        planes[0],
      );
      await reader.runBlock("docs/guides/real-clusters.md", "plan --target cluster:staging");
      await reader.runLine("docs/guides/real-clusters.md", "run --target cluster:staging");
      const objectives = ["writes-back", "nothing-lost", "redundancy-back", "others-back"].map(
        (id) => ({ spec: { id }, verdict: "met" }),
      );
      expect(cli.record()).toMatchObject({ objectives, residue: [] });
      expect(cli.record().steps[0]).toMatchObject({
        drill: "etcd-member-crash",
        effect: { proved: true },
      });

      const sudoers = await reader.runBlock("docs/guides/rbac.md", "--sudoers");
      expect(sudoers).toMatch(/^ops .*NOPASSWD: \/bin\/sh/m);
      await reader.shell(
        `ssh ${hosts[0]} /usr/sbin/visudo -cf - < ${cli.file("sudoers", sudoers)}`,
      );
    }
  },
);
