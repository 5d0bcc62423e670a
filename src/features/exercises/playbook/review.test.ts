import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { renderProblems } from "../../../playbook/render-problem.ts";
import { parseReviewFile } from "./review.ts";

/** Problems as lines without their frames. */
function listProblems(text: string): readonly string[] {
  const parsed = parseReviewFile(text, "r.yaml");
  if ("review" in parsed) return [];
  return renderProblems(parsed.problems, new Map([["r.yaml", text]]), false)
    .split("\n")
    .filter((line) => line.startsWith("r.yaml"));
}

test("the example review parses", () => {
  const text = readFileSync(
    fileURLToPath(new URL("../../../../examples/review.yaml", import.meta.url)),
    "utf8",
  );
  const parsed = parseReviewFile(text, "review.yaml");
  expect("review" in parsed ? parsed.review : parsed.problems).toMatchObject({
    decision: "accepted-with-findings",
    findings: [
      { id: "F1", severity: "high", due: "2026-12-31", ticket: "OPS-1" },
      { severity: "low", owner: "on-call" },
    ],
  });
});

test("every problem in a review is reported with its position", () => {
  const text = `reviewer: ""
decision: acepted
findings:
  - id: F 1
    title: 7
    severity: hihg
    due: 2026-02-30
  - title: No severity
    ower: me
  - { id: A, title: x, severity: low }
  - { id: A, title: y, severity: low }
`;
  expect(listProblems(text)).toEqual([
    'r.yaml:1:11: "reviewer" must not be empty [bad-value]',
    'r.yaml:2:11: "acepted" is not one of "accepted", "accepted-with-findings", "rejected" [bad-value]',
    "r.yaml:4:9: an id must be at most 64 letters, digits, dots, dashes and underscores [bad-value]",
    'r.yaml:5:12: "title" takes text, not the number 7 [wrong-type]',
    'r.yaml:6:15: "hihg" is not one of "critical", "high", "medium", "low" [bad-value]',
    'r.yaml:7:10: expected a date such as "2026-12-31" [bad-value]',
    'r.yaml:8:5: "severity" is missing [missing-key]',
    'r.yaml:9:5: unknown key "ower" [unknown-key]',
  ]);
  expect(
    listProblems(
      "findings:\n  - { id: A, title: x, severity: low }\n  - { id: A, title: y, severity: low }\n",
    ),
  ).toEqual(['r.yaml:3:11: two findings are called "A" [duplicate-name]']);
});

test("errors for invalid, unrelated or empty files refer to reviews, not playbooks", () => {
  expect(listProblems("")).toEqual(["r.yaml:1:1: the file holds no review [empty]"]);
  expect(listProblems("a: !!js/function x")).toHaveLength(1);
  const binary = parseReviewFile("a\0b", "r.yaml");
  expect(binary).toMatchObject({ problems: [{ code: "unreadable" }] });
  for (const text of ["", "a: !x y", `a: ${"[".repeat(400)}`, "---\na: 1\n---\nb: 2\n"]) {
    expect(JSON.stringify(parseReviewFile(text, "r.yaml"))).not.toContain("playbook");
  }
});

test("a text that a # would cut short is refused before it is signed", () => {
  const review = (title: string): string =>
    `findings:\n  - title: ${title}\n    severity: high #agreed\n`;
  expect(listProblems(review("Like incident #12, but worse"))).toEqual([
    expect.stringContaining('r.yaml:2:26: "#12, but worse" is read as'),
  ]);
  expect(listProblems(review('"Like incident #12" # see the wiki'))).toEqual([]);
});
