import { expect, test } from "vitest";
import { ALWAYS_UP, objective, probeRows } from "../../test/support/judged-run.ts";
import { mentions } from "../../test/support/message-values.ts";
import { inEnglish, measureCrash, some } from "../../test/support/run-facts.ts";
import { all, type Behaviour, down, NOT_SAMPLED } from "../../test/support/synthetic-run.ts";
import type { RequestThreshold } from "../core/objective.ts";
import type { Evidence, FaultWindow } from "./recovery.ts";
import {
  countedTimelines,
  describeCountedFaults,
  findShortfall,
  judgeRequests,
  type RequestQuery,
} from "./requests.ts";

const blind =
  (fromMs: number, toMs: number): Behaviour =>
  (ms) =>
    ms >= fromMs && ms < toMs ? NOT_SAMPLED : 2;

/** Each probe but "late" sends 300 requests after the fault. */
const [, MEASURED] = measureCrash({
  rows: probeRows({
    "http up": ALWAYS_UP,
    "http flaky": down(20_000, 20_300),
    "http slow": (ms) => (ms >= 20_000 ? 50 : 2),
    "http late": blind(10_000, 30_000),
    "http blind": blind(5000, 99_000),
    "http unsure": all(down(20_000, 20_100), blind(30_000, 31_000)),
    "http retired": ALWAYS_UP,
    "http retired-flaky": down(20_000, 20_300),
    "workload-ready pods": down(20_000, 20_300),
    "etcd-write etcd": ALWAYS_UP,
  }),
});
const EVIDENCE: Evidence = {
  ...MEASURED,
  timelines: new Map(
    [...MEASURED.timelines].map(([probe, each]) => [
      probe,
      probe.startsWith("retired") ? { ...each, series: { ...each.series, isRetired: true } } : each,
    ]),
  ),
};
const [WINDOW = some<FaultWindow>({})] = EVIDENCE.windows;

const count = (limit: number) => ({ kind: "failed-requests", limit }) as const;
const share = (atMost: number) => ({ kind: "failed-share", atMost }) as const;
const availability = (atLeast: number) => ({ kind: "availability", atLeast }) as const;
const latency = (percentile: number, limitMs: number) =>
  ({ kind: "latency", percentile, limitMs }) as const;

interface Variation {
  readonly step?: string;
  readonly window?: Partial<FaultWindow>;
  readonly evidence?: Partial<Evidence>;
}

function ask(
  promise: RequestThreshold,
  probes: string,
  { step, window, evidence }: Variation = {},
): RequestQuery {
  return {
    spec: objective(promise, { probes: probes.split(" ").filter(Boolean), step: step ?? null }),
    promise,
    window: { ...WINDOW, ...window },
    evidence: { ...EVIDENCE, ...evidence },
  };
}

const EARLY = { untilMs: 20_000 };

test.each<[RequestThreshold, string, string, number | null, Variation?]>([
  [count(3), "up flaky", "met", 3],
  [count(2), "up flaky", "missed", 3],
  [count(2), "unsure flaky", "missed", 3],
  [count(5), "flaky unsure", "inconclusive", 1],
  [count(0), "flaky", "missed", 3, { window: EARLY }],
  [count(0), "flaky", "met", 0, { window: EARLY, step: "s1" }],
  [count(0), "up absent", "inconclusive", null],
  [count(0), "blind", "inconclusive", null],
  [count(0), "retired", "inconclusive", null],
  [count(0), "up retired-flaky", "missed", 3],
  [share(0.01), "flaky", "met", 0.01],
  [share(0.009), "flaky", "missed", 0.01],
  [availability(0.99), "flaky", "met", 0.99],
  [availability(0.991), "flaky", "missed", 0.99],
  [availability(0.99), "unsure", "inconclusive", 289 / 290],
  [availability(0.999), "up", "inconclusive", 1],
  [count(300), "up", "inconclusive", 0],
  [latency(50, 50), "slow", "met", 50],
  [latency(50, 49), "slow", "missed", 50],
  [latency(99.5, 50), "flaky", "missed", null],
])("%j of %s is %s", (promise, probes, verdict, measuredValue, variation) => {
  expect(judgeRequests(ask(promise, probes, variation))).toMatchObject({ verdict, measuredValue });
});

test.each<[RequestThreshold, string, object]>([
  [
    count(5),
    "unsure",
    { bounds: { low: 1, high: 11 }, lostMs: 1000, because: mentions("10 requests went unsampled") },
  ],
  [
    share(0.5),
    "flaky",
    {
      measured: "1 %",
      bounds: { low: expect.closeTo(2 / 300, 9), high: expect.closeTo(4 / 300, 9) },
    },
  ],
  [share(0.5), "up", { bounds: { low: 0 } }],
  [availability(0.5), "pods", { subject: "replicas", because: mentions("replicas ready") }],
  [availability(0.5), "up", { because: mentions("300 requests", "succeeded") }],
  [latency(50, 50), "slow", { because: mentions("p50", "50 ms", "limit 50 ms") }],
  [latency(99.5, 1), "flaky", { measured: "3 of 300 requests failed" }],
])("the figures of %j of %s", (promise, probes, expected) => {
  expect(inEnglish(judgeRequests(ask(promise, probes)))).toMatchObject(expected);
});

test.each<[string, RequestThreshold, string, number | null, Variation?]>([
  ["enough requests", count(299), "up", null],
  ["one too few", count(300), "up", 100],
  ["the fewest of two probes", count(300), "up late", 20_100],
  ["a failure", count(300), "up flaky", 0],
  ["a retired probe", count(300), "retired-flaky", null],
  ["an unproved fault", count(300), "up", 0, { window: { effectProved: false } }],
  ["a step that is over", count(300), "up", 0, { window: EARLY, step: "s1" }],
  ["the count of a change", count(300), "up", null, { window: { stays: true } }],
  ["the availability of a change", availability(0.999), "up", 70_000, { window: { stays: true } }],
])("the wait for more requests with %s", (_name, promise, probes, waitMs, variation) => {
  expect(findShortfall(ask(promise, probes, variation))?.waitMs ?? null).toBe(waitMs);
});

test.each<[string, number[], object]>([
  ["up", [25_000], { change: "hold", step: "Kill the leader", value: "35s" }],
  ["up", [], { change: "nothing" }],
  ["flaky", [25_000], { change: "nothing" }],
])(
  "too few requests of %s, with repairs at %j, have the remedy %j",
  (probe, repairsAtMs, remedy) => {
    expect(judgeRequests(ask(count(399), probe, { window: { repairsAtMs } })).remedy).toEqual(
      remedy,
    );
  },
);

const only = (...probes: string[]) => ({
  timelines: new Map([...EVIDENCE.timelines].filter(([probe]) => probes.includes(probe))),
});

test.each<[RequestThreshold, string, Partial<Evidence>, string]>([
  [availability(0.5), "", only("up", "pods", "etcd"), "up pods etcd"],
  [count(0), "", only("up", "pods", "etcd"), "up"],
  [count(0), "", only("pods", "etcd"), "etcd"],
  [count(0), "", { ...only("etcd"), skipped: some([{ probe: "web" }]) }, ""],
  [count(0), "up pods etcd", {}, "up etcd"],
])("the probes whose requests count for %j of %j", (promise, probes, evidence, counted) => {
  const timelines = countedTimelines(ask(promise, probes, { evidence }));
  expect(timelines.map(({ series }) => series.probe).join(" ")).toBe(counted);
});

test.each([
  [undefined, /and 2 later faults$/],
  ["s1", /and 1 later fault$/],
])("an objective for the step %s names the later faults that it counts", (step, text) => {
  const later = [15_000, 20_000].map((faultAtMs) => ({ ...WINDOW, faultAtMs }));
  const windows = [WINDOW, ...later, { ...WINDOW, faultAtMs: 12_000, isFault: false }];
  const { spec, window } = ask(count(0), "up", { window: EARLY, ...(step && { step }) });
  expect(inEnglish(describeCountedFaults(spec, window, windows))).toMatch(text);
  expect(inEnglish(describeCountedFaults(spec, window, [WINDOW]))).not.toContain("later");
});
