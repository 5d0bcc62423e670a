import type { Signer } from "../../evidence/keys.ts";
import type { KnownKey } from "../../evidence/known-keys.ts";
import type { VerifyResult } from "../../evidence/verify/result.ts";
import type { Language, Text } from "../../text/say.ts";

/** A folder among the reports that is not a single run's. */
export interface FolderKind {
  /** Whether `dir` is of this kind. */
  readonly matches: (dir: string) => boolean;
  /** Verifies the folder, and each run that it names with `verifyRun`. */
  readonly verify: (
    dir: string,
    keys: readonly KnownKey[],
    verifyRun: (dir: string) => Promise<VerifyResult>,
  ) => Promise<VerifyResult>;
  /** Its report in one format. Throws USAGE for an unknown format. */
  readonly render: (dir: string, format: string, language: Language) => Promise<string>;
  /** Regenerates its reports, and returns the verdict. */
  readonly write: (
    dir: string,
    signer: Signer | null,
    language: Language,
    warn: (text: string) => void,
  ) => Promise<Text>;
}
