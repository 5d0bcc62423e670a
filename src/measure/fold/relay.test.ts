import { expect, test } from "vitest";
import { at, foldCrash, judgeOne, objective, rto } from "../../../test/support/judged-run.ts";
import { all, down, heldRequests, type Timed } from "../../../test/support/synthetic-run.ts";

const gap = (fromMs: number, toMs: number): Timed =>
  at(toMs, "stalled", { fromMs, toMs, by: "relay" });
const FAILURE = at(15_000, "relay.failed", { reason: "it stopped answering" });

test("requests that fail while the relay is slow are not sampled, and give no verdict", () => {
  const behave = all(down(10_000, 11_000), down(11_000, 13_000));
  expect(judgeOne(rto(2000), { behave }).verdict).toBe("missed");
  expect(judgeOne(rto(2000), { behave, more: [gap(11_000, 13_500)] }).verdict).toBe("inconclusive");
});

test("a brief hold-up in a real outage doesn't excuse it", () => {
  const options = { behave: down(10_000, 16_000), more: [gap(12_020, 12_090)] };
  expect(judgeOne(rto(2000), options).verdict).toBe("missed");
});

test("a slow relay is no failed request, and no slow answer", () => {
  const more = [gap(15_000, 16_500)];
  const failed = foldCrash({ behave: down(15_000, 16_000), more }).probes[0];
  expect([failed?.failed, failed?.notSampled]).toEqual([0, 10]);
  const quick = objective({ kind: "latency", percentile: 99, limitMs: 100 });
  const behave = heldRequests(15_000, 16_500);
  expect(judgeOne(quick, { behave }).verdict).toBe("missed");
  expect(judgeOne(quick, { behave, more }).verdict).not.toBe("missed");
});

test.for([
  ["passed", {}],
  ["failed", { behave: down(10_000, 20_000) }],
] as const)("a run that would have %s is inconclusive if its relay failed", ([was, options]) => {
  expect(foldCrash(options).outcome).toBe(was);
  const record = foldCrash({ ...options, more: [FAILURE, gap(15_000, 18_000)] });
  expect(record.outcome).toBe("inconclusive");
  expect(record.reasons[0]).toContain("relay to the nodes failed (it stopped answering), and 3 s");
  expect(new Set(record.objectives.map(({ verdict }) => verdict))).toEqual(
    new Set(["inconclusive"]),
  );
});
