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

/** Joins by halves, so that a long list nests only a few levels deep. */
function pairUp(items: readonly Text[], join: (one: Text, other: Text) => Message): Text {
  if (items.length < 2) return items[0] ?? "";
  const half = Math.ceil(items.length / 2);
  return join(pairUp(items.slice(0, half), join), pairUp(items.slice(half), join));
}
