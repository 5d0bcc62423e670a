// The seam through which a feature completes and validates parsed playbooks.
import type { DeploySpec } from "../../core/application/deploy.ts";
import type { Playbook, Problem, RunbookSpec } from "../../core/playbook.ts";
import type { Target } from "../../core/target/target.ts";
import type { PlaybookFile } from "../../playbook/parse.ts";
import type { PlaybookTexts } from "../../playbook/read.ts";
import type { Io } from "../io.ts";

type Values = Readonly<Record<string, string>>;

/** Completes a parsed playbook. `validate` loads these, so each imports its work on demand. */
export interface PlaybookLoader {
  /** Adds the playbooks that flags or values ask for, before any is parsed. */
  readonly add?: (read: PlaybookTexts, request: AddRequest) => Promise<PlaybookTexts>;
  /** Reads the file that a runbook step names. */
  readonly loadStep?: (
    step: RunbookSpec,
    named: PlaybookFile,
    where: { readonly path: string; readonly cwd: string },
  ) => Promise<{ readonly step: RunbookSpec; readonly problems: readonly Problem[] }>;
  /** Adds the results for files that are not playbooks. */
  readonly validate?: (
    validated: ValidatedFiles,
    request: ValidateRequest,
  ) => Promise<ValidatedFiles>;
  /** Finds values for parameters on the target. They are expected, so the user gets no notice. */
  readonly lookUp?: (playbook: Playbook, target: Target, signal: AbortSignal) => Promise<Values>;
}

export interface AddRequest {
  readonly io: Io;
  readonly set: Values;
  readonly readShipped: (name: string) => Promise<PlaybookTexts>;
  /** Set if they are about to run. A named target replaces the playbooks' own. */
  readonly run: { readonly deploy: DeploySpec | undefined; readonly isNamed: boolean } | undefined;
}

export interface ValidateRequest {
  readonly cwd: string;
  /** The valid playbooks, whose steps may name further files. */
  readonly playbooks: readonly Playbook[];
  /** The other files on the command line. */
  readonly named: readonly string[];
  readonly set: Values;
  /** The versions of the target's components, if one was named. */
  readonly versions: Values;
}

export interface ValidatedFile {
  readonly file: string;
  readonly ok: boolean;
  readonly hints?: readonly string[];
  /** Steps that can't pass. */
  readonly warnings?: readonly string[];
  /** The outline of a file that is not a playbook. */
  readonly steps?: readonly OutlineStep[];
}

export interface OutlineStep {
  readonly number: number;
  readonly title: string;
  readonly line: number;
  readonly blocks: number;
}

export interface ValidatedFiles extends Pick<PlaybookTexts, "sources"> {
  readonly files: readonly ValidatedFile[];
  readonly problems: readonly Problem[];
}
