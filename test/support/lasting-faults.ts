import type { FaultWatch } from "../../src/runner/watch/faults.ts";

/** For tests of a step in which nothing ends a fault early. */
export const lastingFaults: FaultWatch = {
  during: (_faults, wait) => wait(),
  excuse: async () => undefined,
  isOver: () => false,
};
