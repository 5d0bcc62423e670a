import type { RunJudge } from "../../../measure/judges/run-judge.ts";
import { assessWorkloads } from "../measure/assess-workloads.ts";

export const judges: readonly RunJudge[] = [
  {
    assess: assessWorkloads,
    printFields: ({ workloads }, print) => ({
      ...(workloads && {
        workloads: workloads.map(({ evidence, ...each }) => ({
          ...each,
          measured: print(each.measured),
          because: print(each.because),
          causes: each.causes.map((cause) => ({ ...cause, text: print(cause.text) })),
          ...(evidence && {
            evidence: evidence.map((seen) => ({ ...seen, text: print(seen.text) })),
          }),
        })),
      }),
    }),
  },
];
