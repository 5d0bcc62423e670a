// Sentences for the journal. The English words are the record and never change; the message they were made from serves readers of other languages.

import { known } from "../../text/layout.ts";
import { atPrint, type Message, messageText, say, type Text } from "../../text/say.ts";
import { storedMessage } from "../../text/stored.ts";

/** What a recorded sentence was made from. Absent up to 0.1.0, and where the words are somebody else's. */
export interface FromMessage {
  readonly message?: Message;
}

/** A sentence in the field that the journal has for it, with its message beside it. */
export function recorded<Field extends string>(field: Field, said: Text): Readonly<Record<Field, string>> & FromMessage {
  return { [field]: messageText(said), ...(typeof said === "string" ? {} : { message: said }) } as Readonly<Record<Field, string>> &
    FromMessage;
}

/** Several findings in a row. */
export function inOne(first: Message, ...others: readonly Text[]): Message {
  return others.reduce<Message>((one, other) => say`${one}; ${other}`, first);
}

/** A sentence read from a journal. In English it is what was recorded; other languages print the message that was stored beside it. */
export function recordedText(english: string, stored: unknown): Text {
  const message = storedMessage(stored);
  return message === undefined ? english : atPrint((language) => (language.lang === "en" ? english : messageText(message, language)));
}

/** The same for a problem, of which there may be none. */
export function recordedProblem({ problem, message }: FromMessage & { readonly problem: string | null }): Text | null {
  return problem === null ? null : recordedText(problem, message);
}

export function checkTitle({ title, titleMessage }: { readonly title: string; readonly titleMessage?: Message | undefined }): Text {
  return titleMessage === undefined ? known(title) : recordedText(title, titleMessage);
}
