/** The team's own attempt to repair faults. Times are ms since the run's start. */
export interface TeamRepair {
  /** Ids of the steps whose faults it had to repair. */
  readonly faults: readonly string[];
  /** Null if the work never began. */
  readonly repairFromMs: number | null;
  /** Since when the cluster had been healthy when it ended; null if it wasn't. */
  readonly healthyAtMs: number | null;
  /** People's answers deny the written procedure the credit. */
  readonly isDenied: boolean;
}

export function findRepair(repairs: readonly TeamRepair[], stepId: string): TeamRepair | undefined {
  return repairs.find(({ faults }) => faults.includes(stepId));
}
