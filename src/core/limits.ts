// What cannot be done with the programs and machines that were found, one sentence each. The English words are the record; what they were made from is
// kept beside them, for readers of other languages.
import { messageText, type Text } from "../text/say.ts";
import { recordedText } from "./records/recorded.ts";

export interface Limits {
  readonly limits: readonly string[];
  /** The same in the same order, as messages where their words are our own. Absent up to 0.1.0, and where there is none. */
  readonly limitTexts?: readonly Text[] | undefined;
}

export function limitsOf(...texts: readonly Text[]): Limits {
  const limits = texts.map((each) => messageText(each));
  return texts.every((each) => typeof each === "string") ? { limits } : { limits, limitTexts: texts };
}

/** All of them, in order. */
export function joinLimits(...all: readonly Partial<Limits>[]): Limits {
  return limitsOf(...all.flatMap(({ limits = [], limitTexts = limits }) => limitTexts));
}

/** Limits that were read from a journal. */
export function recordedLimits({ limits, limitTexts = limits }: Limits): readonly Text[] {
  return limitTexts.length === limits.length ? limits.map((english, index) => recordedText(english, limitTexts[index])) : limits;
}

/** Without the advice on restoring with an old etcd, for where no data is restored. */
export function withoutRestoreAdvice(found: Limits): Limits {
  return withoutLimit(found, "--bump-revision");
}

/** Leaves out the limits whose English has these words. */
export function withoutLimit(found: Limits, words: string): Limits {
  const keeps = (_limit: Text, index: number): boolean => found.limits[index]?.includes(words) !== true;
  return { limits: found.limits.filter(keeps), ...(found.limitTexts && { limitTexts: found.limitTexts.filter(keeps) }) };
}
