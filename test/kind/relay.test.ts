// A runner in a network namespace of its own, which has only docker's socket: to it, the daemon is
// remote. All tests share three control planes.

import { execFileSync, spawn, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { RELAY_LABEL } from "../../src/targets/kind/relay/container.ts";
import { type Ended, eventsOfType } from "../e2e/support/cli.ts";
import { isHolding, KILLED_HOLD } from "../e2e/support/killing.ts";
import { playbookYaml } from "../support/drill-cases.ts";
import { simulateMac, whyNoSimulation } from "../support/macos/simulate.ts";
import { needs } from "../support/needs.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { daemonSocket } from "./support/docker-proxy.ts";
import { image, type KindLab, QUICK, startKindLab, whyNoKind } from "./support/lab.ts";

const CUT_OFF = ["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
const missing = (await whyNoKind()) ?? whyNot();

function whyNot(): string | null {
  if (daemonSocket() === null) return "the docker daemon is not on a socket of this machine";
  const { status } = spawnSync("env", [...CUT_OFF, "true"]);
  return status === 0 ? null : "needs ip and the right to make a network namespace";
}

/** Longer than a probe's deadline, so that a silent victim shows. */
const HOLD = "hold: until-recovered, minHold: 8s, deadline: 10m";
const MEASURED = `  probes:
    etcd: { type: etcd-write, ${WIDE_PROBE} }
    api: { type: api-read, through: servers, ${WIDE_PROBE} }
  objectives: [{ id: back, rto: 5m }, { id: kept, rpo: 0 writes }]
`;

describe("kind without a route to the nodes", needs(missing), () => {
  let lab: KindLab;
  const cutOff = (...args: readonly string[]): Promise<Ended> =>
    lab.cli.run(args, { prefix: CUT_OFF });
  beforeAll(async () => {
    const layout = join(import.meta.dirname, "support", "three-nodes.yaml");
    lab = await startKindLab(layout, image ?? "", QUICK, CUT_OFF);
    await lab.whole();
  });
  afterEach(async () => {
    await lab.cli.run(["recover"]);
    await lab.whole();
  });
  afterAll(() => lab?.[Symbol.asyncDispose]());

  const book = (step: string): string =>
    lab.cli.file(
      "relayed.yaml",
      playbookYaml("relayed", `    - { name: fault, ${step} }\n`, undefined, MEASURED),
    );
  const relays = (): readonly string[] =>
    execFileSync("docker", ["ps", "-aq", "--filter", `label=${RELAY_LABEL}=${lab.name}`])
      .toString()
      .split("\n")
      .filter((id) => id !== "");
  const untilNoRelay = () => expect.poll(relays, { timeout: 120_000, interval: 1000 }).toEqual([]);
  /** The endpoints at which a probe had failures. */
  const failedAt = (probe: string): readonly string[] =>
    lab.cli
      .record()
      .probes.filter((row) => row.probe === probe && row.endpoint !== "any" && row.failed > 0)
      .map(({ endpoint }) => endpoint);
  async function startHolding(step: string) {
    const after = lab.cli.newestRun();
    const started = lab.cli.start(["run", "--target", lab.target, book(step)], { prefix: CUT_OFF });
    const holds = step.includes(KILLED_HOLD);
    await lab.cli.untilEvent((event) => (holds ? isHolding(event) : event.type === "hold"), {
      after,
      runner: started.child,
      timeoutMs: 300_000,
    });
    return started;
  }

  test.for([
    ["a leader crash", "etcd-member-crash, with: { member: leader }", "etcd"],
    ["an API server kill", "apiserver-kill, with: { server: one }", "api"],
    ["a partition", "network-partition, with: { isolate: etcd-leader }", "etcd"],
    ["a lost node", "node-offline, with: { node: one-control-plane, how: poweroff }", "api"],
    ["a frozen node", "node-offline, with: { node: one-control-plane, how: freeze }", "etcd"],
  ] as const)("%s shows at its victim, and passes", async ([, drill, probe]) => {
    const ended = await cutOff("run", "--target", lab.target, book(`drill: ${drill}, ${HOLD}`));
    expect(ended.code, ended.stdout + ended.stderr).toBe(0);
    for (const file of ["report.html", "report.md"])
      expect(readFileSync(join(lab.cli.newestRun(), file), "utf8")).toContain("through a relay");
    const [victim = ""] = eventsOfType(lab.cli.newestRun(), "step.intent")[0]?.data.victims ?? [];
    const node = victim.replace(/^apiserver-/, "");
    expect(failedAt(probe)).toContain(probe === "api" ? `apiserver-${node}` : node);
    await untilNoRelay();
  });

  test("a simulated Mac drills it too", needs(whyNoSimulation()), async () => {
    const prefix = [...CUT_OFF, ...simulateMac(lab.cli.dir).prefix];
    const file = book(`drill: etcd-member-crash, with: { member: leader }, ${HOLD}`);
    const ended = await lab.cli.run(["run", "--target", lab.target, file], { prefix });
    expect(ended.code, ended.stdout + ended.stderr).toBe(0);
    expect(eventsOfType(lab.cli.newestRun(), "run.started")[0]?.data.host.os).toMatch(/^darwin/);
  });

  test("commands reach the API and etcd", async () => {
    const script = "kubectl get nodes && etcdctl endpoint health && touch reached";
    const step = `drill: command, with: { argv: [sh, -c, "${script}"], undo: [rm, -f, reached], effect: { argv: [test, -e, reached] } }, hold: 1s`;
    const ended = await cutOff("run", "--target", lab.target, book(step));
    expect(ended.code, ended.stdout + ended.stderr).toBe(0);
  });

  test("a killed relay makes the run inconclusive, and the fault is still undone", async () => {
    const started = await startHolding("drill: apiserver-kill, with: { server: one }, hold: 20s");
    execFileSync("docker", ["kill", ...relays()]);
    const ended = await started.ended;
    const record = lab.cli.record();
    expect([record.outcome, ended.code], ended.stdout).toEqual(["inconclusive", 3]);
    expect(record.reasons[0]).toContain("relay to the nodes failed");
    expect(record.stalls.some(({ by }) => by === "relay")).toBe(true);
    expect((await cutOff("status", lab.target)).code).toBe(0);
  });

  test("after kill -9 the relay goes, and recover brings a node back with its address", async () => {
    const address = (): string => lab.on(`${lab.name}-control-plane`, "hostname", "-i");
    const before = address();
    const started = await startHolding(
      `drill: node-offline, with: { node: ${lab.name}-control-plane, how: poweroff }, ${KILLED_HOLD}`,
    );
    started.child.kill("SIGKILL");
    await started.ended;
    const recovered = await cutOff("recover");
    expect(recovered.code, recovered.stdout + recovered.stderr).toBe(0);
    expect(address()).toBe(before);
    await untilNoRelay();
  });

  test("up says what its kubeconfig needs, unless the published port is forwarded", async () => {
    const up = ["up", "--target", lab.target];
    const remote = await cutOff(...up);
    expect(remote.stdout).toContain("forward that port");
    // As Docker Desktop does, which leaves the nodes' addresses out of reach.
    const port = /127\.0\.0\.1:(\d+)/.exec(remote.stdout)?.[1] ?? "";
    const socket = join(lab.cli.dir, "published");
    const forward = join(import.meta.dirname, "support", "forward.ts");
    const outside = spawn(process.execPath, [forward, socket, port]);
    await expect.poll(() => existsSync(socket), { timeout: 60_000 }).toBe(true);
    const prefix = [...CUT_OFF, process.execPath, forward, port, socket];
    try {
      expect((await lab.cli.run(up, { prefix })).stdout).not.toContain("forward that port");
      const json = await lab.cli.run([...up, "--json"], { prefix });
      expect(JSON.parse(json.stdout)).toMatchObject({
        relayed: true,
        front: `https://127.0.0.1:${port}`,
      });
    } finally {
      outside.kill();
    }
  });

  test("with a route there is no relay unless it is asked for, and without one it can be forbidden", async () => {
    const up = ["up", "--target", lab.target, "--json"];
    const relayed = async (value: string): Promise<unknown> =>
      (
        JSON.parse((await lab.cli.run(up, { env: { FIREDRILL_KIND_RELAY: value } })).stdout) as {
          relayed: unknown;
        }
      ).relayed;
    expect([await relayed("auto"), await relayed("on")]).toEqual([false, true]);
    const off = await lab.cli.run(up, { prefix: CUT_OFF, env: { FIREDRILL_KIND_RELAY: "off" } });
    expect(off.stdout + off.stderr).toContain("cannot reach the nodes");
  });
});
