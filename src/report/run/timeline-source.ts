// The phases and moments of a run's timeline, and the seam through which a feature adds to them.
import type { RunRecord, StepResult } from "../../core/records/record.ts";
import type { Span } from "../../measure/spans.ts";
import type { Text } from "../../text/say.ts";
import type { BlockRow } from "../svg/blocks.ts";

export type PhaseKind = "baseline" | "fault" | "repair" | "between" | "settle";

export interface Phase extends Span {
  readonly kind: PhaseKind;
  readonly label: Text;
}

export type MomentKind =
  "fault" | "ended" | "effect" | "restored" | "repair" | "repaired" | "leader" | "alarm";

export interface Moment {
  readonly atMs: number;
  readonly kind: MomentKind;
  readonly text: Text;
}

/** An attempt to repair faults before Firedrill undoes them. */
export interface RepairAttempt {
  /** The steps whose faults it began to repair. */
  readonly faults: readonly string[];
  /** The name of its phase. */
  readonly label: Text;
  /** The moment at which it began. */
  readonly startedText: Text;
  /** The moment at which it had repaired a fault. */
  readonly finishedText: Text;
  /** Null if no end was recorded. */
  readonly endedAtMs: number | null;
  /** Firedrill's own undo takes over from here; undefined if it never did. */
  readonly undoFromMs: number | undefined;
}

/** Rows below a run's requests. */
export interface RowGroup {
  readonly title: Text;
  /** It is drawn in a chart of its own, which is folded to its title. */
  readonly isFolded: boolean;
  readonly rows: readonly BlockRow[];
}

/** Adds to a run's time axis. Every function is called for every run, and must be pure. */
export interface TimelineSource {
  /** These take precedence over a held fault, but not over its repair. */
  readonly phases?: (record: RunRecord) => readonly Phase[];
  /** These rename the repair of their faults. */
  readonly repairs?: (record: RunRecord) => readonly RepairAttempt[];
  /** Marks on the axis, in any order. */
  readonly moments?: (record: RunRecord) => readonly Moment[];
  /** Marks that replace the general ones of a change that stays. Undefined for another's step. */
  readonly changeMoments?: (step: StepResult, atMs: number) => readonly Moment[] | undefined;
  readonly groups?: (record: RunRecord) => readonly RowGroup[];
}
