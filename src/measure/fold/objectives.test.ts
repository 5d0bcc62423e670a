import { expect, test } from "vitest";
import { printedRun } from "../../../test/support/printed-run.ts";
import {
  all,
  type CrashOptions,
  crashRun,
  down,
  heldRequests,
  NOT_SAMPLED,
  RPO_0,
  RTO_5S,
  row,
  SENTINEL_OK,
} from "../../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../../core/objective.ts";
import type { RunRecord } from "../../core/records/record.ts";

const WHOLE = { head: "h".repeat(64), problem: null };

function fold(options: CrashOptions = {}): RunRecord {
  return printedRun(crashRun(options), WHOLE);
}

function withObjectives(...objectives: readonly ObjectiveSpec[]): Pick<CrashOptions, "started"> {
  return { started: { objectives } };
}

function rto(limitMs: number, over: Partial<ObjectiveSpec> = {}): ObjectiveSpec {
  return { ...RTO_5S, promise: { kind: "rto", limitMs, of: "serviceRestored" }, ...over };
}

/** 6 s of writes are lost from second 1 on, and a snapshot is verified from second 2 to 5. */
function lostWhileProving(limitMs: number): CrashOptions {
  const op = { op: "snapshot.verify", file: "/s/a.db", sentinelPrefix: null } as const;
  const act = { step: "s1", phase: "break", index: 0, op, exact: "", startedAtMs: 2000, tookMs: 3000, ok: true, evidence: null } as const;
  return {
    ...withObjectives({ ...RPO_0, promise: { kind: "rpo-time", limitMs } }),
    data: { ...SENTINEL_OK, lost: 120, lostMs: 6000, lostFromMs: 1000 },
    more: [[5000, { type: "act", data: act }]],
  };
}

test.each<{ name: string; options: CrashOptions; verdict: string; says: string }>([
  {
    name: "within the bound",
    options: withObjectives(rto(1300)),
    verdict: "met",
    says: "recovered 1.24 s after etcd member m2 was killed",
  },
  {
    name: "on both sides of the bound",
    options: withObjectives(rto(1250)),
    verdict: "inconclusive",
    says: "1.24 s ± 20 ms after etcd member m2 was killed (limit 1.25 s); the true value lies between 1.22 s and 1.26 s",
  },
  {
    name: "value beyond, lower bound within",
    options: withObjectives(rto(1230)),
    verdict: "inconclusive",
    says: "the true value lies between",
  },
  { name: "beyond the bound", options: withObjectives(rto(1200)), verdict: "missed", says: "recovered 1.24 s after" },
  {
    name: "probe that does not exist",
    options: withObjectives(rto(5000, { probes: ["nope"] })),
    verdict: "inconclusive",
    says: 'no samples of probe "nope"',
  },
  {
    name: "step that broke nothing",
    options: withObjectives(rto(5000, { step: "Other" })),
    verdict: "inconclusive",
    says: 'step "Other" broke nothing',
  },
  {
    name: "no probes named: those that stand for clients",
    options: withObjectives(rto(5000, { probes: [] })),
    verdict: "met",
    says: "Writes recovered",
  },
  {
    name: "never interrupted",
    options: { ...withObjectives(rto(5000)), behave: () => 2 },
    verdict: "met",
    says: "Writes kept working after etcd member m2 was killed",
  },
  {
    name: "a fault that is shorter than the probes can see",
    options: { ...withObjectives(rto(60_000)), rows: [{ row: row({ everyMs: 8000 }), behave: () => 2 }] },
    verdict: "met",
    says: "No interruption was seen after etcd member m2 was killed",
  },
  {
    name: "interrupted twice: the longest counts",
    options: { ...withObjectives(rto(5000)), behave: all(down(10_000, 11_000), down(26_000, 26_400)) },
    verdict: "met",
    says: "Writes recovered 1 s after etcd member m2 was killed (limit 5 s); other interruptions were shorter.",
  },
  {
    name: "interrupted only some time after the fault",
    options: { ...withObjectives(rto(5000)), behave: down(26_000, 34_000) },
    verdict: "missed",
    says: "Writes failed for 8.02 s, starting 16 s after etcd member m2 was killed (limit 5 s).",
  },
  {
    name: "still down when sampling ended, before the limit",
    options: { ...withObjectives(rto(60_000)), behave: down(10_000, 99_000) },
    verdict: "inconclusive",
    says: "had not come back",
  },
  {
    name: "much not sampled, in stretches too short to hide an interruption",
    options: { ...withObjectives(rto(9000)), behave: (dueMs) => (dueMs % 1000 < 220 && dueMs > 12_000 ? NOT_SAMPLED : 2) },
    verdict: "met",
    says: "up to 260 ms may have gone unseen",
  },
  {
    name: "redundancy",
    options: withObjectives({ ...RTO_5S, promise: { kind: "rto", limitMs: 20_000, of: "redundancyRestored" } }),
    verdict: "met",
    says: "Full redundancy was back 16.5 s after",
  },
  {
    name: "normal",
    options: withObjectives({ ...RTO_5S, promise: { kind: "rto", limitMs: 20_000, of: "normalRestored" } }),
    verdict: "missed",
    says: "Normal operation was back 25 s",
  },
  {
    name: "no loss",
    options: withObjectives(RPO_0),
    verdict: "met",
    says: "None of 500 acknowledged writes was lost (limit 0 writes)",
  },
  {
    name: "loss",
    options: { ...withObjectives(RPO_0), data: { ...SENTINEL_OK, lost: 1, lostMs: 50 } },
    verdict: "missed",
    says: "1 of 500 acknowledged writes was lost",
  },
  {
    name: "loss within what is allowed",
    options: { ...withObjectives({ ...RPO_0, promise: { kind: "rpo-writes", limit: 14 } }), data: { ...SENTINEL_OK, lost: 14 } },
    verdict: "met",
    says: "14 of 500 acknowledged writes were lost, within the limit of 14 writes.",
  },
  {
    name: "loss in time",
    options: {
      ...withObjectives({ ...RPO_0, promise: { kind: "rpo-time", limitMs: 1000 } }),
      data: { ...SENTINEL_OK, lost: 30, lostMs: 1500 },
    },
    verdict: "missed",
    says: "1.5 s of writes were lost, 30 of 500 acknowledged (limit 1 s)",
  },
  {
    name: "loss in time that is within the limit with its resolution",
    options: {
      ...withObjectives({ ...RPO_0, promise: { kind: "rpo-time", limitMs: 1550 } }),
      data: { ...SENTINEL_OK, lost: 3, lostMs: 1500 },
    },
    verdict: "met",
    says: "1.5 s of writes were lost, within the 1.55 s limit.",
  },
  {
    name: "loss in time that its resolution takes over the limit",
    options: {
      ...withObjectives({ ...RPO_0, promise: { kind: "rpo-time", limitMs: 1549 } }),
      data: { ...SENTINEL_OK, lost: 3, lostMs: 1500 },
    },
    verdict: "inconclusive",
    says: "the true value lies between 1.45 s and 1.55 s",
  },
  {
    name: "loss in time, part of it while a snapshot was proved",
    options: lostWhileProving(4000),
    verdict: "met",
    says: "6 s of writes were lost, 120 of 500 acknowledged (limit 4 s); the 3 s in which Firedrill proved the snapshot do not count",
  },
  {
    name: "loss in time beyond the limit, whatever was proved meanwhile",
    options: lostWhileProving(2000),
    verdict: "missed",
    says: "6 s of writes were lost, 120 of 500 acknowledged (limit 2 s)",
  },
  {
    name: "nothing lost in time",
    options: withObjectives({ ...RPO_0, promise: { kind: "rpo-time", limitMs: 0 } }),
    verdict: "met",
    says: "None of 500",
  },
  { name: "no data check", options: { ...withObjectives(RPO_0), data: null }, verdict: "inconclusive", says: "not checked" },
  {
    name: "incomplete data check",
    options: { ...withObjectives(RPO_0), data: { ...SENTINEL_OK, complete: false, problem: "no quorum" } },
    verdict: "inconclusive",
    says: "did not finish: no quorum",
  },
  {
    name: "nothing acknowledged",
    options: { ...withObjectives(RPO_0), data: { ...SENTINEL_OK, acked: 0 } },
    verdict: "inconclusive",
    says: "No write was acknowledged",
  },
  {
    name: "revision went back",
    options: { ...withObjectives(RPO_0), data: { ...SENTINEL_OK, wentBackwards: true } },
    verdict: "missed",
    says: "watchers cannot notice",
  },
  {
    name: "nothing lost to an unproved fault",
    options: { ...withObjectives(RPO_0), proved: false },
    verdict: "inconclusive",
    says: "not confirmed",
  },
  {
    name: "loss under an unproved fault is still a loss",
    options: { ...withObjectives(RPO_0), proved: false, data: { ...SENTINEL_OK, lost: 1 } },
    verdict: "missed",
    says: "1 of 500",
  },
  {
    name: "availability",
    options: { ...withObjectives({ ...RPO_0, promise: { kind: "availability", atLeast: 0.9 } }), behave: down(10_000, 13_000) },
    verdict: "met",
    says: "90 % of 1500 requests",
  },
  {
    name: "availability missed",
    options: { ...withObjectives({ ...RPO_0, promise: { kind: "availability", atLeast: 0.95 } }), behave: down(10_000, 13_000) },
    verdict: "missed",
    says: "(objective 95 %)",
  },
  {
    name: "no interruption seen, but a stall could hide one within the limit",
    options: { ...withObjectives(rto(5000)), behave: (dueMs) => (dueMs >= 10_000 && dueMs < 12_000 ? NOT_SAMPLED : 2) },
    verdict: "met",
    says: "No interruption was seen after etcd member m2 was killed, but one of up to 2.04 s may have gone unseen",
  },
  {
    name: "no interruption seen, but a stall could hide one beyond the limit",
    options: { ...withObjectives(rto(1500)), behave: (dueMs) => (dueMs >= 10_000 && dueMs < 12_000 ? NOT_SAMPLED : 2) },
    verdict: "inconclusive",
    says: "the true value lies between 0 ms and 2.04 s",
  },
  {
    name: "availability with short stalls only",
    options: {
      ...withObjectives({ ...RPO_0, promise: { kind: "availability", atLeast: 0.99 } }),
      behave: (dueMs) => (dueMs % 2000 < 100 ? NOT_SAMPLED : 2),
    },
    verdict: "inconclusive",
    says: "75 requests not sampled could decide",
  },
  {
    name: "availability that holds even if all that was not sampled had failed",
    options: {
      ...withObjectives({ ...RPO_0, promise: { kind: "availability", atLeast: 0.95 } }),
      behave: (dueMs) => (dueMs % 2000 < 100 ? NOT_SAMPLED : 2),
    },
    verdict: "met",
    says: "100 % of 1425 requests",
  },
  {
    name: "not sampled within what counts as an outage anyway",
    options: {
      ...withObjectives(rto(20_000)),
      behave: (dueMs) => (dueMs >= 12_000 && dueMs < 22_000 ? NOT_SAMPLED : down(10_000, 23_000)(dueMs)),
    },
    verdict: "met",
    says: "Writes recovered 13 s after",
  },
  {
    name: "not sampled just before it was back",
    options: {
      ...withObjectives(rto(20_000)),
      behave: (dueMs) => (dueMs >= 12_000 && dueMs < 13_000 ? NOT_SAMPLED : heldRequests(10_000, 15_000)(dueMs)),
    },
    verdict: "met",
    says: "Writes recovered 5 s after",
  },
  {
    name: "availability that what was not sampled could decide",
    options: {
      ...withObjectives({ ...RPO_0, promise: { kind: "availability", atLeast: 0.99 } }),
      behave: (dueMs) => (dueMs >= 20_000 && dueMs < 21_000 ? NOT_SAMPLED : 2),
    },
    verdict: "inconclusive",
    says: "50 requests not sampled could decide",
  },
])("objective: $name", ({ options, verdict, says }) => {
  const [objective] = fold(options).objectives;
  expect(objective).toMatchObject({ verdict, because: expect.stringContaining(says) as string });
});

test("redundancy lost again during the undo is timed to its last return, from both the fault and the repair", () => {
  const behave = all(down(10_000, 15_000), down(26_000, 30_000));
  const rows = [
    { row: row(), behave: heldRequests(10_000, 11_240) },
    { row: row({ row: 1, probe: "redundancy", type: "etcd-redundancy", everyMs: 200 }), behave },
  ];
  const recovery = fold({ rows }).steps[0]?.recoveries.find(({ kind }) => kind === "redundancyRestored");
  expect(recovery).toMatchObject({ measured: { valueMs: 20_002 }, longest: { valueMs: 5002 }, sinceRepairMs: 5002 });
  expect(recovery?.why).toContain("interrupted 2 times: 5 s from the fault on, 4.2 s from 15.8 s after the fault");
});

test("redundancy is restored only when the runner and the probes both see it", () => {
  const rows = [
    { row: row(), behave: heldRequests(10_000, 11_240) },
    { row: row({ row: 1, probe: "redundancy", type: "kube-redundancy", everyMs: 200 }), behave: down(20_000, 30_000) },
  ];
  const spec = { ...RTO_5S, promise: { kind: "rto", limitMs: 18_000, of: "redundancyRestored" } } as const;
  const { steps, objectives } = fold({ ...withObjectives(spec), rows });
  expect(steps[0]?.recoveries.find(({ kind }) => kind === "redundancyRestored")).toMatchObject({ measured: { valueMs: 20_002 } });
  expect(objectives[0]).toMatchObject({
    verdict: "missed",
    because: "Full redundancy was back 20 s after etcd member m2 was killed (limit 18 s).",
  });
});

test("an objective source left at the template's text is reported as an example", () => {
  const sources = ["Replace this with where the promise was made.", "Replace with your own", "BIA row 4"];
  const { objectives } = fold(withObjectives(...sources.map((source, at) => rto(5000, { id: `o${at}`, source }))));
  const example = "example value, not an agreed limit";
  expect(objectives.map(({ spec }) => spec.source)).toEqual([example, example, "BIA row 4"]);
});

test("a verdict names the objective nearest to its limit, or furthest beyond it", () => {
  expect(fold(withObjectives(rto(9000, { id: "a" }), rto(2000, { id: "b" }))).verdict).toContain("(limit 2 s)");
  expect(fold({ ...withObjectives(rto(1000, { id: "a" }), rto(200, { id: "b" }), rto(5000, { id: "c" })) }).verdict).toBe(
    "Failed: writes recovered 1.24 s after etcd member m2 was killed (limit 200 ms).",
  );
});

test("the headline prefers an observed outage to a possible unseen one", () => {
  const rows = [
    { row: row({ probe: "writes" }), behave: down(10_000, 11_240) },
    { row: row({ row: 1, probe: "reads", type: "etcd-read" }), behave: () => 2 },
  ];
  const calm = rto(60, { id: "reads-on", probes: ["reads"] });
  const { objectives, verdict } = fold({ rows, ...withObjectives(calm, rto(9000, { probes: ["writes"] })) });
  expect(objectives.map(({ unseen, verdict: given }) => [unseen, given])).toEqual([
    [true, "met"],
    [undefined, "met"],
  ]);
  expect(verdict).toMatch(/^Passed: writes recovered 1\.2\d s after/);
});

test("the headline leads with the service and mentions data loss whatever the outcome", () => {
  const verified = rto(17_100, { id: "data", promise: { kind: "rto", limitMs: 18_100, of: "dataVerified" } });
  const data = { ...SENTINEL_OK, lost: 30, lostMs: 1500 };
  const loss: ObjectiveSpec = { ...RPO_0, promise: { kind: "rpo-time", limitMs: 60_000 } };
  expect(fold({ ...withObjectives(verified, rto(9000), loss), data }).verdict).toBe(
    "Passed: writes recovered 1.24 s after etcd member m2 was killed (limit 9 s). 1.5 s of writes were lost, within the 60 s limit.",
  );
  expect(fold({ ...withObjectives(rto(1000), loss), data }).verdict).toBe(
    "Failed: writes recovered 1.24 s after etcd member m2 was killed (limit 1 s). 1.5 s of writes were lost, within the 60 s limit.",
  );
});
