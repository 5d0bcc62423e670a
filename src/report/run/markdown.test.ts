import { describe, expect, test } from "vitest";
import {
  failedRecord,
  hostileRecord,
  leftBrokenRecord,
  passedRecord,
  RECORDS,
} from "../../../test/fixtures/record.ts";
import { unsafeCharacters } from "../../../test/support/markup-check.ts";
import type { RunRecord, StepResult } from "../../core/records/record.ts";
import { renderMarkdown } from "./document.ts";

describe.each(Object.entries(RECORDS))("%s", (_name, make) => {
  test("begins with outcome and verdict, is reproducible, and closes every details tag", () => {
    const record = make();
    const text = renderMarkdown(record);
    expect(text.split("\n")[0]).toContain(record.outcome);
    expect(renderMarkdown(make())).toBe(text);
    expect(text.match(/<details>/g)?.length).toBe(text.match(/<\/details>/g)?.length);
    expect(text).not.toMatch(/complian|certif|satisf|guarantee/i);
  });

  test("has tables with the same number of cells in every row, each after an empty line", () => {
    const lines = renderMarkdown(make()).split("\n");
    const bars = (line: string): number => line.replace(/\\\|/g, "").split("|").length;
    for (const [index, line] of lines.entries()) {
      if (!line.startsWith("|")) continue;
      const before = lines[index - 1] ?? "";
      if (before.startsWith("|")) expect(bars(line)).toBe(bars(before));
      else expect(before).toBe("");
    }
  });
});

test("missed objectives stand out", () => {
  expect(renderMarkdown(failedRecord())).toContain("| 20.9 s ± 20 ms | RTO ≤ 5 s | **✗ missed** |");
});

test("a run left broken shows the recover command", () => {
  expect(renderMarkdown(leftBrokenRecord())).toContain(
    "firedrill recover 20261121T090000Z-etcd-leader-crash-7f3a9c",
  );
});

test("a huge record still fits a comment, verdict and limits included", () => {
  const base = passedRecord();
  const step = base.steps[0] as StepResult;
  const many: RunRecord = {
    ...base,
    steps: Array.from({ length: 400 }, (_, index) => ({
      ...step,
      id: `s${index}`,
      name: `${index} ${"long ".repeat(40)}`,
    })),
    assertions: Array.from({ length: 400 }, () => ({
      ...(base.assertions[0] as RunRecord["assertions"][number]),
      observed: "x".repeat(400),
    })),
  };
  const text = renderMarkdown(many);
  expect(Buffer.byteLength(text)).toBeLessThan(60_000);
  expect(text).toContain(
    "These sections were left out to save space (see report.html): What happened, What was done and undone, Recovery times, Checks and guards.",
  );
  expect(text).toContain("What this report doesn't show");
});

test("hostile names are escaped and trigger no mentions", () => {
  const text = renderMarkdown(
    hostileRecord(
      "<script>x</script> @everyone `a` | b\n\n# head [x](javascript:1) ]]> \u001b[31m \u202e",
    ),
  );
  expect(text).not.toMatch(/<script|@everyone/);
  expect(unsafeCharacters(text)).toEqual([]);
  expect(text.split("\n").filter((line) => line.startsWith("#"))).toHaveLength(1);
  expect(text.replace(/\\\]/g, "")).not.toContain("](");
});

test("names of 10 000 characters stay within the size limit", () => {
  expect(Buffer.byteLength(renderMarkdown(hostileRecord("W".repeat(10_000))))).toBeLessThan(60_000);
});

test("every reason is one click away", () => {
  const reasons = Array.from({ length: 14 }, (_, index) => `reason ${index}`);
  expect(renderMarkdown({ ...failedRecord(), reasons })).toMatch(
    /<details>.*- reason 0.*- reason 13/s,
  );
});

test("text that grows tenfold when escaped still fits a GitHub comment", () => {
  const text = "@".repeat(10_000);
  const aborted = { by: "signal", reason: text };
  const base = { ...hostileRecord(text), complete: false, leftBroken: true, aborted };
  const long = {
    ...base,
    reasons: Array.from({ length: 30 }, (_, index) => `${index} ${text}`),
    notShown: Array.from({ length: 30 }, () => text),
  };
  expect(renderMarkdown(long).length).toBeLessThanOrEqual(60_000);
});
