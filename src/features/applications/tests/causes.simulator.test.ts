// A failed workload's cause comes with evidence, and a sound one's pods are not quoted.
import { expect, test } from "vitest";
import { printSuite, simulateSuite } from "../../../../test/simulator/application-suite.ts";
import { drill } from "../../../../test/simulator/drill.ts";
import { addCart } from "../../../../test/simulator/model/objects.ts";
import { foldRun } from "../../../measure/fold/fold.ts";
import { printRecord } from "../../../measure/fold/print-record.ts";
import { renderSummary } from "../../../report/run/document.ts";
import { ENGLISH } from "../../../text/say.ts";
import { wallNow } from "../../../util/clock.ts";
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

test("a log's new error is on the first screen, once in a suite, and in no reason", async () => {
  const webLog = () =>
    [
      "2000-01-01T00:00:00Z FATAL: no such theme, as always",
      `${wallNow().toISOString()} error: store timed out for Ada`,
    ].join("\n");
  const done = (await simulateSuite({ drills: ["rolling-restart", "pod-crash"], webLog }))();
  const quote = "New in the log of demo/web: error: store timed out for Ada";
  for (const { record } of done) {
    const screen = record && renderSummary(record, { width: 80, color: false, language: ENGLISH });
    expect(screen).toContain(quote);
    expect(screen).not.toContain("theme");
    // These are journaled with the verdict, so a redacted copy would keep them.
    expect(JSON.stringify([record?.verdict, record?.reasons])).not.toContain("Ada");
  }
  const { end } = await printSuite(done);
  const summary = end.slice(end.search(/^. failed: /m)).replaceAll(/\s+/g, " ");
  expect(summary.split(quote)).toHaveLength(2);
});
