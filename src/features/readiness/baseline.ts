// Parses baseline files, which list findings accepted until a given date.
import { z } from "zod";
import type { Problem } from "../../core/playbook.ts";
import { parseDocument } from "../../playbook/document.ts";
import { DAY_MS } from "../../util/duration.ts";
import type { Acceptance, ReadinessReport } from "./core/records.ts";

const BASELINE_VERSION = "firedrill.dev/v1";

const MAX_TEXT_LENGTH = 500;

const text = (description: string): z.ZodString =>
  z.string().min(1).max(MAX_TEXT_LENGTH).meta({ description });

const acceptance = z.strictObject({
  finding: text(
    "Id of the finding, as check prints it. A trailing * is a wildcard: single-replica/legacy/*. not-checked/RULE accepts that a rule cannot be read.",
  ),
  until: z.iso
    .date({ error: 'expected a date such as "2026-12-31"' })
    .meta({ description: "The last day that it is accepted, in UTC." }),
  by: text("Who accepts it."),
  why: text("Why it can wait."),
});

const baselineShape = z.strictObject({
  apiVersion: z.literal(BASELINE_VERSION),
  kind: z.literal("Baseline"),
  accepted: z
    .array(acceptance)
    .meta({ description: "Findings to ignore until their expiry date." }),
});

const HINT = `start it with apiVersion: ${BASELINE_VERSION} and kind: Baseline, or create one with firedrill check --write-baseline FILE`;

/** Returns the accepted findings, or all problems. `file` is only used in their messages. */
export function parseBaseline(
  content: string,
  file: string,
): { readonly accepted: readonly Acceptance[] } | { readonly problems: readonly Problem[] } {
  const otherwise = "the file is not a baseline";
  const parsed = parseDocument(content, file, {
    schema: baselineShape,
    kind: "Baseline",
    content: "accepted",
    otherwise,
    hint: HINT,
  });
  return "value" in parsed ? { accepted: parsed.value.accepted } : parsed;
}

/** Default expiry of an accepted finding. */
const ACCEPTED_DAYS = 90;

/**
 * Renders a baseline that accepts all findings of a check. Strings are JSON-quoted, which is valid
 * YAML and keeps names from being read as YAML syntax.
 */
export function renderBaseline({ checkedAt, findings }: ReadinessReport, by: string): string {
  const until = new Date(Date.parse(checkedAt) + ACCEPTED_DAYS * DAY_MS).toISOString().slice(0, 10);
  const items = findings.map(
    ({ id, what }) =>
      `  # ${JSON.stringify(what).slice(1, -1)}\n  - finding: ${JSON.stringify(id)}\n    until: ${until}\n    by: ${JSON.stringify(by)}\n    why: not looked into yet\n`,
  );
  return `apiVersion: ${BASELINE_VERSION}\nkind: Baseline\naccepted:${items.length === 0 ? " []" : ""}\n${items.join("")}`;
}
