import type { RunRecord } from "../core/records/record.ts";

/** A machine-readable format of one run. It is rendered on request, and not stored with the run. */
export interface RunFormat {
  /** The value of `--format`. */
  readonly name: string;
  /** Gets the record in English. Must be pure. */
  readonly render: (record: RunRecord) => string;
}
