// Warns of the places where a runbook's reader may see other steps than Firedrill does.

import { commandBlocks, type Runbook, type RunbookStep } from "../../core/runbook/document.ts";
import { redactOutput } from "../../util/redact.ts";
import { findTyped } from "./typed.ts";

const ALTERNATIVE =
  /^(?:(?:option|method|scenario|variant|case|approach)[ :]+[2-9B-F]\b|alternative)/i;

/** Words each doubt. A plan's digest doesn't cover these sentences. */
export function describeDoubts(runbook: Runbook): readonly string[] {
  const { steps, unused = [], leftOut = [] } = runbook;
  const named = new Set(leftOut.map(({ block }) => block.line));
  const typed = findTyped(runbook).filter(({ line, isAside }) => !isAside && !named.has(line));
  const notRun = (form: string, why: string): readonly string[] => {
    const lines = new Set(typed.filter((one) => one.form === form).map(({ line }) => line));
    const label = lines.size === 1 ? "line" : "lines";
    return lines.size === 0
      ? []
      : [`only people can run ${label} ${[...lines].join(", ")}: ${why}`];
  };
  const sections = unused.map(({ title, line }) => `"${redactOutput(title)}" (line ${line})`);
  return [
    ...(sections.length === 0
      ? []
      : [`not a step: ${sections.join(", ")}; to make one a step, title it "Step N: what to do"`]),
    ...notRun("block", "commands that are not marked as shell"),
    ...notRun("inline", "commands in the text"),
    ...notRun("unprompted", "no prompt, unlike the block's other commands; add one to run it"),
    ...steps.flatMap((step, index) => {
      const which = `step ${step.number} (line ${step.line})`;
      const advice = 'if it is not to be followed as well, begin its title with "Appendix:"';
      if (ALTERNATIVE.test(step.title)) return `${which} looks like an alternative; ${advice}`;
      return index === steps.length - 1 && repeatsSteps(step, steps.slice(0, index))
        ? `${which} only repeats earlier commands; ${advice}`
        : [];
    }),
  ];
}

function repeatsSteps(step: RunbookStep, earlier: readonly RunbookStep[]): boolean {
  const listLines = (one: RunbookStep): readonly string[] =>
    commandBlocks(one).flatMap(({ code }) => code.match(/^[^#\s].*/gm) ?? []);
  const known = earlier.map((one) => new Set(listLines(one)));
  const origins = new Set(listLines(step).map((line) => known.findIndex((one) => one.has(line))));
  return origins.size > 1 && !origins.has(-1);
}
