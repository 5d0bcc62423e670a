import { expect, test } from "vitest";
import { mentions, reports } from "../../test/support/message-values.ts";
import { inEnglish } from "../../test/support/printed-run.ts";
import {
  all,
  type Behaviour,
  buildSamples,
  down,
  FAILED,
  heldRequests,
  NOT_SAMPLED,
  row,
} from "../../test/support/synthetic-run.ts";
import type { ProbeRow } from "../core/records/event.ts";
import { type HoldResult, judgeHold } from "./hold.ts";
import { collectSeries } from "./series.ts";
import type { Span } from "./spans.ts";
import { makeTimeline, type Timeline } from "./timeline.ts";

interface Given {
  readonly behave: Behaviour;
  readonly row?: Partial<ProbeRow>;
  readonly stalls?: readonly Span[];
  readonly untilMs?: number;
}

function timeline({ behave, row: over, stalls = [], untilMs = 40_000 }: Given): Timeline {
  const own = row(over);
  const collector = collectSeries([own]);
  collector.add(0, buildSamples(own, untilMs, behave));
  const series = collector.build()[0];
  if (series === undefined) throw new Error("no series");
  return makeTimeline(series, stalls);
}

/** Fault at 10 s, hold window 5 s. */
function answer(
  given: Given | readonly Given[],
  nextFaultMs = Number.POSITIVE_INFINITY,
): HoldResult {
  const timelines = "behave" in given ? [timeline(given)] : given.map(timeline);
  return inEnglish(judgeHold({ timelines, faultAtMs: 10_000, untilMs: nextFaultMs, holdMs: 5000 }));
}

function stall(
  fromMs: number,
  toMs: number,
): Pick<Given, "stalls"> & { readonly behave: Behaviour } {
  return {
    stalls: [{ fromMs, toMs }],
    behave: (dueMs) => (dueMs >= fromMs && dueMs < toMs ? NOT_SAMPLED : 2),
  };
}

test("with requests held through an election, recovery is the first response, not the first successful request's start", () => {
  expect(answer({ behave: heldRequests(10_000, 11_240) })).toMatchObject({
    kind: "restored",
    measured: { valueMs: 1242, lowMs: 1222, highMs: 1262, resolutionMs: 20 },
    longest: { fromMs: 10_000, isOnly: true },
    atMs: 11_242,
  });
});

test("some requests fail at their deadline, later ones are answered late: the first answer counts", () => {
  expect(answer({ behave: heldRequests(10_000, 12_000, 1000) })).toMatchObject({
    kind: "restored",
    measured: { valueMs: 2002 },
  });
});

test("the lower bound is when the first good request was sent, unless the outage held that request", () => {
  const judged = (behave: Behaviour): unknown =>
    judgeHold({
      timelines: [timeline({ behave })],
      faultAtMs: 10_000,
      untilMs: Number.POSITIVE_INFINITY,
      holdMs: 5000,
    });
  const slow: Behaviour = (dueMs) => (dueMs >= 10_000 && dueMs < 12_000 ? FAILED : 70);
  expect(judged(slow)).toMatchObject({
    measured: { valueMs: 2070, lowMs: 1980 },
  });
  expect(judged(heldRequests(10_000, 12_000, 1000))).toMatchObject({
    measured: { valueMs: 2002, lowMs: 1982 },
  });
  // Stored runs keep their bounds.
});

test("pauses below the noise threshold count as never lost, bounded by the longest pause", () => {
  expect(answer({ behave: heldRequests(10_000, 10_120) })).toMatchObject({
    kind: "neverLost",
    measured: { valueMs: 140, lowMs: 0, highMs: 160 },
  });
});

test("an outage before the fault is not attributed to it", () => {
  expect(answer({ behave: down(5000, 6000) })).toMatchObject({ kind: "neverLost" });
});

test("an outage that began before the fault counts from the fault", () => {
  expect(answer({ behave: down(8000, 12_000) })).toMatchObject({
    kind: "restored",
    measured: { valueMs: 2002 },
  });
});

test("a blip inside the hold window restarts the window", () => {
  expect(answer({ behave: all(down(10_000, 11_000), down(15_000, 15_020)) })).toMatchObject({
    kind: "restored",
    measured: { valueMs: 5022 },
    atMs: 15_022,
  });
  expect(answer({ behave: all(down(10_000, 11_000), heldRequests(15_000, 15_600)) })).toMatchObject(
    {
      kind: "restored",
      measured: { valueMs: 5602 },
    },
  );
});

test("lost again after the hold window: recovery counts to the last return, and every interruption is listed", () => {
  const short = answer({ behave: all(down(10_000, 11_000), down(20_000, 20_300)) });
  expect(short).toMatchObject({
    kind: "restored",
    measured: { valueMs: 10_302, lowMs: 10_280, highMs: 10_322 },
    atMs: 20_302,
    longest: { measured: { valueMs: 1002 }, fromMs: 10_000, isOnly: false },
  });
  expect(short.why).toEqual(
    reports("etcd-write", "stayed up", "5 s", "2 times", "1 s", "320 ms", "9.98 s"),
  );
  const long = answer({ behave: all(down(10_000, 11_000), down(20_000, 23_000)) });
  expect(long).toMatchObject({
    measured: { valueMs: 13_002 },
    longest: { measured: { valueMs: 3020 }, fromMs: 19_982 },
  });
});

test("a fault that shows only after service held cannot pass as never lost", () => {
  const late = answer({ behave: down(20_000, 28_000) });
  expect(late).toMatchObject({
    kind: "restored",
    measured: { valueMs: 18_002 },
    longest: { measured: { valueMs: 8020 }, fromMs: 19_982, isOnly: true },
  });
  expect(late.why).toEqual(mentions("interrupted", "8.02 s", "9.98 s"));
});

test("unsampled time right after the last recovery widens the upper bound", () => {
  const { behave, stalls = [] } = stall(20_400, 21_500);
  const hidden = answer({
    behave: all(behave, down(10_000, 11_000), down(20_000, 20_300)),
    stalls,
  });
  expect(hidden).toMatchObject({ measured: { valueMs: 10_302, lowMs: 10_280, highMs: 11_522 } });
});

test("service that never returns is not restored", () => {
  expect(answer({ behave: down(10_000, 99_000) })).toMatchObject({
    kind: "notRestored",
    atLeastMs: 29_980,
    backAtEnd: false,
  });
});

test("service that returns and then fails for good is not restored", () => {
  expect(answer({ behave: all(down(10_000, 11_000), down(30_000, 99_000)) })).toMatchObject({
    kind: "notRestored",
    backAtEnd: false,
  });
});

test("service is not restored if sampling ends within the hold window", () => {
  const open = answer({ behave: down(10_000, 36_000) });
  expect(open).toMatchObject({ kind: "notRestored", atLeastMs: 25_980, backAtEnd: true });
  expect(answer({ behave: down(10_000, 34_900) })).toMatchObject({ kind: "restored" });
});

test("a blip near the end does not cancel a recovery that had held", () => {
  const hiccup = answer({ behave: all(down(10_000, 11_000), down(38_000, 38_100)) });
  expect(hiccup).toMatchObject({
    kind: "restored",
    measured: { valueMs: 28_102 },
    longest: { measured: { valueMs: 1002 } },
  });
  expect(hiccup.why).toContain("stayed up until sampling ended");
});

test('"never lost" also needs a full hold window', () => {
  expect(answer({ behave: () => 2, untilMs: 12_000 })).toMatchObject({ kind: "notMeasured" });
  expect(answer({ behave: () => 2 }, 12_000)).toMatchObject({ kind: "notMeasured" });
});

test("the next fault ends the window, and in-flight requests that it interrupts don't count", () => {
  expect(answer({ behave: all(down(10_000, 11_000), down(19_900, 25_000)) }, 20_000)).toMatchObject(
    {
      kind: "restored",
      measured: { valueMs: 1002 },
    },
  );
  expect(answer({ behave: down(19_900, 25_000) }, 20_000)).toMatchObject({
    kind: "neverLost",
    measured: { valueMs: 118 },
  });
  expect(answer({ behave: down(10_000, 25_000) }, 20_000)).toMatchObject({
    kind: "notRestored",
    atLeastMs: 9980,
  });
});

test("all named probes must hold: the last one back decides", () => {
  const both = answer([
    { behave: down(10_000, 11_000) },
    { row: { probe: "api", everyMs: 100 }, behave: down(10_500, 13_000) },
  ]);
  expect(both).toMatchObject({ kind: "restored", measured: { valueMs: 3002, resolutionMs: 100 } });
});

test("probes that fail less than a hold window apart are one outage", () => {
  expect(
    answer([
      { behave: down(10_000, 11_000) },
      { row: { probe: "api" }, behave: down(14_000, 15_000) },
    ]),
  ).toMatchObject({
    measured: { valueMs: 5002 },
  });
});

test("a runner stall inside the outage widens the lower bound, but not below the last failed request", () => {
  const { behave, stalls = [] } = stall(10_500, 11_000);
  expect(answer({ behave: all(behave, heldRequests(10_000, 12_000)), stalls })).toMatchObject({
    measured: { valueMs: 2002, lowMs: 1482, highMs: 2022 },
  });
  expect(answer({ behave: all(behave, down(10_000, 12_000)), stalls })).toMatchObject({
    measured: { valueMs: 2002, lowMs: 1980 },
  });
  expect(answer({ behave: all(behave, down(10_000, 99_000)), stalls })).toMatchObject({
    kind: "notRestored",
    atLeastMs: 29_980,
  });
});

test("a long stall right after recovery widens the upper bound", () => {
  const { behave, stalls = [] } = stall(12_500, 14_000);
  expect(answer({ behave: all(behave, down(10_000, 12_000)), stalls })).toMatchObject({
    measured: { valueMs: 2002, highMs: 4022 },
  });
});

test("a stall alone is not an outage, but bounds what could have been missed", () => {
  expect(answer(stall(12_000, 12_400))).toMatchObject({
    kind: "neverLost",
    measured: { lowMs: 0, highMs: 440 },
  });
  expect(answer(stall(12_000, 14_000))).toMatchObject({
    kind: "unclear",
    measured: { lowMs: 0, highMs: 4022 },
  });
});

test("a long stall may hide another interruption, which needs a hold window of its own", () => {
  const { behave, stalls = [] } = stall(34_000, 36_000);
  const untilMs = (end: number): HoldResult =>
    answer({ behave: all(behave, down(10_000, 31_500)), stalls, untilMs: end });
  expect(untilMs(40_000)).toMatchObject({
    kind: "notRestored",
    backAtEnd: true,
    atLeastMs: 21_480,
    lostMs: 2000,
  });
  expect(untilMs(41_100)).toMatchObject({
    kind: "restored",
    measured: { valueMs: 21_502, highMs: 26_022 },
  });
});

test("a stretch that is too short to hide an interruption changes nothing", () => {
  const often: Behaviour = (dueMs) => (dueMs % 500 < 400 ? NOT_SAMPLED : 2);
  // Too little of this outage was sampled to be sure of it, so its length is only a bound.
  expect(answer({ behave: all(often, heldRequests(10_000, 11_240)) })).toMatchObject({
    kind: "unclear",
    measured: { lowMs: 0, highMs: 1280 },
  });
  expect(answer({ behave: often })).toMatchObject({ kind: "neverLost", measured: { highMs: 440 } });
});

test.each([
  { name: "no probe", given: [], why: reports("no probe") },
  {
    name: "no samples after the fault",
    given: [{ behave: () => 2, untilMs: 9000 }],
    why: reports("etcd-write", "no samples"),
  },
  {
    name: "nothing sampled after the fault",
    given: [stall(10_000, 40_000)],
    why: reports("etcd-write", "not sampled"),
  },
  {
    name: "a probe that never worked",
    given: [{ behave: () => FAILED }],
    why: reports("etcd-write", "never succeeded"),
  },
])("not measured: $name", ({ given, why }) => {
  expect(answer(given)).toMatchObject({ kind: "notMeasured", why });
});
