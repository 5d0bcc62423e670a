import { expect, test } from "vitest";
import { printedRun } from "../../test/support/printed-run.ts";
import { crashRun } from "../../test/support/synthetic-run.ts";
import type { EventBody } from "../core/records/event.ts";
import type { LeaderLine } from "../core/records/record.ts";

type Seen = readonly [of: string, holder: string | null, term: number | null, atMs: number];

function leaders(...seen: readonly Seen[]): readonly LeaderLine[] {
  const more = seen.map(([of, holder, term, atMs]): readonly [number, EventBody] => [
    atMs,
    { type: "leader.seen", data: { of, holder, term, atMs } },
  ]);
  return printedRun(crashRun({ more }), { head: "", problem: null }).leaders;
}

test("a span lasts until the next sighting; in between nobody led", () => {
  expect(leaders(["etcd", "m2", 2, 500], ["etcd", null, null, 9000], ["etcd", "m3", 3, 11_300], ["etcd", null, null, 36_000])).toEqual([
    {
      of: "etcd",
      spans: [
        { holder: "m2", term: 2, fromMs: 500, toMs: 9000 },
        { holder: "m3", term: 3, fromMs: 11_300, toMs: 36_000 },
      ],
    },
  ]);
});

test("the same leader in another term is another span, and what has no end was seen once", () => {
  const [line] = leaders(["etcd", "m2", 2, 500], ["etcd", "m2", 3, 900]);
  expect(line?.spans.map(({ term, fromMs, toMs }) => [term, fromMs, toMs])).toEqual([
    [2, 500, 900],
    [3, 900, 900],
  ]);
});

test("a leader that was killed leads no longer, whatever the others still believe", () => {
  const [line] = leaders(["etcd", "m2", 2, 500], ["etcd", "m2", null, 10_100], ["etcd", "m3", 3, 11_300]);
  expect(line?.spans.map(({ holder, fromMs, toMs }) => [holder, fromMs, toMs])).toEqual([
    ["m2", 500, 10_005],
    ["m3", 11_300, 11_300],
  ]);
});

test("leases have lines of their own", () => {
  expect(
    leaders(["etcd", "m2", 2, 500], ["scheduler", "scheduler-a", 4, 600], ["etcd", null, null, 700]).map(({ of, spans }) => [
      of,
      spans.length,
    ]),
  ).toEqual([
    ["etcd", 1],
    ["scheduler", 1],
  ]);
});

test("a run in which nobody looked has none", () => {
  expect(leaders()).toEqual([]);
});
