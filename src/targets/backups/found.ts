/** One backup, before anything is read of it. */
export interface FoundBackup {
  /** Its whole path, or its address: s3://BUCKET/KEY. */
  readonly file: string;
  readonly sizeBytes: number;
  /** When it was last written. */
  readonly takenAt: Date;
  /** Newer files at its place that were not taken. */
  readonly skipped?: readonly string[];
}
