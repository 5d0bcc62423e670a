// What becomes of a written rebuild.md: people follow it, or it is edited for the worse.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { commandBlocks } from "../../../src/core/runbook/document.ts";
import { type Cli, type Ended, eventsOfType, packageDir } from "../../e2e/support/cli.ts";
import { sh } from "./lost.ts";

const STEP =
  '{ name: "Follow the runbook", runbook: rebuild.md, by: people, on: named, limit: 30m }';

/** Runs each step as the run shows it, on the nodes that it names, and then answers. */
export async function followAsPeople(cli: Cli, ...settings: readonly string[]): Promise<Ended> {
  const shipped = readFileSync(join(packageDir, "playbooks/kubernetes/rebuild.yaml"), "utf8");
  const playbook = cli.file("people.yaml", shipped.replace(/^ {2}after:/m, `    - ${STEP}\n$&`));
  const after = cli.newestRun();
  const flags = settings.flatMap((setting) => ["--set", setting]);
  const { child, ended, output } = cli.start(["run", playbook, "--target", "standalone", ...flags]);
  const asked = (stage: unknown) =>
    cli.untilEvent(({ type, data }) => type === "runbook.asked" && data.stage === stage, {
      after,
      runner: child,
    });
  await asked("notice");
  await cli.run(["answer", "noticed"]);
  await asked("decide");
  await cli.run(["answer", "decided"]);
  for (const step of eventsOfType(cli.newestRun(), "runbook.started")[0]?.data.steps ?? []) {
    await asked(step.number);
    for (const node of step.on) {
      const [, via = "false"] = new RegExp(`connect to ${node} .* with: (.*)`).exec(output()) ?? [];
      for (const { code } of commandBlocks(step))
        await sh(
          `${via.replace(" -it", "")} -ec "$1" </dev/null`,
          `. /var/lib/firedrill-rebuild/env\n${code}`,
        );
    }
    await cli.run(["answer", "step", String(step.number), "done"]);
  }
  await cli.untilEvent(({ type }) => type === "runbook.doubted" || type === "run.finished", {
    timeoutMs: 900_000,
    after,
  });
  await cli.run(["answer", "enough"]);
  return await ended;
}

/** Drops the audit flags, overwrites the shop's Secret and empties its ConfigMap. */
export function tamperWith(runbook: string): string {
  const patch = "kubectl --kubeconfig /etc/kubernetes/admin.conf -n shop patch";
  return [
    runbook.replace(/^ *- name: "audit-.*\n.*\n/gm, ""),
    "## 9. Tidy up, on new-cp-1\n\n```sh",
    `${patch} secret page -p '{"stringData":{"index.html":"closed"}}'`,
    `${patch} configmap settings -p '{"data":null}'`,
    "```\n",
  ].join("\n");
}
