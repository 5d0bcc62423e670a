import type { Language } from "../text/say.ts";

/** Output format of progress and results. */
export interface Display {
  readonly json?: boolean;
  readonly quiet?: boolean;
  /** Shows every event, and the whole result. */
  readonly verbose?: boolean;
  /** Hides what broke from the people who follow a runbook. */
  readonly blind?: boolean;
  /** Also the language of the report that is written beside the English one. */
  readonly language: Language;
}
