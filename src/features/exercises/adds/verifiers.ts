import type { Verifier } from "../../../evidence/verify/verifier.ts";
import { checkRunReview } from "../evidence/review/verify.ts";

export const verifiers: readonly Verifier[] = [{ check: checkRunReview }];
