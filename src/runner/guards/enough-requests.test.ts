import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import {
  type Behaviour,
  crashRun,
  down,
  RTO_5S,
  row,
} from "../../../test/support/synthetic-run.ts";
import { noteOf, undoBed } from "../../../test/support/undo-bed.ts";
import { virtualClock } from "../../../test/support/virtual-clock.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import type { EventBody } from "../../core/records/event.ts";
import { createJournal } from "../../journal/journal.ts";
import { awaitEnoughRequests, samplingLeftMs } from "./enough-requests.ts";

function thirtyRequests(atLeast: number, behave: Behaviour = () => 2) {
  return crashRun({
    rows: [{ row: row({ everyMs: 1000 }), behave }],
    started: { objectives: [{ ...RTO_5S, promise: { kind: "availability", atLeast } }] },
  });
}

test("sampling continues for missing requests, unless they would come too late or dilute several failures", () => {
  expect(samplingLeftMs(thirtyRequests(0.99), 120_000)).toBe(70_000);
  expect(samplingLeftMs(thirtyRequests(0.95), 120_000)).toBe(0);
  expect(samplingLeftMs(thirtyRequests(0.999), 120_000)).toBe(0);
  expect(samplingLeftMs(thirtyRequests(0.99, down(10_000, 11_000)), 120_000)).toBe(70_000);
  expect(samplingLeftMs(thirtyRequests(0.99, down(10_000, 12_000)), 120_000)).toBe(0);
});

test("sampling does not delay a return to normal that has a limit", () => {
  const thresholds = [
    { kind: "availability", atLeast: 0.9999 },
    { kind: "rto", of: "normalRestored", limitMs: 30_000 },
  ] as const;
  expect(
    samplingLeftMs(
      crashRun({ started: { objectives: thresholds.map((promise) => ({ ...RTO_5S, promise })) } }),
      600_000,
    ),
  ).toBe(0);
});

test("requests that arrive at the last moment are worth the wait", () => {
  expect([70_000, 69_999].map((ms) => samplingLeftMs(thirtyRequests(0.99), ms))).toEqual([
    70_000, 0,
  ]);
});

const AVAILABLE: ObjectiveSpec = { ...RTO_5S, promise: { kind: "availability", atLeast: 0.99 } };

test.each([
  ["as long as the missing requests fit into the time left", [RTO_5S, AVAILABLE], 150_000, 140_000],
  ["not at all if they don't", [AVAILABLE], 69_000, 0],
  ["not at all unless an objective counts requests", [RTO_5S], 150_000, 0],
])("a run waits %s", async (_name, objectives, leftMs, tookMs) => {
  const file = join(scratchFolder(), "events.jsonl");
  const clock = virtualClock();
  const { journal, events } = undoBed();
  await clock.run(async () => {
    const stored = createJournal(file, 0, () => undefined);
    for (const { type, data } of thirtyRequests(0.99).slice(0, -2))
      stored.append({ type, data } as EventBody);
    stored.close();
    await awaitEnoughRequests(
      objectives,
      { ...journal, file },
      leftMs,
      new AbortController().signal,
    );
  });
  expect(clock.monoMs()).toBe(tookMs);
  expect(events).toMatchObject(
    tookMs === 0 ? [] : [{ type: "note", data: noteOf("evidence", "70 s") }],
  );
});
