// A failed workload's cause comes with evidence, and a sound one's pods are not quoted.
import { expect, test } from "vitest";
import { drill } from "../../../../test/simulator/drill.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { workloadCase } from "../report/workload-case.ts";

test.each([
  ["deployments", true],
  ["statefulsets", false],
] as const)(
  "a lost replica of %s is explained; a second is advised: %s",
  async (kind, isAdvised) => {
    const { events } = await drill("application/worker-loss", {
      traits: { podStartMs: 8000, tolerationMs: 300_000 },
      prepare: (world) => addCart(world.cluster(), kind),
    });
    const diagnosed = events.flatMap(({ type, data }) =>
      type === "workload.diagnosed" ? [data.workload] : [],
    );
    expect(diagnosed).toEqual(["demo/cart"]);
    const { workloads = [] } = printRecord(foldRun(events, { head: "", problem: null }));
    const told = JSON.stringify(workloads.map(workloadCase));
    expect(told).toMatch(/has one replica.*while no pod was ready.*Last log lines/);
    expect(told.includes("replicas: 2")).toBe(isAdvised);
  },
);
