// Flags shared by the commands that run drills.

import type { Display } from "../app/display.ts";
import type { ApprovalFiles } from "../app/run/approval.ts";
import type { KeyFiles } from "../app/verify/keys.ts";
import type { Language } from "../text/say.ts";
import type { OptionHelp, ParsedOptions } from "./command.ts";

/** Shared by all commands that write a run's reports. */
export const KEY_OPTION: OptionHelp = {
  flag: "key",
  value: "FILE",
  description: "sign with this private key (from: firedrill keys init)",
  default: "FIREDRILL_SIGNING_KEY_FILE, else FIREDRILL_SIGNING_KEY, else unsigned",
};

export const APPROVAL_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "approval",
    value: "FILE",
    description: "a second person's approval of the plan (from: firedrill approve)",
    default: "beside the plan: plan.approval.json",
  },
  {
    flag: "operator-key",
    value: "FILE",
    description: "your SSH key, for a run that was approved",
    default: "FIREDRILL_SSH_KEY, else the default key in ~/.ssh, else the agent's only key",
  },
];

/** Shared by the commands that add notes or answers to a run or an exercise. */
export const PARTICIPANT_OPTIONS: readonly OptionHelp[] = [
  {
    flag: "by",
    value: "NAME",
    description: "your name, for the report",
    default: "the login name",
  },
  {
    flag: "exercise",
    value: "ID",
    description: "which exercise, by its id or the end of it",
    default: "the only open one",
  },
  {
    flag: "run",
    value: "ID",
    description: "which run, by its id or the end of it",
    default: "the only one",
  },
  { flag: "json", description: "print the result as JSON" },
];

export function approvalFiles(options: ParsedOptions): ApprovalFiles {
  return {
    planFile: options.text("plan"),
    approvalFile: options.text("approval"),
    operatorKey: options.text("operator-key"),
  };
}

export function keyFiles(options: ParsedOptions): KeyFiles {
  return {
    key: options.text("key"),
    reviewKey: options.text("review-key"),
    keys: options.text("keys"),
  };
}

export function displayFlags(options: ParsedOptions, language: Language): Display {
  return {
    json: options.on("json"),
    quiet: options.on("quiet"),
    verbose: options.on("verbose"),
    blind: options.on("blind"),
    language,
  };
}
