// CTRF (Common Test Report Format, ctrf.io), specification 0.0.0: the same cases as JUnit, as JSON.
// Custom keys go only under `extra`.
import type { RunRecord } from "../../core/records/record.ts";
import { nameToUuid } from "../../util/uuid.ts";
import { NO_VALUE } from "../format.ts";
import { clip, plainText } from "../html/escape.ts";
import type { TestCase } from "./test-case.ts";
import { testCases } from "./test-cases.ts";

/**
 * The run as CTRF. Inconclusive maps to `other`, not to passed or skipped. Durations and Unix
 * timestamps are integer milliseconds.
 */
export function renderCtrf(record: RunRecord): string {
  const { run } = record;
  const cases = testCases(record);
  const count = (status: Status): number =>
    cases.filter((one) => ctrfStatus(one) === status).length;
  const start = Date.parse(record.startedAt);
  return `${JSON.stringify(
    {
      reportFormat: "CTRF",
      specVersion: "0.0.0",
      reportId: nameToUuid(`run/${run.run}/ctrf`),
      runId: text(run.run),
      generatedBy: text(run.tool.name),
      results: {
        tool: { name: text(run.tool.name), version: text(run.tool.version) },
        summary: {
          tests: cases.length,
          passed: count("passed"),
          failed: count("failed"),
          skipped: 0,
          pending: 0,
          other: count("other"),
          suites: 1,
          start,
          stop: start + roundMs(record.durationMs),
          duration: roundMs(record.durationMs),
          extra: {
            outcome: record.outcome,
            exitCode: record.exitCode,
            leftBroken: record.leftBroken,
          },
        },
        tests: cases.map((one) => ctrfTest(text(run.playbook.name), one)),
        extra: {
          findings: JSON.parse(JSON.stringify(record.findings), (_key, value: unknown) =>
            typeof value === "string" ? text(value) : value,
          ) as unknown,
        },
        environment: {
          reportName: text(run.playbook.title),
          extra: {
            target: text(run.target.name),
            targetType: text(run.target.type),
            targetFingerprint: text(run.target.fingerprint),
            disposable: run.target.disposable,
            playbookSha256: text(run.playbook.sha256),
            planSha256: record.planDigest === null ? NO_VALUE : text(record.planDigest),
            journalHead: text(record.journal.head),
            journalSalt: record.journal.salt && text(record.journal.salt),
          },
        },
      },
    },
    null,
    1,
  )}\n`;
}

type Status = "passed" | "failed" | "other";

function ctrfStatus({ problem }: TestCase): Status {
  if (problem === null) return "passed";
  return problem.element === "failure" ? "failed" : "other";
}

function ctrfTest(playbook: string, one: TestCase): object {
  const base = {
    name: one.name,
    status: ctrfStatus(one),
    duration: roundMs(one.timeMs),
    suite: [playbook, one.group],
    type: one.group,
    ...(one.place && { filePath: text(one.place.file), line: one.place.line }),
  };
  if (one.problem === null) return base;
  return {
    ...base,
    rawStatus: text(one.problem.type),
    message: text(one.problem.message),
    trace: text(one.problem.detail),
  };
}

/** JSON can hold any character, but a consumer may print it unescaped. */
function text(value: string): string {
  return clip(plainText(value));
}

function roundMs(ms: number): number {
  return Math.max(0, Number.isFinite(ms) ? Math.round(ms) : 0);
}
