import { createError } from "../core/errors.ts";
import { say } from "../text/say.ts";

/** The first of the features' `offers`. A build without one must refuse, not skip the work. */
export function requireBuiltIn<T>(offers: readonly (T | undefined)[], what: string): T {
  const offer = offers.find((each) => each !== undefined);
  if (offer !== undefined) return offer;
  throw createError("USAGE", say`this build of Firedrill doesn't support "${what}"`);
}
