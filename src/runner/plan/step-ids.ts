export interface StepIds {
  readonly id: string;
  /** `fd-<run>-<n>`: marks what the step leaves behind. */
  readonly tag: string;
}

/** A step's identifiers in one run: `s1`, `s2`, … and its tag. */
export function stepIds(runId: string, index: number): StepIds {
  const short = runId.split("-").at(-1) ?? runId;
  return { id: `s${index + 1}`, tag: `fd-${short.toLowerCase()}-${index + 1}` };
}
