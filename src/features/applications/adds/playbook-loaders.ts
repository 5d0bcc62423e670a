import type { PlaybookLoader } from "../../../app/playbooks/playbook-loader.ts";

export const playbookLoaders: readonly PlaybookLoader[] = [
  {
    lookUp: async (...args) =>
      (await import("../runner/look-up-application.ts")).lookUpApplication(...args),
  },
];
