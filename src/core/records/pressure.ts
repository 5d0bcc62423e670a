// CPU pressure: the share of time in which a process was ready to run, but had to wait for a CPU.

/** Times are ms since the run's start. */
export interface PressureReading {
  readonly fromMs: number;
  readonly toMs: number;
  /** From 0 to 1; null if the system doesn't report it. */
  readonly share: number | null;
}

export interface PressureSummary {
  readonly mean: number;
  readonly peak: number;
  /** Time at `HIGH_PRESSURE` or above. */
  readonly highMs: number;
}

/** A machine that is merely busy reaches this too, so it explains nothing by itself. */
export const HIGH_PRESSURE = 0.6;
