// Sentences for the journal. The English words are the record and never change; the message they were made from serves readers of other languages.

import { known } from "../text/layout.ts";
import { atPrint, isMessage, type Message, messageText, say, type Text } from "../text/say.ts";
import { storedMessage } from "../text/stored.ts";
import { DeadlineError, type Waited } from "../util/clock.ts";
import { type ErrorCode, type ErrorOptions_, errorLine, FiredrillError } from "./errors.ts";

/** What a recorded sentence was made from. Absent up to 0.1.0, and where the words are somebody else's. */
export interface FromMessage {
  readonly message?: Message;
}

/** A sentence in the field that the journal has for it, with its message beside it. */
export function recorded<Field extends string>(field: Field, said: Text): Readonly<Record<Field, string>> & FromMessage {
  return { [field]: messageText(said), ...(typeof said === "string" ? {} : { message: said }) } as Readonly<Record<Field, string>> &
    FromMessage;
}

/** An expected error: what is wrong, what to do about it, both as messages, so that journals and other languages have them, too. */
export function errorOf(code: ErrorCode, what: Message, cure?: Text, cause?: unknown): FiredrillError {
  return new FiredrillError(code, messageText(what), errorOptions(what, cure, cause));
}

/** For errors of a class of their own. */
export function errorOptions(what: Message, cure?: Text, cause?: unknown): ErrorOptions_ {
  const hint = cure === undefined ? {} : { hint: messageText(cure) };
  return { said: what, cause, ...hint, ...(typeof cure === "object" ? { cure } : {}) };
}

/** The same failure as one of another kind; `cure` takes the place of its own. */
export function errorAs(code: ErrorCode, error: FiredrillError, cure?: Message): FiredrillError {
  const { message, said, hint } = error;
  const todo = cure ?? error.cure;
  return new FiredrillError(code, message, {
    cause: error,
    ...(said === undefined ? {} : { said }),
    ...(todo === undefined ? {} : { cure: todo }),
    ...(cure === undefined ? (hint === undefined ? {} : { hint }) : { hint: messageText(cure) }),
  });
}

/** What `errorLine` says, as a message where its words are our own. */
export function errorText(error: unknown): Text {
  if (error instanceof FiredrillError && error.said !== undefined) return say`${error.said} (${error.code})`;
  if (error instanceof DeadlineError) {
    return say`${isMessage(error.said) ? error.said : error.what} took longer than ${error.budget}`;
  }
  return errorLine(error);
}

/** For a deadline whose words have a name in them. */
export function waiting(what: Message): Waited {
  return { words: messageText(what), said: what };
}

/** What any error says, without its code. */
export function errorWhat(error: unknown): Text {
  if (error instanceof FiredrillError) return error.said ?? error.message;
  return errorText(error);
}

/** What an expected error says, without its code, and what to do about it. */
export function errorAndCure({ message, hint, said, cure }: FiredrillError): Text {
  const what = said ?? message;
  const todo = cure ?? hint;
  return todo === undefined ? what : say`${what}; ${todo}`;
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
