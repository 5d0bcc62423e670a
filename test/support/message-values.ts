// Lets a test compare what a message reports without depending on its wording.
import type { FromMessage } from "../../src/core/records/recorded.ts";
import type { Text } from "../../src/text/say.ts";

/** The values in a message and in those nested in it, in order. A message of one word, such as a state, counts as a value. */
export function valuesIn(text: Text | number | undefined): readonly (string | number)[] {
  if (text === undefined) throw new Error("expected a message, but there is none");
  if (typeof text !== "object") return text === "" ? [] : [text];
  return text.with?.flatMap(valuesIn) ?? (/^\w+$/.test(text.say) ? [text.say] : []);
}

/** A finding or proof with the values of its message, for `toMatchObject`. */
export function withValues<Said extends FromMessage>(said: Said): Said & { readonly values: readonly (string | number)[] } {
  return { ...said, values: said.message === undefined ? [] : valuesIn(said.message) };
}
