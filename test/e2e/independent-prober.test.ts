// Checks that the measured recovery time agrees with an independent prober.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { RunRecord } from "../../src/core/records/record.ts";
import { apartMs, type Call, callAnsweredAt, callText, longestGap } from "./support/calls.ts";
import { readRunEvents, root, tempCli } from "./support/cli.ts";
import { type ProberTarget, startProber } from "./support/prober.ts";

const INTERVAL_MS = 20;

test("serviceRestored lies within one probe interval of an independent 20 ms prober", async () => {
  await using cli = tempCli();
  const up = await cli.run(["up", "--name", "lab", "--json"]);
  expect(up.code, up.stderr).toBe(0);
  await using prober = startProber(JSON.parse(up.stdout) as ProberTarget);
  // Run three times, so that a hiccup on a shared machine doesn't look like disagreement.
  const ended = await cli.run(["run", "--target", "local:lab", "--repeat", "3", "playbooks/leader-crash.yaml"], { cwd: root });
  expect(ended.code, ended.stdout + ended.stderr).toBe(0);
  expect(ended.stdout).toMatch(/3 runs of leader-crash: passed, passed, passed/);

  const dirs = readdirSync(cli.reports)
    .filter((name) => name.includes("-leader-crash-"))
    .map((name) => join(cli.reports, name));
  expect(dirs).toHaveLength(3);
  const apart = dirs.map((dir) => {
    const record = JSON.parse(readFileSync(join(dir, "run.json"), "utf8")) as RunRecord;
    expect(record.outcome).toBe("passed");
    const step = record.steps.find(({ drill }) => drill === "etcd-member-crash");
    const restored = step?.recoveries.find(({ kind }) => kind === "serviceRestored");
    expect(step?.effect?.proved).toBe(true);
    expect(restored?.neverLost).toBe(false);
    const faultAtMs = record.run.monoAnchorMs + (step?.faultAtMs ?? 0);
    const seen = longestGap(
      prober.calls().filter(({ answeredMs }) => answeredMs < faultAtMs + 5000),
      faultAtMs,
    );
    // An election takes at least the rest of one election timeout (1 s by default).
    expect(seen.to.answeredMs - seen.from.answeredMs).toBeGreaterThan(300);
    const ackMs = (step?.faultAtMs ?? 0) + (restored?.measured?.valueMs ?? 0);
    const ours: Call = callAnsweredAt(readRunEvents(dir), "etcd-write", ackMs, record.run.monoAnchorMs);
    // If the prober itself stalled, it saw the end of the outage that much later.
    const late = prober.lagAround(seen.to.answeredMs);
    return {
      contradictsMs: apartMs(ours, seen.to) - late,
      answersApartMs: Math.abs(ours.answeredMs - seen.to.answeredMs) - late,
      text: `ours ${callText(ours)}, the prober's ${callText(seen.to)}, late by ${late.toFixed(0)}`,
    };
  });
  const all = apart.map(({ text }) => text).join("; ");
  // In no run may one prober see a recovery while the other's requests went unanswered. Queued requests are answered in arbitrary order on a shared
  // machine, so the exact moment only has to match in one run.
  for (const { contradictsMs } of apart) expect(contradictsMs, all).toBeLessThanOrEqual(INTERVAL_MS);
  expect(Math.min(...apart.map(({ answersApartMs }) => answersApartMs)), all).toBeLessThanOrEqual(INTERVAL_MS);
});
