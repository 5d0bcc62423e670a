// Combines and transforms texts without knowing the output language.
import {
  atPrint,
  type Language,
  type Message,
  messageText,
  say,
  type Text,
  translate,
} from "./say.ts";

/** A template for pure layout, such as indents and newlines. Only its values are translated. */
export function concat(parts: TemplateStringsArray, ...values: readonly (Text | number)[]): Text {
  return joinWith(
    parts.flatMap((part, index) => [part, values[index] ?? ""]),
    "",
  );
}

/** `Array.join` for texts. */
export function joinWith(items: readonly (Text | number)[], separator: Text): Text {
  if (typeof separator === "string" && items.every((item) => typeof item !== "object"))
    return items.join(separator);
  return atPrint((language) =>
    items
      .map((item) => (typeof item === "object" ? messageText(item, language) : item))
      .join(messageText(separator, language)),
  );
}

export function printLines(lines: readonly Text[], language: Language): string {
  return lines.map((line) => `${messageText(line, language)}\n`).join("");
}

/** Applies `change` to the printed words. Plain text stays plain text. */
export function reword<T extends Text>(text: T, change: (words: string) => string): Reworded<T> {
  return (
    typeof text === "string"
      ? change(text)
      : atPrint((language) => change(messageText(text, language)))
  ) as Reworded<T>;
}

export type Reworded<T extends Text> = T extends string ? string : Message;

/**
 * Text that was stored in English, such as a step's name in a shipped playbook: translated if the
 * dictionary has it.
 */
export function storedEnglish(english: string): Message {
  return atPrint((language) => translate(english, language));
}

/** Capitalizes and adds a full stop. "etcd" stays lower-case. */
export function sentence(text: Text): Message {
  return atPrint((language) => {
    const words = messageText(text, language);
    const punctuated = /[.!?。！？]$/.test(words) ? words : messageText(say`${words}.`, language);
    return language.lang !== "en" || punctuated.startsWith("etcd")
      ? punctuated
      : upperFirst(punctuated);
  });
}

/** Lower-cases a sentence so that it can continue another: "Failed: writes …". */
export function asClause(text: Text): Message {
  return atPrint((language) => {
    const words = messageText(text, language);
    return language.lang === "en" ? words.slice(0, 1).toLowerCase() + words.slice(1) : words;
  });
}

export function upperFirst(words: string): string {
  return words.slice(0, 1).toUpperCase() + words.slice(1);
}

/** Looks up the label for a word read from a file, falling back to the word itself. */
export function lookUpWord(table: Readonly<Record<string, Text>>, word: string): Text {
  return (Object.hasOwn(table, word) ? table[word] : undefined) ?? word;
}

export function joinDetails(parts: readonly (Text | undefined | false)[]): Text {
  return joinWith(
    parts.flatMap((part) => part || []),
    " · ",
  );
}
