import { distinct } from "../text/lists.ts";
import type { Component, Counted } from "./counted.ts";
import type { Found, Unchecked } from "./rule.ts";

/** Judges each process of a component by itself. Those whose metrics could not be read are told; the same reason once. */
export function eachProcess(
  { processes, unread }: Component,
  judge: (counted: Counted) => Found | Unchecked | null | readonly Found[],
): readonly (Found | Unchecked)[] {
  const judged = processes.flatMap((counted) => judge(counted) ?? []);
  const reasons = distinct([...unread, ...judged.flatMap((each) => ("unchecked" in each ? [each.unchecked] : []))]);
  return [...judged.filter((each) => "what" in each), ...reasons.map((unchecked) => ({ unchecked }))];
}
