// The range of the library's option `baselineRuns`, and of its flag.

/** Limits of `baselineRuns`. The exact test gets slow above, and can show little below. */
export const BASELINE_RUNS = { min: 3, max: 50 } as const;
