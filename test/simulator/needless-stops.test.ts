// `recover` restarts a control plane only where that is needed.
import { expect, test } from "vitest";
import { crashAt, recordCrashPoints } from "./crash-points.ts";
import { checkSecondRecover } from "./crash-rules.ts";
import { watchOutages } from "./inspect.ts";

test("recover stops nothing before the restore's first stop, or after its point of no return", async () => {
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
  expect(await countOutages("wait.apiReady")).toBe(0);
});

test("members with a lowered quota are restarted by the first recover, and not by the second", async () => {
  using run = await recordCrashPoints("etcd/quota-full", {
    edit: (playbook) => ({
      ...playbook,
      method: playbook.method.map((step) =>
        step.kind === "drill" ? { ...step, with: { ...step.with, quota: "8MiB" } } : step,
      ),
    }),
  });
  const point = run.points.find(({ after }) => after === "etcd.fill");
  if (point === undefined) throw new Error("etcd was not filled");
  const { world, recover } = await crashAt(run, point);
  expect(world.cluster().state.quotas.size).toBe(3);
  expect([await recover(), world.cluster().state.quotas.size]).toEqual([[], 0]);
  expect((await checkSecondRecover(run, point)).problems).toEqual([]);
});
