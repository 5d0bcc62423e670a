// A runbook passes only if its own steps have repaired the cluster.

import { expect, test } from "vitest";
import { drill, listEvents } from "../../../../test/simulator/drill.ts";
import { applyFake } from "../../../../test/simulator/model/operations.ts";
import { isEtcdRedundant } from "../../../../test/simulator/model/samples.ts";
import type { World } from "../../../../test/simulator/model/world.ts";
import type { Deviation } from "../../../../test/simulator/people.ts";
import { finishRunbooks } from "../../../../test/simulator/runbooks.ts";
import { printedRun } from "../../../../test/support/printed-run.ts";
import type { Playbook } from "../../../core/playbook.ts";

const NOTHING = { instead: () => undefined };
const LAST_STEP = 6;

/** `others` is for every numbered step that has no deviation of its own. */
async function follow(by: string, { others, ...deviations }: Record<string, Deviation>) {
  const run = await drill("runbooks/replace-member", {
    set: { by, limit: "60s" },
    edit: (playbook: Playbook) => ({
      ...playbook,
      sentinel: null,
      after: { ...playbook.after, recoverWithinMs: 25_000 },
    }),
    script: (stage) => ({
      afterMs: 1000,
      ...(deviations[stage] ?? (typeof stage === "number" ? others : {})),
    }),
  });
  expect(isEtcdRedundant(run.world.cluster()), "the cluster is healthy in the end").toBe(true);
  const { result, netFired, at, because } =
    printedRun(run.events, { head: "", problem: null }).runbooks?.[0] ?? {};
  return {
    outcome: run.outcome,
    result,
    netFired,
    step: at?.stage,
    because,
    asked: listEvents(run, "runbook.asked").map(({ stage }) => stage),
  };
}

const failed = (step: number | undefined, because: string) => ({
  outcome: "failed",
  result: "failed",
  step,
  because: expect.stringContaining(because),
});
const untested = (because: string) => ({
  outcome: "inconclusive",
  result: "untested",
  because: expect.stringContaining(because),
});
const REPAIRED = { outcome: "passed", result: "repaired", netFired: false };

test("people are asked to notice and decide before the steps, and Firedrill is not", async () => {
  expect(await follow("people", {})).toMatchObject({
    ...REPAIRED,
    asked: ["notice", "decide", 1, 2, 3, 4, 5, 6],
  });
  expect(await follow("firedrill", {})).toMatchObject({ ...REPAIRED, asked: [1, 2, 3, 4, 5, 6] });
});

test.each(["people", "firedrill"])(
  "a runbook that %s finish without a repair fails, and the net fires",
  async (by) => {
    expect(await follow(by, { others: NOTHING })).toMatchObject({
      ...failed(LAST_STEP, "still broken"),
      netFired: true,
    });
  },
);

test("a repair that doesn't last fails", async () => {
  const instead = (world: World) => {
    finishRunbooks(world);
    world.clock.after(4000, () =>
      applyFake(world.cluster(), {
        op: "component.stop",
        component: "apiserver-cp-1",
        how: "kill",
      }),
    );
  };
  expect(await follow("firedrill", { [LAST_STEP]: { instead } })).toMatchObject(
    failed(LAST_STEP, "still broken"),
  );
});

test.each([
  [15_000, REPAIRED],
  [30_000, { ...failed(LAST_STEP, "not healthy within 25 s"), netFired: false }],
])("health that returns %i ms after the last step", async (afterMs, expected) => {
  const instead = (world: World) => world.clock.after(afterMs, () => finishRunbooks(world));
  expect(await follow("people", { [LAST_STEP]: { instead } })).toMatchObject(expected);
});

test.each([
  ["notice", failed(undefined, "not started within")],
  [3, failed(3, "it did not finish within")],
])("the net fires if people never answer %s", async (stage, expected) => {
  expect(await follow("people", { [stage]: { afterMs: 3_600_000 } })).toMatchObject({
    ...expected,
    netFired: true,
  });
});

test.each([
  [{ exitCode: 2, output: "Permission denied" }, "exited with 2 (permission denied)"],
  [{ exitCode: null }, "did not finish within"],
])("a block that ends with %o stops the runbook there", async (block, because) => {
  expect(await follow("firedrill", { 3: block })).toMatchObject({
    ...failed(3, because),
    netFired: true,
    asked: [1, 2, 3],
  });
});

test.each([
  [
    "healthy before any runbook step",
    { notice: { instead: finishRunbooks }, decide: { afterMs: 20_000 } },
  ],
  ["no runbook step was followed as written", { others: { answer: "other" } }],
  ["instead of step 6", { [LAST_STEP]: { answer: "other" } }],
  [
    "instead of step 5",
    { 5: { answer: "other", instead: finishRunbooks }, [LAST_STEP]: { answer: "skipped" } },
  ],
] as const)("a repair proves nothing about the runbook: %s", async (because, deviations) => {
  expect(await follow("people", deviations)).toMatchObject(untested(because));
});

test("another way through an early step passes if people say that the step works", async () => {
  expect(await follow("people", { 1: { answer: "other" } })).toMatchObject(REPAIRED);
});

test("the net never replaces data that people have restored", async () => {
  const run = await drill("runbooks/restore-snapshot", {
    set: { by: "firedrill" },
    script: (stage) => (stage === 5 ? { exitCode: 1 } : {}),
  });
  const { members } = run.world.cluster().etcd;
  expect([...members.values()].map(({ data }) => data?.clusterId)).toEqual(
    Array(3).fill("c-runbook"),
  );
  expect(run).toMatchObject({
    exitCode: 4,
    summary: expect.stringContaining("the old data was not put back"),
  });
});
