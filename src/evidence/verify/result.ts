// The result of `firedrill report verify` for one run, and what that command can never prove.
import { type Message, say, type Text } from "../../text/say.ts";
import type { Check } from "./check.ts";

export interface VerifyResult {
  /** The run's ID; null if the journal doesn't have one. */
  readonly run: string | null;
  readonly ok: boolean;
  /** Converted line endings prevented verification; `ok` is false. */
  readonly unreadable?: true;
  /** No check failed, but some files could have been edited unnoticed; `ok` is false. */
  readonly unconfirmed?: true;
  readonly checks: readonly Check[];
  /** Detail of the first failed check, or the reason why the files are unconfirmed. */
  readonly firstProblem: Text | null;
  /** Never empty. */
  readonly notChecked: readonly Text[];
}

/** Facts that no signed file can prove. */
export const LIMITS: readonly Message[] = [
  say`the ledger's timestamps (they come from the runner's own clock)`,
  say`who ran the drill (anyone who has the signing key can create and sign a run's records)`,
];

/** The part of a result that says whether the folder holds. `doubt` is why its files may not. */
export function concludeChecks(
  checks: readonly Check[],
  doubt: Text | null,
): Omit<VerifyResult, "run" | "notChecked"> {
  const failed = checks.find(({ ok }) => !ok);
  if (failed === undefined && doubt !== null)
    return { ok: false, unconfirmed: true, checks, firstProblem: doubt };
  return { ok: failed === undefined, checks, firstProblem: failed?.detail ?? null };
}
