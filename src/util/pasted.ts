// Cleans values pasted into variables and Secrets, where editors and shells add line endings and byte order marks.
import { pastedValue, savedText } from "./files/decode-text.ts";

type Variables = Readonly<Record<string, string | undefined>>;

/** Trims variables and drops empty ones. `trim` also removes a byte order mark. */
export function trimVariables(env: Variables): Variables {
  return Object.fromEntries(Object.entries(env).flatMap(([name, value = ""]) => (value.trim() === "" ? [] : [[name, value.trim()]])));
}

/** Decodes UTF-8 or UTF-16 to text with Unix line endings, stripping a byte order mark and surrounding newlines. */
export function pastedText(bytes: Buffer): string {
  return pastedValue(savedText(bytes)).trimEnd();
}
