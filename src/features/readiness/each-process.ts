// Helps the rules of `firedrill check` that judge the metrics of a component, such as the API
// server.
import { distinctTexts } from "../../text/lists.ts";
import type { RuleFinding, Unchecked } from "./rule.ts";
import type { Component, ScrapePair } from "./scrape-pair.ts";

/**
 * Evaluates each process of a component separately. Unreadable processes are reported, with
 * duplicate reasons merged.
 */
export function eachProcess(
  { processes, unread }: Component,
  judge: (counted: ScrapePair) => RuleFinding | Unchecked | null | readonly RuleFinding[],
): readonly (RuleFinding | Unchecked)[] {
  const judged = processes.flatMap((counted) => judge(counted) ?? []);
  const reasons = distinctTexts(
    judged.flatMap((each) => ("unchecked" in each ? [each.unchecked] : [])),
  );
  return [
    ...judged.filter((each) => "what" in each),
    ...unread,
    ...reasons.map((unchecked) => ({ unchecked })),
  ];
}
