// Every playbook that is shipped for a Kubernetes control plane, run on the real programs as its reader would: on one target that stays.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { needs } from "../support/needs.ts";
import { type KubeLab, type Seen, startKubeLab, whyNoKubernetes } from "./support/kube-lab.ts";
import { expectPassed, KUBE_PLAYBOOKS, runShipped } from "./support/playbooks.ts";
import { shareLab } from "./support/share-lab.ts";

const missing = await whyNoKubernetes();

describe("playbooks of Kubernetes", needs(missing), () => {
  let lab: KubeLab;
  let before: Seen;
  // api-nospace fills it: as small as that playbook asks for.
  shareLab(
    () => startKubeLab(["--quota", "32MiB"]),
    async (started) => {
      lab = started;
      before = await lab.see();
    },
  );

  test.each(KUBE_PLAYBOOKS)("%s passes, its effects proved, everything put back", { timeout: 300_000 }, async (name) => {
    const ended = await runShipped(lab.cli, name, "--target", "local:lab");
    expectPassed(lab.cli, ended);
    // What recovery times depend on is printed beside them.
    expect(readFileSync(join(lab.cli.newestRun(), "report.html"), "utf8")).toContain("node monitor grace period");
    // The sample pods tolerate less than the API server's default of 300 s: what counts is what they say.
    if (name === "node-offline.yaml")
      expect(lab.cli.record().steps[0]?.effect?.because).toMatch(/its pods tolerate unreachable: (30 s|for ever) \(/);
    // Controllers are done with what the drill set off before the next one begins.
    expect(await lab.differsButForIds(before, 100_000)).toEqual([]);
  });
});
