import { expect, test } from "vitest";
import { checkReady, readyCluster } from "../../../test/support/ready-cluster.ts";
import { parseBaseline, renderBaseline } from "./baseline.ts";
import type { Acceptance } from "./core/records.ts";

function broken() {
  const cluster = readyCluster();
  cluster.members.pop();
  cluster.api["/api/v1/nodes"][4].spec.unschedulable = true;
  return cluster;
}

const accept = (finding: string, until: string): Acceptance => ({
  finding,
  until,
  by: "ops",
  why: "planned",
});

test("an accepted finding is suppressed until its expiry date and counts afterwards", async () => {
  const until = async (day: string) =>
    checkReady(broken(), { accepted: [accept("etcd-members", day)] });
  const today = await until("2026-12-22");
  expect(today.findings.map(({ id }) => id)).toEqual(["nodes/w-2/cordoned"]);
  expect(today.accepted.map(({ id, acceptance }) => [id, acceptance.by])).toEqual([
    ["etcd-members", "ops"],
  ]);
  const later = await until("2026-12-21");
  expect(later.findings.map(({ id, expired }) => [id, expired?.until])).toEqual([
    ["etcd-members", "2026-12-21"],
    ["nodes/w-2/cordoned", undefined],
  ]);
});

test("a trailing star matches a prefix, and unmatched entries are reported", async () => {
  const entries = [accept("nodes/*", "2027-01-01"), accept("etcd-member", "2027-01-01")];
  const report = await checkReady(broken(), { accepted: entries });
  expect(report.findings.map(({ id }) => id)).toEqual(["etcd-members"]);
  expect(report.unmatched.map(({ finding }) => finding)).toEqual(["etcd-member"]);
});

test("a generated baseline parses and accepts every finding", async () => {
  const report = await checkReady(broken());
  const parsed = parseBaseline(renderBaseline(report, 'o\'hara: "ops"\n'), "accepted.yaml");
  if (!("accepted" in parsed)) throw new Error(JSON.stringify(parsed.problems));
  expect((await checkReady(broken(), { accepted: parsed.accepted })).findings).toEqual([]);
  expect(
    parseBaseline(renderBaseline({ ...report, findings: [] }, "ops"), "accepted.yaml"),
  ).toEqual({ accepted: [] });
});

test("every baseline problem has a line number", () => {
  const text =
    "apiVersion: firedrill.dev/v1\nkind: Baseline\naccepted:\n  - finding: nodes\n    untill: 2027-01-01\n    until: soon\n    by: ops\n";
  const parsed = parseBaseline(text, "accepted.yaml");
  const problems = "problems" in parsed ? parsed.problems : [];
  expect(problems.map(({ line, message }) => `${line} ${message}`)).toMatchInlineSnapshot(`
    [
      "4 "why" is missing",
      "5 unknown key "untill"",
      "6 expected a date such as "2026-12-31"",
    ]
  `);
  expect(parseBaseline("- nodes\n", "accepted.yaml")).toMatchObject({ problems: [{ line: 1 }] });
  expect(parseBaseline("", "accepted.yaml")).toMatchObject({
    problems: [{ message: "the file is empty" }],
  });
});
