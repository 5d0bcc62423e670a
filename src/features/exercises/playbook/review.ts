// The input of `report review --file`: a reviewer's notes, validated like a playbook with positions
// for all problems.
import { z } from "zod";
import type { Problem } from "../../../core/playbook.ts";
import { plainValue } from "../../../playbook/expression.ts";
import { checkSchema } from "../../../playbook/judge.ts";
import { locateFinding, makeProblem } from "../../../playbook/locate-finding.ts";
import { type Finding, sortProblems, unreadableProblem } from "../../../playbook/problem.ts";
import { readTree } from "../../../playbook/tree.ts";
import {
  DECISIONS,
  findingFields,
  findingId,
  MAX_COUNT,
  personName,
} from "../core/records/review.ts";

const shape = z.strictObject({
  reviewer: personName.optional().meta({ description: "Who reviewed the run." }),
  decision: z.enum(DECISIONS).optional().meta({ description: "What was decided." }),
  reportedTo: personName.optional().meta({ description: "Who was told." }),
  findings: z
    .array(
      z.strictObject({
        id: findingId.optional(),
        title: findingFields.title,
        severity: findingFields.severity,
        owner: findingFields.owner.optional(),
        due: findingFields.due.optional(),
        ticket: findingFields.ticket.optional(),
        note: findingFields.note.optional(),
      }),
    )
    .max(MAX_COUNT)
    .default([])
    .meta({ description: "What was found." }),
});

/** Keys with fixed-form values, which a "#" can't truncate. */
const FIXED_FORM: ReadonlySet<string> = new Set(["decision", "id", "severity", "due"]);

export type ReviewFile = Readonly<z.infer<typeof shape>>;

/** Parses a review, or returns all problems. No side effects. */
export function parseReviewFile(
  source: string,
  file: string,
): { readonly review: ReviewFile } | { readonly problems: readonly Problem[] } {
  if (source.includes("\0"))
    return {
      problems: [unreadableProblem(file, "the file is binary", "check that it is a review")],
    };
  const body = source.startsWith("\ufeff") ? source.slice(1) : source;
  const { tree, lines, problems: textProblems, cutTexts = [] } = readTree(body);
  const problems = textProblems.map((found) =>
    makeProblem(found.span, rewordForReview(found), file, body, lines),
  );
  if (tree === null) return { problems: sortProblems(problems) };
  // A review is signed, so truncated text can't be corrected afterwards.
  for (const cut of cutTexts)
    if (!FIXED_FORM.has(cut.key ?? ""))
      problems.push(makeProblem(cut.span, { ...cut, code: "yaml-syntax" }, file, body, lines));
  const report = (finding: Finding): void =>
    void problems.push(makeProblem(locateFinding(tree, finding, body), finding, file, body, lines));
  const skip = new Set<string>();
  const review = checkSchema(shape, plainValue(tree, null, report, skip), [], { report, skip });
  if (review !== undefined) reportDuplicateIds(review, report);
  return review === undefined || problems.length > 0
    ? { problems: sortProblems(problems) }
    : { review };
}

function reportDuplicateIds({ findings }: ReviewFile, report: (finding: Finding) => void): void {
  const seen = new Set<string>();
  for (const [index, { id }] of findings.entries()) {
    if (id === undefined) continue;
    if (seen.has(id)) {
      const hint = "give each finding a unique id";
      report({
        code: "duplicate-name",
        message: `two findings are called "${id}"`,
        hint,
        path: ["findings", index, "id"],
      });
    }
    seen.add(id);
  }
}

// For an empty file, the YAML reader suggests a playbook.
function rewordForReview(
  found: Pick<Finding, "code" | "message" | "hint">,
): Pick<Finding, "code" | "message" | "hint"> {
  if (found.code === "empty")
    return {
      code: "empty",
      message: "the file holds no review",
      hint: 'set at least "reviewer" and "decision"',
    };
  return { code: found.code, message: found.message, hint: found.hint };
}
