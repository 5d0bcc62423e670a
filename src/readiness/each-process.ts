import { distinct } from "../text/lists.ts";
import type { Component, Counted } from "./counted.ts";
import type { Found, Unchecked } from "./rule.ts";

/** Evaluates each process of a component separately. Unreadable processes are reported, with duplicate reasons merged. */
export function eachProcess(
  { processes, unread }: Component,
  judge: (counted: Counted) => Found | Unchecked | null | readonly Found[],
): readonly (Found | Unchecked)[] {
  const judged = processes.flatMap((counted) => judge(counted) ?? []);
  const reasons = distinct([...unread, ...judged.flatMap((each) => ("unchecked" in each ? [each.unchecked] : []))]);
  return [...judged.filter((each) => "what" in each), ...reasons.map((unchecked) => ({ unchecked }))];
}
