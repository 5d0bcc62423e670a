import { expect, test } from "vitest";
import { mentions, reports } from "../../test/support/message-values.ts";
import { printedRun } from "../../test/support/printed-run.ts";
import { crashRun, heldRequests, RTO_5S } from "../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { AlarmSeen } from "../core/records/alarm.ts";
import type { EventBody } from "../core/records/event.ts";
import type { RunRecord } from "../core/records/record.ts";
import { CHINESE } from "../text/languages.ts";

const WHOLE = { head: "h".repeat(64), problem: null };
type DetectionThreshold = Extract<ObjectiveSpec["promise"], { kind: "detection" }>;
/** Seconds since the run started; the fault is injected at 10 s and its undo begins at 25 s. */
type Observation = readonly [second: number, stage: AlarmSeen["stage"], more?: Partial<AlarmSeen>];

function detectionObjective(
  limitMs: number,
  of: DetectionThreshold["of"] = "received",
): ObjectiveSpec {
  return {
    id: "told",
    promise: { kind: "detection", limitMs, of, alert: "EtcdDown" },
    probes: [],
    step: null,
    source: null,
  };
}

function fold(objective: ObjectiveSpec, sights: readonly Observation[], proved = true): RunRecord {
  const more = sights.map(([second, stage, over]): readonly [number, EventBody] => {
    const atMs = second * 1000;
    return [
      atMs,
      { type: "alarm.seen", data: { alert: "EtcdDown", stage, atMs, resolutionMs: 0, ...over } },
    ];
  });
  return printedRun(
    crashRun({
      started: { objectives: [RTO_5S, objective] },
      behave: heldRequests(10_000, 11_240),
      proved,
      more,
    }),
    WHOLE,
  );
}

const QUIET: Observation = [5, "quiet"];

test.each<{
  name: string;
  objective: ObjectiveSpec;
  sights: readonly Observation[];
  verdict: string;
  says: unknown;
}>([
  {
    name: "delivered in time",
    objective: detectionObjective(10_000),
    sights: [QUIET, [13, "pending"], [15, "firing"], [18, "received"], [40, "quiet"]],
    verdict: "met",
    says: reports("EtcdDown", "delivered", "8 s", "m2", "10 s"),
  },
  {
    name: "a message about an alarm that was over, and none about this one",
    objective: detectionObjective(10_000),
    sights: [QUIET, [12, "received"], [13, "quiet"], [14, "firing"], [40, "firing"]],
    verdict: "missed",
    says: mentions("firing", "4 s"),
  },
  {
    name: "could not be seen while the fault was in",
    objective: detectionObjective(10_000, "firing"),
    sights: [QUIET, [13, "unread", { why: "no such label" }], [40, "quiet"]],
    verdict: "inconclusive",
    says: mentions("no such label"),
  },
  {
    name: "delivered too late",
    objective: detectionObjective(5000),
    sights: [QUIET, [17, "firing"], [18, "received"], [40, "quiet"]],
    verdict: "missed",
    says: reports("EtcdDown", "delivered", "8 s", "m2", "5 s"),
  },
  {
    name: "seen only by looking, and the limit lies between two looks",
    objective: detectionObjective(5000, "firing"),
    sights: [QUIET, [16, "firing", { resolutionMs: 2000 }], [40, "quiet"]],
    verdict: "inconclusive",
    says: mentions("between", "4 s", "6 s"),
  },
  {
    name: "a later stage stands for an earlier one that no look saw",
    objective: detectionObjective(10_000, "pending"),
    sights: [QUIET, [14, "firing"], [40, "quiet"]],
    verdict: "met",
    says: mentions("pending", "4 s"),
  },
  {
    name: "acknowledged by a person",
    objective: detectionObjective(20_000, "acknowledged"),
    sights: [
      QUIET,
      [17, "firing"],
      [18, "received"],
      [28, "acknowledged", { by: "ann" }],
      [40, "quiet"],
    ],
    verdict: "met",
    says: mentions("EtcdDown", "acknowledged", "ann", "18 s"),
  },
  {
    name: "told, and nobody answered, also after the undo",
    objective: detectionObjective(20_000, "acknowledged"),
    sights: [QUIET, [18, "received"], [40, "received"]],
    verdict: "missed",
    says: reports("EtcdDown", "not acknowledged", "20 s", "m2", "delivered", "8 s"),
  },
  {
    name: "a rule that is not there",
    objective: detectionObjective(60_000),
    sights: [
      [5, "noRule"],
      [40, "noRule"],
    ],
    verdict: "missed",
    says: reports("No alarm", "no alerting rule", "EtcdDown"),
  },
  {
    name: "fired, and went nowhere",
    objective: detectionObjective(12_000),
    sights: [QUIET, [14, "firing"], [40, "firing"]],
    verdict: "missed",
    says: mentions("not delivered", "12 s", "m2", "firing", "4 s"),
  },
  {
    name: "a fault that was undone before the limit",
    objective: detectionObjective(20_000),
    sights: [QUIET, [40, "quiet"]],
    verdict: "inconclusive",
    says: mentions("not delivered", "only 15 s", "20 s"),
  },
  {
    name: "raised before the fault",
    objective: detectionObjective(20_000),
    sights: [
      [5, "firing"],
      [12, "received"],
      [40, "firing"],
    ],
    verdict: "inconclusive",
    says: mentions("already firing before"),
  },
  {
    name: "looked for too short a time",
    objective: detectionObjective(12_000),
    sights: [QUIET, [15, "quiet"]],
    verdict: "inconclusive",
    says: mentions("5 s", "observed"),
  },
  {
    name: "Prometheus did not answer",
    objective: detectionObjective(12_000, "firing"),
    sights: [QUIET, [40, "unread", { why: "HTTP 503" }]],
    verdict: "inconclusive",
    says: mentions("HTTP 503"),
  },
  {
    name: "Prometheus did not answer, and nothing was delivered either",
    objective: detectionObjective(12_000),
    sights: [QUIET, [40, "unread", { why: "HTTP 503" }]],
    verdict: "missed",
    says: mentions("not delivered within", "12 s"),
  },
  {
    name: "nobody looked",
    objective: detectionObjective(12_000),
    sights: [],
    verdict: "inconclusive",
    says: mentions("was not monitored after the fault"),
  },
])("$name", ({ objective, sights, verdict, says }) => {
  const record = fold(objective, sights);
  const judged = record.objectives.find(({ spec }) => spec.id === "told");
  expect(judged).toMatchObject({ verdict });
  expect(judged?.because).toEqual(says);
});

test("an undelivered alarm fails a drill that recovered in time", () => {
  const record = fold(detectionObjective(60_000), [
    [5, "noRule"],
    [40, "noRule"],
  ]);
  expect(record.objectives.map(({ verdict }) => verdict)).toEqual(["met", "missed"]);
  expect(record).toMatchObject({ outcome: "failed", exitCode: 1 });
  expect(record.verdict).toEqual(reports("Failed", "no alerting rule", "EtcdDown"));
});

test("the alarm objective is inconclusive if the fault was not confirmed", () => {
  const record = fold(
    detectionObjective(60_000),
    [
      [5, "noRule"],
      [40, "noRule"],
    ],
    false,
  );
  expect(record.objectives[1]).toMatchObject({ verdict: "inconclusive" });
});

test("the detection verdict is translated into Chinese", () => {
  const events = crashRun({
    started: { objectives: [detectionObjective(10_000)] },
    more: [
      [
        18_000,
        {
          type: "alarm.seen",
          data: { alert: "EtcdDown", stage: "received", atMs: 18_000, resolutionMs: 0 },
        },
      ],
    ],
  });
  const [judged] = printedRun(events, { ...WHOLE, language: CHINESE }).objectives;
  expect(judged).toMatchObject({
    promise: "告警送达 ≤ 10 s",
    because: "etcd 成员 m2 被强制终止后 8 s 告警“EtcdDown”送达（上限 10 s）。",
  });
});
