// The demo and local etcd drills: on a Mac as they are, and on Linux in a simulation.

import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { simulateMac, whyNoSimulation } from "../support/macos/simulate.ts";
import { needs } from "../support/needs.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { type Cli, type Started, tempCli } from "./support/cli.ts";
import { isHolding, KILLED_HOLD } from "./support/killing.ts";

const isMac = process.platform === "darwin";

const playbook = (name: string, step: string, more = ""): string =>
  withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: ${name}, title: ${name} }
spec:
  baseline: 1s
  probes: { writes: { type: etcd-write, ${WIDE_PROBE} } }
  after: { recoveredFor: 1s, soak: 0s }
${more}  method:
    - { name: fault, ${step} }
`);

describe("local etcd on macOS", needs(isMac ? null : whyNoSimulation()), () => {
  let cli: Cli;
  let prefix: readonly string[] = [];
  let home = "";
  const start = (...args: readonly string[]): Started =>
    cli.start(args, { prefix, env: { FIREDRILL_HOME: home } });
  const exits = async (expected: number, ...args: readonly string[]): Promise<string> => {
    const { ended, output } = start(...args);
    expect((await ended).code, output()).toBe(expected);
    return output().replaceAll(/\s+/g, " ");
  };
  beforeAll(() => {
    cli = tempCli();
    prefix = isMac ? [] : simulateMac(cli.dir).prefix;
    home = join(cli.dir, "Application Support");
  });
  afterAll(async () => {
    await using _cli = cli;
    await start("down", "--all").ended;
  });

  test("the demo passes", async () => {
    await exits(0, "demo");
    expect(cli.record().outcome).toBe("passed");
  });

  test("without etcd it names the brew command", async () => {
    const etcdless = [...prefix, "env", "PATH=/usr/sbin", `XDG_CACHE_HOME=${cli.dir}`];
    expect((await cli.run(["demo"], { prefix: etcdless })).stderr).toContain("brew install etcd");
  });

  test("a cut, a pause and a snapshot are proved and undone, also after kill -9", async () => {
    await exits(0, "up");
    const lab = ["--target", "local:lab"];
    const steps = [
      "drill: etcd-partition, hold: 3s",
      "drill: etcd-member-pause, hold: 1s",
      "drill: etcd-snapshot",
    ];
    for (const step of steps)
      await exits(0, "run", ...lab, cli.file("a.yaml", playbook("a", step)));
    const after = cli.newestRun();
    const killed = playbook("killed", `drill: etcd-member-pause, ${KILLED_HOLD}`);
    const { child, ended } = start("run", ...lab, cli.file("killed.yaml", killed));
    await cli.untilEvent(isHolding, { after, runner: child });
    child.kill("SIGKILL");
    await ended;
    await exits(0, "recover");
    expect(await exits(0, "status")).toMatch(/supervisor running, [1-9][\d.]* MiB of memory/);
    await exits(0, "down", "lab");
  });

  test("down finds the processes of a target that has lost its records", async () => {
    const started = await exits(0, "up", "--name", "lost", "--members", "1");
    const port = /127\.0\.0\.1:(\d+)/.exec(started)?.[1] ?? "";
    expect(await exits(2, "up", "--base-port", port)).toContain("in use by etcd (pid ");
    const file = join(home, "targets", "lost", "state.json");
    const { supervisor } = JSON.parse(readFileSync(file, "utf8")) as {
      supervisor: { pid: number };
    };
    process.kill(supervisor.pid, "SIGKILL");
    rmSync(file);
    expect(await exits(0, "down", "lost")).toContain("stopped m1");
  });

  test("a drill that needs Linux is refused alone", async () => {
    const kubernetes = '  requires: { kubernetes: { apiServers: ">=1" } }\n';
    const files = [
      playbook("api", "drill: apiserver-kill, hold: 1s", kubernetes),
      playbook("disk", "drill: disk-stall, hold: 1s"),
      playbook("crash", "drill: etcd-member-crash, hold: 1s"),
    ].map((text, index) => cli.file(`${index}.yaml`, text));
    const output = await exits(5, "run", ...files);
    expect(output).toMatch(/did not start: a local Kubernetes .* needs Linux.* Use --target kind/);
    expect(output).toContain("requires root on Linux");
    expect(cli.record().outcome).toBe("passed");
  });
});
