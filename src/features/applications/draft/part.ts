// The parts of a draft, and their text as YAML with comments.

import { Document, Scalar } from "yaml";
import type { Text } from "../../../text/say.ts";
import type { SetUpProblem } from "../deploy/problems.ts";

export interface DraftedObject {
  readonly comment: string;
  readonly object: object;
}

/** One file's objects, with the guesses behind them. */
export interface DraftPart {
  readonly objects: readonly DraftedObject[];
  readonly guesses: readonly Text[];
  /** The gaps that the team has to close itself. */
  readonly problems?: readonly SetUpProblem[];
}

/** Wraps a value, so that its line is marked. */
export function guessed(value: string): Scalar {
  return Object.assign(new Scalar(value), { comment: " guessed" });
}

export function writeObjects(objects: readonly DraftedObject[]): string {
  return objects
    .map(({ comment, object }) => `${writeComment(comment)}${toYaml(object)}`)
    .join("---\n");
}

/** Quotes what YAML 1.1 would not read as text, such as "on", because kubectl reads that version. */
export function toYaml(value: unknown): string {
  const document = new Document(value, { version: "1.1", aliasDuplicateObjects: false });
  return document.toString({ directives: false, lineWidth: 0 });
}

/** A name in a comment comes from the team's files, so each of its lines is marked. */
export function writeComment(text: string): string {
  return text
    .split(/[\r\n\u0085\u2028\u2029]/)
    .map((line) => `# ${line}\n`)
    .join("");
}
