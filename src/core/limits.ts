// Limitations of the programs and machines that were found, one sentence each. The English text is
// the record; structured messages are kept alongside for translation.
import { messageText, type Text } from "../text/say.ts";
import { recordedText } from "./records/recorded.ts";

export interface Limits {
  readonly limits: readonly string[];
  /**
   * The same limits in the same order, as messages where Firedrill wrote the text.0, and if none is a message.
   */
  readonly limitTexts?: readonly Text[] | undefined;
}

export function toLimits(...texts: readonly Text[]): Limits {
  const limits = texts.map((each) => messageText(each));
  return texts.every((each) => typeof each === "string")
    ? { limits }
    : { limits, limitTexts: texts };
}

/** Concatenates limits in order. */
export function joinLimits(...all: readonly Partial<Limits>[]): Limits {
  return toLimits(...all.flatMap(({ limits = [], limitTexts = limits }) => limitTexts));
}

/** Limits that were read from a journal. */
export function recordedLimits({ limits, limitTexts = limits }: Limits): readonly Text[] {
  return limitTexts.length === limits.length
    ? limits.map((english, index) => recordedText(english, limitTexts[index]))
    : limits;
}

/** Drops the advice on restoring with an old etcd, for runs that restore no data. */
export function withoutRestoreAdvice(found: Limits): Limits {
  return withoutLimit(found, "--bump-revision");
}

/** Drops the limits whose English text contains `words`. */
export function withoutLimit(found: Limits, words: string): Limits {
  const keeps = (_limit: Text, index: number): boolean =>
    found.limits[index]?.includes(words) !== true;
  return {
    limits: found.limits.filter(keeps),
    ...(found.limitTexts && { limitTexts: found.limitTexts.filter(keeps) }),
  };
}
