// Messages read from a journal, a target's files or a supervisor. Version 0.2 stored them as a code with named values.
// released-codes.json was generated from that version's catalogue and never changes: code, then the sentence and the name of each slot.
import releasedCodes from "./released-codes.json" with { type: "json" };
import { isMessage, type Message, type Text } from "./say.ts";

const CODES: Readonly<Record<string, readonly string[]>> = releasedCodes;

/** The message that any released version stored; undefined for anything else. */
export function storedMessage(stored: unknown): Message | undefined {
  if (isMessage(stored)) return stored;
  if (typeof stored !== "object" || stored === null || !("code" in stored)) return undefined;
  if (typeof stored.code !== "string" || !Object.hasOwn(CODES, stored.code)) return undefined;
  const [sentence = "", ...names] = CODES[stored.code] ?? [];
  const values = names.map((name) => storedValue(Reflect.get(stored, name)));
  return values.every((value) => value !== undefined) ? { say: sentence, with: values } : undefined;
}

function storedValue(stored: unknown): Text | number | undefined {
  return typeof stored === "string" || typeof stored === "number" ? stored : storedMessage(stored);
}
