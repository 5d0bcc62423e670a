// Ending a run early with signals or `firedrill stop`. The undo is never skipped.

import { expect, test } from "vitest";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { type Cli, eventsOfType, tempCli } from "./support/cli.ts";

const HOLDING = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: holding, title: A long hold }
spec:
  probes: { writes: { type: etcd-write, ${WIDE_PROBE} } }
  baseline: 500ms
  method:
    - { name: Keep a follower down, drill: etcd-member-crash, with: { member: follower }, hold: 120s }
  after: { recoveredFor: 1s, soak: 1s }
`);

async function startHolding(cli: Cli): Promise<ReturnType<Cli["start"]>> {
  const started = cli.start(["run", cli.file("holding.yaml", HOLDING)]);
  await cli.untilEvent(({ type }) => type === "hold");
  return started;
}

test("a second Ctrl-C is acknowledged but does not skip the undo; exit 130", async () => {
  await using cli = tempCli();
  const started = await startHolding(cli);
  started.child.kill("SIGINT");
  await cli.untilEvent((event) => event.type === "aborted");
  started.child.kill("SIGINT");
  const ended = await started.ended;
  expect(ended.code, ended.stdout + ended.stderr).toBe(130);
  expect(ended.stderr).toContain("a second signal does not skip that");
  const record = cli.record();
  expect(record.outcome).toBe("aborted");
  expect(record.aborted?.by).toBe("signal");
  expect(record.steps[0]?.undo?.verified).toBe(true);
  expect(record.residue).toEqual([]);
});

test("firedrill stop ends a run from another process, with its reason in the report; exit 130", async () => {
  await using cli = tempCli();
  const started = await startHolding(cli);
  const stop = await cli.run(["stop", "--reason", "customers call", "--wait"]);
  expect(stop.code, stop.stderr).toBe(0);
  const ended = await started.ended;
  expect(ended.code, ended.stdout + ended.stderr).toBe(130);
  expect(cli.record().aborted?.reason).toContain("customers call");
  const [aborted] = eventsOfType(cli.newestRun(), "aborted");
  expect(aborted?.data.by).toBe("stop");
});

test("a concurrent run on the same target is refused and recorded in the ledger, without disturbing the first", async () => {
  await using cli = tempCli();
  expect((await cli.run(["up", "--name", "lab"])).code).toBe(0);
  const file = cli.file("holding.yaml", HOLDING);
  const first = cli.start(["run", "--target", "local:lab", file]);
  await cli.untilEvent(({ type }) => type === "hold");
  const second = await cli.run(["run", "--target", "local:lab", file]);
  expect(second.code, second.stdout + second.stderr).toBe(5);
  expect(second.stdout).toContain("is using this cluster");
  expect((await cli.run(["down", "lab"])).code).toBe(5);
  await cli.run(["stop", "--wait"]);
  expect((await first.ended).code).toBe(130);
  expect((await cli.run(["status"])).code).toBe(0);
});
