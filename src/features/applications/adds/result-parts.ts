// Adds each workload's verdict and likely causes to the result that a program gets from the
// library's `run` function.

import type { ResultPart } from "../../../api/result-part.ts";
import type * as Api from "../../../api/types.ts";
import type { RunDone } from "../../../app/run/run-many.ts";

export const resultParts: readonly ResultPart[] = [
  {
    listWorkloads,
  },
];

function listWorkloads({ playbook, record }: RunDone): readonly Api.WorkloadResult[] {
  return (record?.workloads ?? []).map(
    ({ name, verdict, measured, writes, causes, evidence, isPartial, isAdvisory, accepted }) => ({
      playbook: playbook.name,
      name,
      verdict,
      ...(isPartial && { isPartial }),
      ...(isAdvisory && { isAdvisory }),
      ...(accepted !== undefined && { accepted }),
      measured,
      ...(writes && { writes }),
      causes: causes.map(({ id, text, patch }) => ({ id, text, patch })),
      ...(evidence && { evidence }),
    }),
  );
}
