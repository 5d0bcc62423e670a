import { expect, test } from "vitest";
import { SAMPLE, type SampleCode } from "../../core/probe.ts";
import type { RunEvent, Sample } from "../../core/records/event.ts";
import { ENGLISH } from "../../text/say.ts";
import { liveStrips } from "./strips.ts";

const head = { seq: 0, ts: "", prev: "" } as const;
const row = {
  row: 0,
  probe: "writes",
  type: "etcd-write",
  endpoint: "m1",
  everyMs: 250,
  deadlineMs: 1000,
  t0Ms: 0,
};

function renderStrips(codes: readonly Sample[1][], atMs: number, changes = {}): readonly string[] {
  const strips = liveStrips(ENGLISH);
  strips.event({
    ...head,
    atMs: 0,
    type: "probes.started",
    data: { rows: [{ ...row, ...changes }], sentinel: null },
  } satisfies RunEvent);
  strips.event({
    ...head,
    atMs,
    type: "samples",
    data: { row: 0, shots: codes.map((code, n) => [n, code, 1] as const) },
  } satisfies RunEvent);
  return strips.lines(100);
}

test("a probe's downtime is shown in words, beside half-second cells and their legend", () => {
  const { ok, deadline, refused, notSampled } = SAMPLE;
  const down = renderStrips([ok, ok, ok, deadline, refused, refused, notSampled, notSampled], 3500);
  expect(down[0]).toMatch(/^writes {2}down for 3 s {2}·+█▒░·$/);
  expect(down.at(-1)).toContain("not sampled");
  expect(down[1]).toMatch(/ -20s─+0$/);
  expect(renderStrips([ok, ok], 500)[0]).toMatch(/^writes {2}up {2}/);
});

test("a slow probe fills its cells and shows as down from its first failure", () => {
  expect(renderStrips([SAMPLE.ok, SAMPLE.ok, SAMPLE.refused], 2200, { everyMs: 1000 })[0]).toMatch(
    /down for 1\.2 s {2}·+████░$/,
  );
});

test("pod status is labelled as replicas", () => {
  const render = (code: SampleCode) =>
    renderStrips([SAMPLE.ok, code], 500, { type: "workload-ready" })[0];
  expect(render(SAMPLE.other)).toContain("too few replicas for");
  expect(render(SAMPLE.deadline)).not.toContain("too few");
});

test.each([SAMPLE.ok, SAMPLE.refused])(
  "samples that another process has not delivered show as not sampled, never as down",
  (last) => {
    expect(renderStrips([SAMPLE.ok, last], 20_250, { type: "service" })[0]).toContain(
      "not sampled for 20 s",
    );
  },
);

test("a gap in delivered samples is not an outage", () => {
  const gap = Array.from({ length: 20 }, () => SAMPLE.notSampled);
  expect(renderStrips([SAMPLE.ok, ...gap, SAMPLE.ok], 5500, { type: "command" })[0]).toMatch(
    /^writes {2}up {2}/,
  );
});
