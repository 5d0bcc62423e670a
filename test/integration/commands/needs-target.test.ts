// A playbook with the team's own commands never gets a target by default.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { loadPlaybooks } from "../../../src/app/playbooks/load-playbooks.ts";
import { loadRegistry } from "../../../src/app/registry.ts";
import { groupByTarget, runMany } from "../../../src/app/run/run-many.ts";
import { checkDefaultTarget } from "../../../src/app/target/target-spec.ts";
import { parseTarget } from "../../../src/app/target/use-target.ts";
import { captureIo, invokeCli } from "../../support/run-cli.ts";

const cwd = mkdtempSync(join(tmpdir(), "fd-target-"));
afterAll(() => rmSync(cwd, { recursive: true }));
writeFileSync(join(cwd, "book.md"), "# Repair\n\n## Start it\n\n```sh\ntouch ran\n```\n");

function write(kind: string, spec: object): string {
  const file = `${kind}.yaml`;
  const head = { apiVersion: "firedrill.dev/v2", kind, metadata: { name: "own", title: "Own" } };
  writeFileSync(join(cwd, file), JSON.stringify({ ...head, spec }, null, 1));
  return file;
}

async function chooseTypes(file: string, target?: string): Promise<readonly unknown[]> {
  const registry = await loadRegistry();
  const { io, ran } = captureIo(cwd);
  const playbooks = await loadPlaybooks(io, [file], registry, {}, false);
  if (playbooks === null) throw new Error(JSON.stringify(ran(2)));
  const groups = groupByTarget({ playbooks, registry, target: parseTarget(target) });
  return groups.map(({ spec }) => spec?.type);
}

const argv = ["touch", "ran"];
const step = (drill: string, params: object): object => ({ name: drill, drill, with: params });
const CRASH = step("etcd-member-crash", { member: "leader" });
const COMMAND = { method: [step("command", { argv })] };
const NEEDS_TARGET = {
  code: "USAGE",
  message: expect.stringContaining("needs a target") as string,
};

test.each<[string, object]>([
  ["a command step", COMMAND],
  ["a change", { method: [step("change", { command: "touch ran" })] }],
  ["a manual step", { method: [step("manual", { prompt: "Stop the primary" })] }],
  ["a runbook", { method: [CRASH, { name: "Repair", runbook: "book.md", limit: "1m" }] }],
  ["a probe", { probes: { own: { type: "command", argv } } }],
  ["a ledger", { probes: { own: { type: "command-ledger", write: argv, list: argv } } }],
  ["a steady state", { steadyState: [{ command: { argv } }] }],
  ["a check", { method: [CRASH, { name: "Check", check: [{ command: { argv } }] }] }],
  ["a last check", { after: { expect: [{ command: { argv } }] } }],
  ["a fetch", { method: [step("backup-rehearsal", { from: "s3://b/k", fetch: "cat $1" })] }],
  ["a restoring program", { method: [step("database-restore", { from: "command:///fill" })] }],
])("%s needs a target from the command line or the playbook", async (_name, more) => {
  const spec = { method: [CRASH], ...more };
  await expect(chooseTypes(write("Playbook", spec))).rejects.toMatchObject(NEEDS_TARGET);
  expect(await chooseTypes(write("Playbook", spec), "local")).toEqual(["local"]);
  expect(await chooseTypes(write("Playbook", { ...spec, target: { type: "kind" } }))).toEqual([
    "kind",
  ]);
});

test("a suite's target counts for its playbooks", async () => {
  const playbooks = [write("Playbook", COMMAND)];
  await expect(chooseTypes(write("Suite", { playbooks }))).rejects.toMatchObject(NEEDS_TARGET);
  expect(await chooseTypes(write("Suite", { playbooks, target: { type: "kind" } }))).toEqual([
    "kind",
  ]);
});

test.each(["run", "plan"])("%s refuses before it runs a command", async (command) => {
  const { code, err } = await invokeCli(cwd, command, write("Playbook", COMMAND));
  expect([code, err, existsSync(join(cwd, "ran"))]).toEqual([
    2,
    expect.stringContaining("--target standalone:NAME"),
    false,
  ]);
});

test.each(["etcd/demo", "custom/command", "custom/manual"])("%s runs as shipped", async (name) => {
  expect(await chooseTypes(name)).toEqual(["local"]);
});

test("a copy of the shipped command, which the team will edit, needs a target", async () => {
  const { out } = await invokeCli(cwd, "init", "--from", "custom/command");
  const [, copy = ""] = /firedrill run (\S+) --target/.exec(out) ?? [];
  await expect(chooseTypes(copy)).rejects.toMatchObject(NEEDS_TARGET);
});

test.each([
  [COMMAND, "needs a target"],
  [{ method: [CRASH], target: { type: "local" } }, "asks for a local target"],
])("a CI job's default target is refused for %j", async (spec, message) => {
  const registry = await loadRegistry();
  const { io } = captureIo(cwd);
  const playbooks = await loadPlaybooks(io, [write("Playbook", spec)], registry, {}, false);
  const job = { ...io, env: { FIREDRILL_TARGET_IS_DEFAULT: "true" } };
  const options = { playbooks, registry } as Parameters<typeof runMany>[1];
  await expect(runMany(job, options)).rejects.toThrow(message);
});

test.each(["weekly", "quarterly", "application"])(
  "suites/%s runs on a CI job's default target",
  async (name) => {
    const registry = await loadRegistry();
    const { io } = captureIo(cwd);
    const playbooks = await loadPlaybooks(io, [`suites/${name}`], registry, {}, false);
    expect(playbooks?.length).toBeGreaterThan(0);
    for (const playbook of playbooks ?? [])
      expect(() => checkDefaultTarget(playbook, registry)).not.toThrow();
  },
);
