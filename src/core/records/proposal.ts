export const SEVERITIES = ["critical", "high", "medium", "low"] as const;

/** A finding suggested by the measurements. A review can adopt it under the same id. */
export interface Proposal<Words = string> {
  readonly id: string;
  readonly severity: (typeof SEVERITIES)[number];
  readonly title: Words;
  /** What to do about it. Absent if the title says so. */
  readonly action?: Words;
  readonly owner: string | null;
}
