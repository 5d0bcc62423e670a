import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { captureIo } from "../../../test/support/run-cli.ts";
import { plainInvocation } from "../../core/records/invocation.ts";
import { loadRegistry } from "../registry.ts";
import { parseAll, readNamedPlaybooks } from "./load-playbooks.ts";

const UPGRADE = { isNamed: false, deploy: { upgradeFrom: [] } };

async function load(spec: string, set = {}, run?: object) {
  const dir = mkdtempSync(join(tmpdir(), "fd-suite-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const head = "apiVersion: firedrill.dev/v2\nkind: Suite\nmetadata: { name: s, title: S }\n";
  writeFileSync(join(dir, "suite.yaml"), `${head}spec: { ${spec} }\n`);
  const { io } = captureIo(dir);
  const read = await readNamedPlaybooks(io, ["suite.yaml"], set, undefined, run as never);
  const checked = await parseAll(io, read, await loadRegistry(), set);
  return {
    playbooks: checked.flatMap((each) => ("playbook" in each ? each.playbook : [])),
    problems: [
      ...read.problems,
      ...checked.flatMap((each) => ("problems" in each ? each.problems : [])),
    ],
  };
}

test("a suite's settings reach its playbooks, an included suite's and the upgrade", async () => {
  const { playbooks, problems } = await load(
    `set: { paths: web=/cart, failedRequests: 3, rollback: true }, workloads: { db: { downFor: 1m } },
     playbooks: [suites/application]`,
    {},
    UPGRADE,
  );
  expect(problems).toEqual([]);
  expect(playbooks.map(({ name }) => name).slice(0, 3)).toEqual([
    "upgrade",
    "rollback",
    "rolling-restart",
  ]);
  for (const { parameters, workloads } of playbooks) {
    expect(parameters["paths"]?.value).toBe("web=/cart");
    expect(workloads?.["db"]?.limits.downForMs).toBe(60_000);
  }
});

test("--set overrides a playbook's set, which overrides the suite's", async () => {
  const { playbooks } = await load(
    `set: { paths: a=/suite, workloads: suite, bystanders: suite },
     playbooks: [{ playbook: application/pod-crash, set: { paths: a=/own, workloads: own } }]`,
    { paths: "a=/flag" },
  );
  expect(playbooks[0]?.parameters).toMatchObject({
    paths: { value: "a=/flag" },
    workloads: { value: "own" },
    bystanders: { value: "suite" },
  });
});

test.each([
  ["set: { pahts: x }", 'no parameter "pahts"'],
  ["set: { rto: soon }", '"rto" cannot be "soon"'],
  ["workloads: { all: { downFor: 1m } }", "name one workload"],
  ["workloads: { db: { downFor: 1m, failedRequests: 3 } }", "not both"],
  ["workloads: { web: { dependsOn: [db] } }", "must be another entry"],
  ["workloads: { web: { dependsOn: [web] } }", "would depend on itself"],
  ["workloads: { db: { accept: [{ reason: x }] } }", "exactly one of"],
  ["workloads: { db: { accept: [{ downFor: 1m, reason: WHY }] } }", "your own reason"],
  [
    "workloads: { db: { accept: [{ downFor: 1m, reason: x, drills: [crash] }] } }",
    'no drill "crash"',
  ],
])("%s is refused at its place", async (spec, message) => {
  const { problems } = await load(`${spec}, playbooks: [application/pod-crash]`);
  expect(problems).toMatchObject([
    { file: "suite.yaml", line: 4, message: expect.stringContaining(message) },
  ]);
});

test("settings for workloads need a playbook that judges them", async () => {
  const { problems } = await load("workloads: { db: { rpo: 0s } }, playbooks: [etcd/leader-crash]");
  expect(problems).toMatchObject([{ message: "none of the playbooks judges workloads" }]);
});

test("a suite keeps the upgrade's settings without an old release, and may ask for the stores' crash", async () => {
  const { playbooks, problems } = await load(
    "set: { runCronJobs: true, rollback: true, killStores: true }, playbooks: [application/pod-crash]",
  );
  expect(problems).toEqual([]);
  expect(playbooks.map(({ name }) => name)).toEqual(["pod-crash", "store-crash"]);
});

test("a repeat names the suite, and doesn't give one playbook's values to all", async () => {
  const { playbooks } = await load(
    "workloads: { db: { rpo: 0s } }, playbooks: [{ playbook: application/pod-crash, set: { rto: 1m } }]",
    { paths: "web=/cart" },
    UPGRADE,
  );
  const repeat = { command: "run", flags: [], suite: "suite.yaml", set: { paths: "web=/cart" } };
  expect(playbooks.map(plainInvocation)).toEqual([repeat, repeat]);
});

test("workloads can't excuse each other", async () => {
  const { problems } = await load(
    "workloads: { a: { dependsOn: [b] }, b: { dependsOn: [c] }, c: { dependsOn: [a] } }, playbooks: [application/pod-crash]",
  );
  expect(problems.filter(({ message }) => message.includes("depend on itself"))).toHaveLength(3);
});
