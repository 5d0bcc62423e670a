// Adds `firedrill init --deploy`, which drafts a suite, stand-ins and a CI job for an application.
import type { CommandMode } from "../../../cli/command-mode.ts";

export const commandModes: readonly CommandMode[] = [
  {
    command: "init",
    run: async (...args) => (await import("../cli/init.ts")).initApplication(...args),
  },
];
