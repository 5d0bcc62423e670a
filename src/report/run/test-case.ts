// A run's results as test cases, and the seam through which a feature adds its own.
import type { RunRecord } from "../../core/records/record.ts";

export interface TestCase {
  /** "objective", "check", "run", or a feature's own word. */
  readonly group: string;
  /**
   * One line of plain text, unique within the run. At most MAX_TEST_NAME_LENGTH characters, plus a
   * short suffix.
   */
  readonly name: string;
  readonly timeMs: number;
  readonly problem: TestProblem | null;
  /** The place in the tested file, relative to the working directory. */
  readonly place?: { readonly file: string; readonly line: number };
}

export interface TestProblem {
  /**
   * "failure" is a missed objective. "error" means no conclusion is possible, which is neither a
   * pass nor a skip. "skipped" is a failure that the team has accepted.
   */
  readonly element: "failure" | "error" | "skipped";
  readonly type: string;
  readonly message: string;
  readonly detail: string;
}

/** Adds test cases to a run in JUnit, CTRF and GitHub's annotations. */
export interface TestCaseSource {
  /** Both come before the checks. */
  readonly position: "before objectives" | "after objectives";
  /** Called for every run. Must be pure. */
  readonly ofRun: (record: RunRecord) => readonly TestCase[];
}

/** A known failure must neither count as passed nor turn a pipeline red. */
export function markAccepted(problem: TestProblem, reason: string | undefined): TestProblem {
  return reason === undefined
    ? problem
    : { ...problem, element: "skipped", message: `accepted (${reason}): ${problem.message}` };
}
