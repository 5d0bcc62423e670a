// The proof of accuracy on kind must fail when a report and the client disagree.
import { expect, test } from "vitest";
import { compareOutage } from "../../../prove/compare-with-client.ts";
import type { CustomerView } from "../../../src/core/records/record.ts";

const EVERY_MS = 100;
const DOWN_FROM_10_TO_20_S = {
  buckets: [{ ok: 500, notSampled: 0, failuresBy: { timeout: 100 } }],
  outages: [{ fromMs: 10_000, toMs: 20_000, failed: 100, sampled: 100 }],
} as unknown as CustomerView;

test.each<[string, (s: number) => boolean, number, number]>([
  ["the same outage", (s) => s >= 10 && s < 20, 0, 0],
  ["a longer outage", (s) => s >= 10 && s < 21, 10, 0],
  ["one more failure much later", (s) => (s >= 10 && s < 20) || s === 50, 0, 1],
  ["a second outage", (s) => (s >= 10 && s < 20) || s >= 55, 0, 50],
])("the client saw %s", (_title, isDown, intervals, points) => {
  const requests = Array.from({ length: 600 }, (_, index) => ({
    sentMs: index * EVERY_MS,
    ok: !isDown((index * EVERY_MS) / 1000),
  }));
  const result = compareOutage(DOWN_FROM_10_TO_20_S, requests, EVERY_MS);
  expect(result).toMatchObject({ intervals, points });
});
