// A runbook in every report format, in comparisons, and in evidence.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import {
  DEVIATED,
  NET_FIRED,
  type RunbookOptions,
  runbookRecord,
  runbookRun,
} from "../../../../test/support/runbook-run.ts";
import { reportToGithub } from "../../../cli/github-summary.ts";
import { writeReports } from "../../../evidence/reports.ts";
import { renderHtml, renderMarkdown, renderSummary } from "../../../report/run/document.ts";
import { renderJunit } from "../../../report/run/junit.ts";
import { runPhases } from "../../../report/run/phases.ts";
import { ENGLISH, messageText } from "../../../text/say.ts";
import { sha256 } from "../../../util/digest.ts";
import { inertText } from "../../../util/terminal-text.ts";
import { version } from "../../../util/version.ts";
import { withPreviousRun } from "../../audit/evidence/previous-run.ts";
import { collectNames, redactRun } from "../../audit/evidence/redact/run.ts";
import { makeTokens } from "../../audit/evidence/redact/tokens.ts";
import { readRecord } from "../../audit/evidence/run-summary.ts";
import { diffRuns } from "../../audit/report/history/diff.ts";
import { renderRunDiff } from "../../audit/report/history/diff-text.ts";
import { renderSinceLastRun } from "../../audit/report/history/since-last-run.ts";
import { summarizeRecord } from "../../audit/report/history/summary.ts";
import { reviewSubject } from "../../exercises/evidence/review/subject.ts";

const root = mkdtempSync(join(tmpdir(), "fd-runbook-report-"));
afterAll(() => rmSync(root, { recursive: true }));

function storeRun(day: number, options: RunbookOptions): string {
  const run = `2026010${day}T000000Z-restore-abc12${day}`;
  const dir = join(root, run);
  let prev = "0".repeat(64);
  const tool = { name: "firedrill", version: version(), node: "" } as const;
  const lines = runbookRun({ ...options, started: { run, tool } }).map((event) => {
    const line = JSON.stringify({ ...event, prev });
    prev = sha256(line);
    return `${line}\n`;
  });
  mkdirSync(dir);
  writeFileSync(join(dir, "events.jsonl"), lines.join(""));
  writeReports(dir);
  return dir;
}

function renderAll(options: RunbookOptions): readonly string[] {
  const record = runbookRecord(options);
  return [
    renderHtml(record, {}),
    renderMarkdown(record),
    renderSummary(record, { verbose: true, color: false, width: 200 }),
  ];
}

test("every format has the version, the three times, the turning step, findings and notes", () => {
  for (const text of renderAll(DEVIATED))
    for (const part of [
      /a{12}.*c{8}/s,
      /Noticing\D+3 s.*Deciding\D+1 s.*Repairing\D+7 s/s,
      /Start etcd[\s\S]*did something else · service returned/,
      /P1.*restore.md:20.*used crictl/,
      /P2.*skipped.*restore.md:30/,
      /Decision · Chandra · No failover/,
    ])
      expect(text).toMatch(part);
});

test("runbooks, notes and names stay text", () => {
  const text = "<img src=x> [a](b) \u001b[2J";
  const options: RunbookOptions = {
    ...NET_FIRED,
    titles: [text, text, text],
    runbook: { file: text, title: text },
    answers: { 1: { answer: "other", by: text, note: text } },
    more: [[15_000, { type: "remark", data: { kind: "note", by: text, text } }]],
  };
  const [html, markdown, terminal] = renderAll(options);
  expect(`${html}${markdown}${renderJunit(runbookRecord(options))}`).not.toContain("<img");
  expect(markdown).not.toContain("[a](b)");
  expect(terminal).not.toContain("\u001b");
});

test("the chart credits the undo only if the net fired", () => {
  const repairs = (options: RunbookOptions) =>
    runPhases(runbookRecord(options)).flatMap(({ kind, label }) =>
      kind === "repair" ? messageText(label) : [],
    );
  expect([repairs({}), repairs(NET_FIRED)]).toEqual([["runbook"], ["runbook", "undo"]]);
});

test("GitHub annotates the runbook's line, from the repository's root", () => {
  const lines: string[] = [];
  const io = {
    cwd: "/repo/a,b",
    env: { GITHUB_WORKSPACE: "/repo", GITHUB_STEP_SUMMARY: join(root, "summary") },
    stdout: { write: (line: string) => lines.push(inertText(line)) },
  };
  reportToGithub(
    io as unknown as Parameters<typeof reportToGithub>[0],
    [runbookRecord(NET_FIRED)],
    false,
  );
  expect(lines[0]).toMatch(
    /^::error file=a%2Cb\/docs\/restore.md,line=22,title=.*m2 is still down/,
  );
});

test("steps are compared by title, and never between people and Firedrill", () => {
  const edited = {
    titles: ["Start etcd", "Check health", "Start etcd"],
    runbook: { sha256: "b" },
    answers: { 2: { answer: "skipped" } },
  } as const;
  const byFiredrill = { runbook: { by: "firedrill" } } as const;
  expect(renderRunDiff(diffRuns(runbookRecord(), runbookRecord(edited)))).toMatch(
    /edited[\s\S]*1. Start etcd +3 s +2 s +−1 s\n.*4 s +skipped +–\n.*new step\n +Find the member.*removed step/,
  );
  expect(diffRuns(runbookRecord(), runbookRecord(byFiredrill)).objectives[0]?.change).toBe(
    "not-comparable",
  );
  storeRun(1, {});
  storeRun(2, byFiredrill);
  const runs = withPreviousRun(storeRun(3, edited));
  expect(runs && renderSinceLastRun(runs, 100, ENGLISH)).toContain("1. Start etcd: 3 s → 2 s");
});

test("stopping a run after its runbook failed doesn't bring the last pass back", () => {
  const stopped = runbookRecord({
    ...NET_FIRED,
    more: [[27_000, { type: "aborted", data: { by: "stop", reason: "bo" } }]],
  });
  expect(summarizeRecord(stopped).hasResult).toBe(true);
});

test("a redacted copy loses participants and addresses, and keeps its verdict and proposals", () => {
  const [dir, copy] = [
    storeRun(4, { ...DEVIATED, ...NET_FIRED, titles: ["ssh 10.1.2.3", "b", "c"] }),
    join(root, "copy"),
  ];
  redactRun(dir, copy, {
    fields: new Set(["operator", "address"]),
    words: ["failed", "people", "other"],
    names: collectNames([dir], []),
    tokens: makeTokens("s"),
    clusters: {},
    ledgerDigest: (digest) => digest,
  });
  for (const name of readdirSync(copy))
    expect(readFileSync(join(copy, name), "utf8")).not.toMatch(/Bolade|Chandra|10\.1\.2\.3/);
  expect(readRecord(copy).record.outcome).toBe("failed");
  expect(reviewSubject(copy)?.proposals.map(({ severity }) => severity)).toEqual([
    "high",
    "high",
    "medium",
    "low",
  ]);
});
