import { expect, test } from "vitest";
import { WIDE_PROBE } from "../support/wide-limits.ts";
import { withoutDefaults } from "../support/without-defaults.ts";
import { eventsOfType, tempCli } from "./support/cli.ts";

test("a delay rises until writes are too slow, and is then undone", async () => {
  await using cli = tempCli();
  const file = cli.file(
    "rise.yaml",
    withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: rise, title: rise }
spec:
  baseline: 1s
  objectives: [{ id: fast, latency: 500ms, percentile: 50, source: test }]
  probes: { etcd-write: { type: etcd-write, ${WIDE_PROBE} } }
  method:
    - { name: delay, drill: etcd-delay, rise: { from: 10ms, to: 2s, factor: 30 }, hold: 10s }
    - { name: rest, hold: 1s }
  after: { recoveredFor: 1s, soak: 1s }
`),
  );
  const { code, stdout } = await cli.run(["run", file]);
  expect(code, stdout).toBe(0);
  const { objectives, steps } = cli.record();
  expect(objectives[0]?.margin?.doses.map(({ dose, verdict }) => `${dose} ${verdict}`)).toEqual([
    "10 met",
    "300 missed",
  ]);
  expect(eventsOfType(cli.newestRun(), "step.undone")[0]?.atMs).toBeLessThanOrEqual(
    steps[1]?.startedAtMs ?? 0,
  );
  expect((await cli.run(["report", "verify", cli.newestRun()])).code).toBe(0);
});
