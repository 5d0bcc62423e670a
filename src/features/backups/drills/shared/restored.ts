// Shared code for drills that restore the user's own data.
import type { z } from "zod";
import type { Proof } from "../../../../core/drill.ts";
import { duration } from "../../../../core/fields.ts";
import { recordField } from "../../../../core/records/recorded.ts";
import { unproved } from "../../../../drills/shared/unproved.ts";
import { joinTexts } from "../../../../text/lists.ts";
import { say } from "../../../../text/say.ts";
import type { Json } from "../../../../util/json.ts";
import { itemsWithState, restoredEvidence, restoredText } from "../../core/restored.ts";

const MAX_NAMED_ITEMS = 3;

export const withinField: z.ZodPrefault<ReturnType<typeof duration>> = duration()
  .prefault("15m")
  .describe("Time limit for the restore. Anything still missing after that fails the run.");

/** Splits "shop, billing" into a list. */
export function splitNameList(text: string): readonly string[] {
  return [...new Set(text.split(/[\s,]+/).filter((name) => name !== ""))];
}

export function proveAllRestored(evidence: readonly Json[]): Proof {
  const found = evidence.map(restoredEvidence).find((each) => each !== null);
  if (found === undefined) return unproved(say`nothing was restored`);
  const missing = itemsWithState("missing", found);
  if (missing.length === 0) return { proved: true, ...recordField("because", restoredText(found)) };
  const summary = joinTexts(
    missing
      .slice(0, MAX_NAMED_ITEMS)
      .map(({ what, note, message }) => say`${what}: ${message ?? note}`),
    ";",
  );
  return {
    ...unproved(
      missing.length > MAX_NAMED_ITEMS
        ? say`${summary}; and ${missing.length - MAX_NAMED_ITEMS} more`
        : say`${summary}`,
    ),
    failed: true,
  };
}
