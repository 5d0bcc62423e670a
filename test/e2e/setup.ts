// Builds dist once: end-to-end tests run what users run.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const once = globalThis as { firedrillIsBuilt?: boolean };

export default function setup(): void {
  // Several test projects need the build, and all their setups run in this process. scripts/test.ts starts several processes and builds beforehand.
  if (once.firedrillIsBuilt === true || process.env["FIREDRILL_TEST_BUILT"] === "1") return;
  const built = spawnSync(process.execPath, [fileURLToPath(new URL("../../scripts/prepare.js", import.meta.url))], { encoding: "utf8" });
  if (built.status !== 0) throw new Error(`the build failed:\n${built.stdout}${built.stderr}`);
  once.firedrillIsBuilt = true;
}
