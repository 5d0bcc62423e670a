// A workload's result while a run is judged, and the form in which its record stores it.
import type { Text } from "../../../text/say.ts";
import type { WorkloadResult } from "../core/records.ts";
import { type Cause, recordCause } from "./causes/cause.ts";

export interface JudgedWorkload extends Omit<WorkloadResult<Text>, "causes"> {
  readonly causes: readonly Cause[];
  /** Why a workload that the run needs was not tested: `because` without its advice. */
  readonly obstacle?: Text;
  /** The probe whose result its row shows. */
  readonly worstProbe?: string | undefined;
}

/** Converts a workload's result to its form in run.json. */
export function recordWorkload(judged: JudgedWorkload): WorkloadResult<Text> {
  const { obstacle: _obstacle, worstProbe: _worstProbe, ...row } = judged;
  return { ...row, causes: row.causes.map(recordCause) };
}
