import { expect, test } from "vitest";
import { metric } from "../features/alarms/assertions/metric/metric.ts";
import type { Finding } from "./problem.ts";
import { readStops } from "./stops.ts";

const registry = { drills: [], assertions: [metric], probes: [] };

function read(raw: unknown) {
  const problems: Finding[] = [];
  const stops = readStops(raw, registry, {
    report: (finding) => problems.push(finding),
    skip: new Set(),
  });
  return {
    stops,
    problems: problems.map(({ path, message }) => `${path.slice(3).join(".")}: ${message}`),
  };
}

test("a run is stopped by a probe that is down, or by a metric", () => {
  const condition = { use: "etcd-wal-fsync", above: "1s" };
  expect(read([{ probe: "writes", downFor: "30s" }, { metric: condition }])).toEqual({
    stops: {
      stopWhen: [{ probe: "writes", downForMs: 30_000 }],
      stopWhenTrue: [{ assertion: "metric", params: condition, withinMs: 0 }],
    },
    problems: [],
  });
});

test("every stop condition problem is reported at its path", () => {
  expect(
    read([
      "writes",
      { probe: "writes" },
      { metric: { use: "etcd-wal-fsync", above: 1 } },
      { metric: { use: "api-errors", above: "5%" }, downFor: "1s" },
    ]).problems,
  ).toEqual([
    expect.stringMatching(/^0: a stop condition must be a map/),
    expect.stringMatching(/^1\.downFor: /),
    expect.stringMatching(/^2\.metric\.above: "1" is not a time/),
    expect.stringMatching(/^3\.downFor: "downFor" does not belong beside metric/),
  ]);
});

test("a built-in metric without `above` is refused, since it would stop every healthy run", () => {
  expect(read([{ metric: { use: "etcd-wal-fsync" } }]).problems).toEqual([
    expect.stringMatching(/^0\.metric.*: .*above/),
  ]);
});
