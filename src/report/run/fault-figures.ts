// The figures of each fault in a run. The first screen and the timeline both take theirs from here.

import type { Ender, Interruption } from "../../core/records/fault-impact.ts";
import type { RunRecord, StepResult } from "../../core/records/record.ts";

export interface FaultFigures {
  readonly step: StepResult;
  /** The service's interruptions, in time order. One with an `ordinal` above 1 is a later one. */
  readonly interruptions: readonly Interruption[];
  /** Those, and the other probes' own: each is the label of a gap in the row of its `probe`. */
  readonly byProbe: readonly Interruption[];
  /** Who ended the service's longest interruption. Null if there was none, or it didn't end. */
  readonly endedBy: Ender | null;
}

/** Empty for a record without `faults`. */
export function faultFigures({ steps, faults = [] }: RunRecord): readonly FaultFigures[] {
  return steps.flatMap((step) => {
    const byProbe = faults.find((fault) => fault.step === step.id)?.interruptions;
    if (byProbe === undefined) return [];
    const interruptions = byProbe.filter(({ isService }) => isService);
    const [longest] = interruptions.toSorted((a, b) => b.durationMs - a.durationMs);
    return [{ step, interruptions, byProbe, endedBy: longest?.endedBy ?? null }];
  });
}
