import type { CommandPart } from "../../../cli/command-part.ts";

export const commandParts: readonly CommandPart[] = [
  { readSafety: async (...args) => (await import("../app/read-switch.ts")).readSwitch(...args) },
];
