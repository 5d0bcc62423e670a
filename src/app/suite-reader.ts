// The interface through which a feature reads the saved plan and the reports of a suite: several
// playbooks under one plan.
import type { Plan } from "../core/plan.ts";
import type { TargetName } from "../core/target/target-type.ts";
import type { Signer } from "../evidence/keys.ts";
import type { KnownKey } from "../evidence/known-keys.ts";
import type { Rerendered } from "../evidence/other-version.ts";
import type { VerifyResult } from "../evidence/verify/result.ts";
import type { Language, Text } from "../text/say.ts";

/** The plan of several playbooks. The feature that reads it merges in the rest of its content. */
export interface SavedSuite {
  readonly digest: string;
  readonly plans: readonly Plan[];
  readonly plannedFor: TargetName;
}

/** Reads the saved plan and the report folder of several playbooks that share one plan. */
export interface SuiteReader {
  /** Parses a suite's plan and recomputes its digest; null if the file holds none. */
  readonly parsePlan: (
    file: Readonly<Record<string, unknown>>,
    isPlan: (value: unknown) => boolean,
  ) => SavedSuite | null;
  /** Whether `dir` is the report folder of a suite. */
  readonly isFolder: (dir: string) => boolean;
  /** Verifies the folder, and each run that it names with `verifyRun`. */
  readonly verify: (
    dir: string,
    keys: readonly KnownKey[],
    verifyRun: (dir: string) => Promise<VerifyResult>,
  ) => Promise<VerifyResult>;
  /** Renders its report in one format. Throws USAGE for an unknown format. */
  readonly render: (dir: string, format: string, language: Language) => Promise<string>;
  /** Today's reports, if another version sealed the folder. Null if `write` may replace them. */
  readonly rerenderStored: (dir: string, language: Language) => Promise<Rerendered | null>;
  /** Regenerates its reports, and returns the verdict. */
  readonly write: (
    dir: string,
    signer: Signer | null,
    language: Language,
    warn: (text: string) => void,
  ) => Promise<Text>;
}
