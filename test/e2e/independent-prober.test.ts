// Checks that the measured recovery time agrees with an independent prober.
import { expect, test } from "vitest";
import { longestGap } from "./support/calls.ts";
import { tempCli } from "./support/cli.ts";
import { expectPassed } from "./support/playbooks.ts";
import { type ProberTarget, startProber } from "./support/prober.ts";

/** Only shows that both saw the same outage: prove:truth tests the accuracy. */
const MAX_APART_MS = 5000;

test("serviceRestored is when an independent prober is served again", async () => {
  await using cli = tempCli();
  const up = await cli.run(["up", "--name", "lab", "--json"]);
  expect(up.code, up.stderr).toBe(0);
  await using prober = startProber(JSON.parse(up.stdout) as ProberTarget);
  const flags = ["--target", "local:lab", "--set", "hold=15s"];
  expectPassed(cli, await cli.run(["run", ...flags, "etcd/quorum-loss"]));
  const { run, steps } = cli.record();
  const step = steps.find(({ drill }) => drill === "etcd-quorum-loss");
  const restored = step?.recoveries.find(({ kind }) => kind === "serviceRestored");
  const faultAtMs = run.monoAnchorMs + (step?.faultAtMs ?? 0);
  const seenMs = longestGap(prober.calls()).to.answeredMs - faultAtMs;
  expect(seenMs).toBeGreaterThan(15_000);
  expect(Math.abs(seenMs - (restored?.measured?.valueMs ?? 0))).toBeLessThan(MAX_APART_MS);
});
