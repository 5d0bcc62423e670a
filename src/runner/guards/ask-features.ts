import { featureGuards } from "../../features/joined/guards.ts";
import type { FeatureGuard } from "./feature-guard.ts";
import type { GuardFinding } from "./finding.ts";

/** Collects the findings of the features' guards, one after the other. */
export async function askFeatures(
  ask: (guard: FeatureGuard) => Promise<readonly GuardFinding[]> | undefined,
): Promise<readonly GuardFinding[]> {
  const findings: GuardFinding[] = [];
  for (const guard of featureGuards) findings.push(...((await ask(guard)) ?? []));
  return findings;
}
