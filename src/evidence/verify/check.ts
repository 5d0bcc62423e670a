import type { Text } from "../../text/say.ts";

/** One thing that was looked at. */
export interface Check {
  /** Stable, for programs: one word or two. */
  readonly name:
    | "complete"
    | "files present"
    | "files unchanged"
    | "nothing added"
    | "journal"
    | "sealed"
    | "run.json"
    | "reports"
    | "identity"
    | "plan"
    | "run"
    | "ledger"
    | "signature"
    | "key"
    | "envelope"
    | "attestation"
    | "approval"
    | "approver"
    | "operator"
    | "review"
    | "reviewed run"
    | "review signature"
    | "review key"
    | "original";
  readonly ok: boolean;
  /** What holds; or what does not: file, line or byte, and what is there. */
  readonly detail: Text;
}

/** Checks made, and what could not be checked. */
export interface Checked {
  readonly checks: readonly Check[];
  readonly notChecked: readonly Text[];
}
