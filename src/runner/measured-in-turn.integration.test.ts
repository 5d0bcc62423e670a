// Sampling members in turn must give the same results as sending every sample.
import { assert, constantFrom, integer, property } from "fast-check";
import { describe, expect, test } from "vitest";
import { printedRun } from "../../test/support/printed-run.ts";
import {
  type Behaviour,
  crashRun,
  down,
  heldRequests,
  row,
} from "../../test/support/synthetic-run.ts";
import { SAMPLE } from "../core/probe.ts";
import type { ProbeRow, RunEvent, Sample } from "../core/records/event.ts";
import type { ProbeSummary, RunRecord } from "../core/records/record.ts";
import { outageThresholdMs } from "../measure/threshold.ts";
import { probes } from "../probes/index.ts";
import { planRows } from "../probes/rows.ts";
import { takeTurns } from "../probes/turns.ts";

const EVERY_MS = 20;
const UNTIL_MS = 40_000;
const FAULT_MS = 10_000;
/** The undo timer is armed between notifying the probes and injecting the fault. */
const NOTICE_MS = 60;

/** Samples three scripted members, at full rate or in turn, and folds the result. */
function measureMembers(members: readonly Behaviour[], inTurn: boolean, pace = 1): RunRecord {
  const rows = members.map((_, index) =>
    row({
      row: index,
      endpoint: `m${index + 1}`,
      t0Ms: Math.round((index * EVERY_MS * 10) / 3) / 10,
      ...(inTurn ? { oneIn: 3 * pace } : {}),
    }),
  );
  const samples = rows.map((): Sample[] => []);
  const turns = takeTurns(
    rows.map((each) => ({ ...each, pace, params: {} })),
    () => undefined,
  );
  let open: {
    readonly row: number;
    readonly n: number;
    readonly ok: boolean;
    readonly atMs: number;
  }[] = [];
  for (let n = 0; n * EVERY_MS < UNTIL_MS; n++) {
    for (const [index, { t0Ms }] of rows.entries()) {
      const dueMs = t0Ms + n * EVERY_MS;
      for (const ended of open.filter(({ atMs }) => atMs <= dueMs))
        turns.settled(ended.row, ended.n, ended.ok, ended.atMs);
      open = open.filter(({ atMs }) => atMs > dueMs);
      if (n === (FAULT_MS - NOTICE_MS) / EVERY_MS && index === 0) turns.sampleAtFullRate(dueMs);
      if (turns.isIdle(index, n, dueMs)) continue;
      turns.fired(index, n, dueMs);
      const end = members[index]?.(dueMs) ?? 2;
      const [code, afterMs] =
        typeof end === "number" ? [SAMPLE.ok, end] : [SAMPLE[end.code], end.afterMs ?? 0];
      open.push({ row: index, n, ok: code === SAMPLE.ok, atMs: dueMs + afterMs });
      samples[index]?.push([n, code, afterMs]);
    }
  }
  return printedRun(withSamples(rows, samples), { head: "", problem: null });
}

function withSamples(
  rows: readonly ProbeRow[],
  samples: readonly (readonly Sample[])[],
): readonly RunEvent[] {
  return crashRun({
    untilMs: UNTIL_MS,
    rows: rows.map((each) => ({ row: each, behave: () => 2 })),
  }).map((event) =>
    event.type === "samples"
      ? { ...event, data: { ...event.data, shots: samples[event.data.row] ?? [] } }
      : event,
  );
}

function findRow(record: RunRecord, endpoint: string): ProbeSummary {
  const found = record.probes.find((each) => each.endpoint === endpoint);
  if (found === undefined) throw new Error(`no row of ${endpoint}`);
  return found;
}

const restored = ({ steps }: RunRecord) =>
  steps[0]?.recoveries.find(({ kind }) => kind === "serviceRestored")?.measured;

describe("sampled in turn", () => {
  test.each([1, 2, 4])(
    "a leader crash has the same recovery and bounds with a fraction of the samples (pace %i)",
    (pace) => {
      // The dead leader refuses until it is restarted; the others hold requests until one of them
      // leads.
      const members = [
        down(FAULT_MS, 25_000),
        heldRequests(FAULT_MS, 11_240, 1000),
        heldRequests(FAULT_MS, 11_240, 1000),
      ];
      const [every, inTurn] = [measureMembers(members, false), measureMembers(members, true, pace)];
      expect(restored(inTurn)).toEqual(restored(every));
      expect(restored(inTurn)?.valueMs).toBeGreaterThan(1200);
      expect(inTurn.verdict).toEqual(every.verdict);
      expect(findRow(inTurn, "m1").longestGap).toEqual(findRow(every, "m1").longestGap);
      expect(findRow(inTurn, "any").notSampled).toBe(0);
      expect(findRow(inTurn, "m2").notSampled).toBe(0);
      expect(findRow(inTurn, "m2").shots).toBeLessThan(findRow(every, "m2").shots * 0.6);
    },
  );

  test("an unannounced outage of one or all members is detected, and its bounds contain the true length", async () => {
    await assert(
      property(
        integer({ min: 3000, max: 8000 }),
        integer({ min: 1, max: 1500 }),
        integer({ min: 0, max: 2 }),
        constantFrom(1, 2, 3),
        (fromMs, lengthMs, which, pace) => {
          const one = measureMembers(
            [0, 1, 2].map((index) =>
              index === which ? refusing(fromMs, fromMs + lengthMs) : () => 2,
            ),
            true,
            pace,
          );
          // An outage shorter than a member's turn may fall between two samples.
          if (lengthMs >= 3 * pace * EVERY_MS)
            expect(findRow(one, `m${which + 1}`).gaps).toHaveLength(1);
          expect(findRow(one, "any").gaps).toEqual([]);
          const combined = findRow(
            measureMembers(
              [0, 1, 2].map(() => refusing(fromMs, fromMs + lengthMs)),
              true,
              pace,
            ),
            "any",
          );
          if (lengthMs < 2 * pace * EVERY_MS) return;
          expect(combined.gaps).toHaveLength(1);
          expect(combined.longestGap?.lowMs).toBeLessThanOrEqual(lengthMs);
          expect(combined.longestGap?.highMs).toBeGreaterThanOrEqual(lengthMs);
        },
      ),
      { seed: 3, numRuns: 80 },
    );
  });
});

test("the gap between a member's turns stays below the outage threshold", () => {
  const members = ["m1", "m2", "m3", "m4", "m5"].map((name) => ({
    name,
    clientUrl: "https://127.0.0.1:1",
  }));
  for (const type of ["etcd-write", "etcd-redundancy"]) {
    for (let everyMs = 5; everyMs <= 3000; everyMs += 5) {
      const spec = { id: "p", type, everyMs, deadlineMs: 1000, params: {} };
      const [planned] = planRows([spec], probes, { members, tls: null, kube: null }, 0);
      expect((planned?.oneIn ?? 1) * everyMs).toBeLessThanOrEqual(outageThresholdMs(everyMs) * 0.6);
    }
  }
});

/** Refuses at once. */
function refusing(fromMs: number, toMs: number): Behaviour {
  return (dueMs) => (dueMs >= fromMs && dueMs < toMs ? { code: "refused", afterMs: 1 } : 2);
}
