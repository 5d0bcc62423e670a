// Turns the problems of a deployment into one error. They end a command before any drill, so they
// are never a verdict.
import { createError, type FiredrillError } from "../../../core/errors.ts";
import { concat, joinWith } from "../../../text/layout.ts";
import { joinTexts } from "../../../text/lists.ts";
import { counted, type Message, say, type Text } from "../../../text/say.ts";

export interface SetUpProblem {
  readonly what: Message;
  readonly advice: Text;
  /** Lines of another program, such as events and logs. */
  readonly details?: readonly Text[];
}

const MAX_PROBLEMS = 20;

/** One error for all problems. DEPLOY_INVALID blames the files, DEPLOY_FAILED their result. */
export function setUpError(
  code: "DEPLOY_INVALID" | "DEPLOY_FAILED",
  problems: readonly SetUpProblem[],
  consequence?: Text,
): FiredrillError {
  const [only] = problems;
  const heading =
    consequence === undefined
      ? say`the set-up has ${counted(problems.length, "problem")}, so no drill was run:`
      : say`the set-up has ${counted(problems.length, "problem")}, so ${consequence}:`;
  if (only !== undefined && problems.length === 1)
    return createError(code, say`${heading} ${withDetails(only, "    ")}{@sentences}`, only.advice);
  const shown = problems
    .slice(0, MAX_PROBLEMS)
    .map((each) => concat`  - ${withDetails(each, "      ")}\n    ${say`next: `}${each.advice}`);
  const more = problems.length - shown.length;
  const lines = [heading, ...shown, ...(more > 0 ? [concat`  ${say`and ${more} more`}`] : [])];
  return createError(code, say`${joinWith(lines, "\n")}`);
}

/** One line, because progress is printed line by line. */
export function describeWarning({ what, details = [], advice }: SetUpProblem): Text {
  if (details.length === 0) return say`warning: ${what}; ${advice}`;
  return say`warning: ${what} ${joinTexts(details.slice(0, MAX_PROBLEMS), ";")}`;
}

export function blameOldRelease(problem: SetUpProblem): SetUpProblem {
  return { ...problem, what: say`in the old release (--upgrade-from), ${problem.what}` };
}

function withDetails({ what, details = [] }: SetUpProblem, indent: string): Text {
  return joinWith([what, ...details.map((line) => concat`${indent}${line}`)], "\n");
}
