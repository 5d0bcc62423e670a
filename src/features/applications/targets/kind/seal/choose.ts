// Decides whether a deployment to kind is sealed.

import type { DeploySpec, SealChoice } from "../../../../../core/application/deploy.ts";
import { createError } from "../../../../../core/errors.ts";
import { say } from "../../../../../text/say.ts";

/** Chooses a new cluster's seal. Images alone start no pod, so they leave the choice open. */
export function chooseSeal({ seal, sources, standIns = [] }: DeploySpec): SealChoice {
  if (seal !== undefined) return seal;
  return sources.length + standIns.length > 0 ? { allowedHosts: [] } : undefined;
}

/**
 * Chooses the seal of a cluster that is up, whose earlier choice is `kept`. Throws GUARD_REFUSED if
 * that would add a seal or lift one.
 */
export function chooseKeptSeal(spec: DeploySpec, kept: SealChoice, name: string): SealChoice {
  if (spec.seal === undefined && kept !== undefined) return kept;
  const seal = chooseSeal(spec);
  if (seal && !kept)
    throw createError(
      "GUARD_REFUSED",
      say`kind cluster "${name}" was created without a seal, and can't get one later`,
      say`delete it with "firedrill down kind:${name}", and create it with --deploy or --sealed; or use --unsealed, which lets its pods reach whatever this machine can`,
    );
  if (kept && !seal)
    throw createError(
      "GUARD_REFUSED",
      say`kind cluster "${name}" is sealed, and its seal can't be lifted`,
      say`use --allow-host HOST:PORT; or delete it with "firedrill down kind:${name}", and create it with --unsealed`,
    );
  return seal;
}
