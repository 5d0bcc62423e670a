// Each kind of objective, on both sides of its limit, and whatever keeps it from being judged.
import { describe, expect, test } from "vitest";
import {
  ALWAYS_UP,
  at,
  firstIntent,
  judgeOne,
  objective,
  otherFault,
  probeRows,
  rto,
} from "../../test/support/judged-run.ts";
import { inEnglish, measureCrash, some } from "../../test/support/run-facts.ts";
import {
  all,
  type Behaviour,
  type CrashOptions,
  down,
  NOT_SAMPLED,
  RPO_0,
  row,
  SENTINEL_OK,
  type Timed,
} from "../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { Reach } from "../core/records/reach.ts";
import { boundWindows, judgeObjective, tooFewRequests } from "./objectives.ts";
import type { Evidence, FaultWindow } from "./recovery.ts";
import { NO_SENTINEL } from "./rpo.ts";

const blind =
  (fromMs: number, toMs: number): Behaviour =>
  (dueMs) =>
    dueMs >= fromMs && dueMs < toMs ? NOT_SAMPLED : 2;
const failedRequests = (limit: number, over = {}) =>
  objective({ kind: "failed-requests", limit }, over);
const availability = (atLeast: number, over = {}) =>
  objective({ kind: "availability", atLeast }, over);

describe("an RTO", () => {
  // The answer comes after 1002 ms, and the probe asks every 100 ms.
  test.each([
    [1102, "met", "1 s"],
    [1101, "inconclusive", "1 s ± 100 ms"],
    [900, "inconclusive", "1 s ± 100 ms"],
    [899, "missed", "1 s"],
  ])("of %i ms is %s", (limitMs, verdict, measured) => {
    const result = judgeOne(rto(limitMs));
    expect(result).toMatchObject({ verdict, measured, measuredValue: 1002 });
    expect(result.because.includes("true value lies between")).toBe(verdict === "inconclusive");
    expect(
      Object.keys(result).filter((key) => ["lostMs", "bounds", "unseen", "fault"].includes(key)),
    ).toEqual([]);
  });

  test.each([
    [29_899, "missed"],
    [29_900, "inconclusive"],
    [999_000, "inconclusive"],
  ])("of %i ms is %s if the service never returns", (limitMs, verdict) => {
    expect(judgeOne(rto(limitMs), { behave: down(10_000, 99_000) })).toMatchObject({
      verdict,
      measuredValue: null,
    });
  });

  test("of the application carries its own error bounds", () => {
    expect(judgeOne(rto(5000), { rows: probeRows({ http: down(10_000, 11_000) }) }).bounds).toEqual(
      { low: 900, high: 1102 },
    );
  });

  test("without samples is not measured", () => {
    expect(judgeOne(rto(5000), { rows: [] })).toMatchObject({
      verdict: "inconclusive",
      measured: "not measured",
    });
  });

  test("counts scattered failures as one outage, except in stored runs", () => {
    const fails = (dueMs: number) =>
      dueMs >= 10_000 && dueMs < 35_000 && dueMs % 10_000 <= 3000 && dueMs % 1000 === 0;
    const rows = probeRows({ http: (dueMs) => (fails(dueMs) ? { code: "deadline" } : 2) });
    expect(judgeOne(rto(5000), { rows, untilMs: 60_000 }).verdict).toBe("missed");
  });

  test.each<[string, CrashOptions, string]>([
    ["no outage", { behave: ALWAYS_UP }, "Writes kept working"],
    [
      "a fault too short to see",
      {
        behave: ALWAYS_UP,
        more: [at(10_200, "step.recovered", { step: "s1", startedAtMs: 10_200 })],
      },
      "No interruption was seen",
    ],
    ["a gap in the samples", { behave: blind(10_000, 12_000) }, "No interruption was seen"],
    ["a late outage", { behave: down(20_000, 22_000) }, "Writes were down for"],
    [
      "two outages",
      { behave: all(down(10_000, 13_000), down(20_000, 21_000)) },
      "recovered 3 s after etcd member m2 was killed (limit 5 s); a shorter",
    ],
    [
      "replicas",
      {
        rows: probeRows({
          "workload-ready": (dueMs) =>
            dueMs >= 10_000 && dueMs < 11_000 ? { code: "other", afterMs: 2 } : 2,
        }),
      },
      "Replicas recovered",
    ],
  ])("says what it saw: %s", (_name, options, because) => {
    expect(judgeOne(rto(5000), options)).toMatchObject({
      verdict: "met",
      because: expect.stringContaining(because),
    });
  });
});

describe("requests", () => {
  const slow: Behaviour = (dueMs) => (dueMs >= 10_000 && dueMs < 13_000 ? 50 : 2);
  const [failing, unseen] = [down(10_000, 13_000), blind(10_000, 13_000)];
  const latency = (limitMs: number, percentile: number) =>
    objective({ kind: "latency", limitMs, percentile });
  const failedShare = (atMost: number) => objective({ kind: "failed-share", atMost });

  // 30 of 300 requests are hit.
  test.each<[string, ObjectiveSpec, Behaviour, string, number | null]>([
    ["as many failures as allowed", failedRequests(30), failing, "met", 30],
    ["one more", failedRequests(29), failing, "missed", 30],
    ["unsampled ones that can't matter", failedRequests(30), unseen, "met", 0],
    ["unsampled ones that can", failedRequests(0), unseen, "inconclusive", 0],
    ["a limit that could just be exceeded", failedRequests(299), failing, "met", 30],
    ["a limit that could not", failedRequests(300), failing, "inconclusive", 30],
    ["availability at its goal", availability(0.9), failing, "met", 0.9],
    ["availability below it", availability(0.901), failing, "missed", 0.9],
    ["availability with a gap", availability(1), unseen, "inconclusive", 1],
    ["availability with too few requests", availability(0.999), ALWAYS_UP, "inconclusive", 1],
    ["a share at its limit", failedShare(0.1), failing, "met", 0.1],
    ["a share above it", failedShare(0.099), failing, "missed", 0.1],
    ["latency at its limit", latency(50, 99), slow, "met", 50],
    ["latency above it", latency(49, 91), slow, "missed", 50],
    ["slow answers beyond the percentile", latency(49, 90), slow, "met", 2],
    ["failures at the percentile", latency(5000, 99), failing, "missed", null],
    ["no samples", failedRequests(999), blind(10_000, 99_000), "inconclusive", null],
    [
      "a probe that is missing",
      failedRequests(9, { probes: ["etcd-write", "gone"] }),
      ALWAYS_UP,
      "inconclusive",
      null,
    ],
  ])("%s", (_name, spec, behave, verdict, measuredValue) => {
    expect(judgeOne(spec, { behave })).toMatchObject({ verdict, measuredValue });
  });

  test("counts and shares have error bounds", () => {
    const behave = all(failing, blind(20_000, 30_000));
    expect(judgeOne(failedRequests(0), { behave }).bounds).toEqual({ low: 30, high: 130 });
    expect(judgeOne(failedShare(0), { behave }).bounds).toEqual({
      low: expect.closeTo(0.095, 3),
      high: expect.closeTo(0.438, 3),
    });
  });

  test.each<[string, Record<string, Behaviour>, string[], string]>([
    ["the worst probe decides", { "http a": ALWAYS_UP, "http b": unseen }, [], "inconclusive"],
    [
      "a miss outweighs a doubt",
      { "http a": unseen, "http b": down(10_000, 10_100) },
      [],
      "missed",
    ],
    ["the application's requests count", { http: ALWAYS_UP, "etcd-write": failing }, [], "met"],
    [
      "unless another probe is named",
      { http: ALWAYS_UP, "etcd-write": failing },
      ["http", "etcd-write"],
      "missed",
    ],
    ["pod status doesn't count as requests", { "workload-ready": ALWAYS_UP }, [], "inconclusive"],
  ])("%s", (_name, rows, probes, verdict) => {
    expect(judgeOne(failedRequests(0, { probes }), { rows: probeRows(rows) }).verdict).toBe(
      verdict,
    );
  });

  test("etcd's requests don't stand in for an application probe that was skipped", () => {
    const skipped = at(2, "probe.skipped", { probe: "shop", why: "no Service" });
    expect(judgeOne(failedRequests(0), { behave: ALWAYS_UP, more: [skipped] }).verdict).toBe(
      "inconclusive",
    );
  });

  test("the worst probe is the one with most failures for a count, and the lowest share otherwise", () => {
    const rows = [
      ...probeRows({ "http often": down(10_000, 12_000) }),
      { row: row({ row: 1, type: "http", everyMs: 1000 }), behave: failing },
    ];
    expect(
      [failedRequests(25), availability(0.5)].map((spec) => judgeOne(spec, { rows }).measuredValue),
    ).toEqual([20, 0.9]);
  });

  test("a slow ramp-up doesn't dilute the requests at full strength", () => {
    const hold = {
      step: "s1",
      fromMs: 10_000,
      toMs: 14_000,
      proved: true,
      because: "slow",
      dose: { measured: 9, usual: 1 },
    };
    expect(
      judgeOne(availability(0.9), { behave: failing, more: [at(20_000, "step.held", hold)] })
        .verdict,
    ).toBe("missed");
  });
});

describe("an objective judges", () => {
  const SNAPSHOT = { breaks: [{ op: "snapshot.save", member: "m1", file: "/f" }] } as const;

  // Only the second step, "Other", causes an outage.
  test.each<[string, ObjectiveSpec, Timed[], string]>([
    ["the step that it names", rto(1000, { step: "Other" }), [], "missed"],
    ["the step with its id", rto(1000, { step: "s9" }), [], "missed"],
    ["nothing if that step never ran", rto(1000, { step: "Third" }), [], "inconclusive"],
    ["every fault", rto(1000), [], "missed"],
    ["only the step that it names", rto(1000, { step: "s1" }), [], "met"],
    ["requests across all faults", failedRequests(0), [], "missed"],
    ["requests of one step", failedRequests(0, { step: "s1" }), [], "met"],
  ])("%s", (_name, spec, more, verdict) => {
    expect(
      judgeOne(spec, { behave: down(30_000, 32_000), more: [...otherFault(30_000), ...more] })
        .verdict,
    ).toBe(verdict);
  });

  test("a fault, and not the snapshot before it", () => {
    const result = judgeOne(rto(9000), {
      more: [firstIntent(SNAPSHOT), ...otherFault(30_000, { victims: [] })],
    });
    expect([result.unseen, result.fault]).toEqual([true, undefined]);
  });
});

describe("a fault that proves nothing", () => {
  const ENDED = {
    more: [at(13_000, "fault.ended", { step: "s1", atMs: 13_000, because: "restarted" })],
  };
  const LAPSED = { more: [at(25_000, "deadman.lapsed", { step: "s1" })] };
  const data = { ...SENTINEL_OK, lost: 1 };

  test.each<[string, ObjectiveSpec, string[]]>([
    ["a met RTO", rto(5000), ["met", "inconclusive", "inconclusive"]],
    ["a missed RTO", rto(10), ["missed", "inconclusive", "missed"]],
    [
      "a met RPO",
      objective({ kind: "rpo-writes", limit: 1 }),
      ["met", "inconclusive", "inconclusive"],
    ],
    ["a missed RPO", RPO_0, ["missed", "missed", "missed"]],
    ["few failed requests", failedRequests(99), ["met", "inconclusive", "inconclusive"]],
    ["too many failed requests", failedRequests(0), ["missed", "missed", "missed"]],
  ])("%s: proved, unproved, ended early", (_name, spec, verdicts) => {
    expect(
      [{}, { proved: false }, ENDED].map((each) => judgeOne(spec, { data, ...each }).verdict),
    ).toEqual(verdicts);
    expect(judgeOne(spec, { data, ...LAPSED })).toMatchObject({
      verdict: "inconclusive",
      measuredValue: null,
    });
  });

  test("an alarm is not judged if the fault ended early", () => {
    const detection = objective({
      kind: "detection",
      limitMs: 5000,
      of: "firing",
      alert: "EtcdDown",
    });
    expect(judgeOne(detection, ENDED)).toMatchObject({
      verdict: "inconclusive",
      because: expect.stringContaining("ended early"),
    });
  });

  const MISSED: Reach = { lost: [], missedProbes: ["workload-ready"] };
  test.each<[string, Reach, CrashOptions["started"], string]>([
    ["hit a watched pod", { lost: [] }, {}, "met"],
    ["hit none", MISSED, {}, "inconclusive"],
    ["hit the control plane instead", { ...MISSED, hitsControlPlane: true }, {}, "met"],
  ])("replicas stayed ready, and the fault %s", (_name, reach, started, verdict) => {
    const options = {
      rows: probeRows({ "workload-ready": ALWAYS_UP }),
      more: [firstIntent({ reach })],
      started: { ...started },
    };
    for (const spec of [rto(5000), availability(0.9)])
      expect(judgeOne(spec, options)).toMatchObject({ verdict });
  });
});

const [, CALM] = measureCrash();
const [WINDOW = some<FaultWindow>({})] = CALM.windows;

/** "read" breaks nothing, "net" has no victim, and the others have one. */
function withWindows(ids: string, evidence: Evidence = CALM): Evidence {
  const windows = ids
    .split(" ")
    .filter(Boolean)
    .map((id, index) => ({
      ...WINDOW,
      stepId: id,
      stepName: `Step ${id}`,
      faultAtMs: WINDOW.faultAtMs + index,
      isFault: !id.startsWith("read"),
      victims: id === "net" ? [] : WINDOW.victims,
    }));
  return { ...evidence, windows };
}

test.each<[ObjectiveSpec, string, string]>([
  [rto(1), "", ""],
  [rto(1), "read read2", "read"],
  [rto(1), "read net", "net"],
  [rto(1), "read net a b", "net a b"],
  [rto(1, { step: "b" }), "a b", "b"],
  [rto(1, { step: "Step b" }), "a b", "b"],
  [rto(1, { step: "c" }), "a b", ""],
])("the faults that an objective binds (%#)", (spec, ids, bound) => {
  const windows = boundWindows(spec, withWindows(ids));
  expect(windows.map(({ stepId }) => stepId)).toEqual(bound.split(" ").filter(Boolean));
});

test.each<[ObjectiveSpec, string, RegExp | null]>([
  [rto(1), "read a", null],
  [rto(1, { step: "c" }), "a b", null],
  [rto(1), "a b", /^after .*killed$/],
  [failedRequests(0), "a b", /1 later fault$/],
  [RPO_0, "read a b", /^over the run's 2 faults$/],
])("only one of several faults is named (%#)", (spec, ids, fault) => {
  const result = judgeObjective(spec, withWindows(ids), NO_SENTINEL);
  expect("fault" in result).toBe(fault !== null);
  expect(inEnglish(result.fault)).toEqual(fault && expect.stringMatching(fault));
});

test("only an objective that counts requests of a fault can have too few", () => {
  expect(tooFewRequests(failedRequests(300), CALM)?.waitMs).toBe(100);
  expect(tooFewRequests(failedRequests(300), withWindows(""))).toBeNull();
  expect(tooFewRequests(rto(1), CALM)).toBeNull();
});

const OUTAGE = down(10_000, 12_000);
const measured = (probes: Parameters<typeof probeRows>[0]) =>
  measureCrash({ rows: probeRows(probes) })[1];
const recovery = (of: "redundancyRestored" | "serviceRestored", limitMs: number) =>
  objective({ kind: "rto", of, limitMs });

test.each<[string, ObjectiveSpec, Evidence, string | undefined, RegExp]>([
  [
    "writes",
    rto(9000),
    measured({ "etcd-write": OUTAGE }),
    undefined,
    /^Writes recovered 2 s after [^;]*$/,
  ],
  [
    "replicas",
    rto(9000),
    measured({ "workload-ready": (ms) => (OUTAGE(ms) === 2 ? 2 : { code: "other" }) }),
    "replicas",
    /^Replicas recovered/,
  ],
  [
    "the API",
    rto(9000),
    measured({ "api-read": OUTAGE, http: ALWAYS_UP }),
    "api",
    /^The API recovered/,
  ],
  [
    "only new connections to the API",
    rto(9000),
    measured({ "api-read": ALWAYS_UP, "api-read api-connect": OUTAGE, http: ALWAYS_UP }),
    "api",
    /^New API connections recovered/,
  ],
  [
    "one page of two",
    rto(9000, { probes: ["a"] }),
    measured({ "http a": OUTAGE, "http b": ALWAYS_UP }),
    "probes",
    /^"a" recovered/,
  ],
  [
    "writes beside a page",
    rto(9000, { probes: ["etcd-write"] }),
    measured({ "etcd-write": OUTAGE, http: ALWAYS_UP }),
    "probes",
    /^Writes recovered/,
  ],
  [
    "redundancy",
    recovery("redundancyRestored", 99_000),
    measured({ "workload-ready": OUTAGE }),
    undefined,
    /^Full redundancy/,
  ],
  [
    "a service that stays down",
    rto(1),
    measured({ http: down(10_000, 99_000) }),
    undefined,
    /^Service had not.*\)\.$/,
  ],
])("the subject of a recovery of %s", (_name, spec, evidence, subject, because) => {
  const result = judgeObjective(spec, evidence, NO_SENTINEL);
  expect([result.subject, inEnglish(result.because)]).toEqual([
    subject,
    expect.stringMatching(because),
  ]);
  expect("bounds" in result).toBe(evidence.timelines.size > 1);
});

test.each<[Partial<FaultWindow>, string]>([
  [{}, "kept working"],
  [{ repairsAtMs: [10_001] }, "No interruption was seen"],
  [{ repairsAtMs: [10_001], isFault: false }, "kept working"],
])("a fault with %j may be too short to show that writes kept working", (more, words) => {
  const evidence = { ...CALM, windows: [{ ...WINDOW, ...more }] };
  expect(inEnglish(judgeObjective(rto(9000), evidence, NO_SENTINEL).because)).toContain(words);
});

const GAP = blind(20_000, 21_000);

test.each<[string, Parameters<typeof probeRows>[0], number | undefined]>([
  ["the runner", { "http a": GAP }, 1000],
  ["a pod", { "service a": GAP, "http b": ALWAYS_UP }, undefined],
  ["both", { "service a": GAP, "http b": GAP }, 1000],
])("samples that %s lost show a busy machine for %i ms", (_name, probes, lostMs) => {
  for (const spec of [failedRequests(0), rto(700)]) {
    const result = judgeObjective(spec, measured(probes), NO_SENTINEL);
    expect([result.verdict, result.lostMs]).toEqual(["inconclusive", lostMs]);
  }
});
