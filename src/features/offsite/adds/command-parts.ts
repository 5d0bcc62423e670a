import type { CommandPart } from "../../../cli/command-part.ts";

export const commandParts: readonly CommandPart[] = [
  {
    runOnBucket: async (...args) => (await import("../cli/run-on-bucket.ts")).runOnBucket(...args),
  },
];
