import { describe, expect, test } from "vitest";
import { failedRecord, passedRecord } from "../../../../../test/fixtures/record.ts";
import { entry, model, startedAs } from "../../../../../test/support/index-entries.ts";
import { unsafeCharacters } from "../../../../../test/support/markup-check.ts";
import { parseMetrics, type Sample } from "../../../../../test/support/metrics-check.ts";
import type { IndexEntry } from "./attempts.ts";
import type { IndexInput } from "./model.ts";
import { renderMetrics } from "./openmetrics.ts";
import { buildTrend } from "./trend.ts";
import { renderTrend } from "./trend-text.ts";

const RUNS: readonly IndexEntry[] = [
  entry(passedRecord(), "r1", "2026-05-31T09:00:00.000Z"),
  entry(failedRecord(), "r2", "2026-08-21T09:00:00.000Z"),
];

function metrics(input: Partial<IndexInput>): readonly Sample[] {
  return parseMetrics(renderMetrics(model(input)));
}

function value(
  samples: readonly Sample[],
  name: string,
  labels: Readonly<Record<string, string>> = {},
): number | undefined {
  return samples.find(
    (sample) =>
      sample.name === name &&
      Object.entries(labels).every(([key, wanted]) => sample.labels[key] === wanted),
  )?.value;
}

describe("metrics", () => {
  const samples = metrics({ runs: RUNS });

  test("report the last run, last pass, due date and overdue state", () => {
    expect(value(samples, "firedrill_last_run_timestamp_seconds")).toBe(
      Date.parse("2026-08-21T09:00:00Z") / 1000,
    );
    expect(value(samples, "firedrill_last_pass_timestamp_seconds")).toBe(
      Date.parse("2026-05-31T09:00:00Z") / 1000,
    );
    expect(value(samples, "firedrill_next_due_timestamp_seconds")).toBe(
      Date.parse("2026-08-31T00:00:00Z") / 1000,
    );
    expect(value(samples, "firedrill_overdue")).toBe(1);
    expect(value(metrics({ runs: RUNS, asOf: "2026-08-31" }), "firedrill_overdue")).toBe(0);
    expect(value(samples, "firedrill_attempts_since_pass")).toBe(1);
    const free = entry(
      startedAs(failedRecord(), { playbook: { cadence: null } }),
      "r1",
      "2026-05-31T09:00:00.000Z",
    );
    expect(value(metrics({ runs: [free] }), "firedrill_overdue")).toBe(0);
  });

  test("the latest outcome is 1, the others 0; attempts are counted by outcome", () => {
    const latest = samples.filter(({ name }) => name === "firedrill_run_outcome");
    expect(
      latest.filter((sample) => sample.value === 1).map(({ labels }) => labels["outcome"]),
    ).toEqual(["failed"]);
    expect(latest).toHaveLength(7);
    expect(value(samples, "firedrill_attempts", { outcome: "passed" })).toBe(1);
  });

  test("durations are in seconds with bounds and limit, and other values have their own family", () => {
    const writes = { objective: "writes-back" };
    expect(value(samples, "firedrill_recovery_seconds", writes)).toBe(20.9);
    expect(value(samples, "firedrill_recovery_low_seconds", writes)).toBe(20.88);
    expect(value(samples, "firedrill_recovery_high_seconds", writes)).toBe(20.92);
    expect(value(samples, "firedrill_objective_limit_seconds", writes)).toBe(5);
    expect(value(samples, "firedrill_objective_value", { objective: "nothing-lost" })).toBe(3);
    expect(value(samples, "firedrill_objective_limit", { objective: "mostly-up" })).toBe(0.95);
    expect(value(samples, "firedrill_objective_missed", writes)).toBe(1);
    expect(value(samples, "firedrill_objective_met", writes)).toBe(0);
  });

  test("a playbook never tried is overdue and has no times; findings and problems are counted", () => {
    const planned = [{ name: "never", title: "Never", cadence: "weekly" }];
    const finding = {
      id: "F1",
      title: "",
      severity: "low",
      owner: null,
      due: "2026-01-01",
      ticket: null,
      status: "open",
      openedAt: "2026-01-01",
    };
    const runs = [...RUNS.slice(0, 1), { ...(RUNS[1] as IndexEntry), findings: [finding] }];
    const all = metrics({ runs, planned, problems: ["x"] });
    expect(value(all, "firedrill_overdue", { playbook: "never" })).toBe(1);
    expect(
      value(all, "firedrill_last_run_timestamp_seconds", { playbook: "never" }),
    ).toBeUndefined();
    expect(value(all, "firedrill_open_findings", { playbook: "etcd-leader-crash" })).toBe(1);
    expect(value(all, "firedrill_overdue_findings", { playbook: "etcd-leader-crash" })).toBe(1);
    expect(value(all, "firedrill_index_problems")).toBe(1);
  });

  test("an empty folder gives a valid file", () => {
    expect(metrics({}).map(({ name }) => name)).toEqual([
      "firedrill_left_broken_runs",
      "firedrill_index_problems",
    ]);
  });

  test.each([
    ["quotes and backslashes", `a"b\\c\nd{}=,`],
    ["escapes and direction marks", `\u001b[31m\u202e`],
    ["10,000 characters", "n".repeat(10_000)],
  ])("hostile names stay within one label: %s", (_what, name) => {
    // Identical to `name` once terminal escapes are stripped.
    const twin = `\u001b[1m${name}`;
    const runs = [name, twin].map((playbook, at) =>
      entry(
        startedAs(passedRecord(), { playbook: { name: playbook } }),
        `r${at}`,
        "2026-05-31T09:00:00.000Z",
      ),
    );
    const text = renderMetrics(model({ runs }));
    const found = parseMetrics(text).filter((sample) => sample.name === "firedrill_overdue");
    expect(new Set(found.map(({ labels }) => labels["playbook"])).size).toBe(2);
    expect(unsafeCharacters(text)).toEqual([]);
    expect(Math.max(...text.split("\n").map((line) => line.length))).toBeLessThan(500);
  });
});

describe("the test's metrics parser", () => {
  const good = '# HELP a_b x\n# TYPE a_b gauge\na_b{c="d"} 1\n# EOF\n';
  test.each([
    ["no end", good.replace("# EOF\n", "")],
    ["a counter's name", good.replaceAll("a_b", "a_total")],
    ["a timestamp", good.replace("} 1", "} 1 1700000000")],
    ["a bare quote", good.replace('"d"', '"d"e"')],
    ["a series twice", good.replace('a_b{c="d"} 1\n', 'a_b{c="d"} 1\na_b{c="d"} 2\n')],
    ["NaN", good.replace("} 1", "} NaN")],
    [
      "a family without samples",
      good.replace('a_b{c="d"} 1\n', "# HELP z x\n# TYPE z gauge\nz 1\n"),
    ],
  ])("refuses %s", (_what, text) => {
    expect(() => parseMetrics(text)).toThrow(/./);
  });
  test("accepts valid text", () => {
    expect(parseMetrics(good)).toEqual([{ name: "a_b", labels: { c: "d" }, value: 1 }]);
  });
});

describe("trend", () => {
  const histories = model({
    runs: [
      ...RUNS,
      entry(
        startedAs(passedRecord(), { playbook: { sha256: "other" } }),
        "r3",
        "2026-09-01T09:00:00.000Z",
      ),
    ],
    attempts: [
      {
        run: "x",
        playbook: "etcd-leader-crash",
        target: "t",
        operator: "o",
        openedAt: "2026-08-25T00:00:00Z",
        outcome: "refused",
        detail: null,
      },
    ],
  }).histories;
  const trend = buildTrend(histories, { asOf: "2026-11-21", problems: [] });

  test("has one point per run and objective, oldest first, with changes that prevent comparison", () => {
    expect(trend.points).toHaveLength(9);
    const writes = trend.points.filter(({ objective }) => objective === "writes-back");
    expect(
      writes.map(({ run, value: ms, low, high, limit, unit, verdict, changed }) => [
        run,
        ms,
        low,
        high,
        limit,
        unit,
        verdict,
        changed,
      ]),
    ).toEqual([
      ["r1", 1242, 1222, 1262, 5000, "ms", "met", []],
      ["r2", 20_900, 20_880, 20_920, 5000, "ms", "missed", []],
      ["r3", 1242, 1222, 1262, 5000, "ms", "met", ["playbook"]],
    ]);
    expect(trend.points.find(({ objective }) => objective === "mostly-up")).toMatchObject({
      unit: "share",
      value: 0.981,
      of: null,
    });
  });

  test("can be filtered by playbook", () => {
    expect(
      buildTrend(histories, { asOf: "2026-11-21", problems: [], playbook: "other" }).points,
    ).toEqual([]);
  });

  test("renders as text with problems at the end", () => {
    const text = renderTrend({ ...trend, problems: ["line 3 is missing"] });
    expect(text).toMatch(/^etcd-leader-crash: writes-back\n {2}2026-05-31 09:00:00 UTC {2}✓ met/);
    expect(text).toContain("not comparable with the row above: playbook changed");
    expect(text.endsWith("✗ line 3 is missing\n")).toBe(true);
    expect(renderTrend(buildTrend([], { asOf: "", problems: [] }))).toBe(
      "No run in this folder has an objective.\n",
    );
  });
});
