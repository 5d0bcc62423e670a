import { describe, expect, test } from "vitest";
import {
  failedRecord,
  hostileRecord,
  inconclusiveRecord,
  leftBrokenRecord,
  passedRecord,
  RECORDS,
} from "../../../test/fixtures/record.ts";
import { unsafeCharacters } from "../../../test/support/markup-check.ts";
import { annotations, renderStepSummary, SUMMARY_BYTES } from "./github.ts";

/** Parses a workflow command as the Actions runner does. */
function parseCommand(line: string): {
  readonly level: string;
  readonly title: string;
  readonly message: string;
} {
  const match = /^::(error|warning) title=([^:,\r\n]*)::([^\r\n]*)$/.exec(line);
  if (match === null) throw new Error(`no workflow command: ${line}`);
  const plain = (text = ""): string =>
    text
      .replace(/%3A/g, ":")
      .replace(/%2C/g, ",")
      .replace(/%0A/g, "\n")
      .replace(/%0D/g, "\r")
      .replace(/%25/g, "%");
  return { level: match[1] ?? "", title: plain(match[2]), message: plain(match[3]) };
}

describe.each(Object.entries(RECORDS))("%s", (_name, make) => {
  test("begins with the verdict, collapses details, and has annotations only if the run did not pass", () => {
    const text = renderStepSummary([make()]);
    expect(text.split("\n")[0]).toContain(make().outcome);
    expect(text).toContain("<details>");
    expect(annotations([make()]).length === 0).toBe(make().outcome === "passed");
  });
});

test("each missed objective gets an error annotation, and each unmeasured one a warning", () => {
  expect(annotations([failedRecord()]).map(parseCommand)).toEqual([
    {
      level: "error",
      title: "etcd-leader-crash: RTO ≤ 5 s (writes-back)",
      message:
        "measured 20.9 s ± 20 ms, promised RTO ≤ 5 s: the limit is 5 s and the earliest it can have been is 20.88 s",
    },
    {
      level: "error",
      title: "etcd-leader-crash: RPO ≤ 0 writes (nothing-lost)",
      message: "measured 3 writes, promised RPO ≤ 0 writes: 3 acknowledged writes are absent",
    },
  ]);
  expect(annotations([inconclusiveRecord()]).map((line) => parseCommand(line).level)).toEqual([
    "warning",
    "warning",
    "warning",
  ]);
  expect(annotations([leftBrokenRecord()]).map(parseCommand)[0]).toMatchObject({
    level: "error",
    title: "etcd-leader-crash: the run itself",
  });
});

test("annotations stop at GitHub's limit of ten, and the tenth counts the rest", () => {
  const lines = annotations(Array.from({ length: 8 }, failedRecord));
  expect(lines).toHaveLength(10);
  expect(lines[9]).toBe("::error title=Firedrill::7 more are in the reports");
});

test("a name cannot end the line or property, or start another command", () => {
  const lines = annotations([
    hostileRecord("a%0A::error::b\n::set-env name=X::y\r,title=z:\u001b[31m\u202e"),
  ]);
  expect(lines.length).toBeGreaterThan(0);
  for (const line of lines) {
    const { title, message } = parseCommand(line);
    expect(unsafeCharacters(line)).toEqual([]);
    expect(title).toContain("a%0A::error::b");
    expect(message).not.toContain("\n");
  }
});

test("several runs get a table, with failures first and within the size limit", () => {
  const many = Array.from({ length: 150 }, (_, index) =>
    index % 3 === 2 ? failedRecord() : passedRecord(),
  );
  const text = renderStepSummary(many);
  expect(text.split("\n")[0]).toBe("### ✗ Suite of 150 drills: failed");
  expect(text).toContain("100 more rows not shown.");
  expect(text.match(/\| \*\*✗ failed\*\* \|/g)).toHaveLength(50);
  expect(text.lastIndexOf("### ✗")).toBeLessThan(text.indexOf("### ✓"));
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(SUMMARY_BYTES);
});

test("hostile names stay small and inert", () => {
  const text = renderStepSummary([
    hostileRecord(`<script>@everyone${"@".repeat(10_000)}`),
    hostileRecord("x\n# y"),
  ]);
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(SUMMARY_BYTES);
  expect(text).not.toMatch(/<script|@everyone/);
});

test("the summary is empty without runs", () => {
  expect(renderStepSummary([])).toBe("");
});
