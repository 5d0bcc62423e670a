import type { Json } from "../../util/json.ts";

/**
 * Restores a fingerprint's type. This is safe because a drill only receives fingerprints it
 * produced.
 */
// The single cast for all drills; each caller names its own fingerprint type.
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters
export function asFingerprint<T extends Json>(fingerprint: Json): T {
  return fingerprint as T;
}
