// `recover` restarts a control plane only where that is needed.
import { expect, test } from "vitest";
import { crashAt, recordCrashPoints } from "./crash-points.ts";
import { watchOutages } from "./inspect.ts";

test("recover stops nothing before the restore's first stop, and everything after it", async () => {
  using run = await recordCrashPoints("kubernetes/restore");
  const countOutages = async (after: string): Promise<number> => {
    const point = run.points.findLast((each) => each.after === after);
    if (point === undefined) throw new Error(`no point after ${after}`);
    const { world, recover } = await crashAt(run, point);
    const outages = watchOutages(world);
    expect(await recover()).toEqual([]);
    return outages.size;
  };
  expect(await countOutages("deadman.armed")).toBe(0);
  expect(await countOutages("wait.apiReady")).toBe(6);
});
