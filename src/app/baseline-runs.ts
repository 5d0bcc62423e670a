// How many runs the regression gate compares, in the library and on the command line.

/** Limits of `baselineRuns`. The exact test gets slow above, and can show little below. */
export const BASELINE_RUNS = { min: 3, max: 50 } as const;

/** The default number of runs to compare. With a full baseline, it serves hundreds of objectives. */
export const COMPARED_RUNS = 5;
