// The cosign command of docs/verify.md. test/integration/evidence/evidence-docs.test.ts runs the others.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readFences } from "../support/documented-commands.ts";
import { needsPrograms } from "../support/needs.ts";
import { signedRun } from "../support/signed-run.ts";

test("cosign verifies a record offline, until it is changed", needsPrograms("cosign"), () => {
  using run = signedRun();
  const blocks = readFences("docs/verify.md", /^sh$/);
  const command = blocks.find((text) => text.startsWith("cosign")) ?? "false";
  // The dead proxy keeps it from asking Sigstore's servers.
  const env = { ...process.env, KEY: join(run.root, "run.pub"), HTTPS_PROXY: "http://127.0.0.1:1" };
  const verify = () => spawnSync("bash", ["-ec", command], { cwd: run.dir, env }).status;
  expect(verify()).toBe(0);
  run.write("run.json", "{}");
  expect(verify()).toBe(1);
});
