import { expect, test } from "vitest";
import { memoryTarget } from "../../../../../test/support/memory-target.ts";
import { inVirtualTime } from "../../../../../test/support/virtual-clock.ts";
import type { Target } from "../../../../core/target/target.ts";
import { sleep } from "../../../../util/clock.ts";
import { metric } from "./metric.ts";
import { metricParams, metricStops } from "./question.ts";

const [STOPPED, CUT_OFF] = ["stopped", "cut off"];
const [OLD, NEW] = [1000, 9e9];
const page = (value: number, startedAt = OLD): string =>
  `process_start_time_seconds ${startedAt}\nevents_total ${value}`;
const bare = (value: number): string => `events_total ${value}`;
const series = (values: Record<string, number>): string =>
  Object.entries(values).reduce(
    (text, [code, value]) => `${text}\nevents_total{code="${code}"} ${value}`,
    `process_start_time_seconds ${OLD}`,
  );
const AT_MOST_2 = { component: "etcd", metric: "events_total", atMost: 2 };

/** Each process serves its pages in turn, for 20 s each. */
function judge(pages: Record<string, readonly string[]>, more = {}): Promise<string> {
  return inVirtualTime(async () => {
    let turn = 0;
    const memory = memoryTarget();
    const target: Target = {
      ...memory,
      metrics: async () =>
        Object.entries(pages).map(([process, { [turn]: text = CUT_OFF }]) =>
          text === STOPPED || text === CUT_OFF
            ? { process, text: null, why: text }
            : { process, text, why: null },
        ),
      readState: async (within) => {
        const view = await memory.readState(within);
        const members = view.members.map((each) => ({
          ...each,
          running: pages[each.name]?.[turn] !== STOPPED,
        }));
        return { ...view, members };
      },
    };
    const { signal } = new AbortController();
    const context = { target, signal, runId: "r", baseline: null, output: () => undefined };
    const params = { ...AT_MOST_2, ...more };
    await using watch = await metric.follow?.(params)(context);
    while (Object.values(pages).some(({ length }) => length > turn + 1)) {
      turn += 1;
      await sleep(20_000, signal);
    }
    const { ok, unclear } = await metric.bind(params)({
      ...context,
      followed: watch?.seen() ?? null,
    });
    if (unclear === true) return "inconclusive";
    return ok ? "passed" : "failed";
  });
}

test.each<[string, string, Record<string, readonly string[]>]>([
  ["exactly the limit", "passed", { m1: [page(50), page(52)] }],
  ["one more", "failed", { m1: [page(50), page(53)] }],
  ["the limit in each process", "passed", { m1: [page(1), page(3)], m2: [page(7), page(9)] }],
  ["one process over it, one unread", "failed", { m1: [page(1), CUT_OFF], m2: [page(0), page(3)] }],
  ["a restart within it", "passed", { m1: [page(5), page(6), STOPPED, page(1, NEW)] }],
  ["too many across a restart", "failed", { m1: [page(5), page(7), STOPPED, page(1, NEW)] }],
  ["a restart that passes the old value", "failed", { m1: [page(2), page(3, NEW)] }],
  ["a reset without a restart", "failed", { m1: [page(5), page(7), page(1)] }],
  ["a reset without a start time", "failed", { m1: [bare(5), bare(7), bare(1)] }],
  ["a restart that may be hidden", "inconclusive", { m1: [bare(3), STOPPED, bare(4)] }],
  ["a corrected clock", "inconclusive", { m1: [page(50), page(50, OLD + 1)] }],
  ["a series that vanishes", "failed", { m1: [series({ a: 9, b: 0 }), series({ b: 3 })] }],
  ["one series reset", "passed", { m1: [series({ a: 9, b: 9 }), series({ a: 1, b: 9 })] }],
  ["failed reads in between", "passed", { m1: [page(5), CUT_OFF, page(6)] }],
  ["failed reads before a restart", "inconclusive", { m1: [page(5), CUT_OFF, page(0, NEW)] }],
  ["failed reads before a stop", "inconclusive", { m1: [page(5), CUT_OFF, STOPPED] }],
  ["a failed last read", "inconclusive", { m1: [page(5), page(5), CUT_OFF] }],
  ["a process that stays stopped", "passed", { m1: [page(5), STOPPED] }],
  ["a process that returns unread", "inconclusive", { m1: [page(5), STOPPED, CUT_OFF] }],
  ["no first reading", "inconclusive", { m1: [CUT_OFF, page(50), page(50)] }],
  ["a process that joins", "failed", { m1: [STOPPED, page(3, NEW)] }],
  ["a process that never answers", "inconclusive", { m1: [page(5), page(5)], m2: [] }],
  ["NaN", "inconclusive", { m1: [page(5), page(Number.NaN)] }],
  ["servers at one address", "inconclusive", { apiserver: [page(5), page(90, 2000), page(5)] }],
  ["servers without start times", "inconclusive", { apiserver: [90, 5, 90, 5].map(bare) }],
])("atMost with %s: %s", async (_, verdict, pages) => {
  expect(await judge(pages)).toBe(verdict);
});

test("a series that appears counts from 0, and labels that never match prove nothing", async () => {
  const errors = { metric: 'events_total{code="b"}' };
  const none = series({ a: 1 });
  expect(await judge({ m1: [none, series({ a: 1, b: 3 })] }, errors)).toBe("failed");
  expect(await judge({ m1: [none, none] }, errors)).toBe("inconclusive");
  expect(await judge({ m1: [none, none] }, { ...errors, absentIsZero: true })).toBe("passed");
});

test("atMost is refused for a gauge, beside another limit, and as a stop condition", () => {
  for (const more of [{ metric: "pending" }, { below: 1 }, { over: "1m" }, { quantile: 0.5 }])
    expect(metricParams.safeParse({ ...AT_MOST_2, ...more }).success).toBe(false);
  expect(metricStops.safeParse(AT_MOST_2).success).toBe(false);
});
