// Sentences for the journal. The English text is the permanent record; the structured message
// beside it is used for translation.

import { type Advised, isAdvised, type Reason, reasonText } from "../../text/advised.ts";
import { storedEnglish } from "../../text/layout.ts";
import { atPrint, isMessage, type Message, messageText, say, type Text } from "../../text/say.ts";

/** Structured form of a recorded sentence.0, and for third-party text. */
export interface FromMessage {
  readonly message?: Message;
}

/** Stores a sentence in the given journal field, with its message alongside. */
export function recordField<Field extends string>(
  field: Field,
  sentence: Text,
): Readonly<Record<Field, string>> & FromMessage {
  return {
    [field]: messageText(sentence),
    ...(typeof sentence === "string" ? {} : { message: sentence }),
  } as Readonly<Record<Field, string>> & FromMessage;
}

export interface FromReason extends FromMessage {
  /** The halves of a sentence that ends with advice. */
  readonly parts?: Advised;
}

/** `recordField` for a problem whose advice a report shows as the next step. */
export function recordReason<Field extends string>(
  field: Field,
  reason: Reason,
): Readonly<Record<Field, string>> & FromReason {
  return { ...recordField(field, reasonText(reason)), ...(isAdvised(reason) && { parts: reason }) };
}

/** Joins several findings with semicolons. */
export function joinClauses(first: Message, ...others: readonly Text[]): Message {
  return others.reduce<Message>((one, other) => say`${one}; ${other}`, first);
}

/**
 * A sentence read from a journal. English prints the recorded text; other languages render the
 * stored message.
 */
export function recordedText(english: string, stored: unknown): Text {
  return isMessage(stored)
    ? atPrint((language) => (language.lang === "en" ? english : messageText(stored, language)))
    : english;
}

/** `recordedText` for a problem that may be null. */
export function recordedProblem({
  problem,
  message,
}: FromMessage & { readonly problem: string | null }): Text | null {
  return problem === null ? null : recordedText(problem, message);
}

export function checkTitle({
  title,
  titleMessage,
}: {
  readonly title: string;
  readonly titleMessage?: Message | undefined;
}): Text {
  return titleMessage === undefined ? storedEnglish(title) : recordedText(title, titleMessage);
}
