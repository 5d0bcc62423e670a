// The view that a drill has of the two sites.

import type { Text } from "../../text/say.ts";
import type { SiteGoal } from "../records/site-effect.ts";
import type { Target } from "../target/target.ts";
import type { SiteSpec } from "./spec.ts";

/** Each function describes what is wrong, and returns null if nothing is. */
export interface SiteObserver {
  readonly findLeak: (site: string) => Text | null;
  readonly findWrites: (site: string) => Text | null;
  readonly findMissing: (site: string, goal: SiteGoal) => Text | null;
}

export interface SiteContext {
  readonly own: SiteSpec;
  readonly other: SiteSpec & { readonly target: Target };
  /** Absent while planning. */
  readonly observer?: SiteObserver | undefined;
}
