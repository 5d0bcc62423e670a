// One complete experiment: start three members, kill the leader for 3 s, wait for writes to
// recover, restart it, check health, and tear down. The demo is timed here too.

import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { type Cli, tempCli } from "../test/e2e/support/cli.ts";
import { withoutDefaults } from "../test/support/without-defaults.ts";
import { compare, type Group, measure, type Point } from "./compare.ts";

const HOLD_MS = 3000;
const DEMO_MS = 20_000;
const script = fileURLToPath(new URL("member-crash.sh", import.meta.url));
const bin = fileURLToPath(new URL("../bin/firedrill.js", import.meta.url));

const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: crash, title: The leader crashes }
spec:
  baseline: 200ms
  probes: { etcd-write: { type: etcd-write, every: 20ms, deadline: 1s } }
  steadyState: [{ etcd-healthy: {}, within: 10s }]
  method: [{ name: Crash, drill: etcd-member-crash, with: { member: leader }, hold: ${HOLD_MS}ms }]
  after: { recoveredFor: 500ms, soak: 0s }
`);

const has = (program: string): boolean => spawnSync(program, ["--help"]).error === undefined;

function time({ dir, env }: Cli, program: string, ...args: readonly string[]): Point {
  return measure(() => {
    const { status, stdout, stderr } = spawnSync(program, args, {
      cwd: dir,
      env,
      encoding: "utf8",
    });
    if (status !== 0) throw new Error(`${program} ended with ${status}: ${stdout}${stderr}`);
  });
}

function crashMember(cli: Cli): Point {
  const { ms } = time(cli, process.execPath, bin, "run", cli.file("crash.yaml", PLAYBOOK));
  const { durationMs } = cli.record();
  return {
    ms,
    also: {
      "loading, creating and deleting the cluster, and the report, ms": ms - durationMs,
      "guards, baseline, undo and checks, ms": durationMs - HOLD_MS,
    },
  };
}

export const experimentGroup: Group = {
  name: "experiment",
  unable: async () => (["etcd", "etcdctl"].every(has) ? null : "it needs etcd and etcdctl on PATH"),
  run: async (progress) => {
    await using cli = tempCli();
    const group = "experiment";
    const notes = [
      "both hold the fault for 3 s; bash uses no TLS, arms no undo, counts no writes and writes no report",
    ];
    return [
      await compare(
        { group, name: "member crash", ours: "firedrill run", peer: "bash", notes },
        { warmUp: 1, kept: 9 },
        () => crashMember(cli),
        () => time(cli, script),
        progress,
      ),
      await compare(
        { group, name: "demo", ours: "firedrill demo", peer: "20 s" },
        { warmUp: 0, kept: 3 },
        () => time(cli, process.execPath, bin, "demo"),
        () => ({ ms: DEMO_MS }),
        progress,
      ),
    ];
  },
};
