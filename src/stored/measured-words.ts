// A run.json holds each measurement only in English. These are the wordings of released versions.
import { storedEnglish } from "../text/layout.ts";
import { type Message, say, type Text } from "../text/say.ts";

const MEASURED: readonly (readonly [RegExp, (...times: readonly string[]) => Message])[] = [
  [/^more than (.+)$/, (time) => say`more than ${time}`],
  [/^at least (.+)$/, (time) => say`at least ${time}`],
  [/^no interruption seen \(up to (.+)\)$/, (time) => say`no interruption seen (up to ${time})`],
  [/^([^()]+) \(([^()]+) to ([^()]+)\)$/, (time, low, high) => say`${time} (${low} to ${high})`],
];

/** Makes a stored measurement translatable. Any other wording stays as it was recorded. */
export function parseMeasured(measured: string): Text {
  for (const [pattern, message] of MEASURED) {
    const found = pattern.exec(measured);
    if (found !== null) return message(...found.slice(1));
  }
  return storedEnglish(measured);
}
