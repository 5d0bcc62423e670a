// Installs the last commit as the README and the install page say. Packages come from the cache
// that this checkout's `npm ci` filled.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect, test } from "vitest";
import { needs } from "../support/needs.ts";
import { createReader } from "../support/reader.ts";
import { widenPlaybooks } from "../support/wide-limits.ts";
import { type Cli, root, tempCli } from "./support/cli.ts";

const whyNot = existsSync(join(root, ".git")) ? null : "this is not a git checkout";
const npmSetting = (name: string): string =>
  execFileSync("npm", ["config", "get", name], { encoding: "utf8" }).trim();

function createInstaller(cli: Cli) {
  const folders = (process.env["PATH"] ?? "")
    .split(delimiter)
    .filter((folder) => !folder.includes("node_modules"));
  return createReader(cli, {
    PATH: folders.join(delimiter),
    npm_config_cache: npmSetting("cache"),
    npm_config_userconfig: npmSetting("userconfig"),
    npm_config_prefer_offline: "true",
    npm_config_audit: "false",
  });
}

test("a clone runs the demo, and installs from its tarball and its git URL", {
  ...needs(whyNot),
  timeout: 1_200_000,
}, async () => {
  await using cli = tempCli();
  const reader = createInstaller(cli);
  const origin = join(cli.dir, "origin");
  await reader.shell(`git clone --quiet "${root}" origin`);
  widenPlaybooks(origin);
  await reader.shell(
    "git -C origin -c user.name=test -c user.email=test@example.com commit -qam wide",
  );
  await reader.runBlock("README.md", "git clone", { values: { "<this repository>": origin } });
  expect(cli.record().outcome).toBe("passed");

  const cwd = join(cli.dir, "firedrill");
  const into = (prefix: string) => ({ npm_config_prefix: join(cli.dir, prefix) });
  await reader.runLine("docs/start/install.md", "npm pack", { cwd, env: into("packed") });
  const values = { "https://HOST/OWNER/firedrill.git": `file://${cwd}` };
  await reader.runLine("docs/start/install.md", "git+https", { values, env: into("cloned") });
  await reader.shell("rm -rf firedrill");
  for (const prefix of ["packed", "cloned"])
    expect(await reader.shell(`${prefix}/bin/firedrill list`)).toContain("workloads/pod-loss");
});
