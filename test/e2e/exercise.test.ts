// An exercise on real etcd whose runner is killed while a fault is active.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ExerciseRecord } from "../../src/features/exercises/core/records/exercise-record.ts";
import { listExercises } from "../../src/features/exercises/journal/exercise-journal.ts";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { tempCli } from "./support/cli.ts";

const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: crash, title: The leader crashes }
spec:
  parameters: { hold: { type: duration, default: 1s } }
  objectives: [{ id: writes-back, rto: 5m }]
  probes: { writes: { type: etcd-write, ${WIDE_PROBE} } }
  baseline: 1s
  method: [{ name: Kill the leader, drill: etcd-member-crash, deadline: 5m, hold: until-recovered, minHold: "\${{ parameters.hold }}" }]
  after: { recoveredFor: 1s, soak: 1s }
`);

const SUITE = `apiVersion: firedrill.dev/v1
kind: Suite
metadata: { name: evening, title: An evening }
spec:
  playbooks:
    - { playbook: crash.yaml, set: { hold: 1s } }
    - { playbook: crash.yaml, set: { hold: 4s } }
`;

test("rerunning the exercise undoes the fault and resumes the interrupted drill", async () => {
  await using cli = tempCli();
  const good = async (...args: readonly string[]): Promise<void> => {
    const { code, stdout, stderr } = await cli.run(args);
    expect(code, stdout + stderr).toBe(0);
  };
  const plan = join(cli.dir, "exercise.json");
  cli.file("crash.yaml", PLAYBOOK);
  await good("up", "--name", "lab");
  await good("plan", "--target", "local:lab", "--out", plan, cli.file("suite.yaml", SUITE));
  const { child, ended } = cli.start(["run", "--plan", plan]);
  await cli.untilEvent((event) => event.type === "hold" && event.data.plannedMs === 4000, {
    runner: child,
    timeoutMs: 120_000,
  });
  child.kill("SIGKILL");
  await ended;
  expect(await cli.run(["status"])).toMatchObject({
    code: 4,
    stdout: expect.stringContaining('BROKEN NOW: "Kill the leader"'),
  });
  await good("note", "The laptop died");
  await good("run", "--plan", plan);
  await good("status");
  const [dir = "", ...others] = listExercises(cli.reports);
  const { drills, timeline } = JSON.parse(
    readFileSync(join(dir, "exercise.json"), "utf8"),
  ) as ExerciseRecord;
  expect([others, drills.map(({ status, attempts }) => `${status} ${attempts.length}`)]).toEqual([
    [],
    ["passed 0", "passed 1"],
  ]);
  expect(timeline.map(({ text }) => text).join("\n")).toMatch(
    /died during drill 2\nThe laptop died\n"Kill the leader".* degraded the cluster for up to .*\n.*cleaned up.*\nExercise continued/,
  );
  await good("report", "verify", dir);
  await good("ledger", "verify");
});
