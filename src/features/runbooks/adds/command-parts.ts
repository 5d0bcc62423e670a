import type { CommandPart } from "../../../cli/command-part.ts";

export const commandParts: readonly CommandPart[] = [
  { readActivity: async (run) => (await import("../cli/read-activity.ts")).readActivity(run) },
];
