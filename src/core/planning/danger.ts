/** A loss that a drill causes on purpose. */
export type Danger = "data" | "quorum" | "api";
