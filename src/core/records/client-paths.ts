// The state of the paths that a cluster's own pods use, during a fault and after the last undo.

/** The subject of a broken path's harm, by which `spec.accept` names it. */
export const CLIENT_PATHS = "client-paths";

/**
 * - "token": an API server accepts a pod's token.
 * - "api": a node's pods reach the API by the Service "kubernetes", at every try.
 * - "route": a node routes a changed Service.
 * - "dns": a new name resolves in a node's pods.
 */
export const PATHS = ["token", "api", "route", "dns"] as const;
export type ClientPath = (typeof PATHS)[number];

export interface PathGroup {
  readonly path: ClientPath;
  /** API servers for "token", otherwise nodes. */
  readonly names: readonly string[];
}

export interface BrokenPath extends PathGroup {
  /** The longest that it was seen broken. */
  readonly brokenMs: number;
  /** It had not recovered at the last reading. */
  readonly isStillBroken: boolean;
}

export interface PathsChecked {
  /** The fault's step; for "after", that of the last fault. */
  readonly step: string;
  readonly phase: "fault" | "after";
  readonly working: readonly PathGroup[];
  /** These stayed broken for longer than their clients need to reconnect. */
  readonly broken: readonly BrokenPath[];
  /** These were broken when the fault ended, but could still have recovered. */
  readonly undecided: readonly (BrokenPath & { readonly neededHoldMs: number })[];
  /** The hold was meant to last until no path is undecided. */
  readonly isDue?: true;
  /** The check itself got no answer. */
  readonly unknown: readonly PathGroup[];
}
