export interface Period {
  /** "2026Q4", or "2026-04-01 – 2027-03-31" with both days inclusive. */
  readonly name: string;
  /** The name as used in file names. */
  readonly fileName: string;
  /** First moment, ISO. */
  readonly from: string;
  /** First moment after it, ISO. */
  readonly until: string;
}
