import type { RunPreparer } from "../../../app/run/run-preparer.ts";
import { splitByNode } from "../app/by-node.ts";
import { deployToNamed, withServiceNeed } from "../app/deploy.ts";
import { shareProbingPod } from "../app/share-probing-pod.ts";

export const runPreparers: readonly RunPreparer[] = [
  {
    prepareNamed: deployToNamed,
    completeSpec: withServiceNeed,
    share: shareProbingPod,
    split: splitByNode,
  },
];
