import { expect, test } from "vitest";
import { mentions, reports } from "../../test/support/message-values.ts";
import { printedRun } from "../../test/support/printed-run.ts";
import {
  type Behaviour,
  type CrashOptions,
  crashRun,
  down,
  NOT_SAMPLED,
  RTO_5S,
  row,
} from "../../test/support/synthetic-run.ts";
import type { ObjectiveSpec } from "../core/objective.ts";
import type { Sample } from "../core/records/event.ts";
import type { RunRecord } from "../core/records/record.ts";
import { computeCoverage } from "../features/audit/report/controls/coverage.ts";
import { summarizeRecord } from "../features/audit/report/history/summary.ts";
import { renderHtml, renderMarkdown, renderSummary } from "../report/run/document.ts";

type Events = NonNullable<CrashOptions["more"]>;
type Probe = readonly [probe: string, type: string, behave: Behaviour];

const WEB = "customers@shop/web";
const healthy: Behaviour = () => 2;
/** Every fourth request fails from the fault at 10 s until 22 s. */
const partial: Behaviour = (ms) =>
  ms >= 10_000 && ms <= 22_000 && ms % 400 === 0
    ? { code: ms < 20_000 ? "deadline" : "status503" }
    : 2;
const REPLICAS: Probe = [
  "workloads",
  "workload-ready",
  (ms) => (ms >= 22_000 && ms < 28_000 ? { code: "other" } : 2),
];
const RTO = { kind: "rto", limitMs: 60_000, of: "serviceRestored" } as const;
const SKIPPED: Events = [
  [2, { type: "probe.skipped", data: { probe: "customers", why: "no Service selects the pods" } }],
];

const web = (behave: Behaviour): Probe => [WEB, "service", behave];
const placedOn = (node: string, more: { slowPageMs?: number } = {}): Events => [
  [
    2,
    {
      type: "probe.placed",
      data: {
        probe: WEB,
        subject: "shop/web",
        request: "TCP web.shop.svc:80",
        protocol: "tcp",
        host: "web.shop.svc:80",
        connection: "new",
        node,
        ...more,
      },
    },
  ],
];
const goal = (promise: ObjectiveSpec["promise"], ...probes: string[]): ObjectiveSpec => ({
  ...RTO_5S,
  id: probes.join(),
  promise,
  probes,
});

function run(
  probes: readonly Probe[],
  objectives: readonly ObjectiveSpec[],
  more: Events = placedOn("w1"),
  accepted?: string,
): RunRecord {
  const rows = probes.map(([probe, type, behave], index) => ({
    row: row({ row: index, probe, type, everyMs: 100 }),
    behave,
  }));
  const accept = accepted === undefined ? [] : [{ probe: accepted.split("@")[0], reason: "known" }];
  const events = crashRun({ started: { objectives, accept }, rows, more });
  return printedRun(events, { head: "", problem: null });
}

function everyReport(record: RunRecord): readonly string[] {
  return [
    renderSummary(record, { verbose: true, color: false, width: 400 }),
    renderMarkdown(record),
    renderHtml(record, {}).replaceAll("\u00a0", " "),
  ];
}

test("failed application requests lead the headline without an objective, and every report shows how late Kubernetes noticed", () => {
  const record = run([REPLICAS, web(partial)], [goal(RTO, "workloads")]);
  expect(record.verdict).toEqual(mentions("Inconclusive", "31 requests", "shop/web"));
  expect(
    run([REPLICAS, web(partial)], [goal(RTO, "workloads")], placedOn("w1"), WEB).verdict,
  ).toEqual(
    mentions(
      "Passed",
      "25.6 %",
      "shop/web",
      "12.1 s",
      "timed out ×25, HTTP 503 ×6",
      "new connections",
      "Replicas",
      "6.1 s",
    ),
  );
  expect(record.steps[0]?.recoveries[0]?.measured?.valueMs).toBe(12_102);
  for (const report of everyReport(record)) {
    expect(report).toContain("25.6 % of requests");
    expect(report).toContain("Kubernetes noticed the problem 12 s after the first failed request");
  }
  expect(renderHtml(record, {})).toMatch(
    />Requests<[^]*>web <small>31\sof \d+\sfailed<[^]*>Kubernetes noticed[^]*>Workloads[ <]/,
  );
});

test("the report names the requests that were sent, and claims nothing about others", () => {
  expect(run([web(healthy)], []).notShown[0]).toMatch(
    /sent only TCP web.shop.svc:80\. Other requests, such as those that need a database/,
  );
});

test("chance successes don't split a partial outage", () => {
  const failing = new Set([10_100, 11_000, 12_000, 13_000, 18_500, 19_500, 20_500]);
  const rows = [
    {
      row: row({ row: 0, probe: "web", type: "http", everyMs: 100 }),
      behave: (ms: number) => (failing.has(ms) ? ({ code: "status503" } as const) : 2),
    },
  ];
  const events = crashRun({
    started: { objectives: [goal({ ...RTO, limitMs: 8000 }, "web")] },
    rows,
  });
  expect(printedRun(events, { head: "", problem: null }).objectives[0]?.verdict).toBe("missed");
});

test("failed requests are reported even when the fault was not confirmed", () => {
  const rows = [
    { row: row({ row: 0, probe: WEB, type: "service", everyMs: 100 }), behave: partial },
  ];
  const { outcome, verdict } = printedRun(crashRun({ rows, more: placedOn("w1"), proved: false }), {
    head: "",
    problem: null,
  });
  expect([outcome, verdict]).toEqual(["inconclusive", mentions("25.6 %", "shop/web", "failed")]);
});

test("the headline names the probe when two target the same Service", () => {
  const other = placedOn("w1").map(([ms, event]) => [
    ms,
    { ...event, data: { ...event.data, probe: "cart" } },
  ]) as never as Events;
  expect(
    run([web(healthy), ["cart", "service", partial]], [], [...placedOn("w1"), ...other]).verdict,
  ).toContain('to shop/web (probe "cart") failed');
});

test("pod status is never called service or clients, and the report notes that no request was sent", () => {
  const record = run(
    [REPLICAS],
    [goal(RTO), goal({ kind: "availability", atLeast: 0.5 }, "workloads")],
    [],
  );
  expect(record.outcome).toBe("passed");
  for (const report of everyReport(record)) {
    expect(report).toContain("No request was sent to your application.");
    expect(report).not.toMatch(
      /service (was|re|kept)|clients|requests (of|from probe) "workloads"/i,
    );
  }
});

test("only application probes are reported as service recovery", () => {
  const api: Probe = ["api", "api-read", down(10_000, 13_000)];
  const { objectives } = run(
    [web(partial), REPLICAS, api],
    [goal(RTO, "customers"), goal(RTO, "api"), goal(RTO, "customers", "workloads")],
  );
  expect(objectives.map(({ because }) => because.split(/ (?:recovered|failed) /)[0])).toEqual([
    "Service",
    "The API",
    '"shop/web", "workloads"',
  ]);
  expect(run([web(healthy), REPLICAS], [goal(RTO)]).verdict).toMatch(
    /^Passed: none of 300 requests to shop\/web failed .* Replicas were/,
  );
});

test("an optional objective is left out only when its probe was skipped", () => {
  const optional = { ...goal(RTO, "customers"), optional: true } as const;
  const skipped = run([REPLICAS], [optional, goal(RTO, "workloads")], SKIPPED);
  expect(skipped).toMatchObject({ outcome: "passed", objectives: [{ spec: { id: "workloads" } }] });
  expect(skipped.verdict).toEqual(mentions("No request", "no Service selects the pods"));
  expect(run([REPLICAS], [optional], []).outcome).toBe("inconclusive");
  expect(run([REPLICAS], [goal(RTO, "customers")], SKIPPED).outcome).toBe("inconclusive");
});

test("every row of a declared probe must meet the objective", () => {
  const rows: readonly Probe[] = [["customers@shop/cart", "service", healthy], web(partial)];
  expect(run(rows, [goal({ kind: "availability", atLeast: 0.95 }, "customers")]).outcome).toBe(
    "failed",
  );
});

test("a runner stall loses no pod samples, and a pod's gap is not blamed on the runner", () => {
  const quick = goal({ ...RTO, limitMs: 2000 }, "customers");
  expect(
    run(
      [web(healthy)],
      [quick],
      [[30_000, { type: "stalled", data: { fromMs: 9000, toMs: 30_000 } }]],
    ).outcome,
  ).toBe("passed");
  const { outcome, reasons } = run(
    [web((ms) => (ms >= 12_000 && ms < 30_000 ? NOT_SAMPLED : 2))],
    [quick],
  );
  expect(outcome).toBe("inconclusive");
  expect(reasons).toContainEqual(reports(WEB, "no samples", "18 s"));
  expect(reasons.join()).not.toContain("busy");
});

test("a probe on a victim node shows neither an outage nor a pass", () => {
  for (const behave of [healthy, down(10_000, 40_000)]) {
    const record = run([web(behave)], [goal(RTO, "customers")], placedOn("m2"));
    expect(record).toMatchObject({ outcome: "inconclusive", probes: [{ failed: 0 }] });
  }
});

test("clock error widens the bounds", () => {
  const tight = [goal({ ...RTO, limitMs: 12_500 }, "customers")];
  expect(run([web(partial)], tight).outcome).toBe("passed");
  expect(
    run([web(partial)], tight, [[3, { type: "probe.clock", data: { probe: WEB, errorMs: 600 } }]])
      .outcome,
  ).toBe("inconclusive");
});

test("aggregated samples are weighted by their request count", () => {
  const samples = Array.from(
    { length: 400 },
    (_, n): Sample => (n === 150 ? [n, 53, 5, [40, 60, 0]] : [n, 0, 5, [10, 0, 0]]),
  );
  const more: Events = [[40_001, { type: "samples", data: { row: 0, shots: samples } }]];
  const record = run(
    [["k6", "command", healthy]],
    [goal({ kind: "failed-requests", limit: 20 })],
    more,
  );
  expect(record).toMatchObject({
    outcome: "failed",
    probes: [{ ok: 4030, failuresBy: { status503: 60 } }],
  });
  expect(record.verdict).toEqual(mentions("60 %", '"k6"', "failed"));
});

test("latency is inconclusive if only each interval's slowest request misses it, and the report suggests a fix", () => {
  const samples = Array.from(
    { length: 400 },
    (_, n): Sample => [n, 0, n < 100 ? 5 : 450, [10, 0, 0]],
  );
  const more: Events = [[40_001, { type: "samples", data: { row: 0, shots: samples } }]];
  const [result] = run(
    [["k6", "command", healthy]],
    [goal({ kind: "latency", limitMs: 300, percentile: 50 })],
    more,
  ).objectives;
  expect(result?.verdict).toBe("inconclusive");
  expect(result?.because).toMatch(
    /^The p50 latency of "k6" was 450 ms .*upper bound.*lower the probe's "every" setting/,
  );
});

test("a probe that goes through the API doesn't blame the application for the API's outage", () => {
  const outage = down(10_000, 15_000);
  const { verdict, reasons } = run(
    [
      ["pods", "pod-network", outage],
      ["api", "api-read", outage],
    ],
    [goal(RTO, "pods")],
    [],
    "api",
  );
  expect(verdict).toMatch(/^Passed: "pods" recovered/);
  expect(reasons.join()).toEqual(mentions("50", '"pods"', "API was down"));
});

test.each([
  ["postgres-ledger", true, down(10_000, 20_000), "inconclusive"],
  ["postgres-ledger", true, down(10_000, 11_000), "failed"],
  ["postgres-ledger", false, down(10_000, 20_000), "failed"],
  ["pod-network", true, down(10_000, 20_000), "inconclusive"],
] as const)(
  "%s (through the API: %s) fails for 10 s, case %#",
  (type, throughApi, api, outcome) => {
    const behind: Behaviour = (ms) => (ms >= 10_000 && ms < 20_000 ? { code: "deadline" } : 2);
    const rows = [
      {
        row: row({
          row: 0,
          probe: "behind",
          type,
          everyMs: 100,
          ...(throughApi && { throughApi }),
        }),
        behave: behind,
      },
      { row: row({ row: 1, probe: "api", type: "api-read", everyMs: 100 }), behave: api },
    ];
    const objectives = [goal({ ...RTO, limitMs: 5000 }, "behind")];
    const record = printedRun(crashRun({ started: { objectives }, rows }), {
      head: "",
      problem: null,
    });
    expect(record.outcome).toBe(outcome);
    expect(
      record.reasons.join().includes('"behind" goes through the API, so it was not sampled'),
    ).toBe(throughApi);
    expect([...record.reasons, ...record.notShown].join()).not.toMatch(
      /busy|(runner|process) stalled/,
    );
  },
);

const slow: Behaviour = (ms) => (ms >= 10_000 && ms < 11_000 ? 450 : 2);
const gap: Behaviour = (ms) => (ms >= 12_000 && ms < 16_000 ? NOT_SAMPLED : 2);

test.each([
  [{ kind: "failed-requests", limit: 31 }, partial, "met", 31],
  [{ kind: "failed-requests", limit: 30 }, partial, "missed", 31],
  [{ kind: "failed-requests", limit: 30 }, gap, "inconclusive", 0],
  [{ kind: "failed-requests", limit: 300 }, down(10_000, 40_000), "inconclusive", 300],
  [{ kind: "failed-share", atMost: 0.11 }, partial, "met", 31 / 300],
  [{ kind: "failed-share", atMost: 0.1 }, partial, "missed", 31 / 300],
  [{ kind: "failed-share", atMost: 0.001 }, healthy, "inconclusive", 0],
  [{ kind: "latency", limitMs: 300, percentile: 95 }, slow, "met", 2],
  [{ kind: "latency", limitMs: 300, percentile: 99 }, slow, "missed", 450],
  [{ kind: "latency", limitMs: 300, percentile: 99 }, partial, "missed", null],
  [{ kind: "latency", limitMs: 300, percentile: 99 }, gap, "inconclusive", 2],
  [{ kind: "latency", limitMs: 300, percentile: 99.9 }, healthy, "inconclusive", 2],
] as const)(
  "verdict of request objective %j, case %#",
  (threshold, behave, verdict, measuredValue) => {
    expect(run([web(behave), REPLICAS], [goal(threshold)]).objectives).toMatchObject([
      { verdict, measuredValue },
    ]);
  },
);

test("pod status can't meet an objective on requests", () => {
  expect(run([REPLICAS], [goal({ kind: "failed-requests", limit: 100 })], []).outcome).toBe(
    "inconclusive",
  );
});

test("the Markdown table gives the reasons of every probe's failures", () => {
  const page = renderMarkdown(run([["pods", "pod-network", partial], REPLICAS], [], []));
  expect(page).toContain("| 31 (timed out ×25, HTTP 503 ×6) |");
  expect(page).toContain("| 60 (not ready ×60) |");
});

test("coverage doesn't take pod status for a measured service", () => {
  const { objectives } = computeCoverage(
    [summarizeRecord(run([REPLICAS], [goal(RTO, "workloads")], []))],
    [],
  );
  expect(objectives.filter(({ runs }) => runs > 0).map(({ id }) => id)).toEqual(["replicas"]);
});

test("a latency without a value counts the failed requests, and not the slow ones", () => {
  const slowToo: Behaviour = (ms, ...rest) => (ms === 30_000 ? 450 : partial(ms, ...rest));
  const { objectives } = run(
    [web(slowToo)],
    [goal({ kind: "latency", limitMs: 300, percentile: 99 })],
  );
  expect(objectives[0]?.measured).toBe("31 of 300 requests failed");
});

test.each(["etcd-write", "api-read"])(
  "a faster %s probe gives the service no second time",
  (type) => {
    const { objectives } = run(
      [
        ["fast", type, down(10_000, 12_000)],
        ["slow", "api-write", down(10_000, 17_000)],
      ],
      [goal(RTO, "fast"), goal(RTO, "slow")],
      [],
    );
    expect(objectives.map(({ subject }) => subject)).toEqual(["probes", undefined]);
  },
);

test.each([
  ["is cut after the fault", { code: "reset", afterMs: 5000 }, "missed"],
  ["fails before the fault", { code: "reset", afterMs: 1000 }, "met"],
  ["is answered", 8000, "met"],
] as const)("a slow page's request from before the fault %s", (_name, result, verdict) => {
  const usual: Behaviour = (ms) => (ms < 12_000 ? 8000 : 11_000);
  const slow = web((ms) => (ms === 7000 ? result : usual(ms)));
  const objectives = [goal({ kind: "failed-requests", limit: 0 }, "customers")];
  const record = run([slow], objectives, placedOn("w1", { slowPageMs: 8000 }));
  expect(record.objectives.map((each) => each.verdict)).toEqual([verdict]);
  expect(record.harms ?? []).toHaveLength(verdict === "met" ? 0 : 1);
});
