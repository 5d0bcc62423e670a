// One complete experiment: start three members, kill the leader for 3 s, wait for writes to
// recover, restart it, check health, and tear down.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { tempCli } from "../test/e2e/support/cli.ts";
import { compare, type Group, measure, type Point, type Result } from "./compare.ts";

const ROUNDS = { warmUp: 1, kept: 15 };
const script = fileURLToPath(new URL("member-crash.sh", import.meta.url));
const bin = fileURLToPath(new URL("../bin/firedrill.js", import.meta.url));

const PLAYBOOK = `apiVersion: firedrill.dev/v1
kind: Playbook
metadata: { name: crash, title: The leader crashes }
spec:
  baseline: 200ms
  probes: { etcd-write: { type: etcd-write, every: 20ms, deadline: 1s } }
  steadyState: [{ etcd-healthy: {}, within: 10s }]
  method: [{ name: Crash, drill: etcd-member-crash, with: { member: leader }, hold: 3s }]
  after: { recoveredFor: 500ms, soak: 0s }
`;

function chaosExperiment(dir: string): string {
  const call = (step: string): object => ({
    name: step,
    provider: { type: "process", path: script, arguments: [dir, step] },
  });
  const action = (step: string): object => ({ type: "action", ...call(step) });
  const healthy = { type: "probe", tolerance: 0, ...call("healthy") };
  return JSON.stringify({
    title: "The leader crashes",
    description: "The leader crashes",
    "steady-state-hypothesis": { title: "healthy", probes: [healthy] },
    method: [action("crash"), action("restart")],
  });
}

const has = (program: string): boolean => spawnSync(program, ["--help"]).error === undefined;

export const experimentGroup: Group = {
  name: "experiment",
  unable: async () =>
    ["etcd", "etcdctl", "chaos"].every(has)
      ? null
      : "it needs etcd, etcdctl and chaos (pip install chaostoolkit) on PATH",
  run: async (progress) => {
    await using cli = tempCli();
    const time =
      (...commands: readonly (readonly string[])[]) =>
      (): Point =>
        measure(() => {
          for (const [program = "", ...args] of commands) {
            const { status, stdout, stderr } = spawnSync(program, args, {
              cwd: cli.dir,
              env: cli.env,
              encoding: "utf8",
            });
            if (status !== 0)
              throw new Error(`${program} ended with ${status}: ${stdout}${stderr}`);
          }
        });
    const steps = (...names: readonly string[]): readonly string[] => [script, cli.dir, ...names];
    const ours = time([process.execPath, bin, "run", cli.file("crash.yaml", PLAYBOOK)]);
    const chaos = [
      "chaos",
      "--no-version-check",
      "run",
      cli.file("experiment.json", chaosExperiment(cli.dir)),
    ];
    const against = (peer: string, goal: number | null, run: () => Point): Promise<Result> =>
      compare(
        {
          group: "experiment",
          name: `member crash beside ${peer}`,
          ours: "firedrill run",
          peer,
          goal,
        },
        ROUNDS,
        ours,
        run,
        progress,
      );
    return [
      await against(
        "bash",
        1.1,
        time(steps("up", "healthy", "crash", "restart", "healthy", "down")),
      ),
      await against("Chaos Toolkit", 1.1, time(steps("up"), chaos, steps("down"))),
      await against(
        "bash, retrying its write after 300 ms",
        null,
        time(steps("impatient", "up", "healthy", "crash", "restart", "healthy", "down")),
      ),
    ];
  },
};
