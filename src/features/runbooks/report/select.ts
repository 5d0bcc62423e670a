// Which part of a runbook people see at which step. Terminal, live page and report all draw from
// this.

import {
  flattenPieces,
  type Listing,
  openingSpans,
  type Piece,
  stepPieces,
} from "../../../core/runbook/content.ts";
import type { Block } from "../../../core/runbook/document.ts";
import { RUNNER } from "../../../core/runbook/settings.ts";
import { say, type Text } from "../../../text/say.ts";
import { shellWords } from "../../../util/shell-words.ts";
import type { RunbookStarted, ShownStep } from "../core/records/runbook.ts";

export type ShownRunbook = Pick<RunbookStarted, "steps" | "content" | "title">;

export interface Excerpt {
  readonly label: Text;
  readonly pieces: readonly Piece[];
}

export interface ShownCode extends Pick<Block, "code" | "line" | "runs"> {
  readonly isStruck: boolean;
  readonly labels: readonly Text[];
}

/** Drops a runbook's title for a blind run, because it names the fault. */
export function withoutTitle<Runbook extends ShownRunbook>(runbook: Runbook): Runbook {
  const { content, title } = runbook;
  if (content === undefined || title === null) return runbook;
  const heading = content.find(({ kind }) => kind === "heading");
  return { ...runbook, content: content.filter((piece) => piece !== heading) };
}

/** Names a step's machines in full, since people have to visit each. */
export function describeMachines({ on }: ShownStep): Text {
  return on.length === 1 && on[0] === RUNNER ? say`the machine that runs Firedrill` : on.join(", ");
}

/** The block that points people's shell at the cluster, if they need one. */
export function selectSetup({ variables = {} }: RunbookStarted): readonly ShownCode[] {
  const code = Object.entries(variables)
    .map(([name, value]) => `export ${name}=${shellWords([value])}`)
    .join("\n");
  const labels = [say`run this first, so that your tools reach the drilled cluster`];
  return code === "" ? [] : [{ code, line: 0, runs: true, isStruck: false, labels }];
}

export function selectStep({ content }: ShownRunbook, step: ShownStep): readonly Piece[] {
  if (content !== undefined) return stepPieces(content, step);
  // A redacted or stored run may have only the steps' parts.
  return step.parts.map((part) =>
    part.kind === "prose"
      ? { kind: "paragraph", line: step.line, spans: [{ text: part.text }] }
      : { kind: "listing", line: part.line, text: part.code, language: "" },
  );
}

/**
 * The text between a step and the one before. Step 1 also gets what follows the last step, since a
 * warning there would come too late.
 */
export function selectPreface(
  { content = [], steps }: ShownRunbook,
  step: ShownStep,
): readonly Excerpt[] {
  const from = steps[step.number - 2]?.endLine ?? 0;
  const end = steps.at(-1)?.endLine ?? Infinity;
  const closing =
    step.number === 1 ? splitAtHeadings(content.filter(({ line }) => line >= end)) : [];
  // A rollback's commands, shown here, could be taken for the first thing to do.
  const hasCode = (section: readonly Piece[]): boolean =>
    flattenPieces(section).some(({ kind }) => kind === "listing");
  return [
    {
      label: say`Read before step ${step.number}:`,
      pieces: content.filter(({ line }) => line >= from && line < step.line),
    },
    {
      label: say`After its last step, the runbook says:`,
      pieces: closing.filter((section) => !hasCode(section)).flat(),
    },
    {
      label: say`See the whole runbook for:`,
      pieces: closing.filter(hasCode).flatMap((section) => section.slice(0, 1).map(toListItem)),
    },
  ].filter(({ pieces }) => pieces.length > 0);
}

/** As a heading, "Rollback" would seem to be the title of the step below it. */
function toListItem(heading: Piece): Piece {
  const { line } = heading;
  return {
    kind: "item",
    line,
    marker: "-",
    pieces: [{ kind: "paragraph", line, spans: openingSpans(heading) }],
  };
}

/** Subheadings stay with their section. */
function splitAtHeadings(pieces: readonly Piece[]): readonly (readonly Piece[])[] {
  const sections: Piece[][] = [];
  let level = Infinity;
  for (const piece of pieces) {
    const isStart = piece.kind === "heading" && piece.level <= level;
    if (isStart) level = piece.level;
    if (isStart || sections.length === 0) sections.push([]);
    sections.at(-1)?.push(piece);
  }
  return sections;
}

/**
 * Returns a listing's code and labels, as people see them. Within its step, a listing appears with
 * its placeholders filled in.
 */
export function selectCode(
  { text, line, struck, isTranscript }: Listing,
  step?: ShownStep,
): readonly ShownCode[] {
  const trim = (code: string): string => code.replace(/^\n+/, "").trimEnd();
  const written = {
    code: trim(text),
    line,
    runs: false,
    isStruck: false,
    labels: [say`for reference`],
  };
  if (struck) return [{ ...written, isStruck: true, labels: [say`struck out: do not run`] }];
  const block = step?.parts
    .filter((part) => part.kind === "block")
    .find((part) => part.line === line);
  // A block from HTML has lost its tags, and with them what they struck out.
  if (block === undefined || (!block.runs && text.includes("~~"))) return [written];
  const { runs, cwd, interpreter, background } = block;
  const labels = [
    runs ? (interpreter ?? say`commands{@block}`) : say`for reference`,
    ...(cwd === undefined ? [] : [say`in folder ${cwd}`]),
    ...(background === true ? [say`in the background`] : []),
  ];
  const filled = { ...written, code: trim(block.code), runs, labels };
  return isTranscript
    ? [
        filled,
        { ...written, labels: [say`the same commands, with the runbook's prompts and output`] },
      ]
    : [filled];
}
