// Runs every shipped Kubernetes playbook on real binaries, as a user would, on one persistent
// target.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { needs } from "../support/needs.ts";
import {
  type KubeLab,
  type KubeLabState,
  startKubeLab,
  whyNoKubernetes,
} from "./support/kube-lab.ts";
import { expectPassed, KUBE_PLAYBOOKS, runShipped } from "./support/playbooks.ts";
import { shareLab } from "./support/share-lab.ts";

const missing = await whyNoKubernetes();

describe("Kubernetes playbooks", needs(missing), () => {
  let lab: KubeLab;
  let before: KubeLabState;
  shareLab(
    () => startKubeLab(),
    async (started) => {
      lab = started;
      before = await lab.see();
    },
  );

  test.each(KUBE_PLAYBOOKS)(
    "%s passes, proves its effects and restores everything",
    async (name) => {
      const ended = await runShipped(lab.cli, name, "--target", "local:lab");
      expectPassed(lab.cli, ended);
      // The report prints the settings that recovery times depend on.
      expect(readFileSync(join(lab.cli.newestRun(), "report.html"), "utf8")).toContain(
        "node monitor grace period",
      );
      // The sample pods' own tolerations apply, which are shorter than the API server's default of
      // 300 s.
      if (name === "workloads/node-loss.yaml")
        expect(lab.cli.record().steps[0]?.effect?.because).toMatch(
          /the node's pods tolerate the unreachable taint: (30 s|for ever) \(/,
        );
      // Let the controllers settle before the next drill begins.
      expect(await lab.differsButForIds(before, 100_000)).toEqual([]);
    },
  );
});
