// What a run journals about each store (a database, cache or broker of the application): how many
// of Firedrill's numbered test rows it lost, or why they were not counted. Constants are named
// `kind`, which redaction leaves alone.

import type { DataLedgerCheck } from "../../../core/data/data-ledger.ts";
import { errorSummary, FiredrillError } from "../../../core/errors.ts";
import { type FromMessage, recordedText, recordField } from "../../../core/records/recorded.ts";
import { say, type Text } from "../../../text/say.ts";

/** The settings that decide whether lost writes fail a run. */
export interface LossRules {
  /** Null unless the team set one. Any loss then fails the run. */
  readonly rpoMs: number | null;
  readonly changesRelease: boolean;
}

/** The evidence for the cause of a loss: the store's pods before the drill, and after it. */
export interface StoreSigns {
  readonly isRedis: boolean;
  readonly hasVolume: boolean;
  readonly hasEmptyDir: boolean;
  /** One of its pods is gone. */
  readonly wasReplaced: boolean;
  /** One of its pods is gone, or restarted a container. */
  readonly wasRestarted: boolean;
  /** It mounts the same claims, by name. */
  readonly keptClaims: boolean;
  /** Its Service now leads to a pod that stood by before. */
  readonly wasPromoted: boolean;
  readonly hasReplicas: boolean;
  /** Its Deployment starts a new pod before the old one has exited. */
  readonly rollsOver?: true;
}

/** The reason that a store's writes were not counted, and the advice, which is stored as `cure`. */
export interface Obstacle {
  readonly why: FromMessage & { readonly text: string };
  readonly cure: FromMessage & { readonly text: string };
  /** The count doesn't apply, as to an engine that Firedrill can't write to, so it is left out. */
  readonly isExempt?: true;
}

/** A store whose rows were read back. */
export interface CountedStore {
  readonly kind: "counted";
  readonly check: DataLedgerCheck;
  /** An earlier drill ended without reading the rows back, so that drill may have lost them. */
  readonly followsGap?: true;
  readonly signs?: StoreSigns;
}

/**
 * What became of one store in a drill. An `unread` store has rows that it doesn't give back. Any
 * other obstacle is `unchecked`.
 */
export type StoreResult = {
  /** The workload that takes the writes, as "NAMESPACE/NAME". */
  readonly workload: string;
  /** Its name before this run, if that differs. */
  readonly formerly?: string;
} & (
  | CountedStore
  | ({ readonly kind: "unchecked" | "unread" } & Obstacle)
  | { readonly kind: "cache" | "added" | "removed" }
);

export type StoreChecked = StoreResult & LossRules;

declare module "../../../core/records/event.ts" {
  interface EventsByOwner {
    readonly stores:
      | {
          readonly type: "stores.started";
          readonly data: { readonly workloads: readonly string[] };
        }
      | { readonly type: "store.checked"; readonly data: StoreChecked }
      /** An RPO has no store to apply to. */
      | { readonly type: "stores.skipped"; readonly data: Obstacle };
  }
}

export function recordObstacle(why: Text, advice: Text): Obstacle {
  return { why: recordField("text", why), cure: recordField("text", advice) };
}

/** Reads why a store's rows were not counted, and what to do about it. */
export function readObstacle({ why, cure }: Obstacle): Readonly<Record<"why" | "advice", Text>> {
  return {
    why: recordedText(why.text, why.message),
    advice: recordedText(cure.text, cure.message),
  };
}

/** Turns an error into an obstacle for the journal. */
export function recordError(error: unknown): Obstacle {
  const advice = error instanceof FiredrillError ? error.advice : undefined;
  return recordObstacle(errorSummary(error), advice ?? say`run the drill again`);
}
