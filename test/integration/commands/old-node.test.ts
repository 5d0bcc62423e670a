import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

/** Builds a checkout whose bundler lacks its binary, under an npm that runs on this Node. */
function buildUnder(node: string) {
  const dir = mkdtempSync(join(tmpdir(), "fd-old-node-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const file of ["package.json", "scripts/prepare.js", "scripts/bundled.js"])
    cpSync(join(import.meta.dirname, "../../..", file), join(dir, file));
  const packages = {
    rolldown: 'throw new Error("Cannot find native binding")',
    tinyglobby: "exports.glob = async () => []",
  };
  for (const [name, code] of Object.entries(packages)) {
    mkdirSync(join(dir, "node_modules", name), { recursive: true });
    writeFileSync(join(dir, "node_modules", name, "index.js"), code);
  }
  const env = { npm_config_user_agent: `npm/9.2.0 node/v${node} linux x64` };
  return spawnSync(process.execPath, [join(dir, "scripts/prepare.js")], { env, encoding: "utf8" });
}

test.each(["18.19.1", "20.18.3", "21.7.3", "22.11.0"])(
  "npm ci under Node %s names the Node that is needed",
  (node) => {
    const { status, stderr } = buildUnder(node);
    expect(stderr).toMatch(
      new RegExp(`^firedrill: Node .* is needed, and this is v${node}\n  next: .*\n$`),
    );
    expect(status).toBe(1);
  },
);

test.each(["20.19.0", "22.12.0", "24.0.0"])(
  "under Node %s, the bundler's own error stands",
  (node) => {
    expect(buildUnder(node).stderr).toContain("Cannot find native binding");
  },
);
