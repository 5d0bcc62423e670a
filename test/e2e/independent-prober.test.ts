// The first promise of all: the measured recovery agrees with somebody who measured it without us.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { RunRecord } from "../../src/core/records/record.ts";
import { apartMs, type Call, callAnsweredAt, callText, longestGap } from "./support/calls.ts";
import { eventsOf, root, tempCli } from "./support/cli.ts";
import { type ProberTarget, startProber } from "./support/prober.ts";

const INTERVAL_MS = 20;

test("serviceRestored lies within one probe interval of an independent 20 ms prober", async () => {
  await using cli = tempCli();
  const up = await cli.run(["up", "--name", "lab", "--json"]);
  expect(up.code, up.stderr).toBe(0);
  await using prober = startProber(JSON.parse(up.stdout) as ProberTarget);
  // Three times: a hiccup of a shared machine between the two probers' answers is not what is tested here, agreement is.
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
    // An election takes at least one election timeout (1 s by default) less what had passed of it.
    expect(seen.to.answeredMs - seen.from.answeredMs).toBeGreaterThan(300);
    const ackMs = (step?.faultAtMs ?? 0) + (restored?.measured?.valueMs ?? 0);
    const ours: Call = callAnsweredAt(eventsOf(dir), "etcd-write", ackMs, record.run.monoAnchorMs);
    // A prober that stood still itself saw the end late by as much.
    const late = prober.lagAround(seen.to.answeredMs);
    return {
      contradictsMs: apartMs(ours, seen.to) - late,
      answersApartMs: Math.abs(ours.answeredMs - seen.to.answeredMs) - late,
      text: `ours ${callText(ours)}, the prober's ${callText(seen.to)}, late by ${late.toFixed(0)}`,
    };
  });
  const all = apart.map(({ text }) => text).join("; ");
  // In none of the three does one say that it was back while the other had asked and was not answered; and where a hundred requests that waited for the
  // leader were not answered in whatever order a shared machine came to, both have the same moment.
  for (const { contradictsMs } of apart) expect(contradictsMs, all).toBeLessThanOrEqual(INTERVAL_MS);
  expect(Math.min(...apart.map(({ answersApartMs }) => answersApartMs)), all).toBeLessThanOrEqual(INTERVAL_MS);
});
