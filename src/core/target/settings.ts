// Reads a target's settings, which are stored as text.
import { parseDuration } from "../../util/duration.ts";
import type { TargetFacts } from "./target.ts";

export const NODE_GRACE = "node monitor grace period";

/** Reads values such as "1000 ms (each member …)" and "1 min 30 s". */
export function settingMs(facts: TargetFacts | null, name: string): number | undefined {
  const words = facts?.constants[name];
  return words === undefined
    ? undefined
    : parseDuration(words.replace(/\(.*| /g, "").replace("min", "m"));
}
