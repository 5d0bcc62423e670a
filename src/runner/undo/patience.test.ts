// Tests how long an undo may take to show. The fake clock advances only during waits.
import { beforeEach, expect, test, vi } from "vitest";
import { memoryTarget } from "../../../test/support/memory-target.ts";
import { intent } from "../../../test/support/synthetic-run.ts";
import { clock, resetClock } from "../../../test/support/waiting-clock.ts";
import type { KubeComponentView } from "../../core/kube/client.ts";
import type { ClusterView } from "../../core/target/view.ts";
import type { Journal } from "../../journal/journal.ts";
import { undoStep } from "./undo.ts";

vi.mock("../../util/clock.ts", async (original) => {
  const { deadline, sleep } = await import("../../../test/support/waiting-clock.ts");
  return { ...(await original<typeof import("../../util/clock.ts")>()), deadline, sleep };
});
beforeEach(resetClock);

/** Undoes the freeze of an API server whose state at each time is given by `seen`. */
async function undoFreeze(
  seen: (nowMs: number) => Partial<KubeComponentView>,
): Promise<{ readonly verified: boolean; readonly afterMs: number }> {
  const memory = memoryTarget();
  const server = { name: "a", role: "apiserver", running: true, paused: false, pid: 1, startTime: "1", ready: true, restarts: 0, etcd: [] };
  const look = async (signal: AbortSignal): Promise<ClusterView> => {
    const components = [{ ...server, ...seen(clock.nowMs) }];
    return { ...(await memory.readState(signal)), kube: { components } } as unknown as ClusterView;
  };
  const context = {
    target: { ...memory, readState: look, perform: async () => null },
    journal: { append: () => undefined, nowMs: () => 0 } as unknown as Journal,
  };
  const { verified } = await undoStep(context, "run", intent("s1", "x", { undo: [{ op: "component.resume", component: "a" }] }));
  return { verified, afterMs: clock.nowMs };
}

test("a server that runs and is not ready yet is waited for as long as the undo has time", async () => {
  expect(await undoFreeze((nowMs) => ({ ready: nowMs >= 100_000 }))).toEqual({ verified: true, afterMs: 100_000 });
  clock.nowMs = 0;
  expect(await undoFreeze(() => ({ ready: false }))).toEqual({ verified: false, afterMs: 180_000 });
});

test("a server that is still frozen fails the undo sooner", async () => {
  expect(await undoFreeze(() => ({ paused: true, ready: false }))).toEqual({ verified: false, afterMs: 45_000 });
});
