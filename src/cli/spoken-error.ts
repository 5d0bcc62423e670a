// An expected error in the language that its command was asked for, where it has messages.

import { type ErrorOptions_, FiredrillError } from "../core/errors.ts";
import { errorText } from "../core/recorded.ts";
import { type Language, messageText, say } from "../text/say.ts";
import { DeadlineError } from "../util/clock.ts";
import { type CommandHelp, parseOptions } from "./command.ts";
import type { Io } from "./io.ts";
import { LANG_OPTION, languageFor } from "./lang.ts";

export interface Spoken {
  readonly error: unknown;
  /** What stands before the cure. */
  readonly next?: string;
}

/** The error as it is printed. */
export async function spokenError(error: unknown, help: CommandHelp, args: readonly string[], io: Pick<Io, "env">): Promise<Spoken> {
  const isExpected = error instanceof FiredrillError || error instanceof DeadlineError;
  if (!isExpected || !help.options.includes(LANG_OPTION)) return { error };
  const language = await languageOf(help, args, io);
  if (language === null || language.lang === "en") return { error };
  if (error instanceof DeadlineError) return { error: new FiredrillError("TIMED_OUT", messageText(errorText(error), language)) };
  const { said, cure, hint } = error;
  const options: ErrorOptions_ = {
    cause: error,
    ...(hint === undefined ? {} : { hint: cure === undefined ? hint : messageText(cure, language) }),
  };
  return {
    error: new FiredrillError(error.code, said === undefined ? error.message : messageText(said, language), options),
    ...(cure === undefined ? {} : { next: messageText(say`next: `, language) }),
  };
}

/** Null where the arguments are what is wrong. */
async function languageOf(help: CommandHelp, args: readonly string[], io: Pick<Io, "env">): Promise<Language | null> {
  try {
    return await languageFor(io, help, parseOptions(help, args));
  } catch {
    return null;
  }
}
