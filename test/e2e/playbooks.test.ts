// Runs every shipped playbook on a real cluster, as a user would.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageDir, root, tempCli } from "./support/cli.ts";
import { ETCD_PLAYBOOKS, expectPassed, runShipped } from "./support/playbooks.ts";

test.each(ETCD_PLAYBOOKS)("%s passes, proves its effects and restores everything", async (name) => {
  await using cli = tempCli();
  expectPassed(cli, await runShipped(cli, name));
});

test("manual.yaml asks a person at a terminal, and fails to start without one", async () => {
  await using cli = tempCli();
  const without = await cli.run(["run", join("playbooks", "custom/manual.yaml")]);
  expect(without.code, without.stdout + without.stderr).toBe(5);
  expect(without.stdout + without.stderr).not.toContain("undo recorded");
  expect(without.stdout + without.stderr).toContain("needs a person at a terminal");
  const command = [
    process.execPath,
    join(root, "bin", "firedrill.js"),
    "run",
    "-q",
    join(packageDir, "playbooks", "custom/manual.yaml"),
  ].join(" ");
  // script(1) provides a terminal. The answer is sent once, whatever the prompt.
  const asked = spawnSync("script", ["-qec", command, "/dev/null"], {
    encoding: "utf8",
    env: cli.env,
    cwd: root,
    input: "yes, in the wiki\n".repeat(20),
    timeout: 120_000,
  });
  expect(asked.status, asked.stdout).toBe(0);
  expect(cli.record().steps.find(({ drill }) => drill === "manual")?.effect?.proved).toBe(true);
});
