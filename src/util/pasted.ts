// Values that people paste into variables and Secrets, where editors and shells add line ends and byte order marks.
import { pastedValue, savedText } from "./files/decode-text.ts";

type Variables = Readonly<Record<string, string | undefined>>;

/** Leaves out variables that are empty. `trim` also removes a byte order mark. */
export function trimVariables(env: Variables): Variables {
  return Object.fromEntries(Object.entries(env).flatMap(([name, value = ""]) => (value.trim() === "" ? [] : [[name, value.trim()]])));
}

/** UTF-8 or UTF-16, with Unix line ends, and no byte order mark or line end around it. */
export function pastedText(bytes: Buffer): string {
  return pastedValue(savedText(bytes)).trimEnd();
}
