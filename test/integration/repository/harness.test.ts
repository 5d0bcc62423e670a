// Tests what the other tests rely on: their suites, their totals and their wide limits.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { expect, onTestFinished, test } from "vitest";
import { loadRegistry } from "../../../src/app/registry.ts";
import { parsePlaybook } from "../../../src/playbook/parse.ts";
import { SUITES } from "../../../vitest.config.ts";
import { widenLimits } from "../../support/wide-limits.ts";

const root = join(import.meta.dirname, "../../..");
const read = (file: string): string => readFileSync(join(root, file), "utf8");

test("every test file is in exactly one suite that .ci/run or .ci/full runs", () => {
  const scripts = read(".ci/run") + read(".ci/full") + /"test": .*/.exec(read("package.json"))?.[0];
  const called = new Set(scripts.match(/(?<=--project )[\w-]+/g));
  const files = SUITES.filter(({ name }) => typeof name === "string" && called.has(name)).flatMap(
    ({ include = [], exclude = [] }) => globSync(include, { cwd: root, ignore: exclude }),
  );
  expect(files.toSorted()).toEqual(globSync("{src,test}/**/*.test.ts", { cwd: root }).toSorted());
});

test("limits are widened, but no fault, count or longer limit changes", () => {
  const playbook = (rto: string, every: string): string => `spec:
  parameters: { limit: { default: ${rto} } }
  objectives: [{ rto: "\${{ parameters.limit }}" }, { rto: 1h }, { rpo: 0 writes }]
  probes: { writes: { every: ${every} } }
  method: [{ with: { latency: 50ms }, hold: 1s }]`;
  expect(widenLimits(playbook("5s", "20ms"))).toBe(playbook("5m", "250ms"));
});

test("no shipped playbook becomes invalid under wide limits", async () => {
  const registry = await loadRegistry();
  for (const file of globSync("playbooks/**/*.yaml", { cwd: root })) {
    const parse = (text: string) => parsePlaybook(text, file, registry, { set: {} });
    const wide = parse(widenLimits(read(file)));
    expect.soft("playbook" in wide, JSON.stringify(wide)).toBe("playbook" in parse(read(file)));
  }
});

test.each([
  ["", "2 passed, 1 failed, 1 skipped"],
  ["1", "2 passed, 2 failed, 0 skipped"],
])("a broken lab is replaced, and with strict=%j a missing program gives %s", (strict, totals) => {
  const cwd = mkdtempSync(join(tmpdir(), "fd-harness-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const files = {
    "vitest.config.mjs": `import { totalsReporter } from "${root}/test/support/totals-reporter.ts";
      export default { test: { globals: true, reporters: [totalsReporter] } };`,
    "needs.test.ts": `import { needsPrograms } from "${root}/test/support/needs.ts";
      test("needs a program", needsPrograms("no-such-program"), () => {});`,
    "lab.test.ts": `import { shareLab } from "${root}/test/e2e/support/share-lab.ts";
      const events = [];
      const start = async () => ({ [Symbol.asyncDispose]: async () => void events.push("down") });
      shareLab(start, async () => void events.push("up"));
      test("breaks the lab", () => expect.unreachable());
      test.each([1, 2])("has a new one", () => expect(events).toEqual(["up", "down", "up"]));`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const env = { ...process.env, FIREDRILL_TEST_STRICT: strict, FIREDRILL_TEST_TOTALS: "totals" };
  const vitest = join(root, "node_modules/vitest/vitest.mjs");
  const { status } = spawnSync(process.execPath, [vitest, "run"], { cwd, env });
  expect([status, readFileSync(join(cwd, "totals"), "utf8")]).toEqual([1, `${totals}\n`]);
});
