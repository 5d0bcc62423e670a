import { expect, test } from "vitest";
import type { StepIntent } from "../core/records/event.ts";
import { runMethod } from "./method.ts";
import type { StepContext } from "./step.ts";

/** Whether recoveries are waited for before a fault goes in, while another is open whose undo has this many operations. */
async function waits(operations: number): Promise<boolean> {
  const intent = { undo: Array.from({ length: operations }, () => ({})) } as unknown as StepIntent;
  let waited = false;
  const context = {
    seed: 1,
    open: [] as StepIntent[],
    playbook: { method: [{ kind: "drill", name: "Stop" }] },
    // Whatever a step does first.
    plan: {
      get steps(): never {
        throw new Error("begun");
      },
    },
    holdEarlier: async () => {
      waited = true;
    },
  } as unknown as StepContext;
  context.open.push(intent);
  await expect(runMethod(context, new AbortController().signal)).rejects.toThrow();
  return waited;
}

test("a fault that is still in is joined by the next; one that needs no undo is over, and its recovery measured first", async () => {
  expect([await waits(0), await waits(1)]).toEqual([true, false]);
});
