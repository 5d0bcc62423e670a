// The codes and types of the problems that `firedrill validate` reports.
import type { Problem } from "../core/playbook.ts";
import { compareText } from "../util/compare.ts";

/**
 * Every problem a playbook can have. Documented in docs/reference/errors.md; never reused for
 * something else.
 */
export const PROBLEM_CODES = {
  unreadable: "The file is missing, larger than 1 MiB, binary, or not UTF-8.",
  empty: "The file holds no YAML document.",
  "not-a-playbook": "The document is YAML, but its apiVersion or kind belongs to another program.",
  "v1-playbook":
    "The playbook has apiVersion firedrill.dev/v1, but playbooks need firedrill.dev/v2.",
  "yaml-syntax": "The YAML syntax is invalid.",
  "several-documents": "The file has more than one YAML document.",
  "duplicate-key": "A key is given twice in one map.",
  "bad-alias": "An alias refers to an undefined anchor, or to itself.",
  "too-large": "Nested too deep, or too many values once aliases are expanded.",
  "missing-key": "A required key is missing.",
  "unknown-key": "A key is unknown, usually because of a typo.",
  "wrong-type": "A value has the wrong type, such as text instead of a number.",
  "bad-value": "A value is out of range, or is not one of the allowed values.",
  "unknown-drill": "No drill has that id.",
  "unknown-assertion": "No assertion has that id.",
  "unknown-probe-type": "The probe type is unknown.",
  "step-kind": "A step must have exactly one of drill, undo, hold, check or runbook.",
  "objective-kind":
    "An objective must have exactly one of rto, rpo, availability, detection, failedRequests or latency.",
  "duplicate-name": "Two steps, two objectives, or a probe and a lifeline have the same name.",
  "unknown-step": "The playbook refers to a step that does not exist.",
  "unusable-file": "A step's input file is missing or of the wrong kind.",
  "undo-order":
    "An undo comes before the step it undoes, names a step without a drill, or undoes it twice.",
  "unknown-probe": "The playbook refers to a probe that it does not define.",
  "nothing-measures":
    "Nothing in the playbook can measure an objective, or the playbook only waits.",
  "idle-check":
    "A check can't fail, or a part of its command never runs. Only `validate` reports this.",
  "reads-live-system":
    "A check follows a backup's rehearsal, but would read the live system instead of the copy.",
  "deadline-too-short": "A step's deadline is shorter than its hold.",
  "bad-expression": "An expression is not of the form ${{ parameters.name }}.",
  "unknown-parameter": "An expression or --set names a parameter the playbook does not declare.",
  "bad-parameter": "A parameter's value does not match its type.",
  "no-steps": "A runbook has no headings, list items or commands that make a step.",
  "missing-value": "A placeholder or variable in a runbook has no value.",
  "shell-syntax": "A runbook's shell block doesn't parse.",
  "unknown-command":
    "A runbook uses a command that this version of an etcd or Kubernetes tool doesn't have.",
  "unknown-flag":
    "A runbook uses a flag that this version of an etcd or Kubernetes tool doesn't have.",
} as const;

export type ProblemCode = keyof typeof PROBLEM_CODES;

/** Keys and indexes from the document's root. */
export type Path = readonly (string | number)[];

/** A problem before its place in the file is looked up. */
export interface Finding {
  readonly code: ProblemCode;
  readonly message: string;
  readonly hint?: string | undefined;
  readonly path: Path;
  /**
   * Point at the value (default), at its key, or at the entry as a whole (for something missing in
   * it).
   */
  readonly at?: "value" | "key" | "entry";
  /** Part of the value's own text to point at, when it occurs there. */
  readonly part?: string;
}

/** Receives findings while a playbook is read. */
export type Report = (finding: Finding) => void;

/** Sorts by position, then code, and drops duplicates. */
export function sortProblems(problems: readonly Problem[]): readonly Problem[] {
  const sorted = problems.toSorted(
    (a, b) =>
      compareText(a.file, b.file) ||
      a.line - b.line ||
      a.column - b.column ||
      compareText(a.code, b.code) ||
      compareText(a.message, b.message),
  );
  const seen = new Set<string>();
  return sorted.filter((problem) => {
    const key = `${problem.file}\0${problem.line}:${problem.column}\0${problem.code}\0${problem.message}`;
    return seen.has(key) ? false : seen.add(key) !== undefined;
  });
}

/** A problem for a file that can't be read at all, located at its start. */
export function unreadableProblem(file: string, message: string, hint: string): Problem {
  return {
    file,
    line: 1,
    column: 1,
    endColumn: 1,
    code: "unreadable" satisfies ProblemCode,
    message,
    hint,
  };
}
