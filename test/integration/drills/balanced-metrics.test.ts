// With several API servers behind one address, another server's old counts must not leak into a
// sample.
import { expect, test } from "vitest";
import { apiErrorRate } from "../../../src/assertions/api/error-rate.ts";
import { type CheckContext, followedKey } from "../../../src/core/assertion.ts";
import { metric } from "../../../src/features/alarms/assertions/metric/metric.ts";
import { startSampling } from "../../../src/features/readiness/collect-metrics.ts";
import { growth } from "../../../src/features/readiness/scrape-pair.ts";
import { fakeKube } from "../../support/fake-kube.ts";
import { memoryTarget } from "../../support/memory-target.ts";

const signal = new AbortController().signal;
const page = (startedAt: number, ok: number, failed: number): string =>
  `process_start_time_seconds ${startedAt}\napiserver_request_total{code="200"} ${ok}\napiserver_request_total{code="500"} ${failed}\n`;
const FIRST = page(1000, 100, 0);
const OTHER = page(2000, 900_000, 30_000);

/** Serves these pages in turn, then repeats the last. */
function behindBalancer(...pages: string[]): CheckContext {
  const next = (): string => (pages.length > 1 ? pages.shift() : pages[0]) ?? "";
  const target = {
    ...memoryTarget(),
    kube: {
      ...fakeKube(),
      servers: ["apiserver"],
      raw: async () => ({ status: 200, body: next() }),
    },
    metrics: async (component: string) =>
      component === "apiserver" ? [{ process: "apiserver", text: next(), why: null }] : [],
  };
  return { target, signal, runId: "r", baseline: null, output: () => undefined };
}

const CASES = [
  ["the first server answers again", [OTHER, OTHER, page(1000, 300, 0)], "holds", 200],
  ["it answers again, with errors", [OTHER, page(1000, 300, 50)], "fails", 250],
  ["it never does", [OTHER], "unclear", null],
  ["a server started since", [page(4e9, 10, 10)], "fails", 20],
] as const;

const toVerdict = ({ ok, unclear }: { ok: boolean; unclear?: boolean }): string =>
  ok ? "holds" : unclear ? "unclear" : "fails";

test.each(CASES)("check: %s", async (_name, later, _verdict, requests) => {
  const sampling = await startSampling(behindBalancer(FIRST, ...later).target, [], 1, signal);
  const { apiserver } = await sampling.finish(signal);
  const [counted] = "value" in apiserver ? apiserver.value.processes : [];
  expect(counted === undefined ? null : growth(counted, "apiserver_request_total")).toBe(requests);
});

test.each(CASES)("api-error-rate: %s", async (_name, later, verdict) => {
  const context = behindBalancer(FIRST, ...later);
  const params = apiErrorRate.params.parse({});
  const baseline = {
    remembered: {
      [followedKey("api-error-rate", params)]:
        (await apiErrorRate.remember?.(params)(context)) ?? null,
    },
  };
  expect(toVerdict(await apiErrorRate.bind(params)({ ...context, baseline }))).toBe(verdict);
});

test.each(CASES)("metric: %s", async (_name, later, verdict) => {
  const context = behindBalancer(FIRST, ...later);
  const params = metric.params.parse({
    component: "apiserver",
    metric: 'apiserver_request_total{code="500"}',
    outOf: "apiserver_request_total",
    below: "1%",
  });
  await using following = await metric.follow?.(params)(context);
  expect(
    toVerdict(await metric.bind(params)({ ...context, followed: following?.seen() ?? null })),
  ).toBe(verdict);
});
