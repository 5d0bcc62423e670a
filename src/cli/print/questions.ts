// The first screen of `firedrill list`.
import type { Fit } from "../../app/playbooks/fit.ts";
import type { Playbook } from "../../core/playbook.ts";
import { playbookStability } from "../../core/stability.ts";
import { QUESTIONS } from "../../playbook/questions.ts";
import type { Shipped } from "../../playbook/shipped.ts";
import { VARIANTS } from "../../playbook/variants.ts";
import { oneLine } from "../../report/html/escape.ts";

type FitColumns = { readonly fits?: "yes" | "no" | "could not check" | ""; readonly why?: string };

interface QuestionRow extends FitColumns {
  readonly topic: string;
  /** AREA/NAME, or the name that its variants share. */
  readonly name: string;
  /** AREA/NAME. */
  readonly displayName: string;
  readonly question: string;
  /** Set if the default variant doesn't fit and this one does. */
  readonly variant?: string;
}

/** Says whether a playbook fits the target. Blank for a suite or an invalid playbook. */
export function fitColumns(fit: Fit | null, playbook: Playbook | undefined): FitColumns {
  if (fit === null) return {};
  if (playbook === undefined) return { fits: "", why: "" };
  if ("problem" in fit) return { fits: "could not check", why: "" };
  const why = fit.whyNot(playbook);
  return { fits: why === null ? "yes" : "no", why: oneLine(why ?? "") };
}

export function questionRows(shipped: readonly Shipped[], fit: Fit | null): readonly QuestionRow[] {
  const check = (file: string): FitColumns =>
    fitColumns(fit, shipped.find(({ name }) => name === file)?.playbook);
  return Object.entries(QUESTIONS).flatMap(([topic, questions]) =>
    Object.entries(questions).map(([name, question]) => {
      const variants = [...(VARIANTS.get(name) ?? [])].map(([variant, file], index) => ({
        ...(index > 0 && { variant }),
        displayName: file,
        ...check(file),
      }));
      return {
        topic,
        name,
        question,
        ...(variants.find(({ fits }) => fits === "yes") ??
          variants[0] ?? { displayName: name, ...check(name) }),
      };
    }),
  );
}

/** Renders the list. Many playbooks are ruled out for the same reason, so reasons are footnotes. */
export function renderQuestions(rows: readonly QuestionRow[], fit: Fit | null): string {
  const reasons = [...new Set(rows.flatMap(({ fits, why }) => (fits === "no" ? [why] : [])))];
  const mark = ({ fits, why }: QuestionRow): string =>
    ({ yes: "✓", no: String(reasons.indexOf(why) + 1), "could not check": "?", "": "" })[
      fits ?? ""
    ];
  const width = Math.max(...rows.map((row) => row.displayName.length));
  const line = (row: QuestionRow): string =>
    `${mark(row).padEnd(1)} ${row.displayName.padEnd(width)}  ${row.question}${playbookStability(row.displayName) === "stable" ? "" : " (experimental)"}`;
  return [
    ...[...Map.groupBy(rows, ({ topic }) => topic)].flatMap(([topic, same]) => [
      `${topic}:`,
      ...same.map(line),
    ]),
    "",
    describeMarks(fit),
    ...reasons.map((why, index) => `${index + 1} doesn't fit: ${why}`),
    "More about one: firedrill explain NAME. Every playbook: firedrill list --all\n",
  ].join("\n");
}

function describeMarks(fit: Fit | null): string {
  if (fit === null) return "See which fit your cluster: firedrill list --target TARGET";
  if ("problem" in fit) return `? could not check ${fit.target}`;
  return `✓ fits ${fit.target} by access and size. firedrill plan checks the rest, such as add-ons`;
}
