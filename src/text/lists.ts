// Several texts in one, punctuated as the reader's language does it.
import { type Message, say, type Text } from "./say.ts";

const JOIN = {
  ",": (one: Text, other: Text): Message => say`${one}, ${other}`,
  ";": (one: Text, other: Text): Message => say`${one}; ${other}`,
  ".": (one: Text, other: Text): Message => say`${one}. ${other}`,
};

/** "a, b, c", "a; b; c" or "a. b. c". Names alone stay one plain text. */
export function joinTexts(items: readonly Text[], by: keyof typeof JOIN = ","): Text {
  if (by === "," && items.every((item) => typeof item === "string")) return items.join(", ");
  return pairUp(items, JOIN[by]);
}

/** "a, b, c and 4 more" */
export function some(items: readonly Text[], shown = 3): Text {
  const more = items.length - shown;
  const names = joinTexts(items.slice(0, shown));
  return more > 0 ? say`${names} and ${more} more` : names;
}

/** "a, b and c", or "a, b, c and 2 more" */
export function joinNames(names: readonly string[]): Text {
  const list = (listed: readonly string[]): Text => pairUp(listed, (one, other) => say`${one}, ${other}{@names}`);
  if (names.length > 3) return say`${list(names.slice(0, 3))} and ${names.length - 3} more{@names}`;
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : say`${list(names.slice(0, -1))} and ${last}`;
}

/** Joins by halves, so that a long list nests only a few levels deep. */
function pairUp(items: readonly Text[], join: (one: Text, other: Text) => Message): Text {
  if (items.length < 2) return items[0] ?? "";
  const half = Math.ceil(items.length / 2);
  return join(pairUp(items.slice(0, half), join), pairUp(items.slice(half), join));
}
