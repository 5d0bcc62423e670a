import type { Verifier } from "../../../evidence/verify/verifier.ts";
import { verifyRedacted } from "../evidence/redact/verify.ts";

export const verifiers: readonly Verifier[] = [{ verifyRedacted }];
