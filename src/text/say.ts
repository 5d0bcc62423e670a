// A sentence stands in English where it is said. It is data, so journals keep it whole and other languages find it by its English words.

import { formatCount } from "./count.ts";
import type { Lang } from "./lang.ts";

/**
 * A sentence and what fills its slots. In the sentence:
 *
 *     {0}                      the first value
 *     {0:#}                    a count, with its digits grouped
 *     {0:# member|# members}   the words for one, or for any other count
 *     {0:known}                English that was stored as plain text, translated if the dictionary has it
 *     {@timer}                 nothing: it separates sentences that are equal in English only
 */
export type Message = { readonly say: string; readonly with?: readonly (Text | number)[] };

/** A message, or text that is shown as it is: names, and what other programs said. */
export type Text = string | Message;

export interface Language {
  readonly lang: Lang;
  /** Translations by English sentence. */
  readonly words: Readonly<Record<string, string>>;
}

export const ENGLISH: Language = { lang: "en", words: {} };

/** A count with its English forms, which become part of the sentence. */
export interface Counted {
  readonly count: number;
  readonly forms: string;
}

/** say`node "${node}" is down` gives `{ say: 'node "{0}" is down', with: [node] }`. */
export function say(parts: TemplateStringsArray, ...values: readonly (Text | number | Counted)[]): Message {
  const slots = values.map((value, index) => (isCounted(value) ? `{${index}:${value.forms}}` : `{${index}}`));
  const sentence = parts.map((part, index) => part + (slots[index] ?? "")).join("");
  if (values.length === 0) return { say: sentence };
  return { say: sentence, with: values.map((value) => (isCounted(value) ? value.count : value)) };
}

export function isCounted(value: unknown): value is Counted {
  return typeof value === "object" && value !== null && "forms" in value;
}

/** For a slot of `say`: "1 member", "2 members". */
export function counted(count: number, one: string, many = `${one}s`): Counted {
  return oneOrMany(count, `# ${one}`, `# ${many}`);
}

/** For a slot of `say`: words that agree with a count, such as "is" and "are". `#` stands for the count. */
export function oneOrMany(count: number, one: string, many: string): Counted {
  return { count, forms: `${one}|${many}` };
}

const printers = new WeakMap<Message, (language: Language) => string>();

/** Text that depends on printed words, such as a padded column. It is meant for pages: as stored data it is English only. */
export function atPrint(print: (language: Language) => string): Message {
  const message = { say: "{0}", with: [print(ENGLISH)] };
  printers.set(message, print);
  return message;
}

const SLOT = /\{(?:(\d+)(?::([^{}]*))?|@\w+)\}/g;

/** Prints a message. A sentence that the language lacks is printed in English. */
export function messageText(message: Text, language: Language = ENGLISH): string {
  if (typeof message === "string") return message;
  const print = language.lang === "en" ? undefined : printers.get(message);
  if (print !== undefined) return print(language);
  return translate(message.say, language).replace(SLOT, (_, index?: string, format?: string) =>
    index === undefined ? "" : slotText(message.with?.[Number(index)] ?? "", format, language),
  );
}

function slotText(value: Text | number, format: string | undefined, language: Language): string {
  if (typeof value === "object") return messageText(value, language);
  if (format === undefined) return String(value);
  if (format === "known") return translate(String(value), language);
  const [one = "", many = one] = format.split("|");
  return (value === 1 ? one : many).replace("#", () => (typeof value === "number" ? formatCount(value) : value));
}

/** The dictionary's entry for an English text, or that text itself. */
export function translate(english: string, { words }: Language): string {
  return (Object.hasOwn(words, english) && words[english]) || english;
}

/** JSON for programs: every message in `value` is printed in English. */
export function messageJson(value: object, indent?: number): string {
  return JSON.stringify(value, (_key, inner: unknown) => (isMessage(inner) ? messageText(inner) : inner), indent);
}

export function isMessage(value: unknown): value is Message {
  if (typeof value !== "object" || value === null || !("say" in value) || typeof value.say !== "string") return false;
  if (!("with" in value)) return Object.keys(value).length === 1;
  return Array.isArray(value.with) && value.with.every((each) => typeof each === "string" || typeof each === "number" || isMessage(each));
}
