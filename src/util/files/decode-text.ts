// Reads text that a user saved, whatever encoding and line endings their editor chose.

/** The text of a user-saved file, or the decoding problem and its advice. */
export type DecodedText =
  { readonly text: string } | { readonly problem: string; readonly advice: string };

/**
 * Decodes UTF-8, and UTF-16 as Windows editors and shells write it, with or without a byte-order
 * mark. A UTF-8 mark is kept because digests cover the text. Legacy encodings are not guessed,
 * since the same bytes spell different names in each.
 */
export function decodeText(bytes: Uint8Array): DecodedText {
  const wide = detectUtf16(bytes);
  if (wide !== null) {
    const text = decode(wide, bytes);
    return text === null
      ? { problem: "the file begins like UTF-16 and is damaged", advice: "save it as UTF-8" }
      : { text: normalizeNewlines(text) };
  }
  const text = decode("utf-8", bytes);
  if (text !== null) return { text: normalizeNewlines(text) };
  if (bytes.includes(0))
    return { problem: "the file is binary", advice: "name a text file; unpack an archive first" };
  return {
    problem: `the file is not UTF-8: see line ${firstBadLine(bytes)}`,
    advice: "save it as UTF-8; it may have an older encoding, such as Windows-1252 or GBK",
  };
}

/**
 * Detects UTF-16 by its byte-order mark or by leading two-byte ASCII, since Firedrill's inputs
 * always start with ASCII.
 */
function detectUtf16(bytes: Uint8Array): "utf-16le" | "utf-16be" | null {
  const [first = 0, second = 0, third = 0, fourth = 0] = bytes;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  if (bytes.length < 4 || bytes.length % 2 !== 0) return null;
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return "utf-16le";
  return first === 0 && second !== 0 && third === 0 && fourth !== 0 ? "utf-16be" : null;
}

function decode(encoding: "utf-8" | "utf-16le" | "utf-16be", bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: encoding === "utf-8" }).decode(
      bytes,
    );
  } catch {
    return null;
  }
}

/** Converts legacy CR-only line endings, which YAML also accepts. */
function normalizeNewlines(text: string): string {
  return text.includes("\n") ? text : text.replaceAll("\r", "\n");
}

function firstBadLine(bytes: Uint8Array): number {
  let line = 1;
  for (let start = 0; start < bytes.length; line++) {
    const newline = bytes.indexOf(0x0a, start);
    const end = newline < 0 ? bytes.length : newline + 1;
    if (decode("utf-8", bytes.subarray(start, end)) === null) return line;
    start = end;
  }
  return line;
}

/**
 * Normalizes a user-saved file to UTF-8 with LF and no byte-order mark. Binary content and legacy
 * encodings are unchanged.
 */
export function savedBytes(bytes: Buffer): Buffer {
  const decoded = decodeText(bytes);
  if (!("text" in decoded) || decoded.text.includes("\0")) return bytes;
  return Buffer.from(decoded.text.replace(/^\ufeff/, "").replaceAll("\r\n", "\n"));
}

/** `savedBytes` as a string. */
export function savedText(bytes: Buffer): string {
  return savedBytes(bytes).toString("utf8");
}

/**
 * Strips the byte-order mark and line endings from a pasted value. Spaces are kept, since they may
 * be part of a password.
 */
export function pastedValue(value: string): string {
  return value.replace(/^[\ufeff\r\n]+/, "").replace(/(?<![\r\n])[\r\n]+$/, "");
}
