import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

/** Runs a script of the checkout on a Node that claims to be this version. */
function runUnder(node: string, script: string) {
  const claim = `Object.defineProperty(process.versions, "node", { value: "${node}" })`;
  const file = join(import.meta.dirname, "../../..", script);
  return spawnSync(process.execPath, ["--import", `data:text/javascript,${claim}`, file], {
    encoding: "utf8",
  });
}

test.each([
  ["scripts/prepare.js", "18.19.1", 1],
  ["scripts/prepare.js", "25.9.0", 1],
  ["bin/firedrill.js", "24.21.0", 2],
])("%s under Node %s names the Node that is needed", (script, node, exitCode) => {
  const { status, stderr } = runUnder(node, script);
  expect(stderr).toMatch(/^firedrill: Node 26 or newer is needed, and this is .*\n {2}next: .*\n$/);
  expect(status).toBe(exitCode);
});
