// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { Verifier } from "../../evidence/verify/verifier.ts";
import { verifiers as audit } from "../audit/adds/verifiers.ts";
import { verifiers as exercises } from "../exercises/adds/verifiers.ts";

export const featureVerifiers: readonly Verifier[] = [...audit, ...exercises];
