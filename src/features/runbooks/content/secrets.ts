// Masks the secrets in a runbook's text. The whole file goes into the journal, whose own redaction
// sees only one string at a time.

import { joinSpans, type Row, type Span } from "../../../core/runbook/content.ts";
import { redactOutput } from "../../../util/redact.ts";

/** Masks secrets, also one whose name is in another span, as in "**Password:** `x`". */
export function redactSpans(spans: readonly Span[]): readonly Span[] {
  const whole = spans.map(({ text, address }) => (address ? "" : text)).join("");
  const clean = redactOutput(whole);
  let [read, written] = [0, 0];
  return spans.map((span) => {
    if (span.address) return { ...span, text: redactOutput(span.text) };
    if (clean === whole) return span;
    read += span.text.length;
    const [from, soFar] = [written, redactOutput(whole.slice(0, read))];
    while (written < soFar.length && soFar[written] === clean[written]) written += 1;
    return { ...span, text: clean.slice(from, written) };
  });
}

/**
 * Hides a single word in a table, below or beside a cell such as "Password". `rows` ends with the
 * cells to its left.
 */
export function redactCell(cell: readonly Span[], rows: readonly Row[]): readonly Span[] {
  const left = rows.at(-1) ?? [];
  const labels = [left.at(-1), rows[0]?.[left.length]].map((label) => joinSpans(label ?? []));
  const isNamed = labels.some((label) =>
    /(?:password|passphrase|token|(?:api|access|secret)[ _-]?key|密码):?$/i.test(label),
  );
  return rows.length > 1 && isNamed && /^[^\s/<$]\S*$/.test(joinSpans(cell))
    ? [{ text: "[redacted]" }]
    : cell;
}
