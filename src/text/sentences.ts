// Splits printed text into sentences. Journals hold whole paragraphs, and a first screen has no room
// for them.

import { reword, upperFirst } from "./layout.ts";
import { messageText, type Text } from "./say.ts";

const MAX_WORDS = 25;
/** Three lines of a terminal, for words that are paths or addresses. */
const MAX_LENGTH = 220;
const HAN_PER_WORD = 3;
const MAX_SEARCHED = 2000;

const SENTENCE_END = /(?<=[.!?]) |(?<=[。！？])(?=.)/g;
const CLAUSE_END = /[;:] |[；：]/g;
const COMMA = /, |，/g;

type Halves = readonly [head: string, rest: string];

/** Every way to split at `mark`, except inside quotes and brackets. */
function listSplits(words: string, mark: RegExp): readonly Halves[] {
  return [...words.slice(0, MAX_SEARCHED).matchAll(mark)]
    .map(
      ({ index, 0: found }): Halves => [words.slice(0, index), words.slice(index + found.length)],
    )
    .filter(([head]) => !/["(（“]/.test(head.replace(/"[^"]*"|“[^”]*”|\([^)]*\)|（[^）]*）/g, "")));
}

function isShort(words: string): boolean {
  const han = words.match(/\p{Script=Han}/gu)?.length ?? 0;
  const others = words.match(/[^\s\p{Script=Han}，。；：（）]+/gu)?.length ?? 0;
  return words.length <= MAX_LENGTH && others + han / HAN_PER_WORD <= MAX_WORDS;
}

/** The first sentence, or as many of its clauses as fit into 25 words, and all that follows. */
export function splitLead(words: string): Halves {
  const first = listSplits(words, SENTENCE_END)[0] ?? [words, ""];
  if (isShort(first[0])) return first;
  const findLongest = (mark: RegExp): Halves | undefined =>
    listSplits(words, mark).findLast(([head]) => isShort(head));
  const start = words
    .slice(0, MAX_LENGTH / 2)
    .split(" ", MAX_WORDS - 1)
    .join(" ");
  return findLongest(CLAUSE_END) ?? findLongest(COMMA) ?? [`${start}…`, words];
}

/** For a text whose last sentence says what to do. */
export function splitAdvice(text: Text): { readonly what: Text; readonly advice: Text } {
  const split = (words: string): Halves => listSplits(words, SENTENCE_END).at(-1) ?? [words, words];
  return {
    what: reword(text, (words) => split(words)[0]),
    advice: reword(text, (words) => split(words)[1]),
  };
}

const SENTENCE_OR_SEMICOLON = /; |(?<=\.) |；|(?<=。)(?=.)/g;
/** A longer rest holds further problems, which a next step would hide. */
const MAX_CURE_LENGTH = 300;
/** The first word of a cure. */
const INSTRUCTION =
  /^(?:add|ask|check|choose|close|delete|find|fix|free|give|install|make|name|raise|remove|repair|run|see|set|start|stop|sync|to|try|use|wait|write)\b/i;

/** Takes apart "what is wrong; what to do", which journals store as one text. Null without a cure. */
export function splitCure(text: Text): { readonly what: Text; readonly advice: Text } | null {
  const english = listSplits(messageText(text), SENTENCE_OR_SEMICOLON);
  const index = english.findIndex(([, rest]) => INSTRUCTION.test(rest));
  if ((english[index]?.[1].length ?? Infinity) > MAX_CURE_LENGTH) return null;
  const split = (words: string): Halves =>
    listSplits(words, SENTENCE_OR_SEMICOLON).at(index - english.length) ?? [words, words];
  return {
    what: reword(text, (words) => split(words)[0]),
    advice: reword(text, (words) => upperFirst(split(words)[1])),
  };
}
