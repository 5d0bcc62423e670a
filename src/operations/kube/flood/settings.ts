// What the process of a flood is told, and what it tells: one line of JSON each.

import type { KubeConnection } from "../../../core/kube/client.ts";
import type { FloodEvidence, FloodWindow } from "../../../core/kube/flood.ts";

export interface FloodSettings {
  readonly connection: KubeConnection;
  readonly tag: string;
  /** Rises until leaders lose their leases, not only until others feel it. */
  readonly starveLeaders: boolean;
  /** Most clients at once. */
  readonly clients: number;
  /** How many begin. */
  readonly from: number;
  /** How long is measured at a time. */
  readonly windowMs: number;
  /** It ends by itself after that. */
  readonly lastsMs: number;
}

/** `risen` comes once, `window` every few seconds. */
export type FloodLine = { readonly window: FloodWindow } | { readonly risen: FloodEvidence } | { readonly problem: string };
