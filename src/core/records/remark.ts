export const MAX_REMARK_LENGTH = 2000;

/** A participant's note on any run. */
export interface Remark {
  readonly kind: "note" | "decision";
  readonly text: string;
  readonly by: string;
}
