// A team's Markdown runbook, split into the steps that a reader sees. Lines start at 1.
import type { Piece } from "./content.ts";

export interface Runbook {
  /** Relative to the working directory, for messages and annotations. */
  readonly file: string;
  /** Digest of the file's bytes. */
  readonly sha256: string;
  readonly title: string | null;
  readonly steps: readonly RunbookStep[];
  readonly leftOut?: readonly LeftOut[];
  readonly content?: readonly Piece[];
  /** Sections such as Rollback, each with its first line and the line after its last. */
  readonly asides?: readonly (readonly [number, number])[];
  /** Sections and lists that may hold instructions, but are in no step. */
  readonly unused?: readonly { readonly title: string; readonly line: number }[];
}

/** A block that may hold commands, but doesn't run. */
export interface LeftOut {
  readonly block: Block;
  readonly reason:
    | "aside"
    | "notes"
    | "language"
    | "excluded"
    | "output"
    | "unprompted"
    | "comments"
    | "markup"
    | "struck";
}

export interface RunbookStep {
  /** Counted from 1 through the whole file, whatever its lists say. */
  readonly number: number;
  /** Playbooks name the step by this, and a plan's digest covers it. */
  readonly title: string;
  /** The title for people, if some of it is struck out: that part is enclosed in "~~". */
  readonly markedTitle?: string;
  readonly line: number;
  /** The first line after the step; missing if the file ends with it. */
  readonly endLine?: number;
  readonly parts: readonly (Prose | Block)[];
}

interface Prose {
  readonly kind: "prose";
  /** Plain text, with struck-out words between "~~". */
  readonly text: string;
}

export interface Block {
  readonly kind: "block";
  /**
   * The line of the file at which `code` begins. Prompts and sample output are blanked, so that
   * later lines keep their numbers.
   */
  readonly line: number;
  readonly code: string;
  /** False for sample output, files, and blocks that Runme's attributes exclude. */
  readonly runs: boolean;
  readonly name?: string;
  readonly cwd?: string;
  /** Only set if it is not a shell. */
  readonly interpreter?: string;
  readonly background?: true;
}

export function commandBlocks({ parts }: Pick<RunbookStep, "parts">): readonly Block[] {
  return parts.flatMap((part) => (part.kind === "block" && part.runs ? [part] : []));
}
