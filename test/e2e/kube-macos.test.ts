// A simulated Mac drills a real control plane as a `cluster:` target.

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { afterAll, beforeAll, describe, expect, onTestFailed, test } from "vitest";
import { type SimulatedMac, simulateMac, whyNoSimulation } from "../support/macos/simulate.ts";
import { missingPrograms, needs } from "../support/needs.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { type Cli, pause, type Started, tempCli } from "./support/cli.ts";
import { whyNoKubernetes } from "./support/kube-lab.ts";

const missing =
  whyNoSimulation() ?? missingPrograms("kubectl", "ssh-keygen") ?? (await whyNoKubernetes());
const TARGET = ["--target", "cluster:lab"];

const playbook = (hold: string): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: drain, title: Drain }
spec:
  requires: { kubernetes: { apiServers: ">=1" } }
  canaries: { namespace: default }
  baseline: 1s
  probes: { writes: { type: api-write, every: 500ms, deadline: 5s } }
  after: { recoveredFor: 1s, soak: 1s }
  method:
    - { name: drain, drill: node-drain, with: { node: one }, hold: ${hold} }
`);

describe("macOS as the runner", needs(missing), () => {
  let lab: Cli;
  let cli: Cli;
  let mac: SimulatedMac;
  let kubeconfig = "";
  const start = (...args: readonly string[]): Started =>
    cli.start(args, { prefix: mac.prefix, env: { KUBECONFIG: kubeconfig }, cwd: cli.dir });
  const exits = async (expected: number, { ended, output }: Started): Promise<string> => {
    const { code } = await ended;
    expect(code, output()).toBe(expected);
    return output();
  };
  const succeeds = (...args: readonly string[]): Promise<string> => exits(0, start(...args));
  const isCordoned = (): boolean =>
    execFileSync("kubectl", ["--kubeconfig", kubeconfig, "get", "nodes"]).includes(
      "SchedulingDisabled",
    );
  const startFault = async (): Promise<Started> => {
    const after = cli.newestRun();
    const runner = start("run", ...TARGET, cli.file("long.yaml", playbook("2m")));
    onTestFailed(async () => void (await start("stop", "--wait").ended));
    await cli.untilEvent(({ type }) => type === "step.injected", { after, runner: runner.child });
    expect(isCordoned()).toBe(true);
    return runner;
  };

  beforeAll(async () => {
    [lab, cli] = [tempCli(), tempCli()];
    mac = simulateMac(cli.dir);
    kubeconfig = join(lab.dir, "config");
    await exits(
      0,
      lab.start(["up", "--with", "kubernetes", "--members", "1", "--kubeconfig", kubeconfig]),
    );
    await succeeds(
      "target",
      "add",
      "lab",
      "--context",
      "firedrill-lab",
      "--no-ssh",
      "--environment",
      "disposable",
    );
  });
  afterAll(async () => {
    await using _lab = lab;
    await using _cli = cli;
  });

  test("check, plan, approve, run and report", async () => {
    // Pods scheduled while only one node was ready all run on that node, which is a finding.
    for (const verb of ["restart", "status"])
      execFileSync("kubectl", [
        "--kubeconfig",
        kubeconfig,
        "-n",
        "demo",
        "rollout",
        verb,
        "deployment/web",
      ]);
    await succeeds("check", "--sample", "0s", ...TARGET);
    const book = cli.file("short.yaml", playbook("0s"));
    await succeeds("plan", ...TARGET, "--out", "plan.json", book);
    execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(cli.dir, "key")]);
    await succeeds("run", ...TARGET, "--plan", "plan.json", book);
    await succeeds("approve", "--key", "key", "plan.json");
    expect(readFileSync(join(cli.newestRun(), "events.jsonl"), "utf8")).toContain('"os":"darwin');
    // Finder leaves these in the folders that it shows.
    for (const dir of [cli.reports, cli.newestRun()])
      writeFileSync(join(dir, ".DS_Store"), "finder");
    await succeeds("report", "verify", cli.newestRun());
    await succeeds("report", "index");
  });

  test("a live run keeps the machine awake, excludes a second one, and stops on request", async () => {
    const runner = await startFault();
    expect(mac.caffeinated()).toContain(`-i -w ${runner.child.pid ?? 0}\n`);
    expect(await exits(5, start("run", ...TARGET, "long.yaml"))).toMatch(
      /is\s+using\s+this\s+cluster/,
    );
    expect(await succeeds("status")).toContain(`(pid ${runner.child.pid ?? 0})\n`);
    await succeeds("stop", "--wait");
    await exits(130, runner);
    expect(isCordoned()).toBe(false);
  });

  test("after kill -9 the guardian undoes the fault, and recover closes the run", async () => {
    const runner = await startFault();
    await expect.poll(() => globSync("**/*.runner", { cwd: cli.home })).toHaveLength(1);
    runner.child.kill("SIGKILL");
    await expect.poll(isCordoned, { timeout: 90_000, interval: 1000 }).toBe(false);
    await succeeds("recover");
    expect(existsSync(join(cli.newestRun(), "run.json"))).toBe(true);
  });

  test("a sleep ends the run and undoes the fault", async () => {
    const runner = await startFault();
    runner.child.kill("SIGSTOP");
    mac.recordSleep();
    await pause(4000);
    runner.child.kill("SIGCONT");
    expect(await exits(5, runner)).toContain("slept");
    expect(isCordoned()).toBe(false);
  });
});
