import type { RunPreparer } from "../../../app/run/run-preparer.ts";
import { splitByNode } from "../app/by-node.ts";
import { deployToNamed, withServiceNeed } from "../app/deploy.ts";

export const runPreparers: readonly RunPreparer[] = [
  {
    prepareNamed: deployToNamed,
    completeSpec: withServiceNeed,
    split: splitByNode,
  },
];
