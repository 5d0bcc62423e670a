// A stop ends a drill of the suite within seconds of virtual time, whatever it is waiting for.
import { expect, test } from "vitest";
import { at, drill, listEvents } from "../../../../test/simulator/drill.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import type { Stage } from "../../../../test/simulator/simulate.ts";
import { listActive, requestStop } from "../../../runner/state.ts";
import { monoMs, sleep } from "../../../util/clock.ts";

const NEVER = new AbortController().signal;
const STUCK = { podStartMs: 3_600_000, tolerationMs: 300_000 };

function askToStop({ home }: Stage): void {
  for (const { run } of listActive(home)) requestStop(home, run, "enough");
}

async function stopAt(
  name: string,
  moment: Parameters<typeof at>[0],
  afterMs: number,
  stop = askToStop,
) {
  let [stoppedMs, endedMs] = [Number.NaN, Number.NaN];
  const stopLater = async (stage: Parameters<typeof stop>[0]) => {
    await sleep(afterMs, NEVER);
    stoppedMs = monoMs();
    stop(stage);
  };
  const trigger = at(moment, (stage) => void stopLater(stage));
  const run = await drill(`application/${name}`, {
    traits: STUCK,
    prepare: (world) => addCart(world.cluster(), "deployments"),
    onEvent: (event, stage) => {
      trigger(event, stage);
      endedMs = monoMs();
    },
  });
  return { ...run, tookMs: endedMs - stoppedMs };
}

test.each([
  ["placing the probes", "pod-crash", "plan.resolved", 0],
  ["the baseline", "pod-crash", "probes.started", 0],
  ["a rollout", "rolling-restart", "step.intent", 10_000],
  ["a hold", "worker-loss", "step.intent", 60_000],
  ["a drain", "worker-drain", "step.intent", 1000],
  ["the wait for recovery", "worker-drain", "step.undone", 10_000],
  ["the last checks", "worker-drain", "probes.stopped", 1000],
] as const)(
  "a stop during %s undoes the fault and aborts",
  async (_phase, name, moment, afterMs) => {
    const run = await stopAt(name, moment, afterMs);
    expect(run).toMatchObject({ outcome: "aborted", exitCode: 130, leftBroken: false });
    expect(listEvents(run, "step.undone")).toHaveLength(listEvents(run, "step.intent").length);
    expect(listActive(run.home)).toEqual([]);
    expect(run.tookMs).toBeLessThan(10_000);
  },
);

test("a signal during the wait for recovery keeps the harm that was measured", async () => {
  const run = await stopAt("worker-drain", "step.undone", 10_000, ({ interrupt }) => interrupt());
  expect(run.outcome).toBe("aborted");
  expect(run.summary).toMatch(/requests to demo\/cart failed/);
  expect(run.tookMs).toBeLessThan(10_000);
});
