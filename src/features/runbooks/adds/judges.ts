import type { RunJudge } from "../../../measure/judges/run-judge.ts";
import { assessRunbooks } from "../measure/assess-runbooks.ts";
import { voidIfRescued } from "../measure/fold.ts";

export const judges: readonly RunJudge[] = [
  {
    rank: 2,
    assess: assessRunbooks,
    reviewBeforeCredit: voidIfRescued,
    printFields: ({ runbooks }, print) => ({
      ...(runbooks && {
        runbooks: runbooks.map((each) => ({
          ...each,
          because: each.because && print(each.because),
        })),
      }),
    }),
  },
];
