// A fleet's pod runs its playbooks on an in-memory cluster. test/fleet has the same on real ones.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type MemoryTarget, memoryTarget } from "../../../../test/support/memory-target.ts";
import { captureIo, invokeCli } from "../../../../test/support/run-cli.ts";
import { withoutDefaults } from "../../../../test/support/without-defaults.ts";
import type { AutoUndo } from "../../../core/plan.ts";
import type { Target } from "../../../core/target/target.ts";
import { readLedger } from "../../../evidence/ledger/read.ts";
import { ENGLISH } from "../../../text/say.ts";
import { listExercises } from "../../exercises/journal/exercise-journal.ts";
import { openPod } from "../app/pod.ts";
import { runPlaybooks } from "../app/run-playbooks.ts";
import { fleetPrinter } from "../cli/print.ts";
import type { FleetCluster } from "../clusters.ts";
import { PLAN_FILE } from "../credentials.ts";

let cwd: string;
let memory: MemoryTarget;
let autoUndo: AutoUndo;
let environment: Target["environment"];
/** The answers of the next health checks; healthy once they are used up. */
let health: boolean[];
vi.mock("../../../app/target/open-target.ts", async (original) => ({
  ...(await original<object>()),
  openTarget: async () => ({
    ...memory,
    type: "cluster",
    name: "shop",
    throwAway: false,
    environment,
    autoUndo: async () => autoUndo,
  }),
}));
vi.mock("../../../runner/health.ts", () => ({
  waitUntilHealthy: async () => ({
    healthy: health.shift() ?? true,
    because: "as the test says",
    down: [],
    tookMs: 0,
  }),
}));
vi.mock("../../../probes/client.ts", () => {
  const start = async () => ({
    rows: [],
    sentinelPrefix: null,
    sampleAtFullRate: () => undefined,
    stop: async () => undefined,
  });
  return { preloadProbes: () => ({ start, [Symbol.dispose]: () => undefined }) };
});
vi.setConfig({ testTimeout: 120_000 });

function write(name: string, kind: string, spec: string): void {
  const text = `apiVersion: firedrill.dev/${kind === "Playbook" ? "v2" : "v1"}\nkind: ${kind}\nmetadata: { name: ${name}, title: ${name} }\nspec:${spec}`;
  writeFileSync(join(cwd, `${name}.yaml`), kind === "Playbook" ? withoutDefaults(text) : text);
}

beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "fd-fleet-"));
  mkdirSync(join(cwd, "credentials"));
  [memory, environment, health] = [memoryTarget(), "staging", []];
  autoUndo = { nodes: ["m1"], guardian: [] };
  const spec = `
  environments: [staging, production]
  probes: {}
  sentinel: false
  baseline: 1ms
  after: { recoveredFor: 1ms, soak: 1ms }
  method: [{ name: Crash, drill: etcd-member-crash, with: { member: leader }, hold: 0s }]`;
  for (const name of ["one", "two"]) write(name, "Playbook", spec);
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

function drill(run = ["one.yaml", "two.yaml"]): Promise<void> {
  const spec = {
    name: "weekly",
    namespace: "drills",
    image: "firedrill",
    reports: "s3://drills",
    clusters: { sources: [{ type: "kubeconfig" }] },
    playbooks: { run },
    approvals: { allowedSigners: "signers" },
    deadlines: { clusterMinutes: 1, roundMinutes: 1 },
    overdueAfter: { drill: "8d", backup: "35d" },
  };
  const settings = { apiVersion: "firedrill.dev/v1", kind: "Fleet", spec };
  writeFileSync(join(cwd, "fleet.yaml"), JSON.stringify(settings, null, 1));
  const opened = openPod(captureIo(cwd).io, "fleet.yaml");
  const pod = {
    ...opened,
    io: { ...opened.io, cwd },
    language: ENGLISH,
    print: fleetPrinter(ENGLISH),
  };
  return runPlaybooks(
    pod,
    { name: "shop", environment } as FleetCluster,
    new Map(["one", "two"].map((name) => [name, []])),
  );
}

const outcomes = (): readonly string[] =>
  readLedger(join(cwd, "reports")).entries.flatMap(({ event, playbook, outcome }) =>
    event === "closed" ? `${playbook} ${outcome}` : [],
  );

test("a pod plans and runs each playbook of a staging cluster", async () => {
  await drill();
  expect(outcomes()).toEqual(["one passed", "two passed"]);
});

test("a pod stops when the cluster does not recover from a playbook", async () => {
  health = [true, false];
  await expect(drill()).rejects.toMatchObject({ code: "LEFT_BROKEN" });
  expect(outcomes()).toEqual(["one passed"]);
});

test("a pod does not wait for a cluster that was unhealthy from the start", async () => {
  health = [false, false];
  await drill();
  expect(outcomes()).toEqual(["one passed", "two passed"]);
});

test("a pod plans and runs a suite as one exercise", async () => {
  write(
    "suite",
    "Suite",
    "\n  exercise: { scenario: A rack fails }\n  playbooks: [one.yaml, two.yaml]",
  );
  await drill(["suite.yaml"]);
  expect(listExercises(join(cwd, "reports"))).toHaveLength(1);
  expect(outcomes()).toEqual(expect.arrayContaining(["one passed", "two passed"]));
});

test("a pod runs only the saved plan on a production cluster", async () => {
  environment = "production";
  await expect(drill()).rejects.toMatchObject({ code: "GUARD_REFUSED" });
  await invokeCli(
    cwd,
    "plan",
    "--target",
    "cluster:shop",
    "--out",
    join("credentials", PLAN_FILE),
    "two.yaml",
  );
  await drill();
  expect(outcomes()).toEqual(["two passed"]);
});

test.each(["staging", "disposable"] as const)(
  "on %s, a pod refuses a fault that only its own guardian could undo",
  async (kind) => {
    [environment, autoUndo] = [kind, { nodes: [], guardian: ["process.start"] }];
    await drill(["one.yaml"]);
    expect(outcomes()).toEqual(["one refused"]);
  },
);

test("an approved plan doesn't lift that refusal, which only a fleet has", async () => {
  [environment, autoUndo] = ["production", { nodes: [], guardian: ["process.start"] }];
  const out = ["--out", join("credentials", PLAN_FILE)];
  const planned = await invokeCli(cwd, "plan", "--target", "cluster:shop", ...out, "two.yaml");
  await drill();
  expect([planned.code, outcomes()]).toEqual([0, ["two refused"]]);
});

test("a pod runs no exercise that holds such a fault", async () => {
  autoUndo = { nodes: [], guardian: ["process.start"] };
  write(
    "suite",
    "Suite",
    "\n  exercise: { scenario: A rack fails }\n  playbooks: [one.yaml, two.yaml]",
  );
  await drill(["suite.yaml"]);
  expect(listExercises(join(cwd, "reports"))).toEqual([]);
});
